package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// firstStep returns the step with which a terminal's screen ends.
func firstStep(r Report) string {
	for _, f := range r.Findings {
		if f.IsNext() {
			first, _ := f.Steps.Beginning()
			return first.String()
		}
	}
	return ""
}

func TestNextStep(t *testing.T) {
	const (
		full         = `{"level":"warn","msg":"alarm raised","alarm":"NOSPACE","from":"a0"}`
		bootstrapped = `{"level":"fatal","msg":"discovery failed","error":"member 1 has already been bootstrapped"}`
		election     = `{"level":"error","msg":"Health check error","path":"/readyz",` +
			`"reason":"[+]serializable_read ok\n[-]linearizable_read failed: etcdserver: leader changed\n[+]non_learner ok\n"}`
	)
	serving := all(func(m *model.Member) {
		m.Live, m.Alarms = by(model.SourceLive, model.Live{Reached: true, Serves: true}), by(model.SourceLive, []string(nil))
	})
	noSpace := at(0, func(m *model.Member) { m.Alarms.Value = []string{"NOSPACE"} })
	hung := func(log string) func(*model.Cluster) {
		return func(c *model.Cluster) {
			hangs(2, log)(c)
			c.Members[2].PodState.Value.Etcd.Since = now.Add(-2 * time.Hour)
			c.Members[2].Live.Value = model.Live{Reached: true, Err: "the request timed out"}
		}
	}
	down := at(2, func(m *model.Member) { m.Live.Value = model.Live{Err: "connection refused"} })
	// main-1 is between two crashes. Both main-1 and main-2 have started so recently that the quorum is unknown.
	restarted := func(c *model.Cluster) {
		hangs(0, "")(c)
		hangs(1, "")(c)
		c.Members[0].Live.Value = model.Live{Reached: true, ServeErr: "etcdserver: no leader"}
		c.Members[1].Live.Value = model.Live{Reached: true, Err: "connection refused"}
		etcd := &c.Members[1].PodState.Value.Etcd
		etcd.Since, etcd.Restarts, etcd.Last = now.Add(-4*time.Second), 11, model.Termination{Reason: "Error", ExitCode: 137, Time: now.Add(-time.Minute)}
		c.Members[2].PodState.Value.Etcd.Since, c.Members[2].PodState.Value.ReadySince = now.Add(-50*time.Second), now.Add(-5*time.Second)
	}
	task := func(kind, phase, reason string) func(*model.Cluster) {
		return func(c *model.Cluster) {
			c.MemberTasks = []model.MemberTask{{
				Name: "t", Type: kind, Phase: phase, Reason: reason, Desired: "Run", Created: now.Add(-time.Hour), Watched: now,
			}}
		}
	}
	upgraded := func(c *model.Cluster) {
		all(func(m *model.Member) { m.PodState.Value.RevisionHash = "old" })(c)
		c.Members[2].PodState.Value.RevisionHash, c.Set.Value.CurrentRevision, c.Set.Value.UpdateRevision = "new", "old", "new"
	}
	// main-2 has run out of memory at 256Mi, and runs again.
	limited := func(inTemplate int64) func(*model.Cluster) {
		return func(c *model.Cluster) {
			all(func(m *model.Member) { m.PodState.Value.RevisionHash = "old" })(c)
			c.Members[0].SubState = by(model.SourceLive, "Leader")
			set, etcd := &c.Set.Value, &c.Members[2].PodState.Value.Etcd
			set.UpdateStrategy, set.CurrentRevision, set.UpdateRevision = "OnDelete", "old", "new"
			set.Template = model.Container{Name: "etcd", MemoryLimit: inTemplate}
			etcd.MemoryLimit, etcd.Restarts, etcd.Since = 256<<20, 9, now.Add(-5*time.Minute)
			etcd.Last = model.Termination{Reason: "OOMKilled", ExitCode: 137, Time: etcd.Since}
			c.Members[2].Restarted = []model.Container{*etcd}
		}
	}
	killed := pod(2, func(p *model.Pod) { p.Etcd.State, p.Etcd.Reason, p.Etcd.Ready = "Waiting", "CrashLoopBackOff", false })
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    string
	}{
		"an alarm":                {byPods(3, serving, noSpace), "kubectl etcdmember defrag"},
		"an alarm, a hung member": {byPods(3, serving, noSpace, hung("")), "kubectl delete pod main-2"},
		"a hung member that has logged the alarm": {
			byPods(3, serving, noSpace, hung(full)), "kubectl delete pod main-2",
		},
		"a hung member that has failed a probe during an election": {
			byPods(3, serving, hung(election)), "kubectl delete pod main-2",
		},
		"a hung member, a member that has just restarted": {
			byPods(3, serving, hung(""), restarted), "kubectl delete pod main-2",
		},
		"a task that waits for the hung member": {
			byPods(3, serving, noSpace, hung(""), task("defragment", "Waiting", "MemberUnhealthy")), "kubectl delete pod main-2",
		},
		"an alarm, a member without data": {byPods(3, serving, noSpace, down, endsWith(2, 1, bootstrapped)), "etcdctl"},
		"a hung member, a member without data": {
			byPods(5, serving, hung(""), endsWith(1, 1, bootstrapped), live(1, func(l *model.Live) { *l = model.Live{Err: "refused"} })),
			"kubectl delete pod main-2",
		},
		"too little memory":                   {byPods(3, serving, limited(256<<20)), "--limits=memory=512Mi"},
		"more memory in the template":         {byPods(3, serving, limited(1<<30)), "kubectl etcdmember roll-pods sts/main main-2 -n ns"},
		"more memory, and the member is down": {byPods(3, serving, down, hangs(2, ""), limited(1<<30), killed), "--limits=memory=1Gi"},
		"an image that crashes": {
			byPods(3, serving, down, upgraded, endsWith(2, 2, "panic: broken build"), task("upgrade", "Running", "")),
			"kubectl etcdmember rollout abort task/t",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := Judge(tc.cluster, Options{Now: now})
			if got := firstStep(r); !strings.Contains(got, tc.want) {
				t.Errorf("the first step is %q, want %q in it", got, tc.want)
			}
		})
	}
}

func TestWaitWhileDruidChangesPeerTLS(t *testing.T) {
	const refused = `{"level":"warn","msg":"rejected connection on peer endpoint","remote-addr":"10.0.0.2:4000",` +
		`"error":"tls: first record does not look like a TLS handshake"}`
	for age, waits := range map[time.Duration]bool{time.Minute: true, time.Hour: false} {
		c := druid(3, hangs(2, strings.Repeat(refused+"\n", 5)), pod(2, func(p *model.Pod) { p.Created = now.Add(-age) }))
		c.Etcd = by(model.SourceWorkload, model.Etcd{Created: now.Add(-24 * time.Hour)})
		c.Etcd.Value.LastOperation.State = "Processing"
		if got := firstStep(Judge(c, Options{Now: now})); got == "" || strings.Contains(got, "do not change any certificate") != waits {
			t.Errorf("with a pod that is %s old, the first step is %q", age, got)
		}
	}
}

func TestPVCsLostInRounds(t *testing.T) {
	for gap, isCertain := range map[time.Duration]bool{0: true, 5 * time.Minute: false} {
		c := byPods(3)
		for i := range c.Members {
			created := now.Add(-time.Minute - time.Duration(i/2)*gap)
			p := &c.Members[i].PodState.Value
			c.Members[i].Claim.Value.Created, p.Created, p.Etcd.Since, p.ReadySince = created, created, created, created.Add(5*time.Second)
		}
		if got := findingsOf(c, finding.ClaimYoung); got == "" || strings.Contains(got, "may have kept a copy") == isCertain {
			t.Errorf("with PVCs that were created %s apart: %s", gap, got)
		}
	}
}
