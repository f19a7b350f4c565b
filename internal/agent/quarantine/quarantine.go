package quarantine

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"
)

const (
	// Dir is this project's subdirectory of a data directory. Dir is never moved, and is ignored by etcd.
	Dir = ".etcdmember"
	// asideDir is the subdirectory of Dir that contains the copies.
	asideDir = "aside"
	// incomplete is the suffix of a file beside a copy that is still being moved. Its content is for people only.
	incomplete = ".incomplete"
	// lostAndFound belongs to the file system.
	lostAndFound = "lost+found"
	// timeFormat begins the names of copies.
	timeFormat = "20060102T150405Z"
)

// ErrNothing says that there is no data to keep aside.
var ErrNothing = errors.New("there is no data to keep aside")

// FullError says that the maximum number of copies is kept. None is deleted automatically: a person must decide which is no longer needed.
type FullError struct {
	// Max is the maximum number of copies.
	Max int
	// Kept has the existing copies, oldest first.
	Kept []Kept
}

// Error lists the copies with their sizes, and says what to do.
func (e *FullError) Error() string {
	if e.Max == 0 {
		return "the data must be kept aside, but no copies are allowed (--keep-aside=0). Set --keep-aside to at least 1"
	}
	var b strings.Builder
	fmt.Fprintf(&b, "the limit of copies of data that are kept aside is reached (%d of %d): remove one that is not needed", len(e.Kept), e.Max)
	for _, k := range e.Kept {
		fmt.Fprintf(&b, "; %s (%d MiB", k.Path, k.Bytes>>20)
		for _, path := range k.Elsewhere {
			fmt.Fprintf(&b, ", with %s", path)
		}
		b.WriteString(")")
	}
	return b.String()
}

var (
	reasonPattern = regexp.MustCompile(`^[A-Za-z0-9]{1,63}$`)
	namePattern   = regexp.MustCompile(`^(\d{8}T\d{6}Z)-([A-Za-z0-9]{1,63})(?:-\d+)?$`)
)

// Quarantine moves the data of a stopped member out of etcd's way. A move that was interrupted is finished first.
//
// dirs[0] is the data directory. Its contents move to the subdirectory .etcdmember/aside/<name>, except for .etcdmember itself and
// lost+found. Further dirs are WAL directories outside the data directory. Each moves as a whole to .etcdmember/aside/<name> in its parent
// directory, because etcd deletes the contents of the WAL directory when creating a new WAL (wal.WAL.renameWAL).
//
// The errors are *FullError, ErrNothing, and file system errors. If a directory cannot be created, for example on a read-only file system,
// nothing was moved. After any later error, Resume finishes the move.
func Quarantine(dirs []string, reason string, now time.Time, max int) (Kept, error) {
	m, err := newMover(osChanges{}, dirs)
	if err != nil {
		return Kept{}, err
	}
	return m.quarantine(reason, now, max)
}

// Resume finishes any moves that a crash has interrupted. Call Resume with the same dirs as Quarantine, before anything else reads those
// directories. After an interrupted move, they contain only a part of the data.
func Resume(dirs []string) error {
	m, err := newMover(osChanges{}, dirs)
	if err != nil {
		return err
	}
	return m.resume()
}

// List returns the copies that Quarantine has made for the same dirs, oldest first.
func List(dirs []string) ([]Kept, error) {
	m, err := newMover(osChanges{}, dirs)
	if err != nil {
		return nil, err
	}
	return m.list()
}
