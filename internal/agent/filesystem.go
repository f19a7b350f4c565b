package agent

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// fileSystemTimeout limits each call, because a file system that has lost its storage can hang forever.
const fileSystemTimeout = 2 * time.Second

// errHangs means that this call timed out, or that an earlier call is still blocked.
var errHangs = errors.New("the file system does not respond")

// fileSystemReader reads the state of one directory's file system. A blocked call is left running in the background, and no new call starts
// until that call returns.
type fileSystemReader struct {
	dir     string
	pending atomic.Bool
}

// read returns the current state.
func (r *fileSystemReader) read() (*fileSystem, error) {
	if !r.pending.CompareAndSwap(false, true) {
		return nil, fmt.Errorf("reading the file system of %s: %w", r.dir, errHangs)
	}
	type answer struct {
		fs  *fileSystem
		err error
	}
	answers := make(chan answer, 1)
	go func() {
		defer r.pending.Store(false)
		fs, err := statFileSystem(r.dir)
		answers <- answer{fs, err}
	}()
	select {
	case a := <-answers:
		return a.fs, a.err
	case <-time.After(fileSystemTimeout):
		return nil, fmt.Errorf("reading the file system of %s: %w", r.dir, errHangs)
	}
}

// readOnlyFlag is ST_RDONLY, which macOS calls MNT_RDONLY.
const readOnlyFlag = 1

func statFileSystem(dir string) (*fileSystem, error) {
	var s unix.Statfs_t
	if err := unix.Statfs(dir, &s); err != nil {
		return nil, fmt.Errorf("reading the file system of %s: %w", dir, err)
	}
	size := int64(s.Bsize)
	fs := &fileSystem{capacity: int64(s.Blocks) * size, available: int64(s.Bavail) * size}
	mounts, err := os.Open("/proc/self/mountinfo")
	if err != nil {
		fs.readOnly = s.Flags&readOnlyFlag != 0
		return fs, nil
	}
	defer mounts.Close()
	readOnly, found := superReadOnly(mounts, dir)
	if !found {
		readOnly = s.Flags&readOnlyFlag != 0
	}
	fs.readOnly = readOnly
	return fs, nil
}

// superReadOnly reports whether the directory's file system itself is read-only. ST_RDONLY does not show that. The flag is also set for a
// read-only mount, which is recommended for the agent. The flag is not set for a file system that has shut down after an error, which newer
// kernels mark as emergency_ro. Lines of mountinfo look like this (proc_pid_mountinfo(5)):
//
//	36 35 98:0 /root /mount/point rw,noatime master:1 - ext4 /dev/sda1 rw,errors=remount-ro
func superReadOnly(mountinfo io.Reader, dir string) (readOnly, found bool) {
	deepest := -1
	lines := bufio.NewScanner(mountinfo)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		before, after, ok := strings.Cut(lines.Text(), " - ")
		fields, super := strings.Fields(before), strings.Fields(after)
		if !ok || len(fields) < 6 || len(super) < 3 {
			continue
		}
		// Later mounts of the same place cover earlier ones.
		point := unescapeMount(fields[4])
		if !contains(point, dir) || len(point) < deepest {
			continue
		}
		deepest, found, readOnly = len(point), true, false
		for option := range strings.SplitSeq(super[2], ",") {
			readOnly = readOnly || option == "ro" || option == "emergency_ro" || option == "shutdown"
		}
	}
	return readOnly, found
}

// unescapeMount undoes the kernel's octal escapes.
var unescapeMount = strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`).Replace
