package datasource

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A restore must account for every place that may have writes of the cluster, whether or not the place could be read (safety.RuleStateLoss).

// Copies returns the members' volumes, the archives, the backup, the newest scheduled snapshot, and whatever could not be listed.
func Copies(v *restore.View) (all []history.Copy) {
	sides := history.OtherSides(v.Data, nil)
	for i := range v.Data {
		all = append(all, describeMember(v, sides, &v.Data[i]))
	}
	unread := func(id, name, why, remedy string) {
		d := &v1alpha1.RestoreData{State: v1alpha1.RestoreDataUnknown, Message: why}
		all = append(all, history.Copy{RestoreData: d, Kind: history.Archive, ID: id, Name: name, Remedy: remedy})
	}
	if v.ArchivesUnlisted != "" {
		unread(Unlisted, "some archives", v.ArchivesUnlisted, "name such an archive with --from archive=NAME, or delete the archives that you do not need")
	}
	for i := 0; i < len(v.EarlierClaims) && !v.IsNewCluster(); i++ {
		unread("pvc/"+v.EarlierClaims[i], "PVC "+v.EarlierClaims[i], "the PVC belongs to an earlier volumeClaimTemplate",
			"recreate the StatefulSet with the template's earlier name")
	}
	for i, old := 0, v.Request.OldCluster; v.OldCluster != nil && i < len(v.OldCluster.Claims); i++ {
		unread("pvc/"+v.OldCluster.Claims[i], "PVC "+v.OldCluster.Claims[i], "the PVC belongs to "+old,
			"restore "+old+" without --into. If its StatefulSet is gone, first create the StatefulSet again with replicas: 0")
	}
	for i := range v.Archives {
		all = append(all, describeArchive(&v.Archives[i]))
	}
	if v.Store || v.Backup != nil {
		all = append(all, DescribeBackup(v, v.Backup))
	}
	if v.Scheduled != nil {
		all = append(all, describeScheduled(v))
	}
	return all
}

// Unlisted is the ID of the archives that the task could not list, or that are beyond its limit.
const Unlisted = "unlisted"

// Source returns the copy that is restored, as far as a worker has read it. The source must exist.
func Source(v *restore.View) history.Copy {
	var source history.Copy
	switch a := RequestedArchive(v); {
	case IsBackup(v):
		return DescribeBackup(v, v.Backup)
	case !IsExternal(v):
		source = describeMember(v, history.OtherSides(v.Data, nil), MemberData(v))
	case a != nil && IsRestorable(&a.Data):
		source = describeArchive(a)
	default:
		return describeSnapshot(v)
	}
	// Not every entry is a write, so only applying the WAL shows the revision.
	if revision := Sender(v).Maker.Made.From.Revision; revision > 0 && source.Term != 1 {
		replayed := *source.RestoreData
		replayed.Revision, replayed.Unapplied = max(revision, replayed.Revision), 0
		source.RestoreData = &replayed
	}
	return source
}

// SavedAt returns the time up to which a backup or a snapshot has the cluster's writes. The time of a snapshot comes from the name that the plugin
// has given to the file. It returns the zero time for other sources, and if the time is unknown.
func SavedAt(v *restore.View) time.Time {
	if IsBackup(v) {
		return DescribeBackup(v, v.Backup).LastWritten()
	}
	if IsExternal(v) && v.Snapshot != nil && v.Snapshot.TakenAt != nil && Sender(v).Maker.Made.LogEnd == 0 {
		return v.Snapshot.TakenAt.Time
	}
	return time.Time{}
}

// HighestKnownRevision returns the highest revision that a client or a backup can have seen.
func HighestKnownRevision(v *restore.View) int64 {
	newest := max(v.Published, 1) // Every cluster starts at revision 1.
	for i := range v.Data {
		newest = max(newest, history.MaxRevision(&v.Data[i]))
	}
	return newest
}

// IsRestorable reports whether some data can be the source without a snapshot.
func IsRestorable(d *v1alpha1.RestoreData) bool {
	return history.IsReadable(d) || history.IsRecoverable(d)
}

// RequestedArchive returns the archive that the user has named as the source, or nil.
func RequestedArchive(v *restore.View) *v1alpha1.RestoreArchive {
	return restore.ArchiveNamed(v.Archives, v.Request.ArchiveName)
}

// ArchiveID returns the ID of an archive in the records of a task.
func ArchiveID(name string, isVolumeSnapshot bool) string {
	if isVolumeSnapshot {
		return "volumesnapshot/" + name
	}
	return "pv/" + name
}

func describeMember(v *restore.View, sides []history.History, d *v1alpha1.RestoreData) history.Copy {
	c := history.Copy{RestoreData: d, ID: "pv/" + cmp.Or(d.Volume, d.Member), Name: "the data of " + d.Member, From: "member=" + d.Member}
	c.Side, c.Remedy = 1+slices.IndexFunc(sides, func(h history.History) bool { return slices.Contains(h, d) }), "make that member's data readable"
	if m := v.FindMember(d.Member); m != nil && len(m.Claims) > 0 {
		c.Created = m.Claims[0].Created
	}
	return c
}

func describeArchive(a *v1alpha1.RestoreArchive) history.Copy {
	c := history.Copy{
		RestoreData: &a.Data, Kind: history.Archive, Record: a, ID: ArchiveID(a.Name, restore.IsTrue(a.VolumeSnapshot)),
		Name: "archive " + a.Name + " of " + a.Data.Member, From: "archive=" + a.Name,
	}
	if a.CreatedAt != nil {
		c.Created = a.CreatedAt.Time
	}
	return c
}

// DescribeBackup returns etcd-druid's backup. If read is nil, only the sidecar's Leases describe the backup. An unreadable backup has no time,
// because the sidecar fails in the same way for a damaged backup and for an unreachable store.
func DescribeBackup(v *restore.View, read *v1alpha1.RestoreBackup) history.Copy {
	d := &v1alpha1.RestoreData{State: v1alpha1.RestoreDataUnknown, Revision: v.Announced}
	c := history.Copy{RestoreData: d, Kind: history.Backup, ID: "backup", Name: "the backup", From: "backup", SavedAt: v.FullSnapshotAt}
	switch {
	case read == nil && v.Announced == 0:
		d.Message, c.From = "the snapshot Leases have no revision", ""
	case read == nil:
		d.WrittenAt = restore.OptionalTime(v.AnnouncedAt)
	case read.State == v1alpha1.RestoreDataUnknown:
		d.Message, c.From, c.Remedy = cmp.Or(read.Message, "the cause is unknown"), "", "make the backup readable"
	default:
		d.State, d.Revision, d.WrittenAt, d.Checkpoints, d.DBSize = read.State, read.Revision, read.TakenAt, read.Checkpoints, read.DBSize
	}
	return c
}

// describeScheduled offers the directory instead of the file, so that a restore still refuses a snapshot that is marked as doubtful.
func describeScheduled(v *restore.View) history.Copy {
	s := v.Scheduled
	d := &v1alpha1.RestoreData{State: v1alpha1.RestoreDataUnknown, Revision: s.Revision, WrittenAt: restore.OptionalTime(s.Started), Message: s.Unknown}
	d.Auth = s.Auth
	return history.Copy{
		RestoreData: d, Kind: history.Scheduled, ID: "cronjob/" + s.CronJob, Name: "the newest snapshot of CronJob " + s.CronJob,
		From: s.Location, SavedAt: s.Started,
	}
}

// describeSnapshot returns a source that only the sender's worker has read. If the worker has applied a member's WAL, the result continues
// that member's log.
func describeSnapshot(v *restore.View) history.Copy {
	made := Sender(v).Maker.Made
	d, kind := &v1alpha1.RestoreData{}, history.Snapshot
	if wal := WALForSnapshot(v); wal != nil && made.LogEnd > 0 {
		*d, kind = *wal, history.Volume
		d.Index, d.Unapplied, d.Recovery, d.Inconsistent, d.Stopped = min(d.Index, int64(made.LogEnd)), 0, "", nil, new(true)
	}
	d.State, d.Revision, d.Checkpoints, d.Auth = v1alpha1.RestoreDataSound, made.From.Revision, made.From.Checkpoints, made.From.Auth
	d.Ends, d.KnownIDs = &v1alpha1.RestoreEnds{Checkpoints: made.From.EndCheckpoints}, nil
	for id := range strings.FieldsSeq(made.From.IDs) {
		d.KnownIDs = append(d.KnownIDs, v1alpha1.EtcdID(id))
	}
	c := history.Copy{RestoreData: d, Kind: kind, Name: Name(v), From: RequestedFrom(v)}
	if a := RequestedArchive(v); a != nil {
		c.ID = describeArchive(a).ID
	} else if isScheduledSource(v, made) {
		c.ID, c.SavedAt = describeScheduled(v).ID, v.Scheduled.Started
	}
	return c
}

// isScheduledSource reports whether the user has named the newest scheduled snapshot, or its directory.
func isScheduledSource(v *restore.View, made restore.Made) bool {
	s, from := v.Scheduled, RequestedFrom(v)
	if s == nil || made.From.Revision < s.Revision {
		return false
	}
	return path.Clean(from) == path.Clean(s.Location) || path.Base(from) == s.File
}

// RequestedFrom returns the value of --from with which the user has requested the source. It is empty if the task chooses the source.
func RequestedFrom(v *restore.View) string {
	switch r := v.Request; r.Source {
	case v1alpha1.RestoreFromSurvivor:
		return advice.Prefixed("member=", r.Member)
	case v1alpha1.RestoreFromArchive:
		return "archive=" + r.ArchiveName
	case v1alpha1.RestoreFromBackup:
		return "backup"
	case v1alpha1.RestoreFromClaim:
		if r.OldCluster != "" && path.Base(r.Path) == r.OldCluster { // The plugin has added the old cluster's name to a directory.
			return path.Join("pvc", r.ClaimName, path.Dir(r.Path))
		}
		return path.Join("pvc", r.ClaimName, r.Path)
	default:
		return cmp.Or(v.SnapshotLocation, "SNAPSHOT")
	}
}
