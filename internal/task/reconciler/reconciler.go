// Package reconciler connects the executor to a controller. Tasks are stored as EtcdMemberTasks, wait in a queue, and send Events. Do not
// import this package in the plugin, because the package depends on controller-runtime.
package reconciler

import (
	"context"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/executor"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// handOverTimeout is how long a controller that shuts down tries to hand over its locks. A lock that is not handed over expires.
const handOverTimeout = 5 * time.Second

// Reconciler runs an executor until its manager stops, and then hands over the locks of its clusters.
type Reconciler struct {
	executor *executor.Executor
	store    *serverStore
	// passes is held for reading during each pass over a task.
	passes sync.RWMutex
}

// New returns a Reconciler whose executor gets Store, Queue and Event from a manager. identity distinguishes this executor from others that
// may hold a cluster's lock, and should be the same after a restart. maxDisrupted is how many clusters may be disrupted at the same time,
// and 0 means no limit.
func New(mgr manager.Manager, identity string, maxDisrupted int, o executor.Options) (*Reconciler, error) {
	recorder := mgr.GetEventRecorder("etcdmember-controller")
	r := &Reconciler{store: newStore(mgr.GetClient(), mgr.GetAPIReader(), identity)}
	o.Store, o.Queue = r.store, newQueue(maxDisrupted, mgr.GetClient())
	o.Event = func(t *v1alpha1.EtcdMemberTask, warning bool, reason, message string) {
		kind := corev1.EventTypeNormal
		if warning {
			kind = corev1.EventTypeWarning
		}
		recorder.Eventf(t, nil, kind, reason, "CarryOut", "%s", message)
	}
	var err error
	if r.executor, err = executor.New(o); err != nil {
		return nil, err
	}
	return r, mgr.Add(manager.RunnableFunc(r.handOverAtShutdown))
}

// Reconcile makes one pass over a task, and returns when the next pass is due.
func (r *Reconciler) Reconcile(ctx context.Context, namespace, name string) (time.Duration, error) {
	r.passes.RLock()
	defer r.passes.RUnlock()
	return r.executor.Reconcile(ctx, namespace, name)
}

// handOverAtShutdown runs only in the leader. The manager waits for this function before giving up leadership, so the next leader finds the
// locks free.
func (r *Reconciler) handOverAtShutdown(ctx context.Context) error {
	<-ctx.Done()
	// Wait for the running passes. Later passes have a cancelled context, so they cannot send a request.
	r.passes.Lock()
	defer r.passes.Unlock()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), handOverTimeout)
	defer cancel()
	if err := r.store.HandOver(ctx); err != nil {
		log.FromContext(ctx).Error(err, "The next controller continues these tasks only when their locks have expired")
	}
	return nil
}
