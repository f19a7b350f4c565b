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

	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
)

const (
	databaseName = "db"
	// lockTimeout is how long to wait for a restarting etcd to lock its database.
	lockTimeout = 30 * time.Second
)

// lockDatabase takes a shared lock, or returns ErrInUse. A running etcd has an exclusive lock, and a starting etcd waits for that lock.
func lockDatabase(path string) (*os.File, error) {
	db, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	if err = unix.Flock(int(db.Fd()), unix.LOCK_SH|unix.LOCK_NB); err == nil {
		return db, nil
	}
	_ = db.Close() // The file was not written.
	if errors.Is(err, unix.EWOULDBLOCK) {
		return nil, fmt.Errorf("%w: an etcd has locked %s", ErrInUse, path)
	}
	return nil, fmt.Errorf("finding out whether an etcd has locked %s: %w", path, err)
}

// DatabaseInUse reports whether a running etcd has locked a database below one of the roots. Read errors are returned only if no locked
// database is found. Each lock that the check acquires is released immediately.
func DatabaseInUse(roots ...string) (bool, error) {
	path, err := FindDatabaseInUse(roots...)
	return path != "", err
}

// FindDatabaseInUse is like DatabaseInUse, but returns the path of the database, or an empty string.
func FindDatabaseInUse(roots ...string) (found string, unread error) {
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
			found = path
			return err
		}
		if isRoot := e == nil; isRoot || !isVanished(err) {
			unread = cmp.Or(unread, err)
		}
		return nil
	}
	for _, root := range roots {
		if errors.Is(filepath.WalkDir(root, probe), ErrInUse) {
			return found, nil
		}
	}
	return "", unread
}

// CheckDatabase fails unless a source has a database. Nothing more can be checked while the member's etcd is not running.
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

// waitUntilDatabaseVanishes watches the sources until the last pass is requested, so that a member whose files are deleted meanwhile is not stopped.
// One listing may miss a database that a defragmentation is just replacing.
func (c *Copier) waitUntilDatabaseVanishes(ctx context.Context, request func() string) bool {
	for missed := false; sleep.For(ctx, retryInterval) && request() == ""; {
		missing := errors.Is(c.CheckDatabase(), errNoData)
		if missing && missed {
			return true
		}
		missed = missing
	}
	return false
}

// CheckInUse fails unless etcd is using a database in a source, because an unused database may be left over from earlier settings. A
// request for the last pass ends the check. Such a request means that this copier has restarted, and that the member was stopped after an
// earlier check had passed.
func (c *Copier) CheckInUse(ctx context.Context, request func() string) error {
	var roots []string
	for _, v := range c.volumes {
		roots = append(roots, v.Source)
	}
	for began := time.Now(); request() == ""; {
		if inUse, err := DatabaseInUse(roots...); inUse || err != nil {
			return err
		}
		if time.Since(began) >= lockTimeout {
			return fmt.Errorf("%w. The volumes contain a database file, but no etcd has locked that file within %s. "+
				"If the member was down, run the command again. If pods cannot see each other's locks on this storage, annotate the StatefulSet with "+
				"etcdmember.github.io/etcd-flags=--data-dir=DIR", errNoData, lockTimeout)
		}
		if !sleep.For(ctx, retryInterval) {
			return ctx.Err()
		}
	}
	return nil
}
