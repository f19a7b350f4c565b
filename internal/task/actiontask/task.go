package actiontask

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/actionresult"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// startWithin is how long a task may wait for its preconditions. The other actions of the cluster wait meanwhile.
const startWithin = 10 * time.Minute

// newTask returns the task for a group's action. The name depends only on the requests, so a restarted controller creates no second task.
func newTask(g group, now time.Time) *v1alpha1.EtcdMemberTask {
	asked, notAfter := g[0].Spec.Action, now.Add(startWithin)
	var members []v1alpha1.TaskMember
	var ids, generations, requests []string
	for _, m := range slices.SortedFunc(slices.Values(g), func(a, b *v1alpha1.EtcdMember) int { return model.CompareNatural(a.Name, b.Name) }) {
		deadline := m.Spec.Action.NotAfter
		if deadline != nil && deadline.Time.Before(notAfter) {
			notAfter = deadline.Time
		}
		member := v1alpha1.TaskMember{Name: m.Name, UID: v1alpha1.UID(m.UID)}
		if asked.RollVolume != nil {
			member.NotAfter = deadline // The member's turn can come long after the task has started.
		}
		members, generations = append(members, member), append(generations, generationOf(m))
		ids = append(ids, m.Spec.Action.ID)
		// With the generation, an ID that is used again does not find the result of its earlier task.
		requests = append(requests, fmt.Sprintf("%s/%d/%s", m.UID, m.Generation, m.Spec.Action.ID))
	}
	if !slices.ContainsFunc(ids, func(id string) bool { return id != asked.ID }) {
		ids = ids[:1]
	}
	t := task.New(action.ClusterOf(g[0]), members, configOf(asked), task.Options{NotAfter: notAfter})
	t.Annotations = map[string]string{
		v1alpha1.AnnotationAction: strings.Join(ids, ","), v1alpha1.AnnotationActionGenerations: strings.Join(generations, ","),
	}
	task.SetName(t, strings.Join(requests, ","))
	return t
}

func configOf(asked *v1alpha1.MemberAction) v1alpha1.TaskConfig {
	switch {
	case asked.Archive != nil:
		return v1alpha1.TaskConfig{Archive: &v1alpha1.Archive{Mode: v1alpha1.ArchiveMode(asked.Archive.Mode)}}
	case asked.RollVolume != nil:
		return v1alpha1.TaskConfig{RollVolumes: asked.RollVolume.DeepCopy()}
	}
	return v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}}
}

func generationOf(m *v1alpha1.EtcdMember) string { return fmt.Sprintf("%s=%d", m.Name, m.Generation) }

// findCurrentTask returns the task that was created for the member's current action, or nil. It does not need the task's name from
// status.action, which an agent can remove. Tasks of older controllers lack the generations, and are recognized by their names.
func findCurrentTask(tasks []v1alpha1.EtcdMemberTask, m *v1alpha1.EtcdMember) *v1alpha1.EtcdMemberTask {
	name := newTask(group{m}, time.Time{}).Name
	for i := range tasks {
		t := &tasks[i]
		generations := strings.Split(t.Annotations[v1alpha1.AnnotationActionGenerations], ",")
		if actionresult.IsTaskOf(t, m, m.Spec.Action.ID) && (t.Name == name || slices.Contains(generations, generationOf(m))) {
			return t
		}
	}
	return nil
}

func isWaitingToStart(t *v1alpha1.EtcdMemberTask) bool {
	return t.Status.StartedAt == nil && !t.Status.Phase.Finished()
}
