package repair

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The action Hold keeps a member stopped until a person removes the action. A task never removes a Hold, because the Hold may fence bad data.

// AdviseRelease says that a member is held, and names the command that lets the member start.
func AdviseRelease(s *state.State, m *view.Member) string {
	return m.Name + " is held, and does not start until you run " + ClearCommand(s, m).Quoted()
}

// ClearCommand returns the command that removes the member's action.
func ClearCommand(s *state.State, m *view.Member) advice.Command {
	return advice.Plugin("act clear", m.Name).In(s.Key.Namespace)
}

// findAwaitedHold returns a held member that the wait d depends on. It returns nil if there is none. The member of a replacement counts only when
// its old data can no longer start.
func findAwaitedHold(s *state.State, d *decision.Decision) *view.Member {
	if safety.ClassOfWait(d.Reason) != safety.WaitForMembers || IsQuorumDataLost(s) {
		return nil
	}
	return s.Find(func(m *view.Member) bool {
		switch {
		case !m.Held || !m.Wanted || member.IsHealthyVoter(m):
			return false
		case s.Task.Type == view.Replace && m.Task:
			return hasLeftOldData(m)
		}
		// A wait without a rule is the progress of the current member, which needs no particular other member.
		return d.Rule != safety.RuleNone || m.Record.Phase == v1alpha1.TaskMemberInProgress
	})
}

// hasLeftOldData reports whether the member has a new pod, and only new PVCs.
func hasLeftOldData(m *view.Member) bool {
	isOld := func(c view.Claim) bool { return c.UID == m.Record.OldClaims[c.Name] }
	hasNewClaims := len(m.Claims) > 0 && !slices.ContainsFunc(m.Claims, isOld)
	return !member.IsPending(m) && hasNewClaims && m.Pod.UID != m.Record.OldPod
}
