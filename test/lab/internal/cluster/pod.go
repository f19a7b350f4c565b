package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/sandbox"
)

// pod holds the details of a pod that fault injection needs.
type pod struct {
	name   string
	node   string
	cgroup string
	ip     string
	// claims maps volume names to PVC names.
	claims map[string]string
	ns     string
}

func (m *Manager) findPod(ctx context.Context, namespace, name string) (pod, error) {
	found, err := m.client.CoreV1().Pods(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return pod{}, fmt.Errorf("looking for pod %s/%s: %w", namespace, name, err)
	}
	p := pod{name: name, ns: namespace, node: found.Spec.NodeName, ip: found.Status.PodIP, claims: map[string]string{}}
	p.cgroup = sandbox.PodCgroup(m.c.Layout.ID(), p.node, string(found.UID))
	for _, v := range found.Spec.Volumes {
		if v.PersistentVolumeClaim != nil {
			p.claims[v.Name] = v.PersistentVolumeClaim.ClaimName
		}
	}
	return p, nil
}

// process is a process in a pod. The start time detects a reused PID.
type process struct {
	pid     int
	started string
	// container is the cgroup name, which is the container ID.
	container string
}

// processesOf returns the processes of a container, optionally filtered by program file name. It returns an error if there is no such
// process.
func (p pod) processesOf(container string, programs ...string) ([]process, error) {
	found, err := p.running(container, programs)
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		what := "process"
		if len(programs) > 0 {
			what += " of " + strings.Join(programs, ", ")
		}
		return nil, fmt.Errorf("container %q of pod %s/%s has no %s", container, p.ns, p.name, what)
	}
	return found, nil
}

// running is like processesOf, but allows an empty result. It reads the runtime's state, because the container IDs in the pod status lag
// after a restart.
func (p pod) running(container string, programs []string) ([]process, error) {
	var found []process
	for _, candidate := range p.processes() {
		name, err := p.containerName(candidate.container)
		if err != nil {
			return nil, err
		}
		if name != container {
			continue
		}
		program := programOf(candidate.pid)
		if program == "" || len(programs) > 0 && !slices.Contains(programs, program) {
			continue
		}
		found = append(found, candidate)
	}
	return found, nil
}

// containerName returns the name of the container with this ID. The name is empty for a deleted container and for the pause container.
func (p pod) containerName(id string) (string, error) {
	text, err := os.ReadFile(filepath.Join("/run", p.node, "io.containerd.runtime.v2.task/k8s.io", id, "config.json"))
	if errors.Is(err, os.ErrNotExist) {
		return "", nil
	}
	var config struct {
		Annotations map[string]string `json:"annotations"`
	}
	if err == nil {
		err = json.Unmarshal(text, &config)
	}
	if err != nil {
		return "", fmt.Errorf("reading the configuration of container %s: %w", id, err)
	}
	return config.Annotations["io.kubernetes.cri.container-name"], nil
}

// programOf returns the file name of the program that a process runs. The name is empty if the process has exited, or if runc has not yet
// executed the container's program.
func programOf(pid int) string {
	name, err := os.ReadFile(fmt.Sprintf("/proc/%d/comm", pid))
	if err != nil || strings.HasPrefix(string(name), "runc:") {
		return ""
	}
	path, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", pid))
	if err != nil {
		return ""
	}
	return filepath.Base(strings.TrimSuffix(path, " (deleted)"))
}

// processes lists the processes of all containers. Do not scan all of /proc here, because crash calls this function 50 times per second.
func (p pod) processes() (found []process) {
	containers, _ := os.ReadDir(p.cgroup) // a deleted pod or container has no processes
	for _, c := range containers {
		if !c.IsDir() {
			continue
		}
		text, _ := os.ReadFile(filepath.Join(p.cgroup, c.Name(), "cgroup.procs"))
		for field := range strings.FieldsSeq(string(text)) {
			pid, _ := strconv.Atoi(field)
			if started := startTime(pid); started != "" {
				found = append(found, process{pid: pid, started: started, container: c.Name()})
			}
		}
	}
	slices.SortFunc(found, func(a, b process) int { return a.pid - b.pid })
	return found
}

// startTime returns field 22 of /proc/PID/stat. Field 2, the name in parentheses, may contain any character.
func startTime(pid int) string {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return ""
	}
	rest := string(text[strings.LastIndexByte(string(text), ')')+1:])
	fields := strings.Fields(rest)
	if len(fields) < 20 {
		return ""
	}
	return fields[19]
}

// signalAll signals the processes, and skips any PID that was reused.
func signalAll(processes []process, signal syscall.Signal) error {
	var failed error
	for _, p := range processes {
		if startTime(p.pid) != p.started {
			continue
		}
		if err := syscall.Kill(p.pid, signal); err != nil && !errors.Is(err, syscall.ESRCH) {
			failed = errors.Join(failed, fmt.Errorf("sending %s to process %d: %w", signal, p.pid, err))
		}
	}
	return failed
}

// drop drops packets inside the pod's network namespace, without affecting the node or other pods. Each rule is a chain name followed by
// match arguments.
func (p pod) drop(ctx context.Context, rules [][]string) (undo func(context.Context) error, err error) {
	processes := p.processes()
	if len(processes) == 0 {
		return nil, fmt.Errorf("pod %s/%s has no process whose network could be cut", p.ns, p.name)
	}
	// Keep the namespace open, so that healing works even after the processes have changed.
	namespace, err := os.Open(fmt.Sprintf("/proc/%d/ns/net", processes[0].pid))
	if err != nil {
		return nil, fmt.Errorf("opening the network of pod %s/%s: %w", p.ns, p.name, err)
	}
	path := fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), namespace.Fd())
	iptables := func(ctx context.Context, action string, rule []string) error {
		var failed error
		for _, tool := range []string{"iptables", "ip6tables"} {
			if tool == "ip6tables" && slices.ContainsFunc(rule, func(s string) bool { return s == "-s" || s == "-d" }) {
				continue // pods have only IPv4 addresses; other rules also cover IPv6 loopback
			}
			args := append([]string{"--net=" + path, tool, "-w", action, rule[0]}, rule[1:]...)
			failed = errors.Join(failed, run(ctx, "nsenter", append(args, "-j", "DROP")...))
		}
		return failed
	}
	var done [][]string
	undo = func(ctx context.Context) error {
		defer namespace.Close()
		var failed error
		for _, rule := range done {
			failed = errors.Join(failed, iptables(ctx, "-D", rule))
		}
		return failed
	}
	for _, rule := range rules {
		if err := iptables(ctx, "-I", rule); err != nil {
			return nil, errors.Join(fmt.Errorf("cutting the network of pod %s/%s: %w", p.ns, p.name, err), undo(ctx))
		}
		done = append(done, rule)
	}
	return undo, nil
}
