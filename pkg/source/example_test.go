package source_test

import (
	"context"
	"fmt"
	"log"
	"time"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/pkg/source"
)

// Read the clusters of a namespace.
func Example() {
	config, err := rest.InClusterConfig()
	if err != nil {
		log.Fatal(err)
	}
	server, err := source.NewServer(config)
	if err != nil {
		log.Fatal(err)
	}
	set, err := server.Read(context.Background(), source.ReadOptions{Namespace: "etcd", Discover: true, Pods: true, Now: time.Now})
	if err != nil {
		log.Fatal(err)
	}
	for _, cluster := range set.Clusters() {
		fmt.Println(cluster.Key.Name, len(cluster.Members))
	}
}
