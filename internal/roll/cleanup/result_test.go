package cleanup

import (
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
		"3 of 3 members have the requested volumes":          {view.RollVolumes, 3, 3, 0},
		"1 of 3 members has the newest pod template":         {view.RollPods, 3, 1, 1},
		"1 of 1 member runs the requested image":             {view.Upgrade, 1, 1, 1},
		"1 of 3 members is replaced":                         {view.Replace, 3, 1, 1},
		"2 of 3 members are defragmented":                    {view.Defragment, 3, 3, 2},
		"none of the selected members needs defragmentation": {view.Defragment, 3, 3, 0},
	} {
		v := view.View{Task: view.Task{Type: c.typ}}
		for i := range c.total {
			m := view.Member{Wanted: true, Task: i < c.named}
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
