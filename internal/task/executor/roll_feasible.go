package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/preflight"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Before a task's first step, the controller tries the requests that the task needs. Later, the task gives up if a preparatory step keeps
// being refused (safety rule 13).

// decideAfterTrying is like engine.Decide, but tries all planned steps as dry runs before the task begins.
func (e *rollEngine) decideAfterTrying(ctx context.Context, w *model.Workload) decision.Decision {
	d := engine.Decide(e.view)
	if d.Kind != decision.KindAct || e.view.Task.Begun {
		return d
	}
	steps, end := plan.Simulate(e.view)
	if end.Kind == decision.KindRefuse && end.NeedsPerson {
		return end
	}
	if why := e.explainLimits(ctx, w); why != "" {
		e.view.Tried = view.Obstacle{Reason: v1alpha1.TaskReasonDenied, Message: why}
	} else {
		e.view.Tried = cmp.Or(obstacleOf(e.reader.try(ctx, e.c, e.t, steps, e.view.Membership.Leader)), e.tryExpansions(ctx))
	}
	return engine.Decide(e.view)
}

// tryExpansions tries the change of each PVC that is expanded in place. A storage driver can deny one PVC and admit the others, for example
// if one disk is full. It returns the zero value if no change is denied.
func (e *rollEngine) tryExpansions(ctx context.Context) view.Obstacle {
	for _, m := range e.view.Members {
		for _, c := range m.Claims {
			if !e.view.Storage.Expand || !m.Task || c.Resize != view.ResizeNone {
				continue
			}
			size, attributes := e.sizeOf(step.Step{Member: m.Name, Claim: c.Name}), e.t.Spec.Config.RollVolumes.VolumeAttributesClassName
			err := e.claims.TryGrowClaim(ctx, e.t.Namespace, c.Name, c.UID, size, attributes)
			if kubeclient.IsDenied(err) {
				err = fmt.Errorf("%w. With --method copy, the task creates new volumes instead", err)
			}
			if o := obstacleOf(err); o.Reason != "" {
				return o
			}
		}
	}
	return view.Obstacle{}
}

// explainLimits says which limits of the namespace deny the task's PVCs, or returns an empty string. A dry run cannot show that a quota suffices
// for the first member but not for the last.
func (e *rollEngine) explainLimits(ctx context.Context, w *model.Workload) string {
	if !builder.IsSubjectToLimits(&e.view) {
		return ""
	}
	return builder.ExplainLimits(e.copyTester.readLimits(ctx, e.t.Namespace), &e.view, e.c, w, e.t)
}

// obstacleOf converts an error into a failed precondition. It returns the zero value if the error may be temporary.
func obstacleOf(err error) view.Obstacle {
	switch {
	case kubeclient.IsRefusal(err):
		return view.Obstacle{Reason: v1alpha1.TaskReasonDenied, Message: err.Error()}
	case errors.Is(err, etcd.ErrNoRaftSnapshot):
		return view.Obstacle{Reason: v1alpha1.TaskReasonSnapshotCountNotKnown, Message: err.Error()}
	case etcd.IsPermissionDenied(err):
		return view.Obstacle{Reason: v1alpha1.TaskReasonNoAccess, Message: "the controller needs an etcd user with the role root: " + err.Error() +
			". Give the controller the certificate or password of such a user"}
	}
	return view.Obstacle{}
}

func (h *clusterActuator) try(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, steps []step.Step, leader string) error {
	needs, root := needsOf(steps)
	checks := preflight.New(h.api, h.agentImage)
	if err := checks.Try(ctx, c, t, needs); err != nil {
		return err
	}
	if err := checks.TryHolds(ctx, c, heldMembers(steps)); err != nil || !root {
		return err
	}
	return h.checkRoot(ctx, c, leader)
}

// heldMembers returns the members whose pods the steps hold.
func heldMembers(steps []step.Step) (members []string) {
	for _, s := range steps {
		if s.Name == step.HoldMember && !slices.Contains(members, s.Member) {
			members = append(members, s.Member)
		}
	}
	return members
}

// needsOf returns the changes that the steps make in Kubernetes, and whether the steps require etcd's root role.
func needsOf(steps []step.Step) (needs preflight.Needs, root bool) {
	for _, s := range steps {
		switch s.Name {
		case step.CreateBudget:
			needs.Budget = true
		case step.ProveStorage:
			needs.TestPod = true
		case step.MeasureVolume, step.LocateData:
			needs.AgentPod = true
		case step.StartCopy, step.PrepareVolumes:
			needs.AgentPod, needs.Rebind = true, true
		case step.RetainVolume, step.RetainCopy, step.KeepVolume:
			needs.Retain = true
		case step.EvictPod:
			needs.Evict = cmp.Or(needs.Evict, s.Member)
		case step.CompareHashes:
			root = root || isFinalComparison(s) // A task can do without the other comparisons.
		case step.DefragmentMember, step.RemoveMember, step.TransferLeader:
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
	do.execute = func(ctx context.Context, step step.Step) error {
		err := execute(ctx, step)
		if o := obstacleOf(err); o.Reason != "" && engine.MayGiveUp(procedure.NewState(&e.view), step.Name) && e.now().Sub(e.lastStepAt()) > engine.ObstacleGrace {
			o.Message = fmt.Sprintf("can't %s: %s", step.Message, o.Message)
			e.markDone(decision.Decision{})
			e.recordStep(decision.GiveUpStep(o), e.now())
		}
		return err
	}
	return do
}

// checkFiles creates the pod that looks for the files of a single-member cluster. If the pod cannot be created, the task continues without
// the check.
func (e *rollEngine) checkFiles(ctx context.Context, step step.Step) error {
	err := e.measurer.MeasureVolume(ctx, e.c, e.t, step.Member)
	keepsFailing := err != nil && e.now().Sub(e.lastStepAt()) > engine.ObstacleGrace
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
