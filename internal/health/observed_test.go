package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestObservedFirst: the first cause is what is observed, and advice that a log line selects fits it.
func TestObservedFirst(t *testing.T) {
	const (
		refused  = `{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"6a40fb43fd32183c","error":"dial tcp 10.0.0.7:2380: connect: connection refused"}` + "\n"
		exists   = "Error: etcdserver: Peer URLs already exists\n"
		unnamed  = `{"level":"fatal","msg":"discovery failed","error":"couldn't find local name \"x\" in the initial cluster configuration"}` + "\n"
		harmless = "/setup.sh: line 9: realpath: command not found\n" + `{"level":"info","msg":"ready to serve client requests"}` + "\n"
		foreign  = `{"level":"warn","msg":"rejected connection","remote-addr":"10.9.9.9:4000","error":"x509: certificate signed by unknown authority"}` + "\n"
		noName   = `{"level":"warn","msg":"failed to resolve URL Host"}` + "\n"
		badFlag  = "flag provided but not defined: -v2"
	)
	type change = func(*model.Cluster)
	each := func(f func(i int) change, which ...int) change {
		return func(c *model.Cluster) {
			for _, i := range which {
				f(i)(c)
			}
		}
	}
	empty := func(log string, which ...int) change {
		return each(func(i int) change {
			return func(c *model.Cluster) {
				endsWith(i, 1, log)(c)
				c.Members[i].Claim.Value.Created, c.Members[i].PodState.Value.Created = now.Add(-time.Hour), now.Add(-time.Hour)
			}
		}, which...)
	}
	peers := func(names string) change {
		return func(c *model.Cluster) {
			c.Set.Value.Bootstraps = true
			for i := range c.Members {
				c.Members[i].PodState.Value.Peers = names
			}
		}
	}
	three := peers("main-0 main-1 main-2")
	dead := model.Node{Name: "node-1", Ready: "Unknown"}
	noPod := func(i int) change {
		return at(i, func(m *model.Member) { m.PodState, m.NoPod = model.Fact[model.Pod]{}, true })
	}
	task := func(kind, step string) change {
		return func(c *model.Cluster) {
			c.MemberTasks = []model.MemberTask{{Name: "t", Type: kind, Phase: "Running", Step: step}}
		}
	}
	atEndpoints := func(c *model.Cluster) {
		*c = model.Cluster{Key: model.Key{Name: "etcd"}, Unmanaged: model.ByEndpoints, Distribution: "kubeadm", Members: c.Members}
		for i, m := range c.Members {
			c.Members[i] = model.Member{Name: m.Name, ID: m.ID, SubState: m.SubState, Live: m.Live}
		}
	}
	allSilent := each(func(i int) change { return at(i, silent(true)) }, 0, 1, 2)
	learns := func(i int) change {
		return live(i, func(l *model.Live) { l.Learner, l.Serves, l.List = true, false, nil })
	}
	for name, c := range map[string]struct {
		cluster          model.Cluster
		first, want, not string
	}{
		"a script can't add one again":      {byPods(3, empty(exists, 1)), "main-1: the volume was lost", "replace sts/main main-1", "stale entries"},
		"a script can't add two again":      {byPods(3, hangs(0, refused), empty(exists, 1, 2)), "main-2: the volume was lost", "restore sts/main", "bring"},
		"the survivor's script complained":  {byPods(3, three, hangs(0, harmless+refused), empty("", 1, 2)), "the volume was lost", "restore sts/main", "delete pod"},
		"scaled from three to five":         {byPods(5, three, empty(unnamed, 3, 4)), "never added", "--replicas=3", "delete pod"},
		"scaled, without logs":              {byPods(3, peers("main-0"), empty("", 1, 2)), "never added", "--replicas=1", "are lost"},
		"a member's name is wrong":          {byPods(3, three, empty(unnamed, 2)), "does not match", "state to existing", "--replicas"},
		"empty pods fail for another cause": {byPods(3, three, empty(badFlag, 1, 2)), "does not recognize a flag", "--initial-cluster-state=existing, so that the new pods do not form a second cluster. Before you change the pod template, set updateStrategy to OnDelete", "--replicas"},
		"a client of another CA":            {byPods(3, logging(0, false, strings.Repeat(foreign, 4))), "3 of 3", "the client at 10.9.9.9", "all members"},
		"all miss a fourth": {
			byPods(3, each(func(i int) change { return logging(i, false, strings.Repeat(refused, 4)) }, 0, 1, 2)), "at 10.0.0.7 has no pod", "remove-member sts/main 6a40fb43fd32183c", "restore",
		},
		"two miss the third": {byPods(3, each(func(i int) change { return logging(i, false, strings.Repeat(refused, 4)) }, 0, 1)), "3 of 3", "", "remove-member"},
		"a certificate that was renewed": {
			byPods(3, hangs(0, foreign+refused), at(0, func(m *model.Member) { m.Logs[0].Entries[0].Time = now.Add(-5 * time.Minute) })), "cannot reach the peers", "firewalls", "certificate",
		},
		"the Service publishes already": {
			byPods(3, hangs(0, noName), func(c *model.Cluster) { c.Access.Service, c.Access.PublishesUnready = "peers", true }), "do not resolve", "DNS", "patch service",
		},
		"a dead node, and members were asked": {
			asked(3, at(1, silent(false)), at(1, func(m *model.Member) { m.Node = known(dead) })), "etcd-main-1: the node", "out-of-service", "kubectl logs",
		},
		"its node is out of service": {
			byPods(3, at(1, func(m *model.Member) {
				m.PodState.Value, m.Claim.Value.Node, m.VolumeNodes = model.Pod{Phase: "Pending"}, dead.Name, []model.Node{dead}
				m.VolumeNodes[0].OutOfService = true
			})), "node node-1", "replace sts/main main-1", "restore",
		},
		"a restore runs": {druid(3, each(noPod, 0, 1, 2), task("restore", "RebuildTargets")), "task/t is restoring", "do not change anything", "find out why"},
		"a restore starts the members": {
			byPods(3, hangs(0, refused), each(noPod, 1, 2), task("restore", "StartMembers")), "task/t is restoring", "do not change anything", "firewalls",
		},
		"a roll runs": {byPods(3, noPod(1), task("rollPods", "EvictPod main-1")), "main-1: task/t has stopped the member", "rollout status task/t", "find out why"},
		"certificates have expired": {
			asked(3, allSilent, atEndpoints, live(0, func(l *model.Live) {
				l.Certificates = []model.Certificate{{Use: model.PeerCertificate, NotAfter: now.Add(-time.Hour), File: "peer.crt"}}
			})), "certificate expired", "kubeadm certs renew", "--force-new-cluster",
		},
		"a copy fills the disk": {
			asked(3, allSilent, atEndpoints, at(0, func(m *model.Member) {
				m.Volume = known(model.Volume{Capacity: 1 << 30, AvailableKnown: true, Leftover: "/db.tmp.1"})
			})), "volume is free", "/db.tmp.1", "--force-new-cluster",
		},
		"a learner is left":       {asked(3, learns(2), atEndpoints), "learner", " member promote ", "wait until"},
		"only a learner is asked": {asked(1, learns(0), atEndpoints), "not checked", "another member", "force"},
		"a rollout fails": {
			byPods(3, endsWith(2, 2, badFlag), pod(1, func(p *model.Pod) { p.RevisionHash = "a" }), pod(2, func(p *model.Pod) { p.RevisionHash = "b" }),
				func(c *model.Cluster) { c.Set.Value.CurrentRevision, c.Set.Value.UpdateRevision = "a", "b" }), "does not recognize a flag", "Run them only once", "partition",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := Judge(c.cluster, Options{Now: now})
			if line := r.Line(300); !strings.Contains(line, c.first) {
				t.Errorf("the first line is %q, want %q in it", line, c.first)
			}
			wantAdvice(t, r, c.not, c.want)
		})
	}
}

// Deleting several pods at once would let their preStop hooks remove several members.
func TestRemountWithRemovalHook(t *testing.T) {
	const ioError = `{"level":"fatal","msg":"failed to save Raft hard state and entries","error":"input/output error"}`
	c := byPods(5, endsWith(0, 1, ioError), endsWith(1, 1, ioError), all(func(m *model.Member) { m.PodState.Value.Etcd.LeavesOnStop = true }))
	next := findingOf(c, finding.PodNotRunning).Advice
	check(t, next, strings.Contains(next, "the preStop hook can remove the member") && strings.Contains(next, "delete pod main-0 -n"), true)
}
