package decide

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// wantResult ends a restore, whose result must contain the words. If the words are empty, the result must not mention the topic.
func (w *world) wantResult(t *testing.T, topic, words string) {
	t.Helper()
	_, d := w.run(t)
	if d.Reason != v1alpha1.TaskReasonSucceeded || !strings.Contains(d.Message, words) || strings.Contains(d.Message, topic) != (words != "") {
		t.Errorf("the task ends with %s: %s\nwant %q", d.Reason, d.Message, words)
	}
}

func TestResultNamesUnreadyPods(t *testing.T) {
	scaledToZero := func() *world {
		w := newWorld(sound("main-0", 7, 100), sound("main-1", 7, 100), sound("main-2", 7, 100))
		w.Set.Replicas, w.Confirmed = 0, true
		return w
	}
	for ready, words := range map[int]string{
		1: "Pods main-1 and main-2 are not ready yet. To wait for the pods, run " +
			"'kubectl wait --for=condition=Ready --timeout=5m pod main-1 main-2 -n etcd'",
		2: "Pod main-2 is not ready yet",
		3: "",
	} {
		for _, w := range []*world{oneSurvivor(), scaledToZero()} {
			w.Cluster.Namespace = "etcd"
			w.until(t, restore.StartMembers)
			for _, m := range w.Members[ready:] {
				live := w.Live[m.Name]
				live.Ready = false
				w.Live[m.Name] = live
			}
			w.wantResult(t, "ready yet", words)
		}
	}
}

func TestResultAdvisesInitialState(t *testing.T) {
	const stillNew = "state new, so members that lose their volumes can form an empty cluster. Set --initial-cluster-state=existing"
	for name, c := range map[string]struct {
		state  string
		change func(*world)
		words  string
	}{
		"new":                      {"new", nil, stillNew},
		"existing":                 {"existing", nil, ""},
		"unknown":                  {"", nil, "could not determine etcd's initial cluster state"},
		"scaled to zero meanwhile": {"new", func(w *world) { w.Set.Replicas = 0 }, stillNew},
		"the agent starts etcd":    {"new", func(w *world) { w.Set.Agent = true }, ""},
		"etcd-druid starts etcd":   {"new", func(w *world) { w.Druid = true }, ""},
		"a single member":          {"new", func(w *world) { w.Members = w.Members[:1] }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := oneSurvivor()
			w.until(t, restore.StartMembers)
			for i := range w.Members {
				w.Members[i].InitialState = c.state
			}
			if c.change != nil {
				c.change(w)
			}
			w.wantResult(t, "initial cluster state", c.words)
		})
	}
}
