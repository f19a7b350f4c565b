package health

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// withHeldPod is a cluster whose first member a task has evicted five minutes ago.
func withHeldPod(size int, phase string, change func(*model.Member)) model.Cluster {
	return druid(size, at(0, change), func(c *model.Cluster) {
		p := &c.Members[0].PodState.Value
		p.Phase, p.Ready, p.ContainersReady, p.Etcd.Ready, p.Etcd.State = phase, "False", "False", false, "Terminated"
		p.Node, p.Finalizer, p.Deleting = "node-a", v1alpha1.FinalizerHold, now.Add(-5*time.Minute)
		c.MemberTasks = []model.MemberTask{{Name: "copy", Phase: "Waiting", Message: "the last changes are being written", Watched: now.Add(-35 * time.Second)}}
	})
}

func TestHeldPod(t *testing.T) {
	const hold = "the pod is held by task/copy: the task is Waiting: the last changes are being written"
	silent := func(m *model.Member) { m.Live = by(model.SourceLive, model.Live{Err: "no answer in time"}) }
	for name, c := range map[string]struct {
		change          func(*model.Member)
		message, advice string
	}{
		"by its pod":      {func(*model.Member) {}, hold, "rollout status task/copy"},
		"asked":           {silent, hold, "rollout status task/copy"},
		"dead node":       {onNode("Unknown", false), "node node-a has not reported for 5h, and " + hold, advice.TaintOutOfService("node-a").String()},
		"dead node, live": {func(m *model.Member) { silent(m); onNode("Unknown", false)(m) }, "node node-a has not reported for 5h, and " + hold, advice.TaintOutOfService("node-a").String()},
		"deleted node":    {func(m *model.Member) { m.NoNode = true }, "node node-a no longer exists, and " + hold, "rollout status task/copy"},
	} {
		for _, cluster := range []model.Cluster{withHeldPod(1, "Succeeded", c.change), withHeldPod(3, "Failed", c.change), withHeldPod(3, "Running", c.change)} {
			found := Judge(cluster, Options{Now: now}).Findings
			if !slices.ContainsFunc(found, func(f Finding) bool { return f.Message == c.message && strings.Contains(f.Advice, c.advice) }) {
				t.Errorf("%s: want %q with %q, got %+v", name, c.message, c.advice, found)
			}
			for _, f := range found {
				if strings.Contains(f.Advice, "delete pod") || strings.Contains(f.Advice, "finalizers") || strings.Contains(f.Advice, "etcdmember restore") {
					t.Errorf("%s: %s advises %q", name, f.Code, f.Advice)
				}
			}
		}
	}
}

func TestMissingController(t *testing.T) {
	for want, o := range map[string]Options{
		"": {Now: now},
		"no controller has updated EtcdMemberTask copy for 1m1s":      {Now: now.Add(26 * time.Second)},
		"the controller is scaled to 0, so task/copy cannot continue": {Now: now, ControllerDown: "the controller is scaled to 0", ControllerCure: "start it"},
	} {
		got := ""
		for _, f := range Judge(withHeldPod(1, "Succeeded", func(*model.Member) {}), o).Findings {
			if f.Code == finding.TaskNotPickedUp && f.Severity == finding.Warning && strings.Contains(f.Advice, o.ControllerCure) {
				got, _, _ = strings.Cut(f.Message, ". The task is ")
			}
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestRollAdviceAllowsDowntime(t *testing.T) {
	for _, size := range []int{1, 3} {
		found := Judge(druid(size, func(c *model.Cluster) {
			c.ClaimIntent.StorageClass, c.Members[0].Claim.Value.StorageClass = "fast", "slow"
		}), Options{Now: now}).Findings
		i := slices.IndexFunc(found, func(f Finding) bool { return f.Code == finding.VolumeNotAsWanted })
		if i < 0 || strings.Contains(found[i].Advice, " --allow-downtime") != (size == 1) {
			t.Errorf("%d members: %+v", size, found)
		}
	}
}
