package defragmentation

import (
	"cmp"
	"strconv"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/member"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// compact notes a revision, waits, and then compacts to that revision. The wait lets watches and paginated lists finish, which a compaction would
// break. It returns nil if no step is left.
func compact(s *state.State) *decision.Decision {
	switch t := &s.Task; {
	case t.Compact == nil:
		return nil
	case t.Revision == 0:
		return noteRevision(s, *t.Compact)
	case s.Now.Sub(t.RevisionAt) < *t.Compact:
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonRevisionAging,
			"compaction to revision %d starts at %s, so that clients can finish reading older revisions",
			t.Revision, t.RevisionAt.Add(*t.Compact).UTC().Format(time.RFC3339))
	case !t.Compacted:
		if d := precondition.BeforeCallingAllMembers.Check(s, nil); d != nil {
			return d
		}
		return decision.Act(step.Step{Name: step.CompactRevision, Argument: strconv.FormatInt(t.Revision, 10)}, "compact all members to revision %d", t.Revision)
	}
	return refuseIfStillFull(s)
}

func noteRevision(s *state.State, age time.Duration) *decision.Decision {
	if d := precondition.BeforeCallingAllMembers.Check(s, nil); d != nil {
		return d
	}
	if s.Revision == 0 {
		return decision.Wait(safety.RuleStopIfUnknown, v1alpha1.TaskReasonRevisionNotKnown, "the current revision is unknown")
	}
	// A member whose data differs may lack the highest revision. That member would stay uncompacted, and its hash could no longer be compared.
	revision := s.Revision
	for i := range s.Members {
		revision = min(revision, cmp.Or(s.Members[i].Revision, revision))
	}
	return decision.Act(step.Step{Name: step.NoteRevision, Argument: strconv.FormatInt(revision, 10)},
		"record revision %d, and compact to that revision after %s", revision, age)
}

// refuseIfStillFull ends the task if current keys fill a database, because no compaction can free that space.
func refuseIfStillFull(s *state.State) *decision.Decision {
	for i := range s.Members {
		// Without an alarm, the task does not promise that the cluster accepts writes again, so defragmenting is still useful.
		if m := &s.Members[i]; s.MustDisarm() && member.IsNearQuota(m, m.DBInUse) {
			return decision.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonLiveKeys,
				"the database of %s still has %s in use after compaction, with a quota of %s. Raise the quota, or find out what to delete: %s",
				m.Name, safety.Bytes(m.DBInUse), safety.Bytes(m.Quota), advice.Plugin("status").For(s.Key).With("--usage"))
		}
	}
	return nil
}
