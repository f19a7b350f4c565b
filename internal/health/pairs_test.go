package health

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These tests have the pairs of faults on which the last step has led in a circle, or nowhere.

func servingAll(c *model.Cluster) {
	all(func(m *model.Member) {
		m.Live, m.Alarms = by(model.SourceLive, model.Live{Reached: true, Serves: true}), by(model.SourceLive, []string(nil))
		m.DBSize, m.DBSizeInUse = by(model.SourceLive, int64(1<<20)), by(model.SourceLive, int64(1<<20))
		m.DBSizeQuota = by(model.SourceLive, int64(8<<20))
	})(c)
	c.Members[0].SubState = by(model.SourceLive, "Leader")
}

func raisesNoSpace(m *model.Member) { m.Alarms.Value = []string{"NOSPACE"} }

// lostFullVolume has main-2 crash on a new PVC. Its EtcdMember still describes the old volume.
func lostFullVolume(c *model.Cluster) {
	endsWith(2, 1, `{"level":"fatal","msg":"discovery failed","error":"member 1 has already been bootstrapped"}`)(c)
	recreated(5*time.Minute, 2)(c)
	m := &c.Members[2]
	m.Live.Value, m.Transitions = model.Live{Err: "connection refused"}, []model.Transition{{State: "Started", Time: now.Add(-time.Hour)}}
	m.ID, m.DBSize = by(model.SourceObserver, "a2"), by(model.SourceObserver, int64(8<<20))
	m.Verification = &model.Verification{IsDamaged: true, At: now.Add(-10 * time.Minute), MemberID: "a2"}
}

// scaledIn leaves main-3 with an EtcdMember, but without a pod.
func scaledIn(c *model.Cluster) {
	all(func(m *model.Member) { m.HasEtcdMember = true })(c)
	c.Wanted.Value, c.Set.Value.Replicas = 3, 3
	m := &c.Members[3]
	m.NoPod, m.PodState, m.Live.Value = true, model.Fact[model.Pod]{}, model.Live{NotAsked: true, Err: "the member has no pod"}
}

// leaderless has members fail their reads, with a last message in their logs.
func leaderless(log string, members ...int) func(*model.Cluster) {
	return func(c *model.Cluster) {
		for _, i := range members {
			hangs(i, log)(c)
			cutOff(&c.Members[i])
		}
	}
}

func TestLastStepOfPairs(t *testing.T) {
	const (
		refusedWrite = `{"level":"warn","msg":"failed to apply request","took":"24µs","error":"etcdserver: no space"}`
		missesPeer   = `{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"a1","error":"dial tcp 10.0.0.2:2380: i/o timeout"}`
		missesPod    = `{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"a3",` +
			`"error":"dial tcp: lookup main-3.main.ns.svc on 10.96.0.10:53: no such host"}`
		byClient  = `{"level":"warn","msg":"rejected connection on client endpoint","error":"remote error: tls: bad certificate"}`
		untrusted = `{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"a1",` +
			`"error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}`
	)
	differs := at(2, func(m *model.Member) {
		m.ID, m.TaskComparison = by(model.SourceLive, "a2"), &model.Comparison{Result: model.ComparisonDiffers, At: now.Add(-time.Minute), MemberID: "a2"}
	})
	foreignAlarm := live(0, func(l *model.Live) { l.Alarms = []model.Alarm{{MemberID: "ff", Type: "NOSPACE"}} })
	nearQuota := all(func(m *model.Member) { m.DBSize.Value = 7 << 20 })
	damaged := at(1, func(m *model.Member) {
		m.ID, m.Verification = by(model.SourceLive, "a1"), &model.Verification{IsDamaged: true, At: now.Add(-time.Minute), MemberID: "a1"}
	})
	disputed := func(c *model.Cluster) {
		for i, id := range []string{"a0", "a1"} {
			m := &c.Members[i]
			m.ID, m.TaskComparison = by(model.SourceLive, id), &model.Comparison{Result: model.ComparisonDisputed, At: now.Add(-time.Second), MemberID: id}
		}
	}
	waitingRoll := func(c *model.Cluster) {
		c.MemberTasks = []model.MemberTask{{
			Name: "t", Type: "rollVolumes", Phase: "Waiting", Reason: "Strangers", Desired: "Run", Created: now.Add(-time.Hour), Watched: now,
		}}
	}
	removed := all(func(m *model.Member) {
		m.Voters = by(model.SourceLive, []model.Listed{{ID: "a0", Name: "main-0"}, {ID: "a1", Name: "main-1"}, {ID: "a2", Name: "main-2"}})
	})
	slowThenSilent := func(c *model.Cluster) {
		hangs(2, "")(c)
		m := &c.Members[2]
		m.PodState.Value.Etcd.Since, m.Live.Value = now.Add(-2*time.Hour), model.Live{Reached: true, Err: "the request timed out"}
		m.Logs = []model.Log{{Container: "etcd", Entries: []model.LogEntry{
			{Level: model.LogWarning, Time: now.Add(-time.Minute), Text: "apply request took too long", Took: 2 * time.Second, Repeats: 50},
		}}}
	}
	distrustfulThenSilent := func(c *model.Cluster) {
		slowThenSilent(c)
		c.Members[2].Logs[0].Entries[0] = model.LogEntry{
			Level: model.LogWarning, Time: now.Add(-time.Minute), Repeats: 20, Peer: model.LoggedPeer{ID: "a1"},
			Text: "prober detected unhealthy status: tls: failed to verify certificate: x509: certificate signed by unknown authority",
		}
		rejection := model.LogEntry{Level: model.LogWarning, Time: now.Add(-time.Minute), Repeats: 20,
			Text: "rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate signed by unknown authority"}
		rejection.Rejected.From = "10.0.0.1"
		c.Members[2].Logs[0].Entries = append(c.Members[2].Logs[0].Entries, rejection)
	}
	hangBesideCrashes := func(c *model.Cluster) {
		for i := range c.Members {
			hangs(i, `{"level":"info","msg":"restore consistentIndex"}`)(c)
			m := &c.Members[i]
			m.SubState, m.PodState.Value.Etcd.Since = model.Fact[string]{}, now.Add(-2*time.Hour)
			m.Live.Value = model.Live{Reached: true, Err: "the request timed out"}
			if etcd := &m.PodState.Value.Etcd; i > 0 {
				etcd.Since, etcd.Restarts, m.Live.Value.Err = now.Add(-3*time.Second), 17, "connection refused"
			}
		}
	}
	emptyAndCrashing := func(c *model.Cluster) {
		leaderless(missesPeer, 0)(c)
		for _, i := range []int{1, 2} {
			endsWith(i, 1, `{"level":"fatal","msg":"discovery failed","error":"member 1 has already been bootstrapped"}`)(c)
			c.Members[i].Live.Value = model.Live{Err: "connection refused"}
		}
		recreated(5*time.Minute, 0, 1, 2)(c)
	}
	publishedHang := func(c *model.Cluster) {
		for i := range c.Members {
			m, published := &c.Members[i], voter(i)
			published.Claim, published.PodState = m.Claim, m.PodState
			*m = published
			observed(now, alarmed)(m)
		}
		hangs(2, "")(c)
		m := &c.Members[2]
		notServing("NotAnswering")(m)
		m.PodState.Value.Etcd.Since = now.Add(-2 * time.Hour)
		m.Logs = []model.Log{{Container: "etcd", Entries: []model.LogEntry{
			{Level: model.LogInfo, Time: now.Add(-90 * time.Minute), Text: "a2 is starting a new election at term 2"},
			{Level: model.LogWarning, Time: now.Add(-time.Hour), Text: "failed to apply request: etcdserver: no space"},
		}}}
	}
	rejected := func(c *model.Cluster) {
		for i := range c.Members {
			c.Members[i].Live.Value = model.Live{NotAsked: true, Err: "authentication handshake failed"}
			c.Members[i].SubState = model.Fact[string]{}
			c.Members[i].PodState.Value.ReadsWhenReady = false
		}
		hangs(1, untrusted)(c)
	}
	for name, tc := range map[string]struct {
		cluster   model.Cluster
		want, not string
	}{
		"an alarm, and a full volume that is lost": {byPods(3, servingAll, at(0, raisesNoSpace), lostFullVolume), "alarm disarm", "compact"},
		"a full volume that is lost":               {byPods(3, servingAll, lostFullVolume), "etcdmember replace sts/main main-2", "compact"},
		"an alarm, and different data":             {byPods(3, servingAll, at(0, raisesNoSpace), differs), "copy the data of every member", "compact"},
		"a full database, and different data": {
			byPods(3, servingAll, nearQuota, at(0, raisesNoSpace), differs), "copy the data of every member", "replace sts/main",
		},
		"a database near its quota": {byPods(3, servingAll, nearQuota), "kubectl etcdmember defrag sts/main --compact", "--disarm"},
		"an alarm, and a member that is cut off": {
			byPods(3, servingAll, at(0, raisesNoSpace), leaderless(missesPeer+"\n"+refusedWrite, 2)), "reach each other", "defrag",
		},
		"a client that refused the certificate, and a member that is cut off": {
			byPods(3, servingAll, leaderless(missesPeer+"\n"+byClient, 2)), "reach each other", "certificate",
		},
		"a scale-in": {byPods(4, servingAll, scaledIn), "remove-member sts/main main-3", "describe"},
		"a scale-in, and a member that is cut off":    {byPods(4, servingAll, scaledIn, leaderless(missesPeer+"\n"+missesPod, 0, 1, 2)), "reach each other", "DNS"},
		"a scale-in, and a lost volume":               {byPods(4, servingAll, scaledIn, lostFullVolume, leaderless(missesPeer, 0, 1)), "--replicas=4", "remove-member"},
		"a scale-in, and a waiting task":              {byPods(4, servingAll, scaledIn, waitingRoll), "rollout abort task/t", "remove-member"},
		"a scale-in after the removal":                {byPods(4, servingAll, scaledIn, removed), "adopt --prune", "remove-member"},
		"damage, and a lost volume":                   {byPods(3, servingAll, damaged, lostFullVolume), "replace sts/main main-2", "main-1"},
		"damage, a lost volume, and a comparison":     {byPods(3, servingAll, damaged, lostFullVolume, disputed), "restore the data of main-0", "compare"},
		"a hang, and two crashes":                     {byPods(3, servingAll, hangBesideCrashes), "does not recognize the cause", "hangs"},
		"all volumes lost, and two crashes":           {byPods(3, servingAll, emptyAndCrashing), "set replicas to 0", "replace"},
		"a member that was slow, and hangs":           {byPods(3, servingAll, slowThenSilent), "kubectl delete pod main-2", "roll-volumes"},
		"a corrected certificate, and a hang":         {byPods(3, servingAll, distrustfulThenSilent), "kubectl delete pod main-2", "certificate"},
		"an alarm, and a hang that is only published": {byPods(3, publishedHang), "kubectl delete pod main-2", "reach each other"},
		"a wrong certificate, and a new pod":          {byPods(3, servingAll, rejected), "certificates of one CA", "endpoint health"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := firstStep(Judge(tc.cluster, Options{Now: now})); !strings.Contains(got, tc.want) || strings.Contains(got, tc.not) {
				t.Errorf("the first step is %q, want %q in it, and not %q", got, tc.want, tc.not)
			}
		})
	}
	wantAdvice(t, Judge(byPods(3, servingAll, nearQuota, at(0, raisesNoSpace), damaged), Options{Now: now}), "etcdmember defrag",
		"Stop the clients until you have replaced main-1", "except main-1")
	// A member that is only cut off may still settle the dispute.
	wantAdvice(t, Judge(byPods(3, servingAll, damaged, leaderless(missesPeer, 2), disputed), Options{Now: now}), "etcdmember restore", "copy the data of every member")
	withIDs := all(func(m *model.Member) { m.ID = known("id-of-" + m.Name) }) // Only these prove that the alarm's member is gone.
	wantAdvice(t, Judge(byPods(3, servingAll, withIDs, foreignAlarm, differs), Options{Now: now}), "AlarmRaised", "see finding AlarmOfRemovedMember")
}

func TestNoFindingDescribesLostData(t *testing.T) {
	isAboutData := func(f Finding) bool { return f.Code == finding.DatabaseNearQuota || f.Code == finding.DataCorrupt }
	if r := Judge(byPods(3, servingAll, lostFullVolume), Options{Now: now}); slices.ContainsFunc(r.Findings, isAboutData) {
		t.Errorf("the findings describe data that is lost: %+v", r.Findings)
	}
}

func TestCertificateErrorEnds(t *testing.T) {
	for age, isReported := range map[time.Duration]bool{5 * time.Second: true, 2 * time.Minute: false} {
		c := byPods(3, servingAll, at(1, func(m *model.Member) {
			m.Logs = []model.Log{{Container: "etcd", Entries: []model.LogEntry{{
				Level: model.LogWarning, Time: now.Add(-age), Repeats: 20, Peer: model.LoggedPeer{ID: "a0"},
				Text: "prober detected unhealthy status: tls: failed to verify certificate: x509: certificate signed by unknown authority",
			}}}}
		}))
		if got := findingsOf(c, finding.EtcdComplains); strings.HasPrefix(got, "Warning") != isReported {
			t.Errorf("with an error that is %s old, the finding is %q", age, got)
		}
	}
}
