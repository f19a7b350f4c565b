package local

import (
	"context"

	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// memoryStore is an in-memory executor.Store for one task. Nobody else can change or delete the task, so no resource versions or finalizers are
// needed.
type memoryStore struct {
	*clusterLock
	task     *v1alpha1.EtcdMemberTask
	progress func(*v1alpha1.EtcdMemberTask)
}

func (m *memoryStore) Task(context.Context, string, string) (*v1alpha1.EtcdMemberTask, error) {
	return m.task.DeepCopy(), nil
}

func (m *memoryStore) SaveStatus(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	if err := ctx.Err(); err != nil {
		return nil, err // The observations of an interrupted pass are unreliable.
	}
	m.task = t.DeepCopy()
	m.progress(m.task)
	return t.DeepCopy(), nil
}

// Member builds an EtcdMember from the task's spec. The task was planned a moment ago, so no real EtcdMember is needed.
func (m *memoryStore) Member(_ context.Context, _, name string) (*v1alpha1.EtcdMember, error) {
	for _, named := range m.task.Spec.Members {
		if named.Name == name {
			member := &v1alpha1.EtcdMember{}
			member.Name, member.UID, member.Spec.ClusterRef = name, types.UID(named.UID), m.task.Spec.ClusterRef
			return member, nil
		}
	}
	return nil, nil
}

func (*memoryStore) SetTaskFinalizer(context.Context, *v1alpha1.EtcdMemberTask, bool) error {
	return nil
}
func (*memoryStore) SetMemberFinalizer(context.Context, *v1alpha1.EtcdMember, bool) error { return nil }
func (*memoryStore) Remove(context.Context, *v1alpha1.EtcdMemberTask) error               { return nil }
