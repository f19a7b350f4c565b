package taskview

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A task that goes well still passes through errors, such as a refused connection while a pod restarts. A view therefore shows the
// executor's own message only after the task has made no progress for longer than is usual for that wait.
const (
	// usualWait allows for an election, or for a request that is retried.
	usualWait = 10 * time.Second
	// usualWork allows for a pod to be scheduled, to mount its volumes and to start.
	usualWork = 30 * time.Second
)

// memberWork lists the waits for a member that are a part of replacing its pod or its volumes.
var memberWork = []string{
	v1alpha1.TaskReasonRejoining, v1alpha1.TaskReasonPodTerminating, v1alpha1.TaskReasonPodMissing, v1alpha1.TaskReasonResizing,
	v1alpha1.TaskReasonClaimTerminating, v1alpha1.TaskReasonClaimMissing, v1alpha1.TaskReasonDefragmenting,
}

// IsWork reports whether the reason for a wait is a part of a task's work.
func IsWork(reason string) bool {
	return safety.ClassOfWait(reason) == safety.WaitPasses || slices.Contains(memberWork, reason)
}

// HasObstacle reports whether an unfinished task waits for something that is not a part of its work.
func HasObstacle(t *v1alpha1.EtcdMemberTask) bool {
	return t.Status.Phase != v1alpha1.TaskRunning && t.Status.Reason != "" && !IsWork(t.Status.Reason)
}

// patienceFor returns how long a wait is not worth a message.
func patienceFor(reason string) time.Duration {
	switch class := safety.ClassOfWait(reason); {
	case class == safety.WaitRequested, class == safety.WaitForRepair, reason == v1alpha1.TaskReasonQueued:
		return 0
	case IsWork(reason):
		return usualWork
	}
	return usualWait
}

func waitsForUser(t *v1alpha1.EtcdMemberTask) bool {
	return t.Status.Phase == v1alpha1.TaskPaused || t.Status.Reason == v1alpha1.TaskReasonFinishNotConfirmed
}

// IsOverdue reports whether the user should see the message of an unfinished task. workedAt is when the task was last seen in a wait
// that is a part of its work, and may be zero.
func IsOverdue(t *v1alpha1.EtcdMemberTask, now, workedAt time.Time) bool {
	st := &t.Status
	switch {
	case st.Message == "", st.Reason == "", st.Phase.Finished(), st.Reason == v1alpha1.TaskReasonSoaking:
		return false
	case st.Phase == v1alpha1.TaskRunning:
		// The message of a running step repeats the step, unless the message reports the step's progress.
		n := len(st.Steps)
		return n > 0 && st.Reason == st.Steps[n-1].Name && st.Message != st.Steps[n-1].Message
	case waitsForUser(t), patienceFor(st.Reason) == 0:
		return true
	case t.Spec.Config.Restore != nil && st.Reason == v1alpha1.TaskReasonNoAccess:
		return true // A restore that cannot log in gives up soon, so the user needs the fix at once.
	}
	since := lastProgress(t)
	if !IsWork(st.Reason) && workedAt.After(since) {
		since = workedAt
	}
	return now.Sub(since) >= patienceFor(st.Reason)
}

func lastProgress(t *v1alpha1.EtcdMemberTask) time.Time {
	times := []*metav1.Time{&t.CreationTimestamp, t.Status.StartedAt}
	for _, s := range t.Status.Steps {
		times = append(times, &metav1.Time{Time: s.RecordedAt.Time})
	}
	for _, m := range t.Status.Members {
		if times = append(times, m.StartedAt, m.FinishedAt, m.VotingSince); m.Copy != nil {
			times = append(times, m.Copy.ProgressAt)
		}
	}
	var last time.Time
	for _, at := range times {
		if at != nil && at.After(last) {
			last = at.Time
		}
	}
	return last
}

// wait adds the message of an unfinished task.
func (p *page) wait(t *v1alpha1.EtcdMemberTask) {
	switch st := &t.Status; {
	case waitsForUser(t):
		p.paragraph("", "", capitalize(advice.OutlineOf(st).Summary))
	case !HasObstacle(t):
		p.paragraph("", "", capitalize(st.Message))
	default:
		p.paragraph(p.paint(screen.Yellow, "Waiting ("+st.Reason+"):")+" ", "  ", st.Message)
	}
}
