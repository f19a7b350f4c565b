package volumecopy

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
)

// Pair has the root directories of a volume and of its copy.
type Pair struct{ Source, Target string }

// volume is a pair, and what is known of the files in its target.
type volume struct {
	Pair
	files map[string]*file
	// mark is the marker file. The file is locked, so that a new copier cannot write while a replaced copier is still running.
	mark *os.File
	// sealed is the content of the mark: the token of a completed last pass, if nothing was written since.
	sealed string
}

// openVolume marks and locks the target. A target with other data is refused, because a PVC may be bound to a volume that was used before.
func openVolume(p Pair, id string) (*volume, error) {
	path := filepath.Join(p.Target, markPrefix+id)
	if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
		found, err := list(p.Target, false)
		if err != nil {
			return nil, err
		}
		for _, name := range found.paths() {
			if !found[name].mode.IsDir() {
				return nil, fmt.Errorf("%w: %s has %s, which the copy would delete. Use a StorageClass that provides empty volumes", errNotEmpty, p.Target, name)
			}
		}
	}
	mark, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	if err := unix.Flock(int(mark.Fd()), unix.LOCK_EX|unix.LOCK_NB); err != nil {
		return nil, errors.Join(fmt.Errorf("locking %s, to which another copier may be writing: %w", p.Target, err), mark.Close())
	}
	sealed, err := io.ReadAll(mark)
	if err != nil {
		return nil, errors.Join(err, mark.Close())
	}
	return &volume{Pair: p, files: map[string]*file{}, mark: mark, sealed: string(sealed)}, nil
}

func (v *volume) seal(token string) error {
	if token == v.sealed {
		return nil
	}
	v.sealed = token
	_, err := v.mark.WriteAt([]byte(token), 0)
	return errors.Join(err, v.mark.Truncate(int64(len(token))), v.mark.Sync())
}

// update makes the target equal to the listed state of the source. Space is freed before any is allocated.
func (v *volume) update(ctx context.Context, p *pass, source tree) error {
	if err := v.seal(""); err != nil {
		return err
	}
	target, err := list(v.Target, true)
	if err != nil {
		return err
	}
	if free, err := disk.FreeSpace(v.Target); err != nil {
		return err
	} else if source.allocated() > free+target.allocated() {
		// A sparse copy might fit, but etcd could not allocate its WAL afterwards.
		return syscall.ENOSPC
	}
	if err := v.prune(source, target); err != nil {
		return err
	}
	for _, name := range source.paths() {
		e, path := source[name], filepath.Join(v.Target, name)
		_, exists := target[name]
		switch {
		case e.mode.IsRegular():
			err = v.updateFile(ctx, p, name, e, source.isFinishedSegment(name))
		case exists:
		case e.mode.IsDir():
			err = os.Mkdir(path, 0o700)
		default:
			err = os.Symlink(e.link, path)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// prune removes from the target what the source no longer has, and shortens its files.
func (v *volume) prune(source, target tree) error {
	for _, name := range slices.Backward(target.paths()) {
		has, path := target[name], filepath.Join(v.Target, name)
		want, stays := source[name]
		switch {
		case !stays || !isSameKind(has, want):
			delete(target, name)
			if err := os.RemoveAll(path); err != nil {
				return err
			}
		case has.mode.IsRegular():
			if f := v.files[name]; f == nil || f.size != has.size {
				v.files[name] = &file{size: has.size, sums: make([]uint64, blocks(has.size))}
			}
			if err := v.files[name].resize(path, min(has.size, want.size)); err != nil {
				return err
			}
		}
	}
	maps.DeleteFunc(v.files, func(name string, _ *file) bool { _, exists := target[name]; return !exists })
	return nil
}

func (v *volume) updateFile(ctx context.Context, p *pass, name string, listed entry, finished bool) (err error) {
	f := v.files[name]
	if f != nil && f.finished == listed.stamp {
		p.done.Add(listed.size)
		return nil
	}
	source, err := os.OpenFile(filepath.Join(v.Source, name), os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
	if isVanished(err) {
		return nil // The next pass removes the file. A last pass notices the change.
	}
	if err != nil {
		return err
	}
	defer source.Close()
	var opened unix.Stat_t
	if err := unix.Fstat(int(source.Fd()), &opened); err != nil || opened.Mode&unix.S_IFMT != unix.S_IFREG {
		return err
	}
	target, err := os.OpenFile(filepath.Join(v.Target, name), os.O_RDWR|os.O_CREATE|syscall.O_NOFOLLOW, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, target.Close()) }()
	if f == nil {
		f = &file{}
		v.files[name] = f
	}
	f.finished = stamp{}
	if err := f.resize(target.Name(), listed.size); err != nil {
		return err
	}
	if err := f.update(ctx, p, source, target); err != nil {
		return err
	}
	if finished && stampOf(&opened) == listed.stamp {
		f.finished = listed.stamp
	}
	return nil
}

// withoutTemporary leaves out the temporary database of a defragmentation. That file is renamed soon, and a smaller volume may lack the
// space for both databases.
func withoutTemporary(source tree) {
	maps.DeleteFunc(source, func(name string, e entry) bool {
		return e.mode.IsRegular() && strings.HasPrefix(filepath.Base(name), "db.tmp")
	})
}

// lockDatabases takes a shared lock on each database.
func (v *volume) lockDatabases(source tree) (locks []*os.File, err error) {
	for name, e := range source {
		if !e.isDatabase(name) {
			continue
		}
		db, err := lockDatabase(filepath.Join(v.Source, name))
		if err != nil {
			return locks, err
		}
		locks = append(locks, db)
	}
	return locks, nil
}

// complete copies the attributes. It also checks that the source is unchanged since the listing, and that the target matches the source.
func (v *volume) complete(source tree) error {
	now, err := list(v.Source, false)
	if err != nil {
		return err
	}
	if name := source.firstDifference(now, isUnchanged); name != "" {
		return fmt.Errorf("%w: %s has changed during the last pass", ErrInUse, filepath.Join(v.Source, name))
	}
	if err := source.copyAttributes(v.Target); err != nil {
		return err
	}
	target, err := list(v.Target, false)
	if err != nil {
		return err
	}
	if name := source.firstDifference(target, isCopied); name != "" {
		return fmt.Errorf("%w: %s has another type, mode or size than its source", errDiffers, filepath.Join(v.Target, name))
	}
	return nil
}

// explain adds the sizes to the error of a full target.
func (v *volume) explain(err error, source tree) error {
	if !errors.Is(err, syscall.ENOSPC) && !errors.Is(err, syscall.EDQUOT) {
		return err
	}
	target, _ := list(v.Target, false)
	free, _ := disk.FreeSpace(v.Target)
	const mib = 1 << 20
	return fmt.Errorf("%w: the data in %s takes %d MiB, and %s has space for only %d MiB. Choose a larger size, or defragment first",
		ErrNoRoom, v.Source, (source.allocated()+mib-1)/mib, v.Target, (free+target.allocated())/mib)
}
