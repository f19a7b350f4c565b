package sandbox

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const cgroupMount = "/sys/fs/cgroup"

// CgroupRoot returns the root cgroup of a lab in each hierarchy.
func CgroupRoot(id string) string { return "/etcdmember-lab-" + id }

// NodeCgroup returns the root cgroup of a node.
func NodeCgroup(id, node string) string { return CgroupRoot(id) + "/" + node }

// daemonsCgroup returns the cgroup of the control plane, the kubelets and containerd.
func daemonsCgroup(id string) string { return CgroupRoot(id) + "/daemons" }

// PodCgroup returns a pod's cgroup directory, which has a subdirectory for each container. The result is empty if the cgroup does not
// exist.
func PodCgroup(id, node, uid string) string {
	for _, hierarchy := range []string{"", "pids"} { // v2, v1
		for _, qos := range []string{"", "burstable", "besteffort"} {
			dir := filepath.Join(cgroupMount, hierarchy, NodeCgroup(id, node), "kubepods", qos, "pod"+uid)
			if _, err := os.Stat(dir); err == nil {
				return dir
			}
		}
	}
	return ""
}

// KillPods sends SIGKILL to all processes of a node's pods.
func KillPods(id, node string) error {
	root := filepath.Join(cgroupMount, NodeCgroup(id, node))
	if !isV2(cgroupMount) {
		root = filepath.Join(cgroupMount, "pids", NodeCgroup(id, node))
	}
	return filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.Name() != "cgroup.procs" {
			return nil //nolint:nilerr // The cgroup of a container disappears with its processes.
		}
		text, _ := os.ReadFile(path)
		for field := range strings.FieldsSeq(string(text)) {
			if pid, _ := strconv.Atoi(field); pid > 0 {
				_ = syscall.Kill(pid, syscall.SIGKILL) // The process may have ended.
			}
		}
		return nil
	})
}

// cgroupHierarchies are the mount points below which groups are made: one for cgroup v2, one per controller for v1.
func cgroupHierarchies() ([]string, error) {
	if _, err := os.Stat(filepath.Join(cgroupMount, "cgroup.controllers")); err == nil {
		return []string{cgroupMount}, nil
	}
	entries, err := os.ReadDir(cgroupMount)
	if err != nil {
		return nil, fmt.Errorf("listing cgroup hierarchies: %w", err)
	}
	var dirs []string
	for _, e := range entries {
		dir := filepath.Join(cgroupMount, e.Name())
		// Joint controllers have symbolic links beside them ("cpu" -> "cpu,cpuacct"); following one is enough.
		if _, err := os.Stat(filepath.Join(dir, "cgroup.procs")); err == nil && e.Type()&fs.ModeSymlink == 0 {
			dirs = append(dirs, dir)
		}
	}
	if len(dirs) == 0 {
		return nil, fmt.Errorf("%s holds no cgroup hierarchy: mount cgroup v2 there", cgroupMount)
	}
	return dirs, nil
}

// makeCgroups creates the daemons' cgroup and the root cgroup of each kubelet.
func makeCgroups(id string, nodes []string) error {
	hierarchies, err := cgroupHierarchies()
	if err != nil {
		return err
	}
	for _, h := range hierarchies {
		groups := []string{CgroupRoot(id), daemonsCgroup(id)}
		for _, n := range nodes {
			groups = append(groups, NodeCgroup(id, n))
		}
		for _, g := range groups {
			dir := filepath.Join(h, g)
			if err := os.Mkdir(dir, 0o755); err != nil && !errors.Is(err, os.ErrExist) {
				return fmt.Errorf("making a cgroup: %w", err)
			}
			if err := inheritCPUs(dir); err != nil {
				return err
			}
			if err := enableControllers(filepath.Dir(dir)); err != nil {
				return err
			}
			if g == CgroupRoot(id) {
				prefer(dir, 8) // an etcd leader that is starved for a second loses leadership
			}
		}
	}
	return nil
}

// AddNodeCgroup creates the cgroup for an additional kubelet. Call remove after all processes in the cgroup have exited.
func AddNodeCgroup(id, node string) (remove func() error, err error) {
	return func() error { return removeGroup(NodeCgroup(id, node)) }, makeCgroups(id, []string{node})
}

// prefer sets a cgroup's CPU weight to a multiple of the default. It returns false if the hierarchy has no CPU controller or the write
// fails. The lab still works in that case.
func prefer(dir string, times int) bool {
	for file, weight := range map[string]int{"cpu.shares": 1024, "cpu.weight": 100} {
		if _, err := os.Stat(filepath.Join(dir, file)); err == nil {
			return os.WriteFile(filepath.Join(dir, file), []byte(strconv.Itoa(times*weight)), 0o644) == nil
		}
	}
	return false
}

// PrecedePods gives this process and its children more CPU weight than the pods, whose load would make the API server time out. With an
// even higher weight, container starts would starve the running members on a slow machine.
func PrecedePods(id string) {
	hierarchies, _ := cgroupHierarchies() // makeCgroups has read them
	for _, h := range hierarchies {
		if dir := filepath.Join(h, daemonsCgroup(id)); prefer(dir, 2) {
			_ = os.WriteFile(filepath.Join(dir, "cgroup.procs"), []byte("0"), 0o644) // 0 means the calling process
		}
	}
}

// inheritCPUs copies the parent's CPUs and memory nodes. A new v1 cpuset cgroup has none, and so accepts no processes.
func inheritCPUs(dir string) error {
	for _, f := range []string{"cpuset.cpus", "cpuset.mems"} {
		own, err := os.ReadFile(filepath.Join(dir, f))
		if err != nil || strings.TrimSpace(string(own)) != "" || isV2(dir) {
			continue
		}
		parents, err := os.ReadFile(filepath.Join(filepath.Dir(dir), f))
		if err != nil {
			return fmt.Errorf("reading the parent's CPUs: %w", err)
		}
		if err := os.WriteFile(filepath.Join(dir, f), parents, 0o644); err != nil {
			return fmt.Errorf("giving a cgroup its CPUs: %w", err)
		}
	}
	return nil
}

// enableControllers enables all available controllers for the children of a v2 cgroup. Failures are ignored, because the kubelet reports
// missing controllers.
func enableControllers(dir string) error {
	available, err := os.ReadFile(filepath.Join(dir, "cgroup.controllers"))
	if err != nil {
		return nil // v1
	}
	for c := range strings.FieldsSeq(string(available)) {
		_ = os.WriteFile(filepath.Join(dir, "cgroup.subtree_control"), []byte("+"+c), 0o644)
	}
	return nil
}

func isV2(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "cgroup.controllers"))
	return err == nil
}

// removeCgroups removes the lab's cgroups. Removal is retried, because killed processes take a moment to leave.
func removeCgroups(id string) error { return removeGroup(CgroupRoot(id)) }

func removeGroup(group string) error {
	hierarchies, err := cgroupHierarchies()
	if err != nil {
		return err
	}
	var failed error
	for range 50 {
		failed = nil
		for _, h := range hierarchies {
			failed = errors.Join(failed, removeTree(filepath.Join(h, group)))
		}
		if failed == nil {
			return nil
		}
		time.Sleep(100 * time.Millisecond)
	}
	return fmt.Errorf("removing the lab's cgroups: %w", failed)
}

// removeTree removes a cgroup and all descendants, deepest first. The kernel removes the files.
func removeTree(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	var failed error
	for _, e := range entries {
		if e.IsDir() {
			failed = errors.Join(failed, removeTree(filepath.Join(dir, e.Name())))
		}
	}
	if err := syscall.Rmdir(dir); err != nil && !errors.Is(err, syscall.ENOENT) {
		failed = errors.Join(failed, &fs.PathError{Op: "rmdir", Path: dir, Err: err})
	}
	return failed
}
