package roll_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// TestStrategyLeft: the task that leaves no outdated pod restores the strategy that an earlier task has left.
func TestStrategyLeft(t *testing.T) {
	for name, c := range map[string]struct {
		change             func(*roll.View)
		restores, mentions bool
	}{
		"all pods are replaced":   {func(*roll.View) {}, true, false},
		"a pod stays outdated":    {func(v *roll.View) { v.Members[2].Task = false }, false, true},
		"the user chose OnDelete": {func(v *roll.View) { v.Workload.StrategyLeft = false }, false, false},
	} {
		v := mustShape(t, "task rollPods")
		v.Workload.StrategyLeft = true
		c.change(&v)
		steps, end := roll.Plan(v)
		restores := slices.ContainsFunc(steps, func(s roll.Step) bool { return s.Name == roll.RestoreStrategy })
		if end.Kind != roll.Done || restores != c.restores || strings.Contains(end.Message, "stays OnDelete") != c.mentions {
			t.Errorf("%s: the strategy is restored: %t. The task ends with %s: %s", name, restores, end.Kind, end.Message)
		}
	}
}
