package state

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// Procedure describes how a task changes its members. The packages below internal/roll/procedure implement it, and package engine calls it.
type Procedure interface {
	// Effects declares what the procedure does to the cluster. The effects select the preconditions of the task.
	Effects() Effects
	// NeedsChange reports whether a member differs from what the task requests.
	NeedsChange(s *State, m *view.Member) bool
	// ExplainSkip returns the message for a member that needs no change.
	ExplainSkip(m *view.Member) string
	// Prepare returns the next step before a member begins. It returns nil if nothing is left to prepare.
	Prepare(s *State) *decision.Decision
	// Advance returns the next step of the member in progress. A procedure without effects begins no member, and Advance gets nil for m.
	Advance(s *State, m *view.Member) *decision.Decision
	// IsPastPointOfNoReturn reports whether the member in progress must be finished before the task can pause or end (rule 6).
	IsPastPointOfNoReturn(s *State, m *view.Member) bool
	// Conclude returns the next step after the last member. It returns nil if no step is left.
	Conclude(s *State) *decision.Decision
}

// Holder is implemented by a Procedure that holds members. A hold is a finalizer on the member's pod, which prevents the StatefulSet from creating a
// replacement pod.
type Holder interface {
	// Settle returns the next step that releases the member or cleans up after a failure. It returns nil if no such step is needed.
	// The engine calls Settle before it considers a pause or the preflight checks, because waiting would keep the member down.
	Settle(s *State, m *view.Member) *decision.Decision
}

// Defaults can be embedded in a Procedure. It implements the methods that not every procedure needs.
type Defaults struct{}

// ExplainSkip says that the member needs no change.
func (Defaults) ExplainSkip(m *view.Member) string { return m.Name + " needs no change" }

// Prepare has nothing to prepare.
func (Defaults) Prepare(*State) *decision.Decision { return nil }

// Conclude has no step after the last member.
func (Defaults) Conclude(*State) *decision.Decision { return nil }

// ForEffects returns a State with which a caller that has no procedure can check preconditions. Every member of that State needs the change, and no
// member is past its point of no return.
func ForEffects(v *view.View, effects Effects) *State {
	return New(v, effectsOnly{effects: effects})
}

// effectsOnly is a Procedure that declares effects and has no steps.
type effectsOnly struct {
	Defaults
	effects Effects
}

func (p effectsOnly) Effects() Effects { return p.effects }

func (effectsOnly) NeedsChange(*State, *view.Member) bool { return true }

func (effectsOnly) Advance(*State, *view.Member) *decision.Decision { return nil }

func (effectsOnly) IsPastPointOfNoReturn(*State, *view.Member) bool { return false }
