package agent

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// stage is a state with its sub-state: a node of the transition graph.
type stage struct {
	State    v1alpha1.MemberState
	SubState v1alpha1.MemberSubState
}

// The stages of a member. unknown is before the first observation.
var (
	unknown          = stage{}
	stageNew         = stage{State: v1alpha1.StateNew}
	stageSanity      = stage{v1alpha1.StateInitializing, v1alpha1.SubStateDBValidationSanity}
	stageFull        = stage{v1alpha1.StateInitializing, v1alpha1.SubStateDBValidationFull}
	stageRestoration = stage{v1alpha1.StateInitializing, v1alpha1.SubStateRestoration}
	stagePending     = stage{v1alpha1.StateStarting, v1alpha1.SubStatePendingLearner}
	stageLearner     = stage{v1alpha1.StateStarting, v1alpha1.SubStateLearner}
	stageFollower    = stage{v1alpha1.StateStarted, v1alpha1.SubStateFollower}
	stageLeader      = stage{v1alpha1.StateStarted, v1alpha1.SubStateLeader}
	stages           = []stage{stageNew, stageSanity, stageFull, stageRestoration, stagePending, stageLearner, stageFollower, stageLeader}
	// passable are the stages that a member can pass between two observations of its running etcd.
	passable = []stage{stagePending, stageLearner, stageFollower}
)

func (s stage) String() string {
	switch {
	case s == unknown:
		return "unknown"
	case s.SubState == "":
		return string(s.State)
	default:
		return string(s.State) + "/" + string(s.SubState)
	}
}

// edge is a change of stage and the reasons that it may have. The first reason is for a change that was only observed.
type edge struct {
	from, to stage
	reasons  []string
}

// edges is the transition graph: the table of etcd-druid's DEP-04 ("Reason Codes"), and changes that the table lacks.
var edges = buildEdges()

func buildEdges() []edge {
	e := []edge{
		// DEP-04.
		{unknown, stageNew, []string{v1alpha1.ReasonClusterScaledUp, v1alpha1.ReasonNewSingleNodeClusterCreated}},
		{stageSanity, stageRestoration, []string{v1alpha1.ReasonDBValidationFailed}},
		{stageFull, stageRestoration, []string{v1alpha1.ReasonDBValidationFailed}},
		{stageSanity, stageNew, []string{v1alpha1.ReasonDBValidationFailed, v1alpha1.ReasonDBCorruptionDetected}},
		{stageFull, stageNew, []string{v1alpha1.ReasonDBValidationFailed, v1alpha1.ReasonDBCorruptionDetected}},
		{stageSanity, stageFollower, []string{v1alpha1.ReasonDBValidationSucceeded}},
		{stageSanity, stageLeader, []string{v1alpha1.ReasonDBValidationSucceeded}},
		{stageFull, stageFollower, []string{v1alpha1.ReasonDBValidationSucceeded}},
		{stageFull, stageLeader, []string{v1alpha1.ReasonDBValidationSucceeded}},
		{stageRestoration, stageLeader, []string{v1alpha1.ReasonRestorationSucceeded}},
		{stagePending, stageLearner, []string{v1alpha1.ReasonJoinedAsLearner}},
		{stageLearner, stageFollower, []string{v1alpha1.ReasonPromotedAsVotingMember}},
		{stageFollower, stageLeader, []string{v1alpha1.ReasonGainedClusterLeadership}},
		{stageLeader, stageFollower, []string{v1alpha1.ReasonLostClusterLeadership}},

		// A new cluster is bootstrapped.
		{stageNew, stageFollower, []string{v1alpha1.ReasonClusterBootstrapped}},
		{stageNew, stageLeader, []string{v1alpha1.ReasonClusterBootstrapped}},
		// In sidecar mode the agent sees the member serve, but not how it started.
		{stageNew, stageFollower, []string{v1alpha1.ReasonMemberObserved}},
		{stageNew, stageLeader, []string{v1alpha1.ReasonMemberObserved}},
		{stageRestoration, stageFollower, []string{v1alpha1.ReasonMemberObserved}},
		// A restore that fails leaves an empty member.
		{stageRestoration, stageNew, []string{v1alpha1.ReasonDBValidationFailed, v1alpha1.ReasonDBCorruptionDetected}},
	}
	for _, s := range stages {
		// The first observation can find any stage.
		e = append(e, edge{unknown, s, []string{v1alpha1.ReasonMemberObserved}})
	}
	for _, s := range append([]stage{unknown}, stages...) {
		// A restart can happen in any stage; DEP-04 has it for New and Started only. The next stage depends on the data.
		e = append(e,
			edge{s, stageSanity, []string{v1alpha1.ReasonDetectedPreviousCleanExit, v1alpha1.ReasonMemberRestarted}},
			edge{s, stageFull, []string{v1alpha1.ReasonDetectedPreviousUncleanExit, v1alpha1.ReasonMemberRestarted}},
			edge{s, stagePending, []string{v1alpha1.ReasonWaitingToJoinAsLearner, v1alpha1.ReasonMemberRestarted}},
			// A member that may not start is New, whatever it was before.
			edge{s, stageNew, []string{v1alpha1.ReasonHeld, v1alpha1.ReasonNoPermit, v1alpha1.ReasonVolumeMismatch}},
		)
	}
	return e
}

// allowed says whether the graph has the change with that reason.
func allowed(from, to stage, reason string) bool {
	return slices.ContainsFunc(edges, func(e edge) bool {
		return e.from == from && e.to == to && slices.Contains(e.reasons, reason)
	})
}

// path is the shortest path through the graph by passable stages. It is nil if there is none, or if from and to are equal. Every stage has a path to
// each stage of a running etcd (Learner, Follower, Leader).
func path(from, to stage) []edge {
	type step struct {
		at  stage
		via []edge
	}
	if from == to {
		return nil
	}
	visited := map[stage]bool{from: true}
	for queue := []step{{at: from}}; len(queue) > 0; queue = queue[1:] {
		for _, e := range edges {
			if e.from != queue[0].at || visited[e.to] {
				continue
			}
			via := append(slices.Clone(queue[0].via), e)
			if e.to == to {
				return via
			}
			if slices.Contains(passable, e.to) {
				visited[e.to] = true
				queue = append(queue, step{at: e.to, via: via})
			}
		}
	}
	return nil
}

// notObserved is the message of a transition that must have happened between two observations.
const notObserved = "not observed itself: it happened between two observations"

// history has a member's transitions, oldest first, at most v1alpha1.MaxTransitions. Its methods return a new history.
type history []v1alpha1.Transition

// last is the stage that the member is in.
func (h history) last() stage {
	if len(h) == 0 {
		return unknown
	}
	return stageOf(h[len(h)-1])
}

func stageOf(t v1alpha1.Transition) stage { return stage{t.State, t.SubState} }

// advance records that the member was observed in a stage, unless it was in that stage already. If the graph has no direct edge, the stages that the
// member must have passed are added, too, with a message that says so: a learner that is now the leader was a follower first. Times only grow.
func (h history) advance(to stage, at time.Time) history {
	if to == unknown || h.last() == to {
		return h
	}
	from := h.last()
	if !slices.Contains(stages, from) {
		from = unknown // Another writer has added a stage that the graph lacks.
	}
	steps := path(from, to)
	for i, e := range steps {
		t := v1alpha1.Transition{State: e.to.State, SubState: e.to.SubState, Reason: e.reasons[0], TransitionTime: h.after(at)}
		if i < len(steps)-1 {
			t.Message = notObserved
		}
		h = h.add(t)
	}
	return h
}

// enter records that the agent has brought the member to a stage, and why. The same stage with the same reason is no transition. A history starts
// with New, as DEP-04 has it.
func (h history) enter(to stage, reason, message string, at time.Time) history {
	if n := len(h); n > 0 && h.last() == to && h[n-1].Reason == reason {
		return h
	}
	first := reason == v1alpha1.ReasonClusterScaledUp || reason == v1alpha1.ReasonNewSingleNodeClusterCreated
	if h.last() == unknown && to != stageSanity && to != stageFull && !first {
		h = h.add(v1alpha1.Transition{State: v1alpha1.StateNew, Reason: v1alpha1.ReasonClusterScaledUp, TransitionTime: h.after(at)})
	}
	if !allowed(h.last(), to, reason) {
		// The graph has an edge from every stage to Initializing, and from there to every stage that a supervisor enters.
		h = h.add(v1alpha1.Transition{State: stageFull.State, SubState: stageFull.SubState, Reason: v1alpha1.ReasonMemberRestarted, TransitionTime: h.after(at), Message: notObserved})
	}
	return h.add(v1alpha1.Transition{State: to.State, SubState: to.SubState, Reason: reason, TransitionTime: h.after(at), Message: clip(message)})
}

// add appends a transition, and drops the oldest one beyond the limit.
func (h history) add(t v1alpha1.Transition) history {
	h = append(slices.Clone(h), t)
	return h[max(0, len(h)-v1alpha1.MaxTransitions):]
}

// after is the time, or the first one after the last transition if the clock was set back or has not advanced: the time identifies a transition in its
// history. It has MicroTime's precision, so that JSON preserves it.
func (h history) after(at time.Time) v1alpha1.MicroTime {
	at = at.UTC().Truncate(time.Microsecond)
	if len(h) > 0 {
		if least := h[len(h)-1].TransitionTime.Add(time.Microsecond); at.Before(least) {
			at = least.UTC()
		}
	}
	return v1alpha1.NewMicroTime(at)
}

// resume continues the history that an earlier agent, or this one before it lost the object, has published. Transitions that are only known here
// follow. The first of them gets another reason than MemberObserved, because there is now a stage before it.
func (h history) resume(published []v1alpha1.Transition) history {
	merged := history(slices.Clone(published))
	merged = merged[max(0, len(merged)-v1alpha1.MaxTransitions):]
	if len(merged) == 0 {
		return h
	}
	newest := merged[len(merged)-1].TransitionTime.Time
	for _, t := range h {
		if slices.ContainsFunc(published, func(p v1alpha1.Transition) bool { return sameTransition(p, t) }) {
			continue
		}
		switch {
		case t.Reason == v1alpha1.ReasonClusterScaledUp || t.Reason == v1alpha1.ReasonNewSingleNodeClusterCreated:
			// This is not the start of the history any more.
		case t.TransitionTime.Time.Before(newest):
			// Another publisher has newer transitions: only the current stage counts, which is added last.
		case t.Reason != v1alpha1.ReasonMemberObserved && allowed(merged.last(), stageOf(t), t.Reason):
			merged = merged.add(t)
		default:
			merged = merged.advance(stageOf(t), t.TransitionTime.Time)
		}
	}
	if len(h) > 0 {
		merged = merged.advance(h.last(), h[len(h)-1].TransitionTime.Time)
	}
	return merged
}

func sameTransition(a, b v1alpha1.Transition) bool {
	return stageOf(a) == stageOf(b) && a.Reason == b.Reason && a.TransitionTime.Equal(&b.TransitionTime)
}

// CheckTransitions returns an error for the first transition that the graph does not have, or that is older than the one before it. It is for tests and for
// readers of a history: the agent publishes without it.
func CheckTransitions(transitions []v1alpha1.Transition) error {
	if len(transitions) > v1alpha1.MaxTransitions {
		return fmt.Errorf("%d transitions: at most %d are kept", len(transitions), v1alpha1.MaxTransitions)
	}
	from := unknown
	for i, t := range transitions {
		// The first of a full list follows one that is no longer kept.
		truncated := i == 0 && len(transitions) == v1alpha1.MaxTransitions
		if !truncated && !allowed(from, stageOf(t), t.Reason) {
			return fmt.Errorf("transition %d: from %s to %s with reason %s is not in the graph", i, from, stageOf(t), t.Reason)
		}
		if i > 0 && t.TransitionTime.Time.Before(transitions[i-1].TransitionTime.Time) {
			return fmt.Errorf("transition %d: %s is before its predecessor", i, t.TransitionTime.UTC().Format(time.RFC3339Nano))
		}
		from = stageOf(t)
	}
	return nil
}
