package facts

import (
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions say what unfinished EtcdMemberTasks are doing to the cluster, and whether a controller still runs them. A task stops
// members and replaces PVCs on purpose, which must not be mistaken for a failure.

// HasTaskBegun reports whether a task may be giving members new PVCs on purpose.
func (fs *Facts) HasTaskBegun() bool {
	return slices.ContainsFunc(fs.Cluster.MemberTasks, safety.HasBegun)
}

// IsTurnOf reports whether a task works on the member with this name.
func IsTurnOf(t model.MemberTask, name string) bool {
	if t.CurrentMember != "" {
		return t.CurrentMember == name
	}
	return slices.Contains(strings.Fields(t.Step), name)
}

// MayRejoinMembers reports whether a task of this type can give a member an empty PVC and a new entry in the member list.
func MayRejoinMembers(t model.MemberTask) bool {
	return t.Type == "rollVolumes" || t.Type == safety.RepairByReplace
}

// IsTaskAdvancing reports whether a task that has begun continues without a person, provided that the members become healthy.
func (fs *Facts) IsTaskAdvancing(t model.MemberTask) bool {
	needsPerson := t.NeedsPerson || t.Reason == v1alpha1.TaskReasonStepFailed || safety.ClassOfWait(t.Reason) == safety.WaitForRepair
	isHalted := t.Stalled != "" || t.Phase == string(v1alpha1.TaskPaused)
	return !needsPerson && !isHalted && !fs.IsTaskUnwatched(t) && !fs.IsControllerDown(t)
}

// HasAdvancingTask reports whether a task has begun, and continues without a person.
func (fs *Facts) HasAdvancingTask() bool {
	t, found := fs.FindActiveTask()
	return found && fs.IsTaskAdvancing(t)
}

// MayTaskHaveEmptied reports whether a task can be the reason for a member's empty PVC.
func (fs *Facts) MayTaskHaveEmptied(m model.Member) bool {
	t, found := fs.FindActiveTask()
	isTurnOfOther := t.CurrentMember != "" && t.CurrentMember != m.Name
	return found && (t.Type == safety.RepairByRestore || (MayRejoinMembers(t) && !isTurnOfOther))
}

// IsHeld reports whether a task has put its finalizer on the member's pod, so that no replacement pod starts while the volumes change.
func IsHeld(m model.Member) bool { return m.PodState.Value.Finalizer == v1alpha1.FinalizerHold }

// IsHeldDown reports whether the member is down until a task releases it.
func IsHeldDown(m model.Member) bool {
	return IsHeld(m) && (HasPodEnded(m.PodState.Value) || !m.PodState.Value.Deleting.IsZero())
}

// FindActiveTask returns the task that has begun. A cluster has at most one such task.
func (fs *Facts) FindActiveTask() (model.MemberTask, bool) {
	for _, t := range fs.Cluster.MemberTasks {
		if safety.HasBegun(t) {
			return t, true
		}
	}
	return model.MemberTask{}, false
}

// PickedUpWithin is how long a running controller may take to process a new or changed task.
const PickedUpWithin = 30 * time.Second

// watchedWithin is how old the controller's last sample for a running task may be. The controller samples the quorum every 15 s, except
// during a long step.
const watchedWithin = 5 * time.Minute

// comparedWithin replaces watchedWithin during a comparison of the members' data. It is about the time limit for comparing three databases of 8 GiB.
const comparedWithin = time.Hour

// TaskRefresh is how old the controller's last sample for a waiting task may be. The controller processes such a task at least every 40 s.
const TaskRefresh = time.Minute

// IsTaskUnwatched reports whether the controller's next sample for a task is overdue. No long step is taken while a member is held.
func (fs *Facts) IsTaskUnwatched(t model.MemberTask) bool {
	limit := watchedWithin
	if step.Name(t.Reason).Has(step.Expensive) {
		limit = comparedWithin
	}
	if phase := v1alpha1.TaskPhase(t.Phase); phase == v1alpha1.TaskWaiting || phase == v1alpha1.TaskPaused || slices.ContainsFunc(fs.Cluster.Members, IsHeld) {
		limit = TaskRefresh
	}
	return !t.Watched.IsZero() && !fs.FreshnessUnknown && fs.Now.Sub(t.Watched) > limit
}

// IsControllerDown reports whether the installed controller does not run, and there is no sign of another one.
func (fs *Facts) IsControllerDown(t model.MemberTask) bool {
	// A recent sample shows that some controller works on the task. A new task has not had the time to get a sample.
	return fs.ControllerDown != "" && fs.Now.Sub(Later(t.Watched, t.Created)) > PickedUpWithin
}

// ControllerName returns the name by which messages refer to the controller.
func (fs *Facts) ControllerName() string {
	if h := fs.ControllerHost; h.Namespace != "" {
		return "the controller inside " + h.ServiceAccount + " in namespace " + h.Namespace
	}
	return "etcdmember-controller"
}
