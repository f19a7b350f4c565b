package executor

import (
	"context"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore/decide"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
)

// A user who corrects the pod template for one member starts a rolling update, which would begin with the members that
// run. A restore therefore guards the pods as a roll does, and replaces the broken member's pod itself.

// guardStartedMembers records the guarded pods after the task has started the members.
func (e *restoreEngine) guardStartedMembers(ctx context.Context) error {
	v := &e.view
	if !v.Started || v.Set.Gated || e.t.Status.Workload == nil {
		return nil
	}
	var toBeDeleted []string
	for i, m := range v.Members {
		if m.Pod.Exists && (v.Live[m.Name].Outdated || i >= v.Set.Replicas) {
			toBeDeleted = append(toBeDeleted, m.NameOfPod())
		}
	}
	return e.setGuardedPods(ctx, decide.PodsToGuardAfterStart(v), toBeDeleted)
}

// replacePod deletes a member's pod, so that the member gets the current template.
func (e *restoreEngine) replacePod(ctx context.Context, chosen step.Step) error {
	if err := e.restorer.AddPartition(ctx, e.c, e.view.Set.UID); err != nil {
		return err
	}
	return e.pods.DeletePod(ctx, e.t.Namespace, podOf(e.c, chosen.Member), chosen.UID)
}
