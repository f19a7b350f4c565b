package builder

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcd-druid changes the same StatefulSet as a task, so a task waits while etcd-druid is working. However, the Etcd's status can show an
// unfinished operation that will never continue. This file tells the two cases apart, so that a task neither interferes nor waits forever.
//
// A task keeps etcd-druid away with two annotations, and etcd-druid recreates a deleted StatefulSet with the Etcd's storageCapacity. This file
// therefore also reads who has set those annotations, and whether that size matches the task's request.

// withRunningReplicas returns the cluster with the StatefulSet's number of replicas, if etcd-druid has yet to hibernate the cluster or is prevented
// from waking it up. The running members still need their quorum, and the member in progress must be finished.
func withRunningReplicas(c *model.Cluster, t *v1alpha1.EtcdMemberTask) *model.Cluster {
	e, druid := c.Etcd.Get()
	set, exists := c.Set.Get()
	wanted := c.Wanted.Or(-1)
	yetToHibernate := wanted == 0 && set.Replicas > 0
	keptAsleep := wanted > 0 && set.Replicas == 0 && e.Suspended
	lags := druid && exists && (yetToHibernate || keptAsleep)
	// A task that has not begun has no member to finish, so that task follows the Etcd's spec.
	if !lags || t.Status.StartedAt == nil {
		return c
	}
	runs := *c
	// etcd-druid's list of members follows the spec.
	runs.Wanted.Value, runs.Etcd.Value.StatusMembers = set.Replicas, set.Replicas
	return &runs
}

// addDruid adds the facts about the Etcd. The annotations are read for every decision, because other components may replace them.
func (b *viewBuilder) addDruid(e model.Etcd) {
	w := &b.Workload
	// While its component protection is on, etcd-druid's webhook would deny the deletions. The workload therefore counts as suspended only
	// if the protection is off too.
	w.Druid, w.StatusMembers, w.Suspended, w.Unprotected = true, e.StatusMembers, e.Suspended && e.ProtectionDisabled, e.ProtectionDisabled
	w.StatusLags = e.StatusMembers < b.Wanted && slices.ContainsFunc(b.cluster.Members, b.hasJustStarted)
	if kept := b.task.Status.Workload; kept != nil {
		// A task turns off the protection, and may also suspend the reconciliation. Any recorded annotation therefore implies the former.
		w.HadSuspended, w.HadUnprotected = slices.Contains(kept.Suspended, v1alpha1.AnnotationDruidSuspend), len(kept.Suspended) > 0
	}
	// An annotation names the task that has suspended etcd-druid. If that annotation was removed, the task's own record decides.
	w.SuspendedByUs = (e.SuspendedBy != "" && e.SuspendedBy == string(b.task.UID)) || (e.SuspendedBy == "" && w.HadUnprotected)
	ownChanges := int64(0)
	if b.isRecorded(step.SetCapacity) {
		ownChanges = 1
	}
	w.DruidIdle = e.LastOperation.State == "Succeeded" && e.Generation-e.ObservedGeneration <= ownChanges
	r := b.task.Spec.Config.RollVolumes
	w.CapacitySet = r == nil || r.Size == nil || b.Storage.KeepTemplate || e.StorageCapacity == b.deriveTarget().size
	if r != nil && b.objects != nil {
		w.SizePinned, w.SizeDiffers = b.objects.SizePinned, w.Set == view.SetPresent && b.druidSize() != b.templateSize()
	}
}

// etcdStatusLag is how long etcd-druid may take to list a member whose pod has become ready. The member's sidecar renews its Lease every 10 seconds,
// and etcd-druid updates the status every 15 seconds.
const etcdStatusLag = time.Minute

// hasJustStarted reports whether a member's pod has become ready recently, or is about to.
func (b *viewBuilder) hasJustStarted(m model.Member) bool {
	if pod := m.PodState.Value; pod.Ready == "True" {
		return b.Now.Sub(pod.ReadySince) < etcdStatusLag
	}
	return m.Live.Value.Serves
}

// templateSize returns the size that the claim template for the database requests. It returns 0 if there is no template.
func (b *viewBuilder) templateSize() int64 {
	if len(b.objects.ClaimTemplates) == 0 {
		return 0
	}
	return b.objects.ClaimTemplates[0].Size
}

// druidSize returns the size that etcd-druid would write to the claim template. Without etcd-druid, that is the template's own size.
func (b *viewBuilder) druidSize() int64 {
	if size := b.cluster.Etcd.Value.StorageCapacity; size > 0 {
		return size
	}
	return b.templateSize()
}

// describeDruidOperation says which work of etcd-druid the task must wait for. It returns an empty string if there is none. It also records
// whether etcd-druid is scaling the cluster.
func (b *viewBuilder) describeDruidOperation(e model.Etcd) string {
	scaling, scales := e.Scaling()
	b.Scaling = scales
	switch op := e.LastOperation; {
	case !e.Deleting.IsZero():
		return "the Etcd is being deleted"
	case len(b.cluster.Tasks) > 0:
		return fmt.Sprintf("EtcdOpsTask %s is not finished", b.cluster.Tasks[0].Name)
	case scales:
		return fmt.Sprintf("etcd-druid is changing the number of members (%s): %s", scaling.Reason, strings.TrimSpace(scaling.Message))
	case isFailingOnTemplates(e), b.mayUnblockDruid(op):
		// Waiting would not end these failures, and the task may be the fix.
	case op.State != "Succeeded" && op.State != "" && !b.isSuspendedRun(op) && !b.isAbandonedRun(e):
		return fmt.Sprintf("etcd-druid's last operation (%s) is %s: %s", op.Type, op.State, strings.TrimSpace(op.Description))
	case (b.Workload.SuspendedByUs && e.Suspended) || b.isRecorded(step.SetCapacity):
		// The task has suspended etcd-druid, or has changed the spec while someone else had suspended etcd-druid.
	case e.ReconcileAsked && !e.Suspended:
		return "a reconciliation by etcd-druid was requested and has not started"
	case e.ObservedGeneration < e.Generation:
		// etcd-druid may apply the new spec at any time, and could then restart pods while the task has a member down.
		return "the Etcd's spec was changed, and etcd-druid has not reconciled it yet"
	}
	return ""
}

// druidRun is longer than one reconciliation of etcd-druid takes. druidRetry is longer than etcd-druid waits before a retry.
const druidRun, druidRetry = 5 * time.Minute, time.Minute

// isSuspendedRun reports whether etcd-druid's last operation cannot continue because the task has suspended etcd-druid. The state of that operation is
// never updated.
func (b *viewBuilder) isSuspendedRun(op model.Operation) bool {
	return b.Workload.SuspendedByUs && b.cluster.Etcd.Value.Suspended && (op.State != "Processing" || b.Now.Sub(op.Time) > druidRun)
}

// isAbandonedRun reports whether etcd-druid has stopped working on an unfinished operation. etcd-druid only retries while a reconciliation is
// requested, and can lose that request in a race.
func (b *viewBuilder) isAbandonedRun(e model.Etcd) bool {
	op, limit := e.LastOperation, druidRetry
	if op.State == "Processing" {
		limit = druidRun
	}
	return !e.ReconcileAsked && !op.Time.IsZero() && b.Now.Sub(op.Time) > limit
}

// isFailingOnTemplates reports whether etcd-druid fails only because the size in the Etcd differs from the immutable claim template. etcd-druid cannot
// change the StatefulSet then, so it does not interfere with a task.
func isFailingOnTemplates(e model.Etcd) bool {
	return e.LastOperation.State == "Error" && len(e.LastErrors) > 0 &&
		!slices.ContainsFunc(e.LastErrors, func(err model.Error) bool {
			return err.Code != "ERR_SYNC_STATEFULSET" || !err.ClaimTemplatesRefused()
		})
}

// mayUnblockDruid reports whether etcd-druid may be blocked by the problem that the task fixes, which is a broken member, a member that has to
// move, or a full database (rule 2).
func (b *viewBuilder) mayUnblockDruid(op model.Operation) bool {
	return (op.State == "Error" || op.State == "Requeue") && b.Find(func(m *view.Member) bool {
		replacesBroken := b.Task.Type == view.Replace && m.Task && !member.IsHealthyWithoutAlarm(m)
		defragmentsFull := b.Task.Type == view.Defragment && slices.Contains(m.Alarms, view.AlarmNoSpace)
		return replacesBroken || defragmentsFull || b.movesUnscheduled(m)
	}) != nil
}
