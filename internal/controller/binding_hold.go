package controller

import (
	"context"
	"fmt"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file keeps the controller's RoleBinding in a namespace while a task there is unfinished (safety rule 14).
//
// Deleting a namespace deletes its RoleBindings. The controller of a limited installation could then neither end the task nor remove the task's
// finalizers, and the namespace would stay Terminating. A RoleBinding that a finalizer keeps is still in force.
//
// A task does not wait for the finalizer. A task cannot take its lock in a terminating namespace, and Kubernetes waits several seconds before it
// empties a namespace.

// bindingHolder sets and removes the finalizer of one namespace's RoleBinding. The reconciler does not read the cache, which may lack a task.
type bindingHolder struct {
	live   client.Reader
	client client.Client
}

// setupBindingHold registers the reconciler for the namespaces of a limited installation. It does nothing if the list is empty.
func setupBindingHold(mgr manager.Manager, namespaces []string) error {
	if len(namespaces) == 0 {
		return nil
	}
	toNamespace := handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, t client.Object) []string { return []string{t.GetNamespace()} })
	needChanged := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return needsController(*e.ObjectOld.(*v1alpha1.EtcdMemberTask)) != needsController(*e.ObjectNew.(*v1alpha1.EtcdMemberTask))
	}}
	// The previous controller may have stopped after the last task was gone, and before removing the finalizer.
	atStart := source.TypedFunc[string](func(_ context.Context, queue workqueue.TypedRateLimitingInterface[string]) error {
		for _, namespace := range namespaces {
			queue.Add(namespace)
		}
		return nil
	})
	err := builder.TypedControllerManagedBy[string](mgr).Named("rolebinding-holds").
		Watches(&v1alpha1.EtcdMemberTask{}, toNamespace, builder.WithPredicates(needChanged)).
		WatchesRawSource(atStart).
		Complete(&bindingHolder{live: mgr.GetAPIReader(), client: mgr.GetClient()})
	if err != nil {
		return fmt.Errorf("setting up the reconciler of the controller's RoleBindings: %w", err)
	}
	return nil
}

func needsController(t v1alpha1.EtcdMemberTask) bool {
	return !t.Status.Phase.Finished() || slices.Contains(t.Finalizers, v1alpha1.FinalizerTask)
}

// Reconcile makes the RoleBinding have the finalizer if, and only if, a task in the namespace needs the controller.
func (r *bindingHolder) Reconcile(ctx context.Context, namespace string) (reconcile.Result, error) {
	binding := &rbacv1.RoleBinding{}
	switch err := r.live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: installscope.Binding}, binding); {
	case apierrors.IsForbidden(err), apierrors.IsNotFound(err):
		return reconcile.Result{}, nil // The namespace is gone, or the controller has its permissions from another binding.
	case err != nil:
		return reconcile.Result{}, fmt.Errorf("reading RoleBinding %s/%s: %w", namespace, installscope.Binding, err)
	}
	tasks := &v1alpha1.EtcdMemberTaskList{}
	if err := r.live.List(ctx, tasks, client.InNamespace(namespace)); err != nil {
		return reconcile.Result{}, fmt.Errorf("listing the EtcdMemberTasks in namespace %s: %w", namespace, err)
	}
	change := controllerutil.RemoveFinalizer
	if slices.ContainsFunc(tasks.Items, needsController) {
		change = controllerutil.AddFinalizer
	}
	patch := client.MergeFromWithOptions(binding.DeepCopy(), client.MergeFromWithOptimisticLock{})
	if !change(binding, installscope.Finalizer) {
		return reconcile.Result{}, nil
	}
	if err := r.client.Patch(ctx, binding, patch, client.FieldOwner(v1alpha1.FieldManagerController)); client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, fmt.Errorf("changing finalizer %s of RoleBinding %s/%s: %w", installscope.Finalizer, namespace, installscope.Binding, err)
	}
	return reconcile.Result{}, nil
}
