package facts

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions interpret the status that the agent or the controller has published in an EtcdMember. The controller queries members over
// the network, and may lack access to a healthy member. Such a status must not count as a failure of the member.
// The controller is called the observer when it publishes a member's status.

// IsPublished reports whether a member has a published status of any age.
func IsPublished(m model.Member) bool {
	return m.Published.Known() || m.State.Known() || m.Ready.Known()
}

// DescribeStaleness says why a member's published status is not current. It returns an empty string if the status is current.
func (fs *Facts) DescribeStaleness(m model.Member) string {
	beat, known := m.Heartbeat.Get()
	stale, last := StaleAfter, "last heartbeat"
	// The controller has no heartbeat Lease, and rewrites an unchanged status only rarely, so its status may be older.
	if m.Heartbeat.Source == model.SourceObserver {
		stale, last = StaleAfter+ObserverRefresh+m.SamplingInterval, "last status from the controller"
	}
	switch {
	case fs.FreshnessUnknown:
		return "the age of the published status is unknown: the files have no other current timestamp. Set the time with --now"
	case m.NoHeartbeat:
		return "the heartbeat Lease " + v1alpha1.HeartbeatLeaseName(m.Name) + " is missing, or lacks the required labels"
	case !known:
		return "the heartbeat cannot be read"
	case beat.Sub(fs.Now) > StaleAfter:
		// The true age is unknown, and a publisher that has died must not look current until that time.
		return fmt.Sprintf("the heartbeat is %s in the future, because clocks differ", phrase.Duration(beat.Sub(fs.Now)))
	case beat.IsZero():
		return "the heartbeat has never been renewed"
	case fs.Now.Sub(beat) > stale:
		return fmt.Sprintf("%s %s ago", last, phrase.Age(fs.Now, beat))
	}
	return ""
}

// HasEndedSincePublished reports whether the pod overrules a current status, because the pod is gone or does not run etcd. A Ready status from
// the controller can also be overruled by a failing probe or a lost node. A true result does not prove that the pod's report is the newer one.
func (fs *Facts) HasEndedSincePublished(m model.Member) bool {
	p := m.PodState.Value
	if m.Published.Source == model.SourceObserver && m.Ready.Value.Status == "True" {
		// The controller's status can be minutes old, if the controller has died since. druid's probe checks what the
		// controller checks. Another probe can fail all the time, so it counts only if etcd was restarted since.
		unready := p.Etcd.State == "Running" && !p.Etcd.Ready && (fs.Cluster.Key.Kind == model.KindEtcd || p.Etcd.Since.After(m.Published.Value))
		if unready || IsMarkedNodeLost(p) {
			return true
		}
	}
	etcdStopped := p.Etcd.State == "Waiting" || p.Etcd.State == "Terminated"
	return m.NoPod || HasPodEnded(p) || p.Phase == "Pending" || etcdStopped
}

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
