package repair

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// Many waits and refusals advise the same repairs. This file words those commands in one place, and warns if a repair would end the running
// task.

// AdviseRestore says that only a restore can bring back the quorum.
func AdviseRestore(s *state.State) string {
	return "Too many members have lost their data for a quorum. Run " + advice.Plugin("restore").For(s.Key).Quoted() + mentionEndOfTask(s)
}

// adviseReplacement advises replacing a member. The format of the cause takes the member's name.
func adviseReplacement(s *state.State, m *view.Member, cause string) (safety.Repair, string) {
	text := fmt.Sprintf(cause, m.Name) + ". Run " + ReplaceCommand(s, m).Quoted()
	// A task that has not begun is refused, so the user repairs first and then repeats the command. A running task must end, because the repair
	// needs the cluster's lock.
	if !s.HasReallyBegun() {
		text += " first"
	}
	return safety.Repair{Type: safety.RepairByReplace, Member: m.Name}, text + mentionEndOfTask(s)
}

func mentionEndOfTask(s *state.State) string {
	if !s.HasReallyBegun() {
		return ""
	}
	return ", which ends this task"
}

func doctorCommand(s *state.State) string {
	return advice.Plugin("doctor").For(s.Key).With("--live").Quoted()
}

// ReplaceCommand returns the command that replaces the member.
func ReplaceCommand(s *state.State, m *view.Member) advice.Command {
	return advice.Plugin("replace", m.Name).In(s.Key.Namespace)
}

// MentionOldVolumes returns the end of a sentence about a member that has failed on its new volumes.
func MentionOldVolumes(s *state.State) string {
	return ". Read the member's log. The old volumes are kept (" + advice.Plugin("archive list").In(s.Key.Namespace).String() + "). " +
		"Do not delete the old volumes until " + advice.Plugin("doctor").For(s.Key).With("--live --hash").Quoted() +
		" finds no problem and you have checked that your latest data is present"
}
