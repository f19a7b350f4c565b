package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestWithoutAccess: missing access changes no verdict that pods and reads prove, and the first line names it.
func TestWithoutAccess(t *testing.T) {
	pod := func(m *model.Member) {
		etcd := model.Container{Name: "etcd", State: "Running", Ready: true, Since: now.Add(-time.Hour)}
		running := model.Pod{Phase: "Running", Ready: "True", ContainersReady: "True", ReadsWhenReady: true, Etcd: etcd}
		*m = model.Member{Name: m.Name, Pod: m.Pod, PodState: by(model.SourcePod, running)}
	}
	denied := func(m *model.Member) {
		pod(m)
		m.Live = by(model.SourceLive, model.Live{Reached: true, Refused: true, Denied: true, Serves: true, Err: "not logged in"})
	}
	unobserved := func(m *model.Member) {
		pod(m)
		m.HasEtcdMember, m.Ready = true, known(model.Condition{Status: "Unknown", Reason: "PermissionDenied", Message: "no access"})
		observed(now)(m)
	}
	all := func(f func(*model.Member)) func(*model.Cluster) {
		return func(c *model.Cluster) {
			for i := range c.Members {
				f(&c.Members[i])
			}
		}
	}
	unready := func(m *model.Member) {
		p := &m.PodState.Value
		p.Ready, p.ContainersReady, p.Etcd.Ready, p.ReadySince = "False", "False", false, now.Add(-10*time.Minute)
	}
	readFails := func(m *model.Member) { m.Live.Value.Serves, m.Live.Value.ServeErr = false, "no answer in time" }
	noPod := func(m *model.Member) {
		*m = model.Member{Name: m.Name, Pod: m.Pod, NoPod: true, State: known("Started")}
	}
	learner := func(m *model.Member) { m.Live.Value.Serves, m.Live.Value.Learner = false, true }
	noProbe := func(m *model.Member) { m.PodState.Value.ReadsWhenReady = false }
	const plugin, controller = "etcd denies access", "the controller has no access to etcd"
	for name, test := range map[string]struct {
		cluster model.Cluster
		verdict verdict.Verdict
		reason  finding.Code
		note    string
	}{
		"all serve":                  {cluster(3, all(denied)), verdict.Healthy, "", plugin},
		"one serves, and is unready": {cluster(3, all(denied), at(1, unready)), verdict.Degraded, finding.MemberNotServing, plugin},
		"one does not serve":         {cluster(3, all(denied), at(1, readFails)), verdict.Degraded, finding.MemberNotServing, plugin},
		"a learner":                  {cluster(3, all(denied), at(1, learner)), verdict.Degraded, finding.MemberNotVoting, plugin},
		"an election":                {cluster(3, all(denied), all(readFails)), verdict.Unknown, finding.NoLeaderKnown, plugin},
		"two are gone":               {cluster(3, all(denied), at(0, readFails), at(1, noPod), at(2, noPod)), verdict.Unhealthy, finding.QuorumLost, plugin},
		"observed, all ready":        {cluster(3, all(unobserved)), verdict.Healthy, "", controller},
		"observed, one unready":      {cluster(3, all(unobserved), at(1, unready)), verdict.Degraded, finding.MemberNotServing, controller},
		"observed, without a probe":  {cluster(3, all(unobserved), all(noProbe)), verdict.Unknown, finding.NotProven, controller},
	} {
		r := Judge(test.cluster, Options{Now: now})
		if r.Verdict != test.verdict || r.Reason != test.reason || !strings.Contains(r.Line(200), test.note) || !strings.Contains(r.Message, test.note) {
			t.Errorf("%s: %s %s: %s; want %s %s and %q", name, r.Verdict, r.Reason, r.Line(200), test.verdict, test.reason, test.note)
		}
	}
}
