package roll_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/copying"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// withEarlyCopies returns a view in which main-1 is in sync, and the other members have early copies that have started.
func withEarlyCopies() view.View {
	v := copyWorld{pod: podRuns, copier: inSync, standIns: true, prepared: true, desired: v1alpha1.DesiredRun}.view()
	v.Members[1].Copy.Pod.Ended = false
	for i := range v.Members {
		m := &v.Members[i]
		m.Pod.Node = "node-" + m.Name
		if m.Copy.Copier.Node, m.Copy.Copier.Turn = m.Pod.Node, model.TurnDisk; i != 1 {
			m.Copy, m.EarlyCopy = model.Copy{}, &model.Copier{UID: "early", Node: m.Pod.Node, Turn: model.TurnCache, Started: true}
		}
	}
	return v
}

func TestSteerCopiers(t *testing.T) {
	for name, c := range map[string]struct {
		change func(v *view.View)
		want   string
	}{
		"all is well":            {func(*view.View) {}, ""},
		"a pause":                {func(v *view.View) { v.Task.Desired = v1alpha1.DesiredPaused }, "main-0=none main-1=none main-2=none"},
		"the member is held":     {func(v *view.View) { v.Members[1].Copy.Pod.Held = true }, "main-0=none main-2=none"},
		"the member is down":     {func(v *view.View) { v.Task.Desired, v.Members[1].Serves = v1alpha1.DesiredPaused, false }, "main-0=none main-2=none"},
		"another member is down": {func(v *view.View) { v.Members[2].Serves = false }, "main-0=none main-1=none main-2=none"},
		"the member soaks":       {func(v *view.View) { v.Members[1].Record.Released, v.Members[1].Copy.Copier = true, model.Copier{} }, "main-2=disk"},
		"a pod has moved":        {func(v *view.View) { v.Members[2].Pod.Node = "other" }, "main-2="},
		"the current pod has moved": {
			func(v *view.View) { v.Task.Desired, v.Members[1].Pod.Node = v1alpha1.DesiredPaused, "other" }, "main-0=none main-1= main-2=none",
		},
		"an early copier has crashed": {func(v *view.View) { v.Members[2].EarlyCopy.Failures = 1 }, "main-2="},
		"the last pass is requested": {
			func(v *view.View) { v.Task.Desired, v.Members[1].Copy.Copier.Requested = v1alpha1.DesiredPaused, "pod" }, "main-0=none main-2=none",
		},
	} {
		v := withEarlyCopies()
		c.change(&v)
		if got := describeOrders(&v, false); got != c.want {
			t.Errorf("%s: the orders are %q, want %q", name, got, c.want)
		}
	}
}

func TestMinorityCopiesWhileWritesAreSlow(t *testing.T) {
	for name, c := range map[string]struct {
		change func(v *view.View)
		want   string
	}{
		"three voters":     {func(*view.View) {}, "main-0=none main-2=none"},
		"the member soaks": {func(v *view.View) { v.Members[1].Record.Released, v.Members[1].Copy.Copier = true, model.Copier{} }, "main-0=none main-2=disk"},
		"five voters": {func(v *view.View) {
			for _, name := range []string{"main-3", "main-4"} {
				done := v.Members[2]
				done.Name, done.EarlyCopy, done.Record.Phase = name, nil, v1alpha1.TaskMemberDone
				v.Members = append(v.Members, done)
			}
			v.Wanted, v.Membership.Voters = 5, 5
		}, "main-0=none"},
	} {
		v := withEarlyCopies()
		c.change(&v)
		if got := describeOrders(&v, true); got != c.want {
			t.Errorf("%s: the orders are %q, want %q", name, got, c.want)
		}
	}
}

func describeOrders(v *view.View, areWritesSlow bool) string {
	var orders []string
	for _, o := range copying.Steer(procedure.NewState(v), areWritesSlow) {
		orders = append(orders, fmt.Sprint(o.Member, "=", strings.TrimPrefix(string(o.Turn), "turn:")))
	}
	return strings.Join(orders, " ")
}

func TestEarlyCopiesAreTriedFirst(t *testing.T) {
	pendingFor := func(d time.Duration) func(*view.View) {
		return func(v *view.View) {
			*v.Members[2].EarlyCopy = model.Copier{UID: "early", Pending: "no capacity", Start: model.PodStart{Since: now.Add(-d)}}
		}
	}
	for name, c := range map[string]struct {
		change func(v *view.View)
		want   string
	}{
		"all have started":         {func(*view.View) {}, "RetainCopy"},
		"one is pending":           {pendingFor(time.Second), v1alpha1.TaskReasonCopying},
		"one lacks capacity":       {pendingFor(time.Hour), "RetainCopy"},
		"one cannot work":          {func(v *view.View) { v.Members[2].EarlyCopy.Final = true }, "AbandonCopy"},
		"the member lacks a quota": {func(v *view.View) { v.Members[1].Restart.Next = &model.NextPod{Denied: "exceeded quota"} }, "DiscardEarlyCopies"},
		"the member lacks capacity": {func(v *view.View) {
			m := &v.Members[1]
			m.Copy.Copier.Pending, m.Record.LastStepAt = "no capacity", now.Add(-time.Hour)
		}, "DiscardEarlyCopies"},
		"the quorum needs the member": {func(v *view.View) { v.Members[2].Serves = false }, v1alpha1.TaskReasonQuorumAtRisk},
	} {
		v := withEarlyCopies()
		c.change(&v)
		if d := engine.Decide(v); d.Reason != c.want {
			t.Errorf("%s: the decision is %s: %s; want %s", name, d.Reason, d.Message, c.want)
		}
	}
}
