package repair

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task waits for unhealthy members, but a member that has lost its data or keeps crashing does not recover with time. This file tells such
// members from slow ones, and chooses advice that does not endanger the remaining data.

const (
	// crashTimeout is how long a member may crash before a task stops expecting the member back. Peers and DNS names appear sooner.
	crashTimeout = 2 * time.Minute
	// startTimeout is how long a member with little data may be pending or starting. It leaves time for an autoscaler to add a node.
	startTimeout = 10 * time.Minute
)

// adviseOnMembers returns the repair for members that will not become healthy without a person. The text is empty if there is no such member.
func adviseOnMembers(s *state.State) (safety.Repair, string) {
	hasQuorum := isQuorumHealthy(s)
	if !hasQuorum && IsQuorumDataLost(s) {
		return safety.Repair{Type: safety.RepairByRestore}, AdviseRestore(s)
	}
	// A replacement waits for other members, so advice about its own member comes last.
	isOwn := func(m *view.Member) bool { return s.Task.Type == view.Replace && m.Task }
	own := s.Find(isOwn)
	m := cmp.Or(s.Find(func(m *view.Member) bool { return isBroken(s, m) && !isOwn(m) }), s.Find(func(m *view.Member) bool { return isBroken(s, m) }))
	// The replacement of m would then be refused with the advice to run this task.
	isMutual := m != nil && own != nil && m != own && s.BlocksRepairOfOthers(own)
	switch {
	case m == nil:
		return safety.Repair{}, ""
	case !hasQuorum && s.Find(func(o *view.Member) bool { return member.HasTerminatingClaim(o) && o.Serves }) != nil:
		return safety.Repair{}, "Do not delete any pod, because the quorum depends on a PVC that is being deleted. For the repair, run " + doctorCommand(s)
	case !hasQuorum:
		return safety.Repair{Type: safety.RepairByRestore}, fmt.Sprintf("The cluster has no quorum. To bring members back, run %s. If their data is lost, run %s%s",
			doctorCommand(s), advice.Plugin("restore").For(s.Key).Quoted(), mentionEndOfTask(s))
	case own != nil && !own.Answers && own.Listed != view.NotListed && s.FindVoterBlockingAdd(own) != nil:
		// Replacing the other member would be refused for the same reason.
		return safety.Repair{}, adviseRemoval(s, s.FindVoterBlockingAdd(own))
	case isMutual && isCrashLoopAhead(s, m):
		return safety.Repair{}, ""
	case s.IsFull(), isOwn(m), isMutual, m.Pod.LacksImage, m.Pod.LacksConfig, m.MayHaveOriginalData, m.WasBypassed:
		// A new volume would not help, or replace would be refused.
		return safety.Repair{}, fmt.Sprintf("%s does not come back without a fix. For the cause and the fix, run %s", m.Name, doctorCommand(s))
	case m.LostData:
		return adviseReplacement(s, m, "%s has lost its data")
	case member.HasTerminatingClaim(m):
		return adviseReplacement(s, m, "%s loses its data when its pod ends, so do not delete the pod")
	}
	template := ""
	// The task may have just restarted this member, so the pod template is a likely cause.
	if m.Record.Phase == v1alpha1.TaskMemberInProgress {
		template = " " + adviseTemplateChange(s, "If the pod template is wrong, correct the template, and the task continues automatically", nil) + "."
	}
	return safety.Repair{Type: safety.RepairByReplace, Member: m.Name}, fmt.Sprintf(
		"%s does not come back without a fix. For the cause, run %s.%s If the member has lost its data or its node, run %s%s",
		m.Name, doctorCommand(s), template, ReplaceCommand(s, m).Quoted(), mentionEndOfTask(s))
}

// isCrashLoopAhead reports whether a few more crashes will show that waiting does not help the member. A repair of another member then continues.
func isCrashLoopAhead(s *state.State, m *view.Member) bool {
	crashes := m.Pod.Class == view.PodDead && !m.Pod.LacksImage && !m.Pod.LacksConfig
	return crashes && !m.Pod.CrashLoops && m.Listed == view.Voter && s.Workload.Keeper == ""
}

// AdviseOnPod says what to do for a member whose pod cannot start for a cause that new volumes do not remove. It returns an empty string if no such
// cause is known.
func AdviseOnPod(s *state.State, m *view.Member) string {
	recreate := advice.Do("If you change the pod template, also run " + advice.DeletePods(s.Key.Namespace, []string{m.Name}).Quoted())
	switch {
	case m.Pod.LacksImage:
		return adviseTemplateChange(s, "Replacing the member does not help, because its new pod needs the same image. "+
			"Correct the image or its pull secret, or "+MakeImageAvailable, recreate)
	case m.Pod.LacksConfig:
		return adviseTemplateChange(s, "Replacing the member does not help, because its new pod has the same template. Correct what "+
			advice.Kubectl("describe pod").With(m.Name).In(s.Key.Namespace).Quoted()+" reports", recreate)
	case m.Pod.Pending && m.Pod.Node == "" && !member.HasUnboundClaim(m):
		// The pod has its volumes, but the scheduler finds no node.
		return adviseTemplateChange(s, "Add or free a node that fits the pod, or correct the requests and the placement in the pod template", recreate) +
			". Only if the node or zone of its volume is lost, run " + ReplaceCommand(s, m).Quoted()
	}
	return ""
}

// MakeImageAvailable is the advice for an image that a node cannot pull.
const MakeImageAvailable = "make the image available to the node"

// isBroken reports whether a member is unhealthy, and waiting is not expected to change that.
func isBroken(s *state.State, m *view.Member) bool {
	isCatchingUp := m.Listed == view.Learner && m.Answers
	isDeletedByTask := s.HasEffect(state.ReplacesData) && m.Task
	switch {
	case !m.Wanted, member.IsHealthyVoter(m), m.Pod.Unknown, m.Pod.Terminating, isCatchingUp:
		// These members need no repair, are in a temporary state, or cannot be evaluated.
		return false
	case member.HasTerminatingClaim(m):
		// The deletion of a PVC cannot be undone, and stays pending as long as the pod exists.
		return m.Pod.Exists && !isDeletedByTask
	case WillStayWithoutData(s, m):
		return true
	case m.Pod.Class == view.PodDead || m.Pod.CrashLoops:
		return m.Pod.CrashLoops || m.Pod.UnreadyFor > crashTimeout
	}
	return m.Pod.UnreadyFor > estimate.StartTimeout(startTimeout, s.LargestDB)
}

// WillStayWithoutData reports whether a member has lost its data, and nothing adds the member to the cluster again.
func WillStayWithoutData(s *state.State, m *view.Member) bool {
	return m.LostData && s.Workload.Keeper == ""
}

// MayRegainQuorum reports whether the task expands the volumes of a cluster that lacks a quorum, but has the data for one. More space may bring
// members back, and any other repair needs those members.
func MayRegainQuorum(s *state.State) bool {
	return s.HasEffect(state.ExpandsVolumes) && !s.Hibernated && !isQuorumHealthy(s) && !IsQuorumDataLost(s)
}

func isQuorumHealthy(s *state.State) bool {
	return s.Membership.Known && s.CountHealthyVoters() >= s.Membership.Quorum()
}

// IsQuorumDataLost reports whether too few members still have their data for a quorum.
func IsQuorumDataLost(s *state.State) bool {
	withData := 0
	for i := range s.Members {
		if m := &s.Members[i]; m.Wanted && !m.LostData {
			withData++
		}
	}
	return s.Wanted > 0 && withData < model.Quorum(s.Wanted)
}
