package statefulset

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/declarations"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Resource is the API resource of StatefulSets.
var Resource = appsv1.SchemeGroupVersion.WithResource("statefulsets")

// Manifest is a StatefulSet that was either read from the API server or stored for a task.
type Manifest struct {
	// SetUID is the UID that the StatefulSet has, or had when it was stored.
	SetUID string
	// Object has all fields, including fields that this version does not know. Set has the known fields in typed form.
	Object *unstructured.Unstructured
	Set    appsv1.StatefulSet
}

// NewManifest parses a StatefulSet.
func NewManifest(object *unstructured.Unstructured, setUID string) (*Manifest, error) {
	m := &Manifest{SetUID: setUID, Object: object}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &m.Set); err != nil {
		return nil, fmt.Errorf("parsing StatefulSet %s/%s: %w", object.GetNamespace(), object.GetName(), err)
	}
	return m, nil
}

// ReadSet reads a StatefulSet. It returns nil if the StatefulSet does not exist.
func (c *Client) ReadSet(ctx context.Context, namespace, name string) (*Manifest, error) {
	object, err := c.api.Dynamic.Resource(Resource).Namespace(namespace).Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading StatefulSet %s/%s: %w", namespace, name, err)
	}
	m, err := NewManifest(object, string(object.GetUID()))
	if err != nil {
		return nil, err
	}
	return c.withDataTemplate(ctx, m.withDeclarations(ctx))
}

// withDeclarations adds the annotations that a running task has recorded, and that the StatefulSet has lost since. Only the typed form gets them, so
// they are never written back.
func (m *Manifest) withDeclarations(ctx context.Context) *Manifest {
	o := declarations.Object{Kind: v1alpha1.ClusterKindStatefulSet, Namespace: m.Set.Namespace, Name: m.Set.Name}
	m.Set.Annotations = declarations.Complete(ctx, o, m.Set.Annotations)
	return m
}

// serverSetFields lists the metadata fields that the API server sets. A new object must not have these fields.
var serverSetFields = []string{"uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "managedFields", "selfLink"}

// deletionFinalizers lists the finalizers that a deletion adds.
var deletionFinalizers = []string{metav1.FinalizerOrphanDependents, metav1.FinalizerDeleteDependents}

// clean returns a copy of the object without the fields that a new object must not have.
func (m *Manifest) clean() *unstructured.Unstructured {
	object := m.Object.DeepCopy()
	for _, field := range serverSetFields {
		unstructured.RemoveNestedField(object.Object, "metadata", field)
	}
	unstructured.RemoveNestedField(object.Object, "status")
	finalizers := slices.DeleteFunc(object.GetFinalizers(), func(f string) bool { return slices.Contains(deletionFinalizers, f) })
	if len(finalizers) == 0 {
		finalizers = nil
	}
	object.SetFinalizers(finalizers)
	annotations := object.GetAnnotations()
	maps.DeleteFunc(annotations, func(k, _ string) bool { return k == v1alpha1.AnnotationSetUID })
	if len(annotations) == 0 {
		annotations = nil
	}
	object.SetAnnotations(annotations)
	return object
}

// encode returns the stored form of the manifest. This form includes the field managers, which restoreFieldManagers needs.
func (m *Manifest) encode() (string, error) {
	object := m.clean()
	object.SetAnnotations(labels.Merge(object.GetAnnotations(), labels.Set{v1alpha1.AnnotationSetUID: m.SetUID}))
	object.SetManagedFields(m.managers())
	b, err := json.Marshal(object.Object)
	if err == nil && len(b) > manifestLimit {
		object.SetManagedFields(nil)
		b, err = json.Marshal(object.Object)
	}
	if err != nil {
		return "", fmt.Errorf("encoding StatefulSet %s/%s: %w", object.GetNamespace(), object.GetName(), err)
	}
	return string(b), nil
}

func decode(text string) (*Manifest, error) {
	object := &unstructured.Unstructured{}
	if err := object.UnmarshalJSON([]byte(text)); err != nil {
		return nil, err
	}
	uid := object.GetAnnotations()[v1alpha1.AnnotationSetUID]
	if uid == "" {
		return nil, fmt.Errorf("the manifest has no annotation %s", v1alpha1.AnnotationSetUID)
	}
	return NewManifest(object, uid)
}

// hash returns a checksum of the manifest. The update strategy is excluded, because HoldStrategy stores the manifest again with the current
// strategy, and the task records the strategy separately.
func (m *Manifest) hash() string {
	object := m.clean()
	unstructured.RemoveNestedField(object.Object, "spec", "updateStrategy")
	text, _ := json.Marshal(object.Object) // The object was parsed from JSON, and Marshal sorts the keys.
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:])
}

// ChangedFor reports whether a stored manifest differs from the hash that the task has recorded. Without this check, anyone who can write
// the ConfigMap could make the controller run any pod. Tasks of earlier releases have no hash.
func (m *Manifest) ChangedFor(t *v1alpha1.EtcdMemberTask) bool {
	w := t.Status.Workload
	return w != nil && w.ManifestHash != "" && w.ManifestHash != m.hash()
}

func manifestKey(t *v1alpha1.EtcdMemberTask) string {
	return v1alpha1.ManifestKeyPrefix + string(t.UID)
}

// ReadManifest reads the manifest that is stored for a task. It returns nil if no manifest is stored.
func (c *Client) ReadManifest(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*Manifest, error) {
	name := v1alpha1.BootstrapRecordName(t.Spec.ClusterRef)
	record, err := c.api.Dynamic.Resource(bootstrap.ConfigMapResource).Namespace(t.Namespace).Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading ConfigMap %s/%s, which has the StatefulSet's manifest: %w", t.Namespace, name, err)
	}
	text, kept := bootstrap.Data(record)[manifestKey(t)]
	if !kept {
		return nil, nil
	}
	m, err := decode(text)
	if err != nil {
		return nil, fmt.Errorf("parsing the manifest in key %s of ConfigMap %s/%s: %w", manifestKey(t), t.Namespace, name, err)
	}
	return c.withDataTemplate(ctx, m.withDeclarations(ctx))
}

// requireManifest reads the manifest that is stored for a task, and fails if there is none or it was changed.
func (c *Client) requireManifest(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*Manifest, error) {
	m, err := c.requireUnverifiedManifest(ctx, t)
	if err == nil && m.ChangedFor(t) {
		return nil, fmt.Errorf("the manifest in key %s of ConfigMap %s/%s was changed after being stored, so the task does not use the manifest",
			manifestKey(t), t.Namespace, v1alpha1.BootstrapRecordName(t.Spec.ClusterRef))
	}
	return m, err
}

// requireUnverifiedManifest is like requireManifest, but does not check the hash. The caller must not use the templates.
func (c *Client) requireUnverifiedManifest(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*Manifest, error) {
	m, err := c.ReadManifest(ctx, t)
	if err != nil {
		return nil, err
	}
	name := v1alpha1.BootstrapRecordName(t.Spec.ClusterRef)
	switch {
	case m == nil:
		return nil, fmt.Errorf("the stored manifest of the StatefulSet is missing from key %s of ConfigMap %s/%s", manifestKey(t), t.Namespace, name)
	case t.Status.Workload != nil && t.Status.Workload.OldSetUID != "" && m.SetUID != string(t.Status.Workload.OldSetUID):
		return nil, fmt.Errorf("the manifest in key %s of ConfigMap %s/%s was changed. The manifest describes a StatefulSet with UID %s, but the task recorded %s", manifestKey(t), t.Namespace, name, m.SetUID, t.Status.Workload.OldSetUID)
	}
	return m, nil
}

// KeepManifest stores the StatefulSet's manifest in the cluster's bootstrap record, so that the manifest survives a crash. The record is
// created if necessary. A dry run first checks that the StatefulSet can be created or changed as the task requests. KeepManifest fails if
// the StatefulSet has another UID or is being deleted.
func (c *Client) KeepManifest(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) (*v1alpha1.TaskWorkload, error) {
	namespace, name := cluster.Key.Namespace, cluster.Key.Name
	m, err := c.ReadSet(ctx, namespace, name)
	switch {
	case err != nil:
		return nil, err
	case m == nil:
		return nil, fmt.Errorf("storing the manifest of StatefulSet %s/%s: the StatefulSet does not exist", namespace, name)
	case m.SetUID != setUID:
		return nil, fmt.Errorf("storing the manifest of StatefulSet %s/%s: the StatefulSet was deleted and created again (found UID %s, expected %s)", namespace, name, m.SetUID, setUID)
	case m.Object.GetDeletionTimestamp() != nil:
		return nil, fmt.Errorf("storing the manifest of StatefulSet %s/%s: the StatefulSet is being deleted", namespace, name)
	case t.UID == "":
		return nil, fmt.Errorf("storing the manifest of StatefulSet %s/%s: the task has no UID", namespace, name)
	}
	deletion := safety.Change{Effect: safety.DeletesSet, DeletesClaims: m.IsOwnerOfClaims()}
	if t.Spec.Config.RollVolumes != nil {
		deletion.Instead = "use --keep-template"
	}
	if o := deletion.Check(); o != nil && t.Spec.Config.Upgrade == nil {
		return nil, kubeclient.Refuse(fmt.Errorf("StatefulSet %s/%s: %s", namespace, name, o.Message))
	}
	if t.Spec.Config.Upgrade != nil {
		err = c.dryRunImage(ctx, m, t)
	} else {
		err = c.dryRun(ctx, m, cluster, t)
	}
	if err != nil {
		return nil, err
	}
	text, err := m.encode()
	if err != nil {
		return nil, err
	}
	record := v1alpha1.BootstrapRecordName(bootstrap.Ref(cluster.Key))
	if err := kubeclient.OnConflict(func() error { return c.store(ctx, cluster, t, setUID, text) }); err != nil {
		return nil, fmt.Errorf("storing the manifest of StatefulSet %s/%s in ConfigMap %s: %w", namespace, name, record, err)
	}
	return &v1alpha1.TaskWorkload{
		OldSetUID: v1alpha1.UID(setUID), Manifest: record + "/" + manifestKey(t), ManifestHash: m.hash(), UpdateStrategy: m.Strategy(),
	}, nil
}

// IsOwnerOfClaims reports whether deleting the StatefulSet also deletes the PVCs.
func (m *Manifest) IsOwnerOfClaims() bool {
	p := m.Set.Spec.PersistentVolumeClaimRetentionPolicy
	return p != nil && p.WhenDeleted == appsv1.DeletePersistentVolumeClaimRetentionPolicyType
}

// Strategy is the type of the StatefulSet's update strategy.
func (m *Manifest) Strategy() string { return string(m.Set.Spec.UpdateStrategy.Type) }

// store writes the manifest, and checks what the API server has stored.
func (c *Client) store(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID, text string) error {
	records, key := c.api.Dynamic.Resource(bootstrap.ConfigMapResource).Namespace(cluster.Key.Namespace), manifestKey(t)
	record, err := records.Get(ctx, v1alpha1.BootstrapRecordName(bootstrap.Ref(cluster.Key)), metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		want := bootstrap.RecordOfExisting(cluster.Key, string(t.Status.ClusterID), "task "+t.Name, time.Now())
		if err := unstructured.SetNestedField(want.Object, text, "data", key); err != nil {
			return err
		}
		record, err = records.Create(ctx, want, kubeclient.CreateOptions())
		if apierrors.IsAlreadyExists(err) {
			return apierrors.NewConflict(bootstrap.ConfigMapResource.GroupResource(), want.GetName(), err) // The caller reads again and retries.
		}
		if err != nil {
			return err
		}
		return readBack(record, key, text)
	case err != nil:
		return err
	case !bootstrap.IsRecord(record, cluster.Key):
		return fmt.Errorf("the ConfigMap exists and is not the bootstrap record of %s. Find out who uses the ConfigMap", cluster.Key.Resource())
	case record.GetDeletionTimestamp() != nil:
		return fmt.Errorf("the ConfigMap is being deleted")
	}
	switch was, kept := bootstrap.Data(record)[key]; {
	case was == text:
		return nil
	case kept:
		// The StatefulSet may have changed since the manifest was stored, but the UID must be the same.
		if m, err := decode(was); err != nil || m.SetUID != setUID {
			return fmt.Errorf("the task's key %s already contains the manifest of another StatefulSet", key)
		}
	}
	patch, err := json.Marshal(map[string]any{
		"metadata": map[string]any{"uid": string(record.GetUID()), "resourceVersion": record.GetResourceVersion()},
		"data":     map[string]any{key: text},
	})
	if err != nil {
		return err
	}
	record, err = records.Patch(ctx, record.GetName(), types.MergePatchType, patch, kubeclient.PatchOptions())
	if err != nil {
		return err
	}
	return readBack(record, key, text)
}

func readBack(record *unstructured.Unstructured, key, text string) error {
	if bootstrap.Data(record)[key] != text {
		return fmt.Errorf("the API server has not stored the manifest as written. An admission webhook or policy may have changed the request")
	}
	return nil
}

// ForgetManifest deletes the manifest that is stored for a finished task. If the StatefulSet does not exist, the manifest is the only copy,
// and is kept.
func (c *Client) ForgetManifest(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	namespace, name := cluster.Key.Namespace, v1alpha1.BootstrapRecordName(bootstrap.Ref(cluster.Key))
	records := c.api.Dynamic.Resource(bootstrap.ConfigMapResource).Namespace(namespace)
	record, err := records.Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("reading ConfigMap %s/%s: %w", namespace, name, err)
	}
	text, kept := bootstrap.Data(record)[manifestKey(t)]
	if !kept {
		return nil
	}
	if set, err := c.ReadSet(ctx, namespace, cluster.Key.Name); err != nil || set == nil {
		return err
	}
	if m, err := decode(text); err == nil {
		// CreateSet and RestoreStrategy do this too, but may have been interrupted. A permanent refusal must not keep the task
		// from finishing.
		err := cmp.Or(ReleaseVolumes(ctx, c.api.Core, &m.Set), c.restoreFieldManagers(ctx, m, namespace, cluster.Key.Name), c.leaveStrategy(ctx, m, cluster.Key))
		permanent := apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) || kubeclient.IsDenied(err)
		if err != nil && !permanent {
			return err
		}
	}
	patch := kubeclient.JSONPatch(kubeclient.Operation{Op: "remove", Path: "/data/" + kubeclient.EscapePointer(manifestKey(t))})
	if _, err := records.Patch(ctx, name, types.JSONPatchType, patch, kubeclient.PatchOptions()); err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("deleting the manifest of StatefulSet %s/%s from ConfigMap %s: %w", namespace, cluster.Key.Name, name, err)
	}
	return nil
}

// StaleManifest reports whether the StatefulSet has changed since the manifest was stored. Recreating the StatefulSet from a stale manifest
// would lose the change. Changes of field managers are ignored.
func StaleManifest(kept, set *Manifest) bool {
	return set != nil && kept.SetUID == set.SetUID && !reflect.DeepEqual(kept.clean().Object, set.clean().Object)
}
