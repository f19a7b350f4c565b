package request

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func newMember(name string) *v1alpha1.EtcdMember {
	cluster, ordinal, _ := strings.Cut(name, "-")
	return &v1alpha1.EtcdMember{
		Namespace: "etcd", Name: name, Labels: map[string]string{"ordinal": ordinal},
		Spec: v1alpha1.EtcdMemberSpec{ClusterRef: v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: cluster}},
	}
}

// withAction returns a member with an action. An empty state means that nothing has responded.
func withAction(name string, typ v1alpha1.MemberActionType, state v1alpha1.Outcome) *v1alpha1.EtcdMember {
	m := newMember(name)
	m.Spec.Action = &v1alpha1.MemberAction{ID: "a", Type: typ}
	if state != "" {
		m.Status.Action = &v1alpha1.MemberActionStatus{ID: "a", Type: typ, State: state}
	}
	return m
}

func TestSelect(t *testing.T) {
	all := []*v1alpha1.EtcdMember{newMember("main-10"), newMember("main-2"), newMember("main-0"), newMember("events-0")}
	for _, c := range []struct{ args, selector, want string }{
		{"main", "", "[main-0 main-2 main-10]"},
		{"main-2 main-2", "", "[main-2]"},
		{"main main-2", "", "[main-2]"},
		{"main-0 events-0", "", "[events-0][main-0]"},
		{"", "ordinal=0", "[events-0][main-0]"},
		{"main", "ordinal=0", "[main-0]"},
		{"main events-0", "", "events-0 is a member of sts/events, not of sts/main"},
		{"main-0 mian-1", "", "no EtcdMember in namespace etcd has the name mian-1"},
		{"main", "ordinal=7", "no selected EtcdMember in namespace etcd has labels ordinal=7"},
	} {
		s := Selection{}
		s.Selector, _ = labels.Parse(c.selector)
		for name := range strings.FieldsSeq(c.args) {
			s.Names = append(s.Names, Name{Name: name})
		}
		targets, err := Select("etcd", all, s)
		got := ""
		for _, target := range targets {
			got += fmt.Sprint(Names(target.Members))
		}
		if (err == nil && got != c.want) || (err != nil && !strings.HasPrefix(err.Error(), c.want)) {
			t.Errorf("%q with -l %q: got %s (%v), want %s", c.args, c.selector, got, err, c.want)
		}
	}
}

func TestCheckReplaceable(t *testing.T) {
	for _, c := range []struct {
		typ                  v1alpha1.MemberActionType
		state                v1alpha1.Outcome
		overwrite, isRefused bool
	}{
		{v1alpha1.MemberActionVerify, v1alpha1.OutcomeSucceeded, false, false},
		{v1alpha1.MemberActionVerify, "", true, true},
		{v1alpha1.MemberActionHold, v1alpha1.OutcomeFailed, false, false},
		{v1alpha1.MemberActionHold, v1alpha1.OutcomeSucceeded, false, true},
		{v1alpha1.MemberActionHold, v1alpha1.OutcomeSucceeded, true, false},
		{v1alpha1.MemberActionHold, v1alpha1.OutcomeInProgress, true, true},
	} {
		target := Target{Members: []*v1alpha1.EtcdMember{newMember("main-0"), withAction("main-1", c.typ, c.state)}}
		if err := CheckReplaceable(target, c.overwrite); failure.IsRefused(err) != c.isRefused {
			t.Errorf("%+v: got %v", c, err)
		}
	}
}

func TestCheckHold(t *testing.T) {
	for name, c := range map[string]struct {
		change    func(*Target, *health.Report)
		isRefused bool
	}{
		"one of three": {func(*Target, *health.Report) {}, false},
		"two of three": {func(t *Target, _ *health.Report) { t.Members, t.Others = append(t.Members, t.Others[0]), t.Others[1:] }, true},
		"another member is not known to be healthy": {func(_ *Target, r *health.Report) { r.Members[1].Health = "Unknown" }, true},
		"the member itself is down":                 {func(_ *Target, r *health.Report) { r.Members[0].Health = "Unhealthy" }, false},
		"another Hold has no answer yet":            {func(t *Target, _ *health.Report) { t.Others[0] = withAction("main-1", v1alpha1.MemberActionHold, "") }, true},
		"a task is unfinished":                      {func(_ *Target, r *health.Report) { r.MemberTasks = []model.MemberTask{{Name: "roll"}} }, true},
		"nothing is known":                          {func(_ *Target, r *health.Report) { *r = health.Report{} }, true},
		"the quorum is already lost":                {func(_ *Target, r *health.Report) { r.Members, r.Quorum.State = nil, tally.QuorumIsLost }, false},
	} {
		target := Target{Members: []*v1alpha1.EtcdMember{newMember("main-0")}, Others: []*v1alpha1.EtcdMember{newMember("main-1"), newMember("main-2")}}
		report := health.Report{Quorum: tally.Quorum{Voters: 3, Needed: 2}}
		for i := range 3 {
			report.Members = append(report.Members, health.MemberReport{Name: fmt.Sprint("main-", i), Health: tally.Healthy})
		}
		c.change(&target, &report)
		if err := CheckHold(target, report); failure.IsRefused(err) != c.isRefused {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestStatusOf(t *testing.T) {
	removed := func(typ v1alpha1.MemberActionType) *v1alpha1.EtcdMember {
		m := withAction("main-0", typ, v1alpha1.OutcomeInProgress)
		m.Spec.Action = nil
		return m
	}
	earlier := withAction("main-0", v1alpha1.MemberActionVerify, v1alpha1.OutcomeSucceeded)
	earlier.Status.Action.ID = "earlier"
	for name, c := range map[string]struct {
		typ     v1alpha1.MemberActionType
		current *v1alpha1.EtcdMember
		want    v1alpha1.Outcome
	}{
		"the result of an earlier action": {v1alpha1.MemberActionVerify, earlier, ""},
		"a deleted EtcdMember":            {v1alpha1.MemberActionVerify, nil, v1alpha1.OutcomeFailed},
		"a removed Hold":                  {v1alpha1.MemberActionHold, removed(v1alpha1.MemberActionHold), v1alpha1.OutcomeFailed},
		"a task that continues":           {v1alpha1.MemberActionRollVolume, removed(v1alpha1.MemberActionRollVolume), v1alpha1.OutcomeInProgress},
	} {
		var got v1alpha1.Outcome
		if s := StatusOf(withAction("main-0", c.typ, ""), c.current); s != nil {
			got = s.State
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestRefusalNamesOnlyExistingTasks(t *testing.T) {
	m := withAction("main-0", v1alpha1.MemberActionArchive, v1alpha1.OutcomeInProgress)
	s := m.Status.Action
	s.Reason, s.Task, s.Message = "Queued", "future", "The action waits until task running has ended."
	if got := fmt.Sprint(CheckReplaceable(Target{Members: []*v1alpha1.EtcdMember{m}}, false)); strings.Contains(got, "future") || !strings.Contains(got, "task running") {
		t.Errorf("while the action is queued: %s", got)
	}
	s.Reason = "Begun"
	if got := fmt.Sprint(CheckReplaceable(Target{Members: []*v1alpha1.EtcdMember{m}}, false)); !strings.Contains(got, "rollout status task/future") {
		t.Errorf("when the task exists: %s", got)
	}
}
