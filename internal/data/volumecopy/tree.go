package volumecopy

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/disk"
)

// markPrefix, followed by a copy's ID, is the name of a marker file in the target. The file is never removed, so that a restarted copier
// can distinguish its own work from other data.
const markPrefix = ".etcdmember-copy-"

// entry is a directory, a regular file or a symbolic link.
type entry struct {
	mode     fs.FileMode
	uid, gid int
	link     string
	// allocated is the disk space that the entry uses.
	allocated int64
	stamp
}

func (e entry) isDatabase(name string) bool {
	return e.mode.IsRegular() && filepath.Base(name) == databaseName
}

// stamp changes when a file is written or replaced.
type stamp struct {
	inode             uint64
	size              int64
	modified, changed int64
}

func stampOf(s *unix.Stat_t) stamp {
	return stamp{inode: s.Ino, size: s.Size, modified: s.Mtim.Nano(), changed: s.Ctim.Nano()}
}

// tree has the entries of a volume by their relative paths; "." is its root.
type tree map[string]entry

// paths lists each directory before its entries.
func (t tree) paths() []string { return slices.Sorted(maps.Keys(t)) }

func (t tree) sum(of func(entry) int64) (n int64) {
	for _, e := range t {
		if e.mode.IsRegular() {
			n += of(e)
		}
	}
	return n
}

func (t tree) size() int64      { return t.sum(func(e entry) int64 { return e.size }) }
func (t tree) allocated() int64 { return t.sum(func(e entry) int64 { return e.allocated }) }

// growthSince is the size of new and replaced files, and of what was appended to the others. The segment that etcd prepares has only zeros.
func (t tree) growthSince(before tree) (n int64) {
	for name, e := range t {
		switch old := before[name]; {
		case !e.mode.IsRegular(), filepath.Ext(name) == ".tmp":
		case old.inode == e.inode:
			n += max(0, e.size-old.size)
		default:
			n += e.size
		}
	}
	return n
}

// isVanished reports whether an error says that an entry was removed, or replaced by one of another type, since it was listed.
func isVanished(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) || errors.Is(err, syscall.ELOOP)
}

// list reads a tree that may be changing. If writable is true, list also gives the owner access to all entries, which an earlier last pass
// may have removed.
func list(root string, writable bool) (tree, error) {
	t := tree{}
	err := filepath.WalkDir(root, func(path string, found fs.DirEntry, err error) error {
		name, _ := filepath.Rel(root, path)
		if name == "lost+found" || strings.HasPrefix(name, markPrefix) {
			if found.IsDir() {
				return fs.SkipDir
			}
			return nil
		}
		if err == nil {
			err = t.add(name, path, found, writable && name != ".")
		}
		if name != "." && isVanished(err) {
			delete(t, name)
			if found.IsDir() {
				return fs.SkipDir
			}
			return nil
		}
		return err
	})
	if err == nil && !t["."].mode.IsDir() {
		err = fmt.Errorf("%s: %w", root, syscall.ENOTDIR)
	}
	return t, err
}

func (t tree) add(name, path string, found fs.DirEntry, writable bool) error {
	info, err := found.Info()
	if err != nil {
		return err
	}
	var s unix.Stat_t
	if err := unix.Lstat(path, &s); err != nil {
		return &fs.PathError{Op: "lstat", Path: path, Err: err}
	}
	if info.Mode().Type() != found.Type() {
		return fs.ErrNotExist
	}
	// XFS allocates beyond the end of a file that grows, and frees that later.
	e := entry{mode: info.Mode(), uid: int(s.Uid), gid: int(s.Gid), stamp: stampOf(&s), allocated: min(s.Blocks*512, blocks(s.Size)*blockSize)}
	access := fs.FileMode(0o600)
	switch e.mode.Type() {
	case 0:
	case fs.ModeDir:
		access = 0o700
	case fs.ModeSymlink:
		if e.link, err = os.Readlink(path); errors.Is(err, syscall.EINVAL) {
			return fs.ErrNotExist
		} else if err != nil {
			return err
		}
	default:
		return nil
	}
	t[name] = e
	if writable && e.link == "" && e.mode&access != access {
		return os.Chmod(path, e.mode|access)
	}
	return nil
}

// isFinishedSegment reports whether a file is a WAL segment that is followed by a later segment. etcd has synced such a file, and never
// writes to the file again.
func (t tree) isFinishedSegment(name string) bool {
	if filepath.Ext(name) != ".wal" {
		return false
	}
	for other := range t {
		if other > name && filepath.Ext(other) == ".wal" && filepath.Dir(other) == filepath.Dir(name) {
			return true
		}
	}
	return false
}

// copyAttributes applies the tree's owners, modes and times to the entries below root, and syncs them. The times matter because the agent's
// record of a clean exit contains them.
func (t tree) copyAttributes(root string) error {
	paths := t.paths()
	for _, name := range slices.Backward(paths) {
		e, path := t[name], filepath.Join(root, name)
		// Only root may change a file's owner. Any other copier runs as etcd's user, who then owns the files.
		if err := os.Lchown(path, e.uid, e.gid); err != nil && !errors.Is(err, fs.ErrPermission) && !errors.Is(err, syscall.EINVAL) {
			return err
		}
		if e.link != "" {
			continue
		}
		err := errors.Join(os.Chmod(path, e.mode), os.Chtimes(path, time.Time{}, time.Unix(0, e.modified)))
		// The root of a volume belongs to root, and the kubelet sets its mode.
		if err != nil && (name != "." || !errors.Is(err, fs.ErrPermission)) {
			return err
		}
	}
	for _, name := range paths {
		if t[name].link == "" {
			if err := disk.Sync(filepath.Join(root, name)); err != nil {
				return err
			}
		}
	}
	return nil
}

// firstDifference returns the first entry that is missing from one tree or differs between the trees. It returns an empty string if there is none.
func (t tree) firstDifference(other tree, same func(a, b entry) bool) string {
	for _, name := range slices.Concat(t.paths(), other.paths()) {
		a, here := t[name]
		b, there := other[name]
		if name != "." && (here != there || !same(a, b)) {
			return name
		}
	}
	return ""
}

func isSameKind(a, b entry) bool { return a.mode.Type() == b.mode.Type() && a.link == b.link }

func isUnchanged(a, b entry) bool { return a.stamp == b.stamp }

func isCopied(a, b entry) bool {
	samePermissions := a.link != "" || a.mode.Perm() == b.mode.Perm()
	sameSize := !a.mode.IsRegular() || a.size == b.size
	return isSameKind(a, b) && samePermissions && sameSize
}
