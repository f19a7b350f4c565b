package restart

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A cluster that is down may still have a quorum of intact volumes, for example after it was scaled to zero. This file detects that case, so
// that the cluster keeps its identity instead of being restored.

// IsSufficient reports whether starting the members with their old data restores the quorum, so that no restore is needed.
func IsSufficient(v *restore.View) bool {
	// Do not start the members instead of restoring a requested snapshot. The task would report success with other data, which may be empty.
	// If the StatefulSet has replicas, the task never starts members. A sufficient quorum then leads to a refusal that points out the intact
	// data, unless the user has accepted the loss of that data, or the members have never had a write.
	mayReplace := v.Set.Replicas == 0 || restore.IsTrue(v.Request.AllowDataLoss) || !slices.ContainsFunc(history.Group(v.Data), datasource.MayHaveWrites)
	wantsSnapshot := v.Request.Source != v1alpha1.RestoreFromSurvivor && mayReplace
	return !wantsSnapshot && CanStart(v, datasource.MemberData(v))
}

// CanStart is IsSufficient for a task whose source is a member's data. The source may be nil.
func CanStart(v *restore.View, source *v1alpha1.RestoreData) bool {
	names, replicas := findQuorum(v, source)
	// Members whose hashes differ would serve different data, so they need a restore from one source.
	if len(names) == 0 || !history.IsUsable(source) || loss.IsDisputed(v.Data, source) {
		return false
	}
	// An empty member that starts under its old ID can elect a lagging member.
	startsEmpty := slices.ContainsFunc(newcluster.MemberNames(v, replicas), func(name string) bool { return history.IsEmpty(restore.DataOf(v.Data, name)) })
	// Under OrderedReady, a member without usable data never becomes ready, and blocks the pods with higher ordinals.
	blocksOthers := v.Set.Ordered && slices.ContainsFunc(newcluster.MemberNames(v, len(names)), func(name string) bool { return !slices.Contains(names, name) })
	// Neither risk justifies a restore if the StatefulSet already runs all members, or if the agent or etcd-druid lets members without data rejoin.
	return v.Set.Replicas >= replicas || v.CanMembersRejoin() || (!startsEmpty && !blocksOthers)
}

// FindQuorum returns the members that can serve together with their old data, and the size of their cluster. It returns nil and 0 if those members
// are not a quorum.
func FindQuorum(v *restore.View) (names []string, replicas int) {
	return findQuorum(v, datasource.MemberData(v))
}

func findQuorum(v *restore.View, source *v1alpha1.RestoreData) (names []string, replicas int) {
	if source == nil || history.IsSplit(v.Data) { // Members of different histories crash, or diverge unnoticed.
		return nil, 0
	}
	if slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return mayHaveOtherHistory(&d, source) }) {
		return nil, 0
	}
	// Without any member list, the task's members are taken to be the voters.
	membership, voters, replicas := source, len(v.Members), len(v.Members)
	if newest := datasource.NewestMemberList(v); newest != nil {
		// Take the cluster ID from the source, because a database without its WAL has no cluster ID.
		membership = &v1alpha1.RestoreData{ClusterID: membership.ClusterID, Voters: newest.Voters}
		voters, replicas = len(newest.Voters), newcluster.ReplicasFor(v, newest.Voters)
	}
	for _, d := range history.ListVoters(v.Data, source, membership) {
		if history.IsUsable(d) {
			names = append(names, d.Member)
		}
	}
	if len(names) < model.Quorum(voters) {
		return nil, 0
	}
	return names, replicas
}

// mayHaveOtherHistory reports whether damaged or unread data may have writes from before the source's cluster began. Starting the members would
// let that cluster overwrite the data.
func mayHaveOtherHistory(d, source *v1alpha1.RestoreData) bool {
	if d.State != v1alpha1.RestoreDataUnknown {
		return history.IsRecoverable(d) && history.MaxRevision(d) > 1 && history.AreSeparate(history.Copy{RestoreData: d}, history.Copy{RestoreData: source})
	}
	// The log of a member that has rejoined on a new volume is older than that volume.
	isOlder := d.DataSince != nil && source.DataSince != nil && source.DataSince.Sub(d.DataSince.Time) > safety.CreatedTogether
	return isOlder && history.HasBegunAfter(source, source.DataSince.Add(-safety.CreatedTogether))
}

// ListUnreadLogs returns the running members whose WALs could contradict another member, and were not read. It returns nil if at most one
// member has writes.
func ListUnreadLogs(v *restore.View) (names []string) {
	survivors := history.Select(v.Data, func(d *v1alpha1.RestoreData) bool { return history.IsUsable(d) && history.MaxRevision(d) != 1 })
	for _, d := range survivors {
		if len(survivors) > 1 && d.State == v1alpha1.RestoreDataInUse && d.Entries == "" {
			names = append(names, d.Member)
		}
	}
	return names
}

// DescribeQuorum tells the user which members FindQuorum has found.
func DescribeQuorum(v *restore.View) string {
	names, _ := FindQuorum(v)
	return "the data of " + strings.Join(names, ", ") + " is intact, which is enough for a quorum"
}

// IsLossless reports whether the members start instead of a restore, and lose no write. Raft guarantees that for a quorum, unless a higher known
// revision proves otherwise. The voters must have one history.
func IsLossless(v *restore.View) bool {
	if v.HasStoppedMembers() || datasource.IsExternal(v) || !IsSufficient(v) {
		return false
	}
	// A sufficient quorum has usable data and is not split, so there is one history. Group puts its best data first.
	best := history.Group(v.Data)[0][0]
	newest := history.MaxRevision(best)
	return v.Published <= newest && !slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return d.Revision > newest })
}

// MayHaveQuorum reports whether a majority of the surveyed members has usable data, or the data was not surveyed. r may be nil.
func MayHaveQuorum(r *v1alpha1.TaskRestore) bool {
	if r == nil || len(r.Data) == 0 {
		return true
	}
	usable := slices.DeleteFunc(slices.Clone(r.Data), func(d v1alpha1.RestoreData) bool { return !history.IsUsable(&d) })
	return len(usable) > 0 && len(usable) >= model.Quorum(cmp.Or(len(usable[0].Voters), len(r.Data)))
}
