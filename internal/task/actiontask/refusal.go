package actiontask

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const requestAgain = "request the action again with a new id."

// refusal returns the result for an action that must not start. isRefused is false if the action may start.
func refusal(m *v1alpha1.EtcdMember) (result action.Result, isRefused bool) {
	asked, publisher := m.Spec.Action, m.Status.PublishedBy
	switch a := asked.Archive; {
	case a != nil && a.Mode != v1alpha1.MemberArchiveRetainVolume && a.Mode != v1alpha1.MemberArchiveVolumeSnapshot:
		return action.Failed(action.ReasonNotSupported, fmt.Sprintf("The archive mode %s is deprecated and keeps no data. Use the mode RetainVolume or VolumeSnapshot.", a.Mode)), true
	case !isRecorded(m, asked.Type):
		return notInstalled("admission policy " + policyName + " or the CustomResourceDefinition of EtcdMember is missing or outdated"), true
	case m.Status.ActionPolicy.UncheckedAction == asked.ID:
		return action.Failed(action.ReasonUnchecked, "The action was stored before the controller had confirmed the admission policy that "+advice.Plugin("install").Quoted()+
			" adds, so its author's permissions may not have been checked. The policy is now in force, so "+requestAgain), true
	case publisher != nil && publisher.Type == v1alpha1.PublisherAgent && publisher.SchemaVersion < v1alpha1.MinSchemaVersion:
		return action.Failed(action.ReasonNotSupported, fmt.Sprintf("The agent of %s is too old for the action %s. Set the agent's new image in the pod template, and run %s. Then %s",
			m.Name, asked.Type, advice.Plugin("roll-pods").For(action.ClusterOf(m)).Quoted(), requestAgain)), true
	}
	return action.Result{}, false
}

func notInstalled(cause string) action.Result {
	return action.Failed(action.ReasonNotInstalled, fmt.Sprintf("No task was created, because %s. Run %s, or upgrade the Helm chart. Then %s",
		cause, advice.Plugin("install").Quoted(), requestAgain))
}

// otherMemberFailed is the result of a RollVolume that does not start, because the same action of another member has ended without success.
func otherMemberFailed(other *v1alpha1.EtcdMember) action.Result {
	return action.Failed(action.ReasonOtherMemberFailed, fmt.Sprintf("The volume was not changed, because the same action of %s has ended with reason %s. "+
		"When that is resolved, %s", other.Name, other.Status.Action.Reason, requestAgain))
}
