package collect

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestOperatorLogOfOthers: a report of one shoot has nothing of the others.
func TestOperatorLogOfOthers(t *testing.T) {
	const ours = `{"msg":"synced","etcd":{"name":"etcd-main","namespace":"a"}}` + "\nstarting\n" + `I0101 "synced" namespace="a"` + "\n"
	log := `{"msg":"synced","namespace":"ab"}` + "\n" + ours + `INFO synced {"namespace": "b"}`
	if got := string(aboutClusters([]byte(log), []model.Cluster{{Key: model.Key{Namespace: "a"}}})); got != ours {
		t.Error(got)
	}
}
