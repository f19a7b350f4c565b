package roll_test

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// shapeExpanded returns an expansion in which the PVC of main-1 has reached the new size.
func shapeExpanded(t *testing.T, member string) view.View {
	t.Helper()
	v, err := shape("task rollVolumes expand begun\nset right\nmember main-1 begun claim=right " + member)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func TestExpansionVerifiesRestartedMember(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*view.View)
		want   string
	}{
		"unchanged":          {func(*view.View) {}, string(step.BeginSoak)},
		"member's revision":  {func(v *view.View) { v.Members[1].Record.Revision = v.Members[1].Revision + 1 }, v1alpha1.TaskReasonDataNotKept},
		"cluster's revision": {func(v *view.View) { v.Task.Baseline.Revision++ }, v1alpha1.TaskReasonDataNotKept},
		"minor version":      {func(v *view.View) { v.Members[1].Version = "3.9.0" }, v1alpha1.TaskReasonWrongVersion},
	} {
		v := shapeExpanded(t, "pod=new")
		v.Task.Baseline = &v1alpha1.TaskBaseline{Revision: v.Revision}
		c.change(&v)
		if d := engine.Decide(v); d.Reason != c.want {
			t.Errorf("%s: got %s (%s), want %s", name, d.Reason, d.Message, c.want)
		}
	}
}

func TestExpansionWaitsForRestartedMember(t *testing.T) {
	for member, want := range map[string]string{
		"down":            string(step.FinishMember),
		"pod=stopping":    v1alpha1.TaskReasonRejoining,
		"pod=new unready": string(step.BeginSoak),
	} {
		if d := engine.Decide(shapeExpanded(t, member)); d.Reason != want {
			t.Errorf("%s: got %s (%s), want %s", member, d.Reason, d.Message, want)
		}
	}
}

// A member that has lost its data can be replaced only beside a quorum, which a full volume may prevent.
func TestExpansionPrecedesReplacementWithoutQuorum(t *testing.T) {
	for name, c := range map[string]struct {
		members string
		lost    []int
		want    decision.Kind
	}{
		"another member is down":   {"member main-1 down\nmember main-2 down", []int{2}, decision.KindAct},
		"the others have a quorum": {"member main-2 down", []int{2}, decision.KindRefuse},
		"too few have their data":  {"member main-1 down\nmember main-2 down", []int{1, 2}, decision.KindRefuse},
	} {
		v, err := shape("task rollVolumes expand\n" + c.members)
		if err != nil {
			t.Fatal(err)
		}
		v.Workload.Keeper = ""
		for _, i := range c.lost {
			v.Members[i].LostData = true
		}
		if d := engine.Decide(v); d.Kind != c.want {
			t.Errorf("if %s, got %s (%s), want %s", name, d.Kind, d.Message, c.want)
		}
	}
}
