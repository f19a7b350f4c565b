//go:build linux || darwin

package disk

import (
	"io/fs"

	"golang.org/x/sys/unix"
)

// FreeSpace returns the number of bytes that an unprivileged process can still write to the file system of a directory. A file system that reports
// no size, as some FUSE drivers do, counts as unlimited.
func FreeSpace(dir string) (int64, error) {
	var s unix.Statfs_t
	if err := unix.Statfs(dir, &s); err != nil {
		return 0, &fs.PathError{Op: "statfs", Path: dir, Err: err}
	}
	if s.Blocks == 0 {
		return mostFreeSpace, nil
	}
	return int64(min(float64(s.Bavail)*float64(s.Bsize), mostFreeSpace)), nil
}

// mostFreeSpace prevents an overflow. Some file systems without a limit, such as Amazon EFS, report 8 EiB or more.
const mostFreeSpace = 1 << 60
