package executor

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Rule 26: a task that waits gives way to a repair. The repair records in the waiting task's status that this task has given up. The waiting task
// then cleans up as after a forced abort, and releases the lock. The repair starts only when it has the lock, so the two never run at once.

// handleLockHolder decides for a new task whose cluster is locked by another task. The new task is rejected, unless the other task gives way.
func (p *pass) handleLockHolder(ctx context.Context, name string) (time.Duration, error) {
	t := p.t
	refusal := fmt.Sprintf("task %s is not finished on %s %s, and a cluster runs only one task at a time", name, t.Spec.ClusterRef.Kind, t.Spec.ClusterRef.Name)
	refusal += ". Run the command again when that task has ended. To follow that task, run " + advice.Plugin("rollout status").ForTask(t.Namespace, name).Quoted()
	reject := func(message string) (time.Duration, error) {
		t.Status.OtherTask = name
		return p.end(ctx, v1alpha1.TaskRejected, v1alpha1.TaskReasonOtherTask, message)
	}
	r := task.RepairOf(t)
	isRepair := r.Type != "" && !task.AttendanceOf(t).IsAbandoned(p.now()) // An abandoned restore would repair nothing.
	holder, err := p.store.Task(ctx, t.Namespace, name)
	switch {
	case err != nil || holder == nil || holder.Status.Phase.Finished():
		return pollInterval, err
	case task.AutomaticOf(t) != nil:
		return reject("task " + name + " is not finished, and an automatic replacement makes no other task give way")
	case task.YieldsTo(holder, t.Spec.Config, p.now()):
		return p.awaitEnd(ctx, holder, "use the cluster")
	case task.IsArchiveAction(t) && holder.Spec.Config.Restore != nil && holder.Status.StartedAt == nil:
		return pollInterval, nil // The restore is about to release the lock for this action.
	case !isRepair:
		return reject(refusal)
	case task.IsArchiveAction(holder) && p.mayAwaitArchives():
		return pollInterval, p.awaitArchives(ctx, holder.MemberNames())
	}
	if !hasGivenUp(holder) {
		c, w, err := p.reader.observe(ctx, t)
		if err != nil {
			return 0, err
		}
		// Observing can take longer than the interval at which the holder's command renews its annotation.
		if holder, err = p.store.Task(ctx, t.Namespace, name); err != nil || holder == nil || holder.Status.Phase.Finished() || hasGivenUp(holder) {
			return pollInterval, err
		}
		other, attendance := task.Summarize(holder, p.now()), task.AttendanceOf(holder)
		// A task that has begun to wait for a sign of the other command must not take over just before that command confirms its restore.
		awaitsSign := t.Status.Reason == v1alpha1.TaskReasonOtherTask && attendance.At != "" && !other.Abandoned
		switch {
		case task.IsArchiveAction(holder) && r.EndsArchive(c):
			p.endWaitForArchives(holder.MemberNames())
		case r.Ends(other, c) && !awaitsSign:
		case attendance.IsSilentSince(t.CreationTimestamp.Time):
			return pollInterval, p.save(ctx, v1alpha1.TaskPending, "", v1alpha1.TaskReasonOtherTask,
				"task "+name+" is not confirmed yet, and gives way if the command that has created that task has stopped")
		case attendance.At == "" && other.Reason == v1alpha1.TaskReasonAwaitingFile:
			abort := advice.Plugin("rollout abort").ForTask(t.Namespace, name)
			return reject(refusal + ". If no command is uploading that task's snapshot, run " + abort.Quoted())
		default:
			return reject(refusal)
		}
		if t.Spec.Config.Replace != nil {
			// Do not end a task for a repair that would be refused.
			if _, end := plan.Simulate(builder.NewView(c, w, t, p.now())); end.Kind == decision.KindRefuse {
				return p.end(ctx, v1alpha1.TaskRejected, end.Reason, messageWithRule(end))
			}
		}
	}
	return p.awaitEnd(ctx, holder, "repair the cluster")
}

// awaitEnd makes the holder of the lock give way, and waits for its cleanup. The purpose completes the holder's last message.
func (p *pass) awaitEnd(ctx context.Context, holder *v1alpha1.EtcdMemberTask, purpose string) (time.Duration, error) {
	if !hasGivenUp(holder) {
		if err := p.makeGiveWay(ctx, holder, purpose); err != nil {
			return 0, err // After a conflict, the next pass decides again.
		}
	}
	return pollInterval, p.save(ctx, v1alpha1.TaskPending, "", v1alpha1.TaskReasonOtherTask, "task "+holder.Name+" cleans up and ends before this task starts")
}

// makeGiveWay records that the holder of the lock has given up. It fails with a conflict if the holder has just changed.
func (p *pass) makeGiveWay(ctx context.Context, holder *v1alpha1.EtcdMemberTask, purpose string) error {
	st := &holder.Status
	st.GaveUpAt = new(v1alpha1.NewMicroTime(p.now()))
	st.Reason, st.Message = v1alpha1.TaskReasonGaveWay, "ended so that task "+p.t.Name+" can "+purpose
	meta.SetStatusCondition(&st.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionVerified, Status: metav1.ConditionFalse, Reason: st.Reason, Message: st.Message,
		ObservedGeneration: holder.Generation, LastTransitionTime: metav1.NewTime(p.now()),
	})
	if _, err := p.store.SaveStatus(ctx, holder); err != nil {
		return fmt.Errorf("ending EtcdMemberTask %s/%s, which has to give way: %w", holder.Namespace, holder.Name, err)
	}
	return nil
}

// gaveWayMessage returns the last message of a task that has given way to a repair. It returns an empty string for any other task.
func gaveWayMessage(t *v1alpha1.EtcdMemberTask) string {
	c := meta.FindStatusCondition(t.Status.Conditions, v1alpha1.ConditionVerified)
	if c == nil || c.Reason != v1alpha1.TaskReasonGaveWay {
		return ""
	}
	return c.Message + ". This task does not resume. Repeat the original command afterwards"
}
