package bootstrap

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var reviewResource = schema.GroupVersionResource{Group: "authentication.k8s.io", Version: "v1", Resource: "selfsubjectreviews"}

// Writer performs the individual writes of a bootstrap. Each write may be repeated after a crash.
type Writer struct {
	Client dynamic.Interface
	// FieldManager is the field manager for everything except the permit, which PermitManager owns.
	FieldManager string
	// DryRun is passed on to the API server.
	DryRun []string
}

// PermitManager returns the separate field manager of the permit. Server-side apply removes the fields that a manager omits, so with a
// shared manager, adopting without --bootstrap would remove the permit.
func (w Writer) PermitManager() string { return w.FieldManager + "-bootstrap" }

// WhoAmI returns the user's name according to the API server. It returns an empty string if the request fails, for example because an
// administrator has revoked this default permission.
func (w Writer) WhoAmI(ctx context.Context) string {
	review := &unstructured.Unstructured{Object: map[string]any{"apiVersion": reviewResource.GroupVersion().String(), "kind": "SelfSubjectReview"}}
	answer, err := w.Client.Resource(reviewResource).Create(ctx, review, metav1.CreateOptions{})
	if err != nil {
		return ""
	}
	name, _, _ := unstructured.NestedString(answer.Object, "status", "userInfo", "username")
	return name
}

// Get reads the bootstrap record. It returns nil if there is none.
func (w Writer) Get(ctx context.Context, c Cluster) (*unstructured.Unstructured, error) {
	name := RecordName(c.Key)
	record, err := w.Client.Resource(ConfigMapResource).Namespace(c.Key.Namespace).Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("can't read configmap/%s in namespace %s: %w", name, c.Key.Namespace, err)
	}
	return record, nil
}

// Create creates the record, and refuses if another client has just done so.
func (w Writer) Create(ctx context.Context, c Cluster, want *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	configMaps := w.Client.Resource(ConfigMapResource).Namespace(c.Key.Namespace)
	made, err := configMaps.Create(ctx, want, metav1.CreateOptions{FieldManager: w.FieldManager, DryRun: w.DryRun})
	if apierrors.IsAlreadyExists(err) {
		other := "another client"
		if record, err := configMaps.Get(ctx, want.GetName(), metav1.GetOptions{}); err == nil {
			other = MadeBy(record)
		}
		return nil, refusef("%s in namespace %s was just created by %s, who is bootstrapping %s, so nothing was changed. "+
			"If that bootstrap is interrupted, repeat this command to continue",
			kubeapi.ObjectName(want), c.Key.Namespace, other, c.Key.Resource())
	}
	if err != nil {
		return nil, fmt.Errorf("can't create %s in namespace %s: %w", kubeapi.ObjectName(want), c.Key.Namespace, err)
	}
	return made, nil
}

// RecordUIDs records which EtcdMembers the permits are for, before one is given. It refuses if the bootstrap began with other
// EtcdMembers of these names. It returns the changed record.
func (w Writer) RecordUIDs(ctx context.Context, c Cluster, record *unstructured.Unstructured, uids map[string]types.UID) (*unstructured.Unstructured, error) {
	var words []string
	for _, name := range c.Members {
		words = append(words, name+"="+string(uids[name]))
	}
	want := strings.Join(words, ",")
	for {
		switch was := Data(record)[v1alpha1.BootstrapKeyMemberUIDs]; was {
		case want:
			return record, nil
		case "":
		default:
			return nil, refusef("the bootstrap of %s in namespace %s was begun for other EtcdMembers of these names (%s, now %s), so no permit was given. %s",
				c.Key.Resource(), c.Key.Namespace, was, want, c.HowToOverrule())
		}
		after, err := w.patch(ctx, record, map[string]any{"data": map[string]any{v1alpha1.BootstrapKeyMemberUIDs: want}})
		if apierrors.IsConflict(err) {
			// Another client continues the same bootstrap.
			after, err = w.Client.Resource(ConfigMapResource).Namespace(c.Key.Namespace).Get(ctx, record.GetName(), metav1.GetOptions{})
			if err == nil && after.GetUID() != record.GetUID() {
				return nil, refusef("%s in namespace %s was deleted and created again meanwhile, so no permit was given. Try again", kubeapi.ObjectName(record), c.Key.Namespace)
			}
		}
		if err != nil {
			return nil, fmt.Errorf("can't write the initial members into %s in namespace %s: %w", kubeapi.ObjectName(record), c.Key.Namespace, err)
		}
		record = after
	}
}

// patch changes the record, and fails if the record has changed since being read.
func (w Writer) patch(ctx context.Context, record *unstructured.Unstructured, change map[string]any) (*unstructured.Unstructured, error) {
	change["metadata"] = map[string]any{"uid": string(record.GetUID()), "resourceVersion": record.GetResourceVersion()}
	body, err := json.Marshal(change)
	if err != nil {
		return nil, fmt.Errorf("encoding a patch of %s: %w", kubeapi.ObjectName(record), err)
	}
	return w.Client.Resource(ConfigMapResource).Namespace(record.GetNamespace()).
		Patch(ctx, record.GetName(), types.MergePatchType, body, metav1.PatchOptions{FieldManager: w.FieldManager, DryRun: w.DryRun})
}

// Permit gives an initial member a permit. The check and the write use the same resource version. given is false if the member already has
// a permit.
func (w Writer) Permit(ctx context.Context, c Cluster, record, member *unstructured.Unstructured) (after *unstructured.Unstructured, given bool, err error) {
	members := w.Client.Resource(v1alpha1.EtcdMemberResource).Namespace(c.Key.Namespace)
	for {
		if err := c.CheckMember(member, record); err != nil {
			return nil, false, err
		}
		if _, has, _ := unstructured.NestedMap(member.Object, "spec", "bootstrap"); has {
			return member, false, nil // an interrupted run gave the permit
		}
		want := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"bootstrap": c.Bootstrap(record)}}}
		want.SetGroupVersionKind(v1alpha1.EtcdMemberKind)
		want.SetName(member.GetName())
		want.SetUID(member.GetUID())
		want.SetResourceVersion(member.GetResourceVersion())
		after, err := members.Apply(ctx, member.GetName(), want, metav1.ApplyOptions{FieldManager: w.PermitManager(), DryRun: w.DryRun})
		switch {
		case err == nil:
			return after, true, nil
		case !apierrors.IsConflict(err) || apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict):
			return nil, false, fmt.Errorf("can't give %s in namespace %s a bootstrap permit: %w", kubeapi.ObjectName(member), c.Key.Namespace, err)
		}
		// The agent or another client has changed the EtcdMember in the meantime.
		now, err := members.Get(ctx, member.GetName(), metav1.GetOptions{})
		switch {
		case err != nil:
			return nil, false, fmt.Errorf("can't read %s in namespace %s: %w", kubeapi.ObjectName(member), c.Key.Namespace, err)
		case now.GetUID() != member.GetUID():
			return nil, false, fmt.Errorf("cannot give %s in namespace %s a bootstrap permit: the EtcdMember was deleted and created again meanwhile. Adopt the cluster again", kubeapi.ObjectName(member), c.Key.Namespace)
		}
		member = now
	}
}

// Complete records that every initial member has its permit.
func (w Writer) Complete(ctx context.Context, record *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"uid": string(record.GetUID()), "annotations": map[string]any{v1alpha1.AnnotationComplete: "true"}}})
	if err != nil {
		return nil, fmt.Errorf("encoding a patch of %s: %w", kubeapi.ObjectName(record), err)
	}
	done, err := w.Client.Resource(ConfigMapResource).Namespace(record.GetNamespace()).
		Patch(ctx, record.GetName(), types.MergePatchType, patch, metav1.PatchOptions{FieldManager: w.FieldManager, DryRun: w.DryRun})
	if err != nil {
		return nil, fmt.Errorf("can't mark %s in namespace %s as complete: %w", kubeapi.ObjectName(record), record.GetNamespace(), err)
	}
	return done, nil
}

// Settle ends a bootstrap that began before a member reported an existing cluster, so that no more permits are given for the record.
// Otherwise the bootstrap would continue once the EtcdMembers are deleted, and would start a second cluster. id is the cluster ID, and is
// empty if unknown.
func (w Writer) Settle(ctx context.Context, record *unstructured.Unstructured, id v1alpha1.EtcdID) error {
	record, err := w.Complete(ctx, record)
	if err == nil && id != "" {
		_, err = w.RecordClusterID(ctx, record, id)
	}
	return err
}

// Remember ensures that a cluster has a record before the last EtcdMember is deleted. id is the cluster ID. The record is returned only if
// this call created it.
func (w Writer) Remember(ctx context.Context, key model.Key, id v1alpha1.EtcdID, now time.Time) (*unstructured.Unstructured, error) {
	c := Cluster{Key: key}
	record, err := w.Get(ctx, c)
	switch {
	case err != nil:
		return nil, err
	case record != nil && IsRecord(record, key) && !IsComplete(record):
		return nil, w.Settle(ctx, record, id) // The bootstrap was refused or interrupted.
	case record != nil:
		return nil, nil
	}
	return w.Create(ctx, c, RecordOfExisting(key, string(id), w.WhoAmI(ctx), now))
}

// RecordClusterID records the ID of the new cluster. From then on the permits count as used, whatever happens to the members. An existing
// ID is never changed.
func (w Writer) RecordClusterID(ctx context.Context, record *unstructured.Unstructured, id v1alpha1.EtcdID) (*unstructured.Unstructured, error) {
	if Data(record)[v1alpha1.BootstrapKeyClusterID] != "" {
		return record, nil
	}
	done, err := w.patch(ctx, record, map[string]any{"data": map[string]any{v1alpha1.BootstrapKeyClusterID: string(id)}})
	if err != nil {
		return nil, fmt.Errorf("can't write cluster ID %s into %s in namespace %s: %w", id, kubeapi.ObjectName(record), record.GetNamespace(), err)
	}
	return done, nil
}
