package health

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// combinableFault is a fault that can occur beside any other fault. forbids matches the commands that would fail or do harm while it lasts.
type combinableFault struct {
	name    string
	cause   func(c *model.Cluster, member int)
	forbids string
}

const restartingCommands = `etcdmember (replace|restore|roll-pods)|--storage-class|(Retain|etcdmember)\. Then bind the volumes[^.]*$`

var combinableFaults = []combinableFault{
	{"a lost volume", func(c *model.Cluster, i int) {
		endsWith(i, 1, `{"level":"fatal","msg":"discovery failed","error":"member 1 has already been bootstrapped"}`)(c)
		recreated(5*time.Minute, i)(c)
		c.Members[i].Live.Value = model.Live{Err: "connection refused"}
	}, `etcdmember defrag`},
	{"a hang", func(c *model.Cluster, i int) {
		hangs(i, "")(c)
		c.Members[i].PodState.Value.Etcd.Since, c.Members[i].Live.Value = now.Add(-2*time.Hour), model.Live{Reached: true, Err: "the request timed out"}
	}, `etcdmember defrag|etcdctl defrag`},
	{"an unknown crash", func(c *model.Cluster, i int) {
		endsWith(i, 2, "panic: something new")(c)
		c.Members[i].Live.Value = model.Live{Err: "connection refused"}
	}, `etcdmember defrag|etcdctl defrag`},
	{"a partition", func(c *model.Cluster, i int) {
		leaderless(`{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"a9","error":"dial tcp 10.0.0.2:2380: i/o timeout"}`, i)(c)
	}, ``},
	{"damaged data", func(c *model.Cluster, i int) {
		m, id := &c.Members[i], fmt.Sprint("a", i)
		m.ID, m.Verification = by(model.SourceLive, id), &model.Verification{IsDamaged: true, At: now.Add(-time.Minute), MemberID: id}
	}, ``},
	{"an alarm", func(c *model.Cluster, _ int) { raisesNoSpace(&c.Members[0]) }, `etcdmember replace`},
	{"a database near its quota", func(c *model.Cluster, _ int) { all(func(m *model.Member) { m.DBSize.Value = 7 << 20 })(c) }, ``},
	{"a deleted PVC", func(c *model.Cluster, i int) { deleteClaim(c, i, "Delete") }, ``},
	{"a deleted PVC whose volume is retained", func(c *model.Cluster, i int) { deleteClaim(c, i, "Retain") }, ``},
	{"a template that no node accepts", unplaceable, restartingCommands},
	{"a template with a wrong image", func(c *model.Cluster, i int) {
		p := updateTemplate(c, i)
		p.Etcd = model.Container{Name: "etcd", State: "Waiting", Reason: "ImagePullBackOff", Image: "etcd:typo", Probed: true}
	}, restartingCommands},
	{"a quota for pods", func(c *model.Cluster, i int) {
		m := &c.Members[i]
		m.NoPod, m.PodState, m.Live.Value = true, model.Fact[model.Pod]{}, model.Live{NotAsked: true, Err: "the member has no pod"}
		c.Set.Value.Trouble = model.Event{Reason: "FailedCreate", Last: now, Message: `pods "main" is forbidden: exceeded quota: small, requested: pods=1`}
	}, restartingCommands + `|own volume: kubectl delete pod`},
	{"a missing Service", func(c *model.Cluster, _ int) { c.MissingPeerService = "main" }, restartingCommands},
	{"a waiting task", func(c *model.Cluster, _ int) { addTask(c, "Waiting", "MemberUnhealthy") }, `etcdmember (defrag|roll-|remove-member)`},
	{"a running task", func(c *model.Cluster, _ int) { addTask(c, "Running", "") }, `etcdmember (defrag|roll-|remove-member|replace|restore)`},
	{"a Service that selects no member", func(c *model.Cluster, _ int) { c.UnmatchedPeerService = "main" }, restartingCommands},
	{"a deleted ConfigMap", func(c *model.Cluster, _ int) {
		c.NextPod = &model.NextPod{Missing: []string{"ConfigMap etcd"}}
	}, restartingCommands + `|own volume: kubectl delete pod`},
	{"a task without a controller", func(c *model.Cluster, _ int) {
		c.MemberTasks = []model.MemberTask{{Name: "t", Type: "replace", Desired: "Run", Created: now.Add(-time.Hour)}}
	}, `etcdmember (defrag|roll-|remove-member|replace)`},
}

func deleteClaim(c *model.Cluster, i int, policy string) {
	claim := &c.Members[i].Claim.Value
	claim.Deleting, claim.Volume, claim.ReclaimPolicy = now.Add(-time.Minute), fmt.Sprint("pv-", i), policy
}

func addTask(c *model.Cluster, phase, reason string) {
	c.MemberTasks = []model.MemberTask{{Name: "t", Type: "rollVolumes", Phase: phase, Reason: reason, Desired: "Run", Created: now.Add(-time.Hour), Watched: now}}
}

// updateTemplate gives a member the first pod of a new template, which is still pending.
func updateTemplate(c *model.Cluster, i int) *model.Pod {
	c.Set.Value.CurrentRevision, c.Set.Value.UpdateRevision = "old", "new"
	for k := range c.Members {
		if p := &c.Members[k].PodState.Value; p.RevisionHash == "" {
			p.RevisionHash = "old"
		}
	}
	m := &c.Members[i]
	m.Live.Value = model.Live{NotAsked: true, Err: "the pod is Pending"}
	m.PodState.Value = model.Pod{Phase: "Pending", Node: m.PodState.Value.Node, Created: now.Add(-5 * time.Minute), RevisionHash: "new", NoAgent: true}
	return &m.PodState.Value
}

func unplaceable(c *model.Cluster, i int) {
	p := updateTemplate(c, i)
	p.Node, p.Reason, p.Message = "", "Unschedulable", "0/3 nodes are available: 3 Insufficient cpu."
}

// Every pair of faults must have a next step that the user can begin. If that step only waited, the repairs would wait for each other.
func TestEveryPairOfFaults(t *testing.T) {
	for _, size := range []int{3, 5} {
		for a, first := range combinableFaults {
			for _, second := range combinableFaults[a:] {
				c := byPods(size, servingAll)
				first.cause(&c, 1)
				second.cause(&c, 2)
				if fault := judgePair(Judge(c, Options{Now: now}), first, second); fault != "" {
					t.Errorf("%s and %s, in %d members: %s", first.name, second.name, size, fault)
				}
			}
		}
	}
}

func judgePair(r Report, faults ...combinableFault) string {
	hasWarning := false
	for _, f := range r.Findings {
		hasWarning = hasWarning || f.Severity != finding.Notice
		for _, fault := range faults {
			if fault.forbids != "" && regexp.MustCompile(fault.forbids).MatchString(f.Advice) {
				return fmt.Sprintf("beside %s, %s advises: %s", fault.name, f.Code, f.Advice)
			}
		}
		if f.IsNext() && f.Steps.Has(advice.Waits|advice.Refers) {
			return fmt.Sprintf("the next step of %s only waits: %s", f.Code, f.Advice)
		}
	}
	if hasWarning && firstStep(r) == "" {
		return "there is no next step"
	}
	return ""
}

func TestNextStepMendsWhatRepairsNeed(t *testing.T) {
	cause := func(name string, member int) func(*model.Cluster) {
		for _, f := range combinableFaults {
			if f.name == name {
				return func(c *model.Cluster) { f.cause(c, member) }
			}
		}
		t.Fatalf("there is no fault %q", name)
		return nil
	}
	const template, retained = "a template that no node accepts", "a deleted PVC whose volume is retained"
	const unresolved = `{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"a2","error":"dial tcp: lookup main-2.main on 10.96.0.10:53: no such host"}`
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    string
	}{
		"data is protected first":            {byPods(3, servingAll, cause("a deleted PVC", 0), cause(template, 2)), "kubectl patch pv pv-0"},
		"the template precedes an outage":    {byPods(3, servingAll, cause(retained, 0), cause(template, 2)), "rollout undo"},
		"a member returns before an outage":  {byPods(3, servingAll, cause(retained, 0), cause("an unknown crash", 2)), "does not recognize the cause"},
		"no pod has started since the stop":  {byPods(3, cause(template, 0), cause(template, 1), cause(template, 2)), "kubectl delete pod main-0 main-1 main-2"},
		"the Service precedes a replacement": {byPods(3, servingAll, cause("a missing Service", 0), cause("a lost volume", 1)), "Create Service main"},
		"a known fix precedes a check": {
			byPods(3, servingAll, cause("a missing Service", 0), cause("a lost volume", 1), cause("a partition", 0), cause("a partition", 2)), "Create Service main",
		},
		"the Service precedes its patch": {
			byPods(3, servingAll, cause("a missing Service", 0), func(c *model.Cluster) { c.Access.Service = "main" }, leaderless(unresolved, 1)), "Create Service main",
		},
		"a kept volume leads to a replacement": {byPods(3, servingAll, cause(retained, 0)), "etcdmember replace sts/main main-0"},
		"an outdated pod fails its probe":      {byPods(3, servingAll, outdatedProbe), "roll-pods sts/main main-2"},
		"a rollout stops before it can cost the quorum": {
			byPods(3, servingAll, cause("a hang", 0), cause("a partition", 1), lacksSecret), `"type":"OnDelete"`,
		},
		"a rollout stops before a missing Secret is created": {
			byPods(3, servingAll, cause("a hang", 0), cause("a partition", 1), lacksSecret, cause("a deleted ConfigMap", 0)), `"type":"OnDelete"`,
		},
		"a ConfigMap precedes an outage":     {byPods(3, servingAll, cause(retained, 0), cause(retained, 1), cause("a deleted ConfigMap", 0)), "Create what is missing"},
		"a controller precedes another task": {byPods(3, servingAll, cause("a lost volume", 0), cause("a task without a controller", 0)), "controller"},
		"a quorum precedes a replacement": {
			byPods(3, servingAll, cause("damaged data", 0), cause("a partition", 0), cause("an unknown crash", 1), cause("an unknown crash", 2)), "plan restore",
		},
		"a known fix precedes an unknown cause": {byPods(5, servingAll, cause("an unknown crash", 0), cause("a lost volume", 1)), "replace sts/main main-1"},
		"a quota precedes a restart":            {byPods(5, servingAll, cause("a hang", 0), cause("a quota for pods", 4)), "quota"},
	} {
		if got := firstStep(Judge(tc.cluster, Options{Now: now})); !strings.Contains(got, tc.want) {
			t.Errorf("%s: the first step is %q, want %q in it", name, got, tc.want)
		}
	}
}

// outdatedProbe leaves main-2 with a probe that an undo has taken out of the template.
func outdatedProbe(c *model.Cluster) {
	all(func(m *model.Member) { m.PodState.Value.RevisionHash = "good" })(c)
	c.Set.Value.UpdateStrategy, c.Set.Value.CurrentRevision, c.Set.Value.UpdateRevision = "OnDelete", "good", "good"
	p := &c.Members[2].PodState.Value
	p.RevisionHash, p.Ready, p.ContainersReady, p.Etcd.Ready, p.ReadySince = "bad", "False", "False", false, now.Add(-5*time.Minute)
}

func TestLostDataIsNoReasonForUndo(t *testing.T) {
	c := byPods(3, servingAll, outdatedProbe)
	combinableFaults[0].cause(&c, 0)
	r := Judge(c, Options{Now: now})
	wantAdvice(t, r, "rollout undo")
	if got := firstStep(r); !strings.Contains(got, "etcdmember replace sts/main main-0") {
		t.Errorf("the first step is %q, want the replacement before the roll", got)
	}
}

func lacksSecret(c *model.Cluster) {
	updateTemplate(c, 2).Etcd = model.Container{Name: "etcd", State: "Waiting", Reason: "CreateContainerConfigError", Message: `secret "extra" not found`, Probed: true}
}

// Files cannot prove that a Service is missing, but they do prove that its selector is wrong.
func TestWrongSelectorPrecedesReplacement(t *testing.T) {
	c := byPods(3, endsWith(1, 0, loggedRemoval))
	c.UnmatchedPeerService = "main"
	for _, offline := range []bool{false, true} {
		for _, f := range Judge(c, Options{Now: now, Offline: offline}).Findings {
			if f.IsNext() != (f.Code == finding.PeerServiceMissing) || strings.Contains(f.Advice, "etcdmember replace") {
				t.Errorf("offline %t: %s, next %t: %s", offline, f.Code, f.IsNext(), f.Advice)
			}
		}
	}
}

// Binding retained volumes to new PVCs stops the members, which only a StatefulSet can start again.
func TestOrphansOnDeletedClaims(t *testing.T) {
	for policy, want := range map[string]finding.Code{"Delete": finding.ClaimTerminating, "Retain": finding.StatefulSetMissing} {
		c := byPods(3, servingAll)
		c.Set, c.Wanted, c.NoSet = model.Fact[model.StatefulSet]{}, model.Fact[int]{}, true
		for i := range c.Members {
			deleteClaim(&c, i, policy)
		}
		if f := findingOf(c, want); !f.IsNext() {
			t.Errorf("with the policy %s, %s is not next: %s", policy, want, f.Advice)
		}
	}
}

// A new StatefulSet recreates the pod of an orphan that has ended, so that member must not be removed first.
func TestOrphanWithoutPod(t *testing.T) {
	c := byPods(3, servingAll)
	c.Set, c.Wanted, c.NoSet, c.Members = model.Fact[model.StatefulSet]{}, model.Fact[int]{}, true, c.Members[:2]
	list := []model.Listed{{ID: "a0", Name: "main-0"}, {ID: "a1", Name: "main-1"}, {ID: "a2", Name: "main-2"}}
	for i := range c.Members {
		c.Members[i].ID, c.Members[i].Live.Value.List = by(model.SourceLive, list[i].ID), list
	}
	podless := findingOf(c, finding.MemberWithoutPod)
	if podless.Code == "" || strings.Contains(podless.Advice, "remove-member") || !findingOf(c, finding.StatefulSetMissing).IsNext() {
		t.Errorf("got %+v", Judge(c, Options{Now: now}).Findings)
	}
}
