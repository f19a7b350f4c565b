package executor

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestDefaultSoak measures in whole tasks how long each member has voted when it is done, in the order of the members.
func TestDefaultSoak(t *testing.T) {
	type span struct{ least, most time.Duration }
	none, short, long := span{0, 2 * time.Second}, span{5 * time.Second, 7 * time.Second}, span{30 * time.Second, 32 * time.Second}
	untilAddressIsKnown := span{5 * time.Second, 20 * time.Second}
	rollPods := func(soak *metav1.Duration) *sim {
		s := newSim(t, 3, v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{Soak: soak}})
		s.set.strategy, s.revision = "OnDelete", "r2"
		return s
	}
	copies := func(members int, revision string) *sim {
		s := newSimByCopy(t, members)
		s.task.Spec.Config.RollVolumes.Soak, s.set.strategy, s.revision = nil, "OnDelete", revision
		return s
	}
	for name, c := range map[string]struct {
		sim  *sim
		want []span
	}{
		"a copy":                    {copies(3, "r1"), []span{short, untilAddressIsKnown, none}},
		"a copy of five members":    {copies(5, "r1"), []span{short, short, short, short, none}},
		"a copy with a changed pod": {copies(3, "r2"), []span{long, short, none}},
		"a roll of pods":            {rollPods(nil), []span{long, short, none}},
		"a stored soak":             {rollPods(soak(30)), []span{long, long, long}},
	} {
		t.Run(name, func(t *testing.T) {
			c.sim.run(simLimit)
			members := slices.SortedFunc(slices.Values(c.sim.task.Status.Members), func(a, b memberStatus) int { return a.StartedAt.Compare(b.StartedAt.Time) })
			for i, m := range members {
				if got := m.FinishedAt.Sub(m.VotingSince.Time); got < c.want[i].least || got > c.want[i].most {
					t.Errorf("member %d was done after voting for %s, want %v", i+1, got, c.want[i])
				}
			}
			if gap := members[len(members)-1].StartedAt.Sub(members[0].VotingSince.Time); gap < 30*time.Second {
				t.Errorf("the last member began %s after the first had returned, so clients may know no valid address", gap)
			}
		})
	}
}
