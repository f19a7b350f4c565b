package observe

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
)

// TestRevisionOfAnother: the member has stopped at revision 100, and another has gone on to 182. Then the first one leads.
func TestRevisionOfAnother(t *testing.T) {
	const lost = "main-1 had revision 182 at 2026-12-01T06:00:15Z, so the writes of at least 82 revisions are lost"
	for name, c := range map[string]struct {
		other    func(*Sample)
		revision int64
		want     string
	}{
		"the other is gone":           {func(s *Sample) { s.Answer = Answer{At: s.At} }, 100, lost},
		"the other has started empty": {func(s *Sample) { s.Revision = 100 }, 100, lost},
		"it has caught up first":      {func(s *Sample) { s.Revision = 1 }, 182, ""},
		"the other still has it":      {nil, 100, ""},
		"the other is restored":       {func(s *Sample) { restoreTask(s); s.ClusterID, s.Revision = "d", 1000 }, 100, ""},
	} {
		m, other := running(t, 3, false), running(t, 3, false)
		other.now.ID, other.now.Revision, other.now.Stage, other.now.Current = "b", 182, lifecycle.Follower, false
		both := func(own, others func(*Sample)) {
			other.now.Others = []Other{{Name: "main-0", Status: &m.status}}
			other.sample(others)
			m.now.Others = []Other{{Name: "main-1", ClusterID: other.now.ClusterID, Revision: other.now.Revision, Status: &other.status}}
			m.sample(own)
		}
		both(func(s *Sample) { s.Current = false }, nil)
		both(nil, c.other)
		for range 4 {
			both(func(s *Sample) { s.Current, s.Revision = true, c.revision }, nil)
		}
		if got := m.restoration(); !strings.HasSuffix(got, c.want) || len(m.events) != min(1, len(c.want)) {
			t.Errorf("%s: got %q with the events %v, want %q, reported once", name, got, m.events, c.want)
		}
	}
}

// TestJumpIsNoNumberOfWrites has a restored cluster that starts again empty, or is installed again.
func TestJumpIsNoNumberOfWrites(t *testing.T) {
	m := running(t, 3, false)
	m.sample(func(s *Sample) { s.Current, s.Revision = true, 2_000_000_040 })
	for range 4 {
		m.sample(func(s *Sample) { s.Current, s.Revision = true, 5 })
	}
	if got := m.restoration(); !strings.HasSuffix(got, "so the writes of the earlier data are lost") {
		t.Errorf("got %q", got)
	}
}
