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

// external makes the members externally managed: they have addresses and Leases, and nothing else.
func external(c *model.Cluster) {
	c.PodsRead, c.Set = false, model.Fact[model.StatefulSet]{}
	for i := range c.Members {
		m := &c.Members[i]
		address := fmt.Sprintf("10.1.0.%d", i+1)
		c.External = append(c.External, address)
		m.Name, m.Pod, m.Address, m.Created = "etcd-main-"+address, "", address, time.Time{}
		m.PodState, m.Claim, m.State = model.Fact[model.Pod]{}, model.Fact[model.Claim]{}, model.Fact[string]{}
	}
}

// joined adds n voters of the cluster that this one has joined.
func joined(n int) func(*model.Cluster) {
	return func(c *model.Cluster) {
		for i := range n {
			c.Members = append(c.Members, model.Member{Name: fmt.Sprintf("old-%d", i), SourceCluster: true})
		}
	}
}

// TestWithoutPods has members that have no pod here, and never will.
func TestWithoutPods(t *testing.T) {
	listed := func(n int) func(*model.Cluster) {
		return lists(func(l []model.Listed) []model.Listed {
			for i := range n {
				l = append(l, model.Listed{ID: fmt.Sprintf("b%d", i), Name: fmt.Sprintf("old-%d", i), PeerURLs: []string{"https://10.0.0.9:2380"}})
			}
			return l
		})
	}
	down := func(i int) func(*model.Cluster) {
		return func(c *model.Cluster) {
			pod(i, unready(time.Hour))(c)
			at(i, noLongerStarted)(c)
		}
	}
	for name, s := range map[string]situation{
		"externally managed, with fresh Leases": {
			cluster: druid(3, external), verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-10.1.0.1",
		},
		"externally managed, and a Lease is old": {
			cluster: druid(3, external, at(2, lease(time.Hour))),
			verdict: verdict.Degraded, reason: finding.LeaseExpired, quorum: "Held 2/3 2", health: "HH?", leader: "etcd-main-10.1.0.1", codes: "LeaseExpired",
		},
		"externally managed, and one has no Lease": {
			cluster: druid(3, external, at(2, func(m *model.Member) {
				m.Lease, m.LeaseRole, m.NoLease = model.Fact[time.Time]{}, model.Fact[string]{}, true
			})),
			verdict: verdict.Degraded, reason: finding.LeaseMissing, quorum: "Held 2/3 2", health: "HH?", leader: "etcd-main-10.1.0.1", codes: "LeaseMissing",
		},
		"externally managed, and the addresses can't be reached from here": {
			cluster: druid(1, external, at(0, func(m *model.Member) {
				m.Live = by(model.SourceLive, model.Live{Err: "no connection in time", NotAsked: true})
			})),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/1 1", health: "?", codes: "QuorumUnknown MemberNotAsked",
		},
		"joined another cluster": {
			cluster: druid(3, joined(3)), verdict: verdict.Healthy, quorum: "Held 3/6 4", health: "HHHNNN", leader: "etcd-main-0",
		},
		"joined another cluster, and the leader is there": {
			cluster: druid(3, joined(3), at(0, func(m *model.Member) { m.LeaseRole.Value = "Member" })),
			verdict: verdict.Healthy, quorum: "Held 3/6 4", health: "HHHNNN",
		},
		"joined another cluster, and one own member is down": {
			cluster: druid(3, joined(3), down(2)),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/6 4", health: "HHUNNN", leader: "etcd-main-0", codes: "MemberNotServing DruidDisagrees",
		},
		"joined another cluster, whose members alone are no quorum": {
			cluster: druid(3, joined(3), down(0), down(1), down(2)),
			verdict: verdict.Unhealthy, reason: finding.QuorumLost, quorum: "Lost 0/6 4", health: "UUUNNN", codes: "QuorumLost MemberNotServing MemberNotServing MemberNotServing DruidDisagrees DruidDisagrees",
		},
		"joined another cluster, whose members may be a quorum": {
			cluster: druid(1, joined(3), down(0)),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/4 3", health: "UNNN", codes: "QuorumUnknown MemberNotServing DruidDisagrees",
		},
		"joined another cluster, and members were asked": {
			cluster: asked(3, joined(3), listed(3), func(c *model.Cluster) {
				for i := range 3 {
					c.Members[i].SubState.Value, c.Members[i].Live.Value.Leader = "Follower", "b1"
				}
			}),
			verdict: verdict.Healthy, quorum: "Held 3/6 4", health: "HHHNNN", leader: "old-1",
		},
		"two members of the source cluster are removed": {
			cluster: asked(3, joined(3), listed(1), scaled(3, model.BootstrapMembersRemoval)),
			verdict: verdict.Healthy, quorum: "Held 3/4 3", health: "HHHNNN", leader: "etcd-main-0", codes: "OperationInProgress",
		},
		"a member of the source cluster is removed, and which is not known": {
			cluster: druid(3, joined(3), scaled(3, model.BootstrapMembersRemoval)),
			verdict: verdict.Healthy, quorum: "Held 3/6 4", health: "HHHNNN", leader: "etcd-main-0", codes: "OperationInProgress",
		},
		"a member of neither cluster": {
			cluster: asked(3, joined(1), listed(2)),
			verdict: verdict.Degraded, reason: finding.MemberWithoutPod, quorum: "Held 3/5 3", health: "HHHNU", leader: "etcd-main-0", codes: "MemberWithoutPod DruidDisagrees",
		},
	} {
		t.Run(name, s.check)
	}
}

// TestWithoutPodsText: who reads the summary learns who runs these members.
func TestWithoutPodsText(t *testing.T) {
	for _, c := range []struct {
		cluster model.Cluster
		want    string
	}{
		{druid(2, external), "2 of 2 voters healthy by Leases, quorum 2, leader etcd-main-10.1.0.1; externally managed at 10.1.0.1, 10.1.0.2"},
		{druid(3, joined(2)), "3 of 3 own voters healthy by pods and Leases, 2 more in the source cluster, quorum 3, leader etcd-main-0"},
	} {
		if r := Judge(c.cluster, Options{Now: now}); r.Message != c.want {
			t.Errorf("got  %s\nwant %s", r.Message, c.want)
		}
	}
	r := Judge(druid(1, external, at(0, lease(time.Hour))), Options{Now: now})
	for _, f := range r.Findings {
		if text := f.Message + f.Advice; strings.Contains(text, "pod") || strings.Contains(text, "kubectl logs") {
			t.Errorf("there is no pod: %+v", f)
		}
	}
}
