package choice

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Revisions and times only order the rows. A row is dropped only for a copy that another row contains.

// listCandidates returns the source, and every copy that can be restored. The order is no ranking, but puts members that may have started
// empty last.
func (c Choice) listCandidates() []history.Copy {
	v := c.view
	var stopped, others, serving []history.Copy
	for _, o := range datasource.Copies(v) {
		hasData := !o.IsBlank() && (hasWrites(o.RestoreData) || (o.IsUnread() && o.Kind != history.Volume))
		switch isSource := c.isSource(o); {
		case isSource && (o.Kind == history.Scheduled || (o.Kind == history.Archive && o.IsUnread())): // The source describes this copy better.
		case !isSource && (!hasData || o.From == "" || !counts(v, o)):
		case o.Kind != history.Volume:
			others = append(others, o)
		case !isSource && datasource.NewestOfSide(v, o.RestoreData) != o.RestoreData:
		case v.HasServed(o.Member), isEmptyStart(v, o):
			serving = append(serving, o)
		default:
			stopped = append(stopped, o)
		}
	}
	if !slices.ContainsFunc(slices.Concat(stopped, others, serving), c.isSource) && c.isSource(c.Source) {
		others = append(others, c.Source)
	}
	slices.SortStableFunc(stopped, func(a, b history.Copy) int { return a.Created.Compare(b.Created) })
	if history.IsSplit(v.Data) {
		sortTwins(stopped)
		sortTwins(serving)
	}
	return slices.Concat(stopped, others, serving)
}

// isSource reports whether a copy is the task's own source, and was read.
func (c Choice) isSource(o history.Copy) bool {
	return c.IsDecided() && o.ID == c.Source.ID && datasource.IsRead(c.view)
}

// isEmptyStart reports whether the members would only start with data whose cluster has begun after the last write to an archive.
func isEmptyStart(v *restore.View, member history.Copy) bool {
	isEarlier := func(o history.Copy) bool {
		return o.Record != nil && history.HasBegunAfter(member.RestoreData, o.LastWritten()) && !history.Contains(member, o)
	}
	return slices.ContainsFunc(datasource.Copies(v), isEarlier) && restart.IsSufficient(v)
}

// sortTwins puts the highest revision first if all sides of a split have begun together, as after --force-new-cluster. No such side has started empty.
func sortTwins(sides []history.Copy) {
	hasOtherPast := func(c history.Copy) bool {
		first := sides[0]
		return c.ClusterID != first.ClusterID || c.Origin != first.Origin || c.Created.IsZero() || c.Created.Sub(first.Created).Abs() > time.Minute
	}
	if !slices.ContainsFunc(sides, hasOtherPast) {
		slices.SortStableFunc(sides, func(a, b history.Copy) int { return cmp.Compare(b.Revision, a.Revision) })
	}
}

// covers reports whether a copy needs no row beside another copy. A restore of a running member compares the other members after the stop.
func covers(a, b history.Copy) bool {
	// A member that runs without a quorum reports only its committed entries, and its WAL may have more.
	isWALUnread := b.IsRunning() && b.DataPath == "" && !restore.IsTrue(b.Served)
	isComparedLater := a.Kind == history.Volume && history.AwaitsStop(a, b) && (a.IsRunning() || !isWALUnread)
	return isComparedLater || history.Contains(a, b)
}

// mayContinue reports whether a copy covers another copy, or is ahead of that copy without a sign of another installation.
func mayContinue(a, b history.Copy) bool {
	// Members that have started empty can elect a lagging member, whose log then contradicts the archives of its own cluster.
	wasPeer := a.Record != nil && a.ClusterID == b.ClusterID && !b.Created.IsZero() && a.LastWritten().After(b.Created)
	areMembers, hasStartedLater := a.Kind == history.Volume && b.Kind == history.Volume, history.HasBegunAfter(a.RestoreData, b.LastWritten())
	wasBypassed := areMembers && !hasStartedLater && history.WasBypassed(a.RestoreData, b.RestoreData)
	isAhead := (!b.IsUnread() || b.WrittenAt != nil) && b.Revision > 0 && a.Revision > history.MaxRevision(b.RestoreData)
	maySucceed := isAhead && (wasPeer || !history.AreSeparate(a, b))
	return maySucceed || wasBypassed || covers(a, b)
}

// selectNewest returns the copies that no other copy covers. Each comes before the first copy that it may continue. Among equal copies, the
// source is preferred, then the least damaged copy, and then the first.
func (c Choice) selectNewest(all []history.Copy) (newest []history.Copy) {
	damage := map[v1alpha1.RestoreRecovery]int{v1alpha1.RecoveryWhole: 1, v1alpha1.RecoveryPartial: 2}
	isPreferred := func(i, j int) bool {
		if c.isSource(all[i]) || c.isSource(all[j]) {
			return c.isSource(all[i])
		}
		return cmp.Or(damage[all[i].Recovery]-damage[all[j].Recovery], i-j) < 0
	}
	var covered []history.Copy
	places := map[history.Copy]int{}
	for i, a := range all {
		isBetter := func(b history.Copy) bool {
			return b != a && covers(b, a) && (!covers(a, b) || isPreferred(slices.Index(all, b), i))
		}
		if places[a] = 2*i + 1; slices.ContainsFunc(all, isBetter) {
			covered = append(covered, a)
		} else {
			newest = append(newest, a)
		}
	}
	// A proof does not pass through a row that was dropped.
	for _, a := range covered {
		if !slices.ContainsFunc(newest, func(b history.Copy) bool { return covers(b, a) || !slices.Contains(history.ListUncontained(b, all), a) }) {
			newest = append(newest, a)
		}
	}
	for _, a := range newest {
		if first := slices.IndexFunc(all[:places[a]/2], func(o history.Copy) bool { return mayContinue(a, o) }); first >= 0 {
			places[a] = 2 * first
		}
	}
	slices.SortStableFunc(newest, func(a, b history.Copy) int { return places[a] - places[b] })
	return newest
}
