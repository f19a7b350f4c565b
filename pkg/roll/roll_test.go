package roll_test

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// TestPublicNames plans a transfer of leadership as an importer would. The tests of the decisions are in internal/roll.
func TestPublicNames(t *testing.T) {
	v := roll.View{
		Task: roll.Task{Type: roll.MoveLeader, Desired: v1alpha1.DesiredRun}, Wanted: 3, Workload: roll.Workload{Set: roll.SetPresent},
		Membership: roll.Membership{Known: true, Voters: 3, Leader: "a"},
	}
	for _, name := range []string{"a", "b", "c"} {
		v.Members = append(v.Members, roll.Member{
			Name: name, Task: name == "b", Wanted: true, Listed: roll.Voter, Answers: true, Votes: true, Serves: true, Pod: roll.Pod{Exists: true, Ready: true},
		})
	}
	steps, end := roll.Plan(v)
	if end.Kind != roll.Done || len(steps) == 0 || steps[len(steps)-1].Name != roll.TransferLeader {
		t.Fatalf("got the steps %v, and then %+v", steps, end)
	}
	if d := roll.Decide(v); d.Step.Name != steps[0].Name || !slices.Contains(roll.Names(), d.Step.Name) {
		t.Errorf("got the decision %+v, want the step %s", d, steps[0])
	}
}
