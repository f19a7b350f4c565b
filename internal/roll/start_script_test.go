package roll_test

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestProvisionalEtcd: a member is not stopped while the quorum depends on an etcd that its script may still stop.
func TestProvisionalEtcd(t *testing.T) {
	for name, c := range map[string]struct {
		members     string
		provisional []int
		left        time.Duration
		want        string
	}{
		"one of three":         {"3", []int{0}, time.Second, v1alpha1.TaskReasonSettling},
		"the time has passed":  {"3", []int{0}, 0, "EvictPod"},
		"the member that goes": {"3", []int{1}, time.Second, "EvictPod"},
		"one of five":          {"5", []int{0}, time.Second, "EvictPod"},
		"two of five":          {"5", []int{0, 4}, time.Second, v1alpha1.TaskReasonSettling},
	} {
		v := mustShape(t, "task rollPods begun\nmembers "+c.members+"\nmember main-1 begun")
		for _, i := range c.provisional {
			v.Members[i].ProvisionalFor, v.Members[i].ProvisionalUntil = time.Minute, now.Add(c.left)
		}
		if d := engine.Decide(v); d.Reason != c.want {
			t.Errorf("%s: got %s (%s), want %s", name, d.Reason, d.Message, c.want)
		}
	}
}

func TestPlanWaitsForProvisionalEtcd(t *testing.T) {
	const provisional = 10 * time.Minute
	duration := func(provisionalFor time.Duration) (total time.Duration) {
		v := mustShape(t, "task rollPods")
		for i := range v.Members {
			v.Members[i].ProvisionalFor = provisionalFor
		}
		steps, end := plan.Simulate(v)
		if end.Kind != decision.KindDone {
			t.Fatalf("the plan ends with %s: %s", end.Reason, end.Message)
		}
		for _, s := range steps {
			total += s.Takes
		}
		return total
	}
	// No member follows the last one, and the soak counts towards each of the two waits.
	if got, want := duration(provisional)-duration(0), 2*(provisional-soak); got != want {
		t.Errorf("the scripts add %s to the plan, want %s", got, want)
	}
}

func TestProvisionalTimeBeginsWithContainer(t *testing.T) {
	for name, c := range map[string]struct {
		podAfterSet time.Duration
		restarts    int
		want        time.Duration
	}{
		"a later pod":                   {time.Minute, 0, model.LongProvisionalStart},
		"a pod from before the set":     {-time.Minute, 0, model.LongProvisionalStart},
		"the cluster's first start":     {time.Second, 0, model.ShortProvisionalStart},
		"a restart in the original pod": {time.Second, 1, model.LongProvisionalStart},
	} {
		o := observe(v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}})
		created, m := now.Add(-time.Hour), &o.c.Members[1]
		o.w.Provisional = map[string]time.Duration{m.Pod: model.LongProvisionalStart}
		o.c.Set.Value.Created, m.Claim.Value.Created, m.PodState.Value.Created = created, created, created.Add(c.podAfterSet)
		m.PodState.Value.Etcd.Since, m.PodState.Value.Etcd.Restarts = now, c.restarts
		if got := builder.NewView(o.c, o.w, o.t, now).Members[1].ProvisionalUntil.Sub(now); got != c.want {
			t.Errorf("%s: etcd may be provisional for %s, want %s", name, got, c.want)
		}
	}
}

// TestLearnerOnLoopback: a learner that does not respond is promoted only if a script may hide the learner, and the quorum will not need its vote.
func TestLearnerOnLoopback(t *testing.T) {
	for name, c := range map[string]struct {
		change func(v *view.View, m *view.Member)
		want   bool
	}{
		"the script runs":       {func(*view.View, *view.Member) {}, true},
		"there is no script":    {func(_ *view.View, m *view.Member) { m.ProvisionalFor = 0 }, false},
		"the script has exited": {func(_ *view.View, m *view.Member) { m.Pod.Class = view.PodDead }, false},
		"no query was sent":     {func(_ *view.View, m *view.Member) { m.Unknown = true }, false},
		"the quorum would grow": {func(v *view.View, _ *view.Member) { v.Membership.Voters = 3 }, false},
	} {
		v := mustShape(t, "task replace begun join=Task\nmember main-1 begun stopped")
		m := &v.Members[1]
		m.Pod = view.Pod{Exists: true, UID: "new", Class: view.PodAlive, Owned: true, Current: true}
		m.Copy.Pod, m.Copy.Guarded, m.Copy.Copier = model.HeldPod{UID: "new"}, false, model.Copier{}
		m.Record.Released, m.Record.Discarded, m.Join.Committed, m.Join.Added, m.Join.Learner = true, true, true, true, m.ID
		m.Listed, m.Answers, m.Votes, m.Serves, m.ProvisionalFor = view.Learner, false, false, false, time.Minute
		v.Membership.Voters, v.Membership.Learners = 2, 1
		c.change(&v, m)
		if d := engine.Decide(v); (d.Step.Name == step.PromoteLearner) != c.want {
			t.Errorf("%s: got %s (%s), want a promotion: %t", name, d.Reason, d.Message, c.want)
		}
	}
}
