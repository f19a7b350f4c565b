package quarantine

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

// Kept is a copy of data that is kept aside.
type Kept struct {
	// Name is <time>-<reason>. A number is appended if several copies were made in the same second.
	Name string
	// Reason is the reason that was passed to Quarantine.
	Reason string
	// Time is when the data was set aside, in UTC and to the second.
	Time time.Time
	// Bytes is the disk space that the copy uses.
	Bytes int64
	// Path is the copy's directory, inside the data directory.
	Path string
	// Elsewhere lists the copy's WAL directories, if the WAL is outside the data directory.
	Elsewhere []string
	// Complete is false while the data is being moved, or if that was interrupted; see Resume.
	Complete bool
}

func (m *mover) list() ([]Kept, error) {
	files, err := m.files()
	if err != nil {
		return nil, err
	}
	var names []string
	for _, file := range files {
		if name := strings.TrimSuffix(file, incomplete); namePattern.MatchString(name) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	var all []Kept
	for _, name := range names {
		k, err := m.kept(name)
		if err != nil {
			return nil, err
		}
		all = append(all, k)
	}
	return all, nil
}

// kept describes a copy.
func (m *mover) kept(name string) (Kept, error) {
	parts := namePattern.FindStringSubmatch(name)
	at, err := time.Parse(timeFormat, parts[1])
	if err != nil {
		return Kept{}, fmt.Errorf("the name of %s: %w", filepath.Join(m.roots[0].aside(), name), err)
	}
	k := Kept{Name: name, Reason: parts[2], Time: at, Path: filepath.Join(m.roots[0].aside(), name)}
	if _, err := os.Lstat(k.Path + incomplete); errors.Is(err, fs.ErrNotExist) {
		k.Complete = true
	} else if err != nil {
		return Kept{}, fmt.Errorf("listing data that is kept aside: %w", err)
	}
	for i, r := range m.roots {
		path := filepath.Join(r.aside(), name)
		bytes, err := bytesOf(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return Kept{}, fmt.Errorf("listing data that is kept aside: %w", err)
		}
		k.Bytes += bytes
		if i > 0 {
			k.Elsewhere = append(k.Elsewhere, path)
		}
	}
	return k, nil
}

// blockSize is the unit of Stat_t.Blocks, for every file system (stat(2)).
const blockSize = 512

// bytesOf is the space that the files below a directory use on their volume.
func bytesOf(dir string) (int64, error) {
	total := int64(0)
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := e.Info()
		if err != nil {
			return err
		}
		if s, ok := info.Sys().(*syscall.Stat_t); ok {
			total += s.Blocks * blockSize
		}
		return nil
	})
	return total, err
}
