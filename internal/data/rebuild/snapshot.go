package rebuild

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/datadir"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

// receivedFile, in the data directory, has the restore's token once the snapshot file has arrived, and then why it could not be restored.
const receivedFile = ".received"

// OwnerError says that the pod's user may not read a snapshot, and which user may.
type OwnerError struct {
	error
	Owner int64
}

func (e *OwnerError) Unwrap() error { return e.error }

// snapshot puts the database of the snapshot into the work directory. A checksum proves only that the file is what the member has read from its disk, and
// bbolt panics at damaged pages, so all are checked before anything opens it.
func (p *Pod) snapshot(ctx context.Context, work string) (d Database, err error) {
	d.File = filepath.Join(work, "snapshot.db")
	get := p.receive
	if p.Job.Snapshot {
		get = p.copySnapshot
	}
	if d.Unalarmed, err = get(ctx, d.File); err != nil {
		return d, err
	}
	unpacked, err := snapfile.Unpack(ctx, d.File, work)
	if err != nil {
		return d, cmp.Or(ctx.Err(), fmt.Errorf("%w: reading the snapshot: %w", ErrFinal, err))
	}
	if err := os.Rename(unpacked, d.File); err != nil {
		return d, err
	}
	if d.Bare, err = removeChecksum(d.File); err != nil {
		return d, err
	}
	_, err = datadir.CheckFile(ctx, d.File)
	if corrupt := (*datadir.CorruptError)(nil); errors.As(err, &corrupt) {
		return d, fmt.Errorf("%w: the snapshot is damaged: %s: restore another one", ErrFinal, corrupt.Detail)
	}
	return d, err
}

// copySnapshot copies the snapshot on the claim. The Job that saves them there asks no member with alarm CORRUPT.
func (p *Pod) copySnapshot(ctx context.Context, file string) (unalarmed bool, err error) {
	kept, err := p.findSnapshot(ctx)
	if err != nil {
		return false, err
	}
	if err := p.checkRoom(kept); err != nil {
		return false, err
	}
	name, _ := os.Readlink(kept)
	return snapshots.SavedByJob(cmp.Or(name, kept)), copyFile(ctx, kept, file)
}

// findSnapshot returns the snapshot on the claim, if the pod may read it.
func (p *Pod) findSnapshot(ctx context.Context) (string, error) {
	path := filepath.Join(p.Old, restore.ArchiveDir, filepath.Join("/", p.Job.Path))
	kept, err := snapshots.Find(ctx, path, p.Job.Cluster)
	if err == nil {
		var f *os.File
		if f, err = os.Open(kept); err == nil {
			return kept, f.Close()
		}
		path = kept
	}
	err = fmt.Errorf("%w: %w", ErrFinal, err)
	if !errors.Is(err, fs.ErrPermission) {
		return "", err
	}
	err = fmt.Errorf("%w: make the snapshot readable for etcd's user, %d", err, os.Geteuid())
	// What denies it is the last part of the path that can be seen.
	for ; strings.HasPrefix(path, p.Old); path = filepath.Dir(path) {
		if info, hidden := os.Stat(path); hidden == nil {
			if owner, ok := info.Sys().(*syscall.Stat_t); ok && int(owner.Uid) != os.Geteuid() {
				return "", &OwnerError{err, int64(owner.Uid)}
			}
			break
		}
	}
	return "", err
}

// Fetch copies the snapshot on the claim to a directory of the pod, so that another user can read it.
func (p *Pod) Fetch(ctx context.Context, dir string) error {
	kept, err := p.findSnapshot(ctx)
	if owner := (*OwnerError)(nil); errors.As(err, &owner) {
		return owner.error // no third user is tried
	}
	if err != nil {
		return err
	}
	file := filepath.Join(dir, filepath.Base(kept))
	if err := copyFile(ctx, kept, file); err != nil {
		return err
	}
	// A link, because the file's name says who has saved it.
	link := filepath.Join(dir, restore.FetchedFile)
	return errors.Join(os.Chmod(file, 0o644), os.RemoveAll(link), os.Symlink(filepath.Base(file), link))
}

// receive waits for the snapshot file. It is sent only once, so a container that was restarted after it had arrived fails.
func (p *Pod) receive(ctx context.Context, file string) (unalarmed bool, err error) {
	if why, received := p.received(); received {
		return false, errors.New(why)
	}
	listener, err := net.Listen("tcp", p.Upload)
	if err != nil {
		return false, fmt.Errorf("listening for the snapshot file: %w", err)
	}
	if unalarmed, err = transfer.Receive(ctx, listener, file); err != nil {
		return false, err
	}
	const killed = "the container has ended while it restored the snapshot file: give it more memory if it was killed, and run the command again"
	return unalarmed, errors.Join(p.noteReceived(killed), p.checkRoom())
}

func (p *Pod) receivedFile() string {
	return filepath.Join(pathsOf(p.New, p.Job.Layout).Data, receivedFile)
}

func (p *Pod) noteReceived(why string) error {
	return os.WriteFile(p.receivedFile(), []byte(p.Job.Token+"\n"+why), 0o600)
}

func (p *Pod) received() (why string, ok bool) {
	text, _ := os.ReadFile(p.receivedFile())
	return strings.CutPrefix(string(text), p.Job.Token+"\n")
}

// final makes any failure after the file's arrival final, and keeps it for the container's next start.
func (p *Pod) final(err error) error {
	if _, received := p.received(); err == nil || !received {
		return err
	}
	_ = p.noteReceived(strings.TrimPrefix(err.Error(), ErrFinal.Error()+": "))
	if errors.Is(err, ErrFinal) {
		return err
	}
	return fmt.Errorf("%w: %w", ErrFinal, err)
}

// removeChecksum verifies a snapshot, and makes a database of it. bare: it has none, as a copy of member/snap/db, and only its pages can be checked.
func removeChecksum(file string) (bare bool, err error) {
	f, err := os.Open(file)
	if err != nil {
		return false, fmt.Errorf("reading the snapshot: %w", err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return false, fmt.Errorf("reading the snapshot: %w", err)
	}
	if info.Size() > 0 && !snapfile.HasChecksum(info.Size()) {
		return true, nil
	}
	if err := etcd.VerifySnapshot(f); err != nil {
		return false, fmt.Errorf("%w: %w", ErrFinal, err)
	}
	return false, os.Truncate(file, info.Size()-sha256.Size)
}
