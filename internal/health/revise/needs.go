package revise

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// No check knows the other faults of a cluster. This file compares what each repair needs with the conditions that conditions.go finds broken.

// withholdRepairs removes the commands of every repair that lacks a condition. A condition that is unknown holds, and the step names it.
func (rv *reviser) withholdRepairs() {
	isQuorumUnknown := rv.state.Quorum.State == tally.QuorumIsUnknown
	for i, f := range rv.findings {
		if f.Severity == finding.Notice && len(rv.broken) == 0 {
			continue
		}
		for at, step := range f.Steps {
			needs := rv.needsOf(f, step)
			if f.Severity != finding.Notice {
				rv.noteStart(&rv.findings[i], step, needs)
			}
			if against := rv.listBroken(i, needs); len(against) > 0 {
				rv.findings[i].Steps = withhold(rv.findings[i].Steps, at, against)
				break
			}
			var unconfirmed string
			switch next := rv.Cluster.NextPod; {
			case needs&advice.Quorum != 0 && isQuorumUnknown && len(step.Commands) > 0:
				unconfirmed = "a quorum"
			case step.Needs&advice.PodsStart != 0 && (next == nil || len(next.Unchecked) > 0):
				unconfirmed = "new pods to start"
			}
			if unconfirmed != "" && f.Severity != finding.Notice && !step.Numbered {
				rv.findings[i].Steps = slices.Clone(rv.findings[i].Steps)
				rv.findings[i].Steps[at] = step.Reword(func(text string) string { return text + " (this needs " + unconfirmed + ", which is not confirmed)" })
			}
		}
	}
}

// noteStart records that a step starts pods, so that the caller can try such a pod and evaluate again (safety rule 23). A task finds its own nodes,
// and the present template does not show where the pods of another template will run.
func (rv *reviser) noteStart(f *finding.Finding, step advice.Step, needs advice.Need) {
	isOnPage, changesPods := step.Needs&advice.PodsStart != 0, step.Effect&advice.ChangesPods != 0
	f.StartsPods = f.StartsPods || changesPods || needs&advice.PodsStart != 0
	if f.Steps.ChangeTemplate() || (!isOnPage && !changesPods) {
		return
	}
	for _, m := range rv.Cluster.Members {
		if slices.Contains(step.Pods, m.Pod) || (isOnPage && len(step.Pods) == 0) {
			f.StoppedByHand = append(f.StoppedByHand, m.Name)
		}
	}
}

// withhold makes a step wait for broken conditions, and names the first kind of them.
func withhold(steps advice.Steps, at int, against []brokenCondition) advice.Steps {
	if against[0].instead != nil {
		return against[0].instead
	}
	var lacks advice.Need
	var fixes, members []string
	for _, o := range against {
		if lacks |= o.need; o.need == against[0].need && !slices.Contains(fixes, o.fix) {
			fixes = append(fixes, o.fix)
		}
		if o.member != "" { // A screen keeps the findings of the members for which other advice waits.
			members = append(members, o.member)
		}
	}
	return steps.Withhold(at, lacks, "first "+plural.Enumerate(fixes), members...)
}

// listBroken returns what breaks some needs of a finding's repair. A repair never waits for a condition that it mends itself.
func (rv *reviser) listBroken(of int, needs advice.Need) (against []brokenCondition) {
	for _, o := range rv.broken {
		// New data brings a member back only through a quorum of the other members, and so does a task that restarts the members.
		steps := rv.findings[of].Steps
		isCircular := o.need == advice.Quorum && o.member != "" && (steps.Has(advice.DiscardsData) || rv.startsTaskThatNeeds(steps, advice.Quorum))
		if slices.Contains(o.mendedBy, of) && !isCircular {
			needs &^= o.need
		}
	}
	for _, o := range rv.broken {
		if o.need&needs != 0 && (o.affects == nil || o.affects(rv.findings[of])) {
			against = append(against, o)
		}
	}
	return against
}

// startsTaskThatNeeds reports whether a command of the steps starts a task that needs a condition.
func (rv *reviser) startsTaskThatNeeds(steps advice.Steps, need advice.Need) bool {
	return slices.ContainsFunc(steps, func(s advice.Step) bool {
		return slices.ContainsFunc(s.Commands, func(c advice.Command) bool { return rv.advisor.Tasks.NeedsOf(c)&need != 0 })
	})
}

// needsOf returns the conditions that a step of a finding needs.
func (rv *reviser) needsOf(f finding.Finding, step advice.Step) advice.Need {
	needs := step.Needs | advice.LeftAlone
	need := func(n advice.Need, applies bool) {
		if applies {
			needs |= n
		}
	}
	for _, c := range step.Commands {
		needs |= rv.advisor.Tasks.NeedsOf(c)
	}
	// Manual steps need what the task needs that they stand for.
	has, startsCluster := advice.Steps{step}.Has, f.Steps.Has(advice.StartsCluster)
	need(advice.Quorum, has(advice.DiscardsData|advice.RemovesMember) && !startsCluster)
	need(advice.Restart|advice.KeptData|advice.NoAlarm, has(advice.DiscardsData) && !startsCluster)
	need(advice.Restart|advice.KeptData, has(advice.StartsCluster) && !slices.ContainsFunc(step.Commands, isPlan))
	need(advice.NoQuorum, has(advice.StartsCluster) && f.IsMemberFailure() && !f.Steps.Has(advice.ProtectsData))
	need(advice.MembersUp, isCriticalAlarm(f) && rv.advisor.Quota.SuspendProbes() == nil)
	need(advice.Peers, rv.missesPeers(f))
	// Deleting the pod of a member that is down stops no member, and a new template may be what lets the pod start.
	need(advice.Peers, has(advice.ChangesPods))
	need(advice.PodsStart, has(advice.ChangesPods) && !f.Steps.ChangeTemplate())
	need(advice.PodsStart, step.AddsPods(rv.Cluster.Set.Value.Replicas) && !f.Steps.ChangeTemplate())
	need(advice.KeptData, has(advice.ChangesPods) && !f.Steps.ChangeTemplate() && slices.ContainsFunc(step.Pods, rv.mayLoseData))
	// The commands of notices are not urgent, and many of them roll the pods.
	need(advice.KeptData, f.Severity == finding.Notice && f.Task == "" && has(advice.UsesAPIServer) && !f.Steps.Has(advice.ChangesPods))
	return needs
}

func isPlan(c advice.Command) bool { return c.Verb() == "plan" }
