package state

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// An upgrade can be rolled back only while some member still runs the old image. Any pod that restarts gets the new image, even if the task
// did not stop that pod. These queries therefore look at the pods as well as at the task's record.

// WillChangeImage reports whether the task has yet to set its image in the pod template.
func (s *State) WillChangeImage() bool {
	return s.HasEffect(ChangesImage) && !s.Task.Image.Recorded
}

// MayRunOldImage reports whether a member may still run the old image. A member without a pod does not, because its replacement pod gets the new
// image.
func (s *State) MayRunOldImage(m *view.Member) bool {
	t := s.Workload.Template
	switch {
	case m.Record.Phase == v1alpha1.TaskMemberDone, m.Record.Phase == v1alpha1.TaskMemberSkipped:
		return false
	case m.Record.Phase == v1alpha1.TaskMemberInProgress:
		return !member.IsPodReplaced(m)
	case m.Pod.Unknown:
		return true
	case !m.Pod.Exists, m.Pod.Terminating:
		return false
	case t.State != model.TemplateNew || t.Foreign || !s.Workload.Seen: // Pod.Current does not show the image in these cases.
		return !m.Answers || m.Version != s.Task.Image.Version
	}
	return !m.Pod.Current
}

// HasMemberWithOldImage reports whether a member of the task may still run the old image.
func (s *State) HasMemberWithOldImage() bool {
	return slices.ContainsFunc(s.Members, func(m view.Member) bool { return m.Task && s.MayRunOldImage(&m) })
}

// IsHalfUpgraded reports whether the pod template and some member have different images because of an upgrade or its rollback.
func (s *State) IsHalfUpgraded() bool {
	return s.HasEffect(ChangesImage) && s.Task.Image.Recorded && (s.HasEffect(RevertsImage) || s.HasMemberWithOldImage())
}

// WouldRolloutDowngrade reports whether something has put the old image back into the pod template, although the upgrade is not being rolled back.
func (s *State) WouldRolloutDowngrade() bool {
	return s.HasEffect(UpgradesImage) && s.Task.Image.Changed && s.Workload.Template.State == model.TemplateOld && s.HasOutdatedPod()
}
