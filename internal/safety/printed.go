package safety

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Advice is checked like a step. This file is the gate for advice that changes a workload, whether in a finding, a refusal or a result.
// printed_stops.go predicts which members Kubernetes stops.

// wayBack begins the step that sets the update strategy back.
const wayBack = "When all members are healthy, run roll-pods, and then set the update strategy back"

// Guard returns advice that does not cost the quorum (RuleKeepQuorum). Advice that is safe is returned unchanged.
//
//   - While a member is down, a change of the pod template begins with OnDelete, and the advice ends with the way back.
//   - An owner would revert such a command, so the advice names the owner instead.
//   - The advice ends before any other command that would break the quorum. If the cluster is too small to restart any member without an
//     outage, the command stays, and the advice announces the outage.
func (w Workload) Guard(steps advice.Steps) advice.Steps {
	g := guard{before: w, now: w}
	g.now.Members = slices.Clone(w.Members)
	for _, step := range steps {
		if !g.addStep(step) {
			return g.steps
		}
	}
	g.addWayBack()
	return g.steps
}

// guard follows advice step by step.
type guard struct {
	// before is the observed workload. now is the workload after the commands so far.
	before, now Workload
	steps       advice.Steps
	// isWarned is true if the advice has said how to change the template by hand.
	isWarned bool
}

// addStep adds a step in a form that is safe. It returns false if the advice must end there.
func (g *guard) addStep(step advice.Step) bool {
	var commands []advice.Command
	note := ""
	for _, c := range step.Commands {
		change := c.Change()
		resumesRollout := change.Parallel && g.now.hasOutdatedMemberUp()
		if (change.Template || resumesRollout) && g.now.needsOnDelete() {
			if change.Template && g.now.Owner != "" {
				g.add(step, advice.Do("Change the pod template in "+g.now.Owner+", which manages the StatefulSet"))
				g.warnOfRollout(step)
				return false
			}
			commands, note = append(commands, advice.SetOnDelete(g.now.Set)), " (OnDelete keeps the healthy members running)"
			g.now.Strategy = advice.OnDelete
		}
		switch stopped := g.now.apply(change); {
		case len(stopped) == 0:
		case g.before.cannotSpareMember() && change.Replicas == nil && change.Node == "":
			note = " (the cluster does not serve while a member restarts)"
		default:
			g.add(step, advice.Do("Do not change the StatefulSet or delete any pod yet. The fix would stop "+strings.Join(stopped, " and ")+
				", which breaks quorum. Run doctor again when the other members are healthy").That(advice.Prohibits|advice.Waits))
			return false
		}
		commands = append(commands, c)
	}
	if step.Commands = commands; note != "" {
		step = step.Reword(func(text string) string { return insertNote(text, note) })
	}
	g.steps = append(g.steps, step)
	if step.Effect&advice.ChangesTemplate != 0 && g.now.needsOnDelete() {
		g.warnOfRollout(step)
	}
	return true
}

// insertNote adds a note to a text, before the colon with which a numbered step ends.
func insertNote(text, note string) string {
	if before, found := strings.CutSuffix(text, ":"); found {
		return before + note + ":"
	}
	return text + note
}

// add adds steps in the form of another step, which may be part of a numbered procedure.
func (g *guard) add(like advice.Step, steps advice.Steps) {
	if like.Numbered {
		steps = steps.Numbered()
		if steps[0].Text += "."; len(steps[0].Commands) > 0 {
			steps[0].Text = strings.TrimSuffix(steps[0].Text, ".") + ":"
		}
	}
	g.steps = g.steps.Then(steps)
}

// warnOfRollout follows a step in which the user changes the template by hand. An owner decides the update strategy, so the user is only
// warned if the rolling update would break the quorum.
func (g *guard) warnOfRollout(step advice.Step) {
	if g.isWarned {
		return
	}
	next := g.now
	next.Members = slices.Clone(next.Members)
	switch stopped := next.apply(advice.Change{Template: true}); {
	case g.now.Owner == "":
		g.isWarned = true
		warning := "Before you change the pod template, set updateStrategy to OnDelete"
		if !g.now.KeepsOnDelete {
			warning += " until roll-pods is done"
		}
		g.add(step, advice.Do(warning).That(advice.Prohibits))
	case len(stopped) > 0:
		g.isWarned = true
		g.add(step, advice.Do("Do not change pods in "+g.now.Owner+" under RollingUpdate, which would stop "+strings.Join(stopped, " and ")+" and break quorum").
			That(advice.Prohibits))
	}
}

// addWayBack ends advice that has changed the update strategy because a member is down.
func (g *guard) addWayBack() {
	w := g.before
	hasSetOnDelete := w.Strategy == advice.RollingUpdate && g.now.Strategy == advice.OnDelete
	if hasSetOnDelete && !w.KeepsOnDelete && w.hasMemberDown() {
		g.add(g.steps[len(g.steps)-1], advice.Do(wayBack, advice.SetRollingUpdate(w.Set, w.Partition)).That(advice.IsWayBack).Later())
	}
}

// cannotSpareMember reports whether all members are up, and no member can stop without an outage.
func (w Workload) cannotSpareMember() bool {
	return !w.hasMemberDown() && w.Voters-1 < model.Quorum(w.Voters)
}
