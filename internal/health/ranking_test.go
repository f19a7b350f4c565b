package health

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestWhatCounts: which source decides where several disagree, and which member leads the answer.
func TestWhatCounts(t *testing.T) {
	warn := func(text string) string {
		return strings.Repeat(fmt.Sprintf(`{"level":"warn","msg":%q}`+"\n", text), 5)
	}
	each := func(f func(*model.Member)) func(*model.Cluster) {
		return func(c *model.Cluster) {
			for i := range c.Members {
				f(&c.Members[i])
			}
		}
	}
	list := []model.Listed{{ID: "0", Name: "main-0"}, {ID: "1", Name: "main-1"}, {ID: "2", Name: "main-2"}}
	answers := each(func(m *model.Member) {
		m.Live = by(model.SourceLive, model.Live{Reached: true, Err: "no answer"})
		if m.PodState.Value.Etcd.Ready {
			m.Live.Value = model.Live{Reached: true, Serves: true, Leader: "0", List: list, Fsync: model.Latency{P99: 31 * time.Millisecond, Count: 140}}
			m.ID, m.Alarms = by(model.SourceLive, m.Name[5:]), by(model.SourceLive, []string(nil))
			m.SubState = by(model.SourceLive, map[bool]string{true: "Leader", false: "Follower"}[m.Name == "main-0"])
		}
	})
	started := func(ago time.Duration) func(*model.Cluster) {
		return each(func(m *model.Member) {
			p, at := &m.PodState.Value, now.Add(-ago)
			p.Created, p.ReadySince, p.Etcd.Since, p.Ready, p.ContainersReady, p.Etcd.Ready = at, at, at, "False", "False", false
		})
	}
	leased := func(ago time.Duration) func(*model.Cluster) {
		return func(c *model.Cluster) {
			c.Unmanaged, c.NodeRenewed = model.StaticPods, now.Add(-ago)
			each(func(m *model.Member) { m.PodState.Value.ReadsWhenReady = false })(c)
		}
	}
	restoration := func(status, message string) func(*model.Cluster) {
		return at(0, func(m *model.Member) {
			m.Restoration = &model.Restoration{Status: status, Message: message, Start: now.Add(-time.Hour), WritesMayBeLost: true}
		})
	}
	raised, stranger := warn("alarm raised (alarm=NOSPACE)"), warn(`rejected connection: tls: "10.0.0.9" does not match any of DNSNames`)
	rejected := func(name string) func(*model.Cluster) {
		return func(c *model.Cluster) {
			c.Access.Service = "main"
			hangs(0, strings.Repeat(warn(`rejected connection: tls: "10.0.0.9" does not match any of DNSNames ["`+name+`"] (lookup `+name+` on 10.96.0.10:53: no such host)`), 20))(c)
		}
	}
	flood := ""
	for i := range 40 {
		flood += warn("gremlin " + strings.Repeat("x", i))
	}
	for name, c := range map[string]struct {
		cluster   model.Cluster
		verdict   verdict.Verdict
		want, not string
	}{
		"an alarm before a flood": {byPods(3, logging(0, false, raised+flood)), verdict.Degraded, "Critical AlarmRaised", "gremlin"},
		"a disarmed alarm":        {byPods(3, logging(0, false, raised+warn("alarm disarmed (alarm=NOSPACE)"))), verdict.Healthy, "", "NOSPACE"},
		"a write after a refused one": {
			byPods(3, logging(0, false, warn("etcdserver: no space")), func(c *model.Cluster) { c.NodeRenewed = now.Add(2 * facts.SkewTolerated) }), verdict.Healthy, "", "NOSPACE",
		},
		"members know no alarm": {byPods(3, hangs(1, raised), answers), verdict.Degraded, "does not respond", "NOSPACE"},
		"the list has a member that logs its removal": {
			byPods(3, endsWith(1, 1, warn("the member has been permanently removed from the cluster")), answers, at(1, func(m *model.Member) { m.SubState = known("Leader") })),
			verdict.Degraded, "2 of 3 voters healthy", "main-1 is Leader",
		},
		"a new claim in a young cluster": {
			byPods(3, func(c *model.Cluster) { c.Set.Value.Created = now.Add(-9 * time.Minute) }, each(func(m *model.Member) {
				m.Claim.Value.Created, m.Transitions = now.Add(-9*time.Minute), []model.Transition{{State: "Started", Time: now.Add(-8 * time.Minute)}}
			}), claim(2, func(c *model.Claim) { c.Created = now })), verdict.Healthy, "the PVC of main-2 has replaced", "PVC of main-0",
		},
		"a rejected local connection":       {byPods(3, hangs(0, warn(`rejected connection: tls: "::1" does not match any of DNSNames`))), verdict.Degraded, "not ready", "certificate"},
		"what those log that serve":         {byPods(3, hangs(0, stranger), logging(1, false, stranger)), verdict.Degraded, "main-0: not ready", "main-0: a certificate"},
		"crashing peers lack a DNS record":  {byPods(3, rejected("main-1.main"), endsWith(1, 1, ""), endsWith(2, 1, "")), verdict.Unhealthy, "", "certificate"},
		"a certificate for another Service": {byPods(3, rejected("main-1.old"), endsWith(1, 1, ""), endsWith(2, 1, "")), verdict.Unhealthy, "a certificate lacks the name", "resolve"},
		"a peer that DNS had not yet":       {byPods(3, logging(1, false, stranger)), verdict.Healthy, "", "certificate"},
		"a server certificate that etcd's own gateway can't use": {
			byPods(3, logging(1, false, strings.Repeat(warn(`grpc: addrConn.createTransport failed to connect to {Addr: 0.0.0.0:2379}: remote error: tls: bad certificate`), 20))),
			verdict.Healthy, "Notice EtcdComplains", "Warning",
		},
		"the name of a new pod": {
			byPods(3, hangs(0, warn("lookup main-1.main: no such host")), pod(1, func(p *model.Pod) { p.Created = now })), verdict.Degraded, "not ready", "resolve",
		},
		"one disk is far slower": {
			byPods(3, answers, at(2, func(m *model.Member) { m.Live.Value.Fsync.P99 = 400 * time.Millisecond })),
			verdict.Degraded, "main-2: writes take up to 400ms\nWarning WritesSlow main-2", "Warning WritesSlow main-0",
		},
		"hashes before any compaction": {
			byPods(3, answers, each(func(m *model.Member) {
				m.Live.Value.Hash = &model.Hash{Hash: uint32(m.Name[5]), Revision: 9, CompactRevision: -1}
			})),
			verdict.Unhealthy, "never compacted", "at -1",
		},
		"the damaged member leads": {byPods(5, hangs(0, ""), endsWith(4, 2, "panic: freepages: x")), verdict.Degraded, "ready; main-4: member data is damaged", "lost"},
		"a start":                  {byPods(3, started(time.Minute)), verdict.Unknown, "starting", "lost"},
		"a start that is overdue":  {byPods(3, started(time.Hour)), verdict.Unknown, "may be lost", "starting"},
		"a start that fails":       {byPods(3, started(time.Minute), pod(1, func(p *model.Pod) { p.Etcd.Restarts = 2 })), verdict.Unknown, "may be lost", "starting"},
		"a start without the data": {byPods(1, started(time.Minute), claim(0, func(c *model.Claim) { c.Created = now })), verdict.Unknown, "ClaimYoung", "starting"},
		"a young cluster that has served": {
			byPods(3, started(time.Minute), answers, each(func(m *model.Member) { m.PodState.Value.Etcd.Ready = true })), verdict.Unknown, "may be lost", "starting",
		},
		"druid adds two members": {
			byPods(3, started(time.Minute), func(c *model.Cluster) {
				c.Key.Kind, c.Members[1].Claim.Value.Created, c.Members[2].Claim.Value.Created = model.KindEtcd, now, now
			}), verdict.Unknown, "starting", "without data",
		},
		"fresh node Leases": {byPods(3, leased(5*time.Second)), verdict.Healthy, "proves a quorum", "Warning"},
		"old node Leases":   {byPods(3, leased(time.Minute)), verdict.Unknown, "Warning NotProven", "proves a quorum"},
		"nobody could be asked": {
			byPods(3, each(func(m *model.Member) { m.Live = by(model.SourceLive, model.Live{NotAsked: true, Err: "slow"}) })), verdict.Unknown, "not checked", "lost",
		},
		"no quorum confirms the login": {
			byPods(3, hangs(0, ""), endsWith(1, 1, ""), endsWith(2, 1, ""), answers, at(0, func(m *model.Member) {
				m.Live.Value.Denied, m.Live.Value.LoginUnanswered = true, true
			})), verdict.Unhealthy, "main-0: responds, but a linearizable read fails", "denies access",
		},
		"an EtcdMember is left over": {
			cluster(1, func(c *model.Cluster) { c.Wanted, c.NoSet, c.Members[0].NoPod = model.Fact[int]{}, true, true }), verdict.Unknown, "only the EtcdMembers are left", "Critical",
		},
		"a line after the restart": {
			byPods(3, logging(0, false, warn("gremlins")), at(0, func(m *model.Member) {
				m.Restarted = []model.Container{{Name: "etcd", State: "Running", Ready: true, Restarts: 1, Last: model.Termination{ExitCode: 2, Time: now.Add(-11 * time.Minute)}}}
			})), verdict.Healthy, "ContainerRestarts", "gremlins",
		},
		"a failed restoration": {byPods(1, endsWith(0, 1, ""), restoration("Failed", "unexpected EOF")), verdict.Unhealthy, "restoration failed: unexpected EOF", "DataRestored"},
		"an empty start":       {byPods(1, restoration("Succeeded", "99 revisions are lost")), verdict.Degraded, "Critical DataRestored", "may have"},
		"a restore since": {
			byPods(1, restoration("Succeeded", "99 revisions are lost"), claim(0, func(c *model.Claim) { c.RestoredBy, c.Created = "r", now })), verdict.Healthy, "has replaced the volumes", "lost",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := Judge(c.cluster, Options{Now: now})
			said := r.Line(200) + "\n"
			for _, f := range r.Findings {
				said += fmt.Sprintf("%s %s %s: %s\n", f.Severity, f.Code, f.Subject, f.Message)
			}
			for _, m := range r.Members {
				said += m.Name + " is " + m.Role + "\n"
			}
			if r.Verdict != c.verdict || !strings.Contains(said, c.want) || strings.Contains(said, c.not) {
				t.Errorf("want %s with %q and without %q, got %s:\n%s", c.verdict, c.want, c.not, r.Verdict, said)
			}
		})
	}
}
