package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/preflight"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Before a task's first step, the controller tries the requests that the task needs. Later, the task gives up if a preparatory step keeps
// being refused (safety rule 13).

// decideAfterTrying is like roll.Decide, but tries all planned steps as dry runs before the task begins.
func (e *rollEngine) decideAfterTrying(ctx context.Context) roll.Decision {
	d := roll.Decide(e.view)
	if d.Kind != roll.Act || e.view.Task.Begun {
		return d
	}
	steps, end := roll.Plan(e.view)
	if end.Kind == roll.Refuse && end.NeedsPerson {
		return end
	}
	e.view.Tried = obstacleOf(e.reader.try(ctx, e.c, e.t, steps, e.view.Membership.Leader))
	return roll.Decide(e.view)
}

// obstacleOf converts an error into a failed precondition. It returns the zero value if the error may be temporary.
func obstacleOf(err error) roll.Obstacle {
	switch {
	case kubeclient.IsRefusal(err):
		return roll.Obstacle{Reason: v1alpha1.TaskReasonDenied, Message: err.Error()}
	case errors.Is(err, etcd.ErrNoRaftSnapshot):
		return roll.Obstacle{Reason: v1alpha1.TaskReasonSnapshotCountNotKnown, Message: err.Error()}
	case etcd.IsPermissionDenied(err):
		return roll.Obstacle{Reason: v1alpha1.TaskReasonNoAccess, Message: "the controller needs an etcd user with the role root: " + err.Error() +
			". Give the controller the certificate or password of such a user"}
	}
	return roll.Obstacle{}
}

func (h *clusterActuator) try(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, steps []roll.Step, leader string) error {
	needs, root := needsOf(steps)
	if err := preflight.New(h.api, h.agentImage).Try(ctx, c, t, needs); err != nil || !root {
		return err
	}
	return h.checkRoot(ctx, c, leader)
}

// needsOf returns the changes that the steps make in Kubernetes, and whether the steps require etcd's root role.
func needsOf(steps []roll.Step) (needs preflight.Needs, root bool) {
	for _, s := range steps {
		switch s.Name {
		case roll.CreateBudget:
			needs.Budget = true
		case roll.ProveStorage:
			needs.TestPod = true
		case roll.MeasureVolume, roll.LocateData:
			needs.AgentPod = true
		case roll.StartCopy, roll.PrepareVolumes:
			needs.AgentPod, needs.Rebind = true, true
		case roll.RetainVolume, roll.RetainCopy, roll.KeepVolume:
			needs.Retain = true
		case roll.EvictPod:
			needs.Evict = cmp.Or(needs.Evict, s.Member)
		case roll.CompareHashes:
			root = root || isFinalComparison(s) // A task can do without the other comparisons.
		case roll.DefragmentMember, roll.RemoveMember, roll.TransferLeader:
			root = true
		default:
		}
	}
	return needs, root
}

// withGiveUp wraps an action, so that the step GiveUp is recorded if the action keeps being refused. The record is saved together with the
// failure.
func (e *rollEngine) withGiveUp(do action) action {
	execute := do.execute
	if execute == nil {
		return do
	}
	do.execute = func(ctx context.Context, step roll.Step) error {
		err := execute(ctx, step)
		if o := obstacleOf(err); o.Reason != "" && roll.MayGiveUp(&e.view, step.Name) && e.now().Sub(e.lastStepAt()) > roll.ObstacleGrace {
			o.Message = fmt.Sprintf("can't %s: %s", step.Message, o.Message)
			e.markDone(roll.Decision{})
			e.recordStep(roll.GiveUpStep(o), e.now())
		}
		return err
	}
	return do
}

// checkFiles creates the pod that looks for the files of a single-member cluster. If the pod cannot be created, the task continues without
// the check.
func (e *rollEngine) checkFiles(ctx context.Context, step roll.Step) error {
	err := e.measurer.MeasureVolume(ctx, e.c, e.t, step.Member)
	keepsFailing := err != nil && e.now().Sub(e.lastStepAt()) > roll.ObstacleGrace
	if !kubeclient.IsRefusal(err) && !keepsFailing {
		return err
	}
	e.event(e.t, true, string(step.Name), fmt.Sprintf("the files of %s are not checked: %v", step.Member, err))
	return nil
}

// lastStepAt returns when the last step was recorded, or the task's start time if there is no step. The task must have started.
func (p *pass) lastStepAt() time.Time {
	if steps := p.t.Status.Steps; len(steps) > 0 {
		return steps[len(steps)-1].RecordedAt.Time
	}
	return p.t.Status.StartedAt.Time
}
