package history

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Kind says where a copy is kept.
type Kind int

const (
	// Volume is a member's volume, in any state.
	Volume Kind = iota
	// Archive is a volume or a VolumeSnapshot that no member uses. It also stands for the volumes that could not be listed.
	Archive
	// Backup is the backup of etcd-druid.
	Backup
	// Scheduled is the newest snapshot of the cluster's schedule.
	Scheduled
	// Snapshot is a snapshot that the user has named as the source.
	Snapshot
)

// Copy is a place that may have writes of the cluster. In the state Unknown, the copy was not read, and its revision comes from a record.
type Copy struct {
	*v1alpha1.RestoreData
	Kind Kind
	// ID names the place in a task's consent, and does not change with the data. Name is for messages.
	ID, Name string
	// From is the value of --from that restores the copy. It is empty if there is no such value.
	From string
	// Remedy tells the user how to keep a copy that was not read. It may be empty.
	Remedy string
	// Record has the records of earlier tasks. It is nil unless the copy is an archive.
	Record *v1alpha1.RestoreArchive
	// Side numbers the sides of a split from 1, in the order of Group. It is 0 for a copy that is on no such side.
	Side int
	// Created is since when a volume exists. SavedAt is when a full snapshot of a backup was taken. Both are zero if unknown.
	Created, SavedAt time.Time
}

// IsBackup reports whether the copy was saved from the running cluster, and can therefore still grow.
func (c Copy) IsBackup() bool { return c.Kind == Backup || c.Kind == Scheduled }

// IsUnread reports whether only records describe the copy.
func (c Copy) IsUnread() bool { return c.State == v1alpha1.RestoreDataUnknown }

// IsRunning reports whether etcd was using the copy. Its keys were then not hashed, and may still change.
func (c Copy) IsRunning() bool { return c.State == v1alpha1.RestoreDataInUse }

// LastWritten returns the time of the last write, or the zero time if that is unknown.
func (c Copy) LastWritten() time.Time {
	if c.WrittenAt == nil {
		return time.Time{}
	}
	return c.WrittenAt.Time
}

// Knows reports whether the copy lists a current or a removed member.
func (c Copy) Knows(id v1alpha1.EtcdID) bool {
	isVoter := slices.ContainsFunc(c.Voters, func(v v1alpha1.RestoreVoter) bool { return v.ID == id })
	return id != "" && (isVoter || slices.Contains(c.KnownIDs, id))
}

// HasBegunAfter reports whether the cluster of some data was first started after a time. A start script can erase a volume, which keeps its name.
func HasBegunAfter(d *v1alpha1.RestoreData, t time.Time) bool {
	return d.BeganAt != nil && !t.IsZero() && d.BeganAt.After(t)
}

// HasEntryForEachRevision distinguishes a cluster that has started empty from a cluster that has started with a snapshot and a new log.
func HasEntryForEachRevision(d *v1alpha1.RestoreData) bool { return d.Revision <= AppliedIndex(d) }

// AreSeparate reports whether the facts about two copies contradict one history. The opposite result proves nothing.
func AreSeparate(a, b Copy) bool {
	haveForked, _ := CompareContents(a.RestoreData, b.RestoreData)
	areSides := a.Side != 0 && b.Side != 0 && a.Side != b.Side
	return haveForked || areSides || isSeparateFrom(a, b) || isSeparateFrom(b, a)
}

func isSeparateFrom(a, b Copy) bool {
	// A cluster that has started empty has none of the writes of an earlier backup.
	hasStartedEmpty := HasBegunAfter(a.RestoreData, b.SavedAt) && HasEntryForEachRevision(a.RestoreData) && b.Revision > 1
	// Equal keys would only show that both clusters were restored from one source.
	sharesNoID := a.ClusterID == "" && hasAllIDs(a) && hasAllIDs(b) && !slices.ContainsFunc(a.KnownIDs, b.Knows)
	return hasStartedEmpty || sharesNoID || Contradicts(History{a.RestoreData, b.RestoreData}, a.RestoreData, b.RestoreData)
}

func hasAllIDs(c Copy) bool { return len(c.KnownIDs) > 0 && len(c.KnownIDs) < MaxKnownIDs }
