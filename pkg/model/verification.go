package model

import (
	"strings"
	"time"
)

// Verification is the recorded result of an action of type Verify, or of the check that a snapshot Job has made.
type Verification struct {
	// IsDamaged is true if the check has found damage, which Message describes.
	IsDamaged bool
	Message   string
	At        time.Time
	// MemberID is the ID that the member had.
	MemberID string
	// SnapshotPod is the Job's pod, and Host is the host in the member's client URL. Both are empty for an action.
	SnapshotPod, Host string `json:",omitempty"`
}

// Damage returns the verification that has found damage in the member's present data. It returns nil if there is none,
// if the data was replaced, or if a later check has read the data without finding damage.
func (c *Cluster) Damage(m *Member) *Verification {
	if v := m.Verification; v != nil && v.IsDamaged && m.ID.Or("") == v.MemberID && !c.isSuperseded(v, m) {
		return v
	}
	for i := range c.SnapshotDamage {
		if v := &c.SnapshotDamage[i]; m.hasDataOfSnapshot(v) && !c.isSuperseded(v, m) {
			return v
		}
	}
	return nil
}

// isSuperseded reports whether the member's data was restored or found intact after a verification.
func (c *Cluster) isSuperseded(v *Verification, m *Member) bool {
	compared, verified := c.LastComparison(m), m.Verification
	isEqual := compared != nil && compared.Result == ComparisonEqual && compared.At.After(v.At)
	isIntact := verified != nil && !verified.IsDamaged && verified.At.After(v.At)
	return isEqual || isIntact || m.isRestoredSince(v.At)
}

// hasDataOfSnapshot reports whether a snapshot was taken of this member, and of the data that the member still has.
func (m *Member) hasDataOfSnapshot(v *Verification) bool {
	claim := m.Claim.Value
	since := claim.Created
	if p := m.PodState.Value; p.EmptyDir {
		since = p.Created
	}
	if !m.ID.Known() {
		return strings.HasPrefix(v.Host+".", m.Pod+".") && !since.After(v.At)
	}
	if claim.FilledBy != "" { // The ID is the same, so the task has copied the volume, including the damage.
		since = claim.DataSince
	}
	return m.ID.Value == v.MemberID && !since.After(v.At)
}
