package plan

import (
	"maps"
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
)

func TestEveryStepIsSimulated(t *testing.T) {
	if got, want := slices.Sorted(maps.Keys(simulations)), step.Names(); !slices.Equal(got, want) {
		t.Errorf("got simulations for %v, want one for each of %v", got, want)
	}
}
