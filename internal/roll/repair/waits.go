// Package repair recognizes waits that cannot end without a person, and names the repair (rule 26). Before the first change of a task, such a wait
// becomes a refusal. The package only gives advice, and never repairs anything.
package repair

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// AddAdvice adds the repair to a wait that needs a person. It returns other decisions unchanged.
func AddAdvice(s *state.State, d *decision.Decision) *decision.Decision {
	if d.Kind != decision.KindWait {
		return d
	}
	text := ""
	switch class, held := safety.ClassOfWait(d.Reason), findAwaitedHold(s, d); {
	case held != nil && s.Membership.Split == "":
		text = AdviseRelease(s, held) // Even an aborted task waits for its member.
	case s.Task.Desired == v1alpha1.DesiredAborted:
		return d // The task is about to end, so advice on how to continue would mislead.
	case d.Reason == v1alpha1.TaskReasonSplitCluster, d.Reason == v1alpha1.TaskReasonMembershipNotKnown && s.Membership.Split != "":
		d.Repair, text = adviseOnSplit(s)
	case d.Reason == v1alpha1.TaskReasonAlarm:
		d.Repair, text = adviseOnAlarm(s)
	case class == safety.WaitForMembers:
		// Such a wait is normal while members restart, and only needs a person if a member is broken.
		if d.Repair, text = adviseOnMembers(s); text == "" {
			return d
		}
	case class != safety.WaitForRepair:
		// Only a wait of class WaitForRepair matches no case. Such a wait always needs a person, and keeps its own message.
		return d
	}
	d.NeedsPerson, d.Message = true, d.Message+advice.Prefixed(". ", text)
	// This test uses Task.Begun, which includes the steps that a plan has simulated. After such steps, plan.Simulate must get the wait, because Simulate
	// does not refuse a task that may itself bring the members back. The wording of the advice uses HasReallyBegun instead, because the reader of a plan
	// has no running task to abort.
	if !s.Task.Begun {
		return RefuseHopeless(d)
	}
	return d
}

// RefuseHopeless turns a wait that needs a person into a refusal.
func RefuseHopeless(d *decision.Decision) *decision.Decision {
	d.Kind, d.Rule = decision.KindRefuse, safety.RuleNoHopelessWait
	return d
}

func adviseOnSplit(s *state.State) (safety.Repair, string) {
	// Replacing a member is only advised if no client has written to its cluster. Otherwise a person must choose a side.
	if m := s.Member(s.Membership.Alone); m != nil && !m.MayHaveOwnWrites {
		return adviseReplacement(s, m, "%s has started an empty cluster of its own")
	}
	return safety.Repair{}, "Do not delete any PVC. To find out which side has the data, run " + doctorCommand(s)
}

func adviseOnAlarm(s *state.State) (safety.Repair, string) {
	if m := s.Find(func(m *view.Member) bool { return m.Corrupt }); m != nil {
		return adviseReplacement(s, m, "The data of %s is corrupt")
	}
	if !s.IsFull() || s.Find(func(m *view.Member) bool { return m.Wanted && !member.IsHealthyVoter(m) }) != nil {
		// defrag would wait for the unhealthy member, and replace for the alarm. doctor prints the steps for etcdctl.
		return safety.Repair{}, "For the repair, run " + doctorCommand(s)
	}
	defrag := advice.Plugin("defrag").For(s.Key).With("--compact").Quoted()
	// A running task has the cluster's lock, which defrag needs. Steps that a plan has only simulated need no abort.
	if s.HasReallyBegun() {
		return safety.Repair{}, "The cluster refuses writes. Abort the task, run " + defrag + ", and repeat the command"
	}
	return safety.Repair{}, "The cluster refuses writes. Run " + defrag + " first"
}
