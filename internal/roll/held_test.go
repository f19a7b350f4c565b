package roll_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const clearHold = "'kubectl etcdmember act clear main-2 -n ns'"

// hold stops main-2 with the action Hold.
func (o *observed) hold() {
	o.silent(2, model.Live{Err: "connection refused", Reached: true})
	o.c.Members[2].Held, o.c.Members[2].PodState.Value.Ready = true, "False"
}

// TestHeldMember checks that no task begins which would later wait for a held member.
func TestHeldMember(t *testing.T) {
	for name, c := range map[string]struct {
		config v1alpha1.TaskConfig
		change func(*observed)
		reason string
	}{
		"new volumes":                          {rollVolumes("fast", ""), (*observed).hold, v1alpha1.TaskReasonMemberHeld},
		"a Hold that has not stopped etcd yet": {rollVolumes("fast", ""), func(o *observed) { o.c.Members[2].Held = true }, v1alpha1.TaskReasonMemberHeld},
		"new pods": {v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}, func(o *observed) {
			o.hold()
			o.c.Set.Value.UpdateRevision = "r2"
		}, v1alpha1.TaskReasonMemberHeld},
		"an upgrade": {v1alpha1.TaskConfig{Upgrade: &v1alpha1.Upgrade{Image: "etcd:v3.6.13"}}, func(o *observed) {
			o.hold()
			o.w.Template = &model.Template{State: model.TemplateOld}
		}, v1alpha1.TaskReasonMemberHeld},
		"another member, which the quorum needs": {rollVolumes("fast", ""), func(o *observed) {
			o.hold()
			o.t.Spec.Members = o.t.Spec.Members[1:2]
		}, v1alpha1.TaskReasonQuorumAtRisk},
	} {
		o := observe(c.config)
		c.change(o)
		steps, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now))
		if len(steps) > 0 || end.Kind != decision.KindRefuse || end.Reason != c.reason || !strings.Contains(end.Message, clearHold) {
			t.Errorf("%s: %d steps, and then %+v", name, len(steps), end)
		}
	}
}

// TestReplaceHeldMember checks that a replacement names the command that releases its member only when the old data cannot start.
func TestReplaceHeldMember(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}})
	o.hold()
	o.t.Spec.Members = o.t.Spec.Members[2:]
	if _, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now)); end.Kind != decision.KindDone {
		t.Fatalf("the plan ends with %+v", end)
	}

	o.t.Status.StartedAt = &metav1.Time{Time: now}
	o.t.Status.Members = []v1alpha1.TaskMemberStatus{{
		Name: "main-2", Phase: v1alpha1.TaskMemberInProgress, OldID: v1alpha1.EtcdID(id(2)), OldPodUID: "pod-main-2",
		Claims: []v1alpha1.TaskClaim{{Name: "data-main-2", OldUID: "claim-main-2"}},
	}}
	pod, claim := &o.c.Members[2].PodState.Value, &o.c.Members[2].Claim.Value
	pod.Deleting, claim.Deleting, claim.ReclaimPolicy = now, now, "Retain"
	if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); d.Kind != decision.KindWait || strings.Contains(d.Message, "act clear") {
		t.Errorf("while the old pod has the old volume: %+v", d)
	}

	*pod, *claim = model.Pod{UID: "new", Phase: "Running", OwnerUID: "set-1", RevisionHash: "r1"}, model.Claim{Name: claim.Name, UID: "new", Phase: "Bound", Volume: "new"}
	for _, o.t.Spec.Desired = range []v1alpha1.TaskDesired{v1alpha1.DesiredRun, v1alpha1.DesiredAborted} {
		if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); d.Kind != decision.KindWait || !strings.Contains(d.Message, clearHold) {
			t.Errorf("on the new volume, with desired %s: %+v", o.t.Spec.Desired, d)
		}
	}
}
