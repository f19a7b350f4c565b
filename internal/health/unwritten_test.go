package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestAdviceOnMembersWithoutWrites checks that a member at revision 1 is not the source of a restore, and that doctor accepts no loss.
func TestAdviceOnMembersWithoutWrites(t *testing.T) {
	for name, tc := range map[string]struct {
		older, younger, unapplied int64
		isSource                  bool
	}{
		"both sides have writes":             {older: 20, younger: 5, isSource: true},
		"the younger members have none":      {older: 20, younger: 1, isSource: true},
		"they have not applied every entry":  {older: 20, younger: 1, unapplied: 1, isSource: true},
		"the older member has never had one": {older: 1, younger: 5},
	} {
		c := asked(3)
		for i, revision := range []int64{tc.older, tc.younger, tc.younger} {
			m := &c.Members[i]
			m.Revision = model.Known(revision, model.SourceLive, now)
			m.RaftIndex.Value, m.RaftAppliedIndex.Value = 30+tc.unapplied, 30
		}
		next := advisorFor(c, Options{Now: now}).OriginalData.KeepDataOf(c.Members[0], []string{c.Members[1].Name, c.Members[2].Name}).String()
		if strings.Contains(next, "etcdmember restore") != tc.isSource || strings.Contains(next, "--allow-data-loss") {
			t.Errorf("%s: %s", name, next)
		}
	}
}
