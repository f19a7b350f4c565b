package memberpods

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// CreateMemberPod creates a missing pod as the StatefulSet controller would. Under OrderedReady, that controller creates no pod while a
// member with a lower ordinal is held. CreateMemberPod does nothing if the pod exists. It fails if one of the pod's PVCs is missing,
// because the member would start without data.
func (c *Client) CreateMemberPod(ctx context.Context, namespace, set, setUID, name string) error {
	if pod, err := c.api.FindPod(ctx, namespace, name); err != nil || pod != nil {
		return err
	}
	if err := c.createMemberPod(ctx, namespace, set, setUID, name); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("creating pod %s/%s for StatefulSet %s: %w", namespace, name, set, err)
	}
	return nil
}

func (c *Client) createMemberPod(ctx context.Context, namespace, setName, setUID, name string) error {
	m, err := c.sets.ReadSet(ctx, namespace, setName)
	if err != nil {
		return err
	}
	if m == nil || m.SetUID != setUID || m.Set.DeletionTimestamp != nil {
		return fmt.Errorf("the StatefulSet with UID %s is gone or is being deleted", setUID)
	}
	set := &m.Set
	ordinal, err := strconv.Atoi(strings.TrimPrefix(name, setName+"-"))
	index := ordinal - int(ptr.Deref(set.Spec.Ordinals, appsv1.StatefulSetOrdinals{}).Start)
	if err != nil || index < 0 || index >= int(ptr.Deref(set.Spec.Replicas, 1)) {
		return errors.New("the pod is not one of the StatefulSet's replicas")
	}
	for _, template := range set.Spec.VolumeClaimTemplates {
		claim := model.ClaimName(template.Name, name)
		if found, err := c.api.FindClaim(ctx, namespace, claim); err != nil {
			return err
		} else if found == nil || found.DeletionTimestamp != nil {
			return fmt.Errorf("PVC %s is missing or being deleted", claim)
		}
	}
	return c.CreatePodOf(ctx, set, name, revisionFor(set, index), nil)
}

// CreatePodOf creates a pod of a StatefulSet from a revision. If change is not nil, it can modify the pod before the pod is created.
func (c *Client) CreatePodOf(ctx context.Context, set *appsv1.StatefulSet, name, revision string, change func(*unstructured.Unstructured) error) error {
	namespace := set.Namespace
	pod, err := c.podTemplateOf(ctx, namespace, revision)
	if err != nil {
		return err
	}
	if err := MakePod(pod, set, name, revision); err != nil {
		return err
	}
	if change != nil {
		if err := change(pod); err != nil {
			return err
		}
	}
	_, err = c.api.Dynamic.Resource(corev1.SchemeGroupVersion.WithResource("pods")).Namespace(namespace).Create(ctx, pod, kubeclient.CreateOptions())
	return err
}

// MakePod turns a pod template into the pod that the StatefulSet controller would create.
func MakePod(pod *unstructured.Unstructured, set *appsv1.StatefulSet, name, revision string) error {
	namespace, setName := set.Namespace, set.Name
	var volumes []any
	for _, template := range set.Spec.VolumeClaimTemplates {
		volumes = append(volumes, map[string]any{"name": template.Name, "persistentVolumeClaim": map[string]any{"claimName": model.ClaimName(template.Name, name)}})
	}
	others, _, _ := unstructured.NestedSlice(pod.Object, "spec", "volumes")
	for _, other := range others {
		v, _ := other.(map[string]any)
		if !slices.ContainsFunc(set.Spec.VolumeClaimTemplates, func(t corev1.PersistentVolumeClaim) bool { return t.Name == v["name"] }) {
			volumes = append(volumes, other)
		}
	}
	labels := pod.GetLabels()
	if labels == nil {
		labels = map[string]string{}
	}
	labels[appsv1.StatefulSetPodNameLabel], labels[appsv1.PodIndexLabel], labels[appsv1.StatefulSetRevisionLabel] = name, strings.TrimPrefix(name, setName+"-"), revision
	pod.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Pod"))
	pod.SetName(name)
	pod.SetGenerateName(setName + "-")
	pod.SetNamespace(namespace)
	pod.SetLabels(labels)
	// Omit BlockOwnerDeletion, which would require another permission.
	pod.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Name: setName, UID: set.UID, Controller: new(true)}})
	for field, value := range map[string]any{"hostname": name, "subdomain": set.Spec.ServiceName, "volumes": volumes} {
		if err := unstructured.SetNestedField(pod.Object, value, "spec", field); err != nil {
			return err
		}
	}
	return nil
}

// revisionFor returns the revision from which the StatefulSet controller creates the replica with the given index. That is the old revision
// if a rolling update has not reached the replica.
func revisionFor(set *appsv1.StatefulSet, index int) string {
	old := int32(0)
	if s := set.Spec.UpdateStrategy; s.RollingUpdate != nil {
		old = ptr.Deref(s.RollingUpdate.Partition, 0)
	} else if s.Type == appsv1.RollingUpdateStatefulSetStrategyType {
		old = set.Status.CurrentReplicas
	}
	if index < int(old) {
		return set.Status.CurrentRevision
	}
	return set.Status.UpdateRevision
}

// podTemplateOf reads the pod template of a ControllerRevision, including fields that only a newer API server knows.
func (c *Client) podTemplateOf(ctx context.Context, namespace, revision string) (*unstructured.Unstructured, error) {
	list, err := c.api.Dynamic.Resource(appsv1.SchemeGroupVersion.WithResource("controllerrevisions")).Namespace(namespace).
		List(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + revision})
	if err != nil {
		return nil, fmt.Errorf("reading ControllerRevision %s: %w", revision, err)
	}
	for _, item := range list.Items {
		if template, found, _ := unstructured.NestedMap(item.Object, "data", "spec", "template"); found {
			delete(template, "$patch")
			return &unstructured.Unstructured{Object: template}, nil
		}
	}
	return nil, fmt.Errorf("ControllerRevision %q does not exist, or has no pod template", revision)
}
