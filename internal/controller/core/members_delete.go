package core

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// prune deletes the EtcdMembers that no longer have a replica. The deletion can take several reconciliations.
func (r *MembersReconciler) prune(ctx context.Context, spec *ClusterSpec, surplus []v1alpha1.EtcdMember) (reconcile.Result, error) {
	// The cache may be stale. If the cluster has been scaled out again, deleting an EtcdMember would lose the member's bootstrap permit.
	now, err := ReadSpec(ctx, r.live, spec.Key)
	if err != nil {
		return reconcile.Result{}, err
	}
	if !spec.Same(now) {
		return reconcile.Result{RequeueAfter: time.Second}, nil
	}
	tasks, err := r.unfinishedTasks(ctx, r.cache, spec.Key, InCluster(spec.Key)...)
	if err != nil {
		return reconcile.Result{}, err
	}
	switch {
	case spec.Key.Kind == model.KindStatefulSet && spec.Replicas > 0:
		return r.scaleIn(ctx, spec, surplus, tasks)
	case spec.Key.Kind == model.KindStatefulSet && isAwaitingBootstrap(surplus):
		return reconcile.Result{}, nil // The permits are tied to these EtcdMembers. The bootstrap resumes after a scale-out.
	case spec.Key.Kind == model.KindStatefulSet:
		// The cluster is hibernated. The bootstrap record must outlive the EtcdMembers, to prevent the bootstrap of a second cluster.
		if err := r.ensureBootstrapRecord(ctx, spec.Key, surplus); err != nil {
			return reconcile.Result{}, err
		}
	}
	// etcd-druid changes the membership of its clusters itself.
	result := reconcile.Result{}
	for _, m := range surplus {
		there, err := r.hasPod(ctx, m.Namespace, m.Spec.PodName)
		if err != nil {
			return result, err
		}
		if there {
			result.RequeueAfter = podPollInterval
			continue
		}
		why := "its replica is gone"
		if spec.Replicas == 0 {
			why = spec.Key.Resource() + " is scaled to 0"
		}
		if err := r.delete(ctx, spec.Object, &m, tasks, why); err != nil {
			return result, err
		}
	}
	return result, nil
}

// isAwaitingBootstrap reports whether members have bootstrap permits, and none has reported a cluster yet.
func isAwaitingBootstrap(members []v1alpha1.EtcdMember) bool {
	return slices.ContainsFunc(members, func(m v1alpha1.EtcdMember) bool { return m.Spec.Bootstrap != nil }) &&
		!slices.ContainsFunc(members, func(m v1alpha1.EtcdMember) bool { return m.Status.ClusterID != "" })
}

// deleteOrphanedMembers deletes the EtcdMembers of a permanently deleted workload. A missing StatefulSet does not count as deleted while pods or PVCs
// remain, because a recreated StatefulSet could adopt them.
func (r *MembersReconciler) deleteOrphanedMembers(ctx context.Context, key model.Key, members []v1alpha1.EtcdMember) (reconcile.Result, error) {
	if len(members) == 0 {
		return reconcile.Result{}, nil
	}
	if spec, err := ReadSpec(ctx, r.live, key); spec != nil || err != nil {
		return reconcile.Result{}, err // The cache is stale.
	}
	if key.Kind == model.KindStatefulSet {
		// Check separately, because ReadSpec ignores a StatefulSet that an Etcd owns.
		if is, err := hasObject(ctx, r.live, appsv1.SchemeGroupVersion.WithKind("StatefulSet"), key.Namespace, key.Name); is || err != nil {
			return reconcile.Result{}, err
		}
	}
	tasks, err := r.unfinishedTasks(ctx, r.cache, key, InCluster(key)...)
	if err != nil {
		return reconcile.Result{}, err
	}
	kept := membersDeletedWithWorkload(members)
	if key.Kind == model.KindStatefulSet {
		for _, m := range kept {
			if there, err := r.hasPod(ctx, m.Namespace, m.Spec.PodName); there || err != nil {
				return reconcile.Result{RequeueAfter: claimPollInterval}, err
			}
		}
		if there, err := r.hasClaims(ctx, kept); there || err != nil {
			return reconcile.Result{RequeueAfter: claimPollInterval}, err
		}
		if err := r.ensureBootstrapRecord(ctx, key, kept); err != nil {
			return reconcile.Result{}, err
		}
	}
	for _, m := range kept {
		if err := r.delete(ctx, nil, &m, tasks, key.Resource()+" is gone"); err != nil {
			return reconcile.Result{}, err
		}
	}
	return reconcile.Result{}, nil
}

// membersDeletedWithWorkload returns the EtcdMembers to delete together with their workload. These are the EtcdMembers that the controller manages,
// and the EtcdMembers that the plugin created for a cluster that has run since. Other EtcdMembers may be waiting for their workload to be
// created.
func membersDeletedWithWorkload(members []v1alpha1.EtcdMember) []v1alpha1.EtcdMember {
	ran := slices.ContainsFunc(members, func(m v1alpha1.EtcdMember) bool { return m.Status.ClusterID != "" })
	return slices.DeleteFunc(slices.Clone(members), func(m v1alpha1.EtcdMember) bool {
		adopted := m.Spec.ClusterRef.Kind == v1alpha1.ClusterKindStatefulSet && m.Labels[v1alpha1.LabelManagedBy] == v1alpha1.ManagedBy
		return !Manages(&m, v1alpha1.FieldManagerController, "") && (!ran || !adopted)
	})
}

// hasPod reports whether a pod exists. Pods are not cached.
func (r *MembersReconciler) hasPod(ctx context.Context, namespace, name string) (bool, error) {
	return hasObject(ctx, r.live, corev1.SchemeGroupVersion.WithKind("Pod"), namespace, name)
}

// hasClaims reports whether a PVC exists that may hold the data of any of the members.
func (r *MembersReconciler) hasClaims(ctx context.Context, members []v1alpha1.EtcdMember) (bool, error) {
	claim := corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim")
	for _, m := range members {
		if m.Status.Volume != nil && m.Status.Volume.Claim != "" {
			if is, err := hasObject(ctx, r.live, claim, m.Namespace, m.Status.Volume.Claim); is || err != nil {
				return is, err
			}
		}
	}
	// The volume claim templates are gone with the StatefulSet, but the name of a PVC ends with the name of the pod.
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(claim)
	if len(members) == 0 {
		return false, nil
	}
	if err := r.live.List(ctx, list, client.InNamespace(members[0].Namespace)); err != nil {
		return false, fmt.Errorf("listing the PVCs in namespace %s: %w", members[0].Namespace, err)
	}
	for _, c := range list.Items {
		if slices.ContainsFunc(members, func(m v1alpha1.EtcdMember) bool { return strings.HasSuffix(c.Name, "-"+m.Spec.PodName) }) {
			return true, nil
		}
	}
	return false, nil
}

// delete deletes an EtcdMember and its Lease, provided that they have not changed since they were read, no task needs them, and no other
// controller manages them.
func (r *MembersReconciler) delete(ctx context.Context, about client.Object, m *v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask, why string) error {
	if about == nil {
		about = m
	}
	switch {
	case m.Labels[v1alpha1.LabelManagedBy] != v1alpha1.ManagedBy:
		r.events.Eventf(about, m, corev1.EventTypeWarning, reasonNotOurs, "Leave", "%s",
			Clip(fmt.Sprintf("EtcdMember %s no longer has a replica (%s), but was not deleted, because label %s is %q. Delete the EtcdMember manually",
				m.Name, why, v1alpha1.LabelManagedBy, m.Labels[v1alpha1.LabelManagedBy]), MaxNote))
		return nil
	case !m.DeletionTimestamp.IsZero():
		return nil
	case slices.Contains(m.Finalizers, v1alpha1.FinalizerTask) || taskWithMember(tasks, m.Name) != "":
		return nil // The end of the task triggers another reconciliation.
	}
	err := r.client.Delete(ctx, m.DeepCopy(), client.Preconditions{UID: &m.UID, ResourceVersion: &m.ResourceVersion})
	switch {
	case apierrors.IsConflict(err):
		return errChanged
	case client.IgnoreNotFound(err) != nil:
		return fmt.Errorf("deleting EtcdMember %s/%s: %w", m.Namespace, m.Name, err)
	}
	log.FromContext(ctx).Info("Deleted an EtcdMember", "namespace", m.Namespace, "member", m.Name, "because", why)
	r.events.Eventf(about, m, corev1.EventTypeNormal, reasonMemberDeleted, "Delete", "Deleted EtcdMember %s: %s", m.Name, why)
	lease := &coordinationv1.Lease{}
	name := leaseOf(types.NamespacedName{Namespace: m.Namespace, Name: m.Name})
	if err := r.live.Get(ctx, name, lease); err != nil {
		return client.IgnoreNotFound(err)
	}
	if lease.Labels[v1alpha1.LabelComponent] != v1alpha1.ComponentHeartbeat || lease.Labels[v1alpha1.LabelManagedBy] != v1alpha1.ManagedBy ||
		lease.Labels[v1alpha1.LabelPartOf] != m.Spec.ClusterRef.Name {
		return nil
	}
	if err := r.client.Delete(ctx, lease, client.Preconditions{UID: &lease.UID, ResourceVersion: &lease.ResourceVersion}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("deleting Lease %s: %w", name, err)
	}
	return nil
}

// ensureBootstrapRecord ensures that a StatefulSet's cluster has a bootstrap record before the last EtcdMember is deleted. A cluster that was adopted
// while running has no record yet.
func (r *MembersReconciler) ensureBootstrapRecord(ctx context.Context, key model.Key, members []v1alpha1.EtcdMember) error {
	var id v1alpha1.EtcdID
	for _, m := range members {
		id = cmp.Or(m.Status.ClusterID, id)
	}
	if id == "" {
		return nil // No member has ever reported a cluster.
	}
	w := bootstrap.Writer{Client: r.dynamic, FieldManager: v1alpha1.FieldManagerController}
	_, err := w.Remember(ctx, key, id, time.Now())
	return err
}

func (r *MembersReconciler) unfinishedTasks(ctx context.Context, c client.Reader, key model.Key, opts ...client.ListOption) ([]v1alpha1.EtcdMemberTask, error) {
	if r.noTasks {
		return nil, nil
	}
	return UnfinishedTasks(ctx, c, key, opts...)
}
