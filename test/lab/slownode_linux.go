package lab

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

// SlowNodes is like SlowDisks, but all volumes of a node share one limit, as on a cloud's small machines.
//
// The limit is set on the machine's disk, where the kernel charges a loop device's I/O to the cgroup that caused it. This works only for
// volumes of 2 GiB and more, because they use direct I/O.
func (l *Lab) SlowNodes(t testing.TB, namespace string, bytesPerSecond int64) *SlowDisks {
	t.Helper()
	disk, err := diskOf(l.Kubeconfig())
	if err != nil {
		t.Fatalf("a limit for each node needs the lab's directory on a block device: %v", err)
	}
	return l.slowDisks(t, namespace, &SlowDisks{bytesPerSecond: bytesPerSecond, disk: disk}, true)
}

// diskOf returns MAJOR:MINOR of the whole disk that stores a file, because a partition cannot be limited.
func diskOf(path string) (string, error) {
	var s unix.Stat_t
	if err := unix.Stat(path, &s); err != nil {
		return "", err
	}
	dir, err := filepath.EvalSymlinks(fmt.Sprintf("/sys/dev/block/%d:%d", unix.Major(s.Dev), unix.Minor(s.Dev)))
	if err != nil {
		return "", err
	}
	if _, err := os.Stat(dir + "/partition"); err == nil {
		dir = filepath.Dir(dir)
	}
	device, err := os.ReadFile(dir + "/dev")
	return strings.TrimSpace(string(device)), err
}

// limitOnNode moves a process into the cgroup of its node. The process may already be gone.
func (d *SlowDisks) limitOnNode(node, pid string) error {
	group := filepath.Join(d.group, node)
	set := func(file, value string) error { return os.WriteFile(filepath.Join(group, file), []byte(value), 0) }
	err := os.Mkdir(group, 0o755)
	if err == nil {
		rule := fmt.Sprintln(d.disk, d.bytesPerSecond)
		err = errors.Join(set("blkio.throttle.read_bps_device", rule), set("blkio.throttle.write_bps_device", rule))
	}
	if err != nil && !errors.Is(err, os.ErrExist) {
		return err
	}
	if err := set("cgroup.procs", pid); !errors.Is(err, unix.ESRCH) {
		return err
	}
	return nil
}

// BytesWrittenByNode returns how much the pods on each node have written under the limit of SlowNodes.
func (d *SlowDisks) BytesWrittenByNode() map[string]int64 {
	written := map[string]int64{}
	files, _ := filepath.Glob(d.group + "/*/blkio.throttle.io_service_bytes")
	for _, file := range files {
		text, _ := os.ReadFile(file)
		for line := range strings.Lines(string(text)) {
			var n int64
			if _, err := fmt.Sscanf(line, d.disk+" Write %d", &n); err == nil {
				written[filepath.Base(filepath.Dir(file))] = n
			}
		}
	}
	return written
}
