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

// healTimeout is for undoing a fault after a test, whose own context has ended by then.
const healTimeout = 3 * time.Minute

// Fault is a fault in force. It is healed at the latest when its test ends.
type Fault struct {
	what string
	heal func(context.Context) error
	once sync.Once
	err  error
	// lasts is false for what happens once, such as a kill.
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

// inject does what the fault says, or fails the test.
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

// Freeze stops all processes of a container, or those that run one of the programs, without their knowing (SIGSTOP);
// healing lets them go on. Connections to it are still accepted, by the kernel, and then nothing comes.
func (l *Lab) Freeze(t testing.TB, namespace, pod, container string, programs ...string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Freeze, Namespace: namespace, Pod: pod, Container: container, Processes: programs})
}

// Crash kills all processes of a container (signal 9), or those that run one of the programs, and each that is started in
// their place, before it does anything; healing lets them live.
func (l *Lab) Crash(t testing.TB, namespace, pod, container string, programs ...string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Crash, Namespace: namespace, Pod: pod, Container: container, Processes: programs})
}

// BlackHole discards all packets of a pod, those of its loopback too, in both directions: connections to it are not
// refused, they stall, and so does a port-forward, which enters the pod through its loopback.
func (l *Lab) BlackHole(t testing.TB, namespace, pod string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.BlackHole, Namespace: namespace, Pod: pod})
}

// Partition cuts a pod off from the network, but not from itself. With from, it is cut off only from those pods of its
// namespace.
func (l *Lab) Partition(t testing.TB, namespace, pod string, from ...string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Partition, Namespace: namespace, Pod: pod, From: from})
}

// FillVolume takes up all that is free on a pod's data volume, but leave bytes; healing frees it.
func (l *Lab) FillVolume(t testing.TB, namespace, pod string, leave int64) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Fill, Namespace: namespace, Pod: pod, Volume: dataVolume, Leave: leave})
}

// FillClaim is FillVolume for the volume of any bound claim.
func (l *Lab) FillClaim(t testing.TB, namespace, claim string, leave int64) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Fill, Namespace: namespace, Claim: claim, Leave: leave})
}

// MakeReadOnly remounts a claim's volume so that nobody can write to it; healing lets it be written to again. The kernel
// refuses that while a file is open for writing: the member must be down (Crash, Scale).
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

// Where an etcd of StartEtcd has its files, in its volume.
const (
	DBPath = control.DBPath
	// WALPath is a pattern, which stands for the log's newest file.
	WALPath = "data/member/wal/*-*.wal"
)

// CorruptDB damages a member's database in place, or the file that c.Path names, while it is in use. This can't be healed.
func (l *Lab) CorruptDB(t testing.TB, namespace, pod string, c Corruption) {
	t.Helper()
	l.inject(t, control.Fault{Kind: control.Corrupt, Namespace: namespace, Pod: pod, Volume: dataVolume, Corruption: ofDB(c)})
}

// CorruptClaim is CorruptDB for a claim that no pod need use: its member may have ended in peace.
func (l *Lab) CorruptClaim(t testing.TB, namespace, claim string, c Corruption) {
	t.Helper()
	l.inject(t, control.Fault{Kind: control.Corrupt, Namespace: namespace, Claim: claim, Corruption: ofDB(c)})
}

// CorruptFile damages the file on this machine that c.Path names. It needs no lab.
func CorruptFile(c Corruption) error { return cluster.CorruptFile(c.Path, c) }

// WaitWritten waits until every member has committed all writes so far to its database's file.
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

// CorruptAndKill damages a member's database, or the file that c.Path names, after all that the member ever wrote to it, and
// kills the member (signal 9), so that it never sees the damage before it is started again.
func (l *Lab) CorruptAndKill(t testing.TB, namespace, pod string, c Corruption) {
	t.Helper()
	fault := l.Freeze(t, namespace, pod, EtcdContainer)
	l.CorruptDB(t, namespace, pod, c)
	l.Kill(t, namespace, pod, EtcdContainer, syscall.SIGKILL)
	fault.Heal(t)
}

// StopComponent stops a component of the cluster, such as "kubelet-node2" or "kube-scheduler", as its administrator
// would; healing starts it. `lab status` lists them.
func (l *Lab) StopComponent(t testing.TB, name string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Stop, Component: name})
}

// KillComponent kills a component of the cluster (signal 9); healing starts it again.
func (l *Lab) KillComponent(t testing.TB, name string) *Fault {
	t.Helper()
	return l.inject(t, control.Fault{Kind: control.Stop, Component: name, Signal: int(syscall.SIGKILL)})
}

// StopAPIServer stops the API server; healing starts it and waits until it is ready. The lab's own connections to etcd
// (Etcd.Client) and all faults but those of pods work on.
func (l *Lab) StopAPIServer(t testing.TB) *Fault {
	t.Helper()
	return l.StopComponent(t, "kube-apiserver")
}

// Volume is the file system behind a claim, as its node sees it.
type Volume = control.Volume

// VolumeOf measures the file system behind a claim.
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

// LoseClaim deletes a member's claim and pod, with the data, and waits until the pod is there again with a new claim. It
// is what a dead disk and a hasty administrator do. This can't be healed, and needs no lab.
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
	// The claim stays while a pod uses it, so it is gone only with the pod.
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
			// The set may make the new pod while the old claim is still there, and then sees no reason to look for
			// a claim again. Another pod is one.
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
