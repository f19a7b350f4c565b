package state

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/effect"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A comparison guards against a rare fault, reads every database, and makes the databases grow meanwhile. This file decides which comparisons
// precede the work (rules 22 and 25). The comparison at the end of a task does not depend on this decision.

// ComparisonTiming says when a task compares the members' data before a change.
type ComparisonTiming int

const (
	// CompareAlways compares before the first stop, and before each member that gives up its data.
	CompareAlways ComparisonTiming = iota
	// CompareOnce compares before the first change. The result counts for all members.
	CompareOnce
	// CompareAfterCatchUp compares once before the next stop, if a restarted member may have received the leader's database.
	CompareAfterCatchUp
	// CompareNever makes no comparison before a change.
	CompareNever
)

// IsFirst reports whether a comparison precedes the first change.
func (t ComparisonTiming) IsFirst() bool { return t == CompareAlways || t == CompareOnce }

// ChooseComparisonTiming returns the timing for the task, and the reason. The reason is empty for the routine comparisons of a small database.
func (s *State) ChooseComparisonTiming() (timing ComparisonTiming, reason string) {
	const large = "the database is large"
	enlargesByCopy := s.HasEffect(effect.CopiesVolumes) && s.Find(s.AwaitsLargerVolume) != nil
	switch {
	case s.Task.CompareFirst:
		return CompareAlways, "--compare-first is set"
	case s.LargestDB <= safety.LargeDatabase && !enlargesByCopy:
		return CompareAlways, ""
	case s.SignOfDifference != "":
		return CompareOnce, s.SignOfDifference
	case enlargesByCopy:
		return CompareAfterCatchUp, "a comparison could fill the old volumes"
	case s.HasEffect(effect.RepairsMember) && s.Find(func(m *view.Member) bool { return m.Task && m.Serves }) == nil:
		return CompareNever, "the member is down and " + large
	case s.HasEffect(effect.ReplacesData):
		return CompareOnce, "a member that serves gives up its data"
	case s.HasEffect(effect.RestartsPods):
		return CompareAfterCatchUp, large
	}
	return CompareNever, large
}

// AwaitsLargerVolume reports whether the task has yet to enlarge the member's data volume. Such a volume may be nearly full.
func (s *State) AwaitsLargerVolume(m *view.Member) bool {
	isUnfinished := m.Task && m.Record.Phase != v1alpha1.TaskMemberDone
	return s.Task.Type == view.RollVolumes && isUnfinished && len(m.Claims) > 0 && m.Claims[0].Size < s.Storage.Size
}

// ListPossiblyOverwritten returns the restarted members that may have received the leader's database before any comparison. Their hashes may
// only repeat the leader's hash. The list is empty under CompareAlways, which compares all members first.
func (s *State) ListPossiblyOverwritten() (names []string) {
	timing, _ := s.ChooseComparisonTiming()
	if timing == CompareAlways || !s.HasEffect(effect.RestartsPods) || s.HasEffect(effect.ReplacesData) || s.Task.Image.Compared {
		return nil
	}
	for _, m := range s.Members {
		if m.Record.MayHaveLeaderData {
			names = append(names, m.Name)
		}
	}
	return names
}
