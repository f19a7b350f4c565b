package request

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// StatusOf returns the status of the action that requested has in its spec, given the EtcdMember as it is now. current is nil if the EtcdMember no
// longer exists. The result is nil if nothing has responded yet. An action that can no longer report a result counts as failed.
func StatusOf(requested, current *v1alpha1.EtcdMember) *v1alpha1.MemberActionStatus {
	asked := requested.Spec.Action
	lost := func(message string) *v1alpha1.MemberActionStatus {
		return &v1alpha1.MemberActionStatus{ID: asked.ID, Type: asked.Type, State: v1alpha1.OutcomeFailed, Reason: action.ReasonWithdrawn, Message: message}
	}
	if current == nil || current.UID != requested.UID {
		return lost("The EtcdMember was deleted, so the result is unknown.")
	}
	last := current.Status.Action
	if last != nil && last.ID != asked.ID {
		last = nil
	}
	isRequested := current.Spec.Action != nil && current.Spec.Action.ID == asked.ID
	// The controller keeps reporting the task of an action that was removed.
	if isRequested || action.Finished(asked, last) || (last != nil && action.NeedsTask(asked.Type)) {
		return last
	}
	return lost("Another client has removed or replaced the action, so the result is unknown.")
}

// IsRefusal reports whether an action has failed before anything was tried. t is the action's task, or nil if there is none or it cannot be read.
func IsRefusal(s *v1alpha1.MemberActionStatus, t *v1alpha1.EtcdMemberTask) bool {
	if t != nil {
		return t.Status.Phase == v1alpha1.TaskRejected
	}
	switch s.Reason {
	case action.ReasonNotSupported, action.ReasonNotInstalled, action.ReasonUnchecked, action.ReasonExpired, action.ReasonOtherMemberFailed:
		return true
	}
	return false
}
