package controller

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/etcdmember/kubectl-etcdmember/internal/controller/core"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// reportKeeper copies the report of each snapshot Job's pod to the cluster's CronJob. It has its own informers, because the manager's cache may
// belong to another operator, and would then hold every pod.
type reportKeeper struct{ jobs *snapshotjob.Client }

// savedSnapshot is a request to the reportKeeper. The request has the report, because the pod may be gone by then.
type savedSnapshot struct {
	namespace string
	report    snapshotjob.Report
}

// SetupWithManager registers the reconciler.
func (r *reportKeeper) SetupWithManager(mgr manager.Manager) error {
	api, err := kubeclient.New(mgr.GetConfig())
	if err != nil {
		return err
	}
	r.jobs = snapshotjob.New(api)
	c, err := controller.NewTyped("snapshot-reports", mgr, controller.TypedOptions[savedSnapshot]{Reconciler: r})
	if err != nil {
		return fmt.Errorf("setting up the reconciler of snapshot reports: %w", err)
	}
	toReport := handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []savedSnapshot {
		if report, ok := snapshotjob.ReportOf(o.(*corev1.Pod)); ok {
			return []savedSnapshot{{o.GetNamespace(), report}}
		}
		return nil
	})
	for _, namespace := range core.ManagedNamespaces(mgr.GetCache()) {
		informer := newPermittedInformer(listSnapshotPods(api, namespace), &corev1.Pod{}, 0, nil)
		run := manager.RunnableFunc(func(ctx context.Context) error { informer.RunWithContext(ctx); return nil })
		pods := &source.TypedInformer[client.Object, savedSnapshot]{Informer: informer, Handler: toReport}
		if err := errors.Join(informer.SetTransform(strip), c.Watch(pods), mgr.Add(run)); err != nil {
			return fmt.Errorf("watching the pods of snapshot Jobs: %w", err)
		}
	}
	return nil
}

func listSnapshotPods(api *kubeclient.Clients, namespace string) cache.ListerWatcher {
	pods, selector := api.Core.Pods(namespace), component(v1alpha1.ComponentSnapshot).String()
	return &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			o.LabelSelector = selector
			return pods.List(ctx, o)
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			o.LabelSelector = selector
			return pods.Watch(ctx, o)
		},
	}
}

// Reconcile records one report. Without permission to patch the CronJob, a restore reads the report from the pod.
func (r *reportKeeper) Reconcile(ctx context.Context, saved savedSnapshot) (reconcile.Result, error) {
	err := kubeclient.OnConflict(func() error { return r.jobs.KeepReport(ctx, saved.namespace, saved.report) })
	if apierrors.IsForbidden(err) {
		err = reconcile.TerminalError(err)
	}
	return reconcile.Result{}, err
}
