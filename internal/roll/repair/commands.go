package repair

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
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
		"Do not delete the old volumes until " + advice.Plugin("doctor").For(s.Key).With("--hash").Quoted() +
		" finds no problem and you have checked that your latest data is present"
}

// AdviseMove returns a sentence with the command that moves the task's members to other nodes. It returns an empty string if the members cannot rejoin.
func AdviseMove(s *state.State) string {
	if s.Wanted < 3 || s.HasReallyBegun() {
		return ""
	}
	command, asked := advice.Plugin("roll-volumes").For(s.Key), s.Storage.Requested
	isForSome := s.Find(func(m *view.Member) bool { return m.Wanted && !m.Task }) != nil
	for _, m := range s.Members {
		if isForSome && m.Task {
			command = command.With("", m.Name)
		}
	}
	command = command.With("--method rejoin")
	if asked.StorageClass != "" {
		command = command.With("--storage-class", asked.StorageClass)
	}
	if asked.AttributesClass != "" {
		command = command.With("--volume-attributes-class", asked.AttributesClass)
	}
	if asked.Size > 0 {
		command = command.With("--size", safety.Bytes(asked.Size))
	}
	if s.Storage.KeepTemplate {
		command = command.With("--keep-template")
	}
	if s.Storage.Renew || asked == (model.ClaimIntent{}) {
		command = command.With("--renew")
	}
	if missing := DescribeMissingNode(s); missing != "" {
		return ". The members cannot move to other nodes yet, because " + missing + ". Add such a node, and then run " + command.Quoted()
	}
	return ". To move the members to other nodes instead, run " + command.Quoted()
}

// DescribeMissingNode names a member that fits no node of the requested StorageClass. It returns an empty string if there is no such member.
func DescribeMissingNode(s *state.State) string {
	m := s.Find(func(m *view.Member) bool { return m.Task && m.Restart.NoNodeInClass && s.NeedsChange(m) })
	if m == nil {
		return ""
	}
	return "no node in the allowed topologies of the StorageClass fits the pod of " + m.Name
}

// adviseRemoval names the way to replace a member although etcd adds no member while another member is down.
func adviseRemoval(s *state.State, down *view.Member) string {
	condition := "If " + down.Name + " cannot come back, "
	if down.LostData {
		condition = down.Name + " has lost its data, so "
	}
	if s.HasReallyBegun() {
		condition += "abort the task, and "
	}
	return condition + "run " + advice.Plugin("remove-member").For(s.Key).With("", down.Name).Quoted() +
		". Then repeat this command, and replace " + down.Name + " afterwards"
}
