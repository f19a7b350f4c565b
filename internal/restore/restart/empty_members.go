package restart

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A failed or aborted restore normally starts the members again. However, if 2 of 3 members have lost their volumes, those two could bootstrap
// an empty cluster and serve clients. Leaving all members stopped is safer in that case.

// ExplainStayingStopped says why a task that has stopped the members must not start them, and what the user does instead. It returns an empty
// string if the members may start.
func ExplainStayingStopped(v *restore.View) string {
	const staysStopped, doNotScale = "the StatefulSet stays scaled to zero, because ", ". Do not scale the StatefulSet up, and do not let any tool do so. "
	switch names := listMembersThatCouldBootstrap(v); {
	case !v.HasStoppedMembers():
		return ""
	case v.Script.InTemplate && (v.Set.Gated || v.Set.Replicas == 0):
		return staysStopped + "the start script would erase the data" + doNotScale + "First " + v.Script.TurnOff().String() + ". Then run the restore again"
	case names != nil:
		return staysStopped + strings.Join(names, ", ") + " could form a cluster without the data" + doNotScale + "Run the restore again"
	}
	return ""
}

// listMembersThatCouldBootstrap returns the members without the data if those members could form a cluster, and otherwise nil.
func listMembersThatCouldBootstrap(v *restore.View) []string {
	// There is no such danger if all members get restored data, or if empty members never bootstrap.
	if v.VolumesRecorded || v.CanMembersRejoin() {
		return nil
	}
	var names, lagging []string
	otherSide := slices.Concat(datasource.OtherHistories(v)...)
	for _, m := range v.Members {
		// The other side of a split also lacks the data. If that side was already serving, starting its members makes nothing worse.
		if d := restore.DataOf(v.Data, m.Name); history.IsEmpty(d) || (slices.Contains(otherSide, d) && !restore.IsTrue(d.Served)) {
			names = append(names, m.Name)
		} else if history.IsUsable(d) && !restore.IsTrue(d.Served) && history.IsSurpassed(v.Data, d) {
			lagging = append(lagging, m.Name)
		}
	}
	if len(names) > 0 && len(names) < model.Quorum(len(v.Members)) {
		names = append(names, lagging...) // Empty members can elect a lagging member.
	}
	if len(names) < model.Quorum(len(v.Members)) {
		return nil
	}
	return names
}
