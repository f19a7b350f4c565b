package copying

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/storage"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A copy can fail or hang while its member is stopped, for example because a node is lost. Waiting would keep the member down, so the task
// gives up and starts the member on its old volumes. That is safe only if the member has not run on the copy, because the old volumes would
// lack the later writes.

// explainFailure says why the member's copy cannot succeed. It returns an empty string if the copy may still succeed.
func explainFailure(s *state.State, m *view.Member) string {
	switch c, late := &m.Copy.Copier, storage.ExplainLateHelper(s.Now, m); {
	case m.Restart.NodeLost && m.Copy.Pod.Held && !member.HasCurrentCopy(m):
		// The copying pod runs on the member's node, so the last pass cannot be completed.
		return member.ExplainLostNode(m)
	case isInLastPass(m) && s.Now.Sub(m.Record.LastStepAt) > lastPassTimeout(s, m):
		return fmt.Sprintf("the last pass on node %s has not ended within %s. Check that node and its disks", c.Node, lastPassTimeout(s, m))
	case m.Record.Failing != "":
		return m.Record.Failing
	case c.Completed == "" && (c.Final || c.Failures >= storage.HelperAttempts):
		// Final means that another attempt would fail in the same way.
		return c.Failure
	case late != "":
		return fmt.Sprintf("the copying pod %s. The pod must mount the old and new volumes on node %s%s",
			late, cmp.Or(c.Node, "of the old volumes"), adviseOnPendingPod(c.Pending))
	}
	return ""
}

// isInLastPass reports whether the member is down and waits for the running last pass. Requested and Completed contain the UID of the stopped
// pod for which that pass was requested or completed.
func isInLastPass(m *view.Member) bool {
	c := &m.Copy.Copier
	return member.IsHeldAndStopped(m) && c.Requested == m.Copy.Pod.UID && c.Completed == "" && c.Pending == ""
}

// lastPassTimeout is how long a member stays down for a last pass that does not end.
func lastPassTimeout(s *state.State, m *view.Member) time.Duration {
	return estimate.Timeout(storage.HelperTimeout, cmp.Or(m.Copy.Copier.Progress.Value.Total, s.Storage.Size))
}

const otherZone = ". Choose a StorageClass that is available on that node, or move the members to other nodes with --method rejoin"

// nodeFull matches the scheduler's messages about a node that has no capacity left.
var nodeFull = regexp.MustCompile(`Insufficient |Too many pods|max volume count`)

func adviseOnPendingPod(pending string) string {
	if nodeFull.MatchString(pending) {
		return ". Free up capacity on that node for one more pod and its volumes"
	}
	return otherZone
}

// returnToOldVolumes starts the member on its old volumes, and discards the copy (rule 14). When that is done, it fails the task if the copy has
// failed, and returns nil if the task was aborted.
func returnToOldVolumes(s *state.State, m *view.Member) *decision.Decision {
	c, r := &m.Copy, &m.Record
	unbound := slices.ContainsFunc(c.Claims, func(c model.CopiedClaim) bool { return !c.Claim.Bound })
	// Revert only if the member cannot have written to a new volume. That is certain if the member has been held since the last pass, if a PVC is
	// unbound so that no pod can start, or if no PVC has its new volume.
	revertible := member.HasCurrentCopy(m) || unbound || !member.HasClaimOnNewVolume(m)
	// Guarded means that an admission policy keeps the StatefulSet from creating an empty PVC for the member.
	switch old := member.IsOnOldVolumes(m); {
	case !old && member.IsHeldAndStopped(m) && revertible:
		return decision.Act(step.Step{Name: step.RevertVolumes, Member: m.Name, UID: c.Pod.UID}, "bind the PVCs of %s to its old volumes again", m.Name)
	case unbound && c.Pod.UID == "" && c.Guarded:
		// The hold was lost in the middle of the switch. Volumes are only reverted for a held member, so the hold is established again first.
		return decision.Act(step.Step{Name: step.HoldMember, Member: m.Name},
			"create a placeholder for the pod of %s, so that the member stays down until its volumes are bound", m.Name)
	case unbound && c.Guarded:
		return decision.Wait(safety.RuleOneHistory, v1alpha1.TaskReasonClaimMissing,
			"%s has a pod but not all of its volumes. Delete that pod, so that the old volumes can be bound", m.Name)
	case c.Pod.Held || c.Guarded:
		return storage.ReleaseOntoOld(m)
	case !r.Discarded:
		return decision.Act(step.Step{Name: step.DiscardCopy, Member: m.Name}, "delete the copying pod, and the new volumes that %s does not use", m.Name)
	}
	if d := storage.ResetReclaimPolicy(m); d != nil {
		return d
	}
	// If the member was stopped, the task waits a limited time for its return. A lost node or a full volume makes that wait pointless.
	restarted := m.Pod.UID != r.OldPod || m.Pod.Terminating
	canReturn := m.Wanted && !m.Restart.NodeLost && !m.OutOfRoom
	switch {
	case restarted && canReturn && !member.IsHealthyVoter(m) && s.IsAwaitingReturn(m):
		return decision.Wait(safety.RuleRecordSteps, v1alpha1.TaskReasonRejoining, "the task ends when %s is back. The member %s", m.Name, s.ExplainUnhealthy(m))
	case r.Failure != "":
		return decision.Refuse(safety.RuleOneHistory, v1alpha1.TaskReasonCopyFailed,
			"the volumes of %s could not be copied, so the member keeps its current volumes: %s. "+
				"After you have fixed the cause, run the command again", m.Name, r.Failure)
	}
	return nil
}
