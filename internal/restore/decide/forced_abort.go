package decide

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A user must be able to end a restore that is stuck. Simply ending the task would leave the members stopped and etcd-druid suspended. This file
// returns as much of the cluster to its owner as is safe. After the point of no return, a member may start only on its new volumes.

// Duties lists the cleanup of a restore that gives up, for example after a forced abort (safety.RuleEveryTaskEnds). A duty has a step to try, and a
// text that tells the user what is left if the step fails. The executor tries the steps in order. The list does not depend on the members' responses.
func Duties(v *restore.View) []engine.Duty {
	var all []engine.Duty
	// An etcd-druid that is not suspended could start the members during the cleanup.
	if v.SuspensionLost {
		all = append(all, engine.DutyOf(workload.SuspendAgain(), ""))
	}
	mayStart := true
	switch {
	case v.HasStoppedMembers() && !v.Set.Exists:
		all = append(all, engine.Duty{Name: "StatefulSet", Left: "there is no StatefulSet. Create the StatefulSet with replicas: 0, and restore again"})
		// etcd-druid would recreate the StatefulSet without the gate, while some PVCs may still have their old volumes.
		mayStart = !v.VolumesRecorded
	case v.VolumesRecorded:
		var placing []engine.Duty
		placing, mayStart = placeOrHoldMembers(v)
		all = append(all, placing...)
	}
	if v.HasStoppedMembers() && (v.Set.Gated || isStartInterrupted(v)) {
		start := engine.DutyOf(restore.Act(restore.StartMembers, "", v.Set.UID, "start the members"), "the members are stopped. Remove the scheduling gate %s "+
			"from the StatefulSet's pod template, and scale the StatefulSet to %d", v1alpha1.RestoreGate, ReplicasToStart(v))
		if !mayStart {
			// A duty without a step is only reported to the user. Taking the step would start a member on its old volumes.
			start.Step, start.Left = step.Step{}, start.Left+", but only after every PVC is bound to its new volume"
		}
		all = append(all, start)
	}
	if left := restart.ExplainStayingStopped(v); left != "" && v.Set.Replicas == 0 {
		all = append(all, engine.Duty{Name: "replicas", Left: left})
	}
	// Pods that were created with the gate stay Pending after the gate is removed from the template. A held pod must stay stopped.
	for _, m := range slices.Backward(v.Members) {
		if v.HasStoppedMembers() && !v.Set.Gated && m.Pod.Gated && !m.Pod.Held {
			all = append(all, engine.DutyOf(deleteGatedPod(&m), "the pod of %s has a scheduling gate, and cannot start. Delete the pod", m.Name))
		}
	}
	for _, m := range findBlockedMembers(v) {
		all = append(all, engine.DutyOf(createPod(v, m.Name), "%s", describeBlockedPod(v, m.Name)))
	}
	if v.Left {
		all = append(all, engine.DutyOf(cleanUp(), engine.LeftUntilDeleted, "pods and PVCs"))
	}
	if v.Druid && v.Suspended {
		release := engine.DutyOf(releaseDruid(), engine.LeftSuspended)
		if !mayStart { // etcd-druid would start the members.
			release.Step, release.Left = step.Step{}, release.Left+", but only after every PVC is bound to its new volume"
		}
		all = append(all, release)
	}
	if v.VolumesRecorded {
		all = append(all, engine.Duty{Name: "result", Left: "the restored data was not verified: run " + advice.Plugin("doctor").For(v.Cluster).With("--hash").Quoted()})
	}
	return all
}

// placeOrHoldMembers returns the duties that give each member its new volumes, or else hold the member's pod with a finalizer. The result mayStart is
// true if no member would start on any other volume (safety.RuleOneHistory).
func placeOrHoldMembers(v *restore.View) (all []engine.Duty, mayStart bool) {
	if !v.Set.Gated && !v.Started && !v.AreVolumesPlaced() {
		all = append(all, engine.DutyOf(stopAgain(v.Set.UID), "members might be running with their old data. Scale the StatefulSet to zero"))
	}
	// The workers use the temporary PVCs, and would block their deletion.
	if slices.ContainsFunc(v.Members, func(m restore.Member) bool { return m.Maker.Exists || m.Standby.Exists }) {
		all = append(all, engine.DutyOf(restore.Act(restore.RemoveWorkers, "", "", "delete the pods that have made the new data"), ""))
	}
	mayStart = true
	for _, m := range v.Members {
		if !m.Pod.Held && (m.HasNewVolumes() || (v.Started && !v.Set.Gated)) {
			continue
		}
		lacks := engine.Duty{Name: m.Name, Left: m.Name + " " + describeMissingVolumes(&m)}
		// The list is computed again after each step. A duty after a fallthrough therefore takes effect only if the step before that duty has
		// failed.
		switch {
		case m.Pod.Held && m.HasNewVolumes(): // The StatefulSet controller has created the PVC for which the volume was reserved.
			all = append(all, engine.DutyOf(restore.Act(step.ReleaseMember, m.Name, "", "let %s start on its new volumes", m.Name), ""))
			fallthrough
		case m.Pod.Held:
			lacks.Held = m.Name
		case v.Set.Gated && m.DescribeClaimHolder() == "":
			all = append(all, engine.DutyOf(restore.Act(restore.PlaceVolumes, m.Name, "", "give %s its new volume, and keep the old one", m.Name), ""))
			fallthrough
		case v.Set.Gated:
			all = append(all, engine.DutyOf(restore.Act(step.HoldMember, m.Name, "", "keep %s stopped, because the new volume is not in place", m.Name), ""))
		}
		// A step that is only listed can still fail. The other members may therefore start only after this member is seen to be placed or held.
		all, mayStart = append(all, lacks), mayStart && m.Pod.Held
	}
	return all, mayStart
}

// describeMissingVolumes says what a member needs before the member may start. The text follows the member's name.
func describeMissingVolumes(m *restore.Member) string {
	var claims []string
	for _, c := range m.Claims {
		if !c.Placed() {
			claims = append(claims, fmt.Sprintf("PVC %s to volume %s", c.Name, c.NewVolume))
		}
	}
	if len(claims) == 0 {
		return "has its new volumes, and is still held"
	}
	return strings.TrimSuffix("must not start before you have bound "+strings.Join(claims, ", and ")+"; "+m.DescribeClaimHolder(), "; ")
}
