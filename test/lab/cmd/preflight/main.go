// Command preflight reports what this machine lacks for the lab. It is separate because the lab command takes minutes to compile. Do not
// add dependencies outside the standard library.
package main

import (
	"context"
	"fmt"
	"os"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/host"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/layout"
)

func main() {
	l, err := layout.Default()
	if err == nil {
		err = host.Preflight(context.Background(), os.Stderr, l.Cache, l.Dir)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
