// Package lifecycle defines the states of a member, the allowed transitions, and the history that the agent and the observer publish.
package lifecycle

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Stage is a state together with a sub-state. Stages are the nodes of the transition graph.
type Stage struct {
	State    v1alpha1.MemberState
	SubState v1alpha1.MemberSubState
}

// The stages of a member. Unknown is before the first observation.
var (
	Unknown     = Stage{}
	New         = Stage{State: v1alpha1.StateNew}
	Sanity      = Stage{v1alpha1.StateInitializing, v1alpha1.SubStateDBValidationSanity}
	Full        = Stage{v1alpha1.StateInitializing, v1alpha1.SubStateDBValidationFull}
	Restoration = Stage{v1alpha1.StateInitializing, v1alpha1.SubStateRestoration}
	Pending     = Stage{v1alpha1.StateStarting, v1alpha1.SubStatePendingLearner}
	Learner     = Stage{v1alpha1.StateStarting, v1alpha1.SubStateLearner}
	Follower    = Stage{v1alpha1.StateStarted, v1alpha1.SubStateFollower}
	Leader      = Stage{v1alpha1.StateStarted, v1alpha1.SubStateLeader}
	Stages      = []Stage{New, Sanity, Full, Restoration, Pending, Learner, Follower, Leader}
	// passable are the stages that a member can pass between two observations of its running etcd.
	passable = []Stage{Pending, Learner, Follower}
)

// String is the state, with the sub-state after a slash.
func (s Stage) String() string {
	switch {
	case s == Unknown:
		return "unknown"
	case s.SubState == "":
		return string(s.State)
	default:
		return string(s.State) + "/" + string(s.SubState)
	}
}

// edge is a transition with the allowed reasons. The first reason is used for a transition that was only observed.
type edge struct {
	from, to Stage
	reasons  []string
}

// edges is the transition graph. It extends the table in etcd-druid's DEP-04 ("Reason Codes") with the transitions that the table lacks.
var edges = buildEdges()

func buildEdges() []edge {
	e := []edge{
		// DEP-04.
		{Unknown, New, []string{v1alpha1.ReasonClusterScaledUp, v1alpha1.ReasonNewSingleNodeClusterCreated}},
		{Sanity, Restoration, []string{v1alpha1.ReasonDBValidationFailed}},
		{Full, Restoration, []string{v1alpha1.ReasonDBValidationFailed}},
		{Sanity, New, []string{v1alpha1.ReasonDBValidationFailed, v1alpha1.ReasonDBCorruptionDetected}},
		{Full, New, []string{v1alpha1.ReasonDBValidationFailed, v1alpha1.ReasonDBCorruptionDetected}},
		{Sanity, Follower, []string{v1alpha1.ReasonDBValidationSucceeded}},
		{Sanity, Leader, []string{v1alpha1.ReasonDBValidationSucceeded}},
		{Full, Follower, []string{v1alpha1.ReasonDBValidationSucceeded}},
		{Full, Leader, []string{v1alpha1.ReasonDBValidationSucceeded}},
		{Restoration, Leader, []string{v1alpha1.ReasonRestorationSucceeded}},
		{Pending, Learner, []string{v1alpha1.ReasonJoinedAsLearner}},
		{Learner, Follower, []string{v1alpha1.ReasonPromotedAsVotingMember}},
		{Follower, Leader, []string{v1alpha1.ReasonGainedClusterLeadership}},
		{Leader, Follower, []string{v1alpha1.ReasonLostClusterLeadership}},

		// A new cluster is bootstrapped.
		{New, Follower, []string{v1alpha1.ReasonClusterBootstrapped}},
		{New, Leader, []string{v1alpha1.ReasonClusterBootstrapped}},
		// In sidecar mode the agent sees the member serve, but not how it started.
		{New, Follower, []string{v1alpha1.ReasonMemberObserved}},
		{New, Leader, []string{v1alpha1.ReasonMemberObserved}},
		{Restoration, Follower, []string{v1alpha1.ReasonMemberObserved}},
		// A restore that fails leaves an empty member.
		{Restoration, New, []string{v1alpha1.ReasonDBValidationFailed, v1alpha1.ReasonDBCorruptionDetected}},
	}
	for _, s := range Stages {
		// The first observation can find any stage.
		e = append(e, edge{Unknown, s, []string{v1alpha1.ReasonMemberObserved}})
	}
	for _, s := range append([]Stage{Unknown}, Stages...) {
		// A restart can happen in any stage, although DEP-04 lists only New and Started. The next stage depends on the data.
		e = append(e,
			edge{s, Sanity, []string{v1alpha1.ReasonDetectedPreviousCleanExit, v1alpha1.ReasonMemberRestarted}},
			edge{s, Full, []string{v1alpha1.ReasonDetectedPreviousUncleanExit, v1alpha1.ReasonMemberRestarted}},
			edge{s, Pending, []string{v1alpha1.ReasonWaitingToJoinAsLearner, v1alpha1.ReasonMemberRestarted}},
			// A member that must not start becomes New from any stage.
			edge{s, New, []string{v1alpha1.ReasonHeld, v1alpha1.ReasonNoPermit, v1alpha1.ReasonVolumeMismatch}},
		)
	}
	return e
}

// Allowed reports whether the transition is valid with the given reason.
func Allowed(from, to Stage, reason string) bool {
	// An observer can miss all stages before these transitions. They are not edges of the graph, because path must not use them.
	seenAgain := from != Unknown && (reason == v1alpha1.ReasonMemberRestarted || reason == v1alpha1.ReasonMemberObserved)
	votesAgain := seenAgain && (to == Follower || to == Leader)
	restoredByTask := to == Restoration && reason == v1alpha1.ReasonRestoredByTask
	replacedByTask := to == New && reason == v1alpha1.ReasonReplacedByTask
	if votesAgain || restoredByTask || replacedByTask {
		return true
	}
	return slices.ContainsFunc(edges, func(e edge) bool {
		return e.from == from && e.to == to && slices.Contains(e.reasons, reason)
	})
}

// path returns the shortest path through passable stages. It returns nil if there is no path, or if from and to are equal. Every stage has
// a path to each stage of a running etcd (Learner, Follower, Leader).
func path(from, to Stage) []edge {
	type step struct {
		at  Stage
		via []edge
	}
	if from == to {
		return nil
	}
	visited := map[Stage]bool{from: true}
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
const notObserved = "not observed directly. This transition happened between two observations"

// History has a member's transitions, oldest first, at most v1alpha1.MaxTransitions. Its methods return a new history.
type History []v1alpha1.Transition

// Last is the stage that the member is in.
func (h History) Last() Stage {
	if len(h) == 0 {
		return Unknown
	}
	return StageOf(h[len(h)-1])
}

// StageOf is the stage that a transition leads to.
func StageOf(t v1alpha1.Transition) Stage { return Stage{t.State, t.SubState} }

// Advance records that the member was observed in a stage, unless the stage is unchanged. If the graph has no direct edge, the intermediate
// stages are added and marked as not observed. For example, a learner that has become the leader was a follower first. Transition times
// always increase.
func (h History) Advance(to Stage, at time.Time) History {
	if to == Unknown || h.Last() == to {
		return h
	}
	from := h.Last()
	if !slices.Contains(Stages, from) {
		from = Unknown // Another writer has added a stage that the graph lacks.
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

// Enter records that the member was brought to a stage, and why. Nothing is added if the stage and the reason are unchanged. As in DEP-04,
// a history starts with New, unless the first stage is a validation.
func (h History) Enter(to Stage, reason, message string, at time.Time) History {
	if n := len(h); n > 0 && h.Last() == to && h[n-1].Reason == reason {
		return h
	}
	first := reason == v1alpha1.ReasonClusterScaledUp || reason == v1alpha1.ReasonNewSingleNodeClusterCreated
	if h.Last() == Unknown && to != Sanity && to != Full && !first {
		h = h.add(v1alpha1.Transition{State: v1alpha1.StateNew, Reason: v1alpha1.ReasonClusterScaledUp, TransitionTime: h.after(at)})
	}
	if !Allowed(h.Last(), to, reason) {
		// The graph has an edge from every stage to Initializing, and from there to every stage that a supervisor enters.
		h = h.add(v1alpha1.Transition{State: Full.State, SubState: Full.SubState, Reason: v1alpha1.ReasonMemberRestarted, TransitionTime: h.after(at), Message: notObserved})
	}
	return h.Append(to, reason, message, at)
}

// Append records a transition as it is given.
func (h History) Append(to Stage, reason, message string, at time.Time) History {
	return h.add(v1alpha1.Transition{State: to.State, SubState: to.SubState, Reason: reason, TransitionTime: h.after(at), Message: Clip(message)})
}

// Clip shortens a message to the length that the messages in a member's status may have.
func Clip(message string) string {
	return strings.ToValidUTF8(message[:min(len(message), 1024)], "")
}

// add appends a transition, and drops the oldest one beyond the limit.
func (h History) add(t v1alpha1.Transition) History {
	h = append(slices.Clone(h), t)
	return h[max(0, len(h)-v1alpha1.MaxTransitions):]
}

// after returns at, or the earliest time after the last transition if the clock was set back or has not advanced. Times must be unique,
// because the time identifies a transition in a history. The result has MicroTime's precision, and so survives JSON encoding.
func (h History) after(at time.Time) v1alpha1.MicroTime {
	at = at.UTC().Truncate(time.Microsecond)
	if len(h) > 0 {
		if least := h[len(h)-1].TransitionTime.Add(time.Microsecond); at.Before(least) {
			at = least.UTC()
		}
	}
	return v1alpha1.NewMicroTime(at)
}

// Resume continues the history that was published by an earlier agent, or by this agent before losing the object. Unpublished transitions
// are appended. The reason MemberObserved is derived again from the graph, because the transition has gained a preceding stage.
func (h History) Resume(published []v1alpha1.Transition) History {
	merged := History(slices.Clone(published))
	merged = merged[max(0, len(merged)-v1alpha1.MaxTransitions):]
	if len(merged) == 0 {
		return h
	}
	newest := merged[len(merged)-1].TransitionTime.Time
	for _, t := range h {
		if slices.ContainsFunc(published, func(p v1alpha1.Transition) bool { return Same(p, t) }) {
			continue
		}
		switch {
		case t.Reason == v1alpha1.ReasonClusterScaledUp || t.Reason == v1alpha1.ReasonNewSingleNodeClusterCreated:
			// This is not the start of the history any more.
		case t.TransitionTime.Time.Before(newest):
			// Another publisher has newer transitions. Only the current stage is kept, and is added last.
		case t.Reason != v1alpha1.ReasonMemberObserved && Allowed(merged.Last(), StageOf(t), t.Reason):
			merged = merged.add(t)
		default:
			merged = merged.Advance(StageOf(t), t.TransitionTime.Time)
		}
	}
	if len(h) > 0 {
		merged = merged.Advance(h.Last(), h[len(h)-1].TransitionTime.Time)
	}
	return merged
}

// Same reports whether two entries are the same transition.
func Same(a, b v1alpha1.Transition) bool {
	return StageOf(a) == StageOf(b) && a.Reason == b.Reason && a.TransitionTime.Equal(&b.TransitionTime)
}

// Check returns an error for the first transition that is not in the graph or is older than the previous transition. It is meant for tests
// and for readers of a history. The agent does not run this check before publishing.
func Check(transitions []v1alpha1.Transition) error {
	if len(transitions) > v1alpha1.MaxTransitions {
		return fmt.Errorf("%d transitions: at most %d are kept", len(transitions), v1alpha1.MaxTransitions)
	}
	from := Unknown
	for i, t := range transitions {
		// In a full list, the predecessor of the first transition has been dropped. A full list has one entry less while one retry replaces
		// another.
		truncated := i == 0 && len(transitions) >= v1alpha1.MaxTransitions-1
		if !truncated && !Allowed(from, StageOf(t), t.Reason) {
			return fmt.Errorf("transition %d: from %s to %s with reason %s is not in the graph", i, from, StageOf(t), t.Reason)
		}
		if i > 0 && t.TransitionTime.Time.Before(transitions[i-1].TransitionTime.Time) {
			return fmt.Errorf("transition %d: %s is before its predecessor", i, t.TransitionTime.UTC().Format(time.RFC3339Nano))
		}
		from = StageOf(t)
	}
	return nil
}
