package restore

import (
	"cmp"
	"slices"
)

// These queries tell a restore whether a member may still be running, has a volume to survey, and is ready to start on its new volumes.

// NameOfPod returns the name of the member's pod.
func (m *Member) NameOfPod() string { return cmp.Or(m.PodName, m.Name) }

// IsScheduled reports whether etcd may be running in the pod. A pod with the scheduling gate has no node.
func (p Pod) IsScheduled() bool { return p.Exists && p.Node != "" }

// HasVolume reports whether any PVC of the member is bound. One volume is worth reading, because the database or the WAL may have survived alone.
func (m *Member) HasVolume() bool {
	return slices.ContainsFunc(m.Claims, func(c Claim) bool { return c.Volume != "" })
}

// TerminatingVolumes returns the volumes of the member's PVCs that are being deleted.
func (m *Member) TerminatingVolumes() (volumes []string) {
	for _, c := range m.Claims {
		if c.Terminating && c.Volume != "" {
			volumes = append(volumes, c.Volume)
		}
	}
	return volumes
}

// HasNewVolumes reports whether all PVCs of the member are bound to the new volumes.
func (m *Member) HasNewVolumes() bool {
	return !slices.ContainsFunc(m.Claims, func(c Claim) bool { return !c.Placed() })
}

// DescribeClaimHolder says what keeps a PVC of the member from being replaced. It returns an empty string if nothing does.
func (m *Member) DescribeClaimHolder() string {
	for _, c := range m.Claims {
		if c.Holder != "" && !c.Placed() {
			return c.Holder + " prevents PVC " + c.Name + " from being replaced, and must be removed"
		}
	}
	return ""
}

// IsFoundBlank reports whether a worker has read the member's volumes and found nothing worth keeping.
func (m *Member) IsFoundBlank() bool {
	found, err := m.Reader.Found()
	return m.Reader.Done && err == nil && found.Blank
}

// CanShareVolumesOn reports whether a worker on a node can keep the member's volumes mounted without keeping another pod from them.
func (m *Member) CanShareVolumesOn(node string) bool {
	isExclusive := slices.ContainsFunc(m.Claims, func(c Claim) bool { return c.IsExclusive })
	isElsewhere := m.Pod.Lost || (m.Pod.Exists && m.Pod.Node != node)
	return m.HasVolume() && m.Unreadable == "" && !isExclusive && !isElsewhere
}
