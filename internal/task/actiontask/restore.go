package actiontask

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A restore lets Archive actions go first, but only for a limited time. An action that ran afterwards would keep the restored data, although the
// user has asked for the old data.

// isAwaitedBy reports whether a task is a restore that waits for the group's action.
func (g group) isAwaitedBy(t v1alpha1.EtcdMemberTask) bool {
	return g[0].Spec.Action.Archive != nil && task.AwaitsArchives(&t)
}

// overtaken returns the result of an Archive action whose volume a restore has replaced since the request. is is false for any other action.
func overtaken(m *v1alpha1.EtcdMember, tasks []v1alpha1.EtcdMemberTask, now time.Time) (result action.Result, is bool) {
	i := slices.IndexFunc(tasks, func(t v1alpha1.EtcdMemberTask) bool {
		hasNewVolumes := t.Spec.Config.Restore != nil && len(t.Status.RecordOf(m.Name).Claims) > 0
		return hasNewVolumes && !hadPlacedVolumes(&t, queuedAt(m, now))
	})
	if i < 0 || m.Spec.Action.Archive == nil {
		return action.Result{}, false
	}
	return action.Failed(action.ReasonOvertaken, "The action has not run, because task "+tasks[i].Name+" restores the cluster on new volumes. "+
		"That task keeps the old volumes as archives. See "+advice.Plugin("archive list").In(m.Namespace).Quoted()+"."), true
}

// hadPlacedVolumes reports whether a restore had started the members or had ended by a time. The status of an action has whole seconds.
func hadPlacedVolumes(t *v1alpha1.EtcdMemberTask, at time.Time) bool {
	isPast := func(event time.Time) bool { return !event.Truncate(time.Second).After(at) }
	hasStarted := slices.ContainsFunc(t.Status.Steps, func(s v1alpha1.TaskStep) bool {
		return s.Name == string(restore.StartMembers) && isPast(s.RecordedAt.Time)
	})
	return hasStarted || (t.Status.FinishedAt != nil && isPast(t.Status.FinishedAt.Time))
}
