package explore

import (
	"context"
	"encoding/json"
	"slices"
)

// This file starts a command twice, as a repeated CI job does, and checks that tasks exclude each other.

// pluginTwice runs a command twice at once. If one run is refused, the other run's output is returned.
func (r *run) pluginTwice(ctx context.Context, args ...string) output {
	other := make(chan output, 1)
	go func() { other <- r.plugin(ctx, args...) }()
	first, second := r.plugin(ctx, args...), <-other
	if first.code == refused || (first.code == succeeded && second.code != refused) {
		return second
	}
	return first
}

// judgeRolloutStatus requires that 'rollout status CLUSTER' reports the last task that took a step.
func (r *run) judgeRolloutStatus() {
	tasks, err := r.tasks(r.ctx)
	r.must(tasks, err)
	r.logf("the tasks are %v", tasks)
	if tasks = slices.DeleteFunc(tasks, func(t task) bool { return len(t.Status.Steps) == 0 }); len(tasks) == 0 {
		return
	}
	worker := slices.MaxFunc(tasks, func(a, b task) int { return a.Metadata.CreationTimestamp.Compare(b.Metadata.CreationTimestamp.Time) })
	if worker.Status.Phase != "Succeeded" {
		return // judgeExit reports a failed command.
	}
	var reported task
	out := r.plugin(r.ctx, "rollout", "status", setRef, "--timeout=30s", "-o", "json")
	if err := json.Unmarshal([]byte(out.stdout), &reported); err != nil || out.code != succeeded || reported.Metadata.Name != worker.Metadata.Name {
		r.fault(Untrue, "rollout status reports task %q with exit code %d (%v), want task %s, which did the work: %s",
			reported.Metadata.Name, out.code, err, worker.Metadata.Name, out.lastLine())
	}
}

// judgeOneTaskAtATime requires that each task has ended before the next task has started.
func (r *run) judgeOneTaskAtATime() {
	tasks, err := r.tasks(r.ctx)
	r.must(tasks, err)
	if first, second, found := overlapping(tasks); found {
		r.fault(Stuck, "task %s started at %s, before task %s ended: %s", second.Metadata.Name, second.Status.StartedAt, first.Metadata.Name, first)
	}
}

// overlapping finds a task that started while an earlier task was unfinished.
func overlapping(tasks []task) (first, second task, found bool) {
	started := slices.DeleteFunc(slices.Clone(tasks), func(t task) bool { return t.Status.StartedAt.IsZero() })
	for _, first := range started {
		for _, second := range started {
			end, start := first.Status.FinishedAt, second.Status.StartedAt
			if first.Status.StartedAt.Before(start) && (end.IsZero() || start.Before(end)) {
				return first, second, true
			}
		}
	}
	return task{}, task{}, false
}
