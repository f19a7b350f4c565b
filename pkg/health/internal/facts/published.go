package facts

import (
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions interpret the status that the agent or the controller has published in an EtcdMember. The controller queries members over
// the network, and may lack access to a healthy member. Such a status must not count as a failure of the member.
// The controller is called the observer when it publishes a member's status.

// IsObserverDenied reports whether the controller has published only that access to the member was denied.
func IsObserverDenied(m model.Member) bool {
	return m.Published.Source == model.SourceObserver && m.Ready.Value.Reason == v1alpha1.ReadyReasonPermissionDenied
}

// IsObserverBlind reports whether the controller has published only that the member could not be observed.
func IsObserverBlind(m model.Member) bool {
	readinessUnknown := m.Published.Source == model.SourceObserver && m.Ready.Value.Status == "Unknown"
	return IsObserverDenied(m) || readinessUnknown
}

// IsAwaitingObserver reports whether only the controller could publish the member's status, and has not done so.
func IsAwaitingObserver(m model.Member) bool {
	return m.HasEtcdMember && m.PodState.Value.NoAgent && !m.Published.Known() && !m.Ready.Known()
}

// HasRestorationFailed reports whether the last restoration of the member's data has failed.
func HasRestorationFailed(m model.Member) bool {
	return m.Restoration != nil && m.Restoration.Status == string(v1alpha1.OutcomeFailed)
}
