package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// The effects of a task select its preconditions. The same effects select what the advice to start that task needs.

// NeedsOf returns the conditions that a command needs.
func (ts *Tasks) NeedsOf(c advice.Command) advice.Need {
	switch c.Verb() {
	case "replace":
		return ts.needsOfTask(view.Replace) | advice.FreeLock
	case "roll-volumes":
		if c.HasFlag("--size") && !c.HasFlag("--storage-class") { // PVCs grow in place, also without a quorum.
			return advice.NoOtherTask
		}
		fallthrough // A copy restarts each member with its data.
	case "roll-pods":
		return ts.needsOfTask(view.RollPods) | advice.NoOtherTask
	case "defrag":
		return ts.needsOfTask(view.Defragment) | advice.NoOtherTask
	case "remove-member":
		return advice.Quorum | advice.Login | advice.NoOtherTask
	case "restore":
		return advice.Restart | advice.KeptData | advice.FreeLock
	case "plan":
		return advice.FreeLock
	}
	return advice.Nothing
}

func (ts *Tasks) needsOfTask(typ view.Type) advice.Need {
	effects, needs := procedure.NewState(ts.taskChecker.buildTaskView(typ)).Procedure.Effects(), advice.Login
	if effects.Has(state.RestartsPods) {
		needs |= advice.Restart | advice.KeptData | advice.Quorum
	}
	if effects.Has(state.ReplacesData) {
		needs |= advice.NoAlarm
	}
	if effects.Has(state.InterruptsMembers) {
		needs |= advice.MembersUp
	}
	return needs
}
