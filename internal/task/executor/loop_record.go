package executor

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// maxSteps is how many steps the schema of a task's status allows.
const maxSteps = 256

// begin records the start of the task, and the facts and choices that apply to the whole task.
func (p *pass) begin(now time.Time) {
	t, c := p.t, p.c
	t.Status.StartedAt = &metav1.Time{Time: now}
	for i := range c.Members {
		if id := c.Members[i].ClusterID; id.Source == model.SourceLive {
			t.Status.ClusterID = v1alpha1.EtcdID(id.Value)
		}
	}
	t.Status.ClusterID = cmp.Or(p.clusterID, t.Status.ClusterID)
	t.Status.Members = pendingMembers(t.MemberNames())
	t.Status.Workload = p.choices.DeepCopy()
	t.Status.Workload.EtcdUID = v1alpha1.UID(c.Etcd.Value.UID)
}

func pendingMembers(names []string) (all []v1alpha1.TaskMemberStatus) {
	for _, name := range names {
		all = append(all, v1alpha1.TaskMemberStatus{Name: name, Phase: v1alpha1.TaskMemberPending})
	}
	return all
}

// markDone marks the last step as done when the engine has moved on to a different decision.
func (p *pass) markDone(d decision.Decision) {
	t := p.t
	n := len(t.Status.Steps)
	if n == 0 {
		return
	}
	last := &t.Status.Steps[n-1]
	if do, _ := p.engine.action(step.Name(last.Name)); do.pending != nil && do.pending() {
		return
	}
	givenUp := leftover(t, step.Step{Name: step.Name(last.Name), Member: last.Member}.String()) != nil
	interrupted := hasGivenUp(t) && (t.Status.Reason == v1alpha1.TaskReasonForced || t.Status.Reason == v1alpha1.TaskReasonGaveWay)
	if givenUp || interrupted {
		return
	}
	if step.Name(last.Name).Acknowledged() {
		return // Such a step is marked as done when the call returns.
	}
	if last.DoneAt == nil && !(d.Kind == decision.KindAct && isSameStep(*last, d.Step)) {
		last.DoneAt = new(v1alpha1.NewMicroTime(p.now()))
	}
}

// isSameStep reports whether s is the record of step.
func isSameStep(s v1alpha1.TaskStep, step step.Step) bool {
	return s.Name == string(step.Name) && s.Member == step.Member && s.Object == stepObject(step)
}

// stepObject returns the value for the Object field in the record of a step.
func stepObject(s step.Step) string { return cmp.Or(s.To, s.UID, s.Argument) }

// isLast reports whether the step is the last one in the record.
func (p *pass) isLast(step step.Step) bool {
	n := len(p.t.Status.Steps)
	return n > 0 && isSameStep(p.t.Status.Steps[n-1], step)
}

// recordStep records a step that is about to be taken. repeated is true if an earlier pass has recorded the step, and the effect has not
// been observed yet.
func (p *pass) recordStep(step step.Step, now time.Time) (repeated bool) {
	t, number := p.t, int32(1)
	if n := len(t.Status.Steps); n > 0 {
		if p.isLast(step) && t.Status.Steps[n-1].DoneAt == nil {
			return true
		}
		number = t.Status.Steps[n-1].Number + 1
	}
	t.Status.Steps = append(t.Status.Steps, v1alpha1.TaskStep{
		Number: number, Name: string(step.Name), Member: step.Member, Object: stepObject(step),
		RecordedAt: v1alpha1.NewMicroTime(now), Message: truncate(step.Message, 512),
		Remark: truncate(advice.Unjoined(step.Remark), 512),
	})
	t.Status.Steps = forgetOldest(t.Status.Steps)
	return false
}

// forgetOldest drops the oldest steps that exceed the schema's limit. The latest record of each step that later decisions depend on is
// always kept.
func forgetOldest(steps []v1alpha1.TaskStep) []v1alpha1.TaskStep {
	last := map[string]int32{}
	for _, s := range steps {
		if step.Name(s.Name).Has(step.Remembered) {
			last[s.Name] = s.Number
		}
	}
	for len(steps) > maxSteps {
		i := slices.IndexFunc(steps, func(s v1alpha1.TaskStep) bool { return last[s.Name] != s.Number })
		steps = slices.Delete(steps, i, i+1)
	}
	return steps
}
