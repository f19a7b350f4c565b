package health

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestLine: the less room there is, the fewer details a line has. What remains is whole.
func TestLine(t *testing.T) {
	pending := pod(1, func(p *model.Pod) {
		unready(time.Hour)(p)
		p.Phase, p.Reason, p.Message, p.Etcd.State = "Pending", "Unschedulable", "0/3 nodes are available", "Waiting"
	})
	for name, tc := range map[string]struct {
		cluster model.Cluster
		// want are the lines for more and more room.
		want []string
	}{
		"healthy":                            {druid(3), []string{"3 of 3 ready", "3 of 3 ready, leader etcd-main-0", "3 of 3 voters ready, leader etcd-main-0"}},
		"healthy, and proven by the members": {cluster(3), []string{"3 of 3 healthy", "3 of 3 healthy, leader main-0", "3 of 3 voters healthy, leader main-0"}},
		"full, which stops the writes of all": {cluster(1, at(0, alarmed)), []string{
			"1 of 1 respond, refuses writes; AlarmRaised", "refuses writes; main-0: raises alarm NOSPACE",
			"1 of 1 respond, refuses writes; main-0: raises alarm NOSPACE",
			"1 of 1 respond, but the cluster refuses writes; main-0: raises alarm NOSPACE",
		}},
		"corrupt": {cluster(1, at(0, func(m *model.Member) { m.Alarms = known([]string{"CORRUPT"}) })), []string{
			"1 of 1 respond, refuses writes; DataCorrupt", "refuses writes; main-0: raises alarm CORRUPT",
		}},
		"no quorum, and data that is lost": {onEmptyDirs(3, pod(1, ended), pod(2, ended)), []string{"no quorum; data is on an emptyDir"}},
		"one member is pending": {druid(3, pending), []string{
			"2 of 3 ready; PodNotRunning",
			"etcd-main-1: the pod is Pending",
			"2 of 3 ready; etcd-main-1: the pod is Pending",
			"2 of 3 ready, leader etcd-main-0; etcd-main-1: the pod is Pending",
			"2 of 3 voters ready, leader etcd-main-0; etcd-main-1: the pod is Pending",
			"2 of 3 voters ready, leader etcd-main-0; etcd-main-1: the pod is Pending (Unschedulable)",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			r := Judge(tc.cluster, Options{Now: now})
			for i, want := range tc.want {
				if got := r.Line(len(want)); got != want {
					t.Errorf("room for %d characters: %q, want %q", len(want), got, want)
				}
				if i > 0 {
					if got := r.Line(len(want) - 1); got != tc.want[i-1] {
						t.Errorf("one character less: %q, want %q", got, tc.want[i-1])
					}
				}
			}
		})
	}
}

// TestLineOfLongNames: whatever is wrong, a line of 120 characters has room for it beside namespaces and names of 40 characters.
func TestLineOfLongNames(t *testing.T) {
	const name = "checkout-etcd-main-0815" // as an Etcd in a namespace of 16 characters, which members do not have in their names
	room := 120 - len("etcd/"+name+" -n "+strings.Repeat("n", 39-len(name))+": Unhealthy. ")
	codes := codesInSource(t)
	severities := severitiesInSource(t, codes)
	for _, code := range codes {
		if used := severities[code]; len(used) > 0 && !slices.ContainsFunc(used, func(s finding.Severity) bool { return s != finding.Notice }) {
			continue // no notice is in the line
		}
		for _, members := range [][]string{nil, {"-0"}, {"-0", "-1", "-2"}, {"-0", "-1", "-2", "-3", "-4"}} {
			for _, lead := range []string{"", name + "-2"} {
				r := Report{
					Key: model.Key{Kind: model.KindEtcd, Name: name}, Leader: lead,
					headline: verdict.Headline{Voters: "2 of 3 voters healthy", ShortVoters: "2 of 3 healthy", Quorum: "no quorum for 10h22m", Notes: []string{"druid is scaling in to 1 member"}},
				}
				if lead == "" {
					r.headline.ShortQuorum = "no quorum"
				}
				text := "something that takes many words to say and can't be said in fewer of them"
				if members == nil {
					r.headline.Causes = []finding.Finding{{Code: finding.Code(code), Message: text}}
				}
				for _, m := range members {
					r.headline.Causes = append(r.headline.Causes, finding.Finding{Code: finding.Code(code), Subject: name + m, Message: text})
				}
				if line := r.Line(room); len(line) > room || !strings.Contains(line, code) {
					t.Errorf("%q has %d characters, and there is room for %d", line, len(line), room)
				}
			}
		}
	}
}
