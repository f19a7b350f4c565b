// Package replacement gives one broken member empty volumes and a new ID. No part of the member has to work. Its PVC may be missing, and its node may
// be lost.
//
// If the member has a keeper and its PVCs can come from the claim templates, the steps are those of package rejoin. Otherwise the task holds the
// member and creates the PVCs itself (held.go):
//
//  1. LocateData and RecordLayout find out where etcd expects its files.
//  2. PrepareVolumes creates the new volumes under temporary PVCs, and tests them.
//  3. RetainCopy and RetainVolume set the new and the old volumes to Retain.
//  4. HoldMember and EvictPod stop the member and keep it down.
//  5. RemoveMember and AddLearner replace the entry in the member list. This is the point of no return.
//  6. PrepareVolumes writes the learner's ID to the new volumes.
//  7. SwitchVolumes and StartOnCopy start the member on the new volumes.
//  8. PromoteLearner makes the member a voter.
//  9. FinishMember follows when the member has soaked.
//
// With a keeper, steps 1, 5, 6 and 8 are left out, and SwitchVolumes is the point of no return. RemoveMember then follows step 7 only if
// etcd-druid's sidecar might not find the member's old entry.
package replacement

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/rejoin"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// Choose returns the variant of the procedure that fits the cluster.
func Choose(s *state.State) state.Procedure {
	switch s.Storage.Join {
	case view.JoinByTask:
		return whileHeld{}
	case view.JoinByKeeper:
		return whileHeld{hasKeeper: true}
	default:
		return fromTemplates{}
	}
}

// fromTemplates replaces a member whose new PVCs are created by the StatefulSet.
type fromTemplates struct{ rejoin.Procedure }

func (fromTemplates) Effects() state.Effects {
	return state.RepairsMember | state.RestartsPods | state.ReplacesData
}

func (fromTemplates) NeedsChange(_ *state.State, _ *view.Member) bool { return true }

// Conclude disarms the alarm CORRUPT after all data was found to be equal. etcd keeps the alarm of a removed member, and refuses writes until the
// alarm is disarmed.
func (fromTemplates) Conclude(s *state.State) *decision.Decision {
	i := slices.IndexFunc(s.Members, func(m view.Member) bool { return m.Task && m.Corrupt })
	if i < 0 {
		return nil
	}
	return precondition.AllowHarmless(s, step.Step{Name: step.DisarmCorrupt, Member: s.Members[i].Name},
		"disarm the alarm CORRUPT of the former "+s.Members[i].Name+", because all members have equal data")
}
