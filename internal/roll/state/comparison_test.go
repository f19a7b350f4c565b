package state

import (
	"reflect"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

func TestComparisonPolicy(t *testing.T) {
	const rejoins, afterCatchUp = RestartsPods | ReplacesData, ". Once during the work, if a restarted member may have received the leader's database"
	unchanged, overwritten := func(*view.View) {}, []string{"main-0"}
	for name, c := range map[string]struct {
		effects Effects
		change  func(*view.View)
		want    ComparisonPolicy
	}{
		"a small database": {
			RestartsPods, func(v *view.View) { v.LargestDB = safety.LargeDatabase },
			ComparisonPolicy{ComparesFirst: true, MaxAge: 10 * time.Minute},
		},
		"the user's request": {
			RestartsPods, func(v *view.View) { v.Task.CompareFirst = true },
			ComparisonPolicy{ComparesFirst: true, MaxAge: 10 * time.Minute, Description: "before the work, since --compare-first is set"},
		},
		"a sign of a difference": {
			RestartsPods, func(v *view.View) { v.SignOfDifference = "an alarm is set" },
			ComparisonPolicy{ComparesFirst: true, CountsForAll: true, PossiblyOverwritten: overwritten, Description: "once before the work, since an alarm is set"},
		},
		"a rejoin": {
			rejoins, unchanged,
			ComparisonPolicy{ComparesFirst: true, CountsForAll: true, Description: "once before the work, since a member that serves gives up its data"},
		},
		"the repair of a member that is down": {
			rejoins | RepairsMember, func(v *view.View) { v.Members[0].Serves = false },
			ComparisonPolicy{Description: "not before the work, since the member is down and the database is large"},
		},
		"a restart": {
			RestartsPods, unchanged,
			ComparisonPolicy{PossiblyOverwritten: overwritten, Description: "not before the work, since the database is large" + afterCatchUp},
		},
		"a restart after the comparison": {
			RestartsPods, func(v *view.View) { v.Task.Image.Compared = true },
			ComparisonPolicy{HasCompared: true, Description: "not before the work, since the database is large" + afterCatchUp},
		},
		"a defragmentation": {Defragments, unchanged, ComparisonPolicy{Description: "not before the work, since the database is large"}},
	} {
		v := view.View{LargestDB: safety.LargeDatabase + 1, Members: []view.Member{{Name: "main-0", Task: true, Serves: true, Record: view.Record{MayHaveLeaderData: true}}}}
		c.change(&v)
		if got := ForEffects(&v, c.effects).Comparison; !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
