package restore

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Rule 20: etcd's own member list says how many members come back. The members in a task's spec follow from leftover objects, and are only a hint.

// RecordMembers makes the names in Step.Argument the members of the restored cluster, and deletes the pods that have worked for other ones.
const RecordMembers roll.Name = "RecordMembers"

// maxMembers is how many members, with or without a replica, the task's status can list.
const maxMembers = 15

// resize decides the step that gives the task the members that must come back. Nil: it has them.
func (v *View) resize() *roll.Decision {
	size := v.size()
	if size > maxMembers {
		return refuse(20, v1alpha1.TaskReasonNotSupported, "the cluster would have %d members, and a restore makes at most %d: scale it to its size", size, maxMembers)
	}
	names := v.names(size)
	if slices.EqualFunc(names, v.Members, func(name string, m Member) bool { return m.Name == name }) {
		return nil
	}
	if v.Asked {
		return refuse(20, v1alpha1.TaskReasonWrongRevision, "the cluster was scaled since the task asked to restore %s, and would come back with %d: "+
			"run the command again", plural.Of(len(v.Members), "voter"), size)
	}
	return actWith(RecordMembers, strings.Join(names, ","), "record the members that come back: %s", strings.Join(names, ", "))
}

// replicas is the size that the user has stated. 0: none.
func (v *View) replicas() int {
	if v.Hibernated {
		return 0
	}
	return cmp.Or(v.EtcdReplicas, v.Set.Replicas)
}

// size is the number of members of the restored cluster.
func (v *View) size() int {
	if v.replicas() > 0 {
		return v.replicas()
	}
	size := len(v.Members)
	for _, m := range v.Members {
		size = max(size, v.position(m.Name)+1)
	}
	if d := v.membership(); d != nil && v.NewestAtRebuild == 0 {
		size = v.replicasFor(d.Voters)
	}
	if v.Fresh() && v.Adopted {
		return size // a new cluster has the size that it was given
	}
	// A snapshot may be from before the cluster has grown, so it only adds members. Those that were left out would bootstrap a second cluster.
	return v.coveringOtherSides(max(size, v.snapshotVoters()))
}

// coveringOtherSides raises a size until no side of a split keeps a quorum on claims above it. Applying the manifest would start that side again.
func (v *View) coveringOtherSides(size int) int {
	for _, h := range v.leftOut() {
		voters := h[0].Voters
		above := slices.DeleteFunc(slices.Clone(h), func(d *v1alpha1.RestoreData) bool { return v.position(d.Member) < size || !votes(d, voters) })
		if len(above) >= model.Quorum(len(voters)) {
			size = max(size, v.replicasFor(voters))
		}
	}
	return size
}

// shrinks says that the cluster comes back with fewer voters than its manifest may have.
func (v *View) shrinks(s *v1alpha1.RestoreStatement) bool {
	return s != nil && s.FormerVoters > s.Voters && !(v.Fresh() && v.Adopted)
}

// membership is the newest data of the kept history that has a member list. Nil: there is none.
func (v *View) membership() (newest *v1alpha1.RestoreData) {
	var otherSide History
	if !v.Elsewhere() {
		otherSide = slices.Concat(v.leftOut()...)
	}
	for i := range v.Data {
		switch d := &v.Data[i]; {
		case len(d.Voters) == 0, isTrue(d.Superseded), slices.Contains(otherSide, d):
		case newest == nil, d.Revision > last(newest):
			newest = d
		case newest.Revision <= last(d) && cmp.Or(compareLogs(d, newest), cmp.Compare(applied(d), applied(newest))) > 0:
			newest = d
		}
	}
	return newest
}

// snapshotVoters is the number of voters in the snapshot or kept volume that is restored, unless a member has newer data. 0: unknown, as for a backup
// of etcd-druid, whose member list is the sidecar's.
func (v *View) snapshotVoters() int {
	read := v.snapshot()
	if d := v.membership(); v.RestoresBackup() || (d != nil && d.Revision >= read.Revision) {
		return 0
	}
	return read.Voters
}

// formerVoters is the number of voters in the newest data. 0: unknown.
func (v *View) formerVoters() int {
	if d := v.membership(); d != nil {
		return cmp.Or(v.snapshotVoters(), len(d.Voters))
	}
	return v.snapshotVoters()
}

// replicasFor is how many replicas it takes to run these voters. A StatefulSet has no gaps, so a member that was being replaced counts.
func (v *View) replicasFor(voters []v1alpha1.RestoreVoter) (replicas int) {
	for _, voter := range voters {
		replicas = max(replicas, v.position(voter.Name)+1)
	}
	if v.Druid && replicas > 0 {
		return replicas // during a migration the other voters are in another Kubernetes cluster
	}
	return max(replicas, len(voters))
}

// Prefix is a member's name without its ordinal.
func Prefix(member string) string { return member[:strings.LastIndexByte(member, '-')+1] }

// position counts from the StatefulSet's first ordinal. It is negative for a name that no replica can have.
func (v *View) position(member string) int {
	number, ours := strings.CutPrefix(member, Prefix(v.Members[0].Name))
	ordinal, err := strconv.Atoi(number)
	if !ours || err != nil {
		return -1
	}
	return ordinal - v.Set.FirstOrdinal
}

// names are those of the members of so many replicas.
func (v *View) names(replicas int) (all []string) {
	for i := range min(replicas, maxMembers) {
		all = append(all, Prefix(v.Members[0].Name)+strconv.Itoa(v.Set.FirstOrdinal+i))
	}
	return all
}

// describeSize says how many voters come back, and what a manifest with the former number would do.
func (v *View) describeSize(s *v1alpha1.RestoreStatement) string {
	text := "the cluster comes back with " + plural.Of(int(s.Voters), "voter")
	switch {
	case s.FormerVoters == 0 && v.replicas() == 0:
		return text + ", by its claims and EtcdMembers, because no data lists its voters"
	case v.shrinks(s):
		return fmt.Sprintf("%s, and had %d: scaling it up afterwards can start a second cluster behind the same Service, so if %[2]d is its size, "+
			"scale it to zero and restore then",
			text, s.FormerVoters)
	case s.FormerVoters > 0 && s.FormerVoters < s.Voters:
		return fmt.Sprintf("%s, and had %d: scaling it back afterwards can cost the quorum", text, s.FormerVoters)
	}
	return text
}
