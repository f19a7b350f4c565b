package safety

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestGuard(t *testing.T) {
	set := model.Key{Kind: model.KindStatefulSet, Namespace: "ns", Name: "e"}
	undo, byHand := advice.Do("undo", advice.EditTemplate(set, "rollout undo")), advice.Do("edit").That(advice.ChangesTemplate)
	do := func(c advice.Command) advice.Steps { return advice.Do("run", c) }
	deletes := func(pod string) advice.Steps { return do(advice.DeletePods("ns", []string{pod})) }
	for name, tc := range map[string]struct {
		// members has a + for each healthy member, a - for each member that is down, and a ? for an unknown state.
		members, owner string
		steps          advice.Steps
		// want are parts in order. If want is nil, the advice must stay as it is.
		want []string
		not  string
	}{
		"a new template, all healthy":   {members: "+++", steps: undo},
		"a new template, all down":      {members: "---", steps: undo},
		"a new template, one down":      {"+-+", "", undo, []string{`"OnDelete"`, "&& kubectl rollout undo", "When all members", `"RollingUpdate"`}, "Do not"},
		"a change by hand":              {"+-+", "", byHand, []string{"edit. Before you change", "OnDelete until"}, "kubectl"},
		"a command under an owner":      {"+-+", "Db/a", undo, []string{"in Db/a", "would stop e-2"}, "kubectl"},
		"an owner begins with the down": {members: "++-", owner: "Db/a", steps: byHand},
		"an owner, and five members":    {members: "+-+++", owner: "Db/a", steps: byHand},
		"a lower partition":             {"-++", "", do(advice.SetPartition(set, 2)), []string{"would stop e-2"}, "kubectl"},
		"a partition above all":         {members: "-++", steps: do(advice.SetPartition(set, 3))},
		"a scale that stops voters":     {"+++", "", do(advice.Scale(set, 1)), []string{"would stop e-1 and e-2"}, "kubectl"},
		"a scale that stops the down":   {members: "+--", steps: do(advice.Scale(set, 1))},
		"a taint for a second member":   {"+-+", "", do(advice.TaintOutOfService("n0")), []string{"would stop e-0"}, "kubectl"},
		"a taint for the down":          {members: "+-+", steps: do(advice.TaintOutOfService("n1"))},
		"a deletion beside an unknown":  {"+?+", "", deletes("e-0"), []string{"would stop e-0"}, "kubectl"},
		"a deletion of one of three":    {members: "+++", steps: deletes("e-0")},
		"a deletion of the only member": {"+", "", deletes("e-0"), []string{"does not serve while", "delete pod e-0"}, "Do not"},
	} {
		w := Workload{Set: set, Owner: tc.owner, Strategy: advice.RollingUpdate, Voters: len(tc.members)}
		for i, state := range tc.members {
			w.Members = append(w.Members, WorkloadMember{
				Pod: fmt.Sprint("e-", i), Node: fmt.Sprint("n", i), IsOutdated: true,
				IsHealthy: state == '+', IsDown: state == '-', HoldsRollout: state == '-',
			})
		}
		got := w.Guard(tc.steps).String()
		rest, ok := got, got == tc.steps.String()
		if tc.want != nil {
			ok = !strings.Contains(got, tc.not)
		}
		for i := 0; ok && i < len(tc.want); i++ {
			_, rest, ok = strings.Cut(rest, tc.want[i])
		}
		if !ok {
			t.Errorf("%s: want %q without %q, got: %s", name, tc.want, tc.not, got)
		}
	}
}
