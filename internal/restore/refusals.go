package restore

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// withOtherRefusals adds all other known reasons to a refusal before the stop, because each attempt to restore prolongs an outage. The reason and
// the rule remain those of the first refusal.
func (v *View) withOtherRefusals(first *roll.Decision) *roll.Decision {
	hasQuorum := first.Reason == v1alpha1.TaskReasonQuorumHolds || first.Reason == v1alpha1.TaskReasonQuorumPossible
	needsNoRestore := hasQuorum && v.Request.Source == v1alpha1.RestoreFromSurvivor
	if first.Kind != roll.Refuse || v.Replicas > 0 || v.Started || needsNoRestore {
		return first
	}
	all, seen := *first, []string{first.Message}
	for _, d := range slices.Concat(v.clusterRefusals(), v.dataRefusals()) {
		if d != nil && d.Kind == roll.Refuse && !slices.Contains(seen, d.Message) {
			all.Message, seen = all.Message+"; and the restore is also refused because "+d.Message, append(seen, d.Message)
		}
	}
	return &all
}

// clusterRefusals evaluates the preconditions that do not depend on the members' data. The result has nil for those that hold.
func (v *View) clusterRefusals() []*roll.Decision {
	all := []*roll.Decision{v.requireFence(), v.brokenFence(), v.podsStart(), v.claimsFree()}
	if !v.Set.DeletesClaims { // The advice of access is to scale the StatefulSet to zero, which would delete the PVCs.
		all = append(all, v.access())
	}
	return append(all, v.stopRefusals()...)
}

// dataRefusals evaluates the preconditions that depend on the members' data, if that was read. For a split cluster, they are evaluated for the
// command that nameSide prints.
func (v *View) dataRefusals() []*roll.Decision {
	if slices.ContainsFunc(v.All(), func(m Member) bool { return DataOf(v.Data, m.Name) == nil }) {
		return nil
	}
	advised, split := *v, v.unnamedSide()
	if split != nil {
		advised.Request.Member, advised.Request.AllowDataLoss = Histories(v.Data)[0][0].Member, new(true)
	}
	// The later steps may choose another size or source, or may only start the members.
	if advised.resize() != nil || advised.canStart() || (advised.needsBackup(advised.Source()) && advised.Stored == nil) {
		return []*roll.Decision{split, advised.removingHook()}
	}
	all := append([]*roll.Decision{split}, advised.guards()...)
	if !advised.hasSource() {
		all = append(all, advised.unusable())
	}
	return all
}
