package model

import "time"

// Verification is the recorded result of an action of type Verify.
type Verification struct {
	// IsDamaged is true if the action has found damage, which Message describes.
	IsDamaged bool
	Message   string
	At        time.Time
	// MemberID is the ID that the member had.
	MemberID string
}

// Damage returns the verification that has found damage in the member's present data. It returns nil if there is none,
// if the data was replaced, or if a later comparison has read the data without finding damage.
func (c *Cluster) Damage(m *Member) *Verification {
	v := m.Verification
	if v == nil || !v.IsDamaged || m.ID.Or("") != v.MemberID || m.isRestoredSince(v.At) {
		return nil
	}
	if last := c.LastComparison(m); last != nil && last.Result == ComparisonEqual && last.At.After(v.At) {
		return nil
	}
	return v
}
