package choice

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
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
	all := c.listCandidates()
	listed := c.selectNewest(all)
	// Without a member's data, nothing shows how old the archives are.
	mayRecommend := len(listed) == 1 && HasMemberData(v) && !listed[0].IsUnread()
	if i := slices.IndexFunc(all, c.isSource); i >= 0 && !slices.ContainsFunc(listed, c.isSource) {
		listed = append(listed, all[i])
	}
	if v.StopsQuorum() { // The commands for the members' own data would be refused, and the statement names what the source leaves out.
		listed, mayRecommend = slices.DeleteFunc(listed, func(o history.Copy) bool { return !c.isSource(o) }), false
	}
	var tasks []Choice
	for _, o := range listed {
		tasks = append(tasks, c.switchTo(o))
	}
	anyIsCounted := slices.ContainsFunc(tasks, func(task Choice) bool { return loss.CountLostWrites(task.NeedsFlag) > 0 })
	var free, costly, unread []v1alpha1.RestoreChoice
	for i, o := range listed {
		if identity, _ := datasource.Identify(v); c.isSource(o) && identity == v1alpha1.IdentityOther {
			continue
		}
		row := c.describe(o, tasks[i].NeedsFlag)
		if anyIsCounted && row.LeavesOut != "" && loss.CountLostWrites(tasks[i].NeedsFlag) == 0 { // Otherwise, the row without a number seems to lose less.
			row.LeavesOut += " (an unknown number of writes)"
		}
		// A task for another copy does not know the user's snapshot. Its command then needs no flag, although the snapshot may be much newer.
		k := slices.IndexFunc(listed, func(s history.Copy) bool { return s.Kind == history.Snapshot })
		if k >= 0 && k != i && row.LeavesOut == "" && lacksWritesOf(o, listed[k]) {
			row.LeavesOut = listed[k].Name
		}
		isBehindRequest := o.Record != nil && k >= 0 && k < i && mayContinue(listed[k], o)
		if i == 0 && mayRecommend && !tasks[i].LeavesOutStoredData() {
			row.Recommended = new(true)
		}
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

// switchTo returns the choice of a task that names a copy with --from. That task would not read the backup, unless the backup is its source.
func (c Choice) switchTo(source history.Copy) Choice {
	v := c.view
	if c.isSource(source) {
		return c
	}
	copies := datasource.Copies(v)
	if i := slices.IndexFunc(copies, func(o history.Copy) bool { return o.Kind == history.Backup }); i >= 0 {
		copies[i] = datasource.DescribeBackup(v, nil)
	}
	task := evaluate(v, source, copies, source.Kind == history.Volume && !v.HasStoppedMembers() && restart.CanStart(v, source.RestoreData))
	// That task reads its source further before it asks for the flag. The recorded revision of an archive is only a lower bound.
	task.NeedsFlag = slices.DeleteFunc(task.NeedsFlag, func(o loss.Omission) bool {
		if source.IsUnread() {
			return source.Kind == history.Archive || (source.Kind == history.Scheduled && o.Writes == 0)
		}
		return o.Copy.ID != "" && history.ListEnds(source, []history.Copy{o.Copy}) != nil
	})
	return task
}

// LeavesOutStoredData reports whether the source lacks, or may lack, data that still exists.
func (c Choice) LeavesOutStoredData() bool {
	return slices.ContainsFunc(c.LeftOut, func(o loss.Omission) bool { return !o.IsPublished })
}

// lacksWritesOf reports whether a copy has another history than another copy, or cannot reach that copy's revision.
func lacksWritesOf(c, o history.Copy) bool {
	return (!c.IsUnread() && history.MaxRevision(c.RestoreData) < o.Revision) || history.AreSeparate(c, o)
}

// ListIfAnyIsLeftOut returns the choices for a confirmation. It returns nil if the source contains all other copies.
func (c Choice) ListIfAnyIsLeftOut() []v1alpha1.RestoreChoice {
	if rows := c.List(); len(c.LeftOut) > 0 && len(Others(rows)) > 0 {
		return rows
	}
	return nil
}

// isLastResort reports whether a copy is a volume that the task could not read, or a VolumeSnapshot whose record is behind the source. Such a row
// comes last, although its command cannot have the flag.
func (c Choice) isLastResort(o history.Copy) bool {
	if o.Record == nil || !o.IsUnread() {
		return false
	}
	return !restore.IsTrue(o.Record.VolumeSnapshot) || (c.IsDecided() && o.Revision <= c.Source.Revision)
}

// HasMemberData reports whether any member has writes that can be restored.
func HasMemberData(v *restore.View) bool { return history.Select(v.Data, hasWrites) != nil }

func hasWrites(d *v1alpha1.RestoreData) bool {
	return datasource.IsRestorable(d) && datasource.MayHaveWrites(history.History{d})
}

// describe returns the row of a copy, whose restore would need the flag for some omissions.
func (c Choice) describe(o history.Copy, omissions []loss.Omission) v1alpha1.RestoreChoice {
	row := v1alpha1.RestoreChoice{Source: o.Name, State: o.State, Revision: o.Revision, CreatedAt: restore.OptionalTime(o.Created), WrittenAt: o.WrittenAt}
	if o.Record != nil {
		row.GivenUpAt = o.Record.GivenUpAt
	}
	command := commandFor(c.view, o.From)
	if c.isSource(o) {
		row.Requested, command = new(true), Command(c.view)
		if wal := datasource.WALForSnapshot(c.view); wal != nil && len(omissions) > 0 { // With the flag, the snapshot is restored unchanged.
			omissions = append([]loss.Omission{{Short: "the WAL of " + wal.Member}}, omissions...)
		}
	}
	if len(omissions) > 0 {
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
	command := commandFor(v, datasource.RequestedFrom(v))
	if v.IsReturn() {
		return command.With("--allow-downtime")
	}
	return command
}

func commandFor(v *restore.View, from string) advice.Command {
	r := v.Request
	command := advice.Plugin("restore").For(v.Cluster)
	if r.OldCluster != "" {
		command = advice.Plugin("restore", r.OldCluster).In(v.Cluster.Namespace).With("--into", v.Cluster.Name)
	}
	command = command.Flag("--from", from).Flag("--image", r.Image)
	if r.Before != nil && from == datasource.RequestedFrom(v) {
		command = command.With("--before", r.Before.UTC().Format(time.RFC3339))
	}
	for _, member := range r.Fenced {
		command = command.With("--fenced", member)
	}
	return command
}
