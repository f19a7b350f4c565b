//go:build soak

package cluster

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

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
			t.Run(fmt.Sprintf("%s-%d", habit, members), func(t *testing.T) { begin(t).runTasksWith(habit) })
		}
		t.Run(fmt.Sprint("evictions-", members), func(t *testing.T) {
			j := begin(t)
			j.evictAtEachStep()
			j.runTasksWith()
			if !strings.Contains(j.kubectl("get", e2e.TasksCRD, "-o", "jsonpath={.items[*].status.steps[*].message}"), "was lost") {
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
