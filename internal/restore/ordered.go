package restore

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// A restore starts all members from zero replicas. Under podManagementPolicy OrderedReady, the StatefulSet controller then creates only the first
// pod, which cannot pass a readiness probe without a quorum. So the task creates the other pods, with the same step as a roll.

// blockedMembers returns the started members whose pods the StatefulSet controller does not create, because it waits for another pod.
func (v *View) blockedMembers() []Member {
	// If restored members have failed the verification, more pods could give a quorum to the wrong data.
	failedVerification := v.Recorded && v.Refused != nil
	if !v.Set.Ordered || !v.Started || v.Set.Gated || failedVerification {
		return nil
	}
	pods := make([]safety.OrderedPod, min(len(v.Members), v.Set.Replicas))
	for i := range pods {
		m := &v.Members[i]
		pods[i].BlocksOthers = !m.Pod.Exists || m.Pod.Deleting || !v.Live[m.Name].Ready
		pods[i].CanBeCreated = !m.Pod.Exists && v.hasDataToStartWith(m)
	}
	var blocked []Member
	for _, i := range safety.BlockedPods(pods) {
		blocked = append(blocked, v.Members[i])
	}
	return blocked
}

// hasDataToStartWith reports whether a member has its restored volumes or, if nothing was restored, its old data (safety rule 11).
func (v *View) hasDataToStartWith(m *Member) bool {
	if v.Recorded {
		return m.placed()
	}
	lacksVolume := slices.ContainsFunc(m.Claims, func(c Claim) bool { return c.Volume == "" })
	return !lacksVolume && !Empty(DataOf(v.Data, m.Name))
}

// createBlockedPod returns the step that creates the next blocked pod, or nil if there is none. A task that was aborted or refused tries only for
// a limited time, so that a denied pod cannot keep the task from ending (safety rule 14).
func (v *View) createBlockedPod() *roll.Decision {
	isEnding := v.Desired == v1alpha1.DesiredAborted || v.Refused != nil
	hasTriedEnough := !v.CreatesPodsSince.IsZero() && v.Now.Sub(v.CreatesPodsSince) > passesWithin
	blocked := v.blockedMembers()
	if len(blocked) == 0 || (isEnding && hasTriedEnough) {
		return nil
	}
	return v.createPod(blocked[0].Name)
}

func (v *View) createPod(member string) *roll.Decision {
	return act(roll.CreatePod, member, v.Set.UID, "create the pod of %s, because the StatefulSet controller waits for a pod with a lower ordinal", member)
}

// describeBlocked tells the user about a blocked pod that the task leaves behind.
func (v *View) describeBlocked(member string) string {
	return fmt.Sprintf("The pod of %s is missing, because the StatefulSet waits for a pod with a lower ordinal. Run %s", member,
		advice.Plugin("doctor").For(v.Cluster).Quoted())
}
