package lab

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/test/dbfile"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/cluster"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/control"
)

// healTimeout limits healing, which can happen after the test's context is cancelled.
const healTimeout = 3 * time.Minute

// Fault is an active fault. Remaining faults are healed when the test ends.
type Fault struct {
	what string
	heal func(context.Context) error
	once sync.Once
	err  error
	// lasts is false for a one-time fault, such as a kill.
	lasts bool
}

// Heal undoes the fault. Only the first call does anything.
func (f *Fault) Heal(t testing.TB) {
	t.Helper()
	f.once.Do(func() {
		ctx, cancel := context.WithTimeout(context.Background(), healTimeout)
		defer cancel()
		f.err = f.heal(ctx)
	})
	if f.err != nil {
		t.Errorf("healing %s: %v", f.what, f.err)
	}
}

// inject injects a fault, or fails the test.
func (l *Lab) inject(t testing.TB, f control.Fault) *Fault {
	t.Helper()
	fault, err := l.tryInject(t.Context(), f)
	if err != nil {
		t.Fatalf("%s of %s%s: %v", f.Kind, f.Pod, f.Component, err)
	}
	if fault.lasts {
		t.Cleanup(func() { fault.Heal(t) })
	}
	return fault
}

func (l *Lab) tryInject(ctx context.Context, f control.Fault) (*Fault, error) {
	c, err := l.control()
	if err != nil {
		return nil, err
	}
	done, err := c.Inject(ctx, f)
	if err != nil {
		return nil, err
	}
	return &Fault{
		what:  fmt.Sprintf("%s of %s%s", f.Kind, f.Pod, f.Component),
		heal:  func(ctx context.Context) error { return c.Heal(ctx, done.ID) },
		lasts: done.ID != "",
	}, nil
}

// The programs of an etcd pod, by their file names. In the pod of a cluster with EtcdOptions.Supervisor both run in EtcdContainer.
const (
	EtcdProgram  = "etcd"
	AgentProgram = "etcdmember-agent"
)

// Kill sends a signal to all processes of a container, or to those that run one of the programs. The test fails if there is
// none at this moment.
func (l *Lab) Kill(t testing.TB, namespace, pod, container string, signal syscall.Signal, programs ...string) {
	t.Helper()
	l.inject(t, control.Fault{Kind: control.Kill, Namespace: namespace, Pod: pod, Container: container, Processes: programs, Signal: int(signal)})
}

// Freeze sends SIGSTOP to all processes of a container, or only to the given programs. Healing resumes the processes. The kernel still
// accepts connections, but nothing responds.
func (l *Lab) Freeze(t testing.TB, namespace, pod, container string, programs ...string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Freeze, Namespace: namespace, Pod: pod, Container: container, Processes: programs})
}

// Crash sends SIGKILL to all processes of a container, or only to the given programs. Until the fault is healed, restarted processes are
// killed before they can serve.
func (l *Lab) Crash(t testing.TB, namespace, pod, container string, programs ...string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Crash, Namespace: namespace, Pod: pod, Container: container, Processes: programs})
}

// BlackHole drops all packets of a pod in both directions, including loopback traffic. Connections stall instead of being refused.
// Port-forwards stall too, because they use the pod's loopback interface.
func (l *Lab) BlackHole(t testing.TB, namespace, pod string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.BlackHole, Namespace: namespace, Pod: pod})
}

// Partition drops all traffic of a pod except loopback traffic. If from is given, only traffic with those pods of the same namespace is
// dropped.
func (l *Lab) Partition(t testing.TB, namespace, pod string, from ...string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Partition, Namespace: namespace, Pod: pod, From: from})
}

// FillVolume fills a pod's data volume until only leave bytes are free. Healing frees the space.
func (l *Lab) FillVolume(t testing.TB, namespace, pod string, leave int64) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Fill, Namespace: namespace, Pod: pod, Volume: dataVolume, Leave: leave})
}

// FillClaim is like FillVolume, for the volume of any bound PVC.
func (l *Lab) FillClaim(t testing.TB, namespace, claim string, leave int64) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Fill, Namespace: namespace, Claim: claim, Leave: leave})
}

// MakeReadOnly remounts a PVC's volume read-only until the fault is healed. Stop the member first, with Crash or Scale, because the kernel
// refuses the remount while a file is open for writing.
func (l *Lab) MakeReadOnly(t testing.TB, namespace, claim string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.ReadOnly, Namespace: namespace, Claim: claim})
}

// Corruption is a way to damage an etcd's database or log.
type Corruption = control.Corruption

// The kinds of corruption.
const (
	CorruptValue    = control.CorruptValue
	CorruptPages    = control.CorruptPages
	CorruptFlip     = control.CorruptFlip
	CorruptMeta     = control.CorruptMeta
	CorruptTruncate = control.CorruptTruncate
	CorruptEmpty    = control.CorruptEmpty
)

// The paths of etcd's files, relative to a volume that StartEtcd created.
const (
	DBPath = control.DBPath
	// WALPath is a pattern that selects the newest WAL file.
	WALPath = "data/member/wal/*-*.wal"
)

// CorruptDB damages a running member's database in place, or the file that c.Path names. The damage cannot be healed.
func (l *Lab) CorruptDB(t testing.TB, namespace, pod string, c Corruption) {
	t.Helper()
	l.inject(t, control.Fault{Kind: control.Corrupt, Namespace: namespace, Pod: pod, Volume: dataVolume, Corruption: ofDB(c)})
}

// CorruptClaim is like CorruptDB, but also works on a PVC that no pod uses, such as after a clean shutdown.
func (l *Lab) CorruptClaim(t testing.TB, namespace, claim string, c Corruption) {
	t.Helper()
	l.inject(t, control.Fault{Kind: control.Corrupt, Namespace: namespace, Claim: claim, Corruption: ofDB(c)})
}

// CorruptFile damages the file on this machine that c.Path names. It needs no lab.
func CorruptFile(c Corruption) error { return cluster.CorruptFile(c.Path, c) }

// WaitWritten waits until every member has committed all earlier writes to the database file.
func (e *Etcd) WaitWritten(t testing.TB) {
	t.Helper()
	var files []dbfile.File
	for i := range e.Replicas {
		path := filepath.Join(e.lab.VolumeOf(t, e.Namespace, e.Claim(i)).Path, DBPath)
		files = append(files, func(text string) bool {
			return e.lab.Exec(t, "sh", "-c", `grep -lF "$0" "$1" || [ $? = 1 ]`, text, path) != ""
		})
	}
	dbfile.WaitWritten(t, e.Client(t), files...)
}

func ofDB(c Corruption) *Corruption {
	if c.Path == "" {
		c.Path = DBPath
	}
	return &c
}

// CorruptAndKill freezes a member, damages the database or the file that c.Path names, and sends SIGKILL. The member can neither overwrite
// nor notice the damage before the restart.
func (l *Lab) CorruptAndKill(t testing.TB, namespace, pod string, c Corruption) {
	t.Helper()
	fault := l.Freeze(t, namespace, pod, EtcdContainer)
	l.CorruptDB(t, namespace, pod, c)
	l.Kill(t, namespace, pod, EtcdContainer, syscall.SIGKILL)
	fault.Heal(t)
}

// StopComponent gracefully stops a component, such as "kubelet-node2" or "kube-scheduler", until the fault is healed. `lab status` lists
// the components.
func (l *Lab) StopComponent(t testing.TB, name string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Stop, Component: name})
}

// KillComponent sends SIGKILL to a component of the cluster. Healing restarts the component.
func (l *Lab) KillComponent(t testing.TB, name string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Stop, Component: name, Signal: int(syscall.SIGKILL)})
}

// StopAPIServer stops the API server. Healing restarts the server and waits for readiness. Meanwhile, Etcd.Client still works, and so do
// faults that need not look up a pod or PVC.
func (l *Lab) StopAPIServer(t testing.TB) *Fault {
	t.Helper()
	return l.StopComponent(t, "kube-apiserver")
}

// Volume describes the file system behind a PVC, as seen from the node.
type Volume = control.Volume

// VolumeOf measures the file system behind a PVC.
func (l *Lab) VolumeOf(t testing.TB, namespace, claim string) Volume {
	t.Helper()
	c, err := l.control()
	if err != nil {
		t.Fatalf("measuring the volume of claim %s/%s: %v", namespace, claim, err)
	}
	v, err := c.VolumeOf(t.Context(), namespace, claim)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// LoseClaim deletes a member's PVC and pod, and waits for a replacement pod with a new PVC. This simulates a failed disk or a hasty
// administrator. The data loss cannot be healed. LoseClaim also works outside the lab.
func (e *Etcd) LoseClaim(t testing.TB, ordinal int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	claims, pods := e.lab.client.CoreV1().PersistentVolumeClaims(e.Namespace), e.lab.client.CoreV1().Pods(e.Namespace)
	claim, err := claims.Get(ctx, e.Claim(ordinal), metav1.GetOptions{})
	if err != nil {
		t.Fatalf("losing a claim: %v", err)
	}
	pod, err := pods.Get(ctx, e.Pod(ordinal), metav1.GetOptions{})
	if err != nil {
		t.Fatalf("losing a claim: %v", err)
	}
	// The PVC is removed only after the pod is gone.
	if err := claims.Delete(ctx, claim.Name, deleteOnly(claim.UID)); err != nil {
		t.Fatalf("losing a claim: %v", err)
	}
	if err := pods.Delete(ctx, pod.Name, deleteOnly(pod.UID)); err != nil {
		t.Fatalf("losing a claim: %v", err)
	}
	again := time.Now().Add(5 * time.Second)
	for {
		newClaim, claimErr := claims.Get(ctx, claim.Name, metav1.GetOptions{})
		newPod, podErr := pods.Get(ctx, pod.Name, metav1.GetOptions{})
		if claimErr == nil && podErr == nil && newClaim.UID != claim.UID && newPod.UID != pod.UID && newClaim.Spec.VolumeName != "" {
			return
		}
		if podErr == nil && newPod.UID != pod.UID && apierrors.IsNotFound(claimErr) && time.Now().After(again) {
			// The StatefulSet controller may create the new pod while the old PVC still exists, and then does not check the PVC again.
			// Deleting the new pod triggers another check.
			again = time.Now().Add(5 * time.Second)
			if err := pods.Delete(ctx, newPod.Name, deleteOnly(newPod.UID)); err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
				t.Fatalf("losing a claim: %v", err)
			}
		}
		select {
		case <-ctx.Done():
			t.Fatalf("pod %s/%s did not get a new claim: %v", e.Namespace, pod.Name, errors.Join(claimErr, podErr, ctx.Err()))
		case <-time.After(100 * time.Millisecond):
		}
	}
}

func deleteOnly(uid types.UID) metav1.DeleteOptions {
	return metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &uid}}
}
