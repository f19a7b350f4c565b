package builder

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The time that one member has needed predicts the time for the next member. This file reads those times from the recorded steps, so that a
// task can stop before it exceeds --max-downtime or triggers a liveness probe.

// addTiming adds the facts about a member that decide how long a copy or a defragmentation takes.
func (b *viewBuilder) addTiming(m *view.Member, from *model.Member) {
	m.SingleMount = from.Claim.Value.SingleMount
	provisioner := cmp.Or(from.Claim.Value.Provisioner, from.Claim.Value.Driver)
	if b.objects != nil {
		old := cmp.Or(provisioner, b.objects.Classes.Value[from.Claim.Value.StorageClass].Provisioner) // The user may lack permission to read the volume.
		// The estimate concerns the new volume, whose class may have another provisioner than the old volume.
		class := cmp.Or(b.deriveTarget().class, from.Claim.Value.StorageClass)
		provisioner = cmp.Or(b.objects.Classes.Value[class].Provisioner, old)
		m.OtherDriver = provisioner != old
		m.SingleMount = m.SingleMount || safety.MountsOnce(cmp.Or(from.Claim.Value.Driver, old))
	}
	m.Attachable = estimate.IsAttachable(provisioner)
	m.Record.Down, m.Record.LastPass = measureCopy(b.task.Status.Steps, m)
	m.Record.Blocked = measureDefragmentation(b.task.Status.Steps, m)
}

// measureDefragmentation reads from a task's steps how long a member's defragmentation took. It returns 0 unless that has ended.
func measureDefragmentation(steps []v1alpha1.TaskStep, m *view.Member) time.Duration {
	var requested time.Time
	for _, s := range steps {
		switch name := step.Name(s.Name); {
		case s.Member != m.Name:
		case name == step.DefragmentMember:
			requested = s.RecordedAt.Time
		case name == step.FinishMember && !requested.IsZero():
			return s.RecordedAt.Sub(requested)
		}
	}
	return 0
}

// measureCopy reads from a task's steps how long a member was down for its copy, and how much of that the last pass took. It returns zeros unless
// the member was stopped and copied, and votes again.
func measureCopy(steps []v1alpha1.TaskStep, m *view.Member) (down, lastPass time.Duration) {
	var stopped, requested, switched time.Time
	for _, s := range steps {
		switch name, at := step.Name(s.Name), s.RecordedAt.Time; {
		case s.Member != m.Name:
		case name.Disrupts():
			// If the member was stopped more than once, only the last stop counts.
			stopped, requested, switched = at, time.Time{}, time.Time{}
		case name == step.CompleteCopy && requested.IsZero():
			requested = at
		case name == step.SwitchVolumes && switched.IsZero():
			switched = at
		}
	}
	if slices.ContainsFunc([]time.Time{stopped, requested, switched, m.Record.VotingSince}, time.Time.IsZero) {
		return 0, 0
	}
	return m.Record.VotingSince.Sub(stopped), switched.Sub(requested)
}
