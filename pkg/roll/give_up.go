package roll

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 14: every task can end. One that gives up waits for no member, and a step that fails does not keep it from taking the others.

// Duty is something that a task which gives up still holds, or has left incomplete.
type Duty struct {
	// Name identifies it.
	Name string
	// Step would settle it. Without a name there is none: then Await says that it may settle by itself.
	Step  Step
	Await bool
	// Left says what remains if it is not settled, and how to go on. Empty: another duty says that.
	Left string
	// Held is the member that stays stopped then.
	Held string
}

// DutyOf returns the duty that the step of a decision settles.
func DutyOf(d *Decision, left string, args ...any) Duty {
	return Duty{Name: d.Step.String(), Step: d.Step, Left: fmt.Sprintf(left, args...)}
}

// Duties returns the duties of a task that gives up, in the order in which their steps are tried. cluster is its name on the command line.
func Duties(v View, cluster string) []Duty {
	v.Task.Desired = v1alpha1.DesiredAborted
	s := state{View: &v, proc: choose(&v)}
	if s.proc == nil || s.Workload.Gone != "" {
		return s.ownObjects()
	}
	var all []Duty
	if s.betweenSets() {
		all = append(all, s.missingSet())
	}
	if d := s.regainDruid(); d != nil && s.Workload.SuspendedByUs {
		all = append(all, DutyOf(d, ""))
	}
	for i := range s.Members {
		if m := &s.Members[i]; m.Record.Phase == v1alpha1.TaskMemberInProgress {
			all = append(all, s.unfinished(m, cluster)...)
		}
	}
	return slices.Concat(all, s.changedTemplate(cluster), s.ownObjects())
}

func (s *state) missingSet() Duty {
	const missing = "there is no StatefulSet, so no pod that ends is created again: "
	if !s.Workload.Kept {
		return Duty{Name: string(CreateSet), Left: missing + "apply your manifest"}
	}
	return DutyOf(act(Step{Name: CreateSet}, "recreate the StatefulSet; it adopts the running pods"),
		missing+"apply your manifest, or the one in the ConfigMap and key that status.workload.manifest of the task names")
}

// unfinished are the duties towards a member that the task has begun with.
func (s *state) unfinished(m *Member, cluster string) []Duty {
	switch c := &m.Copy; {
	case s.proc.settle == nil:
	case len(c.Claims) == 0:
		return []Duty{{Name: m.Name, Held: m.Name, Left: m.Name + " may be stopped, and its claims could not be read: check which volumes they have"}}
	case c.Pod.Held || c.Guarded:
		return s.heldMember(m)
	}
	var all []Duty
	if d := s.afterRelease(m); d != nil && d.Kind == Act {
		all = append(all, DutyOf(d, "this was not done: %s", d.Message))
	}
	if !m.Wanted || m.healthy() || s.asleep() {
		return all
	}
	if repair := s.podRepair(m); repair != "" {
		return append(all, Duty{Name: m.Name, Left: fmt.Sprintf("%s %s. %s", m.Name, s.unhealthyReason(m), repair)})
	}
	return append(all, Duty{Name: m.Name, Left: fmt.Sprintf("%s %s: see '%s'. If it does not come back, run '%s'", m.Name, s.unhealthyReason(m),
		advice.Plugin("doctor").With(cluster).In(s.Key.Namespace).With("--live"), advice.Plugin("replace").With(cluster).In(s.Key.Namespace).With("", m.Name))})
}

// afterRelease is the next step for a member that the task does not hold down. Nil: there is none.
func (s *state) afterRelease(m *Member) *Decision {
	switch {
	case s.proc.settle == nil:
		return nil
	case s.proc.holds && m.Join.Committed && !m.Record.Released && !m.onNewVolumes():
		if d := discardWorkers(m, true); d != nil {
			return d
		}
		return resetReclaimPolicy(m)
	}
	if d := s.proc.settle(s, m); d != nil || !s.proc.joins || !m.Record.Released {
		return d
	}
	if d := s.awaitVoter(m); d.Step.Name == PromoteLearner {
		return d
	}
	return nil
}

// heldMember are the steps that release a member onto its one valid volume (rule 11), and what is left without them.
func (s *state) heldMember(m *Member) (all []Duty) {
	step, volume := s.proc.settle(s, m), func(v Volumes) string { return v.Old }
	needs := ""
	switch r := &m.Record; {
	case r.Released, s.proc.holds && !m.Join.Committed:
	case s.proc.copies && m.copyIsCurrent() && m.onNewVolumes():
		step = startOnCopy(m)
	case s.proc.copies:
	case s.proc.joins && m.Listed == Voter && m.ID == r.OldID && m.onOldVolumes():
		step = release(m) // its removal has had no effect
	default:
		if step = s.advance(m); step.Step.Name != SwitchVolumes && step.Step.Name != StartOnCopy {
			step, needs = discardWorkers(m, true), fmt.Sprintf("it has no volume that it can start on, so run '%s' again", s.replaceCommand(m))
		}
	}
	if step != nil && step.Kind == Act {
		all = append(all, DutyOf(step, ""))
		switch step.Step.Name {
		case SwitchVolumes, StartOnCopy:
			volume = func(v Volumes) string { return v.New }
		case RevertVolumes:
			if m.copyIsCurrent() { // the copy is as good, if the old volumes can't be bound
				all = append(all, DutyOf(act(Step{Name: SwitchVolumes, Member: m.Name, UID: m.Copy.Pod.UID}, "bind the claims of %s to the copy instead", m.Name), ""))
			}
		}
	}
	return append(all, Duty{Name: m.Name, Held: m.Name, Left: m.Name + " is still held, so its pod can't be created again: " + cmp.Or(needs, m.needsVolumes(volume))})
}

// needsVolumes says which claims lack the volume on which a member may start.
func (m *Member) needsVolumes(volume func(Volumes) string) string {
	var lacks []string
	for _, c := range m.Copy.Claims {
		if want := volume(m.Record.Volumes[c.Claim.Name]); want != "" && (!c.Claim.Bound || c.Claim.Deleting || c.Claim.Volume != want) {
			lacks = append(lacks, fmt.Sprintf("claim %s to volume %s", c.Claim.Name, want))
		}
	}
	if len(lacks) == 0 {
		return "its claims have the right volumes"
	}
	return "it must not start before you have bound " + strings.Join(lacks, ", and ")
}

// changedTemplate are the duties towards the StatefulSet's image and update strategy. Its controller does not check etcd, so it gets its
// own strategy back only if it has no pod to replace.
func (s *state) changedTemplate(cluster string) (all []Duty) {
	w := &s.Workload
	if w.Set != SetPresent {
		return nil
	}
	oldImage := s.proc.undoes && w.Template.State != model.TemplateOld
	if oldImage {
		all = append(all, DutyOf(act(Step{Name: RestoreImage, UID: w.SetUID}, "set the old image and flags in the StatefulSet's pod template again"),
			"the pod template has the new image, and a member has the old one: set the old image again, or upgrade again"))
	}
	const onDelete = "the StatefulSet's updateStrategy stays OnDelete"
	setBack := advice.Kubectl("patch statefulset").With(cluster).In(s.Key.Namespace).With("-p", `{"spec":{"updateStrategy":{"type":"RollingUpdate"}}}`).Quoted()
	switch rollPods := fmt.Sprintf("run '%s'", advice.Plugin("roll-pods").With(cluster).In(s.Key.Namespace)); {
	case !w.StrategyHeld && s.proc.undoes && s.anyOutdated():
		all = append(all, Duty{Name: "pods", Left: "some pods do not have the image of the pod template: " + rollPods})
	case !w.StrategyHeld:
	case !w.Seen || oldImage || s.anyOutdated():
		all = append(all, Duty{
			Name: "updateStrategy", Await: !w.Seen,
			Left: onDelete + ", because its controller might replace pods without checking etcd: " + rollPods + ", and then " + setBack,
		})
	default:
		all = append(all, DutyOf(act(Step{Name: RestoreStrategy, UID: w.SetUID}, "restore the StatefulSet's update strategy"), "%s: run %s", onDelete, setBack))
	}
	return all
}

// ownObjects are the duties towards what the task has created or suspended for itself.
func (s *state) ownObjects() (all []Duty) {
	if c := s.Storage.Canary; c != CanaryNone && c != CanaryLeaving {
		all = append(all, DutyOf(act(Step{Name: RemoveProof}, "delete the test volumes and their pods"), LeftUntilDeleted, "test volumes and their pods"))
	}
	if s.Workload.SuspendedByUs {
		all = append(all, DutyOf(act(Step{Name: ReleaseDruid}, "give the cluster back to etcd-druid"), LeftSuspended))
	}
	return all // the executor deletes the task's budget, however the task ends
}

const (
	// LeftUntilDeleted says that objects are left which the task owns. Its argument names them.
	LeftUntilDeleted = "the task's %s are left: they are deleted together with the task"
	// LeftSuspended says how to undo the suspension of etcd-druid.
	LeftSuspended = "etcd-druid is still suspended: remove the annotations of the Etcd that its annotation " + v1alpha1.AnnotationSuspendedWith + " lists"
)

// Unverifiable says why a task can't see the result of what it has changed, although all pods are ready (rule 12). Empty: it can, or it has
// nothing to see now.
func Unverifiable(v View) string {
	s := state{View: &v, proc: choose(&v)}
	if s.proc == nil || s.find(func(m *Member) bool { return (m.Wanted && !m.Pod.Ready) || m.Copy.Pod.Held }) != nil {
		return ""
	}
	changed := s.anyInPhase(v1alpha1.TaskMemberDone) && !s.anyInPhase(v1alpha1.TaskMemberPending)
	if m, _ := s.current(); m != nil {
		changed = s.pastPointOfNoReturn(m)
	}
	// A network policy that drops the packets looks like members that are all down.
	silent := s.find(func(m *Member) bool { return m.Answers }) == nil
	if m := s.find(func(m *Member) bool { return m.Wanted && (m.Unknown || silent) }); changed && m != nil {
		return "the pod of " + m.Name + " is ready, but the controller can't ask it" + advice.Prefixed(": ", m.Why)
	}
	return ""
}
