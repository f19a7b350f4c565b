package campaign

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const (
	// turnsPerRun is how many times one run tries a postponed cluster. secondTurnAfter is the delay before the second attempt while other
	// tasks are running.
	turnsPerRun     = 2
	secondTurnAfter = time.Minute
)

// Task is a task of the campaign.
type Task struct {
	Context string
	*v1alpha1.EtcdMemberTask
}

func (t Task) cluster() document.FleetCluster {
	key := task.Key(t.EtcdMemberTask)
	return document.FleetCluster{Context: t.Context, Namespace: key.Namespace, Kind: key.Kind, Name: key.Name}
}

// isWithdrawn reports whether the task was deleted before it started.
func (t Task) isWithdrawn() bool { return t.DeletionTimestamp != nil && t.Status.StartedAt == nil }

// isProgressing reports whether the task is unfinished and will end without a person's help.
func (t Task) isProgressing() bool {
	paused := t.Status.Phase == v1alpha1.TaskPaused && t.Spec.Desired == v1alpha1.DesiredPaused
	return !t.Status.Phase.Finished() && !t.isWithdrawn() && !paused && task.Stalled(t.EtcdMemberTask) == ""
}

// turn is the result of assessing a cluster when its turn came. The result matters only if no task was created.
type turn struct {
	document.PlannedCluster
	at time.Time
	// count is how many turns the cluster has had in this run.
	count int
}

// progress is the known state of a campaign.
type progress struct {
	plan   *document.CampaignPlan
	window Window
	// tasks are sorted, oldest first.
	tasks []Task
	turns map[document.FleetCluster]turn
	// retried marks, by UID, the tasks that ended unsuccessfully before this run and whose clusters this run tries again.
	retried map[string]bool
	// unread has the error for each context whose tasks could not be read. The map is always empty during a run.
	unread map[string]error
}

func (p *progress) setTasks(tasks []Task) {
	slices.SortFunc(tasks, func(a, b Task) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Context, b.Context), cmp.Compare(a.Namespace, b.Namespace),
			cmp.Compare(a.Name, b.Name))
	})
	p.tasks = tasks
}

// latest returns the relevant task for each cluster. That is the unfinished task if there is one, and otherwise the newest task.
func (p *progress) latest() map[document.FleetCluster]Task {
	latest := map[document.FleetCluster]Task{}
	for _, t := range p.tasks {
		if before, has := latest[t.cluster()]; !t.isWithdrawn() && (!has || before.Status.Phase.Finished()) {
			latest[t.cluster()] = t
		}
	}
	return latest
}

// desired returns Aborted or Paused if any task has that value in AnnotationCampaignDesired. Otherwise it returns Run.
func (p *progress) desired() v1alpha1.TaskDesired {
	for _, desired := range []v1alpha1.TaskDesired{v1alpha1.DesiredAborted, v1alpha1.DesiredPaused} {
		if slices.ContainsFunc(p.tasks, func(t Task) bool { return t.Annotations[v1alpha1.AnnotationCampaignDesired] == string(desired) }) {
			return desired
		}
	}
	return v1alpha1.DesiredRun
}

// rows returns the state of each cluster, in the order of the plan.
func (p *progress) rows() []document.ClusterResult {
	latest, rows := p.latest(), make([]document.ClusterResult, len(p.plan.Clusters))
	for i, c := range p.plan.Clusters {
		row := document.ClusterResult{FleetCluster: c.FleetCluster, Canary: c.Canary, State: document.StateWaiting}
		found, hadTurn := p.turns[c.FleetCluster]
		switch t, has := latest[c.FleetCluster]; {
		case has && p.isAuthoritative(t, c):
			row = withTask(row, t)
		case c.Action == document.ActionRefuse:
			row.State, row.Reason, row.Message = document.StateRefused, c.Reason, c.Message
		case c.Action == document.ActionNone:
			row.State, row.Reason = document.StateUnchanged, c.Reason
		case p.unread[c.Context] != nil:
			row.State, row.Reason, row.Message = document.StateUnknown, ReasonUnread, p.unread[c.Context].Error()
		case hadTurn && found.Action == document.ActionNone:
			row.State, row.Reason, row.Message = document.StateUnchanged, found.Reason, found.Message
		case hadTurn && found.Action != document.ActionChange:
			row.State, row.Reason, row.Message = document.StatePostponed, found.Reason, found.Message
		}
		needsNothing := row.State == document.StateUnchanged && row.Reason != ReasonGone
		if t, has := latest[c.FleetCluster]; has && needsNothing && t.Status.Phase == v1alpha1.TaskFailed {
			row = withTask(row, t)
			row.Reason = ReasonNotRepeated
			row.Message = "the task has failed, and a new task would have nothing to change, so the result cannot be verified. " +
				"Check the cluster's data, and then delete the failed task. The task reported: " + row.Message
		}
		rows[i] = row
	}
	p.replaceCanaries(rows, latest)
	return rows
}

// isAuthoritative reports whether a task determines the state of its cluster. If the plan was made after the task ended, the plan decides whether
// work is left.
func (p *progress) isAuthoritative(t Task, c document.PlannedCluster) bool {
	newerPlan := t.Status.FinishedAt != nil && t.Status.FinishedAt.Time.Before(p.plan.PlannedAt)
	succeeded := t.Status.Phase == v1alpha1.TaskSucceeded
	return !p.retried[string(t.UID)] && (!newerPlan || succeeded == (c.Action == document.ActionNone))
}

func withTask(row document.ClusterResult, t Task) document.ClusterResult {
	row.Task, row.Reason, row.Message = t.Name, t.Status.Reason, t.Status.Message
	row.StartedAt, row.FinishedAt = timestamp(t.Status.StartedAt), timestamp(t.Status.FinishedAt)
	switch stalled := task.Stalled(t.EtcdMemberTask); {
	case stalled != "":
		row.State, row.Reason, row.Message = document.StateFailed, ReasonStalled, stalled
	case !t.Status.Phase.Finished():
		row.State = document.StateRunning
	case t.Status.Phase == v1alpha1.TaskSucceeded:
		row.State, row.Reason, row.Message = document.StateDone, "", ""
	case t.Status.Phase == v1alpha1.TaskRejected: // Nothing was changed.
		row.State = document.StatePostponed
	default:
		row.State = document.StateFailed
	}
	return row
}

func timestamp(t *metav1.Time) *time.Time {
	if t == nil {
		return nil
	}
	return document.Timestamp(t.Time)
}

// stopReason explains why no task may start now. It returns an empty string if tasks may start.
func (p *progress) stopReason(rows []document.ClusterResult, now time.Time) string {
	failures, retry := 0, ". Correct the cause, and run the campaign again with --retry-failed"
	if slices.ContainsFunc(rows, func(row document.ClusterResult) bool {
		return row.State == document.StateFailed && row.Reason == ReasonStalled
	}) {
		retry = ". A stalled task continues when the cause is corrected. Wait for the task, or end the task with 'rollout abort'. " +
			"Then run the campaign again with --retry-failed"
	}
	for _, row := range rows {
		if row.Reason == ReasonNotRepeated {
			retry = fmt.Sprintf(". Check the data of %s, delete EtcdMemberTask %s, and run the campaign again", row.FleetCluster, row.Task)
		}
		if row.State == document.StateFailed && row.Canary {
			return fmt.Sprintf("the canary %s has failed%s", row.FleetCluster, retry)
		}
		if row.State == document.StateFailed {
			failures++
		}
	}
	switch {
	case p.desired() == v1alpha1.DesiredAborted:
		return "the campaign was aborted"
	case p.desired() == v1alpha1.DesiredPaused:
		return "the campaign is paused"
	case failures >= p.plan.Limits.MaxFailures:
		return fmt.Sprintf("the campaign stops after %s%s. To tolerate more failures, raise --max-failures", plural.Of(p.plan.Limits.MaxFailures, "failure"), retry)
	case !p.window.Open(now):
		return "the current time is outside of the window " + p.plan.Limits.Window
	}
	return ""
}

// next returns the index of the next cluster to get a turn, or -1 if there is none.
func (p *progress) next(rows []document.ClusterResult, now time.Time) int {
	type namespace struct{ context, name string }
	// Count every unfinished task. Even a stalled task, or a task whose cluster is no longer in the plan, may have a member down.
	busy, unfinished := map[namespace]bool{}, 0
	for _, t := range p.tasks {
		if !t.Status.Phase.Finished() {
			busy[namespace{t.Context, t.Namespace}], unfinished = true, unfinished+1
		}
	}
	if unfinished >= p.plan.Limits.Concurrency || p.stopReason(rows, now) != "" {
		return -1
	}
	_, onlyCanaries := pendingCanary(rows)
	idle, again := !slices.ContainsFunc(p.tasks, Task.isProgressing), -1
	for i, row := range rows {
		last := p.turns[row.FleetCluster]
		awaitsTurn := row.State == document.StatePostponed && row.Task == ""
		switch {
		case onlyCanaries && !row.Canary, busy[namespace{row.Context, row.Namespace}], last.count >= turnsPerRun:
		case row.State == document.StateWaiting:
			return i
		case again < 0 && awaitsTurn && (idle || now.Sub(last.at) >= secondTurnAfter):
			again = i
		}
	}
	return again
}

// result summarizes the campaign. runner identifies the command that is running the campaign, and is empty if there is none.
func (p *progress) result(runner string, now time.Time) document.CampaignResult {
	rows := p.rows()
	r := document.CampaignResult{
		APIVersion: document.APIVersion, Kind: document.CampaignResultKind, Metadata: p.plan.Metadata, Runner: runner,
		Counts: map[document.CampaignState]int{}, Clusters: rows, Message: p.stopReason(rows, now),
	}
	for _, state := range document.ClusterStates {
		r.Counts[state] = 0
	}
	for _, row := range rows {
		r.Counts[row.State]++
	}
	left := r.Counts[document.StateWaiting] + r.Counts[document.StateRunning] + r.Counts[document.StatePostponed] + r.Counts[document.StateUnknown]
	if canary, open := pendingCanary(rows); open && r.Message == "" && r.Counts[document.StateWaiting] > 0 {
		r.Message = fmt.Sprintf("the other clusters wait for the canary %s", canary)
	}
	switch desired := p.desired(); {
	case len(rows) > 0 && r.Counts[document.StateRefused] == len(rows):
		r.State, r.Message = document.StateRefused, ""
	case p.checkAnyFound(rows) != nil:
		r.State, r.Message = document.StateUnfinished, "the campaign's clusters were not found"
	case left == 0 && r.Counts[document.StateFailed] == 0 && r.Counts[document.StateRefused] > 0:
		r.State, r.Message = document.StateRefused, ""
	case left == 0 && r.Counts[document.StateFailed] == 0:
		r.State, r.Message = document.StateDone, ""
	case desired == v1alpha1.DesiredAborted:
		r.State, r.Message = document.StateAborted, "to continue, resume the campaign, and then run it with --retry-failed"
	case desired == v1alpha1.DesiredPaused:
		r.State, r.Message = document.StatePaused, "to continue, resume the campaign, and then run it again"
	case runner != "":
		r.State = document.StateRunning
	case r.Counts[document.StateFailed] > 0:
		r.State = document.StateFailed
	default:
		r.State = document.StateUnfinished
	}
	r.SecondsLeft = int64(timeLeft(rows, p.plan.Limits.Concurrency, now).Round(time.Second) / time.Second)
	return r
}

// checkAnyFound returns an error if all clusters that should get a task are gone, because the most likely cause is a wrong context.
func (p *progress) checkAnyFound(rows []document.ClusterResult) (err error) {
	for i, row := range rows {
		switch action := p.plan.Clusters[i].Action; {
		case action == document.ActionNone, action == document.ActionRefuse:
		case row.State != document.StateUnchanged || row.Reason != ReasonGone:
			return nil
		case err == nil:
			err = fmt.Errorf("none of the clusters that the campaign should change was found (for example, %s). Check --context, or create a new plan", row.FleetCluster)
		}
	}
	return err
}

// timeLeft estimates how long the running and waiting clusters will take, based on the mean duration of the successful tasks. It returns 0
// if no estimate is possible.
func timeLeft(rows []document.ClusterResult, concurrency int, now time.Time) time.Duration {
	var sum, done time.Duration
	for _, row := range rows {
		if row.State == document.StateDone && row.StartedAt != nil && row.FinishedAt != nil {
			sum, done = sum+row.FinishedAt.Sub(*row.StartedAt), done+1
		}
	}
	if done == 0 {
		return 0
	}
	var work, longest time.Duration
	for _, row := range rows {
		if row.State == document.StateRunning || row.State == document.StateWaiting {
			left := sum / done
			if row.StartedAt != nil {
				left = max(left-now.Sub(*row.StartedAt), time.Second)
			}
			work, longest = work+left, max(longest, left)
		}
	}
	return max(work/time.Duration(concurrency), longest)
}
