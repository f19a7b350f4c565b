package lock

import (
	"context"
	"errors"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// fakeObjects has one Lease. Each task exists, is unfinished, and has its name as its UID.
type fakeObjects struct{ lease *coordinationv1.Lease }

func (f *fakeObjects) Lease(_ context.Context, key types.NamespacedName) (*coordinationv1.Lease, error) {
	if f.lease == nil {
		return nil, apierrors.NewNotFound(coordinationv1.Resource("leases"), key.Name)
	}
	return f.lease.DeepCopy(), nil
}

func (f *fakeObjects) SaveLease(_ context.Context, lease *coordinationv1.Lease) error {
	f.lease = lease.DeepCopy()
	f.lease.ResourceVersion += "1"
	return nil
}

func (f *fakeObjects) DeleteLease(context.Context, *coordinationv1.Lease) error {
	f.lease = nil
	return nil
}

func (f *fakeObjects) Task(_ context.Context, _, name string) (*v1alpha1.EtcdMemberTask, error) {
	return newTask(name), nil
}

func newTask(name string) *v1alpha1.EtcdMemberTask {
	return &v1alpha1.EtcdMemberTask{Name: name, UID: types.UID(name)}
}

func TestHandOver(t *testing.T) {
	ctx, objects, running := t.Context(), &fakeObjects{}, newTask("running")
	newLocker := func(identity string) *Locker { return &Locker{Objects: objects, Identity: identity} }
	wantLock := func(l *Locker, want error) {
		t.Helper()
		if other, err := l.Lock(ctx, running); other != nil || !errors.Is(err, want) {
			t.Fatalf("%s gets task %v and error %v, want error %v", l.Identity, other, err, want)
		}
	}
	handOver := func(l *Locker) {
		t.Helper()
		if err := l.HandOver(ctx); err != nil {
			t.Fatal(err)
		}
	}
	beforeRestart, leader, next := newLocker("leader"), newLocker("leader"), newLocker("next")
	wantLock(beforeRestart, nil)
	wantLock(leader, nil)
	wantLock(next, ErrBusy)

	handOver(leader)
	if other, err := next.Lock(ctx, newTask("second")); err != nil || other == nil || other.Name != running.Name {
		t.Fatalf("a second task gets task %v and error %v, want the running task", other, err)
	}
	wantLock(next, nil)

	// An executor that has lost its lock must not free the lock of the new holder.
	handOver(beforeRestart)
	wantLock(leader, ErrBusy)
}
