package compare

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A database grows while its snapshot is open, and etcd crashes if the volume has no space for that.

const (
	// leastFreeSpace is the free space below which no snapshot is opened. A member can use a few megabytes between two requests of watch.
	leastFreeSpace = 16 << 20
	// walSegment is the size of the files that etcd allocates for its WAL. A member that is down with less free space counts as full.
	walSegment = 64 << 20
)

// Space is what is known about the free space on the members' volumes. The zero value sets no limit.
type Space struct {
	// Free has the free bytes by member ID. A member without an entry has unknown free space.
	Free map[string]int64
	// Risk says why a volume with unknown free space may be full. It is empty if there is no such sign.
	Risk string
}

// SpaceOf returns what the members of a cluster have reported about their volumes.
func SpaceOf(c *model.Cluster, now time.Time) Space {
	s := Space{Free: map[string]int64{}}
	for i := range c.Members {
		m := &c.Members[i]
		if free, ok := m.FreeSpace(now); ok {
			s.Add(m, free)
		} else if etcd := m.PodState.Value.Etcd; !etcd.Ready && strings.Contains(etcd.Last.Message, "no space left on device") {
			s.Add(m, 0)
		}
	}
	return s
}

// Add records the free space of a member. Members have the same data, so one full volume is a sign that the other volumes are full too.
func (s *Space) Add(m *model.Member, free int64) {
	s.Free[m.ID.Value] = free
	if free < leastFreeSpace || (free < walSegment && !m.PodState.Value.Etcd.Ready) {
		s.Risk = "the volume of " + m.Name + " is full"
	}
}

// ListUnknown returns the names of the members whose free space is unknown.
func (s Space) ListUnknown(c *model.Cluster) (names []string) {
	for _, m := range c.Members {
		if _, isKnown := s.Free[m.ID.Value]; !isKnown {
			names = append(names, m.Name)
		}
	}
	return names
}

// IsLong reports whether the snapshots of a cluster stay open for more than a few seconds, so that the databases can grow noticeably.
func IsLong(c *model.Cluster) bool {
	const quickDatabase = 32 << 20
	return slices.ContainsFunc(c.Members, func(m model.Member) bool { return m.DBSize.Value > quickDatabase })
}

// Check returns an error that wraps ErrPastLimit if a snapshot could fill the volume of the member with that ID.
func (s Space) Check(id string) error {
	switch free, isKnown := s.Free[id]; {
	case isKnown && free < leastFreeSpace:
		return fmt.Errorf("%w: the member's volume has only %d MiB free, and an open snapshot makes the database grow", ErrPastLimit, free>>20)
	case !isKnown && s.Risk != "":
		return fmt.Errorf("%w: the free space on the member's volume is unknown, and %s", ErrPastLimit, s.Risk)
	}
	return nil
}
