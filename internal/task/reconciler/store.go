package reconciler

import (
	"context"
	"fmt"
	"slices"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/lock"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// serverStore is the executor.Store of the API server. It bypasses the cache, unless the API server denies a request.
type serverStore struct {
	lock.Locker
	client client.Client
	reader client.Reader
}

func newStore(c client.Client, reader client.Reader, identity string) *serverStore {
	s := &serverStore{client: c, reader: reader}
	s.Objects, s.Identity = s, identity
	return s
}

func (s *serverStore) Task(ctx context.Context, namespace, name string) (*v1alpha1.EtcdMemberTask, error) {
	t := &v1alpha1.EtcdMemberTask{}
	key := client.ObjectKey{Namespace: namespace, Name: name}
	err := s.reader.Get(ctx, key, t)
	// The permissions of a limited controller end with the namespace. Only the cache can then show that the task is gone.
	if apierrors.IsNotFound(err) || (apierrors.IsForbidden(err) && apierrors.IsNotFound(s.client.Get(ctx, key, t))) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading EtcdMemberTask %s/%s: %w", namespace, name, err)
	}
	return t, nil
}

func (s *serverStore) SaveStatus(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	saved := t.DeepCopy()
	if err := s.client.Status().Update(ctx, saved, &client.SubResourceUpdateOptions{
		FieldManager: v1alpha1.FieldManagerController,
	}); err != nil {
		return nil, err
	}
	return saved, nil
}

func (s *serverStore) Member(ctx context.Context, namespace, name string) (*v1alpha1.EtcdMember, error) {
	m := &v1alpha1.EtcdMember{}
	err := s.reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, m)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading EtcdMember %s/%s: %w", namespace, name, err)
	}
	return m, nil
}

func (s *serverStore) SetTaskFinalizer(ctx context.Context, t *v1alpha1.EtcdMemberTask, set bool) error {
	o := t.DeepCopy()
	if err := s.setFinalizer(ctx, o, set); err != nil {
		return err
	}
	t.Finalizers, t.ResourceVersion = o.Finalizers, o.ResourceVersion
	return nil
}

func (s *serverStore) SetMemberFinalizer(ctx context.Context, m *v1alpha1.EtcdMember, set bool) error {
	return s.setFinalizer(ctx, m.DeepCopy(), set)
}

// setFinalizer sets or removes our finalizer. No finalizer is added to an object that is being deleted.
func (s *serverStore) setFinalizer(ctx context.Context, o client.Object, set bool) error {
	has := slices.Contains(o.GetFinalizers(), v1alpha1.FinalizerTask)
	if has == set || (set && o.GetDeletionTimestamp() != nil) {
		return nil
	}
	before := o.DeepCopyObject().(client.Object)
	if set {
		o.SetFinalizers(append(o.GetFinalizers(), v1alpha1.FinalizerTask))
	} else {
		o.SetFinalizers(slices.DeleteFunc(slices.Clone(o.GetFinalizers()), func(f string) bool { return f == v1alpha1.FinalizerTask }))
	}
	err := s.client.Patch(ctx, o, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}), client.FieldOwner(v1alpha1.FieldManagerController))
	if apierrors.IsNotFound(err) && !set {
		return nil
	}
	if err != nil {
		return fmt.Errorf("changing the finalizers of %T %s/%s for a task: %w", o, o.GetNamespace(), o.GetName(), err)
	}
	return nil
}

func (s *serverStore) Lease(ctx context.Context, key client.ObjectKey) (*coordinationv1.Lease, error) {
	lease := &coordinationv1.Lease{}
	return lease, s.reader.Get(ctx, key, lease)
}

func (s *serverStore) SaveLease(ctx context.Context, lease *coordinationv1.Lease) error {
	if lease.ResourceVersion == "" {
		return s.client.Create(ctx, lease)
	}
	return s.client.Update(ctx, lease)
}

func (s *serverStore) DeleteLease(ctx context.Context, lease *coordinationv1.Lease) error {
	return s.client.Delete(ctx, lease, client.Preconditions{UID: &lease.UID, ResourceVersion: &lease.ResourceVersion})
}

func (s *serverStore) Remove(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	err := s.client.Delete(ctx, t, client.Preconditions{UID: &t.UID, ResourceVersion: &t.ResourceVersion})
	if err = client.IgnoreNotFound(err); err != nil {
		return fmt.Errorf("deleting the finished EtcdMemberTask %s/%s: %w", t.Namespace, t.Name, err)
	}
	return nil
}
