package core

import (
	"context"
	"fmt"
	"sync"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// indexCluster is the index of EtcdMembers and EtcdMemberTasks by their cluster.
const indexCluster = "cluster"

func indexValue(kind v1alpha1.ClusterKind, name string) string { return string(kind) + "/" + name }

// indexed tracks the caches that have the index.
var indexed sync.Map

// AddIndexes adds the index to a manager's cache, once.
func AddIndexes(mgr manager.Manager) error { return indexOnce(mgr, true) }

// indexOnce adds the index to a manager's cache. Only the first call for each manager has an effect.
func indexOnce(mgr manager.Manager, withTasks bool) error {
	add, _ := indexed.LoadOrStore(mgr.GetFieldIndexer(), sync.OnceValue(func() error {
		if err := addToScheme(mgr); err != nil {
			return err
		}
		for _, kind := range []struct {
			object client.Object
			of     func(client.Object) v1alpha1.ClusterReference
		}{
			{&v1alpha1.EtcdMember{}, func(o client.Object) v1alpha1.ClusterReference { return o.(*v1alpha1.EtcdMember).Spec.ClusterRef }},
			{&v1alpha1.EtcdMemberTask{}, func(o client.Object) v1alpha1.ClusterReference { return o.(*v1alpha1.EtcdMemberTask).Spec.ClusterRef }},
		} {
			if _, isTask := kind.object.(*v1alpha1.EtcdMemberTask); isTask && !withTasks {
				continue
			}
			err := mgr.GetFieldIndexer().IndexField(context.Background(), kind.object, indexCluster, func(o client.Object) []string {
				ref := kind.of(o)
				return []string{indexValue(ref.Kind, ref.Name)}
			})
			if err != nil {
				return fmt.Errorf("indexing %T by its cluster: %w", kind.object, err)
			}
		}
		return nil
	}))
	return add.(func() error)()
}

// InCluster selects the EtcdMembers or EtcdMemberTasks of one cluster from the cache.
func InCluster(key model.Key) []client.ListOption {
	return []client.ListOption{client.InNamespace(key.Namespace), client.MatchingFields{indexCluster: indexValue(v1alpha1.ClusterKind(key.Kind), key.Name)}}
}

// MembersOf returns a cluster's EtcdMembers in natural order, using the cache's index.
func MembersOf(ctx context.Context, c client.Reader, key model.Key) ([]v1alpha1.EtcdMember, error) {
	list := &v1alpha1.EtcdMemberList{}
	if err := c.List(ctx, list, InCluster(key)...); err != nil {
		return nil, fmt.Errorf("listing the EtcdMembers of %s in namespace %s: %w", key.Resource(), key.Namespace, err)
	}
	sortMembers(list.Items)
	return list.Items, nil
}

// addToScheme adds the kinds to the manager's scheme. A scheme that already has the kinds is not modified, because a running manager reads
// the scheme without a lock.
func addToScheme(mgr manager.Manager) error {
	if mgr.GetScheme().Recognizes(v1alpha1.EtcdMemberTaskKind) {
		return nil
	}
	if err := v1alpha1.AddToScheme(mgr.GetScheme()); err != nil {
		return fmt.Errorf("adding EtcdMembers to the manager's scheme: %w", err)
	}
	return nil
}
