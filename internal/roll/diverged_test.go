package roll_test

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestMemberAheadKeepsItsData(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true), Method: v1alpha1.RollByRejoin}})
	for i, revision := range []int64{9, 1_000_000_018, 9} {
		m := &o.c.Members[i]
		m.Revision, m.RaftAppliedIndex = model.Known(revision, model.SourceLive, now), model.Known(int64(87), model.SourceLive, now)
	}
	if got := printPlan(builder.NewView(o.c, o.w, o.t, now)); !strings.Contains(got, "main-1 has revisions that other members lack") {
		t.Errorf("want a refusal, got\n%s", got)
	}
}
