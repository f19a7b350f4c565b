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

// ClusterSpec is what the workload of a cluster requests, and whether the controller acts on it.
type ClusterSpec struct {
	adopt.Cluster
	// Object is the Etcd or the StatefulSet.
	Object client.Object
	// Kept says that the controller keeps its EtcdMembers: for every Etcd that has pods, and for StatefulSets that request it.
	Kept bool
}

// Same reports whether a spec that was read later is of the same object and requests the same members; nil: the object is gone.
func (spec *ClusterSpec) Same(now *ClusterSpec) bool {
	sameObject := now != nil && now.Kept && now.Object.GetDeletionTimestamp().IsZero() && now.Object.GetUID() == spec.Object.GetUID()
	return sameObject && now.Replicas == spec.Replicas && now.Start == spec.Start && now.Prefix == spec.Prefix
}

// HasMembers reports whether members may run. Those of a hibernated Etcd do until etcd-druid reconciles it, which a task may have suspended.
func (spec *ClusterSpec) HasMembers() bool {
	return spec != nil && (spec.Replicas > 0 || spec.Key.Kind == model.KindEtcd)
}

// errNotUnderstood: a workload has an invalid spec. Trying again does not help until it is changed.
var errNotUnderstood = errors.New("its spec is invalid")

// ReadSpec reads the Etcd or the StatefulSet of a cluster; nil: there is none, or an Etcd owns the StatefulSet. With
// errNotUnderstood it returns what it could read. If the kind Etcd is not installed, IsNoKind reports true for the error.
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
			return spec, fmt.Errorf("%s in namespace %s: %w: %w", key.Resource(), key.Namespace, errNotUnderstood, err)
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
		return nil, fmt.Errorf("%w: there are no clusters of kind %q", errNotUnderstood, key.Kind)
	}
	if spec.Replicas < 0 || spec.Replicas > model.MaxReplicas {
		return spec, fmt.Errorf("%s in namespace %s: %w: it requests %d replicas, and an etcd cluster has %d at most", key.Resource(), key.Namespace, errNotUnderstood, spec.Replicas, model.MaxReplicas)
	}
	return spec, nil
}

func readError(key model.Key, err error) error {
	if apierrors.IsNotFound(err) {
		return nil
	}
	return fmt.Errorf("reading %s in namespace %s: %w", key.Resource(), key.Namespace, err)
}

// KeyOf is the cluster of an EtcdMember or an EtcdMemberTask.
func KeyOf(namespace string, ref v1alpha1.ClusterReference) model.Key {
	return model.Key{Namespace: namespace, Kind: model.Kind(ref.Kind), Name: ref.Name}
}

func sortMembers(ms []v1alpha1.EtcdMember) {
	slices.SortStableFunc(ms, func(a, b v1alpha1.EtcdMember) int { return model.CompareNatural(a.Name, b.Name) })
}

// votes reports whether a member's published status is that of a voter.
func votes(m *v1alpha1.EtcdMember) bool {
	return m.Status.State == v1alpha1.StateStarted &&
		(m.Status.SubState == v1alpha1.SubStateFollower || m.Status.SubState == v1alpha1.SubStateLeader)
}

// UnfinishedTasks are the cluster's tasks that are not finished.
func UnfinishedTasks(ctx context.Context, c client.Reader, key model.Key, opts ...client.ListOption) ([]v1alpha1.EtcdMemberTask, error) {
	list := &v1alpha1.EtcdMemberTaskList{}
	if err := c.List(ctx, list, opts...); err != nil {
		return nil, fmt.Errorf("listing the EtcdMemberTasks of %s in namespace %s: %w", key.Resource(), key.Namespace, err)
	}
	var out []v1alpha1.EtcdMemberTask
	for _, t := range list.Items {
		if KeyOf(t.Namespace, t.Spec.ClusterRef) == key && !t.Status.Phase.Finished() {
			out = append(out, t)
		}
	}
	return out, nil
}

// namedBy is the name of the task that names a member; empty: none does.
func namedBy(tasks []v1alpha1.EtcdMemberTask, member string) string {
	for _, t := range tasks {
		for _, m := range t.Spec.Members {
			if m.Name == member {
				return t.Name
			}
		}
	}
	return ""
}

func isNotUnderstood(err error) bool { return errors.Is(err, errNotUnderstood) }
