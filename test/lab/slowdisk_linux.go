package lab

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/layout"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/sandbox"
)

// loopMajor is the major number of the loop devices behind the lab's volumes.
const loopMajor = 7

// SlowDisks throttles the volumes of a namespace's pods. A cgroup v1 limit does not apply to child cgroups, so all processes are moved into
// one blkio cgroup and share the limit.
type SlowDisks struct {
	root, group    string
	bytesPerSecond int64
	// disk is the device that stores all volumes. If disk is empty, each volume has its own limit. Otherwise, each node has a child cgroup.
	disk string
}

// SlowDisks limits reads and, separately, writes of each volume until the test ends. A rate of 0 sets no limit. If cache is false, the
// pods' open files are dropped from the page cache four times per second, as under memory pressure. See also PageOut.
func (l *Lab) SlowDisks(t testing.TB, namespace string, bytesPerSecond int64, cache bool) *SlowDisks {
	t.Helper()
	return l.slowDisks(t, namespace, &SlowDisks{bytesPerSecond: bytesPerSecond}, cache)
}

func (l *Lab) slowDisks(t testing.TB, namespace string, d *SlowDisks, cache bool) *SlowDisks {
	t.Helper()
	if l.IsOwn() {
		t.Fatal(errOwn)
	}
	where, err := layout.Default()
	if err != nil {
		t.Fatal(err)
	}
	d.root = "/sys/fs/cgroup/blkio" + sandbox.CgroupRoot(where.ID())
	d.group = filepath.Join(d.root, "slow-"+namespace)
	// The cgroup is removed when the lab stops.
	if err := os.Mkdir(d.group, 0o755); err != nil && !errors.Is(err, os.ErrExist) {
		t.Fatalf("slow disks need the blkio controller of cgroup v1: %v", err)
	}
	ctx := t.Context()
	pods, err := l.client.CoreV1().Pods(namespace).Watch(ctx, metav1.ListOptions{TimeoutSeconds: new(int64(24 * 3600))})
	if err != nil {
		t.Fatal(err)
	}
	var background sync.WaitGroup
	t.Cleanup(background.Wait)
	background.Go(func() {
		if err := d.follow(ctx, pods); ctx.Err() == nil {
			t.Errorf("limiting the disks of namespace %s: %v", namespace, err)
		}
	})
	background.Go(func() {
		for ; !cache && ctx.Err() == nil; time.Sleep(250 * time.Millisecond) {
			d.DropOpenFiles()
		}
	})
	return d
}

// follow throttles each new process before etcd can open the database.
func (d *SlowDisks) follow(ctx context.Context, pods watch.Interface) error {
	defer pods.Stop()
	type podGroups struct{ node, pattern string }
	groups := map[types.UID]podGroups{}
	for tick := time.Tick(20 * time.Millisecond); ctx.Err() == nil; {
		select {
		case event := <-pods.ResultChan():
			pod, ok := event.Object.(*corev1.Pod)
			if !ok {
				return errors.New("the watch of its pods has ended")
			}
			class := strings.TrimPrefix(strings.ToLower(string(pod.Status.QOSClass)), "guaranteed")
			node := pod.Spec.NodeName
			groups[pod.UID] = podGroups{node, filepath.Join(d.root, node, "kubepods", class, "pod"+string(pod.UID), "*")}
			if event.Type == watch.Deleted {
				delete(groups, pod.UID)
			}
		case <-tick:
			for _, pod := range groups {
				for _, pid := range words(pod.pattern + "/cgroup.procs") {
					if err := d.limit(pod.node, pid); err != nil {
						return err
					}
				}
			}
		}
	}
	return ctx.Err()
}

// limit moves a process into the cgroup, and sets a limit for each mounted loop device. The process or the device may already be gone.
func (d *SlowDisks) limit(node, pid string) (failed error) {
	if d.disk != "" {
		return d.limitOnNode(node, pid)
	}
	set := func(file, value string) {
		if err := os.WriteFile(filepath.Join(d.group, file), []byte(value), 0); !errors.Is(err, unix.ESRCH) && !errors.Is(err, unix.ENODEV) {
			failed = errors.Join(failed, err)
		}
	}
	limited, _ := os.ReadFile(d.group + "/blkio.throttle.write_bps_device")
	for _, device := range words("/proc/" + pid + "/mountinfo") {
		rule := fmt.Sprintln(device, d.bytesPerSecond)
		if strings.HasPrefix(device, fmt.Sprint(loopMajor, ":")) && !strings.Contains(string(limited), rule) {
			set("blkio.throttle.read_bps_device", rule)
			set("blkio.throttle.write_bps_device", rule)
			limited = append(limited, rule...)
		}
	}
	set("cgroup.procs", pid)
	return failed
}

// DropOpenFiles drops the files that the pods have open from the kernel's cache, except for the pages that are mapped.
func (d *SlowDisks) DropOpenFiles() {
	for _, pid := range d.processes() {
		open, _ := filepath.Glob("/proc/" + pid + "/fd/*")
		for _, path := range open {
			var s unix.Stat_t
			if unix.Stat(path, &s) != nil || unix.Major(s.Dev) != loopMajor {
				continue
			}
			if f, err := os.Open(path); err == nil {
				_ = unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED) // BytesRead shows the effect
				_ = f.Close()
			}
		}
	}
}

// PageOut drops the mapped pages of the members' databases from the page cache.
func (d *SlowDisks) PageOut(t testing.TB) {
	t.Helper()
	if err := d.PageOutMember(""); err != nil {
		t.Fatal(err)
	}
}

// PageOutMember is PageOut for the member with that --name, or for all members if the name is empty.
func (d *SlowDisks) PageOutMember(name string) error {
	for _, word := range d.processes() {
		command, _ := os.ReadFile("/proc/" + word + "/cmdline")
		if name != "" && !strings.Contains(string(command), "\x00--name="+name+"\x00") {
			continue
		}
		pid, _ := strconv.Atoi(word)
		maps, _ := os.ReadFile("/proc/" + word + "/maps")
		for line := range strings.Lines(string(maps)) {
			var from, to uintptr
			if _, err := fmt.Sscanf(line, "%x-%x", &from, &to); err != nil || !strings.HasSuffix(line, "/snap/db\n") {
				continue
			}
			// ESRCH means that the process has ended, and ENOMEM that the process has unmapped the database.
			if err := pageOut(pid, from, to); err != nil && !errors.Is(err, unix.ESRCH) && !errors.Is(err, unix.ENOMEM) {
				return fmt.Errorf("paging out the database of process %d: %w", pid, err)
			}
		}
	}
	return nil
}

func pageOut(pid int, from, to uintptr) error {
	process, err := unix.PidfdOpen(pid, 0)
	if err != nil {
		return err
	}
	defer unix.Close(process)
	// Each call locks the address space of the process, so large steps would pause a member that serves clients.
	const step = 16 << 20
	for ; from < to; from += step {
		vector := [2]uintptr{from, min(step, to-from)}
		if _, _, errno := unix.Syscall6(unix.SYS_PROCESS_MADVISE, uintptr(process), uintptr(unsafe.Pointer(&vector)), 1, unix.MADV_PAGEOUT, 0, 0); errno != 0 {
			return errno
		}
	}
	return nil
}

// BytesRead is how much the pods have read from their volumes under the limit.
func (d *SlowDisks) BytesRead() (total int64) {
	text, _ := os.ReadFile(d.group + "/blkio.throttle.io_service_bytes")
	for line := range strings.Lines(string(text)) {
		var major, minor, n int64
		if _, err := fmt.Sscanf(line, "%d:%d Read %d", &major, &minor, &n); err == nil && major == loopMajor {
			total += n
		}
	}
	return total
}

// processes returns the IDs of all limited processes.
func (d *SlowDisks) processes() []string {
	return append(words(d.group+"/cgroup.procs"), words(d.group+"/*/cgroup.procs")...)
}

// words returns the words of all matching files. Errors are ignored, because process and cgroup files can disappear at any time.
func words(pattern string) (all []string) {
	files, _ := filepath.Glob(pattern)
	for _, file := range files {
		text, _ := os.ReadFile(file)
		all = append(all, strings.Fields(string(text))...)
	}
	return all
}
