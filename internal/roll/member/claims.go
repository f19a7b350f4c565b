package member

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// A running member can already be about to lose its data, because Kubernetes keeps a deleted PVC only until the pod ends. These queries tell
// the preconditions whether a member's data survives a restart, and whether its PVCs can be replaced.

// FindClaim returns the member's PVC with the given name. It returns nil if there is none.
func FindClaim(m *view.Member, name string) *view.Claim {
	return view.FindFirst(m.Claims, func(c *view.Claim) bool { return c.Name == name })
}

// FindWrongClaim returns a PVC that differs from what the task requests. It returns nil if there is none.
func FindWrongClaim(m *view.Member) *view.Claim {
	return view.FindFirst(m.Claims, func(c *view.Claim) bool { return !c.Right })
}

// FindBlockedClaim returns a PVC whose deletion another pod or a finalizer would block. It returns nil if there is none.
func FindBlockedClaim(m *view.Member) *view.Claim {
	return view.FindFirst(m.Claims, func(c *view.Claim) bool { return c.Held != "" && !c.Terminating })
}

// HasTerminatingClaim reports whether a PVC of the member is being deleted.
func HasTerminatingClaim(m *view.Member) bool {
	return slices.ContainsFunc(m.Claims, func(c view.Claim) bool { return c.Terminating })
}

// IsRunningWithoutClaim reports whether the member's pod has started without a PVC, so that the data does not outlive the pod.
func IsRunningWithoutClaim(m *view.Member) bool {
	started := m.Pod.Exists && !m.Pod.Pending
	return started && !m.ClaimsUnknown && len(m.Claims) == 0 && len(m.Missing) == 0
}

// HasUnboundClaim reports whether a PVC of the member is known to have no volume.
func HasUnboundClaim(m *view.Member) bool {
	if m.ClaimsUnknown {
		return false
	}
	return slices.ContainsFunc(m.Claims, func(c view.Claim) bool { return !c.Bound })
}

// HasFreshClaim reports whether a PVC is so new that the member may not have received its data yet.
func HasFreshClaim(m *view.Member) bool {
	return slices.ContainsFunc(m.Claims, func(c view.Claim) bool { return c.Fresh })
}
