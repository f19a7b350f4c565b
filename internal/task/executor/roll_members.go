package executor

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

type memberStatus = v1alpha1.TaskMemberStatus

// recordMember returns an action that only changes the entry for the step's member in the task's status.
func (e *rollEngine) recordMember(change func(to *memberStatus, from *view.Member, now *metav1.Time)) action {
	return action{record: func(step step.Step, now time.Time) {
		i := slices.IndexFunc(e.t.Status.Members, func(m memberStatus) bool { return m.Name == step.Member })
		j := slices.IndexFunc(e.view.Members, func(m view.Member) bool { return m.Name == step.Member })
		change(&e.t.Status.Members[i], &e.view.Members[j], &metav1.Time{Time: now})
	}}
}

// skipMember records that the task leaves a member alone. The step has an argument if the member is refused.
func (e *rollEngine) skipMember(s step.Step, now time.Time) {
	to := e.t.Status.RecordOf(s.Member)
	to.Phase, to.FinishedAt = v1alpha1.TaskMemberSkipped, &metav1.Time{Time: now}
	if s.Argument != "" {
		to.Refusal = &v1alpha1.TaskRefusal{Reason: s.Argument, Message: truncate(s.Message, maxRefusal)}
	}
}

// beginMember records a member's identity before the change. A finished member begins again if its new PVC was deleted, and the previous
// record is then dropped.
func beginMember(to *memberStatus, from *view.Member, now *metav1.Time) {
	*to = memberStatus{Name: to.Name, Phase: v1alpha1.TaskMemberInProgress, StartedAt: now, OldID: v1alpha1.EtcdID(from.ID), OldPodUID: v1alpha1.UID(from.Pod.UID)}
	to.OldRevision, to.OldRaftIndex = from.Revision, from.RaftIndex
	if from.Record.Phase == v1alpha1.TaskMemberPending {
		to.Comparison = from.Record.Comparison
	}
	if from.Listed == view.Unstarted || from.Listed == view.UnstartedLearner {
		to.OldID = "" // The member never had data, and may start with this ID.
	}
	for _, claim := range from.Claims {
		to.Claims = append(to.Claims, v1alpha1.TaskClaim{
			Name: claim.Name, OldUID: v1alpha1.UID(claim.UID), OldVolume: claim.Volume, OldSettings: settingsOf(claim),
		})
	}
	for _, name := range from.Missing {
		to.Claims = append(to.Claims, v1alpha1.TaskClaim{Name: name})
	}
}

// recordStop records a member's position in the log just before the old pod is stopped. A copy may have run for minutes since beginMember.
func (e *rollEngine) recordStop(step step.Step, now time.Time) {
	e.recordVolumes(step, now)
	e.recordMember(func(to *memberStatus, from *view.Member, _ *metav1.Time) {
		if from.Serves && from.Pod.UID == string(to.OldPodUID) {
			to.OldRaftIndex = from.RaftIndex
			e.recordTrialOfPod(to, from)
		}
	}).record(step, now)
}

// recordTrialOfPod gives a member the long soak if the member is the first to get a changed pod. The difference is unknown after the stop.
func (e *rollEngine) recordTrialOfPod(to *memberStatus, from *view.Member) {
	if e.view.Task.Soak == nil && procedure.NewState(&e.view).WillTryChangedPod(from) {
		to.Soak = &metav1.Duration{Duration: v1alpha1.DefaultSoak}
	}
}

// beginSoak records that a member votes again.
func (e *rollEngine) beginSoak(to *memberStatus, from *view.Member, now *metav1.Time) {
	to.VotingSince, to.NewRaftIndex = now, from.RaftIndex
	to.Soak = &metav1.Duration{Duration: procedure.NewState(&e.view).SoakOf(from).Round(time.Second)}
}

// finishMember records a member's new identity.
func finishMember(to *memberStatus, from *view.Member, now *metav1.Time) {
	to.Phase, to.FinishedAt = v1alpha1.TaskMemberDone, now
	to.NewID, to.NewPodUID = v1alpha1.EtcdID(from.ID), v1alpha1.UID(from.Pod.UID)
	for k := range to.Claims {
		for _, claim := range from.Claims {
			if claim.Name == to.Claims[k].Name {
				to.Claims[k].NewUID, to.Claims[k].NewVolume = v1alpha1.UID(claim.UID), claim.Volume
				to.Claims[k].NewSettings = settingsOf(claim)
			}
		}
	}
}

// settingsOf returns the settings of a PVC, from which the result of a task says what has changed.
func settingsOf(claim view.Claim) *v1alpha1.TaskClaimSettings {
	settings := &v1alpha1.TaskClaimSettings{StorageClassName: claim.Class, VolumeAttributesClassName: claim.AttributesClass}
	if claim.Size > 0 {
		settings.Size = safety.Quantity(claim.Size)
	}
	return settings
}

// countDefragmentation adjusts the number of defragmentations that is recorded for the step's member.
func countDefragmentation(t *v1alpha1.EtcdMemberTask, step step.Step, by int32) {
	for i := range t.Status.Members {
		if m := &t.Status.Members[i]; m.Name == step.Member {
			n := ptr.Deref(m.Defragmentations, 0) + by
			m.Defragmentations = nil
			if n > 0 {
				m.Defragmentations = &n
			}
		}
	}
}
