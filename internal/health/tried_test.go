package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func withLostVolume(changes ...func(*model.Cluster)) model.Cluster {
	c := byPods(3, servingAll)
	combinableFaults[0].cause(&c, 1)
	for _, change := range changes {
		change(&c)
	}
	return c
}

func wantNext(t *testing.T, r Report, want, unwanted string) {
	t.Helper()
	if next := firstStep(r); !strings.Contains(next, want) || strings.Contains(next, unwanted) {
		t.Errorf("the next step is %q, want %q without %q", next, want, unwanted)
	}
}

func TestRefusedTaskIsNotNext(t *testing.T) {
	advised := Judge(withLostVolume(), Options{Now: now}).NextTask()
	if advised.Verb != "replace" {
		t.Fatalf("got the task %v, want a replacement", advised)
	}
	for reason, want := range map[string]string{
		v1alpha1.TaskReasonStorageClassMissing: "kubectl get storageclass",
		v1alpha1.TaskReasonDenied:              "kubectl describe resourcequota,limitrange -n ns",
		v1alpha1.TaskReasonPreStopHook:         "would be refused now: the plan's own words",
	} {
		tried := facts.Trial{Refusal: facts.Refusal{Task: advised, Reason: reason, Message: "the plan's own words"}}
		wantNext(t, Judge(withLostVolume(), Options{Now: now, Tried: tried}), want, "etcdmember replace")
	}
}

func TestLoginOverrulesLogs(t *testing.T) {
	const refused = `{"level":"warn","msg":"invalid authentication was requested","user":"root","error":"auth: authentication failed, invalid user ID or password"}`
	hasSecret := func(c *model.Cluster) { c.Access.LoginSecret = "root" }
	judge := func(login model.LoginResult, changes ...func(*model.Cluster)) Report {
		return Judge(withLostVolume(changes...), Options{Now: now, Tried: facts.Trial{Login: login}})
	}
	logged := logging(0, false, refused+"\n"+refused)
	wantNext(t, judge("", hasSecret, logged), "root password", "etcdmember replace")
	wantNext(t, judge(model.LoginAccepted, hasSecret, logged), "etcdmember replace", "password")
	wantNext(t, judge(model.LoginRejected, hasSecret), "root password", "etcdmember replace")
}

func TestWaitNeedsEvidence(t *testing.T) {
	stopped := func(change func(*model.Cluster)) Report {
		c := byPods(3, servingAll)
		addTask(&c, "Waiting", v1alpha1.TaskReasonMemberUnhealthy)
		c.MemberTasks[0].CurrentMember = "main-1"
		combinableFaults[3].cause(&c, 1)
		change(&c)
		return Judge(c, Options{Now: now})
	}
	wantNext(t, stopped(func(*model.Cluster) {}), "do not change anything", "Service")
	wantNext(t, stopped(func(c *model.Cluster) { c.MissingPeerService = "main" }), "Service", "do not change anything")
	wantNext(t, stopped(func(c *model.Cluster) { c.MemberTasks[0].NeedsPerson = true }), "network policies", "do not change anything")

	restoring := byPods(3, func(c *model.Cluster) {
		addTask(c, "Waiting", v1alpha1.TaskReasonMemberUnhealthy)
		c.MemberTasks[0].Type, c.MemberTasks[0].NeedsPerson = "restore", true
		for i := range c.Members {
			unplaceable(c, i)
		}
	})
	wantNext(t, Judge(restoring, Options{Now: now}), "", "do not change anything")
}

func TestRebindingIsNoWarning(t *testing.T) {
	c := byPods(3, servingAll)
	addTask(&c, "Running", "SwitchVolumes")
	m := &c.Members[1]
	m.Live, m.Claim.Value.Phase, m.Claim.Value.Created = model.Fact[model.Live]{}, "Pending", now.Add(-5*time.Second)
	m.PodState.Value.Finalizer, m.PodState.Value.Deleting, m.PodState.Value.Phase = v1alpha1.FinalizerHold, now, "Succeeded"
	if got := findingsOf(c, finding.ClaimPending); got != "" {
		t.Errorf("got %s", got)
	}
}

func TestDisputedDataIsNotReplaced(t *testing.T) {
	c := withLostVolume(all(func(m *model.Member) {
		m.Revision, m.RaftAppliedIndex, m.Live.Value.Idle = by(model.SourceLive, int64(50)), by(model.SourceLive, int64(70)), true
	}))
	c.Members[1].Revision, c.Members[2].Revision.Value = model.Fact[int64]{}, 60
	wantNext(t, Judge(c, Options{Now: now}), "the members have different data", "etcdmember replace")
}
