package statefulset

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// isKeepingTemplates reports whether the task leaves the claim templates to the workload's owner.
func isKeepingTemplates(t *v1alpha1.EtcdMemberTask) bool {
	w := t.Status.Workload
	return w != nil && w.KeepTemplate != nil && *w.KeepTemplate
}

// wantedSize returns the size that the volume claim template for the database must request. The size comes from the task, the recorded
// intent or the Etcd resource. A nil result keeps the current size.
func wantedSize(cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) *resource.Quantity {
	r := t.Spec.Config.RollVolumes
	if r == nil {
		return nil
	}
	if e := cluster.Etcd.Value; isKeepingTemplates(t) && e.StorageCapacity > 0 {
		return resource.NewQuantity(e.StorageCapacity, resource.BinarySI)
	}
	if r.Size != nil {
		return r.Size
	}
	if size := cluster.ClaimIntent.Size; size > 0 {
		return resource.NewQuantity(size, resource.BinarySI)
	}
	if e, ok := cluster.Etcd.Get(); ok && e.StorageCapacity > 0 {
		return resource.NewQuantity(e.StorageCapacity, resource.BinarySI)
	}
	return nil
}

// Wanted returns the StatefulSet in the form in which the task recreates it. It changes the StorageClass
// and VolumeAttributesClass of all templates that etcd uses, and the size of the template for the database. The update strategy becomes
// OnDelete. If a keeper adds the members again, the pod management policy becomes Parallel.
func (m *Manifest) Wanted(cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (*unstructured.Unstructured, error) {
	if cluster.NoSet && cluster.Key.Kind == model.KindStatefulSet {
		// The intent is an annotation of the deleted StatefulSet. An invalid annotation was reported while the StatefulSet existed.
		cluster = new(*cluster)
		cluster.ClaimIntent, _ = model.ParseClaimIntent(m.Set.Annotations[v1alpha1.AnnotationClaims])
	}
	wanted := m.clean()
	subject := fmt.Sprintf("StatefulSet %s/%s", m.Set.Namespace, m.Set.Name)
	used := ClaimTemplates(&m.Set)
	if len(used) == 0 {
		return nil, fmt.Errorf("%s has no volume claim templates", subject)
	}
	templates, _, err := unstructured.NestedSlice(wanted.Object, "spec", "volumeClaimTemplates")
	if err != nil {
		return nil, fmt.Errorf("reading the volume claim templates of %s: %w", subject, err)
	}
	for _, template := range templates {
		object, ok := template.(map[string]any)
		if !ok {
			return nil, fmt.Errorf("reading the volume claim templates of %s: a template has the unexpected type %T", subject, template)
		}
		name, _, _ := unstructured.NestedString(object, "metadata", "name")
		unstructured.RemoveNestedField(object, "status")
		if !slices.ContainsFunc(used, func(u corev1.PersistentVolumeClaim) bool { return u.Name == name }) {
			continue
		}
		change := map[string]string{}
		if r := t.Spec.Config.RollVolumes; r != nil && !isKeepingTemplates(t) {
			change["storageClassName"] = cmp.Or(r.StorageClassName, cluster.ClaimIntent.StorageClass)
			change["volumeAttributesClassName"] = cmp.Or(r.VolumeAttributesClassName, cluster.ClaimIntent.AttributesClass)
		}
		if size := wantedSize(cluster, t); size != nil && name == used[0].Name {
			change["resources.requests.storage"] = size.String()
		}
		for field, value := range change {
			if value == "" {
				continue
			}
			if err := unstructured.SetNestedField(object, value, append([]string{"spec"}, strings.Split(field, ".")...)...); err != nil {
				return nil, fmt.Errorf("changing volume claim template %s of %s: %w", name, subject, err)
			}
		}
	}
	policy := appsv1.ParallelPodManagement
	if w := t.Status.Workload; m.isRecreatedLast(t) || (w != nil && w.Method == v1alpha1.VolumesExpanded) {
		policy = cmp.Or(m.Set.Spec.PodManagementPolicy, appsv1.OrderedReadyPodManagement) // The field is immutable, so a change would break the owner's next apply.
	}
	for _, field := range []struct {
		value any
		path  []string
	}{
		{templates, []string{"spec", "volumeClaimTemplates"}},
		{string(policy), []string{"spec", "podManagementPolicy"}},
		{map[string]any{"type": string(appsv1.OnDeleteStatefulSetStrategyType)}, []string{"spec", "updateStrategy"}},
	} {
		if err := unstructured.SetNestedField(wanted.Object, field.value, field.path...); err != nil {
			return nil, fmt.Errorf("changing %s of %s: %w", strings.Join(field.path, "."), subject, err)
		}
	}
	return wanted, nil
}

// isRecreatedLast reports whether the task creates the members' new PVCs itself, and changes the claim templates afterwards.
func (m *Manifest) isRecreatedLast(t *v1alpha1.EtcdMemberTask) bool {
	w := t.Status.Workload
	return (w != nil && w.Method == v1alpha1.VolumesCopied) || (t.Spec.Config.RequestsRejoin() && KeeperOf(&m.Set) == "")
}

// wantedClaims returns the volume claim templates that etcd uses in the requested StatefulSet. The template for the database comes first.
func wantedClaims(wanted *unstructured.Unstructured) ([]corev1.PersistentVolumeClaim, error) {
	m, err := NewManifest(wanted, "")
	if err != nil {
		return nil, err
	}
	return ClaimTemplates(&m.Set), nil
}

// SetOrManifest reads the StatefulSet. If the StatefulSet does not exist, the result is the manifest that is stored for the task.
func (c *Client) SetOrManifest(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (*Manifest, error) {
	m, err := c.ReadSet(ctx, cluster.Key.Namespace, cluster.Key.Name)
	if err != nil || m != nil {
		return m, err
	}
	return c.requireManifest(ctx, t)
}

// dryRun checks that the StatefulSet and the PVCs can be created as the task requests.
func (c *Client) dryRun(ctx context.Context, m *Manifest, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	wanted, err := m.Wanted(cluster, t)
	if err != nil {
		return err
	}
	claims, err := wantedClaims(wanted)
	if err != nil {
		return err
	}
	namespace, name := cluster.Key.Namespace, cluster.Key.Name
	options := kubeclient.CreateOptions()
	options.DryRun = []string{metav1.DryRunAll}
	// The real name is taken. Shorten the new name, because pod names are host names and have at most 63 characters.
	wanted.SetName(kubeclient.Shorten(name, "-dry-run"))
	if _, err := c.api.Dynamic.Resource(Resource).Namespace(namespace).Create(ctx, wanted, options); err != nil {
		return fmt.Errorf("StatefulSet %s/%s can't be created as the task requests: %w", namespace, name, err)
	}
	for i, template := range claims {
		claim := &corev1.PersistentVolumeClaim{Name: kubeclient.Shorten(name, "-dry-run-"+template.Name), Spec: template.Spec}
		made, err := c.api.Core.PersistentVolumeClaims(namespace).Create(ctx, claim, options)
		quota, exceeded := kubeclient.ExceededQuota(err)
		if exceeded && m.isRecreatedLast(t) && t.Status.StartedAt != nil {
			continue // The StatefulSet has no PVC left to create.
		}
		if exceeded && isOnlyExpanding(t) {
			// An expansion creates no PVC, so only the growth has to fit. Only the PVCs of the first template grow.
			if shortfall := quota.StorageShortfall(totalGrowth(cluster, t, claim.Spec.Resources.Requests.Storage().Value())); i == 0 && shortfall > 0 {
				return kubeclient.Refuse(fmt.Errorf("the expanded PVCs of StatefulSet %s/%s would exceed the storage limit of ResourceQuota %s by %s",
					namespace, name, quota.Name, resource.NewQuantity(shortfall, resource.BinarySI)))
			}
			continue
		}
		if err != nil {
			return fmt.Errorf("the PVCs for template %s of StatefulSet %s/%s cannot be created as the task requests: %w", template.Name, namespace, name, err)
		}
		if template.Spec.VolumeAttributesClassName != nil && made.Spec.VolumeAttributesClassName == nil {
			return fmt.Errorf("the PVCs for template %s of StatefulSet %s/%s cannot be created as the task requests. "+
				"The API server drops their VolumeAttributesClass, because the feature gate VolumeAttributesClass is off", template.Name, namespace, name)
		}
	}
	return nil
}

// isOnlyExpanding reports whether the task changes only the size of existing PVCs. A task that requests a VolumeAttributesClass is excluded,
// because only a successful dry run shows whether the API server keeps that field.
func isOnlyExpanding(t *v1alpha1.EtcdMemberTask) bool {
	w, r := t.Status.Workload, t.Spec.Config.RollVolumes
	return w != nil && w.Method == v1alpha1.VolumesExpanded && r != nil && r.VolumeAttributesClassName == ""
}

// totalGrowth returns how many bytes are added if the data PVC of each of the task's members is expanded to size.
func totalGrowth(cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, size int64) (growth int64) {
	for _, named := range t.Spec.Members {
		if m := cluster.Member(named.Name); m != nil {
			growth += max(size-m.Claim.Value.Requested, 0)
		}
	}
	return growth
}

// OrphanSet deletes a StatefulSet but keeps the pods. It does nothing if the StatefulSet is gone, has another UID or is already being
// deleted, because a second deletion could delete the pods too (kubernetes#131284). OrphanSet fails if the stored manifest is stale,
// because the StatefulSet will be recreated from that manifest.
func (c *Client) OrphanSet(ctx context.Context, name, uid string, t *v1alpha1.EtcdMemberTask) error {
	namespace := t.Namespace
	set, err := c.ReadSet(ctx, namespace, name)
	if err != nil || set == nil || set.SetUID != uid || set.Object.GetDeletionTimestamp() != nil {
		return err
	}
	switch kept, err := c.requireManifest(ctx, t); {
	case err != nil:
		return err
	case StaleManifest(kept, set):
		return fmt.Errorf("StatefulSet %s/%s is not deleted yet, because the StatefulSet was changed after its manifest was stored", namespace, name)
	}
	if err := RetainVolumes(ctx, c.api.Core, &set.Set); err != nil {
		return err
	}
	// Delete only the version that was just read. After a conflict, the next pass checks the manifest again.
	options, orphan := kubeclient.Preconditions(types.UID(uid), set.Object.GetResourceVersion()), metav1.DeletePropagationOrphan
	options.PropagationPolicy = &orphan
	err = c.api.Dynamic.Resource(Resource).Namespace(namespace).Delete(ctx, name, options)
	if err == nil || apierrors.IsNotFound(err) || apierrors.IsConflict(err) {
		return nil
	}
	return fmt.Errorf("deleting StatefulSet %s/%s (UID %s) without its pods: %w", namespace, name, uid, err)
}

// CreateSet recreates the StatefulSet from the stored manifest, with the changes that the task requests. An existing StatefulSet is kept,
// and the next pass checks whether that StatefulSet is correct.
func (c *Client) CreateSet(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	m, err := c.requireManifest(ctx, t)
	if err != nil {
		return err
	}
	namespace, name := cluster.Key.Namespace, cluster.Key.Name
	for _, owner := range m.Object.GetOwnerReferences() {
		if e := cluster.Etcd.Value; owner.Kind == string(model.KindEtcd) && string(owner.UID) != e.UID {
			// The owning Etcd resource is gone, so the garbage collector would delete the StatefulSet and the pods.
			return fmt.Errorf("StatefulSet %s/%s was not recreated. The StatefulSet belonged to an Etcd with UID %s, but the Etcd's UID is now %s", namespace, name, owner.UID, cmp.Or(e.UID, "unknown"))
		}
	}
	wanted, err := m.Wanted(cluster, t)
	if err != nil {
		return err
	}
	if _, err := c.api.Dynamic.Resource(Resource).Namespace(namespace).Create(ctx, wanted, kubeclient.CreateOptions()); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("creating StatefulSet %s/%s again: %w", namespace, name, err)
	}
	return errors.Join(c.restoreFieldManagers(ctx, m, namespace, name), ReleaseVolumes(ctx, c.api.Core, &m.Set))
}

// RestoreStrategy restores a StatefulSet's update strategy from the stored manifest. strategy is the type of strategy that the task has
// recorded.
func (c *Client) RestoreStrategy(ctx context.Context, namespace, name, uid, strategy string, t *v1alpha1.EtcdMemberTask) error {
	m, err := c.requireUnverifiedManifest(ctx, t)
	if err != nil {
		return fmt.Errorf("restoring the update strategy of StatefulSet %s/%s to %s: %w", namespace, name, strategy, err)
	}
	whole, found, err := unstructured.NestedMap(m.Object.Object, "spec", "updateStrategy")
	if err != nil || !found || m.Strategy() != strategy {
		return fmt.Errorf("restoring the update strategy of StatefulSet %s/%s to %s: the stored manifest has the strategy %v", namespace, name, strategy, whole)
	}
	patch := kubeclient.JSONPatch(kubeclient.SameUID(uid), kubeclient.Op("replace", "/spec/updateStrategy", whole))
	if _, err := c.api.Dynamic.Resource(Resource).Namespace(namespace).Patch(ctx, name, types.JSONPatchType, patch, kubeclient.PatchOptions()); err != nil {
		return fmt.Errorf("restoring the update strategy of StatefulSet %s/%s (UID %s) to %s: %w", namespace, name, uid, strategy, err)
	}
	return c.restoreFieldManagers(ctx, m, namespace, name)
}
