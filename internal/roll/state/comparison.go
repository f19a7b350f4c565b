package state

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A comparison guards against a rare fault, reads every database, and makes the databases grow meanwhile. This file decides which comparisons
// precede the work (rules 22 and 25). The comparison at the end of a task does not depend on this decision.

// maxComparisonAge limits how long a task that compares before each member relies on a result.
const maxComparisonAge = 10 * time.Minute

// ComparisonPolicy says which comparisons of the members' data a task makes before a change.
type ComparisonPolicy struct {
	// ComparesFirst is true if a comparison precedes the first change, and each member needs a result before it gives up its data.
	ComparesFirst bool
	// CountsForAll is true if the result for one member also counts for the members that wait for their turn.
	CountsForAll bool
	// MaxAge is how long a member's result is valid. A task that has paused or waited for longer compares again. Zero means no limit.
	MaxAge time.Duration
	// HasCompared is true if the task's last comparison before a change is done.
	HasCompared bool
	// PossiblyOverwritten lists the restarted members that may have received the leader's database before any comparison. Their hashes may
	// only repeat the leader's hash, so the other members are compared before the next stop.
	PossiblyOverwritten []string
	// Description says when the data is compared, and why. It is empty for the routine comparisons of a small database.
	Description string
}

// HasExpired reports whether a member's result is too old to rely on.
func (p ComparisonPolicy) HasExpired(result *v1alpha1.TaskComparison, now time.Time) bool {
	return p.MaxAge > 0 && now.Sub(result.ComparedAt.Time) > p.MaxAge
}

func (s *State) chooseComparisonPolicy() ComparisonPolicy {
	const large = "the database is large"
	enlargesByCopy := s.HasEffect(CopiesVolumes) && s.Find(s.AwaitsLargerVolume) != nil
	switch {
	case s.Task.Automatic != nil:
		return s.compareAlways("before the work, since the replacement is automatic")
	case s.Task.CompareFirst:
		return s.compareAlways("before the work, since --compare-first is set")
	case s.LargestDB <= safety.LargeDatabase && !enlargesByCopy:
		return s.compareAlways("")
	case s.SignOfDifference != "":
		return s.compareOnce(s.SignOfDifference)
	case enlargesByCopy:
		return s.compareAfterCatchUp("a comparison could fill the old volumes")
	case s.HasEffect(RepairsMember) && s.Find(func(m *view.Member) bool { return m.Task && m.Serves }) == nil:
		return s.compareLater("the member is down and " + large)
	case s.HasEffect(ReplacesData):
		return s.compareOnce("a member that serves gives up its data")
	case s.HasEffect(RestartsPods):
		return s.compareAfterCatchUp(large)
	}
	return s.compareLater(large)
}

// compareAlways compares before the first stop, and before each member that gives up its data. No member is overwritten without a comparison.
func (s *State) compareAlways(description string) ComparisonPolicy {
	return ComparisonPolicy{ComparesFirst: true, MaxAge: maxComparisonAge, HasCompared: s.hasCompared(), Description: description}
}

// compareOnce compares before the first change, and uses that result for all members.
func (s *State) compareOnce(reason string) ComparisonPolicy {
	p := s.compareLater(reason)
	p.ComparesFirst, p.CountsForAll, p.Description = true, true, "once before the work, since "+reason
	return p
}

// compareAfterCatchUp is compareLater for a task whose restarted members keep their data, and so may be overwritten.
func (s *State) compareAfterCatchUp(reason string) ComparisonPolicy {
	p := s.compareLater(reason)
	p.Description += ". Once during the work, if a restarted member may have received the leader's database"
	return p
}

// compareLater makes no comparison before the first change.
func (s *State) compareLater(reason string) ComparisonPolicy {
	return ComparisonPolicy{HasCompared: s.hasCompared(), PossiblyOverwritten: s.listPossiblyOverwritten(), Description: "not before the work, since " + reason}
}

// hasCompared reads Image.Compared, which records the comparison for every type of task.
func (s *State) hasCompared() bool { return s.Task.Image.Compared }

// AwaitsLargerVolume reports whether the task has yet to enlarge the member's data volume. Such a volume may be nearly full.
func (s *State) AwaitsLargerVolume(m *view.Member) bool {
	isUnfinished := m.Task && m.Record.Phase != v1alpha1.TaskMemberDone
	return s.Task.Type == view.RollVolumes && isUnfinished && len(m.Claims) > 0 && m.Claims[0].Size < s.Storage.Size
}

func (s *State) listPossiblyOverwritten() (names []string) {
	if !s.HasEffect(RestartsPods) || s.HasEffect(ReplacesData) || s.hasCompared() {
		return nil
	}
	for _, m := range s.Members {
		if m.Record.MayHaveLeaderData {
			names = append(names, m.Name)
		}
	}
	return names
}
