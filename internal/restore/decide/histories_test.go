package decide

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The survivor has index 100 in term 7, and an archive is far ahead.
func TestChoiceOfHistory(t *testing.T) {
	for name, c := range map[string]struct {
		isOtherHistory, isNamed bool
		published, firstEntry   int64
		mustChoose              bool
	}{
		"another history":                        {isOtherHistory: true},
		"a published revision of either history": {isOtherHistory: true, published: 500, mustChoose: true},
		"the same, with a named member":          {isOtherHistory: true, published: 500, isNamed: true},
		"an unknown history":                     {firstEntry: 800, mustChoose: true},
		"an unknown history, and a named member": {firstEntry: 800, isNamed: true},
		"a WAL that continues the named member":  {firstEntry: 50, isNamed: true, mustChoose: true},
	} {
		w, survivor, archived := oneSurvivor(), sound("main-2", 7, 100), sound("main-1", 7, 1000)
		archived.Terms = []v1alpha1.RestoreTerm{{Term: 7, First: c.firstEntry, Last: 1000}}
		if c.isOtherHistory {
			survivor.Origin, archived.Origin = "a", "b"
		}
		if c.isNamed {
			w.Request.Member = survivor.Member
		}
		w.Data, w.Archives, w.Published = []v1alpha1.RestoreData{survivor}, []v1alpha1.RestoreArchive{{Name: "pv", Data: archived}}, c.published
		all := loss.Find(&w.View)
		if got := slices.ContainsFunc(all, func(o loss.Omission) bool { return o.IsChoice }); got != c.mustChoose || loss.CountLostWrites(all) > 0 {
			t.Errorf("%s: got the omissions %+v", name, all)
		}
	}
}
