package history

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// snapshot returns a copy without a log. Two snapshots have equal checkpoints if they have the same seed.
func snapshot(seed uint32, compacted, revision int64) Copy {
	checkpoints := FormatCheckpoints(compacted, revision, func(at int64) uint32 { return seed + uint32(at) })
	return Of(&v1alpha1.RestoreData{State: v1alpha1.RestoreDataSound, ClusterID: "c1", Revision: revision, Checkpoints: checkpoints})
}

func TestCompare(t *testing.T) {
	linked := func(c Copy) Copy { c.Line = "task"; return c }
	with := func(c Copy, ids ...v1alpha1.EtcdID) Copy { c.KnownIDs = ids; return c }
	withLog := func(index, unapplied int64) Copy {
		return Of(&v1alpha1.RestoreData{State: v1alpha1.RestoreDataSound, Revision: 1, Term: 2, Index: index, Unapplied: unapplied})
	}
	const restored = 1_000_000_000
	opposite := map[Relation]Relation{Older: Newer, Newer: Older, Equal: Equal, Other: Other, Unknown: Unknown}
	for name, c := range map[string]struct {
		a, b Copy
		want Relation
	}{
		"an earlier snapshot":                 {snapshot(1, 0, 32), snapshot(1, 0, 237), Older},
		"only a common ancestor":              {snapshot(1, 0, 22), snapshot(1, 0, 237), Unknown},
		"the same snapshot":                   {snapshot(1, 0, 22), snapshot(1, 0, 22), Equal},
		"an earlier installation":             {snapshot(1, 0, 22), snapshot(2, 0, 237), Other},
		"other keys at the last revision":     {snapshot(1, 0, 32), snapshot(2, 0, 237), Other},
		"no common revision":                  {snapshot(1, 0, 22), snapshot(1, 100, 237), Unknown},
		"no common revision, but a record":    {linked(snapshot(1, 0, 22)), linked(snapshot(1, 100, 237)), Older},
		"no writes":                           {snapshot(1, 0, 1), snapshot(2, 0, 237), Older},
		"no writes, and writes only in a WAL": {withLog(9, 0), withLog(8, 3), Unknown},
		"the jump of a restore":               {snapshot(1, 0, 30), snapshot(1, restored+2, restored+2), Unknown},
		"two raised revisions with one ID":    {snapshot(1, restored, restored+20), snapshot(2, restored, restored+40), Other},
		"the same, without a common revision": {snapshot(1, restored, restored+5), snapshot(2, restored+50, restored+90), Unknown},
		"two restores from the same source":   {with(snapshot(1, 0, 22), "a"), with(snapshot(1, 0, 237), "b"), Other},
	} {
		if got, back := Compare(c.a, c.b), Compare(c.b, c.a); got != c.want || back != opposite[c.want] {
			t.Errorf("%s: got relations %d and %d, want %d and %d", name, got, back, c.want, opposite[c.want])
		}
	}
}

// Copies whose revisions overlap are never ranked across histories, and are never taken for two histories within one history.
func TestCheckpointsMeet(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		bounds := []int64{2 + random.Int64N(200), 2 + random.Int64N(200), 2 + random.Int64N(200), 2 + random.Int64N(200)}
		slices.Sort(bounds)
		earlier := snapshot(1, bounds[0], bounds[2])
		if got := Compare(earlier, snapshot(1, bounds[1], bounds[3])); got == Other || got == Newer {
			t.Fatalf("one history with the revisions %v has relation %d", bounds, got)
		}
		if got := Compare(earlier, snapshot(2, bounds[1], bounds[3])); got != Other {
			t.Fatalf("two histories with the revisions %v have relation %d", bounds, got)
		}
	}
}

func TestCheckpointsFitTheStatus(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 1000 {
		last := 2 + random.Int64N(1<<(1+random.IntN(61)))
		text := FormatCheckpoints(random.Int64N(last), last, func(int64) uint32 { return 1<<32 - 1 })
		if all := parseCheckpoints(text + " x 5"); len(text) > 512 || len(all) == 0 || all[len(all)-1].Revision != last {
			t.Fatalf("revision %d has the checkpoints %q", last, text)
		}
	}
}

func TestContains(t *testing.T) {
	withLog := func(index int64) Copy {
		c := snapshot(1, 0, 22)
		c.Term, c.Index, c.Origin = 2, index, "first"
		return c
	}
	if !Contains(withLog(30), withLog(30)) || !Contains(withLog(34), withLog(30)) {
		t.Error("a copy with the same revision and at least the same log does not contain the other copy")
	}
	if Contains(withLog(30), withLog(34)) {
		t.Error("a copy contains a longer log, which may have changed the users")
	}
}
