package datadir

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/backend"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/raftlog"
)

// Contents says what is in a data directory.
type Contents int

const (
	// Empty means that there is no data. etcd may have exited before writing a WAL, for example because the peers were unreachable. In that
	// case, etcd continues with the empty database at the next start.
	Empty Contents = iota
	// Fresh means that the first start was interrupted while etcd was creating the database, before a WAL was written. There is no data to
	// lose, and the member may start again. Move the partial database aside first, because etcd cannot continue with that file.
	Fresh
	// Present means that there is data. Sanity and Full check whether the data is valid.
	Present
)

// String is the name of the constant.
func (c Contents) String() string {
	switch c {
	case Empty:
		return "Empty"
	case Fresh:
		return "Fresh"
	case Present:
		return "Present"
	default:
		return fmt.Sprintf("Contents(%d)", int(c))
	}
}

// Look says what a data directory contains, without validating it. Errors are ErrForeign, ErrLocked, and *ReadError.
func Look(p Paths) (Contents, error) {
	c := &checker{ctx: context.Background(), open: openFile, paths: p}
	return c.look()
}

func (c *checker) look() (Contents, error) {
	log, err := names(c.paths.WALDir())
	if err != nil {
		return 0, err
	}
	if slices.ContainsFunc(log, func(name string) bool { return strings.HasSuffix(name, raftlog.Suffix) }) {
		return Present, nil
	}
	data, err := names(c.paths.Data)
	if err != nil {
		return 0, err
	}
	if !slices.Contains(data, "member") {
		var foreign []string
		for _, name := range data {
			// File systems, storage systems and this project use names with a dot.
			if path := filepath.Join(c.paths.Data, name); !strings.HasPrefix(name, ".") && name != "lost+found" && !strings.HasPrefix(c.paths.WALDir()+"/", path+"/") {
				foreign = append(foreign, name)
			}
		}
		if len(foreign) > 0 {
			return 0, fmt.Errorf("%s (%s): %w", c.paths.Data, strings.Join(foreign, ", "), ErrForeign)
		}
		return Empty, nil
	}
	snaps, err := names(c.paths.snap())
	if err != nil {
		return 0, err
	}
	if slices.ContainsFunc(snaps, func(name string) bool { return strings.HasSuffix(name, ".snap") || strings.HasSuffix(name, ".snap.db") }) {
		return Present, nil
	}
	return c.withoutLog()
}

// firstPages is how many pages bbolt first writes to a new file. They contain no data.
const firstPages = 4

// withoutLog classifies a directory that has no WAL by looking at the database.
func (c *checker) withoutLog() (Contents, error) {
	path := c.paths.database()
	f, err := c.openIfExists(path)
	if f == nil || err != nil {
		return Empty, err
	}
	defer f.Close()
	if err := c.lockDatabase(f, path); err != nil {
		return 0, err
	}
	info, err := f.Stat()
	if err != nil {
		return 0, &ReadError{path, err}
	}
	first := int64(firstPages * os.Getpagesize())
	switch size := info.Size(); {
	case size == 0:
		return Empty, nil
	case size < first:
		return Fresh, nil
	}
	var d *backend.Facts
	b, err := openBolt(c.ctx, f, path)
	if err == nil {
		d, err = backend.Skim(b.File)
	}
	if corrupt := (*CorruptError)(nil); errors.As(err, &corrupt) {
		// A power failure before the first sync leaves zeros.
		start := make([]byte, first)
		if _, err := f.ReadAt(start, 0); err != nil {
			return 0, &ReadError{path, err}
		}
		if info.Size() == first && isZero(start) {
			return Fresh, nil
		}
		return Present, nil
	}
	switch {
	case err != nil:
		return 0, err
	case !d.Fresh():
		return Present, nil
	case b.OneMeta || b.Shorter():
		return Fresh, nil
	default:
		return Empty, nil
	}
}
