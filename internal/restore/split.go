package restore

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// split says that the members' data has several histories.
func (v *View) split() bool { return len(Histories(v.Data)) > 1 }

// serves says that a member has a quorum, or had one when its data was read.
func (v *View) serves(member string) bool {
	d := DataOf(v.Data, member)
	return v.Live[member].Serves || (d != nil && isTrue(d.Served))
}

// quorumHolds refuses to restore a cluster that serves, unless it is split and a person has named the side to keep.
func (v *View) quorumHolds() *roll.Decision {
	i := slices.IndexFunc(v.All(), func(m Member) bool { return v.serves(m.Name) })
	switch {
	case i < 0:
		return nil
	case len(v.Data) == 0 && v.maySplit():
		return nil // the data decides, when it is read
	case v.split() && v.Request.Member == "":
		return v.nameSide()
	case v.split():
		return nil
	case v.Request.Source != v1alpha1.RestoreFromSurvivor:
		return refuse(8, v1alpha1.TaskReasonQuorumHolds, "the cluster has a quorum: %s serves. To replace its data with %s anyway, as after it has started empty, "+
			"%s, and run the command again with --allow-data-loss", v.All()[i].Name, v.origin(), v.stopByHand())
	}
	return refuse(8, v1alpha1.TaskReasonQuorumHolds, "the cluster has a quorum: %s serves. Replace single members with '%s'%s",
		v.All()[i].Name, advice.Plugin("replace MEMBER").In(v.Cluster.Namespace), v.doubt())
}

// doubt says how to rule out that a member that does not serve has the only copy of the data. Those that have started empty can overtake it.
func (v *View) doubt() string {
	const unless = ". If those that serve have lost their volumes and may have started empty, first "
	for _, m := range v.All() {
		switch d := DataOf(v.Data, m.Name); {
		case v.serves(m.Name):
		case d == nil:
			return unless + fmt.Sprintf("compare the data: %s", advice.Plugin("plan restore").For(v.Cluster).With("--from", "member="+m.Name))
		case readable(d) || d.State == v1alpha1.RestoreDataUnknown:
			return unless + v.stopByHand() + ", so that their WALs can be compared too: " + advice.Plugin("plan restore").For(v.Cluster).String()
		}
	}
	if v.Request.Member != "" {
		return ". If the members' data differ, and that of " + v.Request.Member + " is right, " + v.stopByHand() + ", and run the command again"
	}
	return ""
}

// maySplit says that the members that serve may not be the whole cluster, by what they and the others report or have published.
func (v *View) maySplit() bool {
	var serving Live
	for _, m := range v.All() {
		if l := v.Live[m.Name]; l.Serves && l.Revision >= serving.Revision {
			serving = l
		}
	}
	return slices.ContainsFunc(v.All(), func(m Member) bool {
		l := v.Live[m.Name]
		if l.Serves {
			return differ(l.ClusterID, serving.ClusterID) || l.Listed != serving.Listed
		}
		return differ(l.ClusterID, serving.ClusterID) || l.Revision > serving.Revision || m.Name == v.Request.Member
	})
}

// nameSide refuses to choose between histories. The number of members says nothing: those that have started empty are often the majority.
func (v *View) nameSide() *roll.Decision {
	histories := Histories(v.Data)
	var sides []string
	for _, h := range histories {
		sides = append(sides, v.describe(h))
	}
	command := advice.Plugin("restore").For(v.Cluster).With("--from", "member="+histories[0][0].Member)
	if slices.ContainsFunc(histories[1:], v.hasWrites) {
		command = command.With("--allow-data-loss")
	}
	return refuse(8, v1alpha1.TaskReasonSplitCluster, "the cluster is split, and its members have different histories: %s. Replace no member until you know "+
		"which has your data. This keeps the one with the highest revision, and leaves out the writes of the rest: %s", strings.Join(sides, "; "), command)
}

// unnamedSide refuses to restore a member of a split cluster that no person has named.
func (v *View) unnamedSide() *roll.Decision {
	if v.split() && v.Request.Source == v1alpha1.RestoreFromSurvivor && v.Request.Member == "" {
		return v.nameSide()
	}
	return nil
}

// leftOut are the histories of a split cluster that are not restored.
func (v *View) leftOut() []History {
	histories := Histories(v.Data)
	if len(histories) < 2 {
		return nil
	}
	return slices.DeleteFunc(histories, func(h History) bool { return !v.Elsewhere() && slices.Contains(h, v.Source()) })
}

// hasWrites says that clients have written to a history, or can until it is stopped. A new cluster has revision 1.
func (v *View) hasWrites(h History) bool {
	return slices.ContainsFunc(h, func(d *v1alpha1.RestoreData) bool { return last(d) != 1 || v.serves(d.Member) })
}

// describe names the members of a history, and how far it has come.
func (v *View) describe(h History) string {
	var names []string
	var revision int64
	serving := false
	for _, d := range h {
		names, revision, serving = append(names, d.Member), max(revision, d.Revision), serving || v.serves(d.Member)
	}
	slices.SortFunc(names, model.CompareNatural)
	facts := fmt.Sprintf("revision %d", revision)
	switch {
	case serving:
		facts += ", still accepting writes"
	case h[0].WrittenAt != nil:
		facts += ", last written " + utc(h[0].WrittenAt.Time)
	}
	return strings.Join(names, ", ") + " (" + facts + ")"
}

// removingHook refuses to stop the side that is kept if it has a quorum, and its pods would use that to remove their members.
func (v *View) removingHook() *roll.Decision {
	source := v.Source()
	for _, m := range v.All() {
		if d := DataOf(v.Data, m.Name); source != nil && d != nil && m.Pod.Hooks.Removing != "" && together(d, source) {
			return refuse(4, v1alpha1.TaskReasonPreStopHook, "stopping the pod of %s would remove it from its cluster, by %s. That cluster has a quorum: "+
				"keep it, and replace the data of the other members (see finding ClusterSplit)", m.Name, m.Pod.Hooks.Removing)
		}
	}
	return nil
}
