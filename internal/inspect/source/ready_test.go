package source

import (
	"fmt"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/listserver"
)

func TestReadyLogsAreLimited(t *testing.T) {
	api := listserver.Start(t, "")
	api.Log = "gremlins"
	server, err := NewServer(&rest.Config{Host: api.URL, QPS: -1})
	if err != nil {
		t.Fatal(err)
	}
	c := model.Cluster{Key: model.Key{Namespace: "ns"}, Members: make([]model.Member, MostReadyLogs+7)}
	for i := range c.Members {
		c.Members[i].Pod, c.Members[i].PodState.Value = fmt.Sprint("main-", i), model.Pod{Ready: "True", Etcd: model.Container{Name: "etcd", Ready: true}}
	}
	skipped := server.ReadReady(t.Context(), []model.Cluster{c})
	if n := len(api.Requests()); n != MostReadyLogs || skipped != 7 || len(c.Members[0].Logs[0].Entries) != 1 {
		t.Errorf("%d requests, %d skipped, first log %+v", n, skipped, c.Members[0].Logs)
	}
}
