package restorepods

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// After a cluster's StatefulSet is deleted, only the names of its PVCs link the PVCs and the retained volumes to that cluster.

// FindOldClaims returns the bound PVCs of a cluster whose StatefulSet may be gone. It also returns the names of the volume claim templates of
// those PVCs, and of the PVCs whose volumes are retained.
func (c *Client) FindOldClaims(ctx context.Context, namespace, cluster string) (claims, templates []string, err error) {
	var sets appsv1.StatefulSetList
	list, err := c.api.Dynamic.Resource(appsv1.SchemeGroupVersion.WithResource("statefulsets")).Namespace(namespace).List(ctx, metav1.ListOptions{})
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(list.UnstructuredContent(), &sets)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("listing the StatefulSets in namespace %s: %w", namespace, err)
	}
	existing, err := c.api.Core.PersistentVolumeClaims(namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, nil, fmt.Errorf("listing the PVCs in namespace %s: %w", namespace, err)
	}
	isOfCluster := func(claim string) bool {
		template := templateOf(claim, cluster)
		if template == "" || isOfOtherSet(claim, cluster, sets.Items) {
			return false
		}
		if !slices.Contains(templates, template) {
			templates = append(templates, template)
		}
		return true
	}
	for _, claim := range existing.Items {
		if isOfCluster(claim.Name) && claim.Spec.VolumeName != "" {
			claims = append(claims, claim.Name)
		}
	}
	volumes, err := c.api.Core.PersistentVolumes().List(ctx, metav1.ListOptions{})
	if err != nil {
		return claims, templates, fmt.Errorf("listing the PersistentVolumes: %w", err)
	}
	for _, pv := range volumes.Items {
		if ref := pv.Spec.ClaimRef; ref != nil && ref.Namespace == namespace {
			former, _ := safety.FormerClaimOf(pv.Annotations, ref.Name)
			isOfCluster(cmp.Or(former.Name, ref.Name))
		}
	}
	return claims, templates, nil
}

// templateOf returns the volume claim template from which a StatefulSet would make a PVC. It returns an empty string if the PVC's name does not fit.
func templateOf(claim, set string) string {
	i := strings.LastIndex(claim, "-"+set+"-")
	if _, isPod := model.Ordinal(set, claim[i+1:]); i <= 0 || !isPod {
		return ""
	}
	return claim[:i]
}

// isOfOtherSet reports whether another StatefulSet has a PVC of that name. The PVC data-etcd-main-0 fits both etcd-main and main.
func isOfOtherSet(claim, cluster string, sets []appsv1.StatefulSet) bool {
	return slices.ContainsFunc(sets, func(s appsv1.StatefulSet) bool {
		hasTemplate := func(t corev1.PersistentVolumeClaim) bool { return t.Name == templateOf(claim, s.Name) }
		return s.Name != cluster && slices.ContainsFunc(s.Spec.VolumeClaimTemplates, hasTemplate)
	})
}
