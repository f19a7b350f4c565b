package roll_test

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestCrashLoopInEveryState checks that a task's advice does not depend on the moment at which the task observes a crashing container.
func TestCrashLoopInEveryState(t *testing.T) {
	for name, c := range map[string]struct {
		etcd       model.Container
		unreadyFor time.Duration
		want       bool
	}{
		"in back-off":              {model.Container{State: "Waiting", Reason: "CrashLoopBackOff", Restarts: 9}, time.Minute, true},
		"terminated":               {model.Container{State: "Terminated", Restarts: 9}, time.Minute, true},
		"running again":            {model.Container{State: "Running", Restarts: 9, Since: now.Add(-time.Second)}, time.Minute, true},
		"starting slowly":          {model.Container{State: "Running", Restarts: 9, Since: now.Add(-time.Minute)}, time.Minute, false},
		"one crash after old ones": {model.Container{State: "Terminated", Restarts: 9}, 2 * time.Second, false},
		"only a few crashes":       {model.Container{State: "Terminated", Restarts: 2}, time.Minute, false},
	} {
		o := observe(v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}})
		pod := &o.c.Members[1].PodState.Value
		pod.Ready, pod.ReadySince, pod.Etcd = "False", now.Add(-c.unreadyFor), c.etcd
		if got := builder.NewView(o.c, o.w, o.t, now).Members[1].Pod.CrashLoops; got != c.want {
			t.Errorf("%s: CrashLoops is %t, want %t", name, got, c.want)
		}
	}
}

func TestCrashAfterRollNamesTemplate(t *testing.T) {
	v := mustShape(t, "task rollPods begun\nmember main-1 begun pod=new down\n")
	v.Members[1].Pod.CrashLoops = true
	if d := engine.Decide(v); d.Kind != decision.KindWait || !strings.Contains(d.Message, "correct the template, and the task continues automatically") {
		t.Errorf("got %s (%s), want a wait that advises correcting the template", d.Kind, d.Message)
	}
}
