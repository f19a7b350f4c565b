package backend

import (
	"errors"
	"fmt"
	"time"

	"go.etcd.io/bbolt"
)

// Mode says how a database is opened.
type Mode int

// These are the modes. Use Unsynced only for a copy that the caller syncs after the last write.
const (
	ReadOnly Mode = iota
	Synced
	Unsynced
)

// Open opens a database with bbolt. Check the pages first, because bbolt trusts them. Open returns bbolt's ErrTimeout if etcd is using the
// file.
func Open(file string, mode Mode) (*bbolt.DB, error) {
	return bbolt.Open(file, 0o600, &bbolt.Options{
		ReadOnly: mode == ReadOnly, Timeout: time.Second, NoFreelistSync: true, NoSync: mode == Unsynced, NoGrowSync: mode == Unsynced,
	})
}

// View opens a database for one read transaction.
func View(file string, read func(*bbolt.Tx) error) error {
	db, err := Open(file, ReadOnly)
	if err == nil {
		err = errors.Join(db.View(read), db.Close())
	}
	if err != nil {
		return fmt.Errorf("reading %s: %w", file, err)
	}
	return nil
}

// Update opens a database for one write transaction.
func Update(file string, mode Mode, change func(*bbolt.Tx) error) error {
	db, err := Open(file, mode)
	if err == nil {
		err = errors.Join(db.Update(change), db.Close())
	}
	if err != nil {
		return fmt.Errorf("changing %s: %w", file, err)
	}
	return nil
}
