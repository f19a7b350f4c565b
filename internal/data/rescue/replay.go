package rescue

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
)

// Replay lets etcd apply entries of a WAL to a copy of a database.
//
// etcd gets a new WAL, numbered from 1, with the requests of the old WAL. The new WAL makes this etcd one of two voters, of which the other
// does not exist. The last entry removes this etcd from the cluster. So etcd applies the committed entries and exits, but never becomes the
// leader. As a result, etcd serves no client, lets no lease expire, and adds no entry of its own.
type Replay struct {
	// Database is a file whose pages were checked, and that has applied the entry After. If there is no database, Database is empty and
	// After is 0.
	Database string
	After    uint64
	// Move says that the database is a copy already, on the volume of Work.
	Move bool
	// Draft is an earlier copy of the database on the volume of Work, which is moved and corrected. It may be empty.
	Draft string
	// Log contains all entries after After, up to Last.
	Log  *raftlog.Log
	Last uint64
	// Etcd is the path of the program. Version is the cluster's minor version at Last. An empty Version keeps the version in the database.
	Etcd, Version string
	// Work is an empty directory that only this user can read.
	Work string

	// recovered takes the place of the database's own pages.
	recovered *Base
}

// These are the members of the replay. No server is reachable on port 0, and listening on port 0 picks any free port.
const (
	replayer, replayerURL = 1, "https://localhost:0"
	absent, absentURL     = 2, "https://127.0.0.1:0"
)

// Run returns the path of the resulting database in the work directory. The database has the cluster's original membership, and is not
// synced to disk.
func (r *Replay) Run(ctx context.Context) (string, error) {
	file, err := r.prepareWork()
	if err != nil {
		return "", err
	}
	if r.Last <= r.After {
		return file, r.copyDatabase(ctx, file)
	}
	return file, r.apply(ctx, file)
}

// TryStart shows that etcd can start with a database. The database is moved to the work directory, and the result is its new path.
func TryStart(ctx context.Context, etcd, database, work string) (string, error) {
	r := &Replay{Database: database, Move: true, Log: &raftlog.Log{}, Etcd: etcd, Work: work}
	file, err := r.prepareWork()
	if err != nil {
		return "", err
	}
	return file, r.apply(ctx, file)
}

// prepareWork creates the directory of the copy, and returns the path of the copy.
func (r *Replay) prepareWork() (string, error) {
	file := filepath.Join(r.Work, "member", "snap", "db")
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return "", fmt.Errorf("making a directory for the copy: %w", err)
	}
	return file, nil
}

// apply runs etcd on a copy of the database in file.
func (r *Replay) apply(ctx context.Context, file string) error {
	var old membership
	log := &newLog{}
	copies, copying := errgroup.WithContext(ctx)
	copies.Go(func() error { return log.write(copying, r) })
	copies.Go(func() error {
		if err := r.copyDatabase(copying, file); err != nil {
			return err
		}
		return backend.Update(file, backend.Unsynced, func(tx *bbolt.Tx) error { return errors.Join(old.read(tx), clearMembers(tx), setApplied(tx, 0, 0)) })
	})
	if err := copies.Wait(); err != nil {
		return err
	}
	said, err := r.runEtcd(ctx)
	if err != nil {
		return err
	}
	for _, e := range log.ofMembers {
		old.apply(e)
	}
	err = backend.Update(file, backend.Unsynced, func(tx *bbolt.Tx) error {
		if has := applied(tx); has+1 < log.last { // the removal itself does not matter
			return fmt.Errorf("etcd has ended after %d of %d entries: %s", has, log.last, said)
		}
		if r.Version != "" {
			if err := put(tx, bucketCluster, keyVersion, []byte(r.Version+".0")); err != nil {
				return err
			}
		}
		return errors.Join(old.putBack(tx), setApplied(tx, r.Last, r.Log.Term(r.Last)))
	})
	return errors.Join(err, os.RemoveAll(filepath.Join(r.Work, "member", "wal")))
}

// copyDatabase copies all pages, but neither a snapshot's checksum nor the space that etcd has preallocated.
func (r *Replay) copyDatabase(ctx context.Context, to string) error {
	if r.Database == "" {
		return nil
	}
	if b := r.recovered; b != nil {
		db, err := backend.Open(to, backend.Unsynced)
		if err == nil {
			err = errors.Join(b.Write(ctx, b.file, db), db.Close())
		}
		if err != nil {
			return fmt.Errorf("copying %s: %w", b.Name(), err)
		}
		return nil
	}
	if r.Move {
		return os.Rename(r.Database, to)
	}
	if r.Draft != "" {
		_ = os.Rename(r.Draft, to) // Without a draft, every block is written.
	}
	// The transaction holds the database's lock, so no etcd can change the file during the copy.
	err := backend.View(r.Database, func(tx *bbolt.Tx) error {
		if applied(tx) != r.After {
			return errors.New("the database has changed since it was checked. Stop etcd")
		}
		from, err := os.Open(r.Database)
		if err != nil {
			return err
		}
		defer from.Close()
		info, err := from.Stat()
		if err != nil {
			return err
		}
		// The first truncation drops the draft's blocks beyond the end of a file that is shorter than its last page.
		size := min(info.Size(), tx.Size())
		return errors.Join(disk.Update(ctx, to, 0, io.LimitReader(from, size)), os.Truncate(to, size), os.Truncate(to, tx.Size()))
	})
	if err != nil {
		return fmt.Errorf("copying %s: %w", r.Database, err)
	}
	return nil
}

// newLog is the WAL that etcd applies in a replay.
type newLog struct {
	wal   *wal.WAL
	last  uint64
	batch []*raftpb.Entry
	size  int
	// ofMembers are the entries of the old log that were left out, because they concern its members.
	ofMembers []*raftpb.Entry
}

func (l *newLog) write(ctx context.Context, r *Replay) error {
	metadata, err := proto.Marshal(&pb.Metadata{NodeID: new(uint64(replayer)), ClusterID: new(uint64(1))})
	if err == nil {
		l.wal, err = wal.Create(zap.NewNop(), filepath.Join(r.Work, "member", "wal"), metadata)
	}
	if err != nil {
		return fmt.Errorf("making a WAL for the copy: %w", err)
	}
	l.wal.SetUnsafeNoFsync()
	err = errors.Join(
		l.change(raftpb.ConfChangeAddNode, replayer, replayerURL),
		l.change(raftpb.ConfChangeAddNode, absent, absentURL),
		r.Log.Each(ctx, r.After+1, r.Last, l.take),
		l.change(raftpb.ConfChangeRemoveNode, replayer, replayerURL),
		l.flush(),
		l.wal.Close(),
	)
	if err != nil {
		return fmt.Errorf("making a WAL for the copy: %w", err)
	}
	return nil
}

func (l *newLog) take(e *raftpb.Entry) error {
	r := requestOf(e)
	switch {
	case e.GetType() != raftpb.EntryNormal, raftlog.IsV2(e.GetData()), r.GetClusterMemberAttrSet() != nil:
		l.ofMembers = append(l.ofMembers, e)
	case len(e.GetData()) == 0, r.GetClusterVersionSet() != nil, r.GetDowngradeInfoSet() != nil:
	default:
		return l.add(raftpb.EntryNormal, e.GetData())
	}
	return nil
}

func (l *newLog) change(kind raftpb.ConfChangeType, id uint64, url string) error {
	data, err := proto.Marshal(&raftpb.ConfChange{Type: &kind, NodeId: &id, Context: fmt.Appendf(nil, `{"id":%d,"peerURLs":[%q]}`, id, url)})
	return errors.Join(err, l.add(raftpb.EntryConfChange, data))
}

func (l *newLog) add(kind raftpb.EntryType, data []byte) error {
	l.last++
	l.batch = append(l.batch, &raftpb.Entry{Type: &kind, Term: new(uint64(1)), Index: new(l.last), Data: data})
	if l.size += len(data); l.size < 1<<20 {
		return nil
	}
	return l.flush()
}

func (l *newLog) flush() error {
	batch := l.batch
	l.batch, l.size = nil, 0
	return l.wal.Save(&raftpb.HardState{Term: new(uint64(1)), Commit: new(l.last)}, batch)
}

// runEtcd waits until etcd has applied its own removal, and returns etcd's last message. Only a client with the temporary certificate could
// connect.
func (r *Replay) runEtcd(ctx context.Context) (said string, err error) {
	cert, key, err := transfer.NewCertificate(time.Now())
	if err != nil {
		return "", err
	}
	certFile, keyFile := filepath.Join(r.Work, "cert.pem"), filepath.Join(r.Work, "key.pem")
	if err := errors.Join(os.WriteFile(certFile, cert, 0o600), os.WriteFile(keyFile, key, 0o600)); err != nil {
		return "", fmt.Errorf("writing a certificate for the copy: %w", err)
	}
	args := []string{
		"--name=replay", "--data-dir=" + r.Work, "--log-level=warn", "--unsafe-no-fsync",
		"--listen-client-urls=" + absentURL, "--advertise-client-urls=" + replayerURL, "--listen-peer-urls=" + absentURL,
		"--quota-backend-bytes=" + fmt.Sprint(int64(64<<30)), "--snapshot-count=1000000000",
	}
	for _, side := range []string{"--", "--peer-"} {
		args = append(args, side+"client-cert-auth", side+"trusted-ca-file="+certFile, side+"cert-file="+certFile, side+"key-file="+keyFile)
	}
	command, output := exec.CommandContext(ctx, r.Etcd, args...), &Tail{}
	// Settings for a member must not reach the copy.
	command.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "ETCD_") })
	command.Stdout, command.Stderr, command.WaitDelay = output, output, time.Second
	if err := command.Start(); err != nil {
		return "", fmt.Errorf("starting etcd on a copy of the database: %w", err)
	}
	ended := command.Wait() // the exit code after a removal is 0 or 1, by chance
	if ctx.Err() != nil {
		return "", fmt.Errorf("waiting until etcd has applied the WAL: %w", ctx.Err())
	}
	return fmt.Sprintf("%s (%v)", output.Last(), ended), nil
}

// Tail keeps the end of a program's output.
type Tail struct{ buffer bytes.Buffer }

const maxTail = 64 << 10

func (t *Tail) Write(p []byte) (int, error) {
	t.buffer.Write(p)
	if extra := t.buffer.Len() - maxTail; extra > 0 {
		t.buffer.Next(extra)
	}
	return len(p), nil
}

// Last returns the line that explains why the program exited. That is the message of a panic, or else the last line.
func (t *Tail) Last() string {
	if _, after, panicked := strings.Cut("\n"+t.buffer.String(), "\npanic: "); panicked {
		line, _, _ := strings.Cut(after, "\n")
		return "panic: " + line
	}
	lines := strings.Split(strings.TrimSpace(t.buffer.String()), "\n")
	return lines[len(lines)-1]
}
