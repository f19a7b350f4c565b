package precondition

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/effect"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

func TestRowsHaveUniqueNames(t *testing.T) {
	seen := map[string]bool{}
	for _, r := range table {
		if seen[r.name] {
			t.Errorf("two rows have the name %s", r.name)
		}
		seen[r.name] = true
	}
}

// A caller that checks an effect without a row would always pass.
func TestEveryEffectHasARow(t *testing.T) {
	for e := effect.Set(1); e <= effect.AnyStep; e <<= 1 {
		if !slices.ContainsFunc(table, func(r row) bool { return r.appliesTo.Has(e) }) {
			t.Errorf("no row applies to the effect %#x", e)
		}
	}
}

func TestListFailures(t *testing.T) {
	v := view.View{Wanted: 3, Membership: view.Membership{Known: true, Voters: 3, Leader: "a"}, Workload: view.Workload{Set: view.SetPresent}}
	for _, name := range []string{"a", "b", "c"} {
		v.Members = append(v.Members, view.Member{
			Name: name, Wanted: true, Listed: view.Voter, Answers: true, Votes: true, Serves: true, Pod: view.Pod{Exists: true},
			Claims: []view.Claim{{Bound: true}},
		})
	}
	s := state.ForEffects(&v, effect.RestartsPods)
	expect := func(want ...string) {
		t.Helper()
		var got []string
		for _, f := range ListFailures(s, effect.EvictsPod|effect.StopsMember|effect.AnyStep, s.Member("b")) {
			got = append(got, f.Name)
		}
		if !slices.Equal(got, want) {
			t.Errorf("got the failures %v, want %v", got, want)
		}
	}
	expect()
	v.Workload.Set, s.Member("c").Answers = view.SetAbsent, false
	expect("PodWillBeRecreated", "QuorumWithoutMember")
}
