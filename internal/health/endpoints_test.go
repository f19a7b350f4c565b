package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestByEndpoints: of members at client URLs nothing is known but their answers, and no advice needs an API server.
func TestByEndpoints(t *testing.T) {
	direct := func(spoil ...func(*model.Cluster)) model.Cluster {
		from := asked(3, onMachines)
		c := model.Cluster{Key: model.Key{Name: "etcd"}, Unmanaged: model.ByEndpoints, Members: from.Members}
		for i := range c.Members {
			m := &c.Members[i]
			m.Pod, m.PodState, m.Claim, m.Lease, m.LeaseRole, m.EtcdStatus = "", model.Fact[model.Pod]{}, model.Fact[model.Claim]{}, model.Fact[time.Time]{}, model.Fact[string]{}, model.Fact[model.EtcdStatusMember]{}
		}
		for _, f := range spoil {
			f(&c)
		}
		return c
	}
	peers := func(urls ...string) func(*model.Cluster) {
		return lists(func(l []model.Listed) []model.Listed {
			for i, u := range urls {
				l[i].PeerURLs = []string{u}
			}
			return l
		})
	}
	for name, s := range map[string]situation{
		"all is well": {cluster: direct(), verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0"},
		"one does not answer": {
			cluster: direct(at(2, silent(true))), verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "MemberNotServing",
		},
		"one can't be asked": {
			cluster: direct(at(2, func(m *model.Member) { m.Live.Value = model.Live{NotAsked: true, Err: "no such host"} })),
			verdict: verdict.Degraded, reason: finding.MemberNotAsked, quorum: "Held 2/3 2", health: "HH?", leader: "etcd-main-0", codes: "MemberNotAsked",
		},
		"a version that can lose writes": {
			cluster: direct(all(func(m *model.Member) { m.Version.Value = "3.5.1" })), verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "QuorumAtRisk",
		},
		"all on one machine": {
			cluster: direct(peers("https://127.0.0.1:1", "https://127.0.0.1:2", "https://localhost:3")), verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0",
		},
		"one that others can't reach": {
			cluster: direct(peers("https://127.0.0.1:1")), verdict: verdict.Degraded, reason: finding.PeerURLUnexpected, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "PeerURLUnexpected",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s.check(t)
			for _, f := range Judge(s.cluster, Options{Now: now}).Findings {
				if strings.Count(f.Advice, "kubectl") > strings.Count(f.Advice, " --endpoints ") {
					t.Errorf("%s: %s", f.Code, f.Advice)
				}
			}
		})
	}
}
