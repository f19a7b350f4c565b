package rebuild

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/datadir"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapfile"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/transfer"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// receivedFile is a file in the data directory that is written when the snapshot file has arrived. The file names the restore and the pod,
// followed by the reason why the snapshot could not be restored.
const receivedFile = ".received"

// OwnerError means that the pod's user lacks permission to read a snapshot. Owner is the user who has that permission.
type OwnerError struct {
	error
	Owner int64
}

func (e *OwnerError) Unwrap() error { return e.error }

// snapshot puts the snapshot's database into the work directory. All pages are checked before anything opens the database, because bbolt
// panics on damaged pages. The checksum proves only that the file equals what the member read from its disk.
func (p *Pod) snapshot(ctx context.Context, work string) (d Database, err error) {
	d.File = filepath.Join(work, "snapshot.db")
	if p.Job.Snapshot {
		err = p.copySnapshot(ctx, &d)
	} else if !p.Job.Upload {
		err = fmt.Errorf("%w: the new volume no longer has the snapshot. Run the command again to upload the snapshot file again", ErrFinal)
	} else {
		d.Unalarmed, err = p.receive(ctx, d.File)
	}
	if err != nil {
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
		return d, fmt.Errorf("%w: the snapshot is damaged: %s. Restore another snapshot", ErrFinal, corrupt.Detail)
	}
	return d, err
}

// copySnapshot copies the snapshot from the PVC. The Job that saves snapshots there never uses a member with a CORRUPT alarm.
func (p *Pod) copySnapshot(ctx context.Context, to *Database) error {
	kept, choice, err := p.findSnapshot(ctx)
	if err != nil {
		return err
	}
	if err := p.checkFilesFit(kept); err != nil {
		return err
	}
	info, err := os.Stat(kept)
	if err != nil {
		return err
	}
	name := filepath.Base(choice.Location)
	to.Choice, to.Unalarmed, to.Snapshot = choice, snapshots.SavedByJob(name), snapshots.Describe(name, info.ModTime())
	return copyFile(ctx, kept, to.File)
}

// ChoiceError means that the chosen snapshot is missing, damaged or in doubt.
type ChoiceError struct{ Choice *v1alpha1.RestoreSnapshot }

func (e *ChoiceError) Error() string { return e.Choice.Message }

// chooseSnapshot returns the file to restore. A rehearsal makes the same checks as 'backup verify', and leaves any doubt to the verdict.
func (p *Pod) chooseSnapshot(ctx context.Context, path string) (file string, choice *v1alpha1.RestoreSnapshot, err error) {
	if p.Job.Path == restore.FetchedFile { // The snapshot's owner has already chosen.
		text, err := os.ReadFile(path + choiceSuffix)
		if err == nil {
			err = json.Unmarshal(text, &choice)
		}
		return path, choice, err
	}
	selection, err := snapshots.AtPath(path, p.Job.Cluster)
	if err != nil {
		return "", nil, err
	}
	var chosen snapshots.Snapshot
	if selection = selection.Before(p.Job.Before); p.Job.Rehearse {
		chosen, file, err = selection.Verify(ctx)
	} else {
		chosen, file, err = selection.Fetch(ctx, func(snapshots.Snapshot) error { return nil })
	}
	chosen.Location = strings.TrimPrefix(cmp.Or(selection.PathOf(chosen), path)+"/", filepath.Join(p.Old, restore.ArchiveDir)+"/")
	chosen.Location = strings.TrimSuffix(chosen.Location, "/")
	switch choice = chosen.Record(); {
	case errors.Is(err, snapshots.ErrUnfit), err == nil && file == "":
		return "", nil, &ChoiceError{choice}
	case err != nil:
		return selection.PathOf(chosen), nil, err
	}
	return file, choice, nil
}

// choiceSuffix ends the name of the file beside restore.FetchedFile that describes the choice.
const choiceSuffix = ".json"

// findSnapshot returns the path of the snapshot on the PVC, and fails if the pod cannot read the snapshot.
func (p *Pod) findSnapshot(ctx context.Context) (string, *v1alpha1.RestoreSnapshot, error) {
	path := filepath.Join(p.Old, restore.ArchiveDir, filepath.Join("/", p.Job.Path))
	kept, choice, err := p.chooseSnapshot(ctx, path)
	if err == nil {
		var f *os.File
		if f, err = os.Open(kept); err == nil {
			return kept, choice, f.Close()
		}
	}
	return "", nil, cmp.Or(ctx.Err(), p.explainUnreadable(cmp.Or(kept, path), err))
}

// explainUnreadable returns the final error for a snapshot that cannot be used. The error names the owner if permission is missing.
func (p *Pod) explainUnreadable(path string, err error) error {
	err = fmt.Errorf("%w: %w", ErrFinal, err)
	if !errors.Is(err, fs.ErrPermission) {
		return err
	}
	err = fmt.Errorf("%w. Make the snapshot readable for etcd's user, %d", err, os.Geteuid())
	// The last visible element of the path is the one that denies access.
	for ; strings.HasPrefix(path, p.Old); path = filepath.Dir(path) {
		if info, hidden := os.Stat(path); hidden == nil {
			if owner, ok := info.Sys().(*syscall.Stat_t); ok && int(owner.Uid) != os.Geteuid() {
				return &OwnerError{err, int64(owner.Uid)}
			}
			break
		}
	}
	return err
}

// Fetch copies the snapshot from the PVC to a directory of the pod, so that another user can read the snapshot.
func (p *Pod) Fetch(ctx context.Context, dir string) error {
	kept, choice, err := p.findSnapshot(ctx)
	if owner := (*OwnerError)(nil); errors.As(err, &owner) {
		return owner.error // no third user is tried
	}
	if err != nil {
		return err
	}
	text, err := json.Marshal(choice)
	if err != nil {
		return err
	}
	file := filepath.Join(dir, restore.FetchedFile)
	if err := errors.Join(os.MkdirAll(dir, 0o755), os.RemoveAll(file)); err != nil {
		return err
	}
	if err := errors.Join(copyFile(p.withPace(ctx), kept, file), os.WriteFile(file+choiceSuffix, text, 0o600)); err != nil {
		return err
	}
	return errors.Join(os.Chmod(file, 0o644), os.Chmod(file+choiceSuffix, 0o644))
}

// receive waits for the snapshot file. The file is sent only once, so receive fails in a container that restarted after the file had
// arrived.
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
	const killed = "the container exited while restoring the snapshot file. If the container was killed, give it more memory. Then run the command again"
	return unalarmed, errors.Join(p.noteReceived(killed), p.checkFilesFit())
}

func (p *Pod) receivedFile() string {
	return filepath.Join(pathsOf(p.New, p.Job.Layout).Data, receivedFile)
}

// receiver is the first line of receivedFile. A pod that replaces a lost pod gets the file again.
func (p *Pod) receiver() string { return p.Job.Token + " " + os.Getenv(restore.PodUIDVariable) + "\n" }

func (p *Pod) noteReceived(why string) error {
	return os.WriteFile(p.receivedFile(), []byte(p.receiver()+why), 0o600)
}

func (p *Pod) received() (why string, ok bool) {
	text, _ := os.ReadFile(p.receivedFile())
	return strings.CutPrefix(string(text), p.receiver())
}

// markFinal wraps any failure after the file's arrival in ErrFinal, and stores the message for the container's next start.
func (p *Pod) markFinal(err error) error {
	if _, received := p.received(); err == nil || !received {
		return err
	}
	_ = p.noteReceived(strings.TrimPrefix(err.Error(), ErrFinal.Error()+": "))
	if errors.Is(err, ErrFinal) {
		return err
	}
	return fmt.Errorf("%w: %w", ErrFinal, err)
}

// removeChecksum verifies and removes the checksum of a snapshot, which leaves a database. The result bare is true if the file has no
// checksum, like a copy of member/snap/db. Only the pages of such a file can be checked.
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
