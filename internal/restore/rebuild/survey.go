package rebuild

import (
	"cmp"
	"context"
	"errors"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"go.etcd.io/etcd/server/v3/storage/wal"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/rescue"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Survey reads and checks the data of the only member on the volumes below a directory. Nothing is changed. The job may ask about the ends
// of other copies.
func Survey(ctx context.Context, root string, job restore.Job) restore.Found {
	found := surveyMember(ctx, root, job)
	found.Blank = isBlank(root, &found)
	return found
}

func surveyMember(ctx context.Context, root string, job restore.Job) restore.Found {
	paths, err := Find(root)
	if errors.Is(err, errNoData) {
		return restore.Found{Empty: true}
	}
	if err != nil && !errors.Is(err, errOnlyWAL) {
		return restore.Found{Err: err.Error()}
	}
	found := restore.Found{Layout: layoutOf(root, paths), Written: lastWALWrite(paths)}
	found.Layout.IDFile, found.OtherFiles = findScriptFiles(root, paths)
	if err != nil {
		found.Corrupt = errOnlyWAL.Error()
		surveyDamaged(ctx, paths, nil, job, &found)
		return found
	}
	if contents, err := datadir.Look(paths); err == nil && contents != datadir.Present {
		found.Empty = true
		return found
	}
	d, err := rescue.Examine(ctx, rescue.Source{Paths: paths})
	if err == nil {
		defer d.Close()
	}
	s, err := checkExamined(ctx, paths, d, err)
	locked := errors.Is(err, datadir.ErrLocked)
	if locked && job.Responds {
		s, err = glance(ctx, paths)
	} else if locked {
		s, err = peek(ctx, paths)
	}
	if corrupt := (*datadir.CorruptError)(nil); errors.As(err, &corrupt) || errors.Is(err, errLacksWrites) {
		found.Corrupt = err.Error()
		surveyDamaged(ctx, paths, d, job, &found)
		return found
	}
	if found.Empty = errors.Is(err, datadir.ErrNoData); found.Empty {
		return found // etcd locks a new database while etcd looks for a cluster to join.
	}
	if found.InUse = locked; locked && err != nil {
		return found
	}
	if err != nil {
		found.Err = err.Error()
		return found
	}
	if found.Empty = !locked && s.LastIndex == 0 && s.ConsistentIndex == 0 && s.Revision <= 1; found.Empty {
		return found // etcd has started on an empty volume, and was stopped before its first entry
	}
	found.Sound, found.ClusterID, found.MemberID = !found.InUse, s.ClusterID.String(), s.MemberID.String()
	found.Term, found.Index, found.Revision, found.Size = s.Term, max(s.LastIndex, s.ConsistentIndex), s.Revision, s.DBSize
	needed := restore.Room(s.DBSize)
	if found.Removed = slices.Contains(s.Removed, s.MemberID); found.Removed {
		found.Term, found.Index = cmp.Or(s.ConsistentTerm, s.Term), s.ConsistentIndex // Replay takes only its database
	} else if s.LastIndex > s.ConsistentIndex {
		// The entries to apply are copied, too. restore.Room already includes one segment.
		needed += int64(len(segments(paths))-1) * wal.SegmentSizeBytes
		// An unapplied entry counts as a possible write. A new cluster must not seem to have writes because of its elections or its first users.
		if isUnwritten := s.Revision == 1 && d != nil && !d.LogsWrites(); !isUnwritten || s.Term == 1 {
			found.Unapplied = int64(s.LastIndex - s.ConsistentIndex)
		}
	}
	if needed > capacity(paths.Data) {
		found.Needed = needed
	}
	if found.InUse {
		if log, err := raftlog.Peek(ctx, paths.WALDir()); err == nil {
			addEntries(ctx, log, job.Indexes, &found)
		}
	} else { // bbolt would wait in vain for the lock of a running etcd.
		addEntries(ctx, d.Log, job.Indexes, &found)
		found.Hashes, found.Checksums = hashes(d.Bases[0].Contents, job.Ends)
		if version, err := valueOf(databaseIn(paths.Data), "cluster", "clusterVersion"); err == nil {
			found.Version = safety.ClusterMinor(string(version))
		}
	}
	addAuth(ctx, databaseIn(paths.Data), &found.Checksums)
	found.V2Keys, found.Terms, found.Origin = s.V2Keys, lastTerms(s.Terms), formatOrigin(s.Origin)
	for _, a := range s.Alarms {
		alarm := model.Alarm{Type: a.Type}
		if a.Member != 0 {
			alarm.MemberID = a.Member.String()
		}
		found.Alarms = append(found.Alarms, alarm)
	}
	addMembers(&found, s.Members, s.MemberID)
	found.IDs = knownIDs(s.Members, s.Removed)
	return found
}

func lastTerms(all []datadir.Term) (last []v1alpha1.RestoreTerm) {
	for _, t := range all[max(0, len(all)-restore.MaxTerms):] {
		last = append(last, v1alpha1.RestoreTerm{Term: int64(t.Term), First: int64(t.First), Last: int64(t.Last)})
	}
	return last
}

func addMembers(found *restore.Found, members []etcd.Member, self etcd.ID) {
	for _, m := range members {
		found.Learner = found.Learner || (m.Learner && m.ID == self)
		if !m.Learner {
			found.Voters = append(found.Voters, restore.Voter{ID: m.ID.String(), Name: m.Name, PeerURLs: m.PeerURLs})
		}
	}
}

// peek reads locked data. An etcd that has started without quorum responds to no request, and an etcd that fails on corrupt data also keeps
// the lock until it exits. Data that changes during a read can look corrupt, but not twice in the same place.
func peek(ctx context.Context, paths datadir.Paths) (*datadir.Survey, error) {
	s, first := datadir.Peek(ctx, paths)
	if first == nil {
		return s, nil
	}
	s, err := datadir.Peek(ctx, paths)
	if err != nil && err.Error() != first.Error() {
		return nil, datadir.ErrLocked
	}
	return s, err
}

// glance reads the IDs and the log of a member that responds. The task takes the state of such data from etcd, so a check of every page would
// only load the member's disk. Writes can disturb a read, so an error says nothing about the data.
func glance(ctx context.Context, paths datadir.Paths) (*datadir.Survey, error) {
	for range 3 {
		if s, err := datadir.Glance(ctx, paths); err == nil {
			return s, nil
		}
	}
	return nil, datadir.ErrLocked
}

// layoutOf returns the data's paths relative to the root.
func layoutOf(root string, p datadir.Paths) restore.Layout {
	below := func(path string) string {
		return strings.TrimPrefix(strings.TrimPrefix(path, filepath.Clean(root)), "/")
	}
	return restore.Layout{Data: below(p.Data), WAL: below(p.WAL)}
}

// pathsOf is the inverse of layoutOf.
func pathsOf(root string, l restore.Layout) datadir.Paths {
	p := datadir.Paths{Data: filepath.Join(root, l.Data)}
	if l.WAL != "" {
		p.WAL = filepath.Join(root, l.WAL)
	}
	return p
}

// capacity returns the size of the volume that contains a directory, or the largest value if the size is unreadable. In that case, the pod
// that creates the new data checks the free space.
func capacity(dir string) int64 {
	var fs syscall.Statfs_t
	if syscall.Statfs(dir, &fs) != nil {
		return math.MaxInt64
	}
	return int64(fs.Blocks) * int64(fs.Bsize)
}

// segments returns the files of the WAL.
func segments(p datadir.Paths) []string {
	files, _ := filepath.Glob(filepath.Join(p.WALDir(), "*.wal"))
	return files
}

// lastWALWrite returns the time of the last write to the WAL.
func lastWALWrite(p datadir.Paths) (last time.Time) {
	for _, file := range segments(p) {
		if info, err := os.Stat(file); err == nil && info.ModTime().After(last) {
			last = info.ModTime()
		}
	}
	return last.UTC().Truncate(time.Second)
}
