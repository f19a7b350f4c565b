// Package rejoin gives each member empty volumes. The member's keeper adds the member to the cluster again, and the leader sends the data.
//
// The engine first tests the storage and recreates the StatefulSet (workload.Prepare). Then each member goes through these steps:
//
//  1. RetainVolume sets the old volumes to Retain.
//  2. DeleteClaim deletes the PVCs. This is the point of no return.
//  3. EvictPod stops the member, so that the StatefulSet creates a new pod and new PVCs.
//  4. RemoveMember removes an unstarted voter's entry, which etcd-druid's sidecar might not find.
//  5. FinishMember follows when the member votes with a new ID and has soaked.
package rejoin

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/storage"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Procedure replaces the volumes of one member at a time.
type Procedure struct{ state.Defaults }

// Effects declares that members are stopped and give up their data.
func (Procedure) Effects() state.Effects {
	return state.InterruptsMembers | state.RestartsPods | state.ReplacesData
}

// NeedsChange reports whether a PVC differs from the request or is being deleted, or the user has asked to renew all volumes.
func (Procedure) NeedsChange(s *state.State, m *view.Member) bool {
	return s.Storage.Renew || member.HasTerminatingClaim(m) || member.FindWrongClaim(m) != nil
}

// Advance returns the member's next step.
func (Procedure) Advance(s *state.State, m *view.Member) *decision.Decision {
	if d := precondition.WhileRenewingClaims.Check(s, m); d != nil {
		return d
	}
	intact, terminating, absent := classifyClaims(m)
	// The volume is retained even if someone else is deleting its PVC (rule 4).
	for _, c := range append(slices.Clone(terminating), intact...) {
		if c.Volume != "" && !c.Retained {
			return storage.Retain(m, c)
		}
	}
	runsOnOldVolumes := len(intact) > 0 || (len(terminating) > 0 && m.Pod.Exists && !m.Pod.Terminating)
	if d := RemoveUnstarted(s, m); d != nil && !runsOnOldVolumes {
		return d
	}
	podLacksClaim := absent > 0 && m.Pod.Exists && !m.Pod.Terminating
	switch {
	case len(intact) > 0:
		if d := precondition.BeforeDeletingClaim.Check(s, m); d != nil {
			return d
		}
		c := intact[0]
		return decision.Act(step.Step{Name: step.DeleteClaim, Member: m.Name, Claim: c.Name, UID: c.UID}, "delete PVC %s of %s%s", c.Name, m.Name, mentionVolume(c))
	case m.Pod.Exists && m.Pod.Lost:
		// The kubelet of a lost node cannot end the pod, and the pod would keep the old PVCs from being deleted.
		return precondition.ForceDeleteIfFenced(s, m)
	case len(terminating) > 0 && m.Pod.Exists && !m.Pod.Terminating:
		// A PVC stays as long as a pod uses it. That is the old pod, or a replacement pod that was created too early.
		return workload.RemovePod(s, m)
	case len(terminating) > 0:
		return decision.AwaitMember(m, v1alpha1.TaskReasonClaimTerminating, "PVC %s of %s is terminating", terminating[0].Name, m.Name)
	case podLacksClaim && m.Pod.Pending && m.Pod.Age > workload.StuckAfter:
		// The pod was created while the old PVC still existed. The StatefulSet's controller creates the missing PVC together with the next pod
		// (kubernetes#89910).
		return decision.Act(step.Step{Name: step.DeletePod, Member: m.Name, UID: m.Pod.UID},
			"delete the pod of %s, which is waiting for a PVC that is not being created", m.Name)
	case podLacksClaim && !m.Pod.Pending && m.Pod.UID == m.Record.OldPod:
		return workload.RemovePod(s, m) // The pod runs on a volume whose PVC is gone.
	case !m.Pod.Exists:
		return workload.AwaitPod(s, m)
	case m.Pod.Terminating:
		return decision.AwaitTermination(m)
	case absent > 0:
		return decision.AwaitMember(m, v1alpha1.TaskReasonClaimMissing, "the StatefulSet has not created the new PVC of %s yet", m.Name)
	}
	for _, c := range m.Claims {
		if !c.Bound {
			return decision.AwaitMember(m, v1alpha1.TaskReasonVolumeNotBound, "PVC %s of %s has no volume yet%s. "+
				"The task continues automatically when the PVC is bound. If the PVC stays Pending, run '%s'",
				c.Name, m.Name, advice.Prefixed(": ", m.Pod.Message), advice.Kubectl("describe pvc", c.Name).In(s.Key.Namespace))
		}
	}
	return workload.FinishMember(s, m)
}

// IsPastPointOfNoReturn reports whether an old PVC is being deleted or is gone. PVCs that cannot be read count as gone.
func (Procedure) IsPastPointOfNoReturn(_ *state.State, m *view.Member) bool {
	for name, uid := range m.Record.OldClaims {
		if c := member.FindClaim(m, name); c == nil || c.UID != uid || c.Terminating {
			return true
		}
	}
	return m.ClaimsUnknown
}

// classifyClaims returns the unchanged PVCs from before the task, the PVCs that are being deleted, and the number of old PVCs that are gone without a
// successor.
func classifyClaims(m *view.Member) (intact, terminating []view.Claim, absent int) {
	for _, c := range m.Claims {
		switch {
		case c.Terminating:
			terminating = append(terminating, c)
		case m.Record.OldClaims[c.Name] == c.UID:
			intact = append(intact, c)
		}
	}
	for name := range m.Record.OldClaims {
		if member.FindClaim(m, name) == nil {
			absent++
		}
	}
	return intact, terminating, absent
}

// mentionVolume says where the data of a PVC is after the deletion, as the end of a sentence.
func mentionVolume(c view.Claim) string {
	if c.Volume == "" {
		return ", which has no volume"
	}
	return ", and retain its volume " + c.Volume
}
