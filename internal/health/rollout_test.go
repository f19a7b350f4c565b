package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// findingOf is the first finding of a code. Zero: there is none.
func findingOf(c model.Cluster, code finding.Code) Finding {
	for _, f := range Judge(c, Options{Now: now}).Findings {
		if f.Code == code {
			return f
		}
	}
	return Finding{}
}

// TestRolloutFails: a new template fails in the pod that is replaced first, and the StatefulSet controller may go on.
func TestRolloutFails(t *testing.T) {
	for name, tc := range map[string]struct {
		members  int
		spoil    func(*model.Cluster)
		severity finding.Severity
		message  string
	}{
		"no probe, and two others are left":  {3, func(*model.Cluster) {}, finding.Critical, "is about to replace etcd-main-1, which will break quorum"},
		"no probe, and four others are left": {5, func(*model.Cluster) {}, finding.Warning, "The rollout continues with etcd-main-3"},
		"a probe":                            {3, probed, finding.Warning, "waits until that pod is ready, and then replaces etcd-main-1"},
		"a partition spares the others":      {3, func(c *model.Cluster) { c.Set.Value.Partition = 2 }, "", ""},
		"pods are replaced by hand":          {3, func(c *model.Cluster) { c.Set.Value.UpdateStrategy = "OnDelete" }, "", ""},
		"it has only just started": {3, pod(2, func(p *model.Pod) {
			p.Etcd = model.Container{Name: "etcd", State: "Running", Since: now.Add(-time.Second)}
			p.Created, p.ReadySince = now.Add(-time.Second), now.Add(-time.Second)
		}), "", ""},
	} {
		last := tc.members - 1
		c := druid(tc.members, func(c *model.Cluster) {
			c.Key.Kind, c.Etcd = model.KindStatefulSet, model.Fact[model.Etcd]{}
			c.Set.Value.UpdateStrategy, c.Set.Value.PodManagement, c.Set.Value.UpdateRevision = "RollingUpdate", "Parallel", "r2"
		}, pod(last, func(p *model.Pod) {
			p.RevisionHash, p.Ready, p.ContainersReady = "r2", "False", "False"
			p.Etcd = model.Container{Name: "etcd", State: "Waiting", Reason: "CrashLoopBackOff", Restarts: 3, Image: "etcd:bad", Last: model.Termination{ExitCode: 2, Message: "no such flag", Time: now.Add(-time.Minute)}}
		}), tc.spoil)
		f := findingOf(c, finding.RolloutFails)
		if f.Severity != tc.severity || !strings.Contains(f.Message, tc.message) {
			t.Errorf("%s: %+v, want %s %q", name, f, tc.severity, tc.message)
		}
		if f.Severity != "" && !strings.Contains(f.Message, "etcd:bad") {
			t.Errorf("%s: the image is missing: %s", name, f.Message)
		}
	}
}

// TestStatefulSetWaits: a set that creates pods in order waits for a member that can't be ready without the missing ones.
func TestStatefulSetWaits(t *testing.T) {
	missing := func(i int) func(*model.Cluster) {
		return at(i, func(m *model.Member) { m.PodState, m.NoPod = model.Fact[model.Pod]{}, true })
	}
	unready := pod(0, wasReady("Running"))
	for name, tc := range map[string]struct {
		management string
		spoil      []func(*model.Cluster)
		want       bool
	}{
		"one of three runs, and is not ready":   {"OrderedReady", []func(*model.Cluster){probed, unready, missing(1), missing(2)}, true},
		"all are created at once":               {"Parallel", []func(*model.Cluster){probed, unready, missing(1), missing(2)}, false},
		"two of three run":                      {"OrderedReady", []func(*model.Cluster){probed, unready, missing(2)}, false},
		"it runs, and has no probe to wait for": {"OrderedReady", []func(*model.Cluster){unready, missing(1), missing(2)}, false},
		"the first is missing, and comes first": {"OrderedReady", []func(*model.Cluster){probed, missing(0), pod(1, wasReady("Running")), missing(2)}, false},
	} {
		c := druid(3, append([]func(*model.Cluster){func(c *model.Cluster) {
			c.Key.Kind, c.Etcd, c.Set.Value.PodManagement = model.KindStatefulSet, model.Fact[model.Etcd]{}, tc.management
		}}, tc.spoil...)...)
		if got := findingOf(c, finding.StatefulSetWaits).Code != ""; got != tc.want {
			t.Errorf("%s: got %v, want %v", name, got, tc.want)
		}
	}
}

func TestParallelPolicyResumesNoRollout(t *testing.T) {
	for revision, needsOnDelete := range map[string]bool{"old": true, "new": false} {
		c := byPods(5, hangs(0, ""), pod(4, func(p *model.Pod) { p.RevisionHash, p.ReadsWhenReady = revision, false }))
		for i := 1; i < 4; i++ {
			c.Members[i].PodState, c.Members[i].NoPod = model.Fact[model.Pod]{}, true
		}
		c.Set.Value.PodManagement, c.Set.Value.UpdateRevision = "OrderedReady", "new"
		before, _, found := strings.Cut(findingsOf(c, finding.StatefulSetWaits), "--cascade=orphan")
		if !found || strings.Contains(before, `"type":"OnDelete"`) != needsOnDelete {
			t.Errorf("with the %s template in main-4: %s", revision, before)
		}
	}
}

func TestChangeOfDeploymentAnnouncesOutage(t *testing.T) {
	c := byPods(1, at(0, func(m *model.Member) {
		etcd := &m.PodState.Value.Etcd
		etcd.MemoryLimit, etcd.Restarts, etcd.Since = 256<<20, 1, now.Add(-time.Hour)
		etcd.Last = model.Termination{Reason: "OOMKilled", ExitCode: 137, Time: etcd.Since}
		m.Restarted = []model.Container{*etcd}
	}))
	c.Key.Kind, c.Set, c.Unmanaged, c.Owner = "", model.Fact[model.StatefulSet]{}, model.OwnPods, "Deployment/main"
	if got := findingsOf(c, finding.ContainerRestarts); !strings.Contains(got, "set resources deployment") || !strings.Contains(got, "does not serve while") {
		t.Error(got)
	}
}
