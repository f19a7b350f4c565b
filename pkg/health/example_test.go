package health_test

import (
	"fmt"
	"log"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/source"
)

// Evaluate the clusters in a file, as 'status -f' does.
func Example() {
	const dump = `{"apiVersion": "druid.gardener.cloud/v1alpha1", "kind": "Etcd", "metadata": {"namespace": "etcd", "name": "main"}, "spec": {"replicas": 0}}`
	set, err := source.ReadFiles([]string{"-"}, strings.NewReader(dump))
	if err != nil {
		log.Fatal(err)
	}
	for _, cluster := range set.Clusters() {
		report := health.Judge(cluster, health.Options{Now: time.Now()})
		fmt.Println(cluster.Key.Name, report.Verdict, len(health.ClusterConditions(cluster, time.Now())))
	}
	// Output: main Hibernated 2
}
