package health

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func withErasingScript(inTemplate bool) func(*model.Cluster) {
	return func(c *model.Cluster) {
		c.Key.Kind, c.Set.Value.Template = model.KindStatefulSet, model.Container{Name: "etcd", ErasesData: inTemplate}
		for i := range c.Members {
			c.Members[i].PodState.Value.Etcd.ErasesData = true
		}
	}
}

func scaledToZero(c *model.Cluster) {
	c.Key.Kind, c.Wanted.Value, c.Set.Value.Replicas, c.Members = model.KindStatefulSet, 0, 0, nil
}

func TestStartErasesData(t *testing.T) {
	down := func(i int) func(*model.Cluster) {
		return live(i, func(l *model.Live) { *l = model.Live{Err: "connection refused", Reached: true} })
	}
	noQuorum := live(0, func(l *model.Live) { l.Serves, l.ServeErr = false, "no leader" })
	const off = "ETCD_DISASTER_RECOVERY=no"
	for name, c := range map[string]struct {
		cluster  model.Cluster
		severity finding.Severity
		advice   string
	}{
		"no script":        {asked(3), "", ""},
		"healthy":          {asked(3, withErasingScript(true)), finding.Notice, off},
		"one is down":      {asked(3, withErasingScript(true), down(2)), finding.Notice, off},
		"only in old pods": {asked(3, withErasingScript(false)), finding.Notice, "roll-pods"},
		"an alarm":         {asked(3, withErasingScript(true), at(0, alarmed)), finding.Warning, off},
		"no quorum":        {asked(3, withErasingScript(true), noQuorum, down(1), down(2)), finding.Warning, off},
		"zero replicas":    {asked(3, withErasingScript(true), scaledToZero), finding.Warning, off},
	} {
		got := findingsOf(c.cluster, finding.StartErasesData)
		if !strings.HasPrefix(got, string(c.severity)) || !strings.Contains(got, c.advice) || (got == "") != (c.severity == "") {
			t.Errorf("%s: got %q, want a %s with %q", name, got, c.severity, c.advice)
		}
		for _, f := range Judge(c.cluster, Options{Now: now}).Findings {
			needsWarning := c.severity == finding.Warning && f.Code != finding.StartErasesData && f.Severity != finding.Notice && f.Advice != ""
			if needsWarning && !strings.HasPrefix(f.Advice, "before any member starts or restarts, follow finding StartErasesData") {
				t.Errorf("%s: finding %s advises without a warning: %s", name, f.Code, f.Advice)
			}
		}
	}
	if got := Judge(asked(3, withErasingScript(true)), Options{Now: now}).Verdict; got != verdict.Healthy {
		t.Errorf("the verdict of a healthy cluster is %s", got)
	}
}

func TestRestoreUnfinished(t *testing.T) {
	marked := func(c *model.Cluster) {
		c.Key.Kind, c.Set.Value.UnfinishedRestore = model.KindStatefulSet, "main-restore"
	}
	restoring := func(c *model.Cluster) {
		c.MemberTasks = []model.MemberTask{{Name: "again", Type: "restore", Phase: "Running", Desired: "Run"}}
	}
	confirmed := func(c *model.Cluster) { c.Key.Kind, c.MemberTasks[0].Confirmed = model.KindStatefulSet, true }
	for name, c := range map[string]struct {
		cluster model.Cluster
		verdict verdict.Verdict
		advice  string
	}{
		"really hibernated":  {asked(3, scaledToZero), verdict.Hibernated, ""},
		"left stopped":       {asked(3, scaledToZero, marked), verdict.Unhealthy, "do not scale the StatefulSet up"},
		"restoring again":    {asked(3, scaledToZero, marked, restoring), verdict.Hibernated, ""},
		"replacing the data": {asked(3, scaledToZero, restoring, confirmed), verdict.Unhealthy, ""},
		"scaled up anyway":   {asked(3, marked), verdict.Degraded, "etcdmember.github.io/unfinished-restore-"},
	} {
		got, verdict := findingsOf(c.cluster, finding.RestoreUnfinished), Judge(c.cluster, Options{Now: now}).Verdict
		if verdict != c.verdict || !strings.Contains(got, c.advice) || (got == "") != (c.advice == "") {
			t.Errorf("%s: got %s with %q, want %s with %q", name, verdict, got, c.verdict, c.advice)
		}
	}
}
