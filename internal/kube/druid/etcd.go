// Package druid changes etcd-druid's Etcd resource. It suspends and resumes reconciliation, and records the storage that a task has chosen.
// If a cluster has no Etcd resource, the storage is recorded on the StatefulSet.
package druid

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Client reads and changes Etcd resources.
type Client struct {
	api  *kubeclient.Clients
	sets *statefulset.Client
}

// New returns a Client.
func New(api *kubeclient.Clients) *Client {
	return &Client{api: api, sets: statefulset.New(api)}
}

var etcdResource = v1alpha1.GroupVersion.WithResource("etcds")

// suspendAnnotations lists the annotations that turn off etcd-druid's reconciliation and component protection. Their values do not matter.
var suspendAnnotations = []string{v1alpha1.AnnotationDruidSuspend, v1alpha1.AnnotationDruidUnprotected}

// readEtcd reads the cluster's Etcd resource. It returns nil if the resource does not exist.
func (c *Client) readEtcd(ctx context.Context, cluster *model.Cluster) (*unstructured.Unstructured, error) {
	etcd, err := c.api.Dynamic.Resource(etcdResource).Namespace(cluster.Key.Namespace).Get(ctx, cluster.Key.Name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading Etcd %s/%s: %w", cluster.Key.Namespace, cluster.Key.Name, err)
	}
	if seen, ok := cluster.Etcd.Get(); ok && seen.UID != string(etcd.GetUID()) {
		return nil, fmt.Errorf("the Etcd %s/%s was deleted and created again meanwhile (UID %s, now %s), so the cluster must be read again", cluster.Key.Namespace, cluster.Key.Name, seen.UID, etcd.GetUID())
	}
	return etcd, nil
}

// patchEtcd patches the Etcd resource, with the UID and resourceVersion as preconditions.
func (c *Client) patchEtcd(ctx context.Context, etcd *unstructured.Unstructured, metadata, spec map[string]any) (*unstructured.Unstructured, error) {
	if metadata == nil {
		metadata = map[string]any{}
	}
	metadata["uid"], metadata["resourceVersion"] = string(etcd.GetUID()), etcd.GetResourceVersion()
	change := map[string]any{"metadata": metadata}
	if spec != nil {
		change["spec"] = spec
	}
	patch, err := json.Marshal(change)
	if err != nil {
		return nil, err
	}
	return c.api.Dynamic.Resource(etcdResource).Namespace(etcd.GetNamespace()).Patch(ctx, etcd.GetName(), types.MergePatchType, patch, kubeclient.PatchOptions())
}

// annotationsSetByTask returns the suspending annotations that the task has set, according to the record on the Etcd resource.
func annotationsSetByTask(etcd *unstructured.Unstructured, t *v1alpha1.EtcdMemberTask) []string {
	annotations := etcd.GetAnnotations()
	if t.UID == "" || annotations[v1alpha1.AnnotationSuspendedBy] != string(t.UID) {
		return nil
	}
	return slices.DeleteFunc(strings.Split(annotations[v1alpha1.AnnotationSuspendedWith], ","), func(a string) bool { return !slices.Contains(suspendAnnotations, a) })
}

// SuspendedBy reads which suspending annotations the task has set.
func (c *Client) SuspendedBy(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) ([]string, error) {
	if cluster.Key.Kind != model.KindEtcd {
		return nil, nil
	}
	etcd, err := c.readEtcd(ctx, cluster)
	if err != nil || etcd == nil {
		return nil, err
	}
	return annotationsSetByTask(etcd, t), nil
}

// Suspend turns off etcd-druid's reconciliation and component protection for the cluster. It returns the annotations that this task has
// set, in this call or before a crash. Release must not remove annotations that another client has set. Suspend takes over annotations that
// an earlier task left behind, because only one task runs on a cluster at a time.
func (c *Client) Suspend(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (annotations []string, err error) {
	return c.annotateEtcd(ctx, cluster, t, suspendAnnotations)
}

// Unprotect is like Suspend, but etcd-druid continues to reconcile. That is enough for replacing PVCs. Release undoes the change.
func (c *Client) Unprotect(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (annotations []string, err error) {
	return c.annotateEtcd(ctx, cluster, t, []string{v1alpha1.AnnotationDruidUnprotected})
}

func (c *Client) annotateEtcd(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, wanted []string) (annotations []string, err error) {
	subject := fmt.Sprintf("suspending Etcd %s/%s", cluster.Key.Namespace, cluster.Key.Name)
	err = kubeclient.OnConflict(func() error {
		etcd, err := c.readEtcd(ctx, cluster)
		switch {
		case err != nil:
			return err
		case etcd == nil:
			return fmt.Errorf("%s: the Etcd resource does not exist", subject)
		case etcd.GetDeletionTimestamp() != nil:
			return fmt.Errorf("%s: the Etcd resource is being deleted", subject)
		case t.UID == "":
			return fmt.Errorf("%s: the task has no UID", subject)
		}
		has := etcd.GetAnnotations()
		var left []string
		if has[v1alpha1.AnnotationSuspendedBy] != "" {
			left = strings.Split(has[v1alpha1.AnnotationSuspendedWith], ",")
		}
		annotations = nil
		missing := false
		set := map[string]any{}
		for _, a := range suspendAnnotations {
			_, there := has[a]
			if !there && !slices.Contains(wanted, a) {
				continue
			}
			if !there {
				set[a] = "true"
				missing = true
			}
			if !there || slices.Contains(left, a) {
				annotations = append(annotations, a)
			}
		}
		if !missing && (len(annotations) == 0 || has[v1alpha1.AnnotationSuspendedBy] == string(t.UID)) {
			return nil
		}
		set[v1alpha1.AnnotationSuspendedBy], set[v1alpha1.AnnotationSuspendedWith] = string(t.UID), strings.Join(annotations, ",")
		after, err := c.patchEtcd(ctx, etcd, map[string]any{"annotations": set}, nil)
		if err != nil {
			return fmt.Errorf("%s: %w", subject, err)
		}
		for _, a := range wanted {
			if _, there := after.GetAnnotations()[a]; !there {
				return fmt.Errorf("%s: the API server has not kept annotation %s", subject, a)
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return annotations, nil
}

// Release undoes Suspend. It removes the annotations that the task has set, according to the records in the task and on the Etcd resource.
// Release does nothing if the resource is gone, or if another task has suspended the resource since.
func (c *Client) Release(ctx context.Context, cluster *model.Cluster, annotations []string, t *v1alpha1.EtcdMemberTask) error {
	return kubeclient.OnConflict(func() error {
		etcd, err := c.readEtcd(ctx, cluster)
		if err != nil || etcd == nil {
			return err
		}
		has := etcd.GetAnnotations()
		by, marked := has[v1alpha1.AnnotationSuspendedBy]
		if marked && by != string(t.UID) {
			return nil
		}
		change := map[string]any{}
		for _, a := range slices.Concat(annotations, annotationsSetByTask(etcd, t)) {
			if _, there := has[a]; there && slices.Contains(suspendAnnotations, a) {
				change[a] = nil
			}
		}
		for _, a := range []string{v1alpha1.AnnotationSuspendedBy, v1alpha1.AnnotationSuspendedWith} {
			if _, there := has[a]; there {
				change[a] = nil
			}
		}
		if len(change) == 0 {
			return nil
		}
		if _, ours := change[v1alpha1.AnnotationDruidSuspend]; ours && isChangedOnlyByTask(etcd, t) {
			change[v1alpha1.AnnotationDruidOperation] = "reconcile"
		}
		if _, err := c.patchEtcd(ctx, etcd, map[string]any{"annotations": change}, nil); err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("releasing Etcd %s/%s, which the task has suspended: %w", cluster.Key.Namespace, cluster.Key.Name, err)
		}
		return nil
	})
}

// isChangedOnlyByTask reports whether the task's size is the only change to the Etcd's spec that etcd-druid has not reconciled. By default,
// etcd-druid reconciles a changed spec only on request, and no other task can begin until then.
func isChangedOnlyByTask(etcd *unstructured.Unstructured, t *v1alpha1.EtcdMemberTask) bool {
	r := t.Spec.Config.RollVolumes
	if r == nil {
		return false
	}
	observed, _, _ := unstructured.NestedInt64(etcd.Object, "status", "observedGeneration")
	text, _, _ := unstructured.NestedString(etcd.Object, "spec", "storageCapacity")
	changes := int64(1)
	if has, err := resource.ParseQuantity(text); err == nil && r.Size != nil && has.Cmp(*r.Size) != 0 {
		changes = 2 // The size was set and then reverted.
	}
	behind := etcd.GetGeneration() - observed
	return observed > 0 && behind > 0 && behind <= changes
}

// TakeBackCapacity reverts the size in the Etcd resource to the size in the StatefulSet's volume claim templates. This applies if the task
// has changed the size but has not recreated the StatefulSet. Otherwise etcd-druid would try forever to change the templates, which are
// immutable.
func (c *Client) TakeBackCapacity(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	r := t.Spec.Config.RollVolumes
	if r == nil || r.Size == nil {
		return nil
	}
	set, err := c.sets.ReadSet(ctx, cluster.Key.Namespace, cluster.Key.Name)
	if err != nil || set == nil || set.Object.GetDeletionTimestamp() != nil {
		return err
	}
	etcd, err := c.readEtcd(ctx, cluster)
	if err != nil || etcd == nil {
		return err
	}
	text, _, _ := unstructured.NestedString(etcd.Object, "spec", "storageCapacity")
	if has, err := resource.ParseQuantity(text); err != nil || has.Cmp(*r.Size) != 0 {
		return nil // Another client has changed the size since.
	}
	templates := statefulset.ClaimTemplates(&set.Set)
	if len(templates) == 0 {
		return nil
	}
	return c.SetCapacity(ctx, cluster, *templates[0].Spec.Resources.Requests.Storage())
}

// SetCapacity sets the size that an Etcd requests for its volumes.
func (c *Client) SetCapacity(ctx context.Context, cluster *model.Cluster, size resource.Quantity) error {
	subject := fmt.Sprintf("setting spec.storageCapacity of Etcd %s/%s to %s", cluster.Key.Namespace, cluster.Key.Name, &size)
	return kubeclient.OnConflict(func() error {
		etcd, err := c.readEtcd(ctx, cluster)
		switch {
		case err != nil:
			return err
		case etcd == nil:
			return fmt.Errorf("%s: the Etcd resource does not exist", subject)
		}
		text, _, _ := unstructured.NestedString(etcd.Object, "spec", "storageCapacity")
		if has, err := resource.ParseQuantity(text); err == nil && has.Cmp(size) == 0 {
			return nil
		}
		after, err := c.patchEtcd(ctx, etcd, nil, map[string]any{"storageCapacity": size.String()})
		if err != nil {
			return fmt.Errorf("%s: %w", subject, err)
		}
		text, _, _ = unstructured.NestedString(after.Object, "spec", "storageCapacity")
		if has, err := resource.ParseQuantity(text); err != nil || has.Cmp(size) != 0 {
			return kubeclient.Refuse(fmt.Errorf("%s: the API server has stored %q instead", subject, text))
		}
		return nil
	})
}
