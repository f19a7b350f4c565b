package bootstrap

import (
	"cmp"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var (
	// ConfigMapResource addresses the records.
	ConfigMapResource = corev1.SchemeGroupVersion.WithResource("configmaps")
	// ConfigMapKind is the kind of the records.
	ConfigMapKind = corev1.SchemeGroupVersion.WithKind("ConfigMap")
)

// Ref is how EtcdMembers refer to a cluster.
func Ref(key model.Key) v1alpha1.ClusterReference {
	return v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKind(key.Kind), Name: key.Name}
}

// RecordName is the name of a cluster's bootstrap record.
func RecordName(key model.Key) string { return v1alpha1.BootstrapRecordName(Ref(key)) }

func recordedClusterRef(key model.Key) string { return string(key.Kind) + "/" + key.Name }

func recordedMembers(members []string) string { return strings.Join(members, ",") }

// IsComplete reports whether every initial member has its permit.
func IsComplete(record *unstructured.Unstructured) bool {
	return record.GetAnnotations()[v1alpha1.AnnotationComplete] != ""
}

// IsRecord reports whether a ConfigMap is the bootstrap record of that cluster.
func IsRecord(record *unstructured.Unstructured, key model.Key) bool {
	return record.GetLabels()[v1alpha1.LabelComponent] == v1alpha1.ComponentBootstrapRecord && Data(record)[v1alpha1.BootstrapKeyClusterRef] == recordedClusterRef(key)
}

// Data is the data of a record.
func Data(record *unstructured.Unstructured) map[string]string {
	data, _, _ := unstructured.NestedStringMap(record.Object, "data")
	return data
}

// MadeBy says who created a record, and when, as far as it is recorded.
func MadeBy(record *unstructured.Unstructured) string {
	data := Data(record)
	by := cmp.Or(data[v1alpha1.BootstrapKeyCreatedBy], "an unknown user")
	at := cmp.Or(data[v1alpha1.BootstrapKeyCreatedAt], record.GetCreationTimestamp().UTC().Format(time.RFC3339))
	return by + " at " + at
}

// NewRecord returns the ConfigMap to create before a permit is given. If two clients try to create the ConfigMap, only one succeeds, which
// makes the bootstrap unique. by is the user's name, and is empty if unknown.
func (c Cluster) NewRecord(by string, at time.Time) *unstructured.Unstructured {
	return newRecord(c.Key, by, at, map[string]any{v1alpha1.BootstrapKeyMembers: recordedMembers(c.Members)})
}

// RecordOfExisting returns a record for an existing cluster that has none. The record is complete and names no initial members, and so
// never permits a bootstrap. id is the cluster ID, and by is the user's name. Each is empty if unknown.
func RecordOfExisting(key model.Key, id, by string, at time.Time) *unstructured.Unstructured {
	data := map[string]any{}
	if id != "" {
		data[v1alpha1.BootstrapKeyClusterID] = id
	}
	obj := newRecord(key, by, at, data)
	markComplete(obj)
	return obj
}

func newRecord(key model.Key, by string, at time.Time, data map[string]any) *unstructured.Unstructured {
	data[v1alpha1.BootstrapKeyClusterRef] = recordedClusterRef(key)
	data[v1alpha1.BootstrapKeyCreatedAt] = at.UTC().Format(time.RFC3339)
	if by != "" {
		data[v1alpha1.BootstrapKeyCreatedBy] = by
	}
	obj := &unstructured.Unstructured{Object: map[string]any{"data": data}}
	obj.SetGroupVersionKind(ConfigMapKind)
	obj.SetNamespace(key.Namespace)
	obj.SetName(RecordName(key))
	// The record has no owner, because the record must outlive the workload and the members.
	obj.SetLabels(map[string]string{
		v1alpha1.LabelPartOf:    key.Name,
		v1alpha1.LabelManagedBy: v1alpha1.ManagedBy,
		v1alpha1.LabelComponent: v1alpha1.ComponentBootstrapRecord,
		v1alpha1.LabelOwnedBy:   key.Name,
	})
	return obj
}

func markComplete(record *unstructured.Unstructured) {
	record.SetAnnotations(labels.Merge(record.GetAnnotations(), labels.Set{v1alpha1.AnnotationComplete: "true"}))
}
