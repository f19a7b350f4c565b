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
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/printer"
	"github.com/etcdmember/kubectl-etcdmember/pkg/task"
)

// This file prints the progress of a task where no page can be redrawn, such as in the log of a CI job.

// usualWait is how long a task that goes well may wait for one cause, such as an election. The log omits shorter waits.
const usualWait = 10 * time.Second

// passingCause is how long a starting pod may report an error that goes away, such as a failed first mount. The heartbeat omits newer causes.
const passingCause = 4 * time.Second

// progressReasons are the waits that are part of the work. Only the heartbeat reports them.
var progressReasons = []string{
	v1alpha1.TaskReasonCopying, v1alpha1.TaskReasonRejoining, v1alpha1.TaskReasonSoaking, v1alpha1.TaskReasonSettling, v1alpha1.TaskReasonPreparingJoin,
	v1alpha1.TaskReasonRebuilding, v1alpha1.TaskReasonStarting, v1alpha1.TaskReasonSurveying, v1alpha1.TaskReasonProvingStorage,
	v1alpha1.TaskReasonTryingTransfer,
}

// minorSteps are printed only with -o wide. They prepare or clean up after another step. The result repeats the message of GiveUp.
var minorSteps = []step.Name{
	step.CreateBudget, step.DeleteBudget, step.RemoveProof, step.OrphanSet, step.RecordIntent, step.RetainVolume, step.RetainCopy, step.CompleteCopy,
	step.SwitchVolumes, step.ResetReclaimPolicy, step.DiscardCopy, step.LocateData, step.EndMeasurement, step.DenyEvictions, step.GiveUp,
	restore.RecordSurvey, restore.RecordBackup, restore.RecordTrial, restore.EndTrial, restore.RemoveWorkers, restore.CleanUp,
}

// logAt prints a line with the time from the task's creation until at, which is a time of the API server. The times come from several clocks,
// so an earlier time is raised to the time of the previous line.
func (w *taskFollower) logAt(t *v1alpha1.EtcdMemberTask, at time.Time, format string, a ...any) {
	if !t.CreationTimestamp.IsZero() {
		w.elapsed = max(w.elapsed, at.Sub(t.CreationTimestamp.Time))
	}
	w.printf("%s", withElapsed(w.elapsed, fmt.Sprintf(format, a...)))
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
	line := w.describeActivity(t)
	if typ, _ := task.TypeOf(t.Spec.Config); typ.Has(task.NotByMember) {
		return line
	}
	return fmt.Sprintf("%s (%s)", line, w.describeMembers(t))
}

// describeActivity says what the task does or waits for. The result neither repeats the cause of a wait, nor anticipates logWait.
func (w *taskFollower) describeActivity(t *v1alpha1.EtcdMemberTask) string {
	switch st, line := &t.Status, printer.PhaseLine(t); {
	case w.wide, st.Message == "":
		return line
	case st.Phase == v1alpha1.TaskRunning, slices.Contains(progressReasons, st.Reason) && w.Now().Sub(w.causeSince) >= passingCause:
		return st.Message
	case slices.Contains(w.printedCauses, withoutCounts(line)):
		return fmt.Sprintf("still %s (%s)", st.Phase, st.Reason)
	}
	return "the task continues"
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
	last := cmp.Or(w.last, &v1alpha1.EtcdMemberTask{})
	lines := append(w.listFinishedMembers(t, last), w.listNewSteps(t, last)...)
	slices.SortStableFunc(lines, func(a, b logLine) int { return a.at.Compare(b.at) })
	for _, l := range lines {
		w.logAt(t, l.at, "%s", l.text)
	}
	if withoutCounts(t.Status.Message) != withoutCounts(last.Status.Message) {
		w.causeSince = w.Now()
	}
	w.logWait(t, last)
	if why := task.Stalled(t); why != "" && task.Stalled(last) == "" {
		w.logAt(t, w.serverNow(), "stalled: %s", why)
	}
}

type logLine struct {
	at   time.Time
	text string
}

// listNewSteps returns the lines for the steps since last. After a new step, each cause of waiting is new again.
func (w *taskFollower) listNewSteps(t, last *v1alpha1.EtcdMemberTask) (lines []logLine) {
	for _, s := range t.Status.Steps {
		if slices.ContainsFunc(last.Status.Steps, func(old v1alpha1.TaskStep) bool { return old.Number == s.Number }) {
			continue
		}
		w.printedCauses, w.waitingSince = nil, time.Time{}
		if step.IsFinalComparison(s) {
			lines = append(lines, logLine{s.RecordedAt.Time, step.BeforeFinalComparison})
		}
		if w.wide || !slices.Contains(minorSteps, step.Name(s.Name)) {
			lines = append(lines, logLine{s.RecordedAt.Time, printer.StepLine(s)})
		}
	}
	return lines
}

// listFinishedMembers returns the lines for the members that were finished or skipped since last.
func (w *taskFollower) listFinishedMembers(t, last *v1alpha1.EtcdMemberTask) (lines []logLine) {
	was := map[string]v1alpha1.TaskMemberPhase{}
	for _, m := range last.Status.Members {
		was[m.Name] = m.Phase
	}
	for _, m := range t.Status.Members {
		// The stored time has lost its fraction of a second, and the line must follow the member's steps.
		at := cmp.Or(m.FinishedAt, &metav1.Time{Time: w.serverNow()}).Time
		for _, s := range t.Status.Steps {
			if s.Member == m.Name && !s.RecordedAt.Time.Before(at) {
				at = s.RecordedAt.Add(time.Nanosecond)
			}
		}
		switch {
		case was[m.Name] == m.Phase:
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
func (w *taskFollower) logWait(t, last *v1alpha1.EtcdMemberTask) {
	st := &t.Status
	// The phase Running is not printed, because the steps already show that the task is running.
	isHeldUp := st.Phase != "" && st.Phase != v1alpha1.TaskRunning && !st.Phase.Finished()
	if !isHeldUp || (w.until != nil && w.until(t)) {
		return
	}
	if st.Phase != last.Status.Phase && st.Phase != v1alpha1.TaskWaiting {
		w.printedCauses = nil
	}
	if w.waitingSince.IsZero() || slices.Contains(progressReasons, st.Reason) {
		w.waitingSince = w.Now()
	}
	needsUser := st.Phase == v1alpha1.TaskPaused || st.Reason == v1alpha1.TaskReasonFinishNotConfirmed
	// A restore that cannot log in gives up soon, so the user needs the fix at once.
	needsUser = needsUser || (t.Spec.Config.Restore != nil && st.Reason == v1alpha1.TaskReasonNoAccess)
	// A user who starts to follow a waiting task wants to know the cause at once.
	isDue := w.wide || needsUser || w.last == nil || w.Now().Sub(w.waitingSince) >= usualWait
	if line := printer.PhaseLine(t); isDue && !slices.Contains(w.printedCauses, withoutCounts(line)) {
		w.logAt(t, w.serverNow(), "%s", line)
		w.printedCauses = append(w.printedCauses, withoutCounts(line))
	}
}

// counts matches numbers, durations and addresses, but not the ordinal in a member's name.
var counts = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(^|[^\w-])\d[\w.]*`) })

func withoutCounts(line string) string { return counts().ReplaceAllString(line, "$1#") }
