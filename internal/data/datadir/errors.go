package datadir

import (
	"errors"
	"fmt"
)

// Parts of a data directory.
const (
	// PartDatabase is member/snap/db, or a received snapshot that will replace it.
	PartDatabase = "database"
	// PartWAL is the write-ahead log.
	PartWAL = "wal"
	// PartSnapshot are the files member/snap/*.snap, which etcd up to 3.6 starts from.
	PartSnapshot = "snapshot"
)

// CorruptError proves that data is damaged. etcd cannot start with the data, or would start without entries that the member has
// acknowledged.
type CorruptError struct {
	// Part is PartDatabase, PartWAL or PartSnapshot.
	Part string
	// Path is the damaged file or directory.
	Path string
	// Detail describes the damage.
	Detail string
}

// Error says what is damaged and how.
func (e *CorruptError) Error() string {
	return fmt.Sprintf("the %s at %s is corrupt: %s", e.Part, e.Path, e.Detail)
}

// ReadError says that a file could not be read, because of a missing permission or an I/O error. It proves nothing about the data: the same read may
// succeed later or on another node.
type ReadError struct {
	// Path is the file or directory that could not be read.
	Path string
	// Err is the cause. Use errors.Is to test for fs.ErrPermission or syscall.EIO.
	Err error
}

// Error says what could not be read and why.
func (e *ReadError) Error() string { return fmt.Sprintf("reading %s: %v", e.Path, e.Err) }

// Unwrap gives errors.Is and errors.As the cause.
func (e *ReadError) Unwrap() error { return e.Err }

var (
	// ErrLocked says that etcd, or another process that may write to the data, is running.
	ErrLocked = errors.New("the data is locked by a running etcd")
	// ErrNoData says that there is no data to check: Look returns Empty or Fresh.
	ErrNoData = errors.New("there is no member's data")
	// ErrForeign means that the data directory contains only files that are not etcd's, so the path may be wrong.
	ErrForeign = errors.New("the directory has no member's data, but other files")
)
