package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// copier moves a member to new volumes. See mover.Move for the order of the calls.
type copier interface {
	earlyCopier
	ReadCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move) (*model.Copy, error)
	StartCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move) error
	RetainCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move) error
	HoldMember(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move) (uid string, err error)
	FinishCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move) error
	BindVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move, to mover.Volumes) (bound bool, err error)
	ReleaseMember(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move, on mover.Volumes) error
	DiscardCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m mover.Move) (gone bool, err error)
}

// memberBeingMoved returns the status of the member whose volumes the task is copying, or is preparing for a join. It returns nil if there is no
// such member.
func memberBeingMoved(t *v1alpha1.EtcdMemberTask) *memberStatus {
	i := slices.IndexFunc(t.Status.Members, func(m memberStatus) bool { return m.Phase == v1alpha1.TaskMemberInProgress })
	if w := t.Status.Workload; i < 0 || w == nil || (w.Method != v1alpha1.VolumesCopied && t.Status.Members[i].Join == nil) {
		return nil
	}
	return &t.Status.Members[i]
}

// moveOf builds a Move from a member's status.
func moveOf(m *memberStatus, pod string) mover.Move {
	move := mover.Move{Pod: pod}
	if m.Join != nil {
		move.Join = &mover.Join{}
	}
	for _, c := range m.Claims {
		move.Claims = append(move.Claims, mover.ClaimMove{Name: c.Name, UID: string(c.OldUID), OldVolume: c.OldVolume, NewVolume: c.NewVolume})
	}
	return move
}

// move returns the Move for a step's member.
func (e *rollEngine) move(step step.Step) mover.Move {
	move := moveOf(memberBeingMoved(e.t), podOf(e.c, step.Member))
	move.PodUID = step.UID
	return e.withRequest(move)
}

// withRequest adds the requested classes and size to a Move. The size applies only to the first PVC, which contains the database.
func (e *rollEngine) withRequest(move mover.Move) mover.Move {
	r, intent := e.t.Spec.Config.RollVolumes, e.c.ClaimIntent
	if move.Join != nil {
		move.Join.Intent = intent
	}
	if r == nil {
		return move
	}
	for i := range move.Claims {
		c := &move.Claims[i]
		c.StorageClass, c.AttributesClass = cmp.Or(r.StorageClassName, intent.StorageClass), cmp.Or(r.VolumeAttributesClassName, intent.AttributesClass)
		if i == 0 {
			c.Size, c.SizeImplied = e.dataSize(), r.Size == nil
		}
	}
	return move
}

// onMove returns an execute function that calls one method of copier with the Move for the step's member.
func (e *rollEngine) onMove(call func(copier, context.Context, *v1alpha1.EtcdMemberTask, mover.Move) error) func(context.Context, step.Step) error {
	return func(ctx context.Context, step step.Step) error { return call(e.copier, ctx, e.t, e.move(step)) }
}

func (e *rollEngine) holdMember(ctx context.Context, step step.Step) error {
	_, err := e.copier.HoldMember(ctx, e.t, e.move(step))
	return err
}

// bindTo returns an execute function that binds a member's PVCs to the given volumes. The next pass checks whether the binding is complete.
func (e *rollEngine) bindTo(to mover.Volumes) func(context.Context, step.Step) error {
	return func(ctx context.Context, step step.Step) error {
		_, err := e.copier.BindVolumes(ctx, e.t, e.move(step), to)
		return err
	}
}

func (e *rollEngine) startOnCopy(ctx context.Context, step step.Step) error {
	return e.copier.ReleaseMember(ctx, e.t, e.move(step), mover.NewVolumes)
}

// releaseMember lets a member start on its current volumes. These are the old volumes, unless someone else has released the member or
// deleted a PVC. A join takes this step only before changing any PVC, and the member may have no PVC at all.
func (e *rollEngine) releaseMember(ctx context.Context, step step.Step) error {
	on := mover.OldVolumes
	for i, c := range e.observedCopy().Claims {
		if memberBeingMoved(e.t).Join != nil || (c.Claim.Bound && (c.Claim.Deleting || c.Claim.Volume != memberBeingMoved(e.t).Claims[i].OldVolume)) {
			on = mover.AnyVolumes
		}
	}
	return e.copier.ReleaseMember(ctx, e.t, e.move(step), on)
}

// discardCopy discards a copy without waiting for the copier to terminate. The copier's node may be dead, and the pod is deleted with the
// task anyway.
func (e *rollEngine) discardCopy(ctx context.Context, step step.Step) error {
	_, err := e.copier.DiscardCopy(ctx, e.t, e.move(step))
	return err
}

func (e *rollEngine) resetReclaimPolicy(ctx context.Context, step step.Step) error {
	claims := e.observedCopy().Claims
	i := slices.IndexFunc(claims, func(c model.CopiedClaim) bool { return c.Claim.Name == step.Claim })
	return e.claims.RestoreReclaimPolicy(ctx, e.t.Namespace, step.Claim, claims[i].Claim.Volume, step.Argument)
}

// observedCopy returns the observed state of the copy in progress. The PVCs are in the same order as in the member's status.
func (e *rollEngine) observedCopy() *model.Copy {
	i := slices.IndexFunc(e.view.Members, func(m view.Member) bool { return m.Record.Phase == v1alpha1.TaskMemberInProgress })
	return &e.view.Members[i].Copy
}

// recordNewVolumes records the volumes of the copy, and the reclaim policies that RetainCopy overwrites.
func (e *rollEngine) recordNewVolumes(step.Step, time.Time) {
	for i, c := range e.observedCopy().Claims {
		to := &memberBeingMoved(e.t).Claims[i]
		to.OldReclaimPolicy = cmp.Or(to.OldReclaimPolicy, c.Claim.ReclaimPolicy)
		if to.NewVolume != c.StandIn.Volume {
			to.NewVolume, to.NewReclaimPolicy = c.StandIn.Volume, c.StandIn.ReclaimPolicy
		}
	}
}

// recordOldVolumes lists the old volumes as archives. They are dropped from the list if the member gets them back.
func (e *rollEngine) recordOldVolumes(step step.Step, now time.Time) {
	m, record := e.c.Member(step.Member), memberBeingMoved(e.t)
	e.recordReplacedClaims()
	for _, c := range record.Claims {
		if c.OldVolume == "" {
			continue
		}
		old := model.Claim{Volume: c.OldVolume}
		if m != nil {
			if i := slices.IndexFunc(claimsOf(m), func(have model.Claim) bool { return have.Volume == c.OldVolume }); i >= 0 {
				old = claimsOf(m)[i]
			}
		}
		e.recordArchive(step.Member, old, max(copyOf(record).Revision, record.OldRevision), now)
	}
}

func (e *rollEngine) recordRelease(_ step.Step, now time.Time) {
	if c := copyOf(memberBeingMoved(e.t)); c.ReleasedAt == nil {
		c.ReleasedAt = new(v1alpha1.NewMicroTime(now))
	}
}

func (e *rollEngine) recordFailure(step step.Step, _ time.Time) {
	copyOf(memberBeingMoved(e.t)).Failure = truncate(cmp.Or(step.Argument, "the copying pod has failed"), 1024)
}

func copyOf(m *memberStatus) *v1alpha1.TaskCopy {
	if m.Copy == nil {
		m.Copy = &v1alpha1.TaskCopy{}
	}
	return m.Copy
}

// trackCopy records the progress of the copy's first pass, and the member's last observed revision before the stop.
func (e *rollEngine) trackCopy(t *v1alpha1.EtcdMemberTask) {
	m := memberBeingMoved(t)
	if m == nil || m.Join != nil || (m.Copy != nil && m.Copy.ReleasedAt != nil) {
		return
	}
	state, to := e.observedCopy(), copyOf(m)
	p := state.Copier.Progress.Value
	if p.Pass > 1 {
		p.Done = p.Total
	}
	first := to.Copied == nil || to.Total == nil
	advanced := !first && p.Done > to.Copied.Value() && to.Copied.Cmp(*to.Total) < 0
	if p.Total > 0 && (first || advanced) {
		to.Copied, to.Total = resource.NewQuantity(p.Done, resource.BinarySI), resource.NewQuantity(p.Total, resource.BinarySI)
		to.ProgressAt, to.SecondsLeft = &metav1.Time{Time: e.now()}, 0
		if left, ok := estimate.PassLeft(p.Done, p.Total, time.Duration(p.ElapsedMilliseconds)*time.Millisecond); ok {
			to.SecondsLeft = int32(left.Seconds()) + 1
		}
	}
	if from := e.c.Member(m.Name); from != nil && state.Pod.Held && from.Live.Value.Serves {
		to.Revision = max(to.Revision, from.Revision.Or(0))
	}
}

// isHeldDown reports whether a member is down because the task holds its pod. The next step then does not depend on the members' responses.
func isHeldDown(c *model.Copy) bool { return c != nil && c.Pod.Held && (c.Pod.Deleting || c.Pod.Ended) }

// cleanUpDeletedCluster deletes the helper pods and the temporary PVCs of a task that cannot take the usual steps any more (safety rules 14
// and 17). A new volume that may have the only data is kept.
func (p *pass) cleanUpDeletedCluster(ctx context.Context) (err error) {
	if m := memberBeingMoved(p.t); m != nil {
		_, err = p.copier.DiscardCopy(ctx, p.t, moveOf(m, podNamed(p.t.Spec.ClusterRef.Name, m.Name)))
	} else if p.t.Spec.Config.Restore != nil {
		err = p.restorer.RemoveWorkers(ctx, &model.Cluster{Key: task.Key(p.t)}, p.t, true)
	}
	err = errors.Join(err, p.discardEarlyCopies(ctx, step.Step{}))
	if kubeclient.IsRefusal(err) || (err != nil && hasGivenUp(p.t)) {
		recordLeftover(p.t, string(step.DiscardCopy), fmt.Sprintf(engine.LeftUntilDeleted, "pods and temporary PVCs"), err)
		return nil
	}
	return err
}

// releaseHeld releases the held pod of a task that has ended because the cluster or the namespace was deleted. Otherwise the finalizer
// would keep the pod forever.
func (p *pass) releaseHeld(ctx context.Context) error {
	m := memberBeingMoved(p.t)
	if m == nil || !slices.Contains(p.t.Finalizers, v1alpha1.FinalizerTask) || isLeftHeld(p.t) {
		return nil
	}
	move := moveOf(m, podNamed(p.t.Spec.ClusterRef.Name, m.Name))
	state, err := p.copier.ReadCopy(ctx, p.t, move)
	if err != nil || (!state.Pod.Held && !state.Guarded) {
		return err
	}
	move.PodUID = state.Pod.UID
	return p.copier.ReleaseMember(ctx, p.t, move, mover.AnyVolumes)
}
