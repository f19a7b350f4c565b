package roll_test

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestCrowdedNodeNote(t *testing.T) {
	for _, c := range []struct {
		wanted, neighbours int
		warns              bool
	}{{1, 0, false}, {3, 0, false}, {3, 1, true}, {5, 1, false}, {5, 2, true}} {
		v := view.View{Wanted: c.wanted, Members: []view.Member{{Name: "m-2", Restart: model.Restart{Neighbours: c.neighbours}}}}
		if notes := strings.Join(plan.Notes(v), "\n"); strings.Contains(notes, "m-2 has to leave its node") != c.warns {
			t.Errorf("%+v: got notes %q", c, notes)
		}
	}
}
