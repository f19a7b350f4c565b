// Package rescue recovers the data from a member's directory that etcd cannot start with, or recovers the state before a mistake. Any
// intact database of a cluster gives the complete state, if the WAL continues after the database's last applied entry.
//
// Examine checks the databases and the WAL, compares them with each other, and recovers as much as possible from a damaged database. Plan
// chooses the database to begin with, which is called the base, and lists what the result will lack. Save lets etcd itself apply the
// entries to a copy.
//
// The directory is only read. Nothing is taken from a page or a record that fails its check.
package rescue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
	"golang.org/x/sync/errgroup"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

// Source names what is examined.
type Source struct {
	// Paths.Data may also be the directory "member" itself, under any name.
	datadir.Paths
	// Snapshot is an optional snapshot file of the same cluster.
	Snapshot string
	// Trusted accepts the user's word that the snapshot belongs to the same cluster, if the snapshot neither shares a write with the WAL
	// nor contradicts the WAL.
	Trusted bool
	// Scan also collects possibly deleted keys from the free pages of a damaged database, so that Data.Salvage can be offered.
	Scan bool
}

// Kind says where a base is from.
type Kind string

// The kinds of bases.
const (
	// Database is the member's own database, or a database that the member has received from the leader.
	Database Kind = "Database"
	Snapshot Kind = "Snapshot"
	// Nothing is the empty database with which a cluster begins.
	Nothing Kind = "Nothing"
)

// State is the condition of a database or of the WAL.
type State string

// The states.
const (
	Sound   State = "Sound"
	Corrupt State = "Corrupt"
	Missing State = "Missing"
	Unknown State = "Unknown"
)

// Data is the result of Examine. etcd cannot start with the directory until Data is closed.
type Data struct {
	// Member is the directory that contains snap. WAL is the directory of the WAL.
	Member, WAL string
	// Bases begin with the member's own database.
	Bases []*Base
	Log   *raftlog.Log
	// NoStart is the reason why etcd cannot start with the directory. It is empty if no reason is known.
	NoStart string
	// Survey describes the data that etcd would start with. It is nil if etcd would not start, or if that is unknown.
	Survey *datadir.Survey
	// Salvage lets Plan take keys from free pages even if those keys may have been deleted. Only a person may set it.
	Salvage bool

	// named is the directory that the caller specified.
	named    string
	trusted  bool
	requests *requests
	held     *bbolt.DB
	// snapshot is the source's snapshot. It is nil if there is none, or if the snapshot has a flaw.
	snapshot *Base
}

// Close releases the files.
func (d *Data) Close() {
	if d.held != nil {
		_ = d.held.Close()
	}
	for _, b := range d.Bases {
		b.close()
	}
}

// Examine reads every page and every record. Damage does not cause an error. Examine refuses data that is in use.
func Examine(ctx context.Context, s Source) (*Data, error) {
	d, err := locate(s.Paths)
	if err != nil {
		return nil, err
	}
	d.trusted = s.Trusted
	if err = d.examine(ctx, s); err != nil {
		d.Close()
	}
	if errors.Is(err, datadir.ErrLocked) || errors.Is(err, raftlog.ErrLocked) {
		return nil, failure.Refusef("%s is in use by a running etcd. Stop that etcd, or copy the directory and run the command on the copy", s.Data)
	}
	if errors.Is(err, fs.ErrPermission) {
		return nil, fmt.Errorf("%w: run the command as etcd's user, or as root", err)
	}
	if err != nil {
		return nil, err
	}
	return d, nil
}

func locate(p datadir.Paths) (*Data, error) {
	for _, dir := range []string{p.Data, p.WAL} {
		if _, err := os.ReadDir(dir); err != nil && dir != "" {
			return nil, fmt.Errorf("can't read etcd's data: %w", err)
		}
	}
	for _, member := range []string{filepath.Join(p.Data, "member"), p.Data} {
		d := &Data{Member: member, WAL: cmp.Or(p.WAL, filepath.Join(member, "wal")), named: p.Data}
		if exists(filepath.Join(member, "snap")) || exists(filepath.Join(member, "wal")) {
			return d, nil
		}
	}
	if p.WAL != "" {
		return &Data{Member: filepath.Join(p.Data, "member"), WAL: p.WAL, named: p.Data}, nil
	}
	if below, _ := filepath.Glob(filepath.Join(p.Data, "*", "member")); len(below) > 0 {
		return nil, fmt.Errorf("%s is not a data directory of etcd: did you mean %s?", p.Data, filepath.Dir(below[0]))
	}
	return nil, fmt.Errorf("%s has no data of etcd, neither member/snap nor member/wal. Specify the directory that etcd uses as --data-dir", p.Data)
}

// exists also returns true if permission is denied, so that the following read reports the reason.
func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

func (d *Data) examine(ctx context.Context, s Source) (err error) {
	own := filepath.Join(d.Member, "snap", "db")
	// The kubelet keeps restarting a crashing etcd. bbolt's lock prevents that etcd from writing. Other errors are found below.
	if d.held, err = backend.Open(own, backend.ReadOnly); errors.Is(err, bolterrors.ErrTimeout) {
		return datadir.ErrLocked
	}
	d.Bases = append([]*Base{{Kind: Database, Path: own}}, d.findReceived(ctx)...)
	if s.Snapshot != "" {
		d.Bases = append(d.Bases, &Base{Kind: Snapshot, Path: s.Snapshot})
	}
	var reads errgroup.Group
	reads.Go(func() (err error) {
		d.Log, err = raftlog.Read(ctx, d.WAL)
		return err
	})
	for _, b := range d.Bases {
		reads.Go(func() error { return b.check(ctx) })
	}
	if err := reads.Wait(); err != nil {
		return err
	}
	if d.requests, err = readRequests(ctx, d.Log); err != nil {
		return err
	}
	d.checkStartable(ctx)
	if d.hasCompleteHistory() {
		d.Bases = append(d.Bases, &Base{Kind: Nothing, State: Sound, Contents: &backend.Contents{Revision: 1}, fit: fit{proven: true}})
	}
	for _, b := range slices.Backward(d.Bases) { // the snapshot first
		if b.Kind == Nothing {
			continue
		}
		if err := d.checkHistory(ctx, b); err != nil {
			return err
		}
		if b.Kind == Snapshot && b.isFlawless() {
			d.snapshot = b
		}
	}
	d.checkReceived()
	return cmp.Or(d.recoverOwn(ctx, s.Scan), ctx.Err())
}

// checkStartable finds problems that prevent etcd from starting although each part is intact, such as a database that is older than the
// WAL's last snapshot.
func (d *Data) checkStartable(ctx context.Context) {
	if d.Bases[0].State != Sound || len(d.Log.Damage) > 0 {
		return
	}
	paths := datadir.Paths{Data: filepath.Dir(d.Member), WAL: d.WAL}
	if filepath.Base(d.Member) != "member" { // The directory was renamed.
		linked, err := linkAsMember(d.Member)
		defer os.RemoveAll(linked)
		if paths.Data = linked; err != nil { // Only the entries can be checked.
			if run := d.Log.Around(d.Bases[0].ConsistentIndex); run.Last != d.Log.Last() {
				d.NoStart = "the WAL does not continue the database"
			}
			return
		}
	}
	s, err := datadir.Sanity(ctx, paths)
	if err == nil && s.Received { // etcd starts with the leader's database, of which Sanity reads only the first pages
		s, err = datadir.Full(ctx, paths)
	}
	if corrupt := (*datadir.CorruptError)(nil); errors.As(err, &corrupt) {
		d.NoStart = strings.ReplaceAll(corrupt.Error(), filepath.Join(paths.Data, "member"), d.Member)
	}
	if err == nil {
		d.Survey, d.requests.v2Keys = s, d.requests.v2Keys || s.V2Keys
	}
}

// linkAsMember returns a temporary data directory that contains only a link named "member" to the given directory.
func linkAsMember(member string) (dir string, err error) {
	if member, err = filepath.Abs(member); err != nil {
		return "", err
	}
	if dir, err = os.MkdirTemp("", "etcdmember-"); err != nil {
		return "", err
	}
	return dir, os.Symlink(member, filepath.Join(dir, "member"))
}

// hasCompleteHistory reports whether the WAL contains everything that the cluster has ever written.
func (d *Data) hasCompleteHistory() bool {
	return d.Log.Around(0).Last > 0 && !d.Log.Restored() && !d.requests.earlier && !d.isSeeded()
}

// isSeeded reports whether the WAL was started on a database that already had keys, for example after the previous WAL was deleted. Such a
// database begins with keys that no entry names. If the WAL has any writes, the database ends with a key from the WAL.
func (d *Data) isSeeded() bool {
	records := d.Bases[0].Records
	if len(records) == 0 {
		return false
	}
	logged := func(r *backend.Record) bool { return len(d.requests.touches[d.requests.keyHash(r.Key)]) > 0 }
	continued := logged(records[len(records)-1]) || len(between(d.requests.writes, 0, d.Bases[0].ConsistentIndex)) == 0
	// Some of the oldest keys may have been written again. A single key that no entry names may just have a changed byte.
	unlogged := slices.DeleteFunc(slices.Clone(records[:min(len(records), 100)]), logged)
	return continued && (!logged(records[0]) || len(unlogged) > 1)
}

// LogState returns the state of the WAL.
func (d *Data) LogState() State {
	switch {
	case len(d.Log.Files) == 0:
		return Missing
	case len(d.Log.Damage) > 0:
		return Corrupt
	}
	return Sound
}

// Intact reports whether etcd can start with the directory, and no damage is known.
func (d *Data) Intact() bool { return d.Damage() == "" }

// Damage is the first reason why the directory is not intact.
func (d *Data) Damage() string {
	for i, b := range d.Bases {
		if (i == 0 && b.State != Sound) || (b.Kind == Database && b.fit.differs != "") {
			return b.Name() + ": " + cmp.Or(b.Why, b.fit.differs)
		}
	}
	if d.LogState() != Sound {
		return "the WAL in " + d.WAL + ": " + cmp.Or(strings.Join(d.Log.Damage, "; "), "the files are missing")
	}
	return d.NoStart
}
