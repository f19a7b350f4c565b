package choice

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// candidate is a copy of data, with the task that would restore the copy.
type candidate struct {
	// task is the view of that task after its survey.
	task *restore.View
	name string
	data *v1alpha1.RestoreData
	// archive is nil unless the copy is an archive.
	archive *v1alpha1.RestoreArchive
	// created is zero if the copy has no volume, or if the time is unknown.
	created               time.Time
	isMember, isRequested bool
}

// listCandidates returns every copy that may have writes. The order is no ranking, but puts members that may have started empty last.
func listCandidates(v *restore.View, hasSource bool) []candidate {
	var stopped, serving, others []candidate
	for _, m := range v.All() {
		d := restore.DataOf(v.Data, m.Name)
		isSource := hasSource && !datasource.IsExternal(v) && d == datasource.MemberData(v)
		if !isSource && !isRestorable(d) {
			continue
		}
		c := candidate{name: "the data of " + m.Name, data: d, isMember: true, isRequested: isSource}
		if c.task = withRequest(v, v1alpha1.Restore{Source: v1alpha1.RestoreFromSurvivor, Member: m.Name}); len(m.Claims) > 0 {
			c.created = m.Claims[0].Created
		}
		switch {
		case datasource.MemberData(c.task) != d && !isSource: // The member stands for a side that has served, and another member of that side is newer.
		case v.HasServed(m.Name), isEmptyStart(v, d):
			serving = append(serving, c)
		default:
			stopped = append(stopped, c)
		}
	}
	slices.SortStableFunc(stopped, func(a, b candidate) int { return a.created.Compare(b.created) })
	for i := range v.Archives {
		a := &v.Archives[i]
		isSource := a == datasource.RequestedArchive(v) && datasource.IsRead(v)
		if isSource || (datasource.MayHaveRestorableWrites(a) && v.Counts(a)) {
			others = append(others, describeArchive(v, a))
		}
	}
	if history.IsSplit(v.Data) {
		sortTwins(stopped)
		sortTwins(serving)
	}
	return slices.Concat(stopped, others, listExternal(v, hasSource), serving)
}

// isEmptyStart reports whether the members would only start with data whose cluster has begun after the last write to an archive.
func isEmptyStart(v *restore.View, d *v1alpha1.RestoreData) bool {
	isEarlier := func(a v1alpha1.RestoreArchive) bool {
		return a.Data.WrittenAt != nil && history.HasBegunAfter(d, a.Data.WrittenAt.Time) && !history.Descends(d, &a)
	}
	return slices.ContainsFunc(v.Archives, isEarlier) && restart.IsSufficient(v)
}

// sortTwins puts the highest revision first if all sides of a split have begun together, as after --force-new-cluster. No such side has started empty.
func sortTwins(sides []candidate) {
	hasOtherPast := func(c candidate) bool {
		first := sides[0]
		return c.data.ClusterID != first.data.ClusterID || c.data.Origin != first.data.Origin || c.created.IsZero() || c.created.Sub(first.created).Abs() > time.Minute
	}
	if !slices.ContainsFunc(sides, hasOtherPast) {
		slices.SortStableFunc(sides, func(a, b candidate) int { return cmp.Compare(b.data.Revision, a.data.Revision) })
	}
}

func isRestorable(d *v1alpha1.RestoreData) bool {
	return (history.IsReadable(d) || history.IsRecoverable(d)) && datasource.MayHaveWrites(history.History{d})
}

func (c candidate) isBackup() bool { return c.task.Request.Source == v1alpha1.RestoreFromBackup }

func (c candidate) isSnapshot() bool { return !c.isMember && c.archive == nil && !c.isBackup() }

func describeArchive(v *restore.View, a *v1alpha1.RestoreArchive) candidate {
	c := candidate{name: datasource.DescribeArchive(a), data: &a.Data, archive: a, isRequested: a == datasource.RequestedArchive(v)}
	c.task = withRequest(v, v1alpha1.Restore{Source: v1alpha1.RestoreFromArchive, ArchiveName: a.Name})
	if a.CreatedAt != nil {
		c.created = a.CreatedAt.Time
	}
	// The survey does not count damaged data as the source's revision, but the sender's worker would report that revision.
	for i := 0; a.Data.State == v1alpha1.RestoreDataCorrupt && i < len(c.task.Members); i++ {
		c.task.Members[i].Maker.Made.From.Revision = a.Data.Revision
	}
	return c
}

// listExternal returns the backup and the requested snapshot, as far as they are known.
func listExternal(v *restore.View, hasSource bool) (all []candidate) {
	backup, state := v.Backup, v1alpha1.RestoreDataSound
	if backup == nil && v.Store && v.Announced > 0 {
		backup, state = &v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataSound, Revision: v.Announced}, v1alpha1.RestoreDataUnknown
	}
	if backup != nil && backup.State == v1alpha1.RestoreDataSound {
		c := candidate{name: "the backup", task: withRequest(v, v1alpha1.Restore{Source: v1alpha1.RestoreFromBackup})}
		c.data = &v1alpha1.RestoreData{State: state, Revision: backup.Revision, WrittenAt: backup.TakenAt}
		c.task.Backup, c.isRequested = backup, hasSource && v.Backup != nil && datasource.IsBackup(v)
		all = append(all, c)
	}
	isListed := !datasource.IsExternal(v) || datasource.IsBackup(v) || datasource.RequestedArchive(v) != nil
	if hasSource && !isListed && datasource.IsRead(v) {
		c := candidate{name: datasource.Name(v), task: v, data: datasource.AsCopy(v).RestoreData, isRequested: true}
		c.data.State = v1alpha1.RestoreDataSound
		all = append(all, c)
	}
	return all
}

// withRequest returns the view that a new task with another source would have after its survey.
func withRequest(v *restore.View, request v1alpha1.Restore) *restore.View {
	request.Image, request.Fenced = v.Request.Image, v.Request.Fenced
	request.NewCluster, request.OldCluster = v.Request.NewCluster, v.Request.OldCluster
	with := *v
	with.Request, with.Members = request, slices.Clone(v.Members)
	with.Backup, with.FromBackup, with.Asked, with.StoppedReplicas, with.NewestAtRebuild = nil, false, false, 0, 0
	for i := range with.Members {
		with.Members[i].Maker = restore.Worker{}
	}
	return &with
}

// contains reports whether a copy is proven to have every write of another copy.
func (c candidate) contains(o candidate) bool {
	switch {
	case restore.IsTrue(c.data.Inconsistent), restore.IsTrue(c.data.Alarmed) && !restore.IsTrue(o.data.Alarmed):
		return false
	// A member that runs without a quorum reports only its committed entries, and its WAL may have more.
	case c.isMember && c.data.State != v1alpha1.RestoreDataInUse && isWALUnread(o.data):
		return false
	// The members' own data and their backup count as one history, unless the data contradicts that.
	case o.isMember && (c.isMember || c.isBackup()):
		return loss.HasDataOf(c.task, o.data)
	case c.isMember && o.isBackup():
		return !history.IsSplit(c.task.Data) && o.data.Revision <= history.MaxRevision(c.data)
	case o.archive != nil && history.Supersedes(c.data, o.archive):
		return true
	}
	return c.data.State != v1alpha1.RestoreDataUnknown && history.Contains(history.Of(c.data), history.Of(o.data))
}

// lacksWritesOf reports whether a copy has another history than another copy, or cannot reach that copy's revision.
func (c candidate) lacksWritesOf(o candidate) bool {
	isBehind := c.data.State != v1alpha1.RestoreDataUnknown && history.MaxRevision(c.data) < o.data.Revision
	return isBehind || history.Compare(history.Of(c.data), history.Of(o.data)) == history.Other
}

func isWALUnread(d *v1alpha1.RestoreData) bool {
	return d.State == v1alpha1.RestoreDataInUse && d.DataPath == "" && !restore.IsTrue(d.Served)
}

// mayContinue reports whether a copy contains another copy, or is ahead of that copy without a sign of another installation. The result only
// orders the rows.
func (c candidate) mayContinue(o candidate) bool {
	a, b := history.Of(c.data), history.Of(o.data)
	// Members that have started empty can elect a lagging member, whose log then contradicts the archives of its own cluster.
	hasCoexisted := a.WrittenAt != nil && !o.created.IsZero() && a.WrittenAt.After(o.created)
	wasPeer := c.archive != nil && a.ClusterID == b.ClusterID && hasCoexisted
	wasBypassed := c.isMember && o.isMember && (history.WasBypassed(c.data, o.data) || isDamagedAndBypassed(c.data, o.data))
	isAhead := history.IsAhead(a, b) && (wasPeer || history.Compare(a, b) == history.Unknown)
	return c.contains(o) || wasBypassed || isAhead
}

// isDamagedAndBypassed reports whether damaged data may have more writes than a running member, whose log has other entries. The terms of a
// running member are not recorded, so history.WasBypassed cannot tell.
func isDamagedAndBypassed(damaged, running *v1alpha1.RestoreData) bool {
	return damaged.State == v1alpha1.RestoreDataCorrupt && running.State == v1alpha1.RestoreDataInUse &&
		history.LacksLastRequest(running, damaged) && history.MaxRevision(damaged) > running.Revision
}

// selectNewest returns the copies that no other copy contains. Each comes before the first copy that it may continue. Among equal copies, the
// requested source is preferred, then a copy that can be recovered completely, and then the first.
func selectNewest(all []candidate) (newest []candidate) {
	isPartial := func(i int) bool { return all[i].data.Recovery == v1alpha1.RecoveryPartial }
	isPreferred := func(i, j int) bool {
		switch {
		case all[i].isRequested || all[j].isRequested:
			return all[i].isRequested
		case isPartial(i) != isPartial(j):
			return isPartial(j)
		}
		return i < j
	}
	var kept []int
	for i, c := range all {
		isContained := false
		for j, o := range all {
			if j != i && o.contains(c) && (!c.contains(o) || isPreferred(j, i)) {
				isContained = true
			}
		}
		if !isContained {
			kept = append(kept, i)
		}
	}
	place := func(i int) int {
		if first := slices.IndexFunc(all[:i], all[i].mayContinue); first >= 0 {
			return 2 * first
		}
		return 2*i + 1
	}
	slices.SortStableFunc(kept, func(a, b int) int { return place(a) - place(b) })
	for _, i := range kept {
		newest = append(newest, all[i])
	}
	return newest
}
