package local

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/lock"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/planner"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// lockTimeout is the timeout for requests for the lock. An API server stalls while the etcd member that it uses is being defragmented.
const lockTimeout = 10 * time.Second

// clusterLock takes the same Lease as the controller. A nil pointer means that there is no API server, and locks nothing.
type clusterLock struct {
	locker lock.Locker
	// optional lets the task continue if the Lease cannot be written. The task still yields if it can read that another task holds the
	// Lease.
	optional bool
	// lost is called to end the task when the lock is lost.
	lost func(error)
}

func (r *Runner) newLock(t *v1alpha1.EtcdMemberTask, lost func(error)) *clusterLock {
	if r.Kubernetes == nil {
		return nil
	}
	host, _ := os.Hostname() // The host name is only informational.
	return &clusterLock{
		locker:   lock.Locker{Objects: leases{client: r.Kubernetes}, Identity: "kubectl-etcdmember/" + host + "/" + string(t.UID)},
		optional: r.unlocked, lost: lost,
	}
}

func (l *clusterLock) Lock(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*lock.Task, error) {
	if l == nil {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, lockTimeout)
	defer cancel()
	other, err := l.locker.Lock(ctx, t)
	taken := other != nil || errors.Is(err, lock.ErrBusy)
	switch {
	case taken && t.Status.StartedAt != nil:
		l.lost(failure.Refusef("this task has stopped, because another task has taken the cluster's lock. Run the command again when the other task has ended"))
	case !taken && l.optional:
		return nil, nil
	}
	return other, err
}

func (l *clusterLock) Unlock(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	if l == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, lockTimeout)
	defer cancel()
	return l.locker.Unlock(ctx, t)
}

// tryLock uses a dry run to check that the Lease can be written. A lock that another task holds is not an error.
func (r *Runner) tryLock(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	switch {
	case r.Kubernetes == nil:
		return errors.New("the lock is a Lease, and --endpoints uses no API server")
	case c.Unmanaged == model.StaticPods && planner.Full(c):
		return errors.New("the lock is a Lease, and the API server's database is full") // A dry run would succeed.
	}
	api := leases{client: r.Kubernetes, dryRun: []string{metav1.DryRunAll}}
	key := types.NamespacedName{Namespace: t.Namespace, Name: v1alpha1.TaskLockName(t.Spec.ClusterRef)}
	lease, err := api.Lease(ctx, key)
	if apierrors.IsNotFound(err) {
		lease, err = &coordinationv1.Lease{Namespace: key.Namespace, Name: key.Name}, nil
	}
	if err == nil {
		err = api.SaveLease(ctx, lease)
	}
	if apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) || apierrors.IsNotFound(err) {
		return nil
	}
	return err
}

// leases implements lock.Objects for the plugin.
type leases struct {
	client dynamic.Interface
	dryRun []string
}

func (l leases) in(namespace string) dynamic.ResourceInterface {
	return l.client.Resource(coordinationv1.SchemeGroupVersion.WithResource("leases")).Namespace(namespace)
}

func (l leases) Lease(ctx context.Context, key types.NamespacedName) (*coordinationv1.Lease, error) {
	obj, err := l.in(key.Namespace).Get(ctx, key.Name, metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	lease := &coordinationv1.Lease{}
	return lease, runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, lease)
}

func (l leases) SaveLease(ctx context.Context, lease *coordinationv1.Lease) error {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(lease)
	if err != nil {
		return err
	}
	obj := &unstructured.Unstructured{Object: fields}
	obj.SetGroupVersionKind(coordinationv1.SchemeGroupVersion.WithKind("Lease"))
	if lease.ResourceVersion == "" {
		_, err = l.in(lease.Namespace).Create(ctx, obj, metav1.CreateOptions{DryRun: l.dryRun})
	} else {
		_, err = l.in(lease.Namespace).Update(ctx, obj, metav1.UpdateOptions{DryRun: l.dryRun})
	}
	return err
}

func (l leases) DeleteLease(ctx context.Context, lease *coordinationv1.Lease) error {
	same := &metav1.Preconditions{UID: &lease.UID, ResourceVersion: &lease.ResourceVersion}
	return l.in(lease.Namespace).Delete(ctx, lease.Name, metav1.DeleteOptions{Preconditions: same})
}

func (l leases) Task(ctx context.Context, namespace, name string) (*v1alpha1.EtcdMemberTask, error) {
	obj, err := l.client.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(namespace).Get(ctx, name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err), apierrors.IsForbidden(err) && strings.HasSuffix(name, "-"+nameSuffix):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("%w: reading task %s: %w", lock.ErrBusy, name, err)
	}
	return taskclient.Typed(obj)
}
