package executor

import (
	"context"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/copying"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// earlyCopier works on the copies of members that are not in progress, and steers all copiers.
type earlyCopier interface {
	// DiscardEarlyCopies discards all copies except the copy for the named pod, which may be empty.
	DiscardEarlyCopies(ctx context.Context, t *v1alpha1.EtcdMemberTask, except string) error
	// SteerCopier gives a copier a turn. Without a turn, or if the request is refused, the copier is deleted.
	SteerCopier(ctx context.Context, t *v1alpha1.EtcdMemberTask, pod, uid string, turn model.ReadTurn) error
}

// prepareCopies starts the copies in the order of the members, until one cannot be started. The remaining members are copied at their turn, which
// also reports a lasting error.
func (e *rollEngine) prepareCopies(ctx context.Context, chosen step.Step) error {
	for _, m := range procedure.NewState(&e.view).Queue() {
		move := mover.Move{Pod: podOf(e.c, m.Name), IsEarly: true}
		for _, claim := range m.Claims {
			move.Claims = append(move.Claims, mover.ClaimMove{Name: claim.Name, UID: claim.UID, OldVolume: claim.Volume})
		}
		if err := e.copier.StartCopy(ctx, e.t, e.withRequest(move)); err != nil {
			e.event(e.t, false, string(chosen.Name), fmt.Sprintf("the copy of %s begins only at its turn: %v", m.Name, err))
			break
		}
	}
	return ctx.Err()
}

func (p *pass) discardEarlyCopies(ctx context.Context, _ step.Step) error {
	if !mayHaveEarlyCopies(p.t) {
		return nil
	}
	return p.copier.DiscardEarlyCopies(ctx, p.t, podBeingMoved(p.t))
}

func mayHaveEarlyCopies(t *v1alpha1.EtcdMemberTask) bool {
	return slices.ContainsFunc(t.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Name == string(step.PrepareCopies) })
}

// podBeingMoved returns the pod of memberBeingMoved, or an empty string.
func podBeingMoved(t *v1alpha1.EtcdMemberTask) string {
	if m := memberBeingMoved(t); m != nil {
		return podNamed(t.Spec.ClusterRef.Name, m.Name)
	}
	return ""
}

// steerCopiers applies the orders for the copiers. After an error, the next pass tries again, because a member may be waiting for this pass.
func (e *rollEngine) steerCopiers(ctx context.Context) {
	for _, o := range copying.Steer(procedure.NewState(&e.view), e.observers.areWritesSlow(e.t)) {
		if err := e.copier.SteerCopier(ctx, e.t, podOf(e.c, o.Member), o.Copier, o.Turn); err != nil {
			e.event(e.t, true, v1alpha1.TaskReasonCopying, err.Error())
			return
		}
	}
}
