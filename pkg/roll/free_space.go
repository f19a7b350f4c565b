package roll

import (
	"cmp"
	"strconv"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A full cluster refuses writes by the alarm NOSPACE. It is freed in this order: compact (deleted and old versions of keys become free
// pages), defragment each member (free pages leave the file), disarm (writes are accepted again), and prove that by writing.

// tooLarge reports whether a database of that size is so close to the member's quota that the next writes would raise the alarm again.
func (m *Member) tooLarge(size int64) bool {
	return m.Quota > 0 && size > m.Quota-min(100<<20, m.Quota/10)
}

// compacts reports whether the cluster is still to be compacted, so that less will be in use than now.
func (s *state) compacts() bool { return s.Task.Compact != nil && !s.Task.Compacted }

// compact compacts the cluster to a revision that has had time to age: compaction breaks watches and paged lists that still need an
// older one. Nil: nothing to do.
func (s *state) compact() *Decision {
	switch t := &s.Task; {
	case t.Compact == nil:
		return nil
	case t.Revision == 0:
		return s.noteRevision(*t.Compact)
	case s.Now.Sub(t.RevisionAt) < *t.Compact:
		return wait(0, v1alpha1.TaskReasonRevisionAging, "compaction to revision %d starts at %s, so that clients can finish reading older revisions", t.Revision, t.RevisionAt.Add(*t.Compact).UTC().Format(time.RFC3339))
	case !t.Compacted:
		if d := s.evaluate(beforeClusterWide, nil); d != nil {
			return d
		}
		return act(Step{Name: CompactRevision, Argument: strconv.FormatInt(t.Revision, 10)}, "compact all members to revision %d", t.Revision)
	}
	return s.liveKeys()
}

func (s *state) noteRevision(age time.Duration) *Decision {
	if d := s.evaluate(beforeClusterWide, nil); d != nil {
		return d
	}
	if s.Revision == 0 {
		return wait(7, v1alpha1.TaskReasonRevisionNotKnown, "the current revision is unknown")
	}
	// A member whose data differs may lack the highest one. It would stay uncompacted, and its hash could no longer be compared.
	revision := s.Revision
	for i := range s.Members {
		revision = min(revision, cmp.Or(s.Members[i].Revision, revision))
	}
	return act(Step{Name: NoteRevision, Argument: strconv.FormatInt(revision, 10)}, "note revision %d, and compact to it after %s", revision, age)
}

// liveKeys refuses if current keys fill a database, which no compaction can free.
func (s *state) liveKeys() *Decision {
	for i := range s.Members {
		if m := &s.Members[i]; s.Task.Disarm && m.tooLarge(m.DBInUse) {
			return refuse(8, v1alpha1.TaskReasonLiveKeys, "the database of %s still has %s in use after compaction, with a quota of %s: raise the quota, or find out what to delete: %s",
				m.Name, bytes(m.DBInUse), bytes(m.Quota), advice.Plugin("status").For(s.Key).With("--usage"))
		}
	}
	return nil
}

// disarm clears the alarm NOSPACE once every member has room again, and proves that the cluster accepts writes. Nil: nothing to do.
func (s *state) disarm() *Decision {
	t := &s.Task
	switch {
	case !t.Disarm, t.Probed:
		return nil
	case t.Disarmed:
		return s.harmless(Step{Name: ProbeWrites}, "write and delete a test key through every voter")
	}
	if d := s.evaluate(beforeClusterWide, nil); d != nil {
		return d
	}
	for i := range s.Members {
		switch m := &s.Members[i]; {
		case m.Listed == NotListed:
		case m.Quota <= 0 || m.DB < 0:
			return wait(7, v1alpha1.TaskReasonQuotaNotKnown, "the database size or quota of %s is unknown, so the alarm stays", m.Name)
		case m.tooLarge(m.DB):
			return refuse(4, v1alpha1.TaskReasonLiveKeys, "the database of %s has %s with a quota of %s, so the alarm would be raised again: raise the quota", m.Name, bytes(m.DB), bytes(m.Quota))
		}
	}
	return act(Step{Name: DisarmAlarms}, "disarm the alarm NOSPACE")
}
