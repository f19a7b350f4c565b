// Command s3server serves S3 in a pod of the lab.
package main

import (
	"log"
	"net/http"

	"github.com/etcdmember/kubectl-etcdmember/test/s3server/memory"
)

func main() { log.Fatal(http.ListenAndServe(":8333", memory.Handler())) }
