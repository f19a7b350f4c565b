package decide

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestReadyPodHasTheProbesDelay measures the time limit from the last step, or from a later start of the container.
func TestReadyPodHasTheProbesDelay(t *testing.T) {
	for _, c := range []struct {
		startsAfter, waited time.Duration
		reason              string
	}{
		{0, 179 * time.Second, v1alpha1.TaskReasonStarting},
		{0, 180 * time.Second, v1alpha1.TaskReasonPodsNotReady},
		{time.Minute, 239 * time.Second, v1alpha1.TaskReasonStarting},
		{time.Minute, 240 * time.Second, v1alpha1.TaskReasonPodsNotReady},
	} {
		w := oneSurvivor()
		w.Set.ReadyTakes = time.Minute
		w.script = func(l *restore.Live) { l.Ready, l.RunningSince = false, w.LastProgress.Add(c.startsAfter) }
		w.run(t)
		w.Now = w.Now.Add(c.waited)
		if _, d := w.run(t); d.Reason != c.reason {
			t.Errorf("%+v: %s: %s", c, d.Reason, d.Message)
		}
	}
}

func TestDowntimeIncludesProbes(t *testing.T) {
	for readyTakes, words := range map[time.Duration]string{
		time.Second: "at least 14s; longer", time.Minute: "at least 75s, including 60s for the pods' probes; longer",
	} {
		w := oneSurvivor()
		w.Confirmed, w.Set.ReadyTakes = false, readyTakes
		w.run(t)
		lines := statement.Summarize(&w.View)
		if !slices.ContainsFunc(lines, func(l v1alpha1.RestoreLine) bool { return strings.HasPrefix(l.Text, words) }) {
			t.Errorf("want %q in %+v", words, lines)
		}
	}
}

// TestChangedTemplate changes the template after the start. No row may be guarded while nothing can replace a pod.
func TestChangedTemplate(t *testing.T) {
	var (
		serves  = restore.Live{Answers: true, Serves: true, Ready: true}
		answers = restore.Live{Answers: true}
		ready   = restore.Live{Ready: true}
		crashes = restore.Live{Stuck: "container etcd is in CrashLoopBackOff"}
		silent  = restore.Live{}
	)
	for name, c := range map[string]struct {
		members         [3]restore.Live
		isLate, guarded bool
		deleted, words  string
	}{
		"one member crashes":        {members: [3]restore.Live{crashes, serves, serves}, guarded: true, deleted: "main-0"},
		"two members crash":         {members: [3]restore.Live{crashes, crashes, answers}, isLate: true, guarded: true, deleted: "main-1"},
		"one member is starting":    {members: [3]restore.Live{silent, serves, serves}, guarded: true},
		"one member hangs":          {members: [3]restore.Live{silent, serves, serves}, isLate: true, guarded: true, deleted: "main-0"},
		"one member is cut off":     {members: [3]restore.Live{answers, serves, serves}, isLate: true, guarded: true, deleted: "main-0"},
		"the queries fail":          {members: [3]restore.Live{silent, ready, ready}, guarded: true},
		"a pod without a probe":     {members: [3]restore.Live{ready, serves, serves}, isLate: true, guarded: true, words: "delete that pod"},
		"no member finds its peers": {members: [3]restore.Live{answers, answers, answers}, isLate: true},
		"all members serve":         {members: [3]restore.Live{serves, serves, serves}, isLate: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := oneSurvivor()
			w.until(t, restore.StartMembers)
			for i, live := range c.members {
				live.Outdated, live.Revision = true, restore.Bump
				w.Live[w.Members[i].Name], w.Members[i].Pod = live, restore.Pod{Exists: true}
			}
			if c.isLate {
				w.Now = w.Now.Add(time.Minute)
			}
			if pods := PodsToGuardAfterStart(&w.View); (len(pods) == 3) != c.guarded {
				t.Errorf("the guarded pods are %v", pods)
			}
			d, deleted := Next(&w.View), ""
			if d.Kind == decision.KindAct && d.Step.Name == step.DeletePod {
				deleted = d.Step.Member
			}
			if deleted != c.deleted || !strings.Contains(d.Message, c.words) {
				t.Errorf("the decision is %s: %s", d.Reason, d.Message)
			}
			if w.Set.Replicas = 0; PodsToGuardAfterStart(&w.View) != nil {
				t.Error("the guard keeps the user from scaling to zero")
			}
		})
	}
}
