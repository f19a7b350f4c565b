package quarantine

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// root is a directory from which some or all entries are moved to a subdirectory.
type root struct {
	dir string
	// only lists the entries to move. If it is nil, all entries are moved.
	only []string
}

// own is this project's directory in the root.
func (r root) own() string { return filepath.Join(r.dir, Dir) }

// aside is the directory of the copies in the root.
func (r root) aside() string { return filepath.Join(r.own(), asideDir) }

// entries has the names of the existing entries that are moved.
func (r root) entries() ([]string, error) {
	all, err := os.ReadDir(r.dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	var names []string
	for _, e := range all {
		if name := e.Name(); name != Dir && name != lostAndFound && (r.only == nil || slices.Contains(r.only, name)) {
			names = append(names, name)
		}
	}
	return names, nil
}

// mover moves the data of one member.
type mover struct {
	changes
	// roots begin with the data directory.
	roots []root
}

func newMover(c changes, dirs []string) (*mover, error) {
	if len(dirs) == 0 {
		return nil, errors.New("keeping data aside: no data directory is given")
	}
	m := &mover{changes: c}
	for i, dir := range dirs {
		dir, err := filepath.Abs(dir)
		if err != nil {
			return nil, fmt.Errorf("finding directory %s: %w", dirs[i], err)
		}
		if i == 0 {
			m.roots = append(m.roots, root{dir: dir})
			continue
		}
		data := m.roots[0].dir
		switch {
		case isWithin(dir, data):
			continue // The directory moves with the data directory.
		case isWithin(data, dir):
			return nil, fmt.Errorf("the data directory %s is inside the WAL directory %s, which etcd deletes when creating a new WAL. Move one of the directories", data, dir)
		}
		// etcd creates a new log beside the old one, and may have been interrupted.
		base := filepath.Base(dir)
		m.roots = append(m.roots, root{dir: filepath.Dir(dir), only: []string{base, base + ".tmp"}})
	}
	return m, nil
}

// isWithin reports whether path is dir or is below dir.
func isWithin(path, dir string) bool {
	rel, err := filepath.Rel(dir, path)
	return err == nil && rel != ".." && !strings.HasPrefix(rel, ".."+string(filepath.Separator))
}

func (m *mover) failed(what string, err error) error {
	return fmt.Errorf("keeping the data in %s aside: %s: %w", m.roots[0].dir, what, err)
}

func (m *mover) quarantine(reason string, now time.Time, most int) (Kept, error) {
	if !reasonPattern.MatchString(reason) {
		return Kept{}, fmt.Errorf("reason %q for keeping data aside: want 1 to 63 letters and digits", reason)
	}
	if err := m.resume(); err != nil {
		return Kept{}, err
	}
	kept, err := m.list()
	if err != nil {
		return Kept{}, err
	}
	found := false
	for _, r := range m.roots {
		names, err := r.entries()
		if err != nil {
			return Kept{}, m.failed("reading "+r.dir, err)
		}
		found = found || len(names) > 0
		if err := r.checkSameVolume(names); err != nil {
			return Kept{}, m.failed("nothing was moved", err)
		}
	}
	if !found {
		return Kept{}, fmt.Errorf("%s: %w", m.roots[0].dir, ErrNothing)
	}
	if len(kept) >= most {
		return Kept{}, &FullError{Max: most, Kept: kept}
	}
	name, err := m.freeName(now.UTC().Format(timeFormat) + "-" + reason)
	if err != nil {
		return Kept{}, m.failed("nothing was moved", err)
	}
	for _, r := range m.roots {
		if err := m.makeDirs(r.own(), r.aside()); err != nil {
			return Kept{}, m.failed("nothing was moved", err)
		}
	}
	// After this write the move is finished in any case, now or by Resume.
	aside := m.roots[0].aside()
	note := fmt.Sprintf("The data is being moved to %s. This file is removed when that is complete.\n", filepath.Join(aside, name))
	if err := m.create(filepath.Join(aside, name+incomplete), []byte(note)); err != nil {
		return Kept{}, m.failed("nothing was moved", err)
	}
	if err := m.sync(aside); err != nil {
		return Kept{}, m.failed("nothing was moved yet", err)
	}
	if err := m.finish(name); err != nil {
		return Kept{}, err
	}
	return m.kept(name)
}

// checkSameVolume makes sure that all entries are on the root's file system, so that they can be renamed.
func (r root) checkSameVolume(names []string) error {
	var dir syscall.Stat_t
	if err := syscall.Lstat(r.dir, &dir); err != nil {
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return &fs.PathError{Op: "lstat", Path: r.dir, Err: err}
	}
	for _, name := range names {
		path := filepath.Join(r.dir, name)
		var entry syscall.Stat_t
		if err := syscall.Lstat(path, &entry); err != nil {
			return &fs.PathError{Op: "lstat", Path: path, Err: err}
		}
		if entry.Dev != dir.Dev {
			return fmt.Errorf("%s is a separate volume and cannot be moved to the volume of %s. Mount a single volume at %s", path, r.dir, r.dir)
		}
	}
	return nil
}

// freeName adds a number to a name that exists already.
func (m *mover) freeName(name string) (string, error) {
	for n := 1; ; n++ {
		candidate := name
		if n > 1 {
			candidate += "-" + strconv.Itoa(n)
		}
		taken := false
		for _, r := range m.roots {
			path := filepath.Join(r.aside(), candidate)
			for _, p := range []string{path, path + incomplete} {
				_, err := os.Lstat(p)
				if err != nil && !errors.Is(err, fs.ErrNotExist) {
					return "", err
				}
				taken = taken || err == nil
			}
		}
		if !taken {
			return candidate, nil
		}
	}
}

// makeDirs creates the directories that do not exist. Each parent must exist, or come earlier in the list.
func (m *mover) makeDirs(paths ...string) error {
	for _, path := range paths {
		if err := m.mkdir(path); errors.Is(err, fs.ErrExist) {
			continue
		} else if err != nil {
			return err
		}
		if err := m.sync(filepath.Dir(path)); err != nil {
			return err
		}
	}
	return nil
}

func (m *mover) resume() error {
	files, err := m.files()
	if err != nil {
		return err
	}
	for _, file := range files {
		name, ok := strings.CutSuffix(file, incomplete)
		if !ok || !namePattern.MatchString(name) {
			continue
		}
		if err := m.finish(name); err != nil {
			return err
		}
	}
	return nil
}

// files has the names of the files in the directory of the copies: one for each copy, and one with suffix incomplete for each that is not complete.
func (m *mover) files() ([]string, error) {
	entries, err := os.ReadDir(m.roots[0].aside())
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("listing data that is kept aside: %w", err)
	}
	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names, nil
}

// finish moves the entries that are still in place.
func (m *mover) finish(name string) error {
	for _, r := range m.roots {
		target := filepath.Join(r.aside(), name)
		if err := m.makeDirs(r.own(), r.aside(), target); err != nil {
			return m.failed("the move is not complete yet", err)
		}
		names, err := r.entries()
		if err != nil {
			return m.failed("the move is not complete yet", err)
		}
		for _, entry := range names {
			if err := m.rename(filepath.Join(r.dir, entry), filepath.Join(target, entry)); err != nil {
				return m.failed("the move is not complete yet", err)
			}
		}
		for _, dir := range []string{target, r.dir} {
			if err := m.sync(dir); err != nil {
				return m.failed("the move is not complete yet", err)
			}
		}
	}
	aside := m.roots[0].aside()
	if err := m.remove(filepath.Join(aside, name+incomplete)); err != nil {
		return m.failed("the move is complete, but still marked as incomplete", err)
	}
	if err := m.sync(aside); err != nil {
		return m.failed("the move is complete, but may still be marked as incomplete", err)
	}
	return nil
}
