package lab_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// scene is a fault, and what it does to a cluster, which is well before.
type scene struct {
	name string
	play func(*testing.T, *lab.Lab, *lab.Etcd)
}

// TestFaults does one thing after the other to a cluster. The last ones leave a member that does not come back.
func TestFaults(t *testing.T) {
	t.Parallel()
	for story, scenes := range map[string][]scene{
		"processes and volumes": {{"Kill", testKill}, {"Freeze", testFreeze}, {"Crash", testCrash}, {"FillVolume", testFillVolume}, {"MakeReadOnly", testMakeReadOnly}},
		"network and data": {{"BlackHole", testBlackHole}, {"Partition", testPartition}, {"PartitionOfAPair", testPartitionOfAPair},
			{"CorruptValue", testCorruptValue}, {"CorruptClaim", testCorruptClaim}, {"LoseClaim", testLoseClaim}},
	} {
		t.Run(story, func(t *testing.T) {
			t.Parallel()
			l := lab.Get(t)
			e := l.StartEtcd(t, l.Namespace(t), lab.EtcdOptions{Size: "192Mi"})
			for _, s := range scenes {
				t.Run(s.name, func(t *testing.T) { s.play(t, l, e) })
			}
		})
	}
}

// A killed container is restarted, and its member joins again.
func testKill(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	l.Kill(t, e.Namespace, e.Pod(1), lab.EtcdContainer, syscall.SIGKILL)
	eventually(t, settled, "the container restarts", func() error {
		p := e.GetPod(t, e.Pod(1))
		if s := p.Status.ContainerStatuses[0]; s.RestartCount != 1 || !s.Ready {
			return fmt.Errorf("%d restarts, ready %v", s.RestartCount, s.Ready)
		}
		return nil
	})
	if s := e.GetPod(t, e.Pod(1)).Status.ContainerStatuses[0].LastTerminationState.Terminated; s == nil || s.ExitCode != 137 {
		t.Errorf("the container ended with %+v, want exit code 137", s)
	}
	e.WaitReady(t)
}

// Of a container's processes, those of one program can be killed: the others live on.
func TestKillProgram(t *testing.T) {
	t.Parallel()
	l := lab.Get(t)
	e := l.StartEtcd(t, l.Namespace(t), lab.EtcdOptions{Replicas: 1})
	ended := make(chan error, 1)
	go func() {
		_, err := l.TryKubectl(t.Context(), "exec", "-n", e.Namespace, e.Pod(0), "-c", lab.EtcdContainer, "--", "etcdctl", "watch", "k")
		ended <- err
	}()
	// The watch lasts until it is killed, but takes a moment to begin.
	command := []string{"fault", "kill", e.Namespace + "/" + e.Pod(0), lab.EtcdContainer, "--process=etcdctl"}
	eventually(t, settled, "a process of etcdctl is killed", func() error {
		out, err := exec.CommandContext(t.Context(), lab.LabCommand(l), command...).CombinedOutput()
		if err != nil && !strings.Contains(string(out), `container "etcd" of pod `+e.Namespace+"/"+e.Pod(0)+" has no process of etcdctl") {
			t.Fatalf("%s: %v", out, err)
		}
		return err
	})
	if err := <-ended; err == nil || !strings.Contains(err.Error(), "exit code 137") {
		t.Errorf("the watch ended with %v, want exit code 137", err)
	}
	if n := e.GetPod(t, e.Pod(0)).Status.ContainerStatuses[0].RestartCount; n != 0 {
		t.Errorf("etcd was restarted %d times", n)
	}
	l.Kill(t, e.Namespace, e.Pod(0), lab.EtcdContainer, syscall.SIGKILL, lab.EtcdProgram)
	eventually(t, settled, "the container restarts", func() error {
		if s := e.GetPod(t, e.Pod(0)).Status.ContainerStatuses[0]; s.RestartCount != 1 || !s.Ready {
			return fmt.Errorf("%d restarts, ready %v", s.RestartCount, s.Ready)
		}
		return nil
	})
}

// What crashes is started again and again, without having to wait longer each time, and never serves until it is healed.
func testCrash(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	pod := e.Pod(1)
	before := e.GetPod(t, pod).Status.ContainerStatuses[0].RestartCount
	fault := l.Crash(t, e.Namespace, pod, lab.EtcdContainer)
	// With a kubelet's usual back-off the sixth restart comes after five minutes.
	eventually(t, settled, "it is restarted for the sixth time", func() error {
		if s := e.GetPod(t, pod).Status.ContainerStatuses[0]; s.RestartCount < before+6 {
			return fmt.Errorf("%d restarts", s.RestartCount)
		}
		return put(t, e, "k", "v", time.Minute, e.Pod(0), e.Pod(2))
	})
	if err := put(t, e, "k", "v", time.Second, pod); err == nil {
		t.Error("it serves")
	}
	fault.Heal(t)
	e.WaitReady(t)
	if err := put(t, e, "k", "v", time.Minute, pod); err != nil {
		t.Errorf("after it was healed: %v", err)
	}
}

// A frozen member answers nothing, while the others go on; thawed, it serves again, and nothing was restarted.
func testFreeze(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	frozen := e.Pod(2)
	before := e.GetPod(t, frozen).Status.ContainerStatuses[0].RestartCount
	fault := l.Freeze(t, e.Namespace, frozen, lab.EtcdContainer)

	if err := put(t, e, "k", "v", 3*time.Second, frozen); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("%v, want that it does not answer", err)
	}
	// If it was the leader, the others elect one first.
	if err := put(t, e, "k", "v", time.Minute, e.Pod(0), e.Pod(1)); err != nil {
		t.Errorf("while one member is frozen: %v", err)
	}
	eventually(t, settled, "its pod is not ready", func() error {
		if lab.Ready(e.GetPod(t, frozen)) {
			return errors.New("it is")
		}
		return nil
	})
	fault.Heal(t)
	eventually(t, settled, "it serves again", func() error { return put(t, e, "k", "v", 3*time.Second, frozen) })
	e.WaitReady(t)
	if n := e.GetPod(t, frozen).Status.ContainerStatuses[0].RestartCount - before; n != 0 {
		t.Errorf("%d restarts, want none", n)
	}
}

// A black-holed member is not refused but stalls, from other pods and through a port-forward alike.
func testBlackHole(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	hole := e.Pod(0)
	if err := ready(t, l, e.Namespace, hole, 30*time.Second); err != nil {
		t.Fatal(err)
	}
	fault := l.BlackHole(t, e.Namespace, hole)

	if err := put(t, e, "k", "v", 3*time.Second, hole); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("%v, want that it does not answer", err)
	}
	begin := time.Now()
	if err := ready(t, l, e.Namespace, hole, 3*time.Second); !os.IsTimeout(unwrapAll(err)) {
		t.Errorf("through a port-forward: %v, want a time-out", err)
	}
	if took := time.Since(begin); took < 3*time.Second {
		t.Errorf("the port-forward failed after %s; it should stall", took)
	}
	if err := put(t, e, "k", "v", time.Minute, e.Pod(1), e.Pod(2)); err != nil {
		t.Errorf("while one member is black-holed: %v", err)
	}
	fault.Heal(t)
	eventually(t, settled, "it serves again", func() error { return put(t, e, "k", "v", 3*time.Second, hole) })
	// Connections that were begun in the hole wait for TCP to try again, and so does the election that they delay.
	eventually(t, settled, "it is ready again", func() error { return ready(t, l, e.Namespace, hole, 30*time.Second) })
}

// unwrapAll digs out the innermost error that has an opinion on time-outs.
func unwrapAll(err error) error {
	var timeout interface{ Timeout() bool }
	if errors.As(err, &timeout) {
		if inner, ok := timeout.(error); ok {
			return inner
		}
	}
	return err
}

// A partitioned member is alone but alive: it answers itself, serializably, and nobody else.
func testPartition(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	e.Etcdctl(t, "put", "k", "v")
	alone := e.Pod(1)
	fault := l.Partition(t, e.Namespace, alone)

	if err := put(t, e, "k", "v", 3*time.Second, alone); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("%v, want that it is not reached", err)
	}
	if out := e.EtcdctlIn(t, alone, "get", "k", "--consistency=s"); out != "k\nv\n" {
		t.Errorf("the partitioned member answered itself %q", out)
	}
	if err := put(t, e, "k", "w", time.Minute, e.Pod(0), e.Pod(2)); err != nil {
		t.Errorf("while one member is partitioned: %v", err)
	}
	if out := e.EtcdctlIn(t, alone, "get", "k", "--consistency=s"); out != "k\nv\n" {
		t.Errorf("the partitioned member knows of a write that it can't have seen: %q", out)
	}
	fault.Heal(t)
	eventually(t, settled, "it catches up", func() error {
		if out := e.EtcdctlIn(t, alone, "get", "k", "--consistency=s"); out != "k\nw\n" {
			return fmt.Errorf("it has %q", out)
		}
		return nil
	})
}

// A member that is cut off from one other only still has a quorum with the third.
func testPartitionOfAPair(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	// Between two followers, so that no election is needed.
	var followers []string
	for leader, pods := e.Leader(t), e.Pods(); len(pods) > 0; pods = pods[1:] {
		if pods[0] != leader {
			followers = append(followers, pods[0])
		}
	}
	l.Partition(t, e.Namespace, followers[0], followers[1])
	for _, pod := range e.Pods() {
		if err := put(t, e, "k", "v", 30*time.Second, pod); err != nil {
			t.Errorf("while two followers don't see each other: %v", err)
		}
	}
	command := []string{"exec", "-n", e.Namespace, followers[0], "-c", lab.EtcdContainer, "--", "etcdctl", "--dial-timeout=2s", "--command-timeout=2s", "endpoint", "status", "--endpoints="}
	if out, err := l.TryKubectl(t.Context(), append(command[:len(command)-1], "--endpoints="+e.Endpoint(followers[1]))...); err == nil {
		t.Errorf("the pair is not cut: %s", out)
	}
	if out, err := l.TryKubectl(t.Context(), append(command[:len(command)-1], "--endpoints="+e.Endpoint(e.Leader(t)))...); err != nil {
		t.Errorf("more than the pair is cut: %s %v", out, err)
	}
}

// A full volume is really full, for a user without root, and etcd says what the kernel says.
func testFillVolume(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	full := e.Pod(2)
	fault := l.FillVolume(t, e.Namespace, full, 0)
	if v := l.VolumeOf(t, e.Namespace, e.Claim(2)); v.Available > 64<<10 {
		t.Errorf("%d bytes are still free", v.Available)
	}
	// The log is allocated in advance, 64 MiB at a time, so that etcd notices when the database grows.
	value := strings.Repeat("x", 1<<20)
	eventually(t, settled, "etcd runs out of space", func() error {
		c := e.Client(t, e.Pod(0), e.Pod(1))
		defer c.Close()
		ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		defer cancel()
		if _, err := c.Put(ctx, "big", value); err != nil {
			t.Logf("put: %v", err)
		}
		for _, args := range [][]string{{}, {"--previous"}} {
			out, _ := l.TryKubectl(t.Context(), append([]string{"logs", "-n", e.Namespace, full, "-c", lab.EtcdContainer}, args...)...)
			if strings.Contains(out, "no space left on device") {
				return nil
			}
		}
		return errors.New("its log does not say so")
	})
	fault.Heal(t)
	if v := l.VolumeOf(t, e.Namespace, e.Claim(2)); v.Available < 8<<20 {
		t.Errorf("only %d bytes are free again", v.Available)
	}
	e.WaitReady(t)
}

// A value that was changed on disk is another value, which no checksum notices: only comparing members does.
func testCorruptValue(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	e.Etcdctl(t, "put", "k", "a-sound-value")
	bad := e.Pod(1)
	c := e.Client(t)
	e.WaitWritten(t)
	// The read goes to the file, past the index of keys, so that it shows at once. A commit at that moment writes the sound value again.
	eventually(t, settled, "the corrupt member answers", func() error {
		l.CorruptDB(t, e.Namespace, bad, lab.Corruption{Kind: lab.CorruptValue, From: []byte("a-sound-value"), To: []byte("another-value")})
		if out := e.EtcdctlIn(t, bad, "get", "k"); out != "k\nanother-value\n" {
			return fmt.Errorf("it answers %q", out)
		}
		return nil
	})
	hashes := map[uint32][]string{}
	for _, pod := range e.Pods() {
		ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		h, err := c.HashKV(ctx, e.Endpoint(pod), 0)
		cancel()
		if err != nil {
			t.Fatalf("hash of %s: %v", pod, err)
		}
		hashes[h.Hash] = append(hashes[h.Hash], pod)
	}
	if len(hashes) != 2 {
		t.Errorf("hashes are %v, want two different ones", hashes)
	}
}

// A volume can be read-only while nobody writes to it; its member then says what the kernel says.
func testMakeReadOnly(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	pod := e.Pod(1)
	crash := l.Crash(t, e.Namespace, pod, lab.EtcdContainer)
	fault := l.MakeReadOnly(t, e.Namespace, e.Claim(1))
	crash.Heal(t)
	eventually(t, settled, "etcd can't write", func() error {
		for _, args := range [][]string{{}, {"--previous"}} {
			out, _ := l.TryKubectl(t.Context(), append([]string{"logs", "-n", e.Namespace, pod, "-c", lab.EtcdContainer}, args...)...)
			if strings.Contains(out, "read-only file system") {
				return nil
			}
		}
		return errors.New("its log does not say so")
	})
	fault.Heal(t)
	e.WaitReady(t)
}

// The files of a member whose pod is gone, after it has ended in peace, can be damaged all the same.
func testCorruptClaim(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	bad := e.Pod(2)
	e.Scale(t, 2)
	l.CorruptClaim(t, e.Namespace, e.Claim(2), lab.Corruption{Kind: lab.CorruptMeta})
	e.Scale(t, 3)
	fails(t, l, e, bad)
	if err := put(t, e, "k", "v", time.Minute, e.Pod(0), e.Pod(1)); err != nil {
		t.Errorf("while one member is corrupt: %v", err)
	}
}

// fails waits until a member's container has failed to come back.
func fails(t *testing.T, l *lab.Lab, e *lab.Etcd, pod string) {
	t.Helper()
	eventually(t, settled, "its container fails", func() error {
		p, err := l.Client().CoreV1().Pods(e.Namespace).Get(t.Context(), pod, metav1.GetOptions{})
		if err != nil {
			return err
		}
		if len(p.Status.ContainerStatuses) == 0 {
			return errors.New("it has no status")
		}
		if s := p.Status.ContainerStatuses[0]; s.RestartCount < 2 || s.Ready {
			return fmt.Errorf("%d restarts, ready %v", s.RestartCount, s.Ready)
		}
		return nil
	})
}

// A database without its meta pages, or cut short, or with broken headers, can't be read, nor can a log: its member does
// not come back. Each is alone: that the others go on is seen where a claim is damaged. The soak has every kind; without it the
// project's own tests see most of them.
func TestCorruptFile(t *testing.T) {
	tier.In(t, tier.Lab, tier.SoakMatrix)
	t.Parallel()
	kinds := map[string]lab.Corruption{"Pages": {Kind: lab.CorruptPages}, "Log": {Kind: lab.CorruptPages, Path: lab.WALPath}}
	if tier.Soaking() {
		kinds["Meta"], kinds["Truncate"], kinds["Flip"] = lab.Corruption{Kind: lab.CorruptMeta}, lab.Corruption{Kind: lab.CorruptTruncate}, lab.Corruption{Kind: lab.CorruptFlip}
		kinds["EmptyLog"] = lab.Corruption{Kind: lab.CorruptEmpty, Path: lab.WALPath}
	}
	for name, kind := range kinds {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := lab.Get(t)
			e := l.StartEtcd(t, l.Namespace(t), lab.EtcdOptions{Replicas: 1})
			for i := range 20 {
				if err := put(t, e, fmt.Sprint("k", i), strings.Repeat("x", 20000), 30*time.Second); err != nil {
					t.Fatal(err)
				}
			}
			// What is only in the log so far would be replayed, and the damage would hit pages that are free.
			e.WaitWritten(t)
			l.CorruptAndKill(t, e.Namespace, e.Pod(0), kind)
			fails(t, l, e, e.Pod(0))
		})
	}
}

// A lost claim comes back empty, and so does the member; the others go on.
func testLoseClaim(t *testing.T, l *lab.Lab, e *lab.Etcd) {
	e.Etcdctl(t, "put", "k", "v")
	before := l.Kubectl(t, "get", "pvc", "-n", e.Namespace, e.Claim(2), "-o", "jsonpath={.spec.volumeName}")
	e.LoseClaim(t, 2)
	after := l.Kubectl(t, "get", "pvc", "-n", e.Namespace, e.Claim(2), "-o", "jsonpath={.spec.volumeName}")
	if before == after || after == "" {
		t.Errorf("the claim's volume was %q and is %q, want another", before, after)
	}
	if err := put(t, e, "k", "w", time.Minute, e.Pod(0), e.Pod(1)); err != nil {
		t.Errorf("while one member has lost its data: %v", err)
	}
}

// Any component can be stopped: without the scheduler, pods stay Pending, for a few seconds those of the tests beside this one as well.
func TestComponentStops(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	l := lab.Get(t)
	fault := l.StopComponent(t, "kube-scheduler")
	e := l.StartEtcd(t, l.Namespace(t), lab.EtcdOptions{Replicas: 1, NoWait: true})
	eventually(t, settled, "the pod is made", func() error {
		_, err := l.Client().CoreV1().Pods(e.Namespace).Get(t.Context(), e.Pod(0), metav1.GetOptions{})
		return err
	})
	time.Sleep(3 * time.Second)
	if pod := e.GetPod(t, e.Pod(0)); pod.Spec.NodeName != "" {
		t.Errorf("the pod was placed on %s without a scheduler", pod.Spec.NodeName)
	}
	fault.Heal(t)
	e.WaitReady(t)
}
