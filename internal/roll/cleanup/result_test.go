package cleanup

import (
	"strconv"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestDescribeResult(t *testing.T) {
	for want, c := range map[string]struct {
		typ                   view.Type
		total, named, changed int
	}{
		"e-0, e-1 and e-2 have the requested volumes":                                   {view.RollVolumes, 3, 3, 0},
		"e-0 has the newest pod template":                                               {view.RollPods, 3, 1, 1},
		"e-0 runs the requested image":                                                  {view.Upgrade, 1, 1, 1},
		"e-0 has rejoined the cluster on new volumes, with a copy of the leader's data": {view.Replace, 3, 1, 1},
		"e-0 and e-1 have been defragmented":                                            {view.Defragment, 3, 3, 2},
		"none of the selected members needs defragmentation":                            {view.Defragment, 3, 3, 0},
	} {
		v := view.View{Task: view.Task{Type: c.typ}}
		for i := range c.total {
			m := view.Member{Name: "e-" + strconv.Itoa(i), Wanted: true, Task: i < c.named}
			if i < c.changed {
				m.Record.Phase = v1alpha1.TaskMemberDone
			}
			v.Members = append(v.Members, m)
		}
		if got := DescribeResult(&state.State{View: &v}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
