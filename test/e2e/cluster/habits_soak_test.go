//go:build soak

package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestEachHabit runs a copy, a replacement and a restore under each habit of platforms, and while helper pods are evicted.
func TestEachHabit(t *testing.T) {
	t.Parallel()
	for _, members := range []int{1, 3} {
		begin := func(t *testing.T) *journey {
			t.Parallel()
			return beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: members}))
		}
		for _, habit := range allHabits {
			t.Run(fmt.Sprintf("%s-%d", habit, members), func(t *testing.T) { begin(t).runUndisturbed(habit) })
		}
		t.Run(fmt.Sprint("evictions-", members), func(t *testing.T) {
			j := begin(t)
			j.evictAtEachStep()
			j.runTasksWith()
			if !j.reportsLoss() {
				t.Error("no step says that a helper pod was lost")
			}
		})
	}
}

// evictAtEachStep evicts a helper pod after each step that a task takes for the first time, until the test ends.
func (j *journey) evictAtEachStep() {
	const steps = `jsonpath={range .items[*]}{.metadata.uid}{range .status.steps[*]} {.name}/{.member}{end}{"\n"}{end}`
	var running sync.WaitGroup
	j.t.Cleanup(running.Wait)
	running.Go(func() {
		seen, due := map[string]bool{}, ""
		for ctx := j.t.Context(); ctx.Err() == nil; time.Sleep(500 * time.Millisecond) {
			out, _ := j.Lab.TryKubectl(ctx, "get", "-n", j.Namespace, e2e.TasksCRD, "-o", steps) // The next round tries again.
			for line := range strings.Lines(out) {
				task, names, _ := strings.Cut(line, " ")
				for _, name := range strings.Fields(names) {
					if !seen[task+name] && !strings.HasPrefix(name, "RemoveLostWorker") {
						seen[task+name], due = true, name
					}
				}
			}
			if due == "" {
				continue
			}
			if pod, err := j.Lab.EvictHelperPod(ctx, j.Namespace); pod != "" && err == nil {
				j.t.Logf("evicted pod %s after step %s", pod, due)
				due = ""
			}
		}
	})
}

// TestEvictedListener evicts only the pod to which the other pods of a restore's trial connect. The restore must not blame the network.
func TestEvictedListener(t *testing.T) {
	t.Parallel()
	beginJourney(t, shapes.Start(t, shapes.Options{Kind: shapes.Plain, Members: 3})).restoreWithEvictedListener()
}

func (j *journey) restoreWithEvictedListener() {
	pods := j.Lab.Client().CoreV1().Pods(j.Namespace)
	trials, err := pods.Watch(j.t.Context(), metav1.ListOptions{LabelSelector: v1alpha1.LabelRestoreRole + "=trial"})
	e2e.NoError(j.t, err)
	evicted := make(chan error, 1)
	go func() {
		defer trials.Stop()
		// The listener is created first. The next pod has the listener's address, and has not connected yet.
		var listener string
		for event := range trials.ResultChan() {
			if pod, ok := event.Object.(*corev1.Pod); ok {
				if listener = cmp.Or(listener, pod.Name); pod.Name != listener {
					evicted <- pods.EvictV1(j.t.Context(), &policyv1.Eviction{
						ObjectMeta: metav1.ObjectMeta{Namespace: j.Namespace, Name: listener}, DeleteOptions: metav1.NewDeleteOptions(0),
					})
					return
				}
			}
		}
		evicted <- errors.New("no pod was evicted")
	}()
	j.restoreFromOneVolume()
	trials.Stop()
	e2e.NoError(j.t, <-evicted)
}
