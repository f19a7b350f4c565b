package volumecopy

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sys/unix"

	"github.com/etcdmember/kubectl-etcdmember/internal/sleep"
)

const (
	databaseName = "db"
	// lockedWithin lets an etcd that is just restarting open its database.
	lockedWithin = 30 * time.Second
)

// lockDatabase takes a shared lock, or returns ErrInUse. etcd has an exclusive one while it runs, and waits for it when it starts.
func lockDatabase(path string) (*os.File, error) {
	db, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	if err = unix.Flock(int(db.Fd()), unix.LOCK_SH|unix.LOCK_NB); err == nil {
		return db, nil
	}
	_ = db.Close() // it was not written
	if errors.Is(err, unix.EWOULDBLOCK) {
		return nil, fmt.Errorf("%w: an etcd has locked %s", ErrInUse, path)
	}
	return nil, fmt.Errorf("finding out whether an etcd has locked %s: %w", path, err)
}

// DatabaseInUse reports whether a running etcd has locked a database below one of the roots. What can't be read is an error only if none is found.
// A lock that it gets is released at once.
func DatabaseInUse(roots ...string) (bool, error) {
	var unread error
	probe := func(path string, e fs.DirEntry, err error) error {
		if err == nil && e.IsDir() && e.Name() == "lost+found" {
			return fs.SkipDir
		}
		if err == nil && e.Type().IsRegular() && e.Name() == databaseName {
			var db *os.File
			if db, err = lockDatabase(path); err == nil {
				err = db.Close()
			}
		}
		if errors.Is(err, ErrInUse) {
			return err
		}
		if isRoot := e == nil; isRoot || !vanished(err) {
			unread = cmp.Or(unread, err)
		}
		return nil
	}
	for _, root := range roots {
		if errors.Is(filepath.WalkDir(root, probe), ErrInUse) {
			return true, nil
		}
	}
	return false, unread
}

// CheckDatabase fails unless a source has a database. That is all that can be known of a member whose etcd does not run.
func (c *Copier) CheckDatabase() error {
	sources, err := c.listSources()
	if err != nil {
		return err
	}
	for _, source := range sources {
		for name, e := range source {
			if e.isDatabase(name) {
				return nil
			}
		}
	}
	return errNoData
}

// databaseVanishes watches the sources until the last pass is requested, so that a member whose files are deleted meanwhile is not stopped.
// One listing may miss a database that a defragmentation is just replacing.
func (c *Copier) databaseVanishes(ctx context.Context, request func() string) bool {
	for missed := false; sleep.For(ctx, retryInterval) && request() == ""; {
		missing := errors.Is(c.CheckDatabase(), errNoData)
		if missing && missed {
			return true
		}
		missed = missing
	}
	return false
}

// CheckInUse fails unless etcd uses a database in a source: any other may be left over from earlier settings. A request for the last pass ends the
// check, because then this copier has restarted, and the member was stopped after it had passed.
func (c *Copier) CheckInUse(ctx context.Context, request func() string) error {
	var roots []string
	for _, v := range c.volumes {
		roots = append(roots, v.Source)
	}
	for began := time.Now(); request() == ""; {
		if inUse, err := DatabaseInUse(roots...); inUse || err != nil {
			return err
		}
		if time.Since(began) >= lockedWithin {
			return fmt.Errorf("%w. They have a database, but no etcd has locked it within %s: if the member was down, run the command again; "+
				"if pods can't see each other's locks there, annotate the StatefulSet with etcdmember.github.io/etcd-flags=--data-dir=DIR", errNoData, lockedWithin)
		}
		if !sleep.For(ctx, retryInterval) {
			return ctx.Err()
		}
	}
	return nil
}
