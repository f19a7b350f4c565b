package roll_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// TestStrategyLeft: the task that leaves no outdated pod restores the strategy that an earlier task has left.
func TestStrategyLeft(t *testing.T) {
	for name, c := range map[string]struct {
		change             func(*view.View)
		restores, mentions bool
	}{
		"all pods are replaced":   {func(*view.View) {}, true, false},
		"a pod stays outdated":    {func(v *view.View) { v.Members[2].Task = false }, false, true},
		"the user chose OnDelete": {func(v *view.View) { v.Workload.StrategyLeft = false }, false, false},
	} {
		v := mustShape(t, "task rollPods")
		v.Workload.StrategyLeft = true
		c.change(&v)
		steps, end := plan.Simulate(v)
		restores := slices.ContainsFunc(steps, func(s step.Step) bool { return s.Name == step.RestoreStrategy })
		if end.Kind != decision.KindDone || restores != c.restores || strings.Contains(end.Message, "stays OnDelete") != c.mentions {
			t.Errorf("%s: the strategy is restored: %t. The task ends with %s: %s", name, restores, end.Kind, end.Message)
		}
	}
}
