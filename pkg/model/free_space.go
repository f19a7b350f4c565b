package model

import "time"

// MaxFreeSpaceAge is how long a figure for a volume's free space is valid. A running agent reports the figure every five minutes.
const MaxFreeSpaceAge = 15 * time.Minute

// FreeSpace returns the free bytes on the member's data volume. ok is false unless a recent figure describes the current volume.
func (m *Member) FreeSpace(now time.Time) (free int64, ok bool) {
	volume, claim := m.Volume.Value, m.Claim.Value
	isReplaced := volume.ClaimUID != "" && claim.UID != "" && volume.ClaimUID != claim.UID
	return volume.Available, volume.AvailableKnown && !isReplaced && now.Sub(m.Volume.Time) < MaxFreeSpaceAge
}
