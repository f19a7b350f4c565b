package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestElection: while a majority answers and none of it knows a leader, it may elect one at any moment. That is no lost quorum, until it has lasted
// longer than an election can.
func TestElection(t *testing.T) {
	leaderless := func(since time.Duration) func(*model.Member) {
		return func(m *model.Member) {
			notServing("NoLeader")(m)
			m.Ready.Value.Since = now.Add(-since)
		}
	}
	waits := func(l *model.Live) { l.Serves, l.ServeErr = false, "no answer in time" } // It still knows the leader.
	long := func(p *model.Pod) { p.Ready, p.ReadySince = "False", now.Add(-time.Hour) }
	for name, s := range map[string]situation{
		"all answer": {
			cluster: asked(3, at(0, cutOff), at(1, cutOff), at(2, cutOff)),
			verdict: verdict.Unknown, reason: finding.NoLeaderKnown, quorum: "Unknown 0/3 2", health: "UUU", codes: "NoLeaderKnown MemberNotServing MemberNotServing MemberNotServing DruidDisagrees",
		},
		"the leader was lost": {
			cluster: asked(3, at(0, silent(true)), at(1, cutOff), at(2, cutOff)),
			verdict: verdict.Unknown, reason: finding.NoLeaderKnown, quorum: "Unknown 0/3 2", health: "UUU", codes: "NoLeaderKnown MemberNotServing MemberNotServing MemberNotServing DruidDisagrees",
		},
		"the leader was lost a moment ago, and the others have not noticed": {
			cluster: asked(3, at(0, silent(true)), live(1, waits), live(2, waits)),
			verdict: verdict.Unknown, reason: finding.NoLeaderKnown, quorum: "Unknown 0/3 2", health: "UUU", codes: "NoLeaderKnown MemberNotServing MemberNotServing MemberNotServing DruidDisagrees",
		},
		"it lasts": {
			cluster: asked(3, pod(0, long), pod(1, long), at(0, cutOff), at(1, cutOff), at(2, silent(true))),
			verdict: verdict.Unhealthy, reason: finding.QuorumLost, quorum: "Lost 0/3 2", health: "UUU",
			codes: "QuorumLost MemberNotServing MemberNotServing MemberNotServing NoLeaderKnown DruidDisagrees DruidDisagrees",
		},
		"by what they publish": {
			cluster: cluster(3, at(0, leaderless(10*time.Second)), at(1, leaderless(10*time.Second)), at(2, notServing("NotAnswering"))),
			verdict: verdict.Unknown, reason: finding.NoLeaderKnown, quorum: "Unknown 0/3 2", health: "UUU", codes: "NoLeaderKnown MemberNotServing MemberNotServing MemberNotServing",
		},
		"by what they have published for long": {
			cluster: cluster(3, at(0, leaderless(time.Hour)), at(1, leaderless(time.Hour)), at(2, leaderless(time.Hour))),
			verdict: verdict.Unhealthy, reason: finding.QuorumLost, quorum: "Lost 0/3 2", health: "UUU", codes: "QuorumLost MemberNotServing MemberNotServing MemberNotServing NoLeaderKnown",
		},
	} {
		t.Run(name, func(t *testing.T) { s.check(t) })
	}
	r := Judge(asked(3, at(0, cutOff), at(1, cutOff), at(2, cutOff)), Options{Now: now})
	if want := "0 of 3 voters healthy, quorum 2, no leader now"; !strings.HasPrefix(r.Message, want) {
		t.Errorf("message is %q, want %q", r.Message, want)
	}
	if got, want := r.Line(120), "0 of 3 voters healthy, no leader now; "; !strings.HasPrefix(got, want) {
		t.Errorf("line is %q, want %q", got, want)
	}
	if got := r.Findings[0].Message; got != "there is no leader now: 3 of 3 voters respond, and none of them reaches a leader" {
		t.Errorf("finding is %q", got)
	}
}

// TestStartWithoutQuorum: etcd answers nothing after its start until it has reached a quorum. Members that wait for the others so seem to hang.
func TestStartWithoutQuorum(t *testing.T) {
	const hint = "After a start, etcd does not respond until there is a quorum"
	started := func(ago time.Duration) func(*model.Member) {
		return func(m *model.Member) {
			silent(true)(m)
			m.PodState.Value.Ready, m.PodState.Value.ContainersReady = "False", "False"
			m.PodState.Value.Etcd = model.Container{Name: "etcd", State: "Running", Since: now.Add(-ago)}
		}
	}
	for _, test := range []struct {
		name    string
		cluster model.Cluster
		quorum  tally.QuorumState
		hint    bool
	}{
		{"all have just started", asked(3, at(0, started(5*time.Second)), at(1, started(5*time.Second)), at(2, started(5*time.Second))), tally.QuorumIsUnknown, true},
		{"they started long ago, and the third is gone", asked(3, at(0, silent(false)), at(1, started(time.Hour)), at(2, started(time.Hour))), tally.QuorumIsLost, true},
		{"the others serve", asked(3, at(2, started(time.Hour))), tally.QuorumHeld, false},
	} {
		r := Judge(test.cluster, Options{Now: now})
		check(t, test.name, r.Quorum.State, test.quorum)
		check(t, test.name+": the message explains it", strings.Contains(r.Members[2].Message, hint), test.hint)
	}
}
