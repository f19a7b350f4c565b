package health

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// onMachines gives the members the peer URLs of machines, instead of those of a Service.
func onMachines(c *model.Cluster) {
	lists(func(l []model.Listed) []model.Listed {
		for i := range l {
			l[i].PeerURLs = []string{fmt.Sprintf("https://10.0.0.%d:2380", i+1)}
		}
		return l
	})(c)
}

// asked makes a healthy cluster of n members that have all been asked, etcd-main-0 leading, and lets a test spoil it.
func asked(n int, spoil ...func(*model.Cluster)) model.Cluster {
	c := druid(n)
	for i := range c.Members {
		m := &c.Members[i]
		role := "Follower"
		if i == 0 {
			role = "Leader"
		}
		m.ID.Source, m.ClusterID.Source = model.SourceLive, model.SourceLive
		m.State, m.SubState = by(model.SourceLive, "Started"), by(model.SourceLive, role)
		m.Revision, m.RaftTerm = by(model.SourceLive, int64(100)), by(model.SourceLive, int64(2))
		m.RaftIndex, m.RaftAppliedIndex = by(model.SourceLive, int64(120)), by(model.SourceLive, int64(120))
		m.DBSize, m.DBSizeInUse = by(model.SourceLive, int64(20<<20)), by(model.SourceLive, int64(10<<20))
		m.Version, m.Alarms, m.PeerTLS = by(model.SourceLive, "3.7.3"), by(model.SourceLive, []string(nil)), by(model.SourceLive, true)
		m.Live = by(model.SourceLive, model.Live{Reached: true, Serves: true, Leader: "a0", List: list(n)})
	}
	for _, f := range spoil {
		f(&c)
	}
	return c
}

func list(n int) []model.Listed {
	var l []model.Listed
	for i := range n {
		l = append(l, model.Listed{
			ID: fmt.Sprintf("%x", 0xa0+i), Name: fmt.Sprintf("etcd-main-%d", i),
			PeerURLs: []string{fmt.Sprintf("https://etcd-main-%d.etcd-main-peer.shoot.svc:2380", i)},
		})
	}
	return l
}

func live(i int, f func(*model.Live)) func(*model.Cluster) {
	return at(i, func(m *model.Member) { f(&m.Live.Value) })
}

// silent makes a member one that does not answer, of which only what druid's objects say is left.
func silent(reached bool) func(*model.Member) {
	return func(m *model.Member) {
		d := sidecar(int(m.Name[len(m.Name)-1] - '0'))
		d.PodState = m.PodState
		*m = d
		m.Live = by(model.SourceLive, model.Live{Reached: reached, Err: "no answer in time"})
	}
}

// cutOff makes a member answer for itself, and find no leader.
func cutOff(m *model.Member) {
	m.SubState = model.Fact[string]{}
	m.Live.Value.Serves, m.Live.Value.ServeErr, m.Live.Value.Leader = false, "no answer in time", ""
	m.Live.Value.Complaints = []string{"etcdserver: no leader"}
}

// lists changes what all members list.
func lists(change func([]model.Listed) []model.Listed) func(*model.Cluster) {
	return func(c *model.Cluster) {
		for i := range c.Members {
			if c.Members[i].Live.Value.List != nil {
				c.Members[i].Live.Value.List = change(slices.Clone(c.Members[i].Live.Value.List))
			}
		}
	}
}

func idle(l *model.Live) { l.Idle = true }

func learner(m *model.Member) {
	m.State, m.SubState = by(model.SourceLive, "Starting"), by(model.SourceLive, "Learner")
	m.Live.Value.Learner, m.Live.Value.Serves, m.Live.Value.List = true, false, nil
}

func hash(i int, h uint32, revision, compacted int64) func(*model.Cluster) {
	return live(i, func(l *model.Live) {
		l.Hash = &model.Hash{Hash: h, Revision: revision, CompactRevision: compacted}
	})
}

// TestLive has the situations of members that were asked themselves.
func TestLive(t *testing.T) {
	for name, s := range map[string]situation{
		"peer TLS was turned on, and a Lease still says that it is off": {
			cluster: asked(1, at(0, func(m *model.Member) { m.PeerTLSConfigured.Value = false })), verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0",
		},
		"etcd answers, but its readiness probe uses the wrong scheme, so that no client reaches it": {
			cluster: asked(1, pod(0, unready(time.Hour))),
			verdict: verdict.Degraded, reason: finding.ContainerNotReady, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "ContainerNotReady",
		},
		"etcd answers, and its readiness probe has not run yet": {
			cluster: asked(1, pod(0, unready(20*time.Second))), verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0",
		},
		"a provisional etcd answers, and its script keeps failing": {
			cluster: asked(1, pod(0, failsInScript(70*time.Second))),
			verdict: verdict.Degraded, reason: finding.ContainerNotReady, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "ContainerNotReady",
		},
		"etcd answers after a start that has failed at once": {
			cluster: asked(1, pod(0, failsInScript(time.Second))), verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0",
		},
		"all is well": {
			cluster: asked(3), verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0",
		},
		"a member is frozen": {
			cluster: asked(3, at(2, silent(true))),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "MemberNotServing DruidDisagrees",
		},
		"a member is cut off from the others": {
			cluster: asked(3, at(2, cutOff)),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "MemberNotServing DruidDisagrees",
		},
		"a member is not reached from here, and the others serve": {
			cluster: asked(3, at(2, silent(false))),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "MemberNotServing DruidDisagrees",
		},
		"two are not reached from here, and the third serves: that takes a quorum": {
			cluster: asked(3, at(1, silent(false)), at(2, silent(false))),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 1/3 2", health: "HUU", leader: "etcd-main-0", codes: "MemberNotServing MemberNotServing DruidDisagrees",
		},
		"two are frozen, and the third finds no leader": {
			cluster: asked(3, at(0, silent(true)), at(1, silent(true)), at(2, cutOff)),
			verdict: verdict.Unhealthy, reason: finding.QuorumLost, quorum: "Lost 0/3 2", health: "UUU",
			codes: "QuorumLost MemberNotServing MemberNotServing MemberNotServing NoLeaderKnown DruidDisagrees DruidDisagrees",
		},
		"two are not reached, and the third finds no leader: the two may serve elsewhere": {
			cluster: asked(3, at(0, silent(false)), at(1, silent(false)), at(2, cutOff)),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/3 2", health: "UUU",
			codes: "QuorumUnknown MemberNotServing MemberNotServing MemberNotServing NoLeaderKnown DruidDisagrees",
		},
		"two are not reached, and their kubelets say that they are not ready": {
			cluster: asked(3, pod(0, unready(time.Hour)), pod(1, unready(time.Hour)), at(0, silent(false)), at(1, silent(false)), at(2, cutOff)),
			verdict: verdict.Unhealthy, reason: finding.QuorumLost, quorum: "Lost 0/3 2", health: "UUU",
			codes: "QuorumLost MemberNotServing MemberNotServing MemberNotServing NoLeaderKnown DruidDisagrees DruidDisagrees",
		},
		"nobody is reached at all": {
			cluster: asked(3, at(0, silent(false)), at(1, silent(false)), at(2, silent(false))),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/3 2", health: "UUU",
			codes: "QuorumUnknown MemberNotServing MemberNotServing MemberNotServing NoLeaderKnown DruidDisagrees",
		},
		"members could not be asked: what was asked for is not known": {
			cluster: druid(3, func(c *model.Cluster) {
				for i := range c.Members {
					c.Members[i].Live = by(model.SourceLive, model.Live{NotAsked: true, Err: "port-forward is forbidden"})
				}
			}),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/3 2", health: "???", codes: "QuorumUnknown MemberNotAsked MemberNotAsked MemberNotAsked",
		},
		"a member has no pod, so it could not be asked": {
			cluster: asked(3, at(2, func(m *model.Member) {
				silent(false)(m)
				m.Live.Value.NotAsked, m.NoPod, m.PodState = true, true, model.Fact[model.Pod]{}
				noLongerStarted(m)
			})),
			verdict: verdict.Degraded, reason: finding.PodMissing, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "PodMissing MemberNotAsked DruidDisagrees",
		},
		"authentication is on, and Status is for root: a member that serves is healthy": {
			cluster: asked(1, live(0, func(l *model.Live) {
				l.Refused, l.Err, l.ListErr, l.List = true, "permission denied", "permission denied", nil
			})),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "MemberNotAsked",
		},
		"permission denied is unknown": {
			cluster: druid(1, at(0, func(m *model.Member) {
				m.Live = by(model.SourceLive, model.Live{Reached: true, Refused: true, Err: "permission denied"})
			})),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/1 1", health: "?", codes: "QuorumUnknown MemberNotAsked NoLeaderKnown",
		},
		"etcd-backup-restore#645: a learner is not a voter": {
			cluster: asked(3, at(2, learner), lists(func(l []model.Listed) []model.Listed { l[2].Learner = true; return l })),
			verdict: verdict.Degraded, reason: finding.MemberNotVoting, quorum: "Held 2/2 2", health: "HHS", leader: "etcd-main-0", codes: "MemberNotVoting DruidDisagrees",
		},
		"etcd-io/etcd#18347: a promoted member still acts as a learner": {
			cluster: asked(3, at(2, learner)),
			verdict: verdict.Degraded, reason: finding.MemberNotVoting, quorum: "Held 2/2 2", health: "HHS", leader: "etcd-main-0", codes: "MemberNotVoting LearnerMismatch DruidDisagrees",
		},
		"etcd-backup-restore#864: a member was added and never started": {
			cluster: asked(3, at(2, silent(true)), lists(func(l []model.Listed) []model.Listed { l[2].Name, l[2].ID = "", "ff"; return l })),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "MemberNotServing MemberUnstarted DruidDisagrees",
		},
		"a learner is on its way, and another waits for it": {
			cluster: asked(3, at(1, learner), at(2, silent(true)), lists(func(l []model.Listed) []model.Listed { l[1].Learner = true; return l[:2] })),
			verdict: verdict.Degraded, reason: finding.MemberNotVoting, quorum: "Held 1/1 1", health: "HSU", leader: "etcd-main-0", codes: "MemberNotVoting MemberNotServing MemberNotJoined LearnerBlocks DruidDisagrees",
		},
		"etcd-io/etcd#14805: a member without a pod counts for the quorum": {
			cluster: asked(3, lists(func(l []model.Listed) []model.Listed {
				return append(l, model.Listed{ID: "a9", Name: "etcd-main-9"})
			})),
			verdict: verdict.Degraded, reason: finding.MemberWithoutPod, quorum: "Held 3/4 3", health: "HHHU", leader: "etcd-main-0", codes: "MemberWithoutPod DruidDisagrees",
		},
		"a removed member still answers": {
			cluster: asked(3, at(2, cutOff), live(2, func(l *model.Live) { l.List = nil }), lists(func(l []model.Listed) []model.Listed { return l[:2] })),
			verdict: verdict.Degraded, reason: finding.MemberNotServing, quorum: "Held 2/2 2", health: "HHU", leader: "etcd-main-0", codes: "MemberNotServing NotInMembership DruidDisagrees",
		},
		"members see different memberships": {
			cluster: asked(3, live(2, func(l *model.Live) { l.List = l.List[:2] })),
			verdict: verdict.Degraded, reason: finding.MembershipDiffers, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "MembershipDiffers",
		},
		"etcd-druid#361: a member has bootstrapped a cluster of its own": {
			cluster: asked(3, at(2, func(m *model.Member) {
				m.ClusterID.Value, m.SubState.Value, m.ID.Value = "c2", "Leader", "b2"
				m.Live.Value.Leader = "b2"
				m.Live.Value.List = []model.Listed{{ID: "b2", Name: "etcd-main-2", PeerURLs: []string{"https://etcd-main-2:2380"}}}
			})),
			verdict: verdict.Unhealthy, reason: finding.ClusterSplit, quorum: "Unknown 2/2 2", health: "HHU", codes: "ClusterSplit MembershipDiffers SeveralLeaders DruidDisagrees",
		},
		"etcd-backup-restore#531: NOSPACE on one member, and space was freed": {
			cluster: asked(3, at(1, func(m *model.Member) { m.Alarms.Value = []string{"NOSPACE"} }), func(c *model.Cluster) {
				for i := range c.Members {
					c.Members[i].Live.Value.Alarms = []model.Alarm{{MemberID: "a1", Type: "NOSPACE"}}
				}
			}),
			verdict: verdict.Degraded, reason: finding.AlarmRaised, quorum: "Held 3/3 2", health: "HUH", leader: "etcd-main-0", codes: "AlarmRaised DruidDisagrees",
		},
		"etcd-operator#474: an alarm of a member that was removed": {
			cluster: asked(3, live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "dead", Type: "CORRUPT"}} })),
			verdict: verdict.Unhealthy, reason: finding.DataCorrupt, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "DataCorrupt",
		},
		"an alarm NOSPACE of a member that was removed": {
			cluster: asked(3, live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "dead", Type: "NOSPACE"}} })),
			verdict: verdict.Degraded, reason: finding.AlarmOfRemovedMember, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "AlarmOfRemovedMember",
		},
		"the alarm of a removed member comes before a nearly full database": {
			cluster: asked(3, at(0, func(m *model.Member) { m.DBSize, m.DBSizeQuota = known[int64](2<<30), known[int64](2<<30) }),
				live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "dead", Type: "NOSPACE"}} })),
			verdict: verdict.Degraded, reason: finding.AlarmOfRemovedMember, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "AlarmOfRemovedMember DatabaseNearQuota VolumeNotAsWanted",
		},
		"CORRUPT of a member that does not answer, by the word of others": {
			cluster: asked(3, at(2, silent(true)), live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "a2", Type: "CORRUPT"}} })),
			verdict: verdict.Unhealthy, reason: finding.DataCorrupt, quorum: "Held 2/3 2", health: "HHU", leader: "etcd-main-0", codes: "DataCorrupt MemberNotServing DruidDisagrees",
		},
		"after --force-new-cluster: two clusters of one ID serve": {
			cluster: asked(3, at(0, func(m *model.Member) { m.RaftTerm.Value = 9 }), live(0, func(l *model.Live) { l.List = l.List[:1] })),
			verdict: verdict.Unhealthy, reason: finding.ClusterSplit, quorum: "Unknown 3/3 2", health: "UHH", codes: "ClusterSplit MembershipDiffers DruidDisagrees",
		},
		"nobody answers on this way: the way may be slow, or the port another one": {
			cluster: asked(3, at(0, silent(true)), at(1, silent(true)), at(2, silent(true))),
			verdict: verdict.Unknown, reason: finding.QuorumUnknown, quorum: "Unknown 0/3 2", health: "UUU",
			codes: "QuorumUnknown MemberNotServing MemberNotServing MemberNotServing NoLeaderKnown DruidDisagrees",
		},
		"etcd-io/etcd#14849: an alarm that names nobody": {
			cluster: asked(3, live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "0", Type: "CORRUPT"}} })),
			verdict: verdict.Unhealthy, reason: finding.DataCorrupt, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "DataCorrupt",
		},
		"an alarm of a member that does not tell it itself": {
			cluster: asked(3, live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "a2", Type: "NOSPACE"}} })),
			verdict: verdict.Degraded, reason: finding.AlarmRaised, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "AlarmRaised",
		},
		"etcd-druid#420: one member still advertises http": {
			cluster: asked(3, at(1, func(m *model.Member) { m.PeerTLS.Value = false })),
			verdict: verdict.Degraded, reason: finding.PeerTLSMixed, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "PeerTLSMixed PeerTLSNotAsWanted PeerTLSNotAsConfigured",
		},
		"etcd-backup-restore#712: the configuration says TLS, and no running etcd does": {
			cluster: asked(1, func(c *model.Cluster) { c.PeerTLSWanted = model.Fact[bool]{} }, at(0, func(m *model.Member) { m.PeerTLS.Value = false })),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "PeerTLSNotAsConfigured",
		},
		"etcd-backup-restore#533: a peer URL that no other member reaches": {
			cluster: asked(3, lists(func(l []model.Listed) []model.Listed {
				l[0].PeerURLs = []string{"https://localhost:2380"}
				return l
			})),
			verdict: verdict.Degraded, reason: finding.PeerURLUnexpected, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "PeerURLUnexpected",
		},
		"a voter that is far behind": {
			cluster: asked(3, at(0, func(m *model.Member) { m.RaftIndex.Value, m.RaftAppliedIndex.Value = 9000, 9000 }), at(1, func(m *model.Member) { m.RaftIndex.Value, m.RaftAppliedIndex.Value = 9000, 9000 })),
			verdict: verdict.Degraded, reason: finding.MemberLagging, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "MemberLagging",
		},
		"etcd-io/etcd#13766: the same entries, and other revisions": {
			cluster: asked(3, at(2, func(m *model.Member) { m.Revision.Value = 99 })),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "RevisionsDiffer",
		},
		"other revisions while nobody writes": {
			cluster: asked(3, at(2, func(m *model.Member) { m.Revision.Value = 99 }), live(0, idle), live(1, idle), live(2, idle)),
			verdict: verdict.Degraded, reason: finding.RevisionsDiffer, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "RevisionsDiffer",
		},
		"two restored members have rebuilt their databases from their WALs": {
			cluster: asked(3, at(2, func(m *model.Member) { m.Revision.Value, m.RaftAppliedIndex.Value = 1_000_000_100, 118 })),
			verdict: verdict.Unhealthy, reason: finding.RevisionsDiffer, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "RevisionsDiffer",
		},
		"all hashes are the same": {
			cluster: asked(3, hash(0, 7, 100, 50), hash(1, 7, 100, 50), hash(2, 7, 100, 50)),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0",
		},
		"one member holds different data": {
			cluster: asked(3, hash(0, 7, 100, 50), hash(1, 8, 100, 50), hash(2, 7, 100, 50)),
			verdict: verdict.Unhealthy, reason: finding.HashesDiffer, quorum: "Held 3/3 2", health: "HUH", leader: "etcd-main-0", codes: "HashesDiffer",
		},
		"hashes of different compactions don't compare": {
			cluster: asked(3, hash(0, 7, 100, 50), hash(1, 8, 100, 60), hash(2, 7, 100, 50)),
			verdict: verdict.Degraded, reason: finding.HashesNotCompared, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "HashesNotCompared",
		},
		"one member holds different data during an upgrade: all versions hash alike": {
			cluster: asked(3, hash(0, 7, 100, 50), hash(1, 8, 100, 50), hash(2, 7, 100, 50), at(1, func(m *model.Member) { m.Version.Value = "3.6.16" })),
			verdict: verdict.Unhealthy, reason: finding.HashesDiffer, quorum: "Held 3/3 2", health: "HUH", leader: "etcd-main-0", codes: "HashesDiffer VersionsMixed",
		},
		"a hash was refused": {
			cluster: asked(3, live(0, func(l *model.Live) { l.HashErr = "permission denied" })),
			verdict: verdict.Degraded, reason: finding.HashesNotCompared, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "HashesNotCompared",
		},
		"hashing has found a damaged page": {
			cluster: asked(3, hash(0, 7, 100, 50), hash(2, 7, 100, 50), live(1, func(l *model.Live) { l.HashErr, l.Damaged = "the database is damaged", true })),
			verdict: verdict.Unhealthy, reason: finding.DataCorrupt, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "DataCorrupt",
		},
		"etcd complains of something": {
			cluster: asked(1, live(0, func(l *model.Live) { l.Complaints = []string{"something is odd"} })),
			verdict: verdict.Healthy, quorum: "Held 1/1 1", health: "H", leader: "etcd-main-0", codes: "EtcdComplains",
		},
		"the Lease is missing, and the member itself serves": {
			cluster: asked(3, at(1, func(m *model.Member) {
				m.Lease, m.LeaseRole, m.NoLease = model.Fact[time.Time]{}, model.Fact[string]{}, true
			})),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "LeaseMissing",
		},
		"druid counts a member that serves as not ready": {
			cluster: asked(3, etcd(func(e *model.Etcd) { e.Conditions[1].Status = "False" })),
			verdict: verdict.Healthy, quorum: "Held 3/3 2", health: "HHH", leader: "etcd-main-0", codes: "DruidDisagrees",
		},
	} {
		t.Run(name, func(t *testing.T) { s.check(t) })
	}
}

// TestLag: entries behind the furthest member of the same cluster, and not known where nobody was asked.
func TestLag(t *testing.T) {
	r := Judge(asked(3, at(1, func(m *model.Member) { m.RaftAppliedIndex.Value = 100 })), Options{Now: now})
	check(t, "lag of one behind", r.Members[1].Lag.Value, 20)
	check(t, "lag of the leader", r.Members[0].Lag, by(model.SourceLive, int64(0)))
	r = Judge(cluster(3), Options{Now: now})
	check(t, "lag by publications", r.Members[0].Lag.Known(), false)
}

// TestLiveQuorumClaimsNoMoreThanAnswersProve goes through every mixture of answers: quorum is called held only where somebody
// serves, and lost only where so many surely do not that the rest can't be a quorum.
func TestLiveQuorumClaimsNoMoreThanAnswersProve(t *testing.T) {
	kinds := []func(*model.Member){func(*model.Member) {}, cutOff, silent(true), silent(false)}
	for _, n := range []int{1, 3, 5} {
		total := 1
		for range n {
			total *= len(kinds)
		}
		for code := range total {
			c := asked(n)
			counts := make([]int, len(kinds))
			for i, rest := 0, code; i < n; i, rest = i+1, rest/len(kinds) {
				kinds[rest%len(kinds)](&c.Members[i])
				counts[rest%len(kinds)]++
			}
			serving, unreached := counts[0], counts[3]
			told := counts[0] + counts[1]
			r := Judge(c, Options{Now: now})
			switch condition := r.Quorum.State; {
			case told > 0 && (condition == tally.QuorumHeld) != (serving > 0):
				t.Errorf("n=%d %v: %s, and %d serve", n, counts, condition, serving)
			case condition == tally.QuorumIsLost && unreached >= n/2+1:
				t.Errorf("n=%d %v: called lost, and those not reached are a quorum", n, counts)
			case condition == tally.QuorumHeld && serving == 0:
				t.Errorf("n=%d %v: called held, and nobody serves", n, counts)
			}
			if r.Verdict == verdict.Healthy && serving != n {
				t.Errorf("n=%d %v: called healthy", n, counts)
			}
		}
	}
}

// TestLivePending: a pod that is Pending has no logs, and no volume that its member runs on. Why it does not start is what helps.
func TestLivePending(t *testing.T) {
	c := asked(3, at(1, silent(true)), at(1, func(m *model.Member) {
		m.PodState.Value.Phase, m.PodState.Value.Etcd = "Pending", model.Container{Name: "etcd", State: "Waiting", Reason: "ErrImagePull"}
		m.Volume = by(model.SourceAgent, model.Volume{Claim: m.Claim.Value.Name, ClaimUID: "before"})
		m.Claim.Value.UID = "after"
	}))
	r := Judge(c, Options{Now: now})
	var codes []finding.Code
	for _, f := range r.Findings {
		if f.Subject == c.Members[1].Name {
			codes = append(codes, f.Code)
		}
	}
	if !slices.Equal(codes, []finding.Code{finding.PodNotRunning}) || r.Members[1].Reason != "ErrImagePull" || r.Quorum.State != tally.QuorumHeld {
		t.Errorf("findings %v, reason %s, quorum %s; want that its image can't be pulled", codes, r.Members[1].Reason, r.Quorum.State)
	}
}

// TestCrashLooping: members that don't answer keep what their kubelet says of them, and those that decide are named.
func TestCrashLooping(t *testing.T) {
	crash := func(e model.Container) func(*model.Member) {
		return func(m *model.Member) {
			silent(true)(m)
			e.Name = "etcd"
			m.PodState.Value.Etcd = e
			m.PodState.Value.ContainersReady = map[bool]string{true: "True", false: "False"}[e.Ready]
		}
	}
	r := Judge(asked(3,
		at(0, crash(model.Container{State: "Terminated", Reason: "Error", Restarts: 9})),
		at(1, crash(model.Container{State: "Running", Ready: true, Since: now.Add(-2 * time.Second), Restarts: 8})),
		at(2, crash(model.Container{State: "Running", Ready: true, Since: now.Add(-time.Hour)})),
	), Options{Now: now})
	var got []string
	for _, f := range r.Findings {
		if f.Code == finding.QuorumUnknown || f.Code == finding.MemberNotServing {
			got = append(got, f.Subject+": "+f.Message)
		}
	}
	want := []string{
		": quorum may be lost: 0 of at most 3 voters healthy, 2 needed, 2 unknown: etcd-main-1, etcd-main-2",
		"etcd-main-0: does not respond: no answer in time. The container is Terminated (Error), restarted 9 times",
		"etcd-main-1: does not respond: no answer in time. The container started 2s ago, and was restarted 8 times",
		"etcd-main-2: does not respond: no answer in time",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}
}

func TestHeldMemberThatWasAsked(t *testing.T) {
	r := Judge(cluster(3, at(1, func(m *model.Member) {
		m.State.Value, m.Transitions = "New", []model.Transition{{State: "New", Reason: "Held"}}
		m.Ready.Value.Status, m.Ready.Value.Reason = "False", "NotStarted"
		m.Live = by(model.SourceLive, model.Live{Reached: true, Err: "connection refused"})
	})), Options{Now: now})
	if !slices.ContainsFunc(r.Findings, func(f Finding) bool { return strings.Contains(f.Advice, `{"spec":{"action":null}}`) }) {
		t.Errorf("no finding says how to release it: %+v", r.Findings)
	}
}

func TestCorruptMajorityIsRestored(t *testing.T) {
	corrupt := func(m *model.Member) { m.DataCorrupt = known(model.Condition{Status: "True"}) }
	r := Judge(cluster(3, at(1, corrupt), at(2, corrupt)), Options{Now: now})
	if i := slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Code == finding.DataCorrupt }); i < 0 || !strings.Contains(r.Findings[i].Advice, "etcdmember restore ") {
		t.Errorf("want the advice to restore: %+v", r.Findings)
	}
}

// failsInScript gives a pod a last run that has failed after some time, and a current run of ten seconds. The pod was never ready.
func failsInScript(after time.Duration) func(*model.Pod) {
	return func(p *model.Pod) {
		unready(10 * time.Second)(p)
		p.ReadySince = p.Etcd.Since.Add(-after)
		p.Etcd.Restarts, p.Etcd.Last = 1, model.Termination{Reason: "Error", ExitCode: 1, Started: p.ReadySince, Time: p.Etcd.Since}
	}
}

func TestScriptWithoutLogin(t *testing.T) {
	c := asked(3, pod(0, failsInScript(70*time.Second)))
	entries := []model.LogEntry{{Level: model.LogError, Text: "Failed to enable etcd authentication"}}
	c.Members[0].Logs = []model.Log{{Container: c.Members[0].PodState.Value.Etcd.Name, Previous: true, Entries: entries}}
	if got := fmt.Sprint(Judge(c, Options{Now: now}).Findings); !strings.Contains(got, "ETCDCTL_USER") {
		t.Errorf("the findings lack the fix: %s", got)
	}
}
