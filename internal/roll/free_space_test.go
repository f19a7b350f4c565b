package roll_test

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestCompactsWhatAllHave(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}})
	v := builder.NewView(o.c, o.w, o.t, now)
	v.Task.Compact, v.Revision = new(time.Duration(0)), 45
	for i, revision := range []int64{45, 44, 45} {
		m := &v.Members[i]
		m.Revision, m.DB, m.DBInUse, m.Free = revision, 2<<20, 1<<20, 1<<30
	}
	if got := printPlan(v); !strings.Contains(got, "compact all members to revision 44") {
		t.Errorf("want a compaction to the lowest revision, got\n%s", got)
	}
}
