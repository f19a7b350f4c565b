package history

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// snapshot returns a copy without a log. Two snapshots have equal checkpoints if they have the same seed.
func snapshot(seed uint32, compacted, revision int64) Copy {
	checkpoints := FormatCheckpoints(CheckpointRevisions(compacted, revision), func(at int64) uint32 { return seed + uint32(at) })
	d := &v1alpha1.RestoreData{State: v1alpha1.RestoreDataSound, Revision: revision, Checkpoints: checkpoints, KnownIDs: []v1alpha1.EtcdID{"a"}, Auth: "users"}
	return Copy{RestoreData: d, Kind: Snapshot}
}

// Copies whose revisions overlap are always told apart across histories, and are never taken for two histories within one history.
func TestCheckpointsMeet(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		bounds := []int64{2 + random.Int64N(200), 2 + random.Int64N(200), 2 + random.Int64N(200), 2 + random.Int64N(200)}
		slices.Sort(bounds)
		earlier := snapshot(1, bounds[0], bounds[2])
		if AreSeparate(earlier, snapshot(1, bounds[1], bounds[3])) {
			t.Fatalf("one history with the revisions %v counts as two", bounds)
		}
		if !AreSeparate(earlier, snapshot(2, bounds[1], bounds[3])) {
			t.Fatalf("two histories with the revisions %v count as one", bounds)
		}
	}
}

func TestCheckpointsFitTheStatus(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 1000 {
		last := 2 + random.Int64N(1<<(1+random.IntN(61)))
		text := FormatCheckpoints(CheckpointRevisions(random.Int64N(last), last), func(int64) uint32 { return 1<<32 - 1 })
		if all := listCheckpoints(&v1alpha1.RestoreData{Checkpoints: text + " x 5"}); len(text) > 512 || len(all) == 0 || all[len(all)-1].Revision != last {
			t.Fatalf("revision %d has the checkpoints %q", last, text)
		}
	}
}
