package safety

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member that starts empty under its old ID can elect a lagging member (RuleOneHistory). The latest writes then exist only on the members that
// were down. Both doctor and replace must know those members.

// CreatedTogether is the longest time between the PVCs of pods that were deleted together.
const CreatedTogether = 10 * time.Second

// Bypass describes a quorum that needs members which have started empty while older members were down. The zero value means that none is known.
type Bypass struct {
	// Empty names the members that have started without data, and Since is when the last of them did.
	Empty []string
	Since time.Time
	// Down names the members that may have later writes than the quorum.
	Down []string
}

// FindBypass examines a cluster with so many voters. votes reports whether a member is part of the present quorum.
func FindBypass(c *model.Cluster, voters int, now time.Time, votes func(name string) bool) Bypass {
	var found Bypass
	kept := 0
	isEmpty := func(m *model.Member) bool { return c.HasLateClaim(m) && !CanRejoinAutomatically(c, m) }
	for i := range c.Members {
		m := &c.Members[i]
		switch created := m.Claim.Value.Created; {
		case !votes(m.Name):
		case isEmpty(m) && now.Sub(created) < NewClaimReportedFor:
			if found.Empty = append(found.Empty, m.Name); created.After(found.Since) {
				found.Since = created
			}
		default:
			kept++
		}
	}
	for i := range c.Members {
		m := &c.Members[i]
		p := m.PodState.Value
		wasDown := p.Ready == "False" && !p.ReadySince.IsZero() && p.ReadySince.Sub(found.Since) < CreatedTogether
		if wasDown && m.Claim.Value.Phase == "Bound" && !isEmpty(m) {
			found.Down = append(found.Down, m.Name)
		}
	}
	quorum := model.Quorum(voters)
	isEmptyNeeded := kept > 0 && kept < quorum && kept+len(found.Empty) >= quorum
	if !isEmptyNeeded || len(found.Down) == 0 {
		return Bypass{}
	}
	return found
}

// CanRejoinAutomatically reports whether the pod has etcd-druid's sidecar or the agent. Both add a member again that has no data.
func CanRejoinAutomatically(c *model.Cluster, m *model.Member) bool {
	return c.Key.Kind == model.KindEtcd || (m.PodState.Value.Etcd.Name != "" && !m.PodState.Value.NoAgent)
}
