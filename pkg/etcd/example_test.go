package etcd_test

import (
	"context"
	"fmt"
	"log"

	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// Read the status of one member.
func Example() {
	client, err := etcd.New(etcd.Config{Endpoint: "http://main-0.main:2379"})
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	if status, err := client.Status(context.Background()); err == nil {
		fmt.Println(status.MemberID, status.Version, status.Leader)
	}
}
