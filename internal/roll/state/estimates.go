package state

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The time that a member needs depends on its database and its storage. These estimates are used for plans, for --max-downtime, and for
// timeouts.

// EstimateFor returns what package estimate needs to know about a member.
func (s *State) EstimateFor(m *view.Member) estimate.Member {
	member := estimate.Member{
		Database: s.DatabaseSize(m), ReadyTakes: m.Restart.ReadyTakes, Attachable: m.Attachable, SingleMount: m.SingleMount,
		Sidecar:  s.Workload.Keeper == string(model.KeeperBackupSidecar),
		LastPass: time.Duration(m.Copy.Copier.Progress.Value.LastPassMilliseconds) * time.Millisecond,
	}
	// Once the copy has begun, the real volumes show what could only be predicted before.
	for _, c := range m.Copy.Claims {
		member.SingleMount = member.SingleMount || c.Claim.Exclusive
		member.Attachable = member.Attachable || c.StandIn.Attached
	}
	if previous := s.FindPreviousCopy(m); previous != nil {
		member.Previous = &estimate.Measured{Database: s.DatabaseSize(previous), Down: previous.Record.Down, LastPass: previous.Record.LastPass}
	}
	return member
}

// FindPreviousCopy returns the member that the task has copied last, apart from m. It returns nil if there is none.
func (s *State) FindPreviousCopy(m *view.Member) (previous *view.Member) {
	for i := range s.Members {
		other := &s.Members[i]
		if other.Name == m.Name || other.Record.Down <= 0 {
			continue
		}
		if previous == nil || other.Record.VotingSince.After(previous.Record.VotingSince) {
			previous = other
		}
	}
	return previous
}

// DatabaseSize returns the size of a member's database. A member that does not report a size is assumed to be as large as the largest one.
func (s *State) DatabaseSize(m *view.Member) int64 {
	if m.DB < 0 {
		return s.LargestDB
	}
	return m.DB
}

// EstimateDowntime returns how long the member will be down for its copy. It returns 0 in a plan, where no copier has measured the last pass.
func (s *State) EstimateDowntime(m *view.Member) time.Duration {
	if m.Copy.Copier.UID == view.NewUID {
		return 0
	}
	return s.EstimateFor(m).CopyDowntime()
}

// ReturnTimeout is how long a task that is ending waits for a released member with little data. The task may end without the member, because the task
// has nothing left that the member needs (rule 14).
const ReturnTimeout = 3 * time.Minute

// IsAwaitingReturn reports whether the time that a member gets for coming back has not run out yet.
func (s *State) IsAwaitingReturn(m *view.Member) bool {
	return s.Now.Sub(m.Record.LastStepAt) < estimate.StartTimeout(ReturnTimeout, s.LargestDB)
}
