package health

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestUnstarted: a voter that has never started counts for the quorum and keeps nobody from joining. A learner does the opposite.
func TestUnstarted(t *testing.T) {
	for _, test := range []struct {
		learner bool
		effect  string
		blocks  bool
		quorum  string
	}{
		{false, "counts for the quorum like a member that is down", false, "Held 1/2 2"},
		{true, "no other learner can be added until this learner is promoted", true, "Held 1/1 1"},
	} {
		r := Judge(asked(3, at(1, silent(true)), at(2, silent(true)), lists(func(l []model.Listed) []model.Listed {
			l[1].Name, l[1].ID, l[1].Learner = "", "ff", test.learner
			return l[:2]
		})), Options{Now: now})
		i := slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Code == finding.MemberUnstarted })
		if i < 0 || r.Findings[i].Subject != "etcd-main-1" || !strings.Contains(r.Findings[i].Message, test.effect) {
			t.Errorf("learner %t: findings are %+v", test.learner, r.Findings)
		}
		blocks := slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Code == finding.LearnerBlocks && f.Subject == "etcd-main-2" })
		check(t, "a member can't join", blocks, test.blocks)
		check(t, "quorum", fmt.Sprintf("%s %d/%d %d", r.Quorum.State, r.Quorum.Healthy, r.Quorum.Voters, r.Quorum.Needed), test.quorum)
	}
}

// Only the list of a serving member proves that another member was removed.
func TestUnlistedWithoutQuorum(t *testing.T) {
	c := asked(3, all(cutOff), live(2, func(l *model.Live) { l.List = nil }), lists(func(l []model.Listed) []model.Listed { return l[:2] }))
	next := findingOf(c, finding.NotInMembership).Advice
	check(t, next, strings.HasPrefix(next, "keep the member's data"), true)
}

// etcd-druid's sidecar never brings back a voter whose entry has no name. It does start a learner that it has added.
func TestUnnamedVoterOfDruidIsReplaced(t *testing.T) {
	for _, isLearner := range []bool{false, true} {
		c := asked(3, at(2, silent(true)), pod(2, unready(time.Hour)), lists(func(l []model.Listed) []model.Listed {
			l[2].Name, l[2].Learner = "", isLearner
			return l
		}))
		first := Judge(c, Options{Now: now}).Findings[0]
		if strings.Contains(first.Advice, "replace etcd/etcd-main etcd-main-2") == isLearner {
			t.Errorf("learner %t: %s", isLearner, describeAll(c))
		}
	}
}
