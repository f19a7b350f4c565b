package agent

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestEnter: after any history, each stage that a supervisor enters is a legal last transition, and is recorded once.
func TestEnter(t *testing.T) {
	entered := []struct {
		to      stage
		reasons []string
	}{
		{lifecycle.New, []string{v1alpha1.ReasonClusterScaledUp, v1alpha1.ReasonNewSingleNodeClusterCreated, v1alpha1.ReasonHeld, v1alpha1.ReasonNoPermit, v1alpha1.ReasonVolumeMismatch,
			v1alpha1.ReasonDBValidationFailed, v1alpha1.ReasonDBCorruptionDetected}},
		{lifecycle.Sanity, []string{v1alpha1.ReasonDetectedPreviousCleanExit}},
		{lifecycle.Full, []string{v1alpha1.ReasonDetectedPreviousUncleanExit}},
		{lifecycle.Pending, []string{v1alpha1.ReasonWaitingToJoinAsLearner}},
	}
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	histories := []history{nil}
	for _, s := range lifecycle.Stages {
		histories = append(histories, history(nil).Advance(s, at))
	}
	for _, h := range histories {
		for _, e := range entered {
			for _, reason := range e.reasons {
				if reason == v1alpha1.ReasonClusterScaledUp || reason == v1alpha1.ReasonNewSingleNodeClusterCreated {
					if h.Last() != lifecycle.Unknown {
						continue // Only the first transition of a history has this reason.
					}
				}
				name := fmt.Sprintf("from %s to %s for %s", h.Last(), e.to, reason)
				got := h.Enter(e.to, reason, "why", at.Add(time.Second))
				last := got[len(got)-1]
				if err := lifecycle.Check(got); err != nil || lifecycle.StageOf(last) != e.to || last.Reason != reason || last.Message != "why" {
					t.Errorf("%s: %v, %v", name, got, err)
				}
				if again := got.Enter(e.to, reason, "another why", at.Add(2*time.Second)); len(again) != len(got) {
					t.Errorf("%s: entered again it is %v", name, again)
				}
				for _, next := range []stage{lifecycle.Follower, lifecycle.Learner, lifecycle.Leader} {
					if err := lifecycle.Check(got.Advance(next, at.Add(3*time.Second))); err != nil {
						t.Errorf("%s, then %s: %v", name, next, err)
					}
				}
			}
		}
	}
}

// TestEnterFirst: every life begins as New, but for a member that has data when it is first seen.
func TestEnterFirst(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	for _, test := range []struct {
		to     stage
		reason string
		want   []string
	}{
		{lifecycle.Pending, v1alpha1.ReasonWaitingToJoinAsLearner, []string{"ClusterScaledUp", "WaitingToJoinAsLearner"}},
		{lifecycle.New, v1alpha1.ReasonNoPermit, []string{"ClusterScaledUp", "NoPermit"}},
		{lifecycle.New, v1alpha1.ReasonNewSingleNodeClusterCreated, []string{"NewSingleNodeClusterCreated"}},
		{lifecycle.Full, v1alpha1.ReasonDetectedPreviousUncleanExit, []string{"DetectedPreviousUncleanExit"}},
	} {
		var got []string
		for _, tr := range history(nil).Enter(test.to, test.reason, "", at) {
			got = append(got, tr.Reason)
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s for %s: got %v, want %v", test.to, test.reason, got, test.want)
		}
	}
}

// runningCore is the core of an agent that runs etcd and has not started it yet.
func runningCore(at time.Time) *core {
	c := &core{version: "v1"}
	c.setDown("etcd has not been started yet", at)
	return c
}

func edm(change func(*v1alpha1.EtcdMember)) *v1alpha1.EtcdMember {
	m := &v1alpha1.EtcdMember{Name: "main-0", Namespace: "ns", UID: "u", ResourceVersion: "1", Generation: 1}
	if change != nil {
		change(m)
	}
	return m
}

func ready(s *v1alpha1.EtcdMemberStatus) string {
	for _, c := range s.Conditions {
		if c.Type == v1alpha1.ConditionReady {
			return string(c.Status) + "/" + c.Reason
		}
	}
	return ""
}

// TestDownAndUp: what a look finds counts only while etcd is meant to run, and a start has its time.
func TestDownAndUp(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	c := runningCore(at)
	c.setObject(edm(nil), at)
	want := func(what, wanted string) {
		t.Helper()
		draft, ok := c.draft(at)
		if !ok {
			t.Fatalf("%s: there is nothing to publish", what)
		}
		if got := ready(&draft.Status); got != wanted {
			t.Errorf("%s: Ready is %s, want %s", what, got, wanted)
		}
	}
	want("before etcd is started", "False/NotStarted")
	look := func(after time.Duration, answered bool) {
		at = at.Add(after)
		o := &observation{at: at, statusErr: errTimeout}
		if answered {
			o = answers(at, lifecycle.Follower)
		}
		c.observe(o)
	}
	look(time.Second, true)
	want("an answer of an etcd that should not run", "False/NotStarted")
	c.enter(lifecycle.Full, v1alpha1.ReasonDetectedPreviousUncleanExit, "", at)
	c.setStarted(ownID, at)
	look(2*time.Second, false)
	look(2*time.Second, false)
	look(2*time.Second, false)
	want("an etcd that is starting", "False/NotStarted")
	if c.hasRespondedSinceStart() {
		t.Error("it has answered")
	}
	look(time.Second, true)
	want("an etcd that has answered", "True/Serving")
	if ok, _ := c.isServing(); !ok || !c.hasRespondedSinceStart() {
		t.Error("it does not serve")
	}
	look(2*time.Second, false)
	look(2*time.Second, false)
	want("an etcd that does not answer any more", "False/NotAnswering")
	look(time.Second, true)
	identityError := answers(at.Add(time.Second), lifecycle.Leader)
	identityError.status.MemberID, identityError.status.Leader = 0xee, 0xee
	c.observe(identityError)
	c.observe(identityError)
	want("another etcd at its port", "False/NotAnswering")
	if s := c.facts(); s.ID != "a1" || s.SubState != v1alpha1.SubStateFollower {
		t.Errorf("what another etcd says is taken for its own: %+v", s)
	}
	c.setDown("held", at)
	look(time.Second, true)
	want("held", "False/NotStarted")
	if ok, why := c.isServing(); ok || why != "NotStarted: held" {
		t.Errorf("it serves, or not: %s", why)
	}
	c.setStarted(ownID, at)
	at = at.Add(startGrace)
	look(0, false)
	look(time.Second, false)
	want("an etcd that never comes up", "False/NotAnswering")
	if err := lifecycle.Check(c.transitions()); err != nil {
		t.Error(err)
	}
}

// TestTakeOver: an agent keeps what an earlier one has published, except the stage, which it has changed itself.
func TestTakeOver(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	published := edm(func(m *v1alpha1.EtcdMember) {
		m.Spec.Action = &v1alpha1.MemberAction{ID: "a", Type: v1alpha1.MemberActionVerify}
		m.Status = v1alpha1.EtcdMemberStatus{ID: "a1", ClusterID: "c1", State: v1alpha1.StateStarted, SubState: v1alpha1.SubStateFollower, BootstrapPermitUsed: "p",
			PublishedBy: &v1alpha1.Publisher{Type: v1alpha1.PublisherAgent}, PublishedAt: new(v1alpha1.NewMicroTime(at.Add(-time.Minute))),
			Action:           &v1alpha1.MemberActionStatus{ID: "a", Type: v1alpha1.MemberActionVerify, State: v1alpha1.OutcomeInProgress},
			VolumeMismatches: []v1alpha1.VolumeMismatch{{VolumeID: "x"}},
			Transitions:      history(nil).Advance(lifecycle.Follower, at.Add(-time.Hour))}
	})
	c := runningCore(at)
	c.resumeRecord(&volumerecord.Record{
		Transitions: history(nil).Advance(lifecycle.Follower, at.Add(-time.Hour)).Advance(lifecycle.Leader, at.Add(-time.Second)),
		Action:      &v1alpha1.MemberActionStatus{ID: "a", Type: v1alpha1.MemberActionVerify, State: v1alpha1.OutcomeSucceeded},
	})
	c.enter(lifecycle.Full, v1alpha1.ReasonDetectedPreviousUncleanExit, "", at)
	c.setObject(published, at)
	draft, ok := c.draft(at)
	if !ok {
		t.Fatal("there is nothing to publish")
	}
	s := draft.Status
	if s.ID != "a1" || s.BootstrapPermitUsed != "p" || len(s.VolumeMismatches) != 1 {
		t.Errorf("what was published is gone: %+v", s)
	}
	if s.State != v1alpha1.StateInitializing || s.SubState != v1alpha1.SubStateDBValidationFull {
		t.Errorf("it is %s/%s", s.State, s.SubState)
	}
	var got []stage
	for _, tr := range s.Transitions {
		got = append(got, lifecycle.StageOf(tr))
	}
	if !slices.Equal(got, []stage{lifecycle.Follower, lifecycle.Leader, lifecycle.Full}) {
		t.Errorf("transitions are %v: the unpublished one of the volume is lost, or one is there twice", got)
	}
	if s.Action == nil || s.Action.State != v1alpha1.OutcomeSucceeded {
		t.Errorf("the answer that the volume remembers is lost: %+v", s.Action)
	}
	if why := significantChange(&s, &published.Status); why == "" {
		t.Error("there is nothing significant in it")
	}
}

// TestUnpublishedAnswer: an action's result that could not be published is published later, even if the action is no longer requested.
func TestUnpublishedAnswer(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	c := runningCore(at)
	c.resumeRecord(&volumerecord.Record{Action: &v1alpha1.MemberActionStatus{ID: "a", State: v1alpha1.OutcomeSucceeded}})
	c.setObject(edm(func(m *v1alpha1.EtcdMember) {
		m.Status = v1alpha1.EtcdMemberStatus{PublishedBy: &v1alpha1.Publisher{Type: v1alpha1.PublisherAgent},
			Action: &v1alpha1.MemberActionStatus{ID: "a", State: v1alpha1.OutcomeInProgress}}
	}), at)
	if got := c.facts().Action; got == nil || got.State != v1alpha1.OutcomeSucceeded {
		t.Errorf("the next status has %+v", got)
	}
}

// TestOlderRecord: a volume that was away remembers less than what is published. Nothing has happened only because it is back.
func TestOlderRecord(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	remembered := history(nil).Advance(lifecycle.Follower, at.Add(-time.Hour))
	published := remembered.Enter(lifecycle.New, v1alpha1.ReasonVolumeMismatch, "", at.Add(-time.Minute))
	c := runningCore(at)
	c.resumeRecord(&volumerecord.Record{Transitions: remembered})
	c.setObject(edm(func(m *v1alpha1.EtcdMember) {
		m.Status = v1alpha1.EtcdMemberStatus{State: v1alpha1.StateNew, Transitions: published, PublishedBy: &v1alpha1.Publisher{Type: v1alpha1.PublisherAgent}}
	}), at)
	if got := c.transitions(); !sameTransitions(got, published) {
		t.Errorf("transitions are %v: want what is published, %v", got, published)
	}
	c.enter(lifecycle.Full, v1alpha1.ReasonDetectedPreviousUncleanExit, "", at)
	draft, ok := c.draft(at)
	if s := draft.Status; !ok || len(s.Transitions) != 3 || s.SubState != v1alpha1.SubStateDBValidationFull {
		t.Errorf("it is %+v", s)
	}
}

// TestNeverBegunAnew: a life that others know of did not begin with what an agent said while it could not ask.
func TestNeverBegunAnew(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	own := history(nil).Enter(lifecycle.New, v1alpha1.ReasonNoPermit, "", at).Enter(lifecycle.Pending, v1alpha1.ReasonWaitingToJoinAsLearner, "", at.Add(time.Second))
	got := own.Resume(history(nil).Advance(lifecycle.Follower, at.Add(-time.Hour)))
	var reasons []string
	for _, tr := range got {
		reasons = append(reasons, tr.Reason)
	}
	if !slices.Equal(reasons, []string{"MemberObserved", "NoPermit", "WaitingToJoinAsLearner"}) || lifecycle.Check(got) != nil {
		t.Errorf("got %v, %v", reasons, lifecycle.Check(got))
	}
}

// TestUsedPermitStaysUsed: also where an observer has published meanwhile, whose facts an agent does not take over.
func TestUsedPermitStaysUsed(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	for _, by := range []*v1alpha1.Publisher{nil, {Type: v1alpha1.PublisherObserver}, {Type: v1alpha1.PublisherAgent}} {
		c := runningCore(at)
		c.setObject(edm(func(m *v1alpha1.EtcdMember) {
			m.Status = v1alpha1.EtcdMemberStatus{BootstrapPermitUsed: "p", PublishedBy: by}
		}), at)
		if draft, ok := c.draft(at); !ok || draft.Status.BootstrapPermitUsed != "p" {
			t.Errorf("published by %+v: the next status has %+v", by, draft)
		}
	}
}
