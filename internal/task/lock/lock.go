// Package lock uses a Lease to ensure that only one task at a time works on a cluster. The controller and the plugin take the same Lease.
package lock

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// Duration is how long a cluster's lock is valid after the last renewal. After that, another executor may take over the lock.
	Duration = 30 * time.Second
	// Renewal is the shortest time between two renewals.
	Renewal = 10 * time.Second
)

// ErrBusy says that another executor holds the cluster's lock, and may be running.
var ErrBusy = errors.New("another controller or plugin command holds the cluster's lock")

// Task names the task that has a lock.
type Task struct{ Name string }

// Objects reads and writes without a cache, and returns the API server's errors.
type Objects interface {
	Lease(ctx context.Context, key types.NamespacedName) (*coordinationv1.Lease, error)
	// SaveLease creates the Lease if resourceVersion is empty, and otherwise updates the Lease. Both an update and DeleteLease fail if the
	// Lease has changed.
	SaveLease(ctx context.Context, lease *coordinationv1.Lease) error
	DeleteLease(ctx context.Context, lease *coordinationv1.Lease) error
	// Task reads a task. It returns nil if the task does not exist.
	Task(ctx context.Context, namespace, name string) (*v1alpha1.EtcdMemberTask, error)
}

// Locker takes locks for one executor.
type Locker struct {
	Objects Objects
	// Identity distinguishes this executor from others.
	Identity string

	mu sync.Mutex
	// foreign records when each lock of another executor was last seen to change, on the local clock. The key is namespace/name.
	foreign map[string]seenLock
	// taken are the locks that this executor has taken or tried to take, and has not unlocked.
	taken map[types.NamespacedName]bool
}

// seenLock is a version of a lock, and when it was first seen.
type seenLock struct {
	version string
	at      time.Time
}

// Lock takes or renews the cluster's Lease for the task. If another unfinished task holds the Lease, that task is returned.
func (l *Locker) Lock(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*Task, error) {
	key := types.NamespacedName{Namespace: t.Namespace, Name: v1alpha1.TaskLockName(t.Spec.ClusterRef)}
	lease, err := l.Objects.Lease(ctx, key)
	if apierrors.IsNotFound(err) {
		l.setTaken(key, true)
		lease = &coordinationv1.Lease{Namespace: key.Namespace, Name: key.Name, Labels: map[string]string{
			v1alpha1.LabelPartOf: t.Spec.ClusterRef.Name, v1alpha1.LabelManagedBy: v1alpha1.ManagedBy, v1alpha1.LabelComponent: v1alpha1.ComponentTaskLock,
		}}
		l.setHolder(lease, t)
		err = l.Objects.SaveLease(ctx, lease)
		if apierrors.IsAlreadyExists(err) {
			return nil, ErrBusy // Another executor was faster. The next pass finds the holder.
		}
		return nil, lockError(key, err)
	}
	if err != nil {
		return nil, lockError(key, err)
	}
	name, uid, _ := strings.Cut(lease.Annotations[v1alpha1.AnnotationTask], "/")
	ours := uid == string(t.UID)
	if holder := ptr.Deref(lease.Spec.HolderIdentity, ""); holder != "" && holder != l.Identity && !l.isExpired(key, lease) {
		if !ours && name != "" {
			if other, err := l.unfinishedTask(ctx, t.Namespace, name, uid); err != nil || other != nil {
				return other, err
			}
		}
		return nil, ErrBusy
	}
	if !ours && name != "" {
		if other, err := l.unfinishedTask(ctx, t.Namespace, name, uid); err != nil || other != nil {
			return other, err
		}
	}
	l.setTaken(key, true)
	if ours && ptr.Deref(lease.Spec.HolderIdentity, "") == l.Identity && lease.Spec.RenewTime != nil {
		// A time in the future means that our clock was set back. Without a renewal, others would see the lock expire.
		if age := time.Since(lease.Spec.RenewTime.Time); age >= 0 && age < Renewal {
			return nil, nil
		}
	}
	l.setHolder(lease, t)
	err = l.Objects.SaveLease(ctx, lease)
	if apierrors.IsConflict(err) {
		return nil, ErrBusy
	}
	return nil, lockError(key, err)
}

func lockError(key types.NamespacedName, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("taking Lease %s/%s, the lock that lets one task at a time work on the cluster: %w", key.Namespace, key.Name, err)
}

func (l *Locker) setHolder(lease *coordinationv1.Lease, t *v1alpha1.EtcdMemberTask) {
	if lease.Annotations == nil {
		lease.Annotations = map[string]string{}
	}
	now := metav1.NowMicro()
	lease.Annotations[v1alpha1.AnnotationTask] = t.Name + "/" + string(t.UID)
	lease.Spec.HolderIdentity = new(l.Identity)
	lease.Spec.LeaseDurationSeconds = new(int32(Duration / time.Second))
	lease.Spec.RenewTime = &now
	lease.Spec.AcquireTime = cmp.Or(lease.Spec.AcquireTime, &now)
}

// isExpired reports whether the lock has not changed for Duration, by our clock.
func (l *Locker) isExpired(key types.NamespacedName, lease *coordinationv1.Lease) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.foreign == nil {
		l.foreign = map[string]seenLock{}
	}
	seen := l.foreign[key.String()]
	if seen.version != lease.ResourceVersion {
		seen = seenLock{version: lease.ResourceVersion, at: time.Now()}
		l.foreign[key.String()] = seen
	}
	return time.Since(seen.at) > Duration
}

// unfinishedTask returns the task with the given name and UID, or nil if that task is gone or finished. It returns ErrBusy while a finished
// task is still removing finalizers, because the finalizers on the EtcdMembers would be mistaken for the next task's.
func (l *Locker) unfinishedTask(ctx context.Context, namespace, name, uid string) (*Task, error) {
	t, err := l.Objects.Task(ctx, namespace, name)
	if err != nil {
		return nil, err
	}
	switch {
	case t == nil || string(t.UID) != uid:
		return nil, nil
	case !t.Status.Phase.Finished():
		return &Task{Name: name}, nil
	case slices.Contains(t.Finalizers, v1alpha1.FinalizerTask):
		return nil, ErrBusy
	default:
		return nil, nil
	}
}

// Unlock releases the cluster's lock if the task has it.
func (l *Locker) Unlock(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	key := types.NamespacedName{Namespace: t.Namespace, Name: v1alpha1.TaskLockName(t.Spec.ClusterRef)}
	lease, err := l.Objects.Lease(ctx, key)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	if _, uid, _ := strings.Cut(lease.Annotations[v1alpha1.AnnotationTask], "/"); uid != string(t.UID) {
		return nil
	}
	l.setTaken(key, false)
	err = l.Objects.DeleteLease(ctx, lease)
	if apierrors.IsConflict(err) || apierrors.IsNotFound(err) {
		return nil // Another task has taken the lock since.
	}
	return err
}

func (l *Locker) setTaken(key types.NamespacedName, isTaken bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.taken == nil {
		l.taken = map[types.NamespacedName]bool{}
	}
	if isTaken {
		l.taken[key] = true
	} else {
		delete(l.taken, key)
	}
}

// HandOver lets another executor continue this executor's tasks at once, instead of after Duration. Each lock still names its task, so no other task
// can start. Call HandOver only when this executor has stopped working on all tasks.
func (l *Locker) HandOver(ctx context.Context) error {
	l.mu.Lock()
	taken := l.taken
	l.taken = nil
	l.mu.Unlock()
	var errs []error
	for key := range taken {
		lease, err := l.Objects.Lease(ctx, key)
		if err == nil && ptr.Deref(lease.Spec.HolderIdentity, "") == l.Identity {
			lease.Spec.HolderIdentity = nil
			err = l.Objects.SaveLease(ctx, lease)
		}
		if err != nil && !apierrors.IsNotFound(err) {
			errs = append(errs, fmt.Errorf("handing over Lease %s: %w", key, err))
		}
	}
	return errors.Join(errs...)
}
