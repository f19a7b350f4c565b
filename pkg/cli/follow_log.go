package cli

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// This file prints the progress of a task where no page can be redrawn, such as in the log of a CI job.

// logAt prints a line with the time from the task's creation until at, which is a time of the API server.
func (w *taskFollower) logAt(t *v1alpha1.EtcdMemberTask, at time.Time, format string, a ...any) {
	var elapsed time.Duration
	if !t.CreationTimestamp.IsZero() {
		elapsed = at.Sub(t.CreationTimestamp.Time)
	}
	w.printf("%s", withElapsed(elapsed, fmt.Sprintf(format, a...)))
	w.lastLogged = w.Now()
}

// heartbeat prints the state of an unfinished task if the log has been silent for too long.
func (w *taskFollower) heartbeat(t *v1alpha1.EtcdMemberTask) {
	if w.lastLogged.IsZero() {
		w.lastLogged = w.Now()
	}
	if t.Status.Phase.Finished() || w.Now().Sub(w.lastLogged) < heartbeatInterval {
		return
	}
	w.logAt(t, w.serverNow(), "%s", w.describeState(t))
}

// describeState returns the current activity and the progress of a task in one line.
func (w *taskFollower) describeState(t *v1alpha1.EtcdMemberTask) string {
	switch {
	case w.failure != "":
		return w.failure
	case !task.PickedUp(t):
		return "no controller has picked up task/" + t.Name + " yet"
	}
	line := printer.PhaseLine(t)
	if typ, _ := task.TypeOf(t.Spec.Config); typ.Has(task.NotByMember) {
		return line
	}
	return fmt.Sprintf("%s (%s)", line, w.describeMembers(t))
}

// describeMembers counts the finished members. The remaining time is added once a member's duration allows an estimate.
func (w *taskFollower) describeMembers(t *v1alpha1.EtcdMemberTask) string {
	text := task.ProgressOf(t).String()
	if left, ok := estimate.MembersLeft(t, w.serverNow()); ok {
		text += "; about " + estimate.Format(left) + " until the last member is done"
	}
	return text
}

// logChanges prints a line for each change since the task was last printed.
func (w *taskFollower) logChanges(t *v1alpha1.EtcdMemberTask) {
	last, now := w.last, w.serverNow()
	if last == nil {
		last = &v1alpha1.EtcdMemberTask{}
	}
	printed := map[int32]bool{}
	for _, s := range last.Status.Steps {
		printed[s.Number] = true
	}
	for _, s := range t.Status.Steps {
		if !printed[s.Number] {
			w.logAt(t, s.RecordedAt.Time, "%s", printer.StepLine(s))
			w.printedCauses = nil
		}
	}
	was := map[string]v1alpha1.TaskMemberPhase{}
	for _, m := range last.Status.Members {
		was[m.Name] = m.Phase
	}
	for _, m := range t.Status.Members {
		switch {
		case was[m.Name] == m.Phase:
		case m.Phase == v1alpha1.TaskMemberDone:
			d, _ := task.MemberTook(m, w.Now())
			w.logAt(t, cmp.Or(m.FinishedAt, &metav1.Time{Time: now}).Time, "%s: done in %s (%s)", m.Name, d.Round(time.Second), task.ProgressOf(t))
		case m.Phase == v1alpha1.TaskMemberSkipped:
			w.logAt(t, now, "%s: skipped, nothing to do (%s)", m.Name, task.ProgressOf(t))
		}
	}
	// The phase Running is not printed, because the steps already show that the task is running.
	p := t.Status.Phase
	heldUp := p != "" && p != v1alpha1.TaskRunning && !p.Finished()
	if heldUp && (w.until == nil || !w.until(t)) {
		// Print only new causes of waiting. A changing count, causes that alternate, and a retried step are not new causes.
		line, before := printer.PhaseLine(t), printer.PhaseLine(last)
		if cause := withoutCounts(line); cause != withoutCounts(before) && !slices.Contains(w.printedCauses, cause) {
			w.logAt(t, now, "%s", line)
			w.printedCauses = append(w.printedCauses, cause)
			if p != last.Status.Phase && p != v1alpha1.TaskWaiting {
				w.printedCauses = nil
			}
		}
	}
	if why := task.Stalled(t); why != "" && task.Stalled(last) == "" {
		w.logAt(t, now, "stalled: %s", why)
	}
}

// counts matches numbers, durations and addresses, but not the ordinal in a member's name.
var counts = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(^|[^\w-])\d[\w.]*`) })

func withoutCounts(line string) string { return counts().ReplaceAllString(line, "$1#") }
