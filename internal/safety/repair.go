package safety

import (
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Before a repair task starts, a task that waits for the repair must clean up and end (RuleNoHopelessWait). This file decides which tasks
// end.

// These are the types of the tasks that repair a cluster.
const (
	RepairByReplace = "replace"
	RepairByRestore = "restore"
)

// Repair is a task that repairs a cluster. The zero value means that there is no repair.
type Repair struct {
	// Type is RepairByReplace or RepairByRestore.
	Type string
	// Member is the member to replace. It is empty for a restore.
	Member string
}

// Ends reports whether an unfinished task ends so that the repair can start. Otherwise the repair is refused.
func (r Repair) Ends(other model.MemberTask, c *model.Cluster) bool {
	if r.Type == "" {
		return false
	}
	isRepeated := other.Type == r.Type && (r.Type == RepairByRestore || other.OnlyMember == r.Member)
	class := ClassOfWait(other.Reason)
	switch phase := v1alpha1.TaskPhase(other.Phase); {
	case !MayGiveWay(other):
		return false
	case other.Abandoned:
		return true
	case phase == "", phase == v1alpha1.TaskPending && class == WaitPasses:
		return !isRepeated // If the same command runs twice at once, the first task does the work.
	case phase == v1alpha1.TaskPending, other.Type == RepairByRestore:
		return true
	case isRepeated:
		return false
	case r.Type == RepairByRestore:
		return !hasOneQuorum(c)
	}
	// The task may only be waiting for a member to restart. Replacing a healthy member is no reason to end such a task.
	return class == WaitRequested || class == WaitForRepair || !isServingWithoutAlarm(c.Member(r.Member))
}

// EndsArchive reports whether the task of Archive actions ends for the repair, although that task is at work. The repair has already waited.
func (r Repair) EndsArchive(c *model.Cluster) bool {
	return r.Type == RepairByRestore && !hasOneQuorum(c)
}

// MayGiveWay reports whether an unfinished task ends for a repair that its cluster needs. A task that is at work does not end.
func MayGiveWay(t model.MemberTask) bool {
	switch phase := v1alpha1.TaskPhase(t.Phase); {
	case phase == "", phase == v1alpha1.TaskPending, t.Abandoned:
		return true
	case t.Type == RepairByRestore:
		return t.Reason == v1alpha1.TaskReasonFinishNotConfirmed // A confirmed restore may have stopped all members.
	default:
		return phase != v1alpha1.TaskRunning && ClassOfWait(t.Reason) != WaitPasses
	}
}

// hasOneQuorum reports whether a member serves, and no member belongs to another cluster.
func hasOneQuorum(c *model.Cluster) bool {
	serves, clusters := false, map[string]bool{}
	for i := range c.Members {
		m := &c.Members[i]
		serves = serves || m.Live.Value.Serves
		if m.ClusterID.Source == model.SourceLive {
			clusters[m.ClusterID.Value] = true
		}
	}
	return serves && len(clusters) <= 1
}

func isServingWithoutAlarm(m *model.Member) bool {
	return m != nil && m.Live.Value.Serves && len(m.Alarms.Value) == 0 && m.Claim.Value.Deleting.IsZero()
}

// HasBegun reports whether a task has left the phase Pending.
func HasBegun(t model.MemberTask) bool {
	return t.Phase != "" && t.Phase != string(v1alpha1.TaskPending)
}
