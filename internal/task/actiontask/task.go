package actiontask

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// startWithin is how long a task may wait for its preconditions. The other actions of the cluster wait meanwhile.
const startWithin = 10 * time.Minute

func clusterOf(m *v1alpha1.EtcdMember) model.Key {
	return model.Key{Namespace: m.Namespace, Kind: model.Kind(m.Spec.ClusterRef.Kind), Name: m.Spec.ClusterRef.Name}
}

// newTask returns the task for a member's action. The name depends only on the request, so a restarted controller creates no second task.
func newTask(m *v1alpha1.EtcdMember, now time.Time) *v1alpha1.EtcdMemberTask {
	asked := m.Spec.Action
	config := v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}}
	if asked.Archive != nil {
		config = v1alpha1.TaskConfig{Archive: &v1alpha1.Archive{Mode: v1alpha1.ArchiveMode(asked.Archive.Mode)}}
	}
	notAfter := now.Add(startWithin)
	if asked.NotAfter != nil && asked.NotAfter.Time.Before(notAfter) {
		notAfter = asked.NotAfter.Time
	}
	t := task.New(clusterOf(m), []v1alpha1.TaskMember{{Name: m.Name, UID: v1alpha1.UID(m.UID)}}, config, task.Options{NotAfter: notAfter})
	t.Annotations = map[string]string{v1alpha1.AnnotationAction: asked.ID}
	// With the generation, an ID that is used again does not find the result of its earlier task.
	task.SetName(t, fmt.Sprintf("%s/%d/%s", m.UID, m.Generation, asked.ID))
	return t
}

// isTaskOf reports whether a task was created for this action of the member.
func isTaskOf(t *v1alpha1.EtcdMemberTask, m *v1alpha1.EtcdMember, actionID string) bool {
	member := v1alpha1.TaskMember{Name: m.Name, UID: v1alpha1.UID(m.UID)}
	return t.Annotations[v1alpha1.AnnotationAction] == actionID && slices.Equal(t.Spec.Members, []v1alpha1.TaskMember{member})
}
