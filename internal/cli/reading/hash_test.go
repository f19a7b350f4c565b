package reading

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestReplacedMemberHasNoHash(t *testing.T) {
	cluster := func(id string, live model.Live) []model.Cluster {
		return []model.Cluster{{Members: []model.Member{{Name: "main-0", ID: model.Fact[string]{Value: id}, Live: model.Fact[model.Live]{Value: live}}}}}
	}
	later := cluster("b", model.Live{Serves: true})
	copyHashes(cluster("a", model.Live{Hash: &model.Hash{Hash: 1}}), later)
	if got := later[0].Members[0].Live.Value; got.Hash != nil || got.HashErr == "" {
		t.Errorf("got %+v, want a reason instead of the former member's hash", got)
	}
}
