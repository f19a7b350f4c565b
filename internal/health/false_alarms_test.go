package health

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// describeAll returns the headline, and all findings with their advice.
func describeAll(c model.Cluster) string {
	r := Judge(c, Options{Now: now})
	text := string(r.Verdict) + ": " + r.Message
	for _, f := range r.Findings {
		text += "\n" + string(f.Code) + " " + f.Subject + ": " + f.Message + " | " + f.Advice
	}
	return text
}

func TestRetriedErrorOfNewPodIsNoCause(t *testing.T) {
	for cause, event := range map[string]model.Event{
		"can't be mounted":   {Reason: "FailedMount", Message: `MountVolume.SetUp failed for volume "token": failed to sync configmap cache`},
		"cannot be attached": {Reason: "FailedAttachVolume", Message: `AttachVolume.Attach failed for volume "pv": timed out`},
		"network or sandbox": {Reason: "FailedCreatePodSandBox", Message: "failed to set up the network"},
	} {
		for _, c := range []struct {
			age               time.Duration
			isRolling, counts bool
		}{{20 * time.Second, false, false}, {2 * time.Minute, true, false}, {2 * time.Minute, false, true}, {10 * time.Minute, true, true}} {
			event.Last = now
			cluster := byPods(3, pod(2, func(p *model.Pod) {
				p.Phase, p.Created, p.ReadySince, p.Ready, p.Trouble = "Pending", now.Add(-c.age), now.Add(-c.age), "False", event
				p.ContainersReady, p.Etcd = "False", model.Container{Name: "etcd", State: "Waiting", Reason: "ContainerCreating"}
			}), at(2, func(m *model.Member) { m.Events = []model.Event{event} }))
			if c.isRolling {
				rollsVolumes(&cluster)
			}
			if got := describeAll(cluster); strings.Contains(got, cause) != c.counts {
				t.Errorf("%+v: %s", c, got)
			}
		}
	}
}

func TestLeaseAfterWakeUp(t *testing.T) {
	for readyFor, isReported := range map[time.Duration]bool{5 * time.Second: false, time.Minute: true} {
		c := druid(3, all(lease(time.Hour)), all(func(m *model.Member) {
			p := &m.PodState.Value
			p.Created, p.Etcd.Since, p.ReadySince = now.Add(-3*time.Minute), now.Add(-3*time.Minute), now.Add(-readyFor)
		}))
		if got := describeAll(c); strings.Contains(got, "LeaseExpired") != isReported || strings.HasPrefix(got, "Healthy") == isReported {
			t.Errorf("ready for %s: %s", readyFor, got)
		}
	}
}

func TestDataThatSidecarHasReplaced(t *testing.T) {
	c := druid(3, logging(1, true, "panic: freepages: failed to get all reachable pages"), at(1, func(m *model.Member) {
		etcd := &m.PodState.Value.Etcd
		etcd.Since, etcd.Restarts = now.Add(-time.Minute), 1
		etcd.Last = model.Termination{Reason: "Error", ExitCode: 2, Time: etcd.Since}
		m.Restarted = []model.Container{*etcd}
	}))
	got := findingsOf(c, finding.ContainerRestarts)
	if !strings.Contains(got, "has recovered") || strings.Contains(got, "is damaged") || strings.Contains(got, "keep its data") {
		t.Error(got)
	}
}

func TestNoEmptyStartBesideCopies(t *testing.T) {
	const nothingToJoin = `{"level":"fatal","msg":"discovery failed","error":"cannot fetch cluster info from peer urls"}`
	for name, addCopy := range map[string]func(*model.Cluster){
		"an archive": func(c *model.Cluster) {
			c.Archives = []model.Archive{{Name: "old", State: model.ArchiveKept, Cluster: c.Key, Member: "main-0"}}
		},
		"a snapshot": func(c *model.Cluster) {
			c.Schedule = by(model.SourceWorkload, model.SnapshotSchedule{Claim: "backups", Last: now.Add(-time.Hour)})
		},
	} {
		// All PVCs of a young cluster are as old as its StatefulSet.
		for _, age := range []time.Duration{30 * 24 * time.Hour, 5 * time.Minute} {
			created := now.Add(-4 * time.Minute)
			c := byPods(3, addCopy, endsWith(0, 1, nothingToJoin), endsWith(1, 1, nothingToJoin), endsWith(2, 1, nothingToJoin), all(func(m *model.Member) {
				m.Claim.Value.Created, m.PodState.Value.Created, m.PodState.Value.ReadySince = created, created, created
			}))
			c.Set.Value.Created = now.Add(-age)
			if got := describeAll(c); strings.Contains(got, "kubectl edit statefulset") || !strings.Contains(got, "etcdmember restore") {
				t.Errorf("%s, created %s ago: %s", name, age, got)
			}
		}
	}
}

func TestOldRejectionDoesNotExplainPartition(t *testing.T) {
	const (
		rejected = `{"level":"warn","msg":"rejected connection on peer endpoint","remote-addr":"10.0.0.9:4000","error":"tls: \"10.0.0.9\" does not ` +
			`match any of DNSNames [\"*.main\"] (lookup 9.0.0.10.in-addr.arpa. on 10.96.0.10:53: no such host)"}` + "\n"
		unreachable = `{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"a1","error":"dial tcp 10.0.0.9:2380: i/o timeout"}` + "\n"
	)
	for ago, isBlamed := range map[time.Duration]bool{0: true, time.Minute: false, 5 * time.Minute: false} {
		c := byPods(3, hangs(0, strings.Repeat(rejected, 20)+strings.Repeat(unreachable, 5)), endsWith(1, 1, ""), endsWith(2, 1, ""))
		m := &c.Members[0]
		m.PodState.Value.ReadySince, m.Logs[0].Entries[0].Time = now.Add(-15*time.Second), now.Add(-ago)
		if got := describeAll(c); strings.Contains(got, "certificate") != isBlamed {
			t.Errorf("rejected %s ago: %s", ago, got)
		}
	}
}

func TestEmbeddedControllerMayLackRoles(t *testing.T) {
	c := druid(3, all(func(m *model.Member) { m.HasEtcdMember, m.PodState.Value.NoAgent = true, true }))
	r := Judge(c, Options{Now: now, ControllerHost: facts.ControllerHost{Namespace: "garden", ServiceAccount: "etcd-druid"}})
	if len(r.Findings) == 0 || !strings.Contains(r.Findings[0].Advice, "log names any missing role") {
		t.Errorf("%+v", r.Findings)
	}
}

// withoutLastPod removes the pod of main-2.
func withoutLastPod(c *model.Cluster) {
	c.Members[2].PodState, c.Members[2].NoPod = model.Fact[model.Pod]{}, true
}

func TestReplacedClaimIsNoCause(t *testing.T) {
	const warning = "pvc data-main-0 is being deleted"
	for _, deleting := range []time.Time{{}, now.Add(-time.Minute)} {
		cluster := byPods(3, withoutLastPod)
		cluster.Members[0].Claim.Value.Deleting = deleting
		cluster.Set.Value.Trouble = model.Event{Reason: "FailedCreate", Message: warning, First: now.Add(-time.Minute), Last: now.Add(-time.Minute)}
		if text := describeAll(cluster); strings.Contains(text, warning) == deleting.IsZero() {
			t.Errorf("with the deletion time %s:\n%s", deleting, text)
		}
	}
}

func TestRestoreIsNoRolloutToWaitFor(t *testing.T) {
	cluster := byPods(3, withoutLastPod, pod(0, unready(time.Minute)), pod(1, unready(time.Minute)))
	cluster.Set.Value.UpdateRevision = "main-new"
	cluster.Members[0].PodState.Value.RevisionHash, cluster.Members[1].PodState.Value.RevisionHash = "main-old", "main-old"
	rollsVolumes(&cluster)
	cluster.MemberTasks[0].Type, cluster.MemberTasks[0].Confirmed = "restore", true
	findings := Judge(cluster, Options{Now: now}).Findings
	i := slices.IndexFunc(findings, func(f Finding) bool { return f.Code == finding.RolloutPending })
	if i < 0 || !strings.HasPrefix(findings[i].Advice, "do not change anything") {
		t.Error(describeAll(cluster))
	}
}

// etcd-druid's etcd container waits for the sidecar. etcd then serves before the probe and the Lease show that.
func TestServingBeforeFirstProbe(t *testing.T) {
	for age, isReported := range map[time.Duration]bool{10 * time.Second: false, 100 * time.Second: false, 4 * time.Minute: true} {
		c := asked(3, all(lease(time.Hour)), all(func(m *model.Member) {
			p := &m.PodState.Value
			unready(age)(p)
			p.Created, p.ReadySince = p.Etcd.Since, p.Etcd.Since
		}))
		got := describeAll(c)
		if strings.Contains(got, "LeaseExpired") != isReported || strings.Contains(got, "ContainerNotReady") != isReported {
			t.Errorf("after %s: %s", age, got)
		}
	}
}

// Published roles lag behind a handover, but a member serves only while there is a leader.
func TestRolesAfterHandover(t *testing.T) {
	c := cluster(3, all(observed(now, func(m *model.Member) { m.SubState.Value = "Follower" })))
	if got := describeAll(c); !strings.HasPrefix(got, "Healthy") {
		t.Errorf("without a task: %s", got)
	}
	rollsVolumes(&c)
	if got := describeAll(c); strings.Contains(got, "NoLeaderKnown") {
		t.Errorf("during a roll: %s", got)
	}
}
