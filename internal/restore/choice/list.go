package choice

import (
	"cmp"
	"path"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// mostOmissions is how many omissions a row names.
const mostOmissions = 3

// List returns the choices. It returns nil until all copies were read, so that nothing offers to accept a loss that nobody has seen.
func (c Choice) List() []v1alpha1.RestoreChoice {
	v := c.view
	if !v.IsSurveyed() || (v.IsNewCluster() && v.OldCluster == nil) {
		return nil
	}
	all := listCandidates(v, c.Source != "")
	listed := selectNewest(all)
	// Without a member's data, nothing shows how old the archives are. A backup is ranked only by its revision, which is no proof.
	mayRecommend := len(listed) == 1 && HasMemberData(v) && !slices.ContainsFunc(all, candidate.isBackup)
	isRequested := func(o candidate) bool { return o.isRequested }
	if i := slices.IndexFunc(all, isRequested); i >= 0 && !slices.ContainsFunc(listed, isRequested) {
		listed = append(listed, all[i])
	}
	var free, costly, unread []v1alpha1.RestoreChoice
	anyIsCounted := slices.ContainsFunc(listed, candidate.hasCountedLoss)
	for i, o := range listed {
		if o.isRequested {
			if identity, _ := datasource.Identify(v); identity == v1alpha1.IdentityOther {
				continue
			}
			o.task = asUnconfirmed(v)
		}
		row := o.describe()
		if anyIsCounted && row.LeavesOut != "" && !o.hasCountedLoss() { // Otherwise, the row without a number seems to lose less.
			row.LeavesOut += " (an unknown number of writes)"
		}
		if k := slices.IndexFunc(listed, candidate.isSnapshot); k >= 0 && row.LeavesOut == "" && o.lacksWritesOf(listed[k]) {
			row.LeavesOut = listed[k].name // The row's own task does not know the user's snapshot.
		}
		if i == 0 && mayRecommend && row.State != v1alpha1.RestoreDataUnknown && len(loss.FindInStoredData(o.task)) == 0 {
			row.Recommended = new(true)
		}
		// A task for an archive does not know the user's snapshot. Its command then needs no flag, although the snapshot may be much newer.
		isBehindRequest := o.archive != nil && slices.ContainsFunc(listed[:i], func(r candidate) bool { return r.isSnapshot() && r.mayContinue(o) })
		switch needsFlag := restore.IsTrue(row.AllowDataLoss) && !restore.IsTrue(row.Recommended); {
		case c.isLastResort(o):
			unread = append(unread, row)
		case needsFlag || isBehindRequest:
			costly = append(costly, row)
		default:
			free = append(free, row)
		}
	}
	return slices.Concat(free, costly, unread)
}

// ListIfAnyIsLeftOut returns the choices for a confirmation. It returns nil if the source contains all other copies.
func (c Choice) ListIfAnyIsLeftOut() []v1alpha1.RestoreChoice {
	rows := c.List()
	if !slices.ContainsFunc(rows, func(row v1alpha1.RestoreChoice) bool { return !restore.IsTrue(row.Requested) }) {
		return nil
	}
	return rows
}

// isLastResort reports whether a copy is a volume that the task could not read, or a VolumeSnapshot whose record is behind the source. Such a row
// comes last, although its command cannot have the flag.
func (c Choice) isLastResort(o candidate) bool {
	if o.archive == nil || o.data.State != v1alpha1.RestoreDataUnknown || o.isRequested {
		return false
	}
	return !restore.IsTrue(o.archive.VolumeSnapshot) || (c.Source != "" && o.data.Revision <= datasource.AsCopy(c.view).Revision)
}

// asUnconfirmed returns the view of the same request without --allow-data-loss.
func asUnconfirmed(v *restore.View) *restore.View {
	with := *v
	with.Request.AllowDataLoss, with.Asked = nil, false
	return &with
}

// HasMemberData reports whether any member has writes that can be restored.
func HasMemberData(v *restore.View) bool {
	return slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return isRestorable(&d) })
}

// hasCountedLoss reports whether restoring a copy is proven to lose a number of writes.
func (c candidate) hasCountedLoss() bool {
	return loss.CountLostWrites(Choose(asUnconfirmed(c.task)).Unaccepted) > 0
}

// describe returns the row of a copy.
func (c candidate) describe() v1alpha1.RestoreChoice {
	row := v1alpha1.RestoreChoice{
		Source: c.name, State: c.data.State, Revision: c.data.Revision, CreatedAt: restore.OptionalTime(c.created), WrittenAt: c.data.WrittenAt,
	}
	if c.isRequested {
		row.Requested = new(true)
	}
	omissions := Choose(c.task).Unaccepted
	if c.archive != nil && c.data.Recovery == v1alpha1.RecoveryPartial { // The sender's worker asks for this consent.
		omissions = append(omissions, loss.Omission{Short: "the writes that cannot be recovered"})
	}
	command := Command(c.task)
	if len(omissions) > 0 {
		if wal := datasource.WALForSnapshot(c.task); wal != nil { // With the flag, the snapshot is restored unchanged.
			omissions = slices.Insert(omissions, 0, loss.Omission{Short: "the WAL of " + wal.Member})
		}
		row.AllowDataLoss, row.LeavesOut, command = new(true), summarize(omissions), command.With("--allow-data-loss")
	}
	row.Command = command.String()
	return row
}

// summarize names some omissions, and their least number of writes.
func summarize(omissions []loss.Omission) string {
	var names []string
	for _, o := range omissions {
		if !slices.Contains(names, o.Short) {
			names = append(names, o.Short)
		}
	}
	if len(names) > mostOmissions {
		names = append(names[:mostOmissions-1], "other data")
	}
	if writes := loss.CountLostWrites(omissions); writes > 0 {
		return plural.Enumerate(names) + " (at least " + plural.Of(writes, "write") + ")"
	}
	return plural.Enumerate(names)
}

// Command returns the command that creates a task's request, without --allow-data-loss.
func Command(v *restore.View) advice.Command {
	r, from := v.Request, ""
	switch r.Source {
	case v1alpha1.RestoreFromSurvivor:
		from = advice.Prefixed("member=", r.Member)
	case v1alpha1.RestoreFromArchive:
		from = "archive=" + r.ArchiveName
	case v1alpha1.RestoreFromBackup:
		from = "backup"
	case v1alpha1.RestoreFromClaim:
		from = path.Join("pvc", r.ClaimName, r.Path)
		if r.OldCluster != "" && path.Base(r.Path) == r.OldCluster { // The plugin has added the old cluster's name to a directory.
			from = path.Dir(from)
		}
	case v1alpha1.RestoreFromFile:
		from = cmp.Or(v.SnapshotLocation, "SNAPSHOT")
	}
	command := advice.Plugin("restore").For(v.Cluster)
	if r.OldCluster != "" {
		command = advice.Plugin("restore", r.OldCluster).In(v.Cluster.Namespace).With("--into", v.Cluster.Name)
	}
	command = command.Flag("--from", from).Flag("--image", r.Image)
	for _, member := range r.Fenced {
		command = command.With("--fenced", member)
	}
	return command
}
