package decide

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A restore starts all members from zero replicas. Under podManagementPolicy OrderedReady, the StatefulSet controller then creates only the first
// pod, which cannot pass a readiness probe without a quorum. So the task creates the other pods, with the same step as a roll.

// createBlockedPod returns the step that creates the next blocked pod, or nil if there is none. A task that was aborted or refused tries only for a
// limited time, so that a denied pod cannot keep the task from ending (safety.RuleEveryTaskEnds).
func createBlockedPod(v *restore.View) *decision.Decision {
	isEnding := v.Desired == v1alpha1.DesiredAborted || v.Refused != nil
	hasTriedEnough := !v.CreatesPodsSince.IsZero() && v.Now.Sub(v.CreatesPodsSince) > restore.TransientErrorTimeout
	blocked := findBlockedMembers(v)
	if len(blocked) == 0 || (isEnding && hasTriedEnough) {
		return nil
	}
	return createPod(v, blocked[0].Name)
}

// findBlockedMembers returns the started members whose pods the StatefulSet controller does not create, because the controller waits for another pod.
func findBlockedMembers(v *restore.View) []restore.Member {
	// If restored members have failed the verification, more pods could give a quorum to the wrong data.
	failedVerification := v.VolumesRecorded && v.Refused != nil
	if !v.Set.Ordered || !v.Started || v.Set.Gated || failedVerification {
		return nil
	}
	pods := make([]safety.OrderedPod, min(len(v.Members), v.Set.Replicas))
	for i := range pods {
		m := &v.Members[i]
		pods[i].BlocksOthers = !m.Pod.Exists || m.Pod.Deleting || !v.Live[m.Name].Ready
		pods[i].CanBeCreated = !m.Pod.Exists && hasDataToStartWith(v, m)
	}
	var blocked []restore.Member
	for _, i := range safety.BlockedPods(pods) {
		blocked = append(blocked, v.Members[i])
	}
	return blocked
}

// hasDataToStartWith reports whether a member has its restored volumes or, if nothing was restored, its old data (safety.RuleOneHistory).
func hasDataToStartWith(v *restore.View, m *restore.Member) bool {
	if v.VolumesRecorded {
		return m.HasNewVolumes()
	}
	lacksVolume := slices.ContainsFunc(m.Claims, func(c restore.Claim) bool { return c.Volume == "" })
	return !lacksVolume && !history.IsEmpty(restore.DataOf(v.Data, m.Name))
}

// createPod returns the step that creates a member's pod.
func createPod(v *restore.View, member string) *decision.Decision {
	return restore.Act(step.CreatePod, member, v.Set.UID, "create the pod of %s, because the StatefulSet controller waits for a pod with a lower ordinal", member)
}

// describeBlockedPod tells the user about a blocked pod that the task leaves behind.
func describeBlockedPod(v *restore.View, member string) string {
	return fmt.Sprintf("The pod of %s is missing, because the StatefulSet waits for a pod with a lower ordinal. Run %s", member,
		advice.Plugin("doctor").For(v.Cluster).Quoted())
}
