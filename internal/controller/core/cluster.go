package core

import (
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ClusterSpec describes what a cluster's workload requests, and whether the controller manages the cluster.
type ClusterSpec struct {
	adopt.Cluster
	// Object is the Etcd or the StatefulSet.
	Object client.Object
	// Kept is true if the controller manages the cluster's EtcdMembers. That applies to every Etcd whose members run in pods, and to
	// StatefulSets with v1alpha1.LabelCluster.
	Kept bool
}

// Same reports whether now, which was read later, describes the same object and requests the same members. A nil argument means that the
// object is gone.
func (spec *ClusterSpec) Same(now *ClusterSpec) bool {
	sameObject := now != nil && now.Kept && now.Object.GetDeletionTimestamp().IsZero() && now.Object.GetUID() == spec.Object.GetUID()
	return sameObject && now.Replicas == spec.Replicas && now.Start == spec.Start && now.Prefix == spec.Prefix
}

// HasMembers reports whether members may be running. The members of an Etcd with zero replicas keep running until etcd-druid reconciles the
// Etcd, and a task may have suspended that reconciliation.
func (spec *ClusterSpec) HasMembers() bool {
	return spec != nil && (spec.Replicas > 0 || spec.Key.Kind == model.KindEtcd)
}

// errInvalidSpec means that a workload has an invalid spec. Retrying does not help until the spec changes.
var errInvalidSpec = errors.New("the spec is invalid")

// ReadSpec reads the Etcd or the StatefulSet of a cluster. The result is nil if the object does not exist, or if an Etcd owns the
// StatefulSet. A partial result can accompany errInvalidSpec. If the kind Etcd is not installed, the error satisfies IsNoKind.
func ReadSpec(ctx context.Context, c client.Reader, key model.Key) (*ClusterSpec, error) {
	name := types.NamespacedName{Namespace: key.Namespace, Name: key.Name}
	var spec *ClusterSpec
	switch key.Kind {
	case model.KindEtcd:
		etcd := NewEtcd()
		if err := c.Get(ctx, name, etcd); err != nil {
			return nil, readError(key, err)
		}
		cluster, err := adopt.FromEtcd(etcd)
		spec = &ClusterSpec{Cluster: cluster, Object: etcd, Kept: !cluster.ExternallyManaged()}
		if err != nil {
			return spec, fmt.Errorf("%s in namespace %s: %w: %w", key.Resource(), key.Namespace, errInvalidSpec, err)
		}
	case model.KindStatefulSet:
		set := &appsv1.StatefulSet{}
		if err := c.Get(ctx, name, set); err != nil {
			return nil, readError(key, err)
		}
		if adopt.EtcdOf(set) != "" {
			return nil, nil
		}
		spec = &ClusterSpec{Cluster: adopt.FromStatefulSet(set), Object: set, Kept: set.Labels[v1alpha1.LabelCluster] == v1alpha1.LabelClusterTrue}
	default:
		return nil, fmt.Errorf("%w: there are no clusters of kind %q", errInvalidSpec, key.Kind)
	}
	if spec.Replicas < 0 || spec.Replicas > model.MaxReplicas {
		return spec, fmt.Errorf("%s in namespace %s: %w: %d replicas are requested, but at most %d are supported", key.Resource(), key.Namespace, errInvalidSpec, spec.Replicas, model.MaxReplicas)
	}
	return spec, nil
}

func readError(key model.Key, err error) error {
	if apierrors.IsNotFound(err) {
		return nil
	}
	return fmt.Errorf("reading %s in namespace %s: %w", key.Resource(), key.Namespace, err)
}

// KeyOf returns the key of the cluster that an EtcdMember or an EtcdMemberTask refers to.
func KeyOf(namespace string, ref v1alpha1.ClusterReference) model.Key {
	return model.Key{Namespace: namespace, Kind: model.Kind(ref.Kind), Name: ref.Name}
}

func sortMembers(ms []v1alpha1.EtcdMember) {
	slices.SortStableFunc(ms, func(a, b v1alpha1.EtcdMember) int { return model.CompareNatural(a.Name, b.Name) })
}

// isVoter reports whether the published status shows that the member is a voter.
func isVoter(m *v1alpha1.EtcdMember) bool {
	return m.Status.State == v1alpha1.StateStarted &&
		(m.Status.SubState == v1alpha1.SubStateFollower || m.Status.SubState == v1alpha1.SubStateLeader)
}

// UnfinishedTasks returns the cluster's unfinished tasks.
func UnfinishedTasks(ctx context.Context, c client.Reader, key model.Key, opts ...client.ListOption) ([]v1alpha1.EtcdMemberTask, error) {
	list := &v1alpha1.EtcdMemberTaskList{}
	if err := c.List(ctx, list, opts...); err != nil {
		return nil, fmt.Errorf("listing the EtcdMemberTasks of %s in namespace %s: %w", key.Resource(), key.Namespace, err)
	}
	return slices.DeleteFunc(list.Items, func(t v1alpha1.EtcdMemberTask) bool {
		return KeyOf(t.Namespace, t.Spec.ClusterRef) != key || t.Status.Phase.Finished()
	}), nil
}

// taskWithMember returns the name of a task that includes the member, or an empty string if there is none.
func taskWithMember(tasks []v1alpha1.EtcdMemberTask, member string) string {
	for _, t := range tasks {
		for _, m := range t.Spec.Members {
			if m.Name == member {
				return t.Name
			}
		}
	}
	return ""
}

func isInvalidSpec(err error) bool { return errors.Is(err, errInvalidSpec) }
