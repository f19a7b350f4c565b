package controller

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/executor"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/reconciler"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// maxConcurrentTasks is the number of concurrent task reconciliations. The value does not limit how many clusters are being changed.
const maxConcurrentTasks = 16

// DefaultMaxDisruptedClusters is how many clusters tasks may disrupt at once.
const DefaultMaxDisruptedClusters = 20

// TaskReconciler carries out EtcdMemberTasks: one at a time on each cluster, one safe step after the other. Package roll decides
// on each step, which is recorded in the task's status before it is taken.
type TaskReconciler struct {
	// Config is the client configuration for the API server, and defaults to the manager's. Tasks bypass the manager's cache.
	Config *rest.Config
	// Identity distinguishes this executor from others that may hold a cluster's lock, and should stay the same after a restart. If
	// Identity is empty, podIdentity derives an identity from the pod.
	Identity string
	// Dialer opens connections to members. If Dialer is nil, TCP is used with the pods' DNS names.
	Dialer etcd.Dialer
	// AgentImage is an image that contains etcdmember-agent. The pods of tasks need this image if the cluster's own pods do not contain the
	// agent.
	AgentImage string
	// AgentPullSecret is the optional name of a Secret for pulling AgentImage. The Secret is used in each namespace where it exists.
	AgentPullSecret string
	// MaxDisruptedClusters is how many clusters tasks may disrupt at once. The value 0 selects DefaultMaxDisruptedClusters, and a negative
	// value removes the limit.
	MaxDisruptedClusters int

	// observer publishes for members without an agent. It may be nil.
	observer *core.ObserverReconciler
	executor *reconciler.Reconciler
	cache    client.Reader
	waits    executor.Waits
	wakes    reconciler.Wakes
}

// SetupWithManager registers the reconciler.
func (r *TaskReconciler) SetupWithManager(mgr manager.Manager) error {
	if err := core.AddIndexes(mgr); err != nil {
		return err
	}
	identity := r.Identity
	if identity == "" {
		host, err := os.Hostname()
		if err != nil {
			return fmt.Errorf("reading the host name, which identifies the controller in task locks: %w", err)
		}
		identity = podIdentity(host, os.Getenv(envPodUID), namespaceFile)
	}
	var err error
	maxDisrupted := max(cmp.Or(r.MaxDisruptedClusters, DefaultMaxDisruptedClusters), 0)
	if r.executor, err = reconciler.New(mgr, identity, maxDisrupted, executor.Options{
		Config: cmp.Or(r.Config, mgr.GetConfig()), Dialer: r.Dialer, KeepTLS: core.KeepTLS, AgentImage: r.AgentImage, AgentPullSecret: r.AgentPullSecret, Refresh: core.RefreshBy(r.observer),
	}); err != nil {
		return err
	}
	if r.wakes.Client, err = metadata.NewForConfig(cmp.Or(r.Config, mgr.GetConfig())); err != nil {
		return fmt.Errorf("creating the client that watches the pods and PVCs of tasks: %w", err)
	}
	r.cache = mgr.GetCache()
	wake := handler.EnqueueRequestsFromMapFunc(r.tasksOfWorkload)
	c, err := ctrl.NewControllerManagedBy(mgr).
		Named("etcdmembertask").
		// The controller's own status updates do not need to trigger a reconciliation.
		For(&v1alpha1.EtcdMemberTask{}, builder.WithPredicates(predicate.Or(predicate.GenerationChangedPredicate{}, deleting(), givingUp(), finishing()))).
		Watches(&appsv1.StatefulSet{}, wake).
		WatchesRawSource(source.Func(r.connectWakes)).
		WithOptions(controller.Options{MaxConcurrentReconciles: maxConcurrentTasks}).
		Build(r)
	if err != nil {
		return err
	}
	return core.WatchEtcdsBy(mgr, c, wake)
}

// wakeDelay lets one pass see the changes that follow each other closely.
const wakeDelay = 20 * time.Millisecond

// connectWakes lets changes of a task's pods and PVCs start a pass.
func (r *TaskReconciler) connectWakes(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	r.wakes.Wake = func(key types.NamespacedName) { queue.AddAfter(reconcile.Request{NamespacedName: key}, wakeDelay) }
	return nil
}

const (
	// envPodUID is the environment variable with the pod's UID, from the downward API.
	envPodUID = "POD_UID"
	// namespaceFile has the pod's namespace, if a ServiceAccount's token is mounted.
	namespaceFile = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"
)

// podIdentity returns an identity that is unique to the pod and survives container restarts. The host name alone is not unique. Pods on the
// host network share a host name, as do pods with the same name in different namespaces. Two such pods could hold a cluster's lock at the
// same time. If the UID is unknown, the namespace at least separates pods in different namespaces.
func podIdentity(host, uid, namespaceFile string) string {
	if uid != "" {
		return host + "_" + uid
	}
	if namespace, err := os.ReadFile(namespaceFile); err == nil {
		return host + "_" + strings.TrimSpace(string(namespace))
	}
	return host
}

// tasksOfWorkload returns the tasks to wake when a StatefulSet or an Etcd changes. These tasks have waited for so long that they are rarely
// requeued.
func (r *TaskReconciler) tasksOfWorkload(ctx context.Context, workload client.Object) (requests []reconcile.Request) {
	tasks := &v1alpha1.EtcdMemberTaskList{}
	if err := r.cache.List(ctx, tasks, client.InNamespace(workload.GetNamespace()), client.UnsafeDisableDeepCopy); err != nil {
		return nil // The tasks are reconciled within a minute anyway.
	}
	for i := range tasks.Items {
		if t := &tasks.Items[i]; t.Spec.ClusterRef.Name == workload.GetName() && r.waits.Wake(client.ObjectKeyFromObject(t)) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(t)})
		}
	}
	return requests
}

// deleting passes events of objects that are being deleted.
func deleting() predicate.Predicate {
	return predicate.NewPredicateFuncs(func(o client.Object) bool { return o.GetDeletionTimestamp() != nil })
}

// reaching passes the update with which a task reaches a state.
func reaching(isReached func(*v1alpha1.EtcdMemberTaskStatus) bool) predicate.Predicate {
	has := func(o client.Object) bool {
		t, ok := o.(*v1alpha1.EtcdMemberTask)
		return ok && isReached(&t.Status)
	}
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool { return has(e.ObjectNew) && !has(e.ObjectOld) }}
}

// givingUp passes the update with which a repair task ends a waiting task. Otherwise the waiting task might be reconciled only much later.
func givingUp() predicate.Predicate {
	return reaching(func(s *v1alpha1.EtcdMemberTaskStatus) bool { return s.GaveUpAt != nil })
}

// finishing passes the update that ends a task, so that the task's watches are stopped.
func finishing() predicate.Predicate {
	return reaching(func(s *v1alpha1.EtcdMemberTaskStatus) bool { return s.Phase.Finished() })
}

// Reconcile makes one pass over a task, and takes at most one step.
func (r *TaskReconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	again, err := r.executor.Reconcile(ctx, request.Namespace, request.Name)
	t := &v1alpha1.EtcdMemberTask{}
	if r.cache.Get(ctx, request.NamespacedName, t) != nil {
		t = nil
	}
	r.wakes.Follow(ctx, request.NamespacedName, t)
	again = r.waits.Stretch(request.NamespacedName, t, again, time.Now())
	if err != nil {
		if ctx.Err() != nil {
			return reconcile.Result{}, nil
		}
		if again > 0 {
			// The error is in the task's status. Retry at the usual interval, because a backoff of several minutes would needlessly delay a
			// member that has come back.
			log.FromContext(ctx).Error(err, "The task can't continue")
			return reconcile.Result{RequeueAfter: again}, nil
		}
		return reconcile.Result{}, err
	}
	return reconcile.Result{RequeueAfter: again}, nil
}
