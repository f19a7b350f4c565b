package main

import (
	"cmp"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// directoryGroups has the group of the tests that declare none. In all other directories, that group is Unit.
var directoryGroups = map[string]tier.Group{
	"test/e2e/cluster": tier.Lab,
	"test/e2e/process": tier.Local,
	"test/e2e/server":  tier.Local,
	"test/embed":       tier.Local,
	"test/lab":         tier.Lab,
}

// test is a function that 'go test' runs.
type test struct {
	dir, name string
	// declared has the arguments of tier.In.
	declared []tier.Group
	// needsSoakTag is set if the test's file is compiled only with the build tag soak.
	needsSoakTag bool
	// varies is set if the test's package uses other seeds or larger bounds in the soak.
	varies bool
}

// groups returns the groups that run the test. There is always at least one.
func (t test) groups() []tier.Group {
	groups := slices.Clone(t.declared)
	if len(groups) == 0 && !t.needsSoakTag {
		groups = append(groups, cmp.Or(directoryGroups[t.dir], tier.Unit))
	}
	if slices.Contains(groups, tier.AnyCluster) {
		groups = append(groups, tier.Lab)
	}
	switch {
	case slices.ContainsFunc(groups, tier.Group.IsSoak):
	case !slices.Contains(groups, tier.Unit):
		// The soak repeats every end-to-end test, because many try more cases there.
		groups = append(groups, tier.SoakRest)
	case t.varies:
		groups = append(groups, tier.SoakSeeds)
	}
	return groups
}
