package restore

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Duties returns the duties of a restore that gives up (rule 14), in the order in which their steps are tried. They do not depend on what the members
// answer.
func Duties(v View) []roll.Duty {
	var all []roll.Duty
	if v.SuspensionLost {
		all = append(all, roll.DutyOf(roll.SuspendAgain(), ""))
	}
	mayStart := true
	switch {
	case v.Replicas > 0 && !v.Set.Exists:
		all = append(all, roll.Duty{Name: "StatefulSet", Left: "there is no StatefulSet: create it with replicas: 0, and restore again"})
		mayStart = !v.Recorded
	case v.Recorded:
		all, mayStart = v.placeOrHold()
	}
	if v.Replicas > 0 && (v.Set.Gated || v.startInterrupted()) {
		start := roll.DutyOf(act(StartMembers, "", v.Set.UID, "start the members"), "the members are stopped: remove the scheduling gate %s from the "+
			"StatefulSet's pod template, and scale it to %d", v1alpha1.RestoreGate, v.StartReplicas())
		if !mayStart {
			start.Step, start.Left = roll.Step{}, start.Left+", but only when each claim has its new volume"
		}
		all = append(all, start)
	}
	if left := v.leftStopped(); left != "" && v.Set.Replicas == 0 {
		all = append(all, roll.Duty{Name: "replicas", Left: left})
	}
	for _, m := range slices.Backward(v.Members) {
		if v.Replicas > 0 && !v.Set.Gated && m.Pod.Gated && !m.Pod.Held {
			all = append(all, roll.DutyOf(forgetGated(&m), "the pod of %s has a scheduling gate, and can't start: delete it", m.Name))
		}
	}
	for _, m := range v.blockedMembers() {
		all = append(all, roll.DutyOf(v.createPod(m.Name), "%s", v.describeBlocked(m.Name)))
	}
	if v.Left {
		all = append(all, roll.DutyOf(cleanUp(), roll.LeftUntilDeleted, "pods and claims"))
	}
	if v.Druid && v.Suspended {
		release := roll.DutyOf(releaseDruid(), roll.LeftSuspended)
		if !mayStart { // it would start them
			release.Step, release.Left = roll.Step{}, release.Left+", but only when each claim has its new volume"
		}
		all = append(all, release)
	}
	if v.Recorded {
		all = append(all, roll.Duty{Name: "result", Left: "the restored data was not verified: run " + advice.Plugin("doctor").For(v.Cluster).With("--live --hash").Quoted()})
	}
	return all
}

// placeOrHold are the duties towards members that lack their new volumes. mayStart says that none of them would start on another one (rule 11).
func (v *View) placeOrHold() (all []roll.Duty, mayStart bool) {
	if !v.Set.Gated && !v.Started && !v.placed() {
		all = append(all, roll.DutyOf(stopAgain(v.Set.UID), "members may run with their old data: scale the StatefulSet to zero"))
	}
	if slices.ContainsFunc(v.Members, func(m Member) bool { return m.Maker.Exists }) {
		all = append(all, roll.DutyOf(act(RemoveWorkers, "", "", "delete the pods that have made the new data"), ""))
	}
	mayStart = true
	for _, m := range v.Members {
		if !m.Pod.Held && (m.placed() || (v.Started && !v.Set.Gated)) {
			continue
		}
		lacks := roll.Duty{Name: m.Name, Left: m.Name + " " + m.lacks()}
		switch {
		case m.Pod.Held && m.placed(): // the StatefulSet's controller has created the claim for which the volume was reserved
			all = append(all, roll.DutyOf(act(roll.ReleaseMember, m.Name, "", "let %s start on its new volumes", m.Name), ""))
			fallthrough
		case m.Pod.Held:
			lacks.Held = m.Name
		case v.Set.Gated && m.holder() == "":
			all = append(all, roll.DutyOf(act(PlaceVolumes, m.Name, "", "give %s its new volume, and keep the old one", m.Name), ""))
			fallthrough
		case v.Set.Gated:
			all = append(all, roll.DutyOf(act(roll.HoldMember, m.Name, "", "keep %s stopped, because it does not have its new volume", m.Name), ""))
		}
		all, mayStart = append(all, lacks), mayStart && m.Pod.Held
	}
	return all, mayStart
}

// lacks says what a member needs before it may start, to be read after its name.
func (m *Member) lacks() string {
	var claims []string
	for _, c := range m.Claims {
		if !c.Placed() {
			claims = append(claims, fmt.Sprintf("claim %s to volume %s", c.Name, c.NewVolume))
		}
	}
	if len(claims) == 0 {
		return "has its new volumes, and is still held"
	}
	return strings.TrimSuffix("must not start before you have bound "+strings.Join(claims, ", and ")+"; "+m.holder(), "; ")
}
