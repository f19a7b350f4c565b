package datadir

import (
	"slices"
	"testing"
)

func TestCommittedTerms(t *testing.T) {
	entries := func(term, from, to uint64) run { return run{from: from, to: to, term: term} }
	for name, c := range map[string]struct {
		runs     []run
		snapshot position
		commit   uint64
		want     []Term
	}{
		"two segments":             {[]run{entries(2, 1, 5), entries(2, 6, 9)}, position{}, 9, []Term{{2, 1, 9}}},
		"an uncommitted tail":      {[]run{entries(2, 1, 5), entries(3, 6, 9)}, position{}, 4, []Term{{2, 1, 4}}},
		"a replaced tail":          {[]run{entries(2, 1, 5), entries(3, 6, 9), entries(4, 5, 7)}, position{}, 7, []Term{{2, 1, 4}, {4, 5, 7}}},
		"its own snapshot":         {[]run{entries(2, 1, 5), entries(3, 6, 9)}, position{7, 3}, 9, []Term{{2, 1, 5}, {3, 6, 9}}},
		"a snapshot after a tail":  {[]run{entries(2, 1, 9), entries(3, 51, 60)}, position{50, 3}, 60, []Term{{3, 51, 60}}},
		"a snapshot within a tail": {[]run{entries(2, 1, 90), entries(3, 51, 60)}, position{50, 3}, 60, []Term{{3, 51, 60}}},
		"nothing after a snapshot": {[]run{entries(2, 1, 90)}, position{50, 3}, 50, nil},
	} {
		s := walScan{runs: c.runs, snapshots: []walSnapshot{{position: c.snapshot}}}
		s.state.Commit = &c.commit
		if got := s.committedTerms(); !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
