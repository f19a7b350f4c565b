package roll

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// Notes say what a plan can't check, and what a person should do before.
func Notes(v View) []string {
	var notes []string
	switch {
	case v.Task.Type == RollVolumes:
		notes = append(volumeNotes(&v), druidNotes(v)...)
	case v.Workload.Druid:
		notes = druidNotes(v)
	case v.Task.Type == Upgrade:
		notes = upgradeNotes(&v)
	}
	notes = append(append(notes, v.nextPodNotes()...), v.coldCacheNote())
	notes = append(notes, v.ownerNote(), v.sharedNodeNote(), v.crowdedNodeNote(), v.unreadNodesNote(), v.defectNote())
	return slices.DeleteFunc(append(notes, v.repairOnlyNote(), v.aloneNote(), v.originalDataNote()), func(n string) bool { return n == "" })
}

func (v *View) ownerNote() string {
	switch o := v.Workload.Owner; {
	case o.Name == "":
	case v.Storage.KeepTemplate:
		return o.Name + " reconciles the StatefulSet, so that is not deleted: leave class and size as they are there"
	case v.Task.Type == Upgrade, v.Task.Type == RollVolumes:
		return o.Name + " reconciles the StatefulSet: " + o.Pause + ", and resume it when it has the new values"
	}
	return ""
}

// sharedNodeNote warns if copies, which are made on the members' nodes, may tie a quorum to one.
func (v *View) sharedNodeNote() string {
	if !v.Storage.Copy || v.Wanted < 3 {
		return ""
	}
	on := map[string][]string{}
	for _, m := range v.Members {
		if node := m.Pod.Node; m.Wanted && node != "" {
			if on[node] = append(on[node], m.Name); len(on[node]) > v.tolerable() {
				return fmt.Sprintf("%s run on node %s, and the quorum is lost with it: if the new volumes are local or zonal, spread the members first",
					strings.Join(on[node], " and "), node)
			}
		}
	}
	return ""
}

// crowdedNodeNote warns if a member has to move, and can only go where others run.
func (v *View) crowdedNodeNote() string {
	m := v.find(func(m *Member) bool { return m.Restart.Neighbours >= v.tolerable() })
	if v.Wanted < 3 || m == nil {
		return ""
	}
	return m.Name + " has to leave its node, and fits only beside other members: the quorum then depends on one node; add or free a node first"
}

func (v *View) unreadNodesNote() string {
	if v.find(func(m *Member) bool { return m.Restart.NodesUnread }) == nil {
		return ""
	}
	return "nodes or volumes could not be read, so only the controller checks that a node fits each member's next pod"
}

// defectNote says what replacing a member leaves behind with some versions of etcd (rule 10). An upgrade demands the patch release that repairs it.
func (v *View) defectNote() string {
	m := v.find(func(m *Member) bool { return safety.HarmsOnlyUpgrades(m.Version) })
	if v.Task.Type != Replace || m == nil {
		return ""
	}
	return fmt.Sprintf("etcd %s can keep traces of the former member that break etcd 3.6: upgrade to %s or a newer patch release before that",
		m.Version, minorSteps["3.6"].oldest)
}

// repairOnlyNote announces the precondition replacementIsNeeded, which a plan cannot evaluate.
func (v *View) repairOnlyNote() string {
	m := v.find(func(m *Member) bool { return m.pending() && m.healthy() && !m.Corrupt })
	if m == nil || v.defectNote() == "" {
		return ""
	}
	return "on this version, " + m.Name + " is replaced only if its data differs from that of the majority. The task compares the data first"
}

func (v *View) aloneNote() string {
	if m := v.member(v.Membership.Alone); m == nil || !m.Task || v.Task.Type != Replace {
		return ""
	}
	return v.Membership.Alone + " has started a cluster of its own. What clients write to that cluster stays only on the old volume, which is kept"
}

// originalDataNote announces a part of the precondition mayDiscard, which a plan cannot evaluate.
func (v *View) originalDataNote() string {
	m := v.find(func(m *Member) bool { return m.pending() && m.MayHaveOriginalData })
	if m == nil || v.Task.Type != Replace || v.Task.AllowDataLoss {
		return ""
	}
	return m.Name + " may have the only original data, because a majority started empty. The task is rejected unless a comparison finds the same data on that majority"
}
