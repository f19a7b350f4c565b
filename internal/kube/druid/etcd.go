// Package druid changes the Etcd of etcd-druid: it suspends and resumes reconciliation, and records the storage that a task has chosen.
// Without an Etcd, that record goes on the StatefulSet.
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

// Client reads and changes Etcds.
type Client struct {
	api  *kubeclient.Clients
	sets *statefulset.Client
}

// New returns a Client.
func New(api *kubeclient.Clients) *Client {
	return &Client{api: api, sets: statefulset.New(api)}
}

var etcdResource = v1alpha1.GroupVersion.WithResource("etcds")

// suspending are the annotations that stop etcd-druid's reconciliation and its protection of a cluster's objects. Their values do
// not matter.
var suspending = []string{v1alpha1.AnnotationDruidSuspend, v1alpha1.AnnotationDruidUnprotected}

// readEtcd reads the cluster's Etcd; nil: there is none.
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

// patchEtcd changes the Etcd, if it is as it was read.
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

// ours are the suspending annotations that the task has set, as recorded on the Etcd.
func ours(etcd *unstructured.Unstructured, t *v1alpha1.EtcdMemberTask) []string {
	annotations := etcd.GetAnnotations()
	if t.UID == "" || annotations[v1alpha1.AnnotationSuspendedBy] != string(t.UID) {
		return nil
	}
	return slices.DeleteFunc(strings.Split(annotations[v1alpha1.AnnotationSuspendedWith], ","), func(a string) bool { return !slices.Contains(suspending, a) })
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
	return ours(etcd, t), nil
}

// Suspend stops etcd-druid's reconciliation and protection of the cluster's objects. It returns the annotations that this task
// has set, now or before a crash; Release must not remove those that another client has set. It takes over what a former task has
// left behind, since a cluster never has two tasks.
func (c *Client) Suspend(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (annotations []string, err error) {
	return c.annotateEtcd(ctx, cluster, t, suspending)
}

// Unprotect is like Suspend, but etcd-druid continues to reconcile. That suffices to replace claims. Release undoes it.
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
			return fmt.Errorf("%s: there is none", subject)
		case etcd.GetDeletionTimestamp() != nil:
			return fmt.Errorf("%s: it is being deleted", subject)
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
		for _, a := range suspending {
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

// Release undoes Suspend: it removes the annotations that the task has set, by the task's record and the Etcd's. It does nothing
// if the Etcd is gone, or if another task has suspended it since.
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
		for _, a := range slices.Concat(annotations, ours(etcd, t)) {
			if _, there := has[a]; there && slices.Contains(suspending, a) {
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
		if _, ours := change[v1alpha1.AnnotationDruidSuspend]; ours && changedByTask(etcd, t) {
			change[v1alpha1.AnnotationDruidOperation] = "reconcile"
		}
		if _, err := c.patchEtcd(ctx, etcd, map[string]any{"annotations": change}, nil); err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("releasing Etcd %s/%s, which the task has suspended: %w", cluster.Key.Namespace, cluster.Key.Name, err)
		}
		return nil
	})
}

// changedByTask reports whether the task's size is all that druid has not reconciled of the Etcd's spec. By default druid reconciles a
// changed spec only on request, and until then no other task could begin.
func changedByTask(etcd *unstructured.Unstructured, t *v1alpha1.EtcdMemberTask) bool {
	r := t.Spec.Config.RollVolumes
	if r == nil {
		return false
	}
	observed, _, _ := unstructured.NestedInt64(etcd.Object, "status", "observedGeneration")
	text, _, _ := unstructured.NestedString(etcd.Object, "spec", "storageCapacity")
	changes := int64(1)
	if has, err := resource.ParseQuantity(text); err == nil && r.Size != nil && has.Cmp(*r.Size) != 0 {
		changes = 2 // set, and taken back
	}
	behind := etcd.GetGeneration() - observed
	return observed > 0 && behind > 0 && behind <= changes
}

// TakeBackCapacity sets the Etcd's size back to that of its StatefulSet's claim templates, if the task has changed it and has not
// created the StatefulSet again. Otherwise etcd-druid would try for ever to change the templates, which are immutable.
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
		return nil // somebody else has changed it since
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
			return fmt.Errorf("%s: there is none", subject)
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
