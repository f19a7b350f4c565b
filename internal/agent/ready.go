package agent

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// verdict is the content of the Ready condition.
type verdict struct {
	status  metav1.ConditionStatus
	reason  string
	message string
	// transient marks a failure that may be transient, for example because of load or an election. Such a failure counts only if it persists.
	transient bool
}

// same reports whether two verdicts have the same status and reason.
func (v verdict) same(o verdict) bool { return v.status == o.status && v.reason == o.reason }

// evaluateObservation evaluates a single observation.
func evaluateObservation(o *observation) verdict {
	switch err := o.statusErr; {
	case etcd.IsPermissionDenied(err):
		return verdict{metav1.ConditionUnknown, v1alpha1.ReadyReasonPermissionDenied,
			"etcd responds, but does not allow the agent's user to read the status: " + err.Error(), false}
	case err != nil:
		return verdict{metav1.ConditionFalse, v1alpha1.ReadyReasonNotAnswering, err.Error(), true}
	}
	alarms := etcd.OwnAlarms(o.status.Alarms, o.status.MemberID)
	switch {
	case o.status.Learner:
		return verdict{metav1.ConditionFalse, v1alpha1.ReadyReasonLearner, "the member is a learner and does not vote yet", false}
	case o.status.Leader == 0 || etcd.IsNoLeader(o.readErr):
		return verdict{metav1.ConditionFalse, v1alpha1.ReadyReasonNoLeader, "the member responds but knows no leader. " +
			"The cluster may have lost quorum, or this member may be disconnected from the others", true}
	case o.readErr != nil:
		return verdict{metav1.ConditionFalse, v1alpha1.ReadyReasonReadFailed, o.readErr.Error(), true}
	case len(alarms) > 0:
		// Whatever the alarm, the member still votes and serves reads here. Readers rely on that, and count the member for quorum.
		return verdict{metav1.ConditionFalse, v1alpha1.ReadyReasonAlarm, "the member raises " + strings.Join(alarms, ", "), false}
	default:
		return verdict{metav1.ConditionTrue, v1alpha1.ReadyReasonServing, "the member votes and serves linearizable reads", false}
	}
}

// failureThreshold is how many consecutive observations must show a transient failure before it is published. One slow response is not an
// outage.
const failureThreshold = 2

// readiness combines the verdicts on single observations into one that does not flap.
type readiness struct {
	// current is the published verdict. Its reason is empty until there are enough observations.
	current verdict
	// failures counts consecutive observations with a transient failure. alike counts how many of the most recent ones have the same
	// reason.
	failures, alike int
	lastReason      string
	// full says that the only alarm is NOSPACE.
	full bool
	// answered is when etcd last returned a status. It is zero if etcd has not responded since the agent or etcd started.
	answered time.Time
}

// consider processes one observation. A transient failure takes effect after failureThreshold observations, and any other verdict immediately.
// One transient failure replaces another after failureThreshold observations with the new reason.
func (r *readiness) consider(o *observation) {
	if o.status != nil {
		r.answered = o.at
	}
	v := evaluateObservation(o)
	if !v.transient {
		r.current, r.failures, r.alike, r.lastReason = v, 0, 0, ""
		r.full = v.reason == v1alpha1.ReadyReasonAlarm && slices.Equal(etcd.OwnAlarms(o.status.Alarms, o.status.MemberID), []string{etcd.AlarmNoSpace})
		return
	}
	r.failures++
	if v.reason != r.lastReason {
		r.lastReason, r.alike = v.reason, 0
	}
	r.alike++
	failing := r.current.transient
	beginsToFail := !failing && r.failures >= failureThreshold
	failsSteadily := failing && (r.alike >= failureThreshold || v.same(r.current))
	if beginsToFail || failsSteadily {
		r.current = v
	}
}

// message returns the verdict's message. If the member does not respond, the message also says how old the other published fields are.
// knownFrom is when an earlier agent published those fields.
func (r *readiness) message(knownFrom time.Time) string {
	if r.current.reason != v1alpha1.ReadyReasonNotAnswering {
		return r.current.message
	}
	since := r.answered
	if since.IsZero() {
		since = knownFrom
	}
	if since.IsZero() {
		return r.current.message + ". The member has not responded to this agent yet. After a start, etcd responds only once there is a quorum"
	}
	return fmt.Sprintf("%s; all other fields are as of %s", r.current.message, since.UTC().Format(time.RFC3339))
}
