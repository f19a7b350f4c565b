package volumecopy

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"
)

// punchHole reports whether the range has become a hole. Not every file system can do that.
func punchHole(f *os.File, offset, length int64) bool {
	return unix.Fallocate(int(f.Fd()), unix.FALLOC_FL_PUNCH_HOLE|unix.FALLOC_FL_KEEP_SIZE, offset, length) == nil
}

// noReadAhead prevents the kernel from queuing megabytes of reads before etcd's next sync. The call is only advice, so errors are ignored.
func noReadAhead(f *os.File) { _ = unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_RANDOM) }

// readFromDisks is how many bytes this process has read that were not in the kernel's cache. It stays 0 if the kernel does not count them.
func readFromDisks() int64 {
	var usage unix.Rusage
	_ = unix.Getrusage(unix.RUSAGE_SELF, &usage) // it fails only for invalid arguments
	return int64(usage.Inblock) * 512
}

// uncached reads whole blocks of a synced file from the disk. The blocks stay in the page cache, because etcd reads the whole database at
// startup.
type uncached struct{ *os.File }

func (f uncached) ReadAt(data []byte, offset int64) (int, error) {
	if direct, err := unix.Open(f.Name(), unix.O_RDONLY|unix.O_DIRECT|unix.O_NOFOLLOW|unix.O_CLOEXEC, 0); err == nil {
		n, err := unix.Pread(direct, data, offset)
		_ = unix.Close(direct) // The file was only read.
		if err == nil && n == len(data) {
			return n, nil
		}
		if errors.Is(err, unix.EIO) {
			return 0, &os.PathError{Op: "read", Path: f.Name(), Err: err}
		}
	}
	// For the end of the file, and for file systems without direct I/O.
	_ = unix.Fadvise(int(f.Fd()), offset, int64(len(data)), unix.FADV_DONTNEED)
	return f.File.ReadAt(data, offset)
}
