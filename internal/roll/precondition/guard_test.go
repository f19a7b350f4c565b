package precondition

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// A task with an effect that no check has would always pass.
func TestEveryEffectHasACheck(t *testing.T) {
	for e := state.Effects(1); e <= state.AnyTask; e <<= 1 {
		if len(OfTask(e)) == 0 {
			t.Errorf("no check applies to the effect %#x", e)
		}
	}
}

func TestEveryStopChecksTheQuorum(t *testing.T) {
	v := view.View{Wanted: 3, Membership: view.Membership{Known: true, Voters: 3, Leader: "a"}, Workload: view.Workload{Set: view.SetPresent}}
	for _, name := range []string{"a", "b", "c"} {
		v.Members = append(v.Members, view.Member{
			Name: name, Wanted: true, Listed: view.Voter, Answers: name != "c", Votes: true, Serves: true, Pod: view.Pod{Exists: true},
			Claims: []view.Claim{{Bound: true}},
		})
	}
	s := state.ForEffects(&v, state.RestartsPods)
	m := s.Member("b")
	want := checkQuorumWithoutMember(s, m)
	if want == nil {
		t.Fatal("the cluster keeps its quorum without two members")
	}
	stops := []step.Step{{Name: "NewStep", Effects: safety.StopsMember}}
	for _, name := range step.Names() {
		isForStoppedMember := name == step.DeletePod || name == step.HoldMember
		if effects := step.EffectsOf(name); (name.Disrupts() || effects.Has(safety.StopsMember)) && !isForStoppedMember {
			stops = append(stops, step.Step{Name: name, Effects: effects})
		}
	}
	for _, stop := range stops {
		if !slices.ContainsFunc(listOfStep(s, stop, m).Failures(s, m), func(d *decision.Decision) bool { return d.Message == want.Message }) {
			t.Errorf("step %s does not check the quorum", stop.Name)
		}
	}
}
