package executor

import (
	"context"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// While a task has one member down, the StatefulSet controller must not stop a second member (safety rule 15). The admission policy
// etcdmember-rollouts enforces this rule, and reads the guarded pods from the task's status.

// rolloutGuard checks the admission policy etcdmember-rollouts.
type rolloutGuard interface {
	// confirmGuard fails unless a pod is guarded.
	confirmGuard(ctx context.Context, namespace, pod string) error
	// resumeRollout makes the StatefulSet controller retry the deletion of a pod that is no longer guarded.
	resumeRollout(ctx context.Context, set model.Key, pod string)
}

// maxGuarded is how many pods the schema of a task's status allows.
const maxGuarded = 15

// guardedPods returns the pods of the other desired members if the member in progress is down or about to be stopped. Otherwise it returns
// nil, so that a rolling update can proceed first. During an upgrade all pods are guarded, because a rolling update would pass the point of no return.
func (e *rollEngine) guardedPods(next step.Step) (pods []string) {
	s := procedure.NewState(&e.view)
	isUpgrading := next.Name == step.ChangeImage || (s.Task.Image.Recorded && (s.HasOutdatedPod() || !s.Workload.Seen))
	down := isUpgrading || next.Effects.Has(safety.StopsMember) || next.Name.Disrupts()
	for _, m := range e.view.Members {
		switch {
		case !m.Wanted:
		case m.Record.Phase == v1alpha1.TaskMemberInProgress && !isUpgrading:
			down = down || !m.Serves || !m.Pod.Ready || m.Pod.Terminating
		case len(pods) < maxGuarded:
			pods = append(pods, podOf(e.c, m.Name))
		}
	}
	if !down {
		return nil
	}
	return pods
}

// updateGuard records the guarded pods, to be saved with the decision.
func (e *rollEngine) updateGuard(ctx context.Context, next step.Step) error {
	if e.t.Status.Workload == nil {
		return nil
	}
	var toBeDeleted []string
	for _, m := range e.view.Members {
		isOutdated := e.view.Workload.RollingUpdate && !m.Pod.Current
		if m.Pod.Exists && (!m.Wanted || isOutdated) {
			toBeDeleted = append(toBeDeleted, podOf(e.c, m.Name))
		}
	}
	return e.setGuardedPods(ctx, e.guardedPods(next), toBeDeleted)
}

// setGuardedPods changes the guarded pods. toBeDeleted lists the pods that the StatefulSet controller wants to delete.
// If one of those pods is no longer guarded, the status is saved at once, and that controller is told to retry.
func (p *pass) setGuardedPods(ctx context.Context, pods, toBeDeleted []string) error {
	st := &p.t.Status
	before := st.Workload.GuardedPods
	st.Workload.GuardedPods = pods
	for _, pod := range toBeDeleted {
		if slices.Contains(before, pod) && !slices.Contains(pods, pod) {
			if err := p.save(ctx, st.Phase, st.Step, st.Reason, st.Message); err != nil {
				return err
			}
			p.guard.resumeRollout(ctx, p.c.Key, pod)
			break
		}
	}
	return nil
}

// withGuardCheck wraps an action, so that the policy is confirmed before a held member is stopped. Tasks that hold no member skip this check,
// because they also run where no policies are installed.
func (e *rollEngine) withGuardCheck(do action) action {
	if do.execute == nil || memberBeingMoved(e.t) == nil || !e.view.Workload.RollingUpdate {
		return do
	}
	execute := do.execute
	do.execute = func(ctx context.Context, step step.Step) error {
		other := slices.IndexFunc(e.view.Members, func(m view.Member) bool { return m.Name != step.Member && m.Wanted && m.Serves && !m.Pod.Terminating })
		if step.Effects.Has(safety.StopsMember) && other >= 0 && step.UID != "" {
			if err := e.guard.confirmGuard(ctx, e.t.Namespace, podOf(e.c, e.view.Members[other].Name)); err != nil {
				return err
			}
		}
		return execute(ctx, step)
	}
	return do
}

func (h *clusterActuator) confirmGuard(ctx context.Context, namespace, pod string) error {
	return statefulset.AwaitGuard(ctx, h.dynamic, namespace, pod, true)
}

func (h *clusterActuator) resumeRollout(ctx context.Context, set model.Key, pod string) {
	if statefulset.AwaitGuard(ctx, h.dynamic, set.Namespace, pod, false) == nil {
		_ = statefulset.Wake(ctx, h.dynamic, set.Namespace, set.Name) // Otherwise the StatefulSet controller retries after its backoff.
	}
}
