package repair

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// DescribeNextStep returns the sentences that follow the message of a failed precondition that can pass without a repair. It returns an empty string
// for ordinary progress, for a message that has its own advice, and for a task that is to pause or end.
func DescribeNextStep(s *state.State, d *decision.Decision) string {
	if d.NeedsPerson || d.Rule == safety.RuleNone || s.Task.Desired != v1alpha1.DesiredRun || d.HasNextStep {
		return ""
	}
	until, check := "", ""
	switch d.Reason {
	case v1alpha1.TaskReasonQuorumAtRisk:
		until = "enough voters are healthy"
	case v1alpha1.TaskReasonMemberUnhealthy, v1alpha1.TaskReasonUpdatedPodUnhealthy, v1alpha1.TaskReasonLearnerPresent, v1alpha1.TaskReasonMemberUnstarted,
		v1alpha1.TaskReasonMemberMissing, v1alpha1.TaskReasonNewVolume, v1alpha1.TaskReasonVolumeNotBound:
		until = "that member is a healthy voter"
	case v1alpha1.TaskReasonMembershipNotKnown:
		until = "a quorum confirms the member list"
	case v1alpha1.TaskReasonLeaderNotKnown:
		until = "the cluster has a leader"
	case v1alpha1.TaskReasonNoHeir:
		until = "leadership can be transferred"
	case v1alpha1.TaskReasonPodMissing:
		until = "the pod is recreated"
	case v1alpha1.TaskReasonPodTerminating:
		until = "the member has stopped"
	case v1alpha1.TaskReasonOtherOperation, v1alpha1.TaskReasonVersionsMixed:
		until = "that operation has finished"
	case v1alpha1.TaskReasonSizeNotKnown, v1alpha1.TaskReasonQuotaNotKnown, v1alpha1.TaskReasonRevisionNotKnown, v1alpha1.TaskReasonVersionNotKnown:
		until = "that value is known"
	case v1alpha1.TaskReasonPodNotRead, v1alpha1.TaskReasonClaimsNotRead, v1alpha1.TaskReasonWorkloadNotRead, v1alpha1.TaskReasonNotObserved:
		until, check = "the read succeeds", "check the API server and the RBAC permissions"
	case v1alpha1.TaskReasonTemplateNotSeen:
		until, check = "the change is observed", "check that kube-controller-manager is running"
	case v1alpha1.TaskReasonClaimTerminating:
		return ". Do not delete that member's pod. For the repair, run " + doctorCommand(s)
	default:
		return ""
	}
	check = cmp.Or(check, "run "+doctorCommand(s))
	return ". The task continues automatically when " + until + ". If the wait does not end, " + check
}
