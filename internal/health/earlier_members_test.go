package health

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// scaledDownTo returns a StatefulSet of three members after a scale-down. The stopped members with the given ordinals still have PVCs.
func scaledDownTo(n int, claims ...int) (model.Cluster, []model.Listed) {
	c := byPods(n, all(func(m *model.Member) { m.PodState.Value.Peers = "main-0 main-1 main-2" }))
	for _, i := range claims {
		c.LooseClaims = append(c.LooseClaims, model.Claim{Name: fmt.Sprint("data-main-", i), Phase: "Bound"})
	}
	return c, []model.Listed{{ID: "a0", Name: "main-0"}, {ID: "a1", Name: "main-1"}, {ID: "a2", Name: "main-2"}}
}

func TestScaleDownLeadsBackToMemberList(t *testing.T) {
	const scaleBack = "kubectl scale statefulset main --replicas=3"
	for _, tc := range []struct {
		claims []int
		helps  bool
	}{{[]int{1}, true}, {[]int{2}, true}, {[]int{1, 2, 3, 4}, true}, {nil, false}} {
		for _, isQueried := range []bool{true, false} {
			c, list := scaledDownTo(1, tc.claims...)
			m := &c.Members[0]
			unready(time.Hour)(&m.PodState.Value)
			if isQueried {
				m.ID, m.Live = by(model.SourceLive, "a0"), by(model.SourceLive, model.Live{Reached: true, ServeErr: "no leader", List: list})
			} else {
				m.Voters = by(model.SourceObserver, list)
			}
			if got := describeAll(c); strings.Contains(got, "Scale up to bring the other members back: "+scaleBack) != tc.helps {
				t.Errorf("%+v, queried %t: %s", tc, isQueried, got)
			}
		}
	}

	// Two members have a quorum. The flags show whether the smaller size is intended.
	for peers, isOffered := range map[string]bool{"main-0 main-1 main-2": true, "main-0 main-1": false} {
		c, list := scaledDownTo(2)
		for i := range c.Members {
			m := &c.Members[i]
			m.PodState.Value.Peers, m.ID = peers, by(model.SourceLive, list[i].ID)
			m.Live = by(model.SourceLive, model.Live{Reached: true, Serves: true, Leader: "a0", List: list})
		}
		got := findingOf(c, finding.MemberWithoutPod).Advice
		if before, _, removes := strings.Cut(got, "remove-member"); !removes || strings.Contains(before, scaleBack) != isOffered {
			t.Errorf("with the peers %s: %s", peers, got)
		}
	}
}

func TestRecentlyReplacedSurvivor(t *testing.T) {
	for revision, isEmpty := range map[int64]bool{100: false, 1: true} {
		c := asked(3, at(0, cutOff), at(1, silent(true)), at(2, silent(true)))
		c.Etcd.Value.Created, c.Set.Value.PodManagement = now.Add(-24*time.Hour), "Parallel"
		for i, age := range []time.Duration{20 * time.Minute, time.Minute, time.Minute} {
			m := &c.Members[i]
			m.Claim.Value.Created, m.PodState.Value.Created, m.Lease.Value = now.Add(-age), now.Add(-age), now.Add(-2*time.Minute)
			unready(age)(&m.PodState.Value)
		}
		c.Members[0].Revision.Value = revision
		got := describeAll(c)
		for _, alarm := range []string{"replicas to 0", "etcd started without data"} {
			if !strings.Contains(got, "etcdmember restore") || strings.Contains(got, alarm) != isEmpty {
				t.Errorf("%q at revision %d: %s", alarm, revision, got)
			}
		}
	}
}

func TestOldClusterIDOfReplacedMember(t *testing.T) {
	replaces := func(member string) func(*model.Cluster) {
		return func(c *model.Cluster) {
			rollsVolumes(c)
			c.MemberTasks[0].Type, c.MemberTasks[0].CurrentMember = "replace", member
		}
	}
	for name, tc := range map[string]struct {
		change  func(*model.Cluster)
		isSplit bool
	}{
		"the volume has stayed":          {func(*model.Cluster) {}, true},
		"a task replaces another member": {replaces("main-1"), true},
		"a task replaces the member":     {replaces("main-2"), false},
		"the PVC is gone":                {at(2, func(m *model.Member) { m.NoClaim = true }), false},
	} {
		c := cluster(3, at(2, notServing("NotAnswering")), at(2, func(m *model.Member) { m.ClusterID.Value = "old" }), tc.change)
		if got := describeAll(c); strings.Contains(got, "ClusterSplit") != tc.isSplit {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func pending(p *model.Pod) {
	p.Phase, p.Ready, p.ContainersReady, p.Created, p.Etcd = "Pending", "False", "False", now.Add(-10*time.Second), model.Container{}
}

func TestPendingPodIsNoFailedQuery(t *testing.T) {
	for _, isPending := range []bool{true, false} {
		c := asked(3, at(2, silent(false)), at(2, func(m *model.Member) { m.Live.Value.NotAsked = true }))
		if isPending {
			pending(&c.Members[2].PodState.Value)
		}
		if got := describeAll(c); strings.Contains(got, "MemberNotAsked") == isPending || !strings.HasPrefix(got, "Degraded") {
			t.Errorf("pending %t: %s", isPending, got)
		}
	}
}

func TestWorkOfTaskIsNoFault(t *testing.T) {
	for name, tc := range map[string]struct {
		change  func(*model.Cluster)
		verdict verdict.Verdict
		fault   finding.Code
	}{
		"the member's pod starts":  {func(*model.Cluster) {}, verdict.Degraded, finding.TaskInProgress},
		"the member has no pod":    {withoutLastPod, verdict.Degraded, finding.TaskInProgress},
		"another member's turn":    {func(c *model.Cluster) { c.MemberTasks[0].CurrentMember = "main-1" }, verdict.Degraded, finding.PodNotRunning},
		"the task is paused":       {func(c *model.Cluster) { c.MemberTasks[0].Phase = "Paused" }, verdict.Degraded, finding.PodNotRunning},
		"a second member has left": {pod(1, pending), verdict.Unhealthy, finding.QuorumLost},
	} {
		c := byPods(3, rollsVolumes, pod(2, pending))
		c.MemberTasks[0].CurrentMember = "main-2"
		tc.change(&c)
		if r := Judge(c, Options{Now: now}); r.Verdict != tc.verdict || r.Fault != tc.fault || r.Reason == finding.TaskInProgress {
			t.Errorf("%s: the fault is %s, and the reason is %s: %s", name, r.Fault, r.Reason, describeAll(c))
		}
	}
}
