package bootstrap

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var (
	podResource   = corev1.SchemeGroupVersion.WithResource("pods")
	claimResource = corev1.SchemeGroupVersion.WithResource("persistentvolumeclaims")
)

// checkUnused refuses a StatefulSet whose pods or volumes may belong to a cluster that no EtcdMember knows of.
func (p *Procedure) checkUnused(ctx context.Context, set *appsv1.StatefulSet) error {
	if err := p.checkPodsNotReady(set); err != nil {
		return err
	}
	start, replicas := ordinals(set)
	var templates []string
	for _, t := range set.Spec.VolumeClaimTemplates {
		templates = append(templates, t.Name)
	}
	for _, claim := range p.ScaledAway(templates, start, replicas) {
		found, err := p.get(ctx, claimResource, claim)
		switch {
		case apierrors.IsForbidden(err) && !p.Unattended:
			p.Warnings = append(p.Warnings, fmt.Sprintf("can't check whether members that were scaled in have left data: %v", err))
			return nil
		case err != nil:
			return err
		case found != nil:
			return p.RefuseClaim(claim)
		}
	}
	if !p.Unattended {
		return nil // The user who adopts the cluster knows where these pods and PVCs come from.
	}
	return p.checkNoneOlder(ctx, set, templates)
}

// checkPodsNotReady refuses a StatefulSet with ready pods, because members that wait for a permit are never ready.
func (p *Procedure) checkPodsNotReady(set *appsv1.StatefulSet) error {
	// Without a probe, a pod is ready as soon as the containers run, so readiness proves nothing.
	probed := slices.ContainsFunc(set.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return c.ReadinessProbe != nil })
	if set.Status.ReadyReplicas == 0 || !probed {
		return nil
	}
	advice := "Adopt the cluster without --bootstrap"
	if p.Unattended {
		advice = p.HowToOverrule()
	}
	return refusef("%s in namespace %s has %s and may serve a cluster already, so no bootstrap permit was given. %s",
		p.Key.Resource(), p.Key.Namespace, plural.Of(set.Status.ReadyReplicas, "ready pod"), advice)
}

// checkNoneOlder refuses a StatefulSet that is newer than one of the pods or PVCs. Such an object comes from an earlier StatefulSet with
// the same name, and may contain that cluster's data.
func (p *Procedure) checkNoneOlder(ctx context.Context, set *appsv1.StatefulSet, templates []string) error {
	check := func(resource schema.GroupVersionResource, name string) error {
		o, err := p.get(ctx, resource, name)
		if err != nil || o == nil {
			return err
		}
		if made := o.GetCreationTimestamp(); made.Before(&set.CreationTimestamp) {
			return refusef("%s %s in namespace %s is older than %s and may contain the data of a cluster, so no bootstrap permit was given. %s",
				o.GetKind(), name, p.Key.Namespace, p.Key.Resource(), p.HowToOverrule())
		}
		return nil
	}
	start, replicas := ordinals(set)
	for pod := range model.PodNames(set.Name, start, replicas) {
		if err := check(podResource, pod); err != nil {
			return err
		}
		for _, t := range templates {
			if err := check(claimResource, model.ClaimName(t, pod)); err != nil {
				return err
			}
		}
	}
	return nil
}

// get reads an object in the cluster's namespace. It returns nil if the object does not exist.
func (p *Procedure) get(ctx context.Context, resource schema.GroupVersionResource, name string) (*unstructured.Unstructured, error) {
	o, err := p.Writer.Client.Resource(resource).Namespace(p.Key.Namespace).Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("can't read %s/%s in namespace %s: %w", resource.Resource, name, p.Key.Namespace, err)
	}
	return o, nil
}

func ordinals(set *appsv1.StatefulSet) (start, replicas int) {
	return int(ptr.Deref(set.Spec.Ordinals, appsv1.StatefulSetOrdinals{}).Start), int(ptr.Deref(set.Spec.Replicas, 1))
}

// ScaledAway returns the names of the PVCs that pods beyond the current replicas would have. templates are the names of the
// volumeClaimTemplates, and start is the first ordinal. A bootstrap is refused while any of these PVCs exists (RefuseClaim).
func (c Cluster) ScaledAway(templates []string, start, replicas int) []string {
	var claims []string
	for pod := range model.PodNames(c.Key.Name, start+replicas, v1alpha1.MaxInitialMembers-replicas) {
		for _, t := range templates {
			claims = append(claims, model.ClaimName(t, pod))
		}
	}
	return claims
}

// RefuseClaim refuses a bootstrap because a member that was scaled in has left a PVC. The PVC may contain the data of a cluster that never
// published a status, for example if the only remaining member has lost its volume.
func (c Cluster) RefuseClaim(claim string) error {
	return refusef("PVC %s in namespace %s belongs to a member that %s no longer has, and may contain the data of a cluster, so nothing was changed. "+
		"Scale out to the earlier number of replicas. Do not delete the PVC unless you want to discard that data permanently", claim, c.Key.Namespace, c.Key.Resource())
}
