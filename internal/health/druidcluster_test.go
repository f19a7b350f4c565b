package health

import (
	"fmt"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func by[T any](source model.Source, v T) model.Fact[T] { return model.Known(v, source, now) }

// druid makes a healthy cluster of n members as today's druid shows it, etcd-main-0 leading, and lets a test spoil it.
func druid(n int, spoil ...func(*model.Cluster)) model.Cluster {
	c := model.Cluster{
		Key:           model.Key{Namespace: "shoot", Kind: model.KindEtcd, Name: "etcd-main"},
		Wanted:        by(model.SourceWorkload, n),
		PodsRead:      true,
		PeerTLSWanted: by(model.SourceWorkload, true),
		Backups: by(model.SourceSnapshotLease, model.Backups{
			Full:         model.Snapshot{Time: now.Add(-2 * time.Hour), Revision: 90},
			Delta:        model.Snapshot{Time: now.Add(-time.Minute), Revision: 100},
			FullSchedule: "0 */24 * * *", FullInterval: 24 * time.Hour, DeltaPeriod: 5 * time.Minute,
		}),
		Etcd: by(model.SourceEtcdStatus, model.Etcd{
			Generation: 3, ObservedGeneration: 3, StatusMembers: n, StorageClass: "fast", StorageCapacity: 1 << 30,
			LastOperation: model.Operation{Type: "Reconcile", State: "Succeeded", Time: now.Add(-time.Hour)},
			Conditions: []model.Condition{
				{Type: "Ready", Status: "True", Reason: "Quorate"}, {Type: "AllMembersReady", Status: "True", Reason: "AllMembersReady"},
			},
		}),
		Set: by(model.SourceWorkload, model.StatefulSet{
			UID: "set", Replicas: n, ReadyReplicas: n, CurrentRevision: "r1", UpdateRevision: "r1", Generation: 1, ObservedGeneration: 1,
		}),
	}
	for i := range n {
		c.Members = append(c.Members, sidecar(i))
	}
	for _, f := range spoil {
		f(&c)
	}
	return c
}

func sidecar(i int) model.Member {
	name := fmt.Sprintf("etcd-main-%d", i)
	role := "Member"
	if i == 0 {
		role = "Leader"
	}
	id := fmt.Sprintf("%x", 0xa0+i)
	return model.Member{
		Name: name, Pod: name, Created: now.Add(-24 * time.Hour),
		ID: by(model.SourceMemberLease, id), ClusterID: by(model.SourceMemberLease, "c1"),
		State:     by(model.SourcePod, "Started"),
		Lease:     model.Known(now.Add(-5*time.Second), model.SourceMemberLease, now.Add(-5*time.Second)),
		LeaseRole: by(model.SourceMemberLease, role), PeerTLSConfigured: by(model.SourceMemberLease, true),
		EtcdStatus:  by(model.SourceEtcdStatus, model.EtcdStatusMember{ID: id, Role: role, Status: "Ready", Reason: "LeaseSucceeded"}),
		DBSizeQuota: by(model.SourceWorkload, int64(8<<30)),
		PodState: by(model.SourcePod, model.Pod{
			UID: "p", Phase: "Running", Node: fmt.Sprint("node", i), Created: now.Add(-24 * time.Hour), Ready: "True", ContainersReady: "True",
			RevisionHash: "r1", OwnerUID: "set",
			Etcd: model.Container{Name: "etcd", Ready: true, State: "Running", Since: now.Add(-24 * time.Hour)},
		}),
		Claim: by(model.SourceClaim, model.Claim{
			Name: "etcd-main-" + name, UID: "u" + name, Phase: "Bound", Volume: "pv-" + name, StorageClass: "fast", Requested: 1 << 30, Capacity: 1 << 30,
		}),
	}
}

func pod(i int, f func(*model.Pod)) func(*model.Cluster) {
	return at(i, func(m *model.Member) { f(&m.PodState.Value) })
}

func rollsVolumes(c *model.Cluster) {
	c.MemberTasks = []model.MemberTask{{Name: "main-roll", UID: "u1", Type: "rollVolumes", Phase: "Running", Watched: now, Created: now.Add(-time.Minute)}}
}

func sidecarWithoutImage(p *model.Pod) {
	p.Other = model.Container{Name: "backup-restore", State: "Waiting", Reason: "ImagePullBackOff", Image: "registry/etcdbrctl:v1"}
}

func unready(since time.Duration) func(*model.Pod) {
	return func(p *model.Pod) {
		p.Ready, p.ContainersReady, p.Etcd.Ready = "False", "False", false
		p.Etcd.Since = now.Add(-since)
	}
}

func noLongerStarted(m *model.Member) { m.State = model.Fact[string]{} }

func lease(age time.Duration) func(*model.Member) {
	return func(m *model.Member) {
		m.Lease = model.Known(now.Add(-age), model.SourceMemberLease, now.Add(-age))
	}
}

func etcd(f func(*model.Etcd)) func(*model.Cluster) {
	return func(c *model.Cluster) { f(&c.Etcd.Value) }
}

func claim(i int, f func(*model.Claim)) func(*model.Cluster) {
	return at(i, func(m *model.Member) { f(&m.Claim.Value) })
}

// situation is a cluster and the expected report.
type situation struct {
	cluster model.Cluster
	verdict verdict.Verdict
	reason  finding.Code
	quorum  string // state, healthy/voters, needed
	// health is each member's first letter, in the order of names: H, U, S, ?, M, - (Stopped), N(otJudged).
	health, leader, codes string
}

func (s situation) check(t *testing.T) {
	t.Helper()
	r := Judge(s.cluster, Options{Now: now})
	health, codes := glance(t, r)
	check(t, "verdict", r.Verdict, s.verdict)
	check(t, "reason", r.Reason, s.reason)
	check(t, "quorum", fmt.Sprintf("%s %d/%d %d", r.Quorum.State, r.Quorum.Healthy, r.Quorum.Voters, r.Quorum.Needed), s.quorum)
	check(t, "health", health, s.health)
	check(t, "leader", r.Leader, s.leader)
	check(t, "findings", codes, s.codes)
	if t.Failed() {
		t.Logf("message: %s", r.Message)
	}
}
