package taskview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Action is what is known about one member's action from the EtcdMember alone. A user who may request actions need not be allowed to
// read their tasks.
type Action struct {
	Member string
	// Status is nil until something has responded.
	Status *v1alpha1.MemberActionStatus
	// Activity says what happens to the member. Wait is the message of the action's task, if that task waits for longer than usual.
	Activity, Wait string
	// since is when the task last changed its activity.
	since time.Time
	// isAtWork is true while the status quotes the task, which then works on this member or on the whole cluster.
	isAtWork bool
}

// waitActivities says what the usual waits of a task mean to an operator.
var waitActivities = map[string]string{
	v1alpha1.TaskReasonCopying: copying, v1alpha1.TaskReasonPreparingJoin: preparing, v1alpha1.TaskReasonRejoining: "starting",
	v1alpha1.TaskReasonSoaking: soaking + "; must stay healthy for a while", v1alpha1.TaskReasonDefragmenting: "defragmenting",
	v1alpha1.TaskReasonProvingStorage: testingNew, v1alpha1.TaskReasonArchiving: "archiving",
}

// Update records the current status of an action. The activity stays the same during a minor step or a short wait.
func (a *Action) Update(s *v1alpha1.MemberActionStatus, now time.Time) {
	a.Status, a.Wait = s, ""
	var at *v1alpha1.MemberActionProgress
	if s != nil && s.State == v1alpha1.OutcomeInProgress {
		at = s.Progress
	}
	if at == nil || at.Turn != "" {
		a.Activity, a.since, a.isAtWork = describeStatus(s, at), now, false
		return
	}
	isRunning, reason := at.Phase == v1alpha1.TaskRunning, cmp.Or(at.Reason, string(at.Phase))
	activity := waitActivities[reason]
	if isRunning {
		activity = activities[step.Name(reason)]
	}
	if !a.isAtWork {
		a.Activity, a.isAtWork = checking, true
	}
	if isRunning || reason == v1alpha1.TaskReasonSoaking || (activity != "" && activity != a.Activity) {
		a.Activity, a.since = cmp.Or(activity, a.Activity), now
	} else if now.Sub(a.since) >= patienceFor(reason) {
		a.Wait = at.Message
	}
}

// describeStatus says what happens to a member on which no task is at work. Both arguments may be nil.
func describeStatus(s *v1alpha1.MemberActionStatus, at *v1alpha1.MemberActionProgress) string {
	switch {
	case s == nil:
		return "no answer yet"
	case s.State == v1alpha1.OutcomeFailed:
		return failed
	case s.State == v1alpha1.OutcomeSucceeded, at != nil && at.Turn == v1alpha1.TaskMemberDone:
		return finished
	case at != nil:
		return awaitingTurn
	}
	return cmp.Or(strings.TrimSuffix(s.Message, "."), s.Reason)
}

func (a *Action) row() row {
	r := row{stateIdle, a.Member, a.Activity}
	switch {
	case a.Activity == failed:
		r.state = stateFailed
	case a.Activity == finished:
		r.state = stateDone
	case a.Wait != "":
		r.state = stateTrouble
	case a.isAtWork:
		r.state = stateActive
	}
	return r
}

// ActionProgress returns the block that a terminal redraws for actions whose tasks are unknown. name is the subcommand of act.
func ActionProgress(name string, actions []*Action, took time.Duration, o Options) string {
	p := &page{Options: o}
	var rows []row
	var waits []string
	done := 0
	for _, a := range actions {
		if rows = append(rows, a.row()); a.row().state == stateDone {
			done++
		}
		if a.Wait != "" && !slices.Contains(waits, a.Wait) {
			waits = append(waits, a.Wait)
		}
	}
	p.line("", "  ", fmt.Sprintf("Running the action %s: %d of %d done, %s so far", name, done, len(rows), duration.HumanDuration(took)))
	p.rows(rows)
	for _, text := range waits {
		p.paragraph(p.paint(screen.Yellow, "Waiting:")+" ", "  ", text)
	}
	return p.String()
}

// ActionResult returns the ending of actions: the verdict, a row for each member, and the messages. Members with the same message share
// a line. The status of each action must not be nil.
func ActionResult(actions []*Action, o Options) string {
	p := &page{Options: o}
	var rows []row
	var messages []string
	members, counts := map[string][]string{}, map[state]int{}
	for _, a := range actions {
		s, r := a.Status, resultRow(a.Member, a.Status)
		rows = append(rows, r)
		counts[r.state]++
		if members[s.Message] = append(members[s.Message], a.Member); s.Message != "" && len(members[s.Message]) == 1 {
			messages = append(messages, s.Message)
		}
	}
	verdicts := map[state]string{stateFailed: "Failed", stateTrouble: "Not finished", stateDone: "Succeeded"}
	for _, worst := range []state{stateFailed, stateTrouble, stateDone} {
		if n := counts[worst]; n > 0 {
			p.line(p.paint(worst.style, verdicts[worst])+" ", "  ", fmt.Sprintf("for %d of %s.", n, plural.Of(len(rows), "member")))
			break
		}
	}
	p.rows(rows)
	for _, message := range messages {
		if names := plural.Enumerate(members[message]); !strings.HasPrefix(message, names+" ") {
			message = names + ": " + message
		}
		p.paragraph("", "  ", message)
	}
	return p.String()
}

func resultRow(member string, s *v1alpha1.MemberActionStatus) row {
	r := row{stateTrouble, member, string(s.State)}
	switch s.State {
	case v1alpha1.OutcomeFailed:
		r.state, r.text = stateFailed, cmp.Or(s.Reason, r.text)
	case v1alpha1.OutcomeSucceeded:
		r.state, r.text = stateDone, cmp.Or(s.Reason, r.text)
	case v1alpha1.OutcomeInProgress:
		r.text = "not finished"
	}
	if s.Hash != "" && s.CompactRevision != nil {
		r.text += fmt.Sprintf(": hash %s (revision %d, compactRevision %d)", s.Hash, s.Revision, *s.CompactRevision)
	}
	return r
}
