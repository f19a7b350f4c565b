// Package archives has the rules for deleting and verifying the volumes and VolumeSnapshots that tasks have kept.
package archives

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var (
	volumeResource   = corev1.SchemeGroupVersion.WithResource("persistentvolumes")
	snapshotResource = schema.GroupVersionResource{Group: "snapshot.storage.k8s.io", Version: "v1", Resource: "volumesnapshots"}
)

// deletionTimeout is how long to wait until the storage driver has deleted a volume.
const deletionTimeout = time.Minute

// Deletable returns the reason why an archive must not be deleted. It returns nil if the archive may be deleted.
func Deletable(a model.Archive) error {
	switch shared := safety.DeleteArchive(a); {
	case a.IsUnread():
		return failure.Refusef("%s is not deleted: the archive is known only from its task, and you lack permission to read the archive. "+
			"PersistentVolumes are cluster-scoped, so have an administrator run '%s'", a.Name, advice.Plugin("archive prune", a.Cluster.Name).In(a.Cluster.Namespace).With("--older-than AGE"))
	case a.State != model.ArchiveKept && a.State != model.ArchiveFailed && a.State != model.ArchiveUnknown:
		return failure.Refusef("%s is not deleted: its state is %s%s", a.Name, a.State, advice.Prefixed(": ", a.Message))
	case a.NeededBy != "":
		return failure.Refusef("%s is not deleted: task %s is not finished and refers to this archive. See '%s'",
			a.Name, a.NeededBy, advice.Plugin("rollout status").ForTask(a.Cluster.Namespace, a.NeededBy))
	case shared != nil:
		return failure.Refusef("%s is not deleted: %s (safety rule %d)", a.Name, shared.Message, shared.Rule)
	case !a.Recorded:
		return failure.Refusef("%s is not deleted: no label and no task shows that the volume was kept for %s. If you are sure that the data is not needed, run: %s",
			a.Name, a.Member, advice.Kubectl("patch pv", a.Name).With("--type=merge -p", `{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`))
	case a.Manual && !a.Snapshot:
		return failure.Refusef("%s is not deleted: no storage driver has created the volume, so no driver would delete its data. "+
			"Delete the data manually, and then run '%s'", a.Name, advice.Kubectl("delete pv", a.Name))
	}
	return nil
}

func resource(client dynamic.Interface, a model.Archive) dynamic.ResourceInterface {
	if a.Snapshot {
		return client.Resource(snapshotResource).Namespace(a.Cluster.Namespace)
	}
	return client.Resource(volumeResource)
}

// Verifiable returns the reason why a pod cannot read an archive. It returns nil if a pod can read the archive.
func Verifiable(a model.Archive) error {
	if a.State != model.ArchiveKept {
		return failure.Refusef("%s can't be read: its state is %s%s", a.Name, a.State, advice.Prefixed(": ", a.Message))
	}
	return nil
}

// Delete deletes an archive with its storage, and waits until the archive is gone. The archive must be deletable, and unchanged since it
// was read.
func Delete(ctx context.Context, client dynamic.Interface, a model.Archive) error {
	if err := Deletable(a); err != nil {
		return err
	}
	if err := remove(ctx, client, a); err != nil {
		return err
	}
	err := wait.PollUntilContextTimeout(ctx, time.Second, deletionTimeout, true, func(ctx context.Context) (bool, error) {
		_, err := resource(client, a).Get(ctx, a.Name, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			return true, nil
		}
		return false, err
	})
	if err != nil {
		return fmt.Errorf("archive %s is being deleted, but still exists: see '%s': %w",
			a.Name, advice.Plugin("archive show", a.Name).In(a.Cluster.Namespace), err)
	}
	return nil
}

// remove deletes the archive unless it has changed since it was read. For a volume, remove sets the reclaim policy, because only the
// storage driver can delete the storage.
func remove(ctx context.Context, client dynamic.Interface, a model.Archive) error {
	if a.Snapshot {
		uid := types.UID(a.UID)
		err := resource(client, a).Delete(ctx, a.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &uid, ResourceVersion: &a.Version}})
		if err != nil && !apierrors.IsNotFound(err) {
			return kubeapi.Explain(err, "delete VolumeSnapshot %s in namespace %s", a.Name, a.Cluster.Namespace)
		}
		return nil
	}
	patch, err := json.Marshal([]map[string]any{
		{"op": "test", "path": "/metadata/uid", "value": a.UID},
		{"op": "test", "path": "/metadata/resourceVersion", "value": a.Version},
		{"op": "replace", "path": "/spec/persistentVolumeReclaimPolicy", "value": string(corev1.PersistentVolumeReclaimDelete)},
	})
	if err != nil {
		return fmt.Errorf("encoding the change of PersistentVolume %s: %w", a.Name, err)
	}
	_, err = resource(client, a).Patch(ctx, a.Name, types.JSONPatchType, patch, metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerCLI})
	if apierrors.IsInvalid(err) {
		return failure.Refusef("%s is not deleted: the PersistentVolume was changed while this command ran", a.Name)
	}
	if err != nil {
		return kubeapi.Explain(err, "set PersistentVolume %s to Delete", a.Name)
	}
	return nil
}
