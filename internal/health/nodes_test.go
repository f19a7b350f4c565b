package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// all applies a change to each member.
func all(f func(*model.Member)) func(*model.Cluster) {
	return func(c *model.Cluster) {
		for i := range c.Members {
			f(&c.Members[i])
		}
	}
}

// sidecarDown has the backup sidecar crash for some time. etcd's own container is ready.
func sidecarDown(since time.Duration) func(*model.Member) {
	return func(m *model.Member) {
		lease(since)(m)
		p := &m.PodState.Value
		p.Ready, p.ContainersReady, p.ReadySince = "False", "False", now.Add(-since)
		p.Other = model.Container{Name: "backup-restore", State: "Waiting", Reason: "CrashLoopBackOff", Restarts: 9, Last: model.Termination{ExitCode: 1, Time: now.Add(-time.Minute)}}
	}
}

// onNode says how the node of a member's pod is, for five hours.
func onNode(ready string, outOfService bool) func(*model.Member) {
	return func(m *model.Member) {
		m.Node = by(model.SourceNode, model.Node{Ready: ready, Since: now.Add(-5 * time.Hour), OutOfService: outOfService})
	}
}

// TestSidecarsDown: sidecars renew the Leases. etcd serves without them as long as its own container is ready, and its node reports that.
func TestSidecarsDown(t *testing.T) {
	const minutes = 22 * time.Minute
	for name, s := range map[string]situation{
		"they crash": {
			cluster: druid(3, all(sidecarDown(minutes))), verdict: verdict.Degraded, reason: finding.ContainerNotReady, quorum: "Held 3/3 2", health: "HHH",
			codes: "ContainerNotReady LeaseExpired LeaseExpired LeaseExpired NoLeaderKnown",
		},
		"they have just crashed": {
			cluster: druid(3, all(sidecarDown(40*time.Second))), verdict: verdict.Degraded, reason: finding.ContainerNotReady, quorum: "Held 3/3 2", health: "HHH",
			codes: "ContainerNotReady LeaseExpired LeaseExpired LeaseExpired NoLeaderKnown",
		},
		"they hang": {
			cluster: druid(3, all(lease(minutes))), verdict: verdict.Degraded, reason: finding.LeaseExpired, quorum: "Held 3/3 2", health: "HHH",
			codes: "LeaseExpired LeaseExpired LeaseExpired NoLeaderKnown",
		},
		"they are silent for so short that the probes may not have failed yet": {
			cluster: druid(3, all(lease(2*time.Minute))), verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/3 2", health: "???",
			codes: "QuorumUnknown LeaseExpired LeaseExpired LeaseExpired NoLeaderKnown",
		},
		"a dead kubelet leaves a ready container behind": {
			cluster: druid(3, all(sidecarDown(minutes)), at(1, onNode("Unknown", false)), at(2, onNode("Unknown", false))),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 1/3 2", health: "H??", codes: "QuorumUnknown ContainerNotReady NodeLost NodeLost LeaseExpired NoLeaderKnown",
		},
		"a pod says Ready on a node that does not": {
			cluster: druid(3, at(1, lease(minutes)), at(1, onNode("False", false)), at(2, lease(minutes)), at(2, onNode("Unknown", false))),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 1/3 2", health: "H??", leader: "etcd-main-0", codes: "QuorumUnknown NodeLost LeaseExpired",
		},
	} {
		t.Run(name, s.check)
	}
}

// TestTwoNodesGone: the third member is not ready since. A node that only does not report can be cut off together with another one, and their members can be a
// quorum there. A node that was deleted or tainted is off.
func TestTwoNodesGone(t *testing.T) {
	gone := func(f ...func(*model.Member)) model.Cluster {
		c := druid(3, pod(0, unready(5*time.Hour)))
		for i := 1; i < 3; i++ {
			m := &c.Members[i]
			m.PodState.Value.Node = []string{"", "b", "c"}[i]
			m.PodState.Value.Ready, m.PodState.Value.Deleting = "False", now.Add(-5*time.Hour)
			f[(i-1)%len(f)](m)
		}
		return c
	}
	deleted := func(m *model.Member) { m.NoNode = true }
	for name, tc := range map[string]struct {
		cluster model.Cluster
		verdict verdict.Verdict
		message string
	}{
		"both are silent":         {gone(onNode("Unknown", false)), verdict.Unknown, "quorum is lost unless members still run on b and c (not reporting): 0 of at most 3 voters healthy, 2 needed"},
		"one is out of service":   {gone(onNode("Unknown", false), onNode("Unknown", true)), verdict.Unhealthy, "quorum is lost: 0 of 3"},
		"both are out of service": {gone(onNode("Unknown", true)), verdict.Unhealthy, "quorum is lost: 0 of 3"},
		"both were deleted":       {gone(deleted), verdict.Unhealthy, "quorum is lost: 0 of 3"},
	} {
		r := Judge(tc.cluster, Options{Now: now})
		if r.Verdict != tc.verdict || !strings.HasPrefix(r.Findings[0].Message, tc.message) {
			t.Errorf("%s: %s, %q; want %s, %q", name, r.Verdict, r.Findings[0].Message, tc.verdict, tc.message)
		}
	}
}
