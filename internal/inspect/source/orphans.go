package source

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A StatefulSet that is deleted with --cascade=orphan leaves pods that still serve. The selector is gone with the StatefulSet, so this file
// finds the pods by their names.

// readOrphans reads the pods and PVCs of ReadOptions.Orphans, and returns the clusters that have pods. It must follow the other reads of pods.
func (r *podReading) readOrphans(ctx context.Context, o ReadOptions) (found []model.Key, _ error) {
	s := r.set
	unknown := s.selectUnknown(o)
	if len(unknown) == 0 {
		return nil, nil
	}
	keyOf := func(p *podObject) model.Key {
		name, _ := podSet(p)
		return model.Key{Namespace: p.Metadata.Namespace.Value, Kind: model.KindStatefulSet, Name: name}
	}
	pods, problems, err := listOf(ctx, r.Server, o.Namespace, "pods", appsv1.StatefulSetPodNameLabel, func(p *podObject) bool {
		isNamed := slices.ContainsFunc(unknown, func(key model.Key) bool { return key.Name == keyOf(p).Name })
		return isNamed && p.hasContainer(etcd.Container.MayBeMember)
	})
	if isNoResponse(err) {
		return nil, fmt.Errorf("can't list Pods%s: %w", namespaceSuffix(o.Namespace), err)
	}
	if err != nil {
		s.unlist(string(model.KindStatefulSet), fmt.Errorf("can't list Pods%s: %w", namespaceSuffix(o.Namespace), err))
		return nil, nil
	}
	s.pods, s.Problems = append(s.pods, pods...), append(s.Problems, problems...)
	r.pods, r.claims = nil, map[string][]model.Key{}
	for i := range pods {
		key := keyOf(&pods[i])
		if slices.Contains(found, key) {
			continue
		}
		found, s.podsRead[key] = append(found, key), true
		if s.claimsRead[key] = s.hasReadClaimsIn(key.Namespace); !s.claimsRead[key] {
			r.claims[key.Namespace] = append(r.claims[key.Namespace], key)
		}
	}
	return found, r.oneByOne(ctx)
}

// selectUnknown returns the keys of ReadOptions.Orphans whose StatefulSet does not exist, and whose name no member and no cluster with pods has.
func (s *Set) selectUnknown(o ReadOptions) []model.Key {
	if !s.workloadsRead {
		return nil
	}
	unknown := slices.DeleteFunc(slices.Clone(o.Orphans), func(key model.Key) bool {
		return slices.ContainsFunc(s.statefulSets, func(set statefulSetObject) bool { return set.Metadata.Name.Value == key.Name })
	})
	if len(unknown) == 0 {
		return nil
	}
	told := s.Problems // Discard new problems, which the final call to Clusters reports again.
	for _, c := range s.Clusters(o.StatefulSets...) {
		// EtcdMembers outlive their StatefulSet, and have no selector for the pods either.
		hasPod := slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.PodState.Known() })
		lacksPods := c.Key.Kind == model.KindStatefulSet && c.NoSet && !hasPod
		unknown = slices.DeleteFunc(unknown, func(key model.Key) bool { return (key.Name == c.Key.Name && !lacksPods) || c.Member(key.Name) != nil })
	}
	s.Problems = told
	return unknown
}

// hasReadClaimsIn reports whether the PVCs of a namespace were listed for any cluster.
func (s *Set) hasReadClaimsIn(namespace string) bool {
	for key, isRead := range s.claimsRead {
		if isRead && key.Namespace == namespace {
			return true
		}
	}
	return false
}
