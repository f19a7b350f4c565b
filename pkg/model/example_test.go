package model_test

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Each value of a member is a fact, which can be unknown.
func Example() {
	cluster := model.Cluster{Key: model.Key{Namespace: "etcd", Kind: model.KindStatefulSet, Name: "main"}, Members: []model.Member{{Name: "main-0"}}}
	fmt.Println(cluster.Key.Argument(), cluster.Member("main-0").Version.Or("unknown"))
	// Output: sts/main unknown
}
