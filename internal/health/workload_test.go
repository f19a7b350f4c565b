package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestBootstrapsAgain: it changes no verdict, and is not reported while the cure could keep a new cluster from starting.
func TestBootstrapsAgain(t *testing.T) {
	plain := func(c *model.Cluster) { c.Key.Kind, c.Set.Value.Bootstraps = model.KindStatefulSet, true }
	down := live(2, func(l *model.Live) { *l = model.Live{Err: "connection refused", Reached: true} })
	for name, tc := range map[string]struct {
		cluster model.Cluster
		want    string
	}{
		"state new":        {asked(3, plain), "Notice : etcd starts with initial cluster state new: if 2 members lose their volumes, they can form an empty cluster that accepts writes | set --initial-cluster-state=existing"},
		"state existing":   {asked(3, func(c *model.Cluster) { c.Key.Kind = model.KindStatefulSet }), ""},
		"a member is down": {asked(3, plain, down), ""},
		"a single member":  {asked(1, plain), ""},
	} {
		if got := findingsOf(tc.cluster, finding.BootstrapsAgain); !strings.HasPrefix(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
	if got := Judge(asked(3, plain), Options{Now: now}).Verdict; got != verdict.Healthy {
		t.Errorf("the verdict is %s", got)
	}
}

func TestUpdateStrategyLeft(t *testing.T) {
	onDelete := func(c *model.Cluster) { c.Key.Kind, c.Set.Value.UpdateStrategy = model.KindStatefulSet, "OnDelete" }
	left := func(c *model.Cluster) { c.Set.Value.StrategyLeft = true }
	if got := findingsOf(asked(3, onDelete, left), finding.UpdateStrategyLeft); !strings.HasPrefix(got, "Warning : a task has left") || !strings.Contains(got, "roll-pods") {
		t.Errorf("a strategy that a task has left gives %q", got)
	}
	advised := func(c *model.Cluster) { c.Set.Value.StrategyAdvised = true }
	if got := findingsOf(asked(3, onDelete, advised), finding.UpdateStrategyLeft); !strings.HasPrefix(got, "Notice : a repair has left") || !strings.Contains(got, `"type":"RollingUpdate"`) {
		t.Errorf("a strategy that was set for a repair gives %q", got)
	}
	outdated := func(c *model.Cluster) {
		c.Set.Value.UpdateRevision, c.Members[0].PodState.Value.RevisionHash = "new", "old"
	}
	if got := findingsOf(asked(3, onDelete, advised, outdated), finding.UpdateStrategyLeft); got != "" {
		t.Errorf("an unfinished repair gives %q", got)
	}
	if got := findingsOf(asked(3, onDelete), finding.UpdateStrategyLeft); got != "" {
		t.Errorf("the user's own strategy gives %q", got)
	}
}
