package core

import (
	"context"
	"fmt"
	"slices"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// ensure creates or corrects the EtcdMember and the Lease of one member.
func (r *MembersReconciler) ensure(ctx context.Context, spec *ClusterSpec, m adopt.Member, others []v1alpha1.EtcdMember) error {
	name := types.NamespacedName{Namespace: spec.Key.Namespace, Name: m.Name}
	before := &v1alpha1.EtcdMember{}
	err := r.cache.Get(ctx, name, before)
	switch {
	case apierrors.IsNotFound(err):
		before = nil
	case err != nil:
		return fmt.Errorf("reading EtcdMember %s: %w", name, err)
	case before.IsForeign():
		return nil
	case KeyOf(before.Namespace, before.Spec.ClusterRef) != spec.Key || before.Spec.PodName != m.Pod:
		r.reportUnmanaged(spec, before, fmt.Sprintf("EtcdMember %s belongs to pod %s of %s %s and is left alone, so %s has no EtcdMember for pod %s. "+
			"Delete the EtcdMember if it is stale. An EtcdMember owns no other objects",
			m.Name, before.Spec.PodName, before.Spec.ClusterRef.Kind, before.Spec.ClusterRef.Name, spec.Key.Resource(), m.Pod))
		return nil
	case !before.DeletionTimestamp.IsZero():
		return nil // The EtcdMember is recreated after the deletion completes.
	}
	lease, foreign, err := r.heartbeatLease(ctx, spec, m)
	if err != nil || foreign {
		return err
	}

	var labels, leaseLabels map[string]string
	if before != nil {
		labels = before.Labels
	}
	if lease != nil {
		leaseLabels = lease.Labels
	}
	want := spec.NewMember(m, labels)
	if learner := needsLearnerAnnotation(m, before, others); learner {
		want.SetAnnotations(map[string]string{v1alpha1.AnnotationCreateAsLearner: "true"})
	} else if before != nil && before.Annotations[v1alpha1.AnnotationCreateAsLearner] != "" && isVoter(before) {
		// The member has become a voter, so remove the annotation regardless of which client set it.
		if err := r.removeAnnotation(ctx, before); err != nil {
			return err
		}
	}
	if before == nil || !hasMetadata(before, want) || !Manages(before, v1alpha1.FieldManagerController, "") {
		if err := r.apply(ctx, spec, want, before == nil, uidOf(before)); adopt.IsSpecUnknown(err) {
			r.reportUnmanaged(spec, want, adopt.RefuseForeign("create EtcdMember "+m.Name).Error())
			return nil
		} else if err != nil {
			return err
		}
	}
	if before != nil {
		// Remove any conditions that remain from an earlier scale-in.
		if _, err := ApplyConditions(ctx, r.client, before, v1alpha1.FieldManagerMembers, nil); err != nil {
			return client.IgnoreNotFound(err)
		}
	}
	wantLease := spec.NewHeartbeatLease(m, leaseLabels)
	if lease == nil || !hasMetadata(lease, wantLease) {
		uid := types.UID("")
		if lease != nil {
			uid = lease.UID
		}
		return r.apply(ctx, spec, wantLease, false, uid)
	}
	return nil
}

// heartbeatLease reads a member's heartbeat Lease, and returns nil if there is none. foreign is true if an unrelated Lease has that name.
// Such a Lease must not be changed.
func (r *MembersReconciler) heartbeatLease(ctx context.Context, spec *ClusterSpec, m adopt.Member) (lease *coordinationv1.Lease, foreign bool, err error) {
	lease = &coordinationv1.Lease{}
	leaseName := leaseOf(types.NamespacedName{Namespace: spec.Key.Namespace, Name: m.Name})
	err = r.cache.Get(ctx, leaseName, lease)
	if apierrors.IsNotFound(err) {
		err = r.live.Get(ctx, leaseName, lease) // The filtered cache would miss an unrelated Lease with this name.
	}
	switch {
	case apierrors.IsNotFound(err):
		return nil, false, nil
	case err != nil:
		return nil, false, fmt.Errorf("reading Lease %s: %w", leaseName, err)
	case !spec.HasHeartbeat(lease):
		r.reportUnmanaged(spec, lease, fmt.Sprintf("Lease %s is not a heartbeat of %s and is left alone, so member %s has no heartbeat; "+
			"delete the Lease if it is unused", leaseName.Name, spec.Key.Resource(), m.Name))
		return nil, true, nil
	}
	return lease, false, nil
}

func uidOf(m *v1alpha1.EtcdMember) types.UID {
	if m == nil {
		return ""
	}
	return m.UID
}

// needsLearnerAnnotation reports whether a member needs AnnotationCreateAsLearner. The annotation is needed if the cluster already existed when the
// EtcdMember was created, and the member has not become a voter since.
func needsLearnerAnnotation(m adopt.Member, before *v1alpha1.EtcdMember, others []v1alpha1.EtcdMember) bool {
	if before != nil {
		return before.Annotations[v1alpha1.AnnotationCreateAsLearner] != "" && !isVoter(before)
	}
	return slices.ContainsFunc(others, func(o v1alpha1.EtcdMember) bool { return o.Name != m.Name && o.Status.ClusterID != "" })
}

func (r *MembersReconciler) removeAnnotation(ctx context.Context, m *v1alpha1.EtcdMember) error {
	patch := client.RawPatch(types.MergePatchType,
		[]byte(`{"metadata":{"uid":"`+string(m.UID)+`","annotations":{"`+v1alpha1.AnnotationCreateAsLearner+`":null}}}`))
	if err := r.client.Patch(ctx, m.DeepCopy(), patch, client.FieldOwner(v1alpha1.FieldManagerController)); err != nil {
		return fmt.Errorf("removing annotation %s from EtcdMember %s/%s, which votes: %w", v1alpha1.AnnotationCreateAsLearner, m.Namespace, m.Name, err)
	}
	return nil
}

// apply applies an EtcdMember or a Lease. It does not take fields over from other managers.
//
// Each Event names the applied object as related. Otherwise client-go would merge the Events about all members into the first Event.
func (r *MembersReconciler) apply(ctx context.Context, spec *ClusterSpec, want *unstructured.Unstructured, isNew bool, uid types.UID) error {
	if uid != "" {
		want.SetUID(uid) // Fail if the object has been replaced.
	}
	name := fmt.Sprintf("%s %s", want.GetKind(), want.GetName())
	err := r.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(want), client.FieldOwner(v1alpha1.FieldManagerController))
	switch {
	case apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict):
		r.reportUnmanaged(spec, want, fmt.Sprintf("%s is left as it is, because other managers own some of its fields: %v", name, err))
		return nil
	case apierrors.IsInvalid(err):
		r.events.Eventf(spec.Object, want, corev1.EventTypeWarning, reasonCantCreate, "Apply", "%s",
			Clip(fmt.Sprintf("%s can't be created: %v", name, err), MaxNote))
		return nil // Only a change of the workload helps.
	case err != nil:
		return fmt.Errorf("applying %s in namespace %s: %w", name, spec.Key.Namespace, err)
	}
	if isNew {
		r.events.Eventf(spec.Object, want, corev1.EventTypeNormal, reasonMemberCreated, "Create", "Created %s", name)
	}
	return nil
}

// reportUnmanaged records an Event about an object that the controller does not manage and therefore does not change.
func (r *MembersReconciler) reportUnmanaged(spec *ClusterSpec, o client.Object, text string) {
	r.events.Eventf(spec.Object, o, corev1.EventTypeWarning, reasonNotOurs, "Leave", "%s", Clip(text, MaxNote))
}

// hasMetadata reports whether an object already has the desired metadata. The spec is immutable, and is not compared.
func hasMetadata(has metav1.Object, want *unstructured.Unstructured) bool {
	for k, v := range want.GetLabels() {
		if has.GetLabels()[k] != v {
			return false
		}
	}
	for k, v := range want.GetAnnotations() {
		if has.GetAnnotations()[k] != v {
			return false
		}
	}
	for _, owner := range want.GetOwnerReferences() {
		if !slices.ContainsFunc(has.GetOwnerReferences(), func(o metav1.OwnerReference) bool { return o.UID == owner.UID }) {
			return false
		}
	}
	return true
}
