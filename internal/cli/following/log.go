package following

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/printer"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file prints the progress of a task where no page can be redrawn, such as in the log of a CI job.

// logAt prints a line with the time from the task's creation until at, which is a time of the API server. The times come from several clocks,
// so an earlier time is raised to the time of the previous line.
func (w *TaskProgress) logAt(t *v1alpha1.EtcdMemberTask, at time.Time, format string, a ...any) {
	if !t.CreationTimestamp.IsZero() {
		w.elapsed = max(w.elapsed, at.Sub(t.CreationTimestamp.Time))
	}
	w.PrintLine(invocation.WithElapsed(w.elapsed, fmt.Sprintf(format, a...)))
	w.lastLogged = w.Now()
}

// ContinueLog logs a task whose lines follow other lines. elapsed is the time that those lines have reached.
func (w *TaskProgress) ContinueLog(t *v1alpha1.EtcdMemberTask, elapsed time.Duration) {
	if w.last == nil {
		w.elapsed = elapsed
	}
	if w.logChanges(t); !w.Redraw {
		w.heartbeat(t)
	}
}

// heartbeat prints the state of an unfinished task if the log has been silent for too long.
func (w *TaskProgress) heartbeat(t *v1alpha1.EtcdMemberTask) {
	if w.lastLogged.IsZero() {
		w.lastLogged = w.Now()
	}
	if t.Status.Phase.Finished() || w.Now().Sub(w.lastLogged) < invocation.HeartbeatInterval {
		return
	}
	w.logAt(t, w.ServerNow(), "%s", w.describeState(t))
}

// describeState returns the current activity and the progress of a task in one line.
func (w *TaskProgress) describeState(t *v1alpha1.EtcdMemberTask) string {
	switch {
	case w.Failure != "":
		return w.Failure
	case !task.PickedUp(t):
		return "no controller has picked up task/" + t.Name + " yet"
	}
	line := w.describeActivity(t)
	if typ, _ := task.TypeOf(t.Spec.Config); typ.Has(task.NotByMember) || typ == task.Restore {
		return line
	}
	return fmt.Sprintf("%s (%s)", line, w.describeMembers(t))
}

// describeActivity says what the task does or waits for. The result neither repeats the cause of a wait, nor anticipates logWait.
func (w *TaskProgress) describeActivity(t *v1alpha1.EtcdMemberTask) string {
	switch st, line := &t.Status, task.PhaseLine(t); {
	case w.wide:
		return line
	case taskview.HasObstacle(t) && slices.Contains(w.printedCauses, WithoutCounts(line)):
		return fmt.Sprintf("still %s (%s)", st.Phase, st.Reason)
	case w.IsOverdue(t):
		return st.Message
	}
	return taskview.Current(t, w.ServerNow())
}

// describeMembers counts the finished members. The remaining time is added once a member's duration allows an estimate.
func (w *TaskProgress) describeMembers(t *v1alpha1.EtcdMemberTask) string {
	text := task.ProgressOf(t).String()
	if left, ok := estimate.MembersLeft(t, w.ServerNow()); ok {
		text += "; about " + estimate.Format(left) + " until the last member is done"
	}
	return text
}

// logChanges prints a line for each change since the task was last printed.
func (w *TaskProgress) logChanges(t *v1alpha1.EtcdMemberTask) {
	last := cmp.Or(w.last, &v1alpha1.EtcdMemberTask{})
	lines := slices.Concat(w.listFinishedMembers(t, last), listNewSoaks(t, last), w.listNewSteps(t, last))
	slices.SortStableFunc(lines, func(a, b logLine) int { return a.at.Compare(b.at) })
	for _, l := range lines {
		w.logAt(t, l.at, "%s", l.text)
	}
	// The heartbeat reports the waits that are a part of the work.
	w.logWait(t, last, w.wide || (w.IsOverdue(t) && taskview.HasObstacle(t)))
	if why := task.Stalled(t); why != "" && task.Stalled(last) == "" {
		w.logAt(t, w.ServerNow(), "stalled: %s", why)
	}
	w.last = t
}

type logLine struct {
	at   time.Time
	text string
}

// listNewSteps returns the lines for the activities since last, or for the steps with -o wide. After a new step, each cause of waiting is
// new again.
func (w *TaskProgress) listNewSteps(t, last *v1alpha1.EtcdMemberTask) (lines []logLine) {
	isNew := func(s v1alpha1.TaskStep) bool {
		return !slices.ContainsFunc(last.Status.Steps, func(old v1alpha1.TaskStep) bool { return old.Number == s.Number })
	}
	for _, s := range t.Status.Steps {
		if !isNew(s) {
			continue
		}
		if w.printedCauses = nil; w.wide {
			lines = append(lines, logLine{s.RecordedAt.Time, printer.StepLine(s)})
		}
	}
	for _, a := range taskview.Activities(t) {
		if !w.wide && isNew(a.Step) {
			lines = append(lines, logLine{a.Step.RecordedAt.Time, a.String()})
		}
	}
	return lines
}

// listNewSoaks returns the lines for the members that have become healthy since last.
func listNewSoaks(t, last *v1alpha1.EtcdMemberTask) (lines []logLine) {
	for _, m := range t.Status.Members {
		isNew := m.VotingSince != nil && !m.VotingSince.Equal(last.Status.RecordOf(m.Name).VotingSince)
		if isNew && m.Phase == v1alpha1.TaskMemberInProgress {
			lines = append(lines, logLine{afterSteps(t, m.Name, m.VotingSince.Time), m.Name + ": healthy again"})
		}
	}
	return lines
}

// afterSteps returns a time that sorts behind the steps of a member. The stored time at has lost its fraction of a second.
func afterSteps(t *v1alpha1.EtcdMemberTask, member string, at time.Time) time.Time {
	for _, s := range t.Status.Steps {
		if s.Member == member && !s.RecordedAt.Time.Before(at) {
			at = s.RecordedAt.Add(time.Nanosecond)
		}
	}
	return at
}

// listFinishedMembers returns the lines for the members that were finished or skipped since last.
func (w *TaskProgress) listFinishedMembers(t, last *v1alpha1.EtcdMemberTask) (lines []logLine) {
	was := map[string]v1alpha1.TaskMemberPhase{}
	for _, m := range last.Status.Members {
		was[m.Name] = m.Phase
	}
	for _, m := range t.Status.Members {
		at := afterSteps(t, m.Name, cmp.Or(m.FinishedAt, &metav1.Time{Time: w.ServerNow()}).Time)
		switch {
		case was[m.Name] == m.Phase, task.OnlyVerifies(t.Spec.Config):
		case m.Phase == v1alpha1.TaskMemberDone:
			d, _ := task.MemberTook(m, w.Now())
			lines = append(lines, logLine{at, fmt.Sprintf("%s: done in %s (%s)", m.Name, d.Round(time.Second), task.ProgressOf(t))})
		case m.Phase == v1alpha1.TaskMemberSkipped:
			lines = append(lines, logLine{at, fmt.Sprintf("%s: skipped, nothing to do (%s)", m.Name, task.ProgressOf(t))})
		}
	}
	return lines
}

// logWait prints each cause of waiting once. A changing count, causes that alternate, and a retried step are not new causes.
func (w *TaskProgress) logWait(t, last *v1alpha1.EtcdMemberTask, isDue bool) {
	st := &t.Status
	// The phase Running is not printed, because the steps already show that the task is running.
	isHeldUp := st.Phase != "" && st.Phase != v1alpha1.TaskRunning && !st.Phase.Finished()
	if !isHeldUp || w.isAwaited {
		return
	}
	if st.Phase != last.Status.Phase && st.Phase != v1alpha1.TaskWaiting {
		w.printedCauses = nil
	}
	if line := task.PhaseLine(t); isDue && !slices.Contains(w.printedCauses, WithoutCounts(line)) {
		w.logAt(t, w.ServerNow(), "%s", line)
		w.printedCauses = append(w.printedCauses, WithoutCounts(line))
	}
}

// counts matches numbers, durations and addresses, but not the ordinal in a member's name.
var counts = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(^|[^\w-])\d[\w.]*`) })

func WithoutCounts(line string) string { return counts().ReplaceAllString(line, "$1#") }
