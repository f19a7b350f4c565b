package source

import (
	"context"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/declarations"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// completeDeclarations adds the annotations that a running task has recorded, and that have since been removed from the cluster. Outside a
// task, the function does nothing.
func (s *Set) completeDeclarations(ctx context.Context) {
	complete := func(kind v1alpha1.ClusterKind, m *objectMeta) {
		o := declarations.Object{Kind: kind, Namespace: m.Namespace.Value, Name: m.Name.Value}
		m.Annotations.Value = declarations.Observe(ctx, o, m.Annotations.Value)
	}
	for i := range s.etcds {
		complete(v1alpha1.ClusterKindEtcd, &s.etcds[i].Metadata)
	}
	for i := range s.statefulSets {
		complete(v1alpha1.ClusterKindStatefulSet, &s.statefulSets[i].Metadata.objectMeta)
	}
}
