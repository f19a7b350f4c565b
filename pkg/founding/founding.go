package founding

import (
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type (
	// Cluster is a cluster to bootstrap, and its initial members.
	Cluster = bootstrap.Cluster
	// RefusedError explains why a cluster must not be bootstrapped.
	RefusedError = bootstrap.RefusedError
	// Writer makes the individual changes of a bootstrap.
	Writer = bootstrap.Writer
)

var (
	// ConfigMapResource is the API resource of bootstrap records.
	ConfigMapResource = bootstrap.ConfigMapResource
	// ConfigMapKind is the kind of bootstrap records.
	ConfigMapKind = bootstrap.ConfigMapKind
)

// IsRefused reports whether an error is, or wraps, a RefusedError.
func IsRefused(err error) bool { return bootstrap.IsRefused(err) }

// IsExisting reports whether an error is, or wraps, a RefusedError because a member has reported a cluster.
func IsExisting(err error) bool { return bootstrap.IsExisting(err) }

// Ref returns the reference with which EtcdMembers identify a cluster.
func Ref(key model.Key) v1alpha1.ClusterReference { return bootstrap.Ref(key) }

// RecordName returns the name of a cluster's bootstrap record.
func RecordName(key model.Key) string { return bootstrap.RecordName(key) }

// IsComplete reports whether every initial member has its permit.
func IsComplete(record *unstructured.Unstructured) bool { return bootstrap.IsComplete(record) }

// IsRecord reports whether a ConfigMap is the bootstrap record of that cluster.
func IsRecord(record *unstructured.Unstructured, key model.Key) bool {
	return bootstrap.IsRecord(record, key)
}

// Data returns the data of a bootstrap record.
func Data(record *unstructured.Unstructured) map[string]string { return bootstrap.Data(record) }

// MadeBy describes who created a bootstrap record and when, if the record has this information.
func MadeBy(record *unstructured.Unstructured) string { return bootstrap.MadeBy(record) }

// RecordOfExisting returns a bootstrap record for an existing cluster that has no record.
func RecordOfExisting(key model.Key, id, by string, at time.Time) *unstructured.Unstructured {
	return bootstrap.RecordOfExisting(key, id, by, at)
}
