package restore

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Decide returns the next step of a restore. It has no memory: after a crash at any point it continues from the observed state.
func Decide(v View) roll.Decision {
	if v.SuspensionLost {
		return *roll.SuspendAgain()
	}
	d := v.decide()
	if d.Kind == roll.Refuse && v.Begun {
		// A task releases what it holds before it fails.
		if back := v.abort(); back.Kind != roll.Done {
			return *back
		}
	}
	if left := v.leftStopped(); left != "" && v.Started && (d.Kind == roll.Refuse || d.Kind == roll.Done) {
		d.Message += "; " + left
	}
	if !v.Recorded && (d.Kind == roll.Refuse || d.Kind == roll.Done) {
		if blocked := v.blockedMembers(); len(blocked) > 0 {
			d.Message += ". " + v.describeBlocked(blocked[0].Name)
		}
	}
	return *d
}

// Unasked returns the next step for a View without the members' answers, if it only waits or concerns the task's own pods, or nil. Asking a member that has
// no quorum takes seconds.
func Unasked(v View) *roll.Decision {
	if v.SuspensionLost {
		return roll.SuspendAgain()
	}
	harmless := []string{
		string(RemoveWorkers), string(CheckRebuild), string(TryTransfer), string(EndTrial), string(RecordMembers),
		v1alpha1.TaskReasonProvingStorage, v1alpha1.TaskReasonTryingTransfer, v1alpha1.TaskReasonFinishNotConfirmed,
	}
	d := v.decide()
	if d.Step.Name == SurveyData || d.Reason == v1alpha1.TaskReasonSurveying {
		return v.reading()
	}
	needsNoAnswers := v.Begun && v.Replicas == 0 && slices.Contains(harmless, d.Reason)
	stopsTheRest := v.Set.Gated && (d.Step.Name == StopMembers || d.Reason == v1alpha1.TaskReasonStopping)
	if needsNoAnswers || stopsTheRest {
		return d
	}
	return nil
}

// Refusal is why the task ends without a restore; nil: it does not. It must be recorded with the next step, which deletes the pods that show it.
func (v *View) Refusal() *v1alpha1.RestoreRefusal {
	d := v.decide()
	if d.Kind != roll.Refuse || !v.Begun {
		return v.Refused
	}
	return &v1alpha1.RestoreRefusal{Reason: d.Reason, Message: d.Message, Rule: int32(d.Rule)}
}

func (v *View) decide() *roll.Decision {
	if v.startInterrupted() {
		return act(StartMembers, "", v.Set.UID, "start the members")
	}
	if v.Replicas > 0 && !v.Set.Gated {
		// The StatefulSet's controller creates the lowest ordinals from the revision that it is replacing, which has the gate.
		for _, m := range slices.Backward(v.Members) {
			if m.Pod.Gated && !m.Pod.Held {
				return forgetGated(&m)
			}
		}
	}
	if r := v.Refused; r != nil {
		return refuse(int(r.Rule), r.Reason, "%s", r.Message)
	}
	if isTrue(v.Request.VerifyOnly) {
		return v.verify()
	}
	if d := v.unsupported(); d != nil {
		if v.Recorded { // an end would leave some members with new data, and others with old
			d.Kind = roll.Wait
		}
		return d
	}
	if v.Desired == v1alpha1.DesiredAborted && !v.Recorded {
		return v.abort()
	}
	switch {
	case v.Replicas == 0:
		return v.withOtherRefusals(v.withGates(v.before()))
	case v.Recorded && v.Started && !v.Set.Gated:
		return v.after()
	case v.Recorded && v.placed() && !v.Set.Gated: // someone has removed the gate, and the policy admits pods only after this step
		return act(StartMembers, "", v.Set.UID, "start the restored members")
	case v.Desired == v1alpha1.DesiredPaused && !v.Recorded:
		return wait(0, v1alpha1.TaskReasonPaused, "paused; the members are stopped")
	case !v.Set.Gated:
		return v.ungated()
	default:
		return cmp.Or(v.claimsFree(), v.stopped())
	}
}

// startInterrupted says that step StartMembers has removed the gate, and has not set the replicas.
func (v *View) startInterrupted() bool {
	ungated := v.Set.Exists && !v.Set.Gated
	return v.Starting && ungated && v.Set.Replicas == 0 && v.StartReplicas() > 0
}

func (v *View) unsupported() *roll.Decision {
	switch {
	case v.Request.Archive.Mode != v1alpha1.ArchiveRetainVolume:
		return refuse(7, v1alpha1.TaskReasonNotSupported, "a restore keeps the old data on its volumes (archive mode %s)", v1alpha1.ArchiveRetainVolume)
	case !v.Set.Exists:
		return refuse(8, v1alpha1.TaskReasonNoStatefulSet, "there is no StatefulSet: create it again from its manifest, with replicas: 0")
	case slices.ContainsFunc(v.Members, func(m Member) bool { return len(m.Claims) == 0 }):
		return refuse(7, v1alpha1.TaskReasonNoClaims, "the members have no claims: nothing of their data is left when their pods are gone")
	case len(v.All()) > maxMembers:
		return refuse(21, v1alpha1.TaskReasonNotSupported, "%d ordinals have claims or pods, and a restore reads at most %d: delete those that are not needed",
			len(v.All()), maxMembers)
	case v.Set.DeletesClaims:
		return v.withOtherRefusals(refusal(safety.Stop{ClaimsDeleted: true}.Check())) // first, because other refusals advise scaling to zero
	case v.Request.Source == v1alpha1.RestoreFromBackup && !v.Store && v.Stored == nil: // once it is read, the sidecar may go
		return v.withOtherRefusals(v.noStore())
	}
	return nil
}

// abort releases what the task holds. The members have their old volumes, or were started on their new ones.
func (v *View) abort() *roll.Decision {
	if v.Replicas > 0 && v.Set.Gated && !v.Recorded {
		if v.StartReplicas() == 0 {
			return act(StartMembers, "", v.Set.UID, "remove the scheduling gate, and leave the members stopped")
		}
		return act(StartMembers, "", v.Set.UID, "start the members with their old data")
	}
	if d := v.createBlockedPod(); d != nil && !v.Recorded {
		return d
	}
	return cmp.Or(v.release(), &roll.Decision{Kind: roll.Done, Reason: v1alpha1.TaskReasonAborted, Message: "aborted; the members have the data that they had"})
}

// release decides the last steps of every restore. Nil: they are taken.
func (v *View) release() *roll.Decision {
	switch {
	case v.Left:
		return cleanUp()
	case v.Druid && v.Suspended:
		return releaseDruid()
	}
	return nil
}

func cleanUp() *roll.Decision {
	return act(CleanUp, "", "", "delete what the task has created for itself")
}

func releaseDruid() *roll.Decision {
	return act(roll.ReleaseDruid, "", "", "resume etcd-druid's reconciliation")
}

func forgetGated(m *Member) *roll.Decision {
	return act(ForgetPod, m.Name, m.Pod.UID, "delete the pod of %s: the StatefulSet was scaled up while the members were stopped, and it can't start", m.Name)
}

func wait(rule int, reason, message string, args ...any) *roll.Decision {
	return &roll.Decision{Kind: roll.Wait, Rule: rule, Reason: reason, Message: fmt.Sprintf(message, args...)}
}

func refuse(rule int, reason, message string, args ...any) *roll.Decision {
	return &roll.Decision{Kind: roll.Refuse, Rule: rule, Reason: reason, Message: fmt.Sprintf(message, args...)}
}

func act(name roll.Name, member, uid, message string, args ...any) *roll.Decision {
	s := roll.Step{Name: name, Member: member, UID: uid, Message: fmt.Sprintf(message, args...), Effects: Steps[name]}
	return &roll.Decision{Kind: roll.Act, Step: s, Reason: string(name), Message: s.Message}
}

// actWith returns a step that has an argument instead of an object.
func actWith(name roll.Name, argument, message string, args ...any) *roll.Decision {
	d := act(name, "", "", message, args...)
	d.Step.Argument = argument
	return d
}
