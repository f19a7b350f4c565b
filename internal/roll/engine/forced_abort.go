package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/copying"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/replacement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/repair"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/storage"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Every task can end (rule 14). A forced abort waits for no member, and a cleanup step that fails does not prevent the other steps.

// Duty is one item of cleanup for a task that is forced to end.
type Duty struct {
	// Name identifies the item.
	Name string
	// Step completes the item. If Step has no name, there is no such step, and Await says whether waiting may complete the item.
	Step  step.Step
	Await bool
	// Left says what remains if the item is not completed, and what to do then. It is empty if another item says that.
	Left string
	// Held is the member that stays stopped if the item is not completed.
	Held string
}

// DutyOf returns the cleanup item that the step of a decision completes.
func DutyOf(d *decision.Decision, left string, args ...any) Duty {
	return Duty{Name: d.Step.String(), Step: d.Step, Left: fmt.Sprintf(left, args...)}
}

// ListDuties returns the cleanup items of a task that is forced to end, in the order in which their steps are tried. cluster is the name of the
// cluster on the command line.
func ListDuties(v view.View, cluster string) []Duty {
	v.Task.Desired = v1alpha1.DesiredAborted
	s := procedure.NewState(&v)
	if s.Procedure == nil || s.Workload.Gone != "" {
		// If the cluster is gone, members and a StatefulSet of the same name do not belong to this task.
		return cleanUpOwnObjects(s)
	}
	var all []Duty
	if s.IsRecreatingSet() {
		all = append(all, recreateSet(s))
	}
	// Without the annotations, etcd-druid's webhook would deny the following steps.
	if d := workload.RestoreDruidAnnotations(s); d != nil && s.Workload.SuspendedByUs {
		all = append(all, DutyOf(d, ""))
	}
	for i := range s.Members {
		if m := &s.Members[i]; m.Record.Phase == v1alpha1.TaskMemberInProgress {
			all = append(all, cleanUpMember(s, m, cluster)...)
		}
	}
	return slices.Concat(all, cleanUpSet(s, cluster), cleanUpOwnObjects(s))
}

func recreateSet(s *state.State) Duty {
	const missing = "there is no StatefulSet, so deleted pods are not recreated. "
	if !s.Workload.Kept {
		return Duty{Name: string(step.CreateSet), Left: missing + "Apply your manifest"}
	}
	return DutyOf(decision.Act(step.Step{Name: step.CreateSet}, "recreate the StatefulSet, and let it adopt the running pods"),
		missing+"Apply your manifest or the saved manifest. The task's status.workload.manifest names the ConfigMap and key of the saved manifest")
}

// cleanUpMember returns the cleanup items for the member in progress.
func cleanUpMember(s *state.State, m *view.Member, cluster string) []Duty {
	switch c := &m.Copy; {
	case !s.CanHoldMembers():
		// Such a procedure never fills Member.Copy, so the next case would mistake the empty list for PVCs that could not be read.
	case len(c.Claims) == 0:
		return []Duty{{Name: m.Name, Held: m.Name, Left: m.Name + " may be stopped, and its PVCs could not be read. Check which volumes the PVCs are bound to"}}
	case c.Pod.Held || c.Guarded:
		// A finalizer keeps the pod from being recreated, or an admission policy denies empty PVCs. Either could keep the member down.
		return releaseHeldMember(s, m)
	}
	var all []Duty
	if d := cleanUpReleasedMember(s, m); d != nil && d.Kind == decision.KindAct {
		all = append(all, DutyOf(d, "this step was not done: %s", d.Message))
	}
	if !m.Wanted || member.IsHealthyVoter(m) || s.IsHibernatedCopy() {
		return all
	}
	if s.Wanted == 1 && s.HasEffect(state.UpgradesImage) {
		return append(all, Duty{Name: m.Name, Left: fmt.Sprintf("%s %s. If the member has never served with the new image, set the old image and flags in the StatefulSet, "+
			"and run %s", m.Name, s.ExplainUnhealthy(m), advice.Kubectl("delete pod", m.Name).In(s.Key.Namespace).Quoted())})
	}
	if fix := repair.AdviseOnPod(s, m); fix != "" {
		return append(all, Duty{Name: m.Name, Left: fmt.Sprintf("%s %s. %s", m.Name, s.ExplainUnhealthy(m), fix)})
	}
	return append(all, Duty{Name: m.Name, Left: fmt.Sprintf("%s %s. For the cause, run '%s'. If the member does not come back, run '%s'", m.Name, s.ExplainUnhealthy(m),
		advice.Plugin("doctor").With(cluster).In(s.Key.Namespace).With("--live"), advice.Plugin("replace").With(cluster).In(s.Key.Namespace).With("", m.Name))})
}

// cleanUpReleasedMember returns the next step for a member that is not held. It returns nil if no step is left.
func cleanUpReleasedMember(s *state.State, m *view.Member) *decision.Decision {
	switch {
	case !s.CanHoldMembers():
		return nil
	case s.HasEffect(state.CreatesEmptyClaims) && m.Join.Committed && !m.Record.Released && !member.IsOnNewVolumes(m):
		// The replacement has passed its point of no return, but the member never got its new volumes. Only the leftovers can be cleaned up.
		if d := replacement.DiscardHelpers(m, true); d != nil {
			return d
		}
		return storage.ResetReclaimPolicy(m)
	}
	if d := settleMember(s, m); d != nil || !s.HasEffect(state.JoinsMember) || !m.Record.Released {
		return d
	}
	// No keeper will promote a learner that the task has added, so try that before the task ends.
	if d := replacement.AwaitVoter(s, m); d.Step.Name == step.PromoteLearner {
		return d
	}
	return nil
}

// releaseHeldMember returns the steps that release a member onto its only valid volumes (rule 11), and says what is left if those steps fail.
func releaseHeldMember(s *state.State, m *view.Member) (all []Duty) {
	st, volume := settleMember(s, m), func(v view.Volumes) string { return v.Old }
	needs := ""
	switch r := &m.Record; {
	case r.Released, s.HasEffect(state.CreatesEmptyClaims) && !m.Join.Committed:
		// The procedure's own step is right, because the member is already released, or its old volumes are still valid.
	case s.HasEffect(state.CopiesVolumes) && member.HasCurrentCopy(m) && member.IsOnNewVolumes(m):
		// The copy is complete and bound. Releasing the member takes fewer steps than binding the old volumes again.
		st = copying.StartOnCopy(m)
	case s.HasEffect(state.CopiesVolumes):
		// The procedure's own step returns the member to its old volumes.
	case s.HasEffect(state.JoinsMember) && m.Listed == view.Voter && m.ID == r.OldID && member.IsOnOldVolumes(m):
		st = storage.ReleaseOntoOld(m) // The removal from the member list has had no effect.
	default:
		// The old volumes may belong to a removed member ID. The member can only go forward, and only if the new volumes are ready.
		if st = advanceMember(s, m); st.Step.Name != step.SwitchVolumes && st.Step.Name != step.StartOnCopy {
			st, needs = replacement.DiscardHelpers(m, true), fmt.Sprintf("The member has no volume to start on, so run '%s' again", repair.ReplaceCommand(s, m))
		}
	}
	if st != nil && st.Kind == decision.KindAct {
		all = append(all, DutyOf(st, ""))
		switch st.Step.Name {
		case step.SwitchVolumes, step.StartOnCopy:
			volume = func(v view.Volumes) string { return v.New }
		case step.RevertVolumes:
			if member.HasCurrentCopy(m) { // The copy is just as valid, in case the old volumes cannot be bound.
				all = append(all, DutyOf(decision.Act(step.Step{Name: step.SwitchVolumes, Member: m.Name, UID: m.Copy.Pod.UID},
					"bind the PVCs of %s to the copy instead", m.Name), ""))
			}
		}
	}
	return append(all, Duty{Name: m.Name, Held: m.Name, Left: m.Name + " is still held, so its pod cannot be recreated. " + cmp.Or(needs, describeMissingVolumes(m, volume))})
}

// describeMissingVolumes says which PVCs are not bound to the volume on which the member may start.
func describeMissingVolumes(m *view.Member, volume func(view.Volumes) string) string {
	var lacks []string
	for _, c := range m.Copy.Claims {
		if want := volume(m.Record.Volumes[c.Claim.Name]); want != "" && (!c.Claim.Bound || c.Claim.Deleting || c.Claim.Volume != want) {
			lacks = append(lacks, fmt.Sprintf("PVC %s to volume %s", c.Claim.Name, want))
		}
	}
	if len(lacks) == 0 {
		return "The member's PVCs are bound to the correct volumes"
	}
	return "Do not let the member start before you have bound " + strings.Join(lacks, ", and ")
}

// cleanUpSet returns the cleanup items for the StatefulSet's image and update strategy. The original strategy is only restored if no pod is outdated,
// because the StatefulSet's controller does not check etcd.
func cleanUpSet(s *state.State, cluster string) (all []Duty) {
	w := &s.Workload
	if w.Set != view.SetPresent {
		return nil
	}
	oldImage := s.HasEffect(state.RevertsImage) && w.Template.State != model.TemplateOld
	if oldImage {
		all = append(all, DutyOf(decision.Act(step.Step{Name: step.RestoreImage, UID: w.SetUID},
			"set the old image and flags in the StatefulSet's pod template again"),
			"the pod template has the new image, but a member has the old image. Set the old image again, or repeat the upgrade"))
	}
	const onDelete = "the StatefulSet's updateStrategy stays OnDelete"
	setBack := advice.SetRollingUpdate(s.Key, 0).Quoted()
	switch rollPods := fmt.Sprintf("run '%s'", advice.Plugin("roll-pods").With(cluster).In(s.Key.Namespace)); {
	case !w.StrategyHeld && s.HasEffect(state.RevertsImage) && s.HasOutdatedPod():
		all = append(all, Duty{Name: "pods", Left: "some pods do not have the image of the pod template: " + rollPods})
	case !w.StrategyHeld:
		// The task has no original strategy to restore.
	case !w.Seen || oldImage || s.HasOutdatedPod():
		// RollingUpdate could start a rollout here. Waiting only helps while the StatefulSet's controller has not observed the latest template, because
		// the pods may then turn out to be up to date.
		all = append(all, Duty{
			Name: "updateStrategy", Await: !w.Seen,
			Left: onDelete + ", because its controller might replace pods without checking etcd: " + rollPods + ", and then " + setBack,
		})
	default:
		all = append(all, DutyOf(decision.Act(step.Step{Name: step.RestoreStrategy, UID: w.SetUID},
			"restore the StatefulSet's update strategy"), "%s: run %s", onDelete, setBack))
	}
	return all
}

// cleanUpOwnObjects returns the cleanup items for the test volumes, the early copies and the suspension of etcd-druid.
func cleanUpOwnObjects(s *state.State) (all []Duty) {
	if c := s.Storage.Canary; c != view.CanaryNone && c != view.CanaryLeaving {
		all = append(all, DutyOf(decision.Act(step.Step{Name: step.RemoveProof},
			"delete the test volumes and their pods"), LeftUntilDeleted, "test volumes and their pods"))
	}
	if d := storage.DiscardEarlyCopies(s, ""); d != nil {
		all = append(all, DutyOf(d, LeftUntilDeleted, "copying pods and temporary PVCs"))
	}
	if s.Workload.SuspendedByUs {
		all = append(all, DutyOf(decision.Act(step.Step{Name: step.ReleaseDruid}, "return control of the cluster to etcd-druid"), LeftSuspended))
	}
	return all // The executor always deletes the task's PodDisruptionBudget.
}

const (
	// LeftUntilDeleted says that objects are left which the task owns. Its argument names them.
	LeftUntilDeleted = "the task's %s remain until the task is deleted"
	// LeftSuspended says how to undo the suspension of etcd-druid.
	LeftSuspended = "etcd-druid is still suspended. On the Etcd resource, remove the annotations that the annotation " + v1alpha1.AnnotationSuspendedWith + " lists"
)
