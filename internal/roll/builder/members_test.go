package builder

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestMemberHasMemoryLimit(t *testing.T) {
	var from model.Member
	from.PodState.Value.Etcd.MemoryLimit = 1 << 30
	if got := (&viewBuilder{State: &state.State{View: &view.View{}}, cluster: &model.Cluster{}, task: &v1alpha1.EtcdMemberTask{}}).buildMember(&from).MemoryLimit; got != 1<<30 {
		t.Errorf("got a limit of %d bytes, want 1 GiB", got)
	}
}
