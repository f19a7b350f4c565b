package health

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/report"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// byPods is a StatefulSet that is known only by its pods. Their probes prove a quorum.
func byPods(n int, spoil ...func(*model.Cluster)) model.Cluster {
	long := now.Add(-30 * 24 * time.Hour)
	c := model.Cluster{
		Key: model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}, Wanted: by(model.SourceWorkload, n), PodsRead: true,
		Set: by(model.SourceWorkload, model.StatefulSet{Replicas: n, UpdateStrategy: "RollingUpdate", PodManagement: "Parallel", Created: long}),
	}
	for i := range n {
		name := fmt.Sprint("main-", i)
		c.Members = append(c.Members, model.Member{
			Name: name, Pod: name, Claim: by(model.SourceClaim, model.Claim{Name: "data-" + name, Phase: "Bound", Created: long}),
			PodState: by(model.SourcePod, model.Pod{
				Phase: "Running", Node: fmt.Sprint("node-", i), Created: long, Ready: "True", ContainersReady: "True", ReadySince: long.Add(time.Hour), ReadsWhenReady: true, NoAgent: true,
				Etcd: model.Container{Name: "etcd", State: "Running", Ready: true, Since: long, Probed: true},
			}),
		})
	}
	for _, f := range spoil {
		f(&c)
	}
	return c
}

// logging gives a member a log. Its times are those of now.
func logging(i int, previous bool, log string) func(*model.Cluster) {
	return at(i, func(m *model.Member) {
		entries := logs.Parse(log)
		for k := range entries {
			entries[k].Time = now
		}
		m.Logs = append(m.Logs, model.Log{Container: "etcd", Previous: previous, Entries: entries})
	})
}

// hangs has a member run, and be unready for an hour.
func hangs(i int, log string) func(*model.Cluster) {
	return func(c *model.Cluster) {
		pod(i, unready(time.Hour))(c)
		c.Members[i].PodState.Value.ReadySince = now.Add(-time.Hour)
		logging(i, false, log)(c)
	}
}

// endsWith has a member crash for an hour.
func endsWith(i, code int, log string) func(*model.Cluster) {
	return func(c *model.Cluster) {
		hangs(i, "")(c)
		etcd := &c.Members[i].PodState.Value.Etcd
		etcd.State, etcd.Reason, etcd.Restarts, etcd.Last = "Waiting", "CrashLoopBackOff", 9, model.Termination{Reason: "Error", ExitCode: code, Time: now.Add(-time.Minute)}
		logging(i, true, log)(c)
	}
}

func warned(i int, message string) func(*model.Cluster) {
	return at(i, func(m *model.Member) {
		m.Events = append(m.Events, model.Event{Message: message, Last: now.Add(-time.Minute)})
	})
}

func causeOf(c model.Cluster) diagnosis.Diagnosis {
	return newPipeline(c, Options{Now: now}).diagnoser.Diagnose(c.Members[0])
}

// TestCausesOfSamples: each sample has the cause that its folder names, also in a report, and gets a cure. CAUSE_SAMPLES names fresh samples.
func TestCausesOfSamples(t *testing.T) {
	files, _ := filepath.Glob(cmp.Or(os.Getenv("CAUSE_SAMPLES"), "testdata/causes") + "/*/*")
	if len(files) == 0 {
		t.Fatal("there are no samples")
	}
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		log, event := string(raw), ""
		if filepath.Ext(file) == ".event" {
			log, event = "", strings.TrimSpace(log)
		}
		fails := endsWith(0, 1, log)
		switch {
		case strings.Contains(filepath.Base(file), "running"):
			fails = hangs(0, log)
		case event != "":
			fails = endsWith(0, 0, "")
		}
		c, want := byPods(3, fails, warned(0, event)), filepath.Base(filepath.Dir(file))
		d := causeOf(c)
		if d.Name != want {
			t.Errorf("%s: the cause is %q by %q", file, d.Name, d.Quote.Text)
			continue
		}
		r := Judge(c, Options{Now: now})
		if !slices.ContainsFunc(r.Findings, func(f Finding) bool {
			return f.Subject == "main-0" && strings.Contains(f.Message, d.DescribeCause()) && strings.Contains(f.Message, d.Quote.Text) && f.Advice != "" && !strings.Contains(f.Advice, "$1")
		}) {
			t.Errorf("%s: no finding has meaning, quotation and cure: %+v", file, r.Findings)
		}
		facts, err := report.NewRedactor().Redact(report.Facts{Clusters: []model.Cluster{c}})
		if err != nil {
			t.Fatal(err)
		}
		if got := causeOf(facts.Clusters[0]); got.Name != want {
			t.Errorf("%s: in a report the cause is %q: add its words to internal/inspect/report/words.txt: %s", file, got.Name, report.NewRedactor().Text(d.Quote.Text))
		}
	}
}

// TestEveryCauseHasASample: a row is not complete without a sample.
func TestEveryCauseHasASample(t *testing.T) {
	for _, c := range diagnosis.KnownCauses() {
		if samples, _ := filepath.Glob("testdata/causes/" + c.Name + "/*"); len(samples) == 0 {
			t.Errorf("there is no sample in testdata/causes/%s", c.Name)
		}
	}
}

// TestEvidence: which message is taken for the cause, and how the cure depends on the other members.
func TestEvidence(t *testing.T) {
	const (
		refused   = `{"level":"warn","msg":"prober detected unhealthy status","error":"dial tcp 10.0.0.7:2380: connect: connection refused"}` + "\n"
		damaged   = `{"level":"panic","msg":"failed to recover v3 backend from snapshot","error":"snap: snapshot file doesn't exist"}` + "\n"
		removed   = `{"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}` + "\n"
		mismatch  = `{"level":"warn","msg":"request sent was ignored by remote peer due to cluster ID mismatch"}` + "\n"
		slow      = `{"level":"warn","msg":"slow fdatasync","took":"2s"}` + "\n"
		joinNoOne = `{"level":"fatal","msg":"discovery failed","error":"cannot fetch cluster info from peer urls"}` + "\n"
		killed    = "Container etcd failed liveness probe, will be restarted"
	)
	young := func(c *model.Claim) { c.Created = now.Add(-2 * time.Hour) }
	static := func(c *model.Cluster) { c.Unmanaged, c.Set = model.StaticPods, model.Fact[model.StatefulSet]{} }
	emptied := func(m *model.Member) {
		m.PodState.Value.Created, m.Claim.Value.Created = now.Add(-time.Hour), now.Add(-time.Hour)
	}
	answers := func(i int, revision int64, leader string) func(*model.Cluster) {
		return at(i, func(m *model.Member) {
			m.Revision, m.Live = by(model.SourceLive, revision), by(model.SourceLive, model.Live{Reached: true, Leader: leader, Serves: leader != ""})
		})
	}
	for name, c := range map[string]struct {
		cluster   model.Cluster
		verdict   verdict.Verdict
		want, not string
	}{
		"an unknown fatal error counts for more than what all members log": {
			byPods(3, endsWith(0, 1, refused+`{"level":"fatal","msg":"gremlins","error":"in the wiring"}`+"\n"+refused)), verdict.Degraded, "the log says: gremlins: in the wiring", "cannot reach",
		},
		"an unknown error of a script": {byPods(3, endsWith(0, 1, refused+"setup.sh: line 4: PEERS: bad array subscript\nbye\n")), verdict.Degraded, "PEERS: bad array subscript", "bye"},
		"a log without an error":       {byPods(3, endsWith(0, 137, `{"level":"info","msg":"opening the backend"}`)), verdict.Degraded, "has no error, and ends with: opening the backend", "crashes"},
		"a log that may not be read": {
			byPods(3, endsWith(0, 1, ""), at(0, func(m *model.Member) { m.Logs = []model.Log{{Container: "etcd", Previous: true, Unread: "no right"}} })),
			verdict.Degraded, "the log could not be read: no right", "says",
		},
		"the node's warning": {
			byPods(3, endsWith(0, 137, ""), at(0, func(m *model.Member) {
				m.NodeEvents = []model.Event{{Reason: "SystemOOM", Message: "victim: etcd", Last: now}}
			})),
			verdict.Degraded, "the node reports SystemOOM: victim: etcd", "says",
		},
		"a crash of long ago": {
			byPods(3, hangs(0, refused), logging(0, true, damaged), pod(0, func(p *model.Pod) { p.Etcd.Last.Time = now.Add(-time.Hour) })), verdict.Degraded, "cannot reach the peers", "damaged",
		},
		"one is damaged":                {byPods(3, endsWith(0, 2, damaged)), verdict.Degraded, "etcdmember replace sts/main main-0", "restore"},
		"two are damaged":               {byPods(3, endsWith(0, 2, damaged), endsWith(1, 2, damaged), hangs(2, refused)), verdict.Unhealthy, "etcdmember restore sts/main", "etcdmember replace"},
		"the third waits for them":      {byPods(3, endsWith(0, 2, damaged), endsWith(1, 2, damaged), hangs(2, refused)), verdict.Unhealthy, "is only waiting for a quorum", "firewalls"},
		"the third is killed for that":  {byPods(3, endsWith(0, 2, damaged), endsWith(1, 2, damaged), endsWith(2, 137, ""), warned(2, killed)), verdict.Unhealthy, "is only waiting for a quorum", "patch"},
		"one is damaged, one only down": {byPods(3, endsWith(0, 2, damaged), endsWith(1, 1, "boom"), hangs(2, refused)), verdict.Unhealthy, "first bring back main-1", "etcdmember replace"},
		"the only one is damaged":       {byPods(1, endsWith(0, 2, damaged)), verdict.Unhealthy, "etcdmember restore sts/main -n ns", "etcdmember replace"},
		"a static pod is damaged":       {byPods(3, static, endsWith(0, 2, damaged)), verdict.Degraded, "on node node-0", "etcdmember replace"},
		"two were removed":              {byPods(3, endsWith(0, 0, removed), endsWith(1, 0, removed)), verdict.Degraded, "etcdmember replace sts/main main-1", "restore"},
		"one is of another cluster":     {byPods(3, hangs(0, mismatch), claim(0, young)), verdict.Degraded, "etcdmember replace sts/main main-0", "restore"},
		"two have begun a new cluster":  {byPods(3, hangs(0, mismatch), claim(1, young), claim(2, young)), verdict.Unhealthy, "main-0 has the real data", "etcdmember replace"},
		"two have no data, one has it":  {byPods(3, endsWith(0, 1, joinNoOne), endsWith(1, 1, joinNoOne), hangs(2, refused)), verdict.Unhealthy, "etcdmember restore sts/main", "state=new"},
		"both clusters serve":           {byPods(3, logging(0, false, mismatch), logging(1, false, mismatch)), verdict.Unhealthy, "do not delete anything", "etcdmember replace"},
		"the node's disk is full":       {byPods(3, endsWith(0, 1, ""), warned(0, "Failed to create pod sandbox: no space left on device")), verdict.Degraded, "", "the volume"},
		"one slow write":                {byPods(3, logging(0, false, slow)), verdict.Healthy, "", "slow"},
		"many slow writes":              {byPods(3, logging(0, false, slow+slow+slow)), verdict.Degraded, "faster disk", "restore"},
		"the new cluster has published its loss": {
			byPods(3, hangs(0, mismatch), claim(1, young), claim(2, young), at(1, func(m *model.Member) {
				m.Restoration = &model.Restoration{Status: "Succeeded", Start: now.Add(-time.Minute), WritesMayBeLost: true}
			})), verdict.Unhealthy, "main-0 has the real data", "--from file=",
		},
		"an empty member could elect one that lags": {
			byPods(3, hangs(0, refused), hangs(1, refused), hangs(2, refused), at(2, emptied)),
			verdict.Unknown, "connect the members with data to each other first", "etcdmember replace",
		},
		"and the newest is known": {
			byPods(3, hangs(0, refused), hangs(1, refused), hangs(2, refused), at(2, emptied), answers(0, 4, ""), answers(1, 8, "")),
			verdict.Unhealthy, "connect main-1 before the others", "etcdmember replace",
		},
		"it has elected one that lags": {
			byPods(3, hangs(1, refused), answers(0, 6, "a0"), answers(1, 8, ""), answers(2, 6, "a0")), verdict.Degraded, "--member main-1", "let the members reach",
		},
		"a probe that can never succeed": {
			byPods(3, endsWith(0, 137, ""), warned(0, "Liveness probe failed: HTTP probe failed with statuscode: 404"), warned(0, killed)), verdict.Degraded, "correct the liveness probe", "relax the liveness probe",
		},
		"the only copy is on an emptyDir": {
			byPods(1, endsWith(0, 2, "flag provided but not defined: -v2"), pod(0, func(p *model.Pod) { p.EmptyDir = true })), verdict.Unhealthy, "Before you make the change, copy the pod's emptyDir", "kubectl delete",
		},
		"two new volumes, and the old one is damaged": {byPods(3, endsWith(0, 2, damaged), claim(1, young), claim(2, young)), verdict.Degraded, "main-0 has the real data", "etcdmember replace"},
		"out of memory without a limit": {
			byPods(3, endsWith(0, 137, ""), pod(0, func(p *model.Pod) { p.Etcd.Last.Reason, p.Etcd.MemoryLimit = "OOMKilled", 0 })), verdict.Degraded, "is short of memory", "--limits",
		},
		"a version that can corrupt data": {
			byPods(3, pod(1, func(p *model.Pod) { p.Etcd.Image = "bitnami/etcd:3.5.2-debian-10-r0" })), verdict.Healthy, "main-1 runs etcd 3.5.0 to 3.5.2", "main-0",
		},
		"a peer's certificate is wrong": {
			byPods(3, static, hangs(2, ""), logging(0, false, `{"level":"warn","msg":"prober detected unhealthy status","error":"x509: certificate is valid for a, not b"}`)),
			verdict.Degraded, "on node node-2. Do not restart any member that is ready", "node-0",
		},
		"a kill whose event has expired": {
			byPods(3, endsWith(0, 137, ""), pod(0, func(p *model.Pod) {
				p.Etcd.StartLimit, p.Etcd.StartupProbe, p.Etcd.Last.Started = time.Minute, "{}", p.Etcd.Last.Time.Add(-80*time.Second)
			})), verdict.Degraded, "the liveness probe fails", "memory",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r, said := Judge(c.cluster, Options{Now: now}), ""
			for _, f := range r.Findings {
				said += f.Message + "\n  " + f.Advice + "\n"
			}
			if r.Verdict != c.verdict || !strings.Contains(said, c.want) || strings.Contains(said, c.not) {
				t.Errorf("want %s with %q and without %q, got %s:\n%s", c.verdict, c.want, c.not, r.Verdict, said)
			}
		})
	}
}

// An earlier failure of etcd's hash check is no reason to replace a member that serves.
func TestHashFailureOfServingMember(t *testing.T) {
	for _, serves := range []bool{false, true} {
		c := byPods(3, endsWith(0, 1, `{"level":"fatal","msg":"checkInitialHashKV failed"}`))
		d := causeOf(c)
		d.Member.PodState.Value.Etcd.Ready = serves
		next := advisorFor(c, Options{Now: now}).Fixes.Fix(d).String()
		check(t, next, strings.Contains(next, "replace sts/main main-0"), !serves)
	}
}
