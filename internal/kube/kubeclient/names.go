package kubeclient

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Shorten appends end to name, and truncates name so that the result has at most 63 characters.
func Shorten(name, end string) string {
	return strings.TrimRight(name[:min(len(name), max(1, 63-len(end)))], "-.") + end
}

// TaskName returns a deterministic name for a task and a purpose, so that each object is created only once. word appears in the name and
// describes the kind of work.
func TaskName(t *v1alpha1.EtcdMemberTask, name, word, purpose string) string {
	sum := sha256.Sum256([]byte(string(t.UID) + "/" + purpose + "/" + name))
	return Shorten(name, "-"+word+"-"+hex.EncodeToString(sum[:4]))
}

// RestoreName is TaskName for a restore's objects and for VolumeSnapshots.
func RestoreName(t *v1alpha1.EtcdMemberTask, name, purpose string) string {
	return TaskName(t, name, "restore", purpose)
}

// OwnerOf returns the owner reference for objects that are deleted with the task.
func OwnerOf(t *v1alpha1.EtcdMemberTask) metav1.OwnerReference {
	// Set Controller, so that no other controller adopts the objects. Omit BlockOwnerDeletion, which would require another permission.
	return metav1.OwnerReference{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.EtcdMemberTaskKind.Kind, Name: t.Name, UID: t.UID, Controller: new(true),
	}
}

// TaskOwned returns the metadata of an object that a task owns. The name contains the purpose and is deterministic, so that the object is
// created only once.
func TaskOwned(t *v1alpha1.EtcdMemberTask, purpose string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: t.Namespace, Name: Shorten(t.Spec.ClusterRef.Name, fmt.Sprintf("-%s-%.8s", purpose, t.UID)),
		Labels: map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy}, OwnerReferences: []metav1.OwnerReference{OwnerOf(t)},
	}
}
