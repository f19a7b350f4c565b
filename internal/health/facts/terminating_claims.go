package facts

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A deleted PVC remains only while its pod exists. One command can delete the PVCs of all members, so advice must consider them together.

// ListTerminatingClaims returns the member's PVCs that are being deleted, including a separate PVC for the WAL.
func ListTerminatingClaims(m model.Member) []model.Claim {
	return slices.DeleteFunc(append([]model.Claim{m.Claim.Value}, m.OtherClaims...), func(c model.Claim) bool { return c.Deleting.IsZero() })
}

// ListEndangeredVolumes returns the names of the members' volumes whose PVCs are being deleted. The second result leaves out the volumes
// that are known to have the reclaim policy Retain.
func (fs *Facts) ListEndangeredVolumes() (all, unretained []string) {
	for _, m := range fs.Cluster.Members {
		for _, c := range ListTerminatingClaims(m) {
			if c.Volume == "" {
				continue
			}
			if all = append(all, c.Volume); c.ReclaimPolicy != "Retain" {
				unretained = append(unretained, c.Volume)
			}
		}
	}
	return all, unretained
}

// IsQuorumOnTerminatingClaims reports whether the quorum depends on running pods whose PVCs are being deleted. No member can be replaced then.
func (fs *Facts) IsQuorumOnTerminatingClaims() bool {
	isEndangered := func(m model.Member) bool {
		runs := m.PodState.Value.Phase == "Running" && m.PodState.Value.Deleting.IsZero()
		return runs && !fs.IsLeaving(m) && len(ListTerminatingClaims(m)) > 0
	}
	if !fs.HasMember(isEndangered) {
		return false
	}
	unreliable := fs.SelectMembers(func(m model.Member) bool {
		isDown := m.NoPod || (m.PodState.Known() && !IsProbablyReady(m))
		return isDown || isEndangered(m)
	})
	return fs.Size()-len(unreliable) < model.Quorum(fs.Size())
}
