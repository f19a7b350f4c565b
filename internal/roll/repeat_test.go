package roll_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Read implements planner.WorkloadReader.
func (o *observed) Read(context.Context, *model.Cluster, *v1alpha1.EtcdMemberTask) (*model.Workload, error) {
	return o.w, nil
}

func (o *observed) planRequest(t *testing.T, r planner.Request) document.TaskPlan {
	t.Helper()
	p, err := planner.Planner{Workloads: o, Now: func() time.Time { return now }}.Plan(t.Context(), o.c, r)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// TestRepeatOfFailedRollVerifies repeats rolls that have nothing left to change.
func TestRepeatOfFailedRollVerifies(t *testing.T) {
	class, longAgo := observe(rollVolumes("", "")).c.Members[0].Claim.Value.StorageClass, time.Time{}
	for name, r := range map[string]planner.Request{
		"pods":                {Config: v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}},
		"a class":             {Config: rollVolumes(class, "")},
		"old volumes":         {Config: renew(rollVolumes("", "")), Filter: document.MemberFilter{CreatedBefore: &longAgo}},
		"old volumes of kind": {Config: renew(rollVolumes(class, "")), Filter: document.MemberFilter{CreatedBefore: &longAgo}},
	} {
		o := observe(r.Config)
		if p := o.planRequest(t, r); !p.Nothing() {
			t.Errorf("%s: without a failed task, got %+v and %s", name, p.Steps, p.End)
		}
		typ, _ := task.TypeOf(r.Config)
		o.c.FailedTasks = map[string]string{string(typ): "earlier"}
		p := o.planRequest(t, r)
		compares := slices.ContainsFunc(p.Steps, func(s document.PlannedStep) bool { return s.Name == string(step.CompareHashes) })
		disrupts := slices.ContainsFunc(p.Steps, func(s document.PlannedStep) bool { return s.Disrupts })
		if !compares || disrupts || p.End.Kind != "Done" {
			t.Errorf("%s: after a failed task, got %+v and %s, want only a comparison", name, p.Steps, p.End)
		} else if change := p.Summary.Lines[0].Text; !strings.Contains(change, "task/earlier") {
			t.Errorf("%s: the summary does not name the failed task: %s", name, change)
		}
	}
}

// TestVerificationChangesNoVolume has a filter that selects no member, although the volumes have another class than requested.
func TestVerificationChangesNoVolume(t *testing.T) {
	r := planner.Request{Config: renew(rollVolumes("fast", "")), Filter: document.MemberFilter{CreatedBefore: &time.Time{}}}
	o := observe(r.Config)
	o.c.FailedTasks = map[string]string{string(task.RollVolumes): "earlier"}
	if p := o.planRequest(t, r); len(p.Steps) > 0 || p.End.Reason != v1alpha1.TaskReasonNotVerified {
		t.Errorf("got %+v and %s, want a refusal", p.Steps, p.End)
	}
}

func TestAdviceForChangedConfiguration(t *testing.T) {
	r := planner.Request{Config: v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}}
	text := observe(r.Config).planRequest(t, r).IfNothingToDo
	if strategy, restart := strings.Index(text, "OnDelete"), strings.Index(text, "rollout restart"); strategy < 0 || restart < strategy {
		t.Errorf("got %q, want OnDelete before the restart", text)
	}
}
