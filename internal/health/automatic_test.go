package health

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	lostMember   = "etcd-main-2"
	damagedLine  = `{"level":"panic","ts":"2026-12-01T11:59:30Z","msg":"failed to open database","error":"invalid database"}`
	emptyLine    = `{"level":"fatal","ts":"2026-12-01T11:59:30Z","msg":"discovery failed","error":"member a2 has already been bootstrapped"}`
	removedLine  = `{"level":"fatal","ts":"2026-12-01T11:59:30Z","msg":"server error","error":"the member has been permanently removed from the cluster"}`
	unknownCrash = `{"level":"fatal","ts":"2026-12-01T11:59:30Z","msg":"something new"}`
)

var wentDown = now.Add(-20 * time.Minute)

// ordered is a StatefulSet with a standing order of 10m, whose last member has not served since wentDown.
func ordered(n int, spoil ...func(*model.Cluster)) model.Cluster {
	c := asked(n)
	c.Key.Kind, c.Etcd, c.Backups = model.KindStatefulSet, model.Fact[model.Etcd]{}, model.Fact[model.Backups]{}
	c.Order = &model.StandingOrder{After: 10 * time.Minute}
	c.Set.Value.Created, c.Set.Value.PodManagement = now.Add(-30*24*time.Hour), "Parallel"
	for i := range c.Members {
		m := &c.Members[i]
		m.Lease, m.LeaseRole, m.EtcdStatus = model.Fact[time.Time]{}, model.Fact[string]{}, model.Fact[model.EtcdStatusMember]{}
		m.HasEtcdMember, m.PodState.Value.NoAgent, m.Claim.Value.Created = true, true, c.Set.Value.Created
	}
	fallSilent(&c.Members[2])
	for _, f := range spoil {
		f(&c)
	}
	return c
}

func fallSilent(m *model.Member) {
	*m = model.Member{Name: m.Name, Pod: m.Pod, HasEtcdMember: true, ID: by(model.SourceObserver, m.ID.Value), PodState: m.PodState, Claim: m.Claim}
	m.Live = by(model.SourceLive, model.Live{Reached: true, Err: "connection refused"})
	m.Ready = by(model.SourceObserver, model.Condition{Status: "Unknown", Reason: "NotAnswering", Since: wentDown})
	p := &m.PodState.Value
	p.Ready, p.ContainersReady, p.ReadySince, p.Etcd.Ready = "False", "False", wentDown, false
}

func onLost(f func(*model.Member)) func(*model.Cluster) { return at(2, f) }

func exitsWith(line string) func(*model.Cluster) {
	return onLost(func(m *model.Member) {
		etcd := &m.PodState.Value.Etcd
		etcd.State, etcd.Reason, etcd.Restarts = "Waiting", "CrashLoopBackOff", 3
		etcd.Last = model.Termination{Reason: "Error", ExitCode: 2, Started: now.Add(-31 * time.Second), Time: now.Add(-29 * time.Second)}
		m.Logs = []model.Log{{Container: "etcd", Previous: true, Entries: logs.Parse(line)}}
	})
}

func hasNoPlace(m *model.Member) {
	m.PodState.Value = model.Pod{UID: "p", Phase: "Pending", Reason: "Unschedulable", Created: wentDown, RevisionHash: "r1", NoAgent: true, Etcd: model.Container{Name: "etcd"}}
}

func hasNewClaim(m *model.Member) {
	m.Claim.Value.Created, m.PodState.Value.Created = wentDown, wentDown
}

var (
	damagedData = exitsWith(damagedLine)
	goneVolume  = onLost(func(m *model.Member) { hasNoPlace(m); m.Claim.Value.Phase = "Lost" })
	deletedNode = onLost(func(m *model.Member) { hasNoPlace(m); m.Claim.Value.Node, m.Claim.Value.NoNode = "node2", true })
	emptyVolume = func(c *model.Cluster) { exitsWith(emptyLine)(c); hasNewClaim(&c.Members[2]) }
)

func onSilentNode(isFenced bool) func(*model.Cluster) {
	return onLost(func(m *model.Member) {
		hasNoPlace(m)
		m.Claim.Value.Node, m.VolumeNodes = "node2", []model.Node{{Name: "node2", Ready: "Unknown", Since: wentDown, OutOfService: isFenced}}
	})
}

func TestOrderActsOnProof(t *testing.T) {
	for name, tc := range map[string]struct {
		spoil func(*model.Cluster)
		cause v1alpha1.ReplacementCause
	}{
		"a volume that is gone": {goneVolume, v1alpha1.CauseVolumeGone},
		"an empty volume":       {emptyVolume, v1alpha1.CauseVolumeEmpty},
		"a deleted node":        {deletedNode, v1alpha1.CauseNodeGone},
		"a node out of service": {onSilentNode(true), v1alpha1.CauseNodeGone},
		"damaged data":          {damagedData, v1alpha1.CauseDataDamaged},
	} {
		c := ordered(3, tc.spoil)
		r := Judge(c, Options{Now: now})
		want := v1alpha1.AutomaticReplacement{Cause: tc.cause, ClaimUID: "u" + lostMember}
		if got := r.Replacement; got.Member != lostMember || got.Proof != want || !got.IsDue(now) {
			t.Errorf("%s: %+v, want %+v. The findings are %+v", name, got, want, r.Findings)
		}
		c.Order = nil
		if without := Judge(c, Options{Now: now}); without.Replacement.Member != "" || without.Verdict != r.Verdict || len(without.Findings) != len(r.Findings)-1 {
			t.Errorf("%s: without an order, the report is %+v", name, without)
		}
	}
}

func TestOrderNeedsPerson(t *testing.T) {
	const noProof = "nothing proves"
	type spoils = []func(*model.Cluster)
	with := func(f func(*model.Cluster)) spoils { return spoils{damagedData, f} }
	etcdOfLost := func(f func(*model.Container)) func(*model.Cluster) {
		return onLost(func(m *model.Member) { f(&m.PodState.Value.Etcd) })
	}
	for name, tc := range map[string]struct {
		size     int
		spoil    spoils
		obstacle string
	}{
		"a member that hangs":    {3, nil, noProof},
		"an unknown crash":       {3, spoils{exitsWith(unknownCrash)}, noProof},
		"two restarts":           {3, with(etcdOfLost(func(c *model.Container) { c.Restarts = 2 })), noProof},
		"damage as a warning":    {3, spoils{exitsWith(strings.Replace(damagedLine, "panic", "warn", 1))}, noProof},
		"an earlier run's log":   {3, with(etcdOfLost(func(c *model.Container) { c.Last.Started = now.Add(-10 * time.Second) })), noProof},
		"a run that lasts":       {3, with(etcdOfLost(func(c *model.Container) { c.State, c.Reason, c.Since = "Running", "", now.Add(-2*time.Minute) })), noProof},
		"an unread log":          {3, with(onLost(func(m *model.Member) { m.Logs = nil })), noProof},
		"no data on an old PVC":  {3, spoils{exitsWith(emptyLine)}, noProof},
		"a new PVC, and a crash": {3, spoils{exitsWith(unknownCrash), onLost(hasNewClaim)}, noProof},
		"a new PVC with data":    {3, spoils{emptyVolume, claim(2, func(c *model.Claim) { c.Prefilled = true })}, noProof},
		"a zone without nodes":   {3, spoils{deletedNode, claim(2, func(c *model.Claim) { c.Node, c.Zone = "", "a" })}, noProof},
		"a silent node":          {3, spoils{onSilentNode(false)}, noProof},
		"a node that is not fenced": {3, with(onLost(func(m *model.Member) {
			m.Node = by(model.SourceNode, model.Node{Name: "node2", Ready: "Unknown", Since: wentDown})
		})), "not known to be off"},
		"a removed member": {3, spoils{damagedData, func(c *model.Cluster) {
			c.Members[0].Live.Value.List, c.Members[1].Live.Value.List = list(2), list(2)
		}}, "MemberNotJoined"},
		"a second member": {5, with(at(1, fallSilent)), "are not known to be healthy"},
		"a lost quorum":   {3, with(at(1, fallSilent)), "are not known to be healthy"},
		"a split": {3, with(onLost(func(m *model.Member) {
			m.Live.Value, m.ClusterID = model.Live{Reached: true, Leader: "b2", ServeErr: "timeout"}, by(model.SourceLive, "c2")
		})), "ClusterSplit"},
		"a removed member without a list": {3, spoils{exitsWith(removedLine), func(c *model.Cluster) {
			c.Members[0].Live.Value.List, c.Members[1].Live.Value.List = nil, nil
		}}, "was removed"},
		"differing data": {5, with(at(1, func(m *model.Member) {
			m.TaskComparison = &model.Comparison{Result: model.ComparisonDisputed, At: now.Add(-time.Minute), MemberID: m.ID.Value}
		})), "HashesDiffer"},
		"an alarm": {3, with(at(0, func(m *model.Member) { m.Live.Value.Alarms = []model.Alarm{{Type: "NOSPACE", MemberID: "a2"}} })), "alarm"},
		"restored data": {3, with(at(0, func(m *model.Member) {
			m.Restoration = &model.Restoration{Status: "Succeeded", Type: "FromSnapshot", Start: now.Add(-time.Hour), WritesMayBeLost: true}
		})), "DataRestored"},
		"a young majority": {3, with(func(c *model.Cluster) {
			for i := range 2 {
				c.Members[i].Claim.Value.Created, c.Members[i].PodState.Value.Created = now.Add(-time.Hour), now.Add(-time.Hour)
			}
		}), "ClaimYoung"},
		"a younger voter":      {5, with(claim(1, func(c *model.Claim) { c.Created = wentDown.Add(time.Minute) })), "may have begun after"},
		"a voter as young":     {5, with(claim(1, func(c *model.Claim) { c.Created = wentDown.Add(-time.Minute) })), "may have begun after"},
		"a voter's unread PVC": {3, with(at(1, func(m *model.Member) { m.Claim = model.Fact[model.Claim]{} })), "may have begun after"},
		"a voter that has rejoined": {5, with(at(1, func(m *model.Member) {
			m.Restoration = &model.Restoration{Status: "Succeeded", Type: "FromLeader", Start: wentDown.Add(time.Minute)}
		})), "may have begun after"},
		"a failure that the controller saw late": {5, spoils{
			damagedData, claim(1, func(c *model.Claim) { c.Created = wentDown.Add(-time.Hour) }),
			pod(2, func(p *model.Pod) { p.ReadySince = wentDown.Add(-2 * time.Hour) }),
		}, "may have begun after"},
		"a rollout":            {3, with(pod(0, func(p *model.Pod) { p.RevisionHash = "r0" })), "rollout"},
		"an unseen template":   {3, with(func(c *model.Cluster) { c.Set.Value.Generation++ }), "rollout"},
		"a bad template":       {3, with(func(c *model.Cluster) { c.NextPod = &model.NextPod{Missing: []string{"ConfigMap a"}} }), "NextPodFails"},
		"a deletion":           {3, with(func(c *model.Cluster) { c.Set.Value.Deleting = now }), "being deleted"},
		"a new task":           {3, with(func(c *model.Cluster) { c.MemberTasks = []model.MemberTask{{Name: "t", Created: now}} }), "task is not finished"},
		"a task of druid":      {3, with(func(c *model.Cluster) { c.Tasks = []model.Task{{Name: "t"}} }), "task is not finished"},
		"an unrecorded ending": {3, with(func(c *model.Cluster) { c.Order.Record.Task = "t" }), "task is not finished"},
		"a Hold":               {3, with(onLost(func(m *model.Member) { m.Held = true })), "held"},
		"a suspended Etcd":     {3, with(etcd(func(e *model.Etcd) { e.Suspended = true })), "suspended"},
		"a keeper at work": {3, with(onLost(func(m *model.Member) {
			m.PodState.Value.Etcd.State, m.PodState.Value.Etcd.Since = "Running", now
			m.Restoration = &model.Restoration{Status: "InProgress", Start: now}
		})), "getting its data"},
		"another operator": {3, with(func(c *model.Cluster) { c.Set.Value.Owner = "EtcdCluster/main" }), "owns the StatefulSet"},
		"an unread object": {3, with(func(c *model.Cluster) { c.Problems = []model.Problem{{Subject: "a PVC", Err: errors.New("denied")}} }), "could not be read"},
		"a stopped order":  {3, with(func(c *model.Cluster) { c.Order.Record.Stopped = "task/t was deleted" }), "task/t was deleted"},
		"an invalid order": {3, with(func(c *model.Cluster) { c.Order.Invalid = "1m is too short" }), "too short"},
		"a preStop hook":   {3, with(etcdOfLost(func(c *model.Container) { c.LeavesOnStop = true })), "next step"},
		"no EtcdMembers": {3, with(func(c *model.Cluster) {
			for i := range c.Members {
				c.Members[i].HasEtcdMember = false
			}
		}), "no EtcdMembers"},
	} {
		r := Judge(ordered(tc.size, tc.spoil...), Options{Now: now})
		if got := r.Replacement; got.Member != "" || got.Obstacle == "" || !strings.Contains(got.Obstacle, tc.obstacle) {
			t.Errorf("%s: %+v, want the obstacle %q", name, got, tc.obstacle)
		} else if last := r.Findings[len(r.Findings)-1]; !strings.Contains(last.Message, got.Obstacle) || last.Severity != finding.Notice {
			t.Errorf("%s: the user is told %+v", name, last)
		}
	}
}

func TestOrderYieldsToPlanAndController(t *testing.T) {
	c := ordered(3, damagedData)
	refusal := facts.Refusal{Task: advice.Replace(c.Key, lostMember, "").Task(), Reason: v1alpha1.TaskReasonNextPodFails, Message: "a ConfigMap is missing"}
	for _, o := range []Options{{Now: now, Tried: facts.Trial{Refusal: refusal}}, {Now: now, ControllerDown: "the controller has no pod"}} {
		if got := Judge(c, o).Replacement; got.Obstacle == "" {
			t.Errorf("with %+v: %+v", o, got)
		}
	}
}

func TestOrderWaits(t *testing.T) {
	for want, order := range map[string]model.StandingOrder{
		"as soon as":               {After: 20 * time.Minute},
		"in 10m, because":          {After: 30 * time.Minute},
		"in 7m, because":           {After: 10 * time.Minute, Record: model.OrderRecord{Task: "t", Ended: now.Add(-3 * time.Minute)}},
		"in 1h, which is a day":    {After: 10 * time.Minute, Record: model.OrderRecord{Replaced: now.Add(-23 * time.Hour)}},
		"as soon as no other clus": {After: 10 * time.Minute, Record: model.OrderRecord{Replaced: now.Add(-24 * time.Hour)}},
	} {
		c := ordered(3, damagedData)
		c.Order = &order
		got, isDue := findingsOf(c, finding.AutomaticReplacement), Judge(c, Options{Now: now}).Replacement.IsDue(now)
		if !strings.Contains(got, "replaces "+lostMember+" automatically "+want) || isDue != strings.HasPrefix(want, "as soon") {
			t.Errorf("%+v: %q, due: %t, want %q", order, got, isDue, want)
		}
	}
}

func TestOrderIsSilent(t *testing.T) {
	for name, c := range map[string]model.Cluster{
		"healthy":      asked(3),
		"hibernated":   ordered(3, damagedData, func(c *model.Cluster) { c.Wanted.Value = 0 }),
		"under a task": ordered(3, damagedData, rollsVolumes),
	} {
		c.Order = &model.StandingOrder{After: 10 * time.Minute}
		if r := Judge(c, Options{Now: now}); r.Replacement.Member+r.Replacement.Obstacle != "" || findingsOf(c, finding.AutomaticReplacement) != "" {
			t.Errorf("%s: %+v", name, r.Replacement)
		}
	}
}
