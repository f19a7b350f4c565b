package volumes

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// annotationDefaultClass marks the default StorageClass.
const annotationDefaultClass = "storageclass.kubernetes.io/is-default-class"

// ReadClasses reads the named StorageClasses. The result is unknown without permission to read them.
func (c *Client) ReadClasses(ctx context.Context, names []string) (model.Fact[map[string]model.StorageClass], error) {
	classes := map[string]model.StorageClass{}
	for _, name := range names {
		class, err := c.api.Storage.StorageClasses().Get(ctx, name, metav1.GetOptions{})
		switch {
		case apierrors.IsNotFound(err):
		case apierrors.IsForbidden(err):
			return model.Fact[map[string]model.StorageClass]{}, nil
		case err != nil:
			return model.Fact[map[string]model.StorageClass]{}, fmt.Errorf("reading StorageClass %s: %w", name, err)
		default:
			m := model.StorageClass{
				Name: name, Provisioner: class.Provisioner, Expandable: class.AllowVolumeExpansion != nil && *class.AllowVolumeExpansion,
				Default: strings.EqualFold(class.Annotations[annotationDefaultClass], "true"), Static: class.Provisioner == safety.NoProvisioner,
				FixedPath: safety.FixedPath(class.Parameters),
			}
			if m.Static {
				if m.Available, err = c.Available(ctx, name); err != nil {
					return model.Fact[map[string]model.StorageClass]{}, err
				}
			}
			classes[name] = m
		}
	}
	return model.Known(classes, model.SourceWorkload, time.Now()), nil
}

// Available returns the size of the largest unclaimed volume of a StorageClass. The result is unknown without permission to list volumes.
func (c *Client) Available(ctx context.Context, class string) (model.Fact[int64], error) {
	unclaimed, err := c.Unclaimed(ctx, class)
	if apierrors.IsForbidden(err) {
		return model.Fact[int64]{}, nil
	}
	if err != nil {
		return model.Fact[int64]{}, err
	}
	largest := int64(0)
	for _, v := range unclaimed {
		largest = max(largest, v.Spec.Capacity.Storage().Value())
	}
	return model.Known(largest, model.SourceWorkload, time.Now()), nil
}

// Unclaimed lists the volumes of a StorageClass that a new PVC can bind.
func (c *Client) Unclaimed(ctx context.Context, class string) (unclaimed []*corev1.PersistentVolume, err error) {
	list, err := c.api.Core.PersistentVolumes().List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("listing PersistentVolumes: %w", err)
	}
	for i := range list.Items {
		if v := &list.Items[i]; v.Spec.StorageClassName == class && v.Status.Phase == corev1.VolumeAvailable {
			unclaimed = append(unclaimed, v)
		}
	}
	return unclaimed, nil
}

// AllowedTopologies returns where a StorageClass can create volumes. It returns nil if the class has no such limit. Read errors are ignored,
// because a helper pod reveals the problem later.
func (c *Client) AllowedTopologies(ctx context.Context, className string) []corev1.TopologySelectorTerm {
	if className == "" {
		return nil
	}
	class, err := c.api.Storage.StorageClasses().Get(ctx, className, metav1.GetOptions{})
	if err != nil {
		return nil
	}
	return class.AllowedTopologies
}

// Unmountable returns the members' nodes that the allowed topologies exclude, keyed by member name.
func (c *Client) Unmountable(ctx context.Context, cluster *model.Cluster, allowed []corev1.TopologySelectorTerm) map[string]string {
	if len(allowed) == 0 {
		return nil
	}
	excluded := map[string]string{}
	for i := range cluster.Members {
		m := &cluster.Members[i]
		name := m.PodState.Value.Node
		if name == "" {
			continue
		}
		if node, err := c.api.Core.Nodes().Get(ctx, name, metav1.GetOptions{}); err == nil && !isInTopologies(allowed, node.Labels) {
			excluded[m.Name] = name
		}
	}
	return excluded
}

// isInTopologies reports whether a node has all labels of one of the terms.
func isInTopologies(terms []corev1.TopologySelectorTerm, labels map[string]string) bool {
	return slices.ContainsFunc(terms, func(term corev1.TopologySelectorTerm) bool {
		return !slices.ContainsFunc(term.MatchLabelExpressions, func(r corev1.TopologySelectorLabelRequirement) bool {
			return !slices.Contains(r.Values, labels[r.Key])
		})
	})
}

// immediateClass returns a StorageClass if it is known to provision volumes without waiting for a pod.
func (c *Client) immediateClass(ctx context.Context, name string) (*storagev1.StorageClass, error) {
	class, err := kubeclient.Find(ctx, c.api.Storage.StorageClasses().Get, "StorageClass", name)
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, err
	}
	if class == nil || class.Provisioner == safety.NoProvisioner || ptr.Deref(class.VolumeBindingMode, "") == storagev1.VolumeBindingWaitForFirstConsumer {
		return nil, nil
	}
	return class, nil
}

// ImmediateClassOf is like immediateClass, for a PVC that does not exist yet. It uses a dry run to find the default StorageClass.
func (c *Client) ImmediateClassOf(ctx context.Context, claim *corev1.PersistentVolumeClaim) (*storagev1.StorageClass, error) {
	made, err := c.api.Core.PersistentVolumeClaims(claim.Namespace).Create(ctx, claim, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	if err != nil {
		return nil, err
	}
	return c.immediateClass(ctx, safety.KindOf(made).StorageClass)
}
