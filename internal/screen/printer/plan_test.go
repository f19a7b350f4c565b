package printer

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestPlannedUIDs: --plan compares UIDs with those of present objects, so a plan must not have revisions or versions among them.
func TestPlannedUIDs(t *testing.T) {
	task := &v1alpha1.EtcdMemberTask{Spec: v1alpha1.EtcdMemberTaskSpec{Config: v1alpha1.TaskConfig{Upgrade: &v1alpha1.Upgrade{Image: "etcd:3.7.3"}}}}
	p := document.NewTaskPlan(task, []step.Step{
		{Name: step.ChangeImage, UID: "set"}, {Name: step.GrowLog, Argument: "10100"}, {Name: step.ProveVersion, Argument: "3.7.3"}, {Name: step.CompactRevision, Argument: "7"}, {Name: step.CreateSet, UID: "new"},
	}, decision.Decision{Kind: decision.KindDone}, time.Time{})
	for i, want := range []string{"set", "", "", "", ""} {
		if got := p.Steps[i].UID; got != want {
			t.Errorf("%s has UID %q, want %q", p.Steps[i].Name, got, want)
		}
	}
	p.Notes = []string{"save a snapshot\x1b[2J first"}
	var out bytes.Buffer
	if err := WritePlan(&out, p); err != nil || !strings.Contains(out.String(), "\nNote: save a snapshot") || strings.Contains(out.String(), "\x1b") {
		t.Errorf("%v: %q", err, &out)
	}
}

func TestGlanceOfReplace(t *testing.T) {
	replace := &v1alpha1.EtcdMemberTask{Spec: v1alpha1.EtcdMemberTaskSpec{
		Members: []v1alpha1.TaskMember{{Name: "main-1"}}, Config: v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}},
	}}
	if got := PlanGlance(document.NewTaskPlan(replace, nil, decision.Decision{}, time.Time{})); !strings.Contains(got, ": replace main-1") {
		t.Error(got)
	}
}

func TestGlanceOfGrowth(t *testing.T) {
	grow := &v1alpha1.EtcdMemberTask{Spec: v1alpha1.EtcdMemberTaskSpec{
		Members: []v1alpha1.TaskMember{{Name: "main-1"}}, Config: v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{}},
	}}
	plan := document.NewTaskPlan(grow, []step.Step{{Name: step.GrowClaim}}, decision.Decision{}, time.Time{})
	if got := PlanGlance(plan); !strings.Contains(got, ": enlarge the volumes of main-1") {
		t.Error(got)
	}
}
