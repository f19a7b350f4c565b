package observe

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A status has only the last restoration. A member that rejoins would erase the record of a loss, although the writes are still missing.

func isLossy(r *v1alpha1.Restoration) bool {
	return r != nil && r.WritesMayBeLost != nil && *r.WritesMayBeLost
}

// keepLoss records the loss of the last restoration before another restoration begins.
func (u *update) keepLoss() {
	r := u.restoration
	if !isLossy(r) || r.StartTime == nil {
		return
	}
	u.earlierLoss = &metav1.Condition{
		Type: v1alpha1.ConditionEarlierWritesLost, Status: metav1.ConditionUnknown, LastTransitionTime: *r.StartTime,
		Reason: cmp.Or(string(r.Type), r.Reason, v1alpha1.RestorationReasonCauseUnknown), Message: r.Message,
	}
	if r.WritesLost != nil && *r.WritesLost {
		u.earlierLoss.Status = metav1.ConditionTrue
	}
	if r.Reason == v1alpha1.ReasonRestoredByTask {
		u.earlierLoss.Reason = r.Reason
	}
}

// publishEarlierLoss adds the condition, until a later loss or a restore by a task supersedes it.
func (u *update) publishEarlierLoss(next *v1alpha1.EtcdMemberStatus) {
	r := u.restoration
	isSuperseded := isLossy(r) || (r != nil && r.Reason == v1alpha1.ReasonRestoredByTask)
	if u.earlierLoss != nil && !isSuperseded {
		next.Conditions = append(next.Conditions, *u.earlierLoss)
	}
}
