// Package state combines a View with the procedure of its task, and answers questions about the whole cluster. Preconditions and procedures share
// these queries. No query changes the View.
package state

import "github.com/etcdmember/kubectl-etcdmember/internal/roll/view"

// State is the input of one decision. It consists of the facts and the procedure that applies to them.
type State struct {
	*view.View
	// Procedure is nil if the task has an unknown type, or if the State is only used to query the View.
	Procedure Procedure
	// Comparison is computed by New. It is the zero value if Procedure is nil.
	Comparison ComparisonPolicy
	// EndsForHibernation is true if nobody has aborted the task, but the task ends in the same way because the cluster is being hibernated.
	EndsForHibernation bool
	// IsPlanned is true if the task has not really begun, and a plan has simulated its steps so far.
	IsPlanned bool
}

// New returns the State for a View and a procedure. After changing the View, call New again.
func New(v *view.View, p Procedure) *State {
	s := &State{View: v, Procedure: p}
	s.Comparison = s.chooseComparisonPolicy()
	return s
}

// HasEffect reports whether the procedure declares at least one of the effects.
func (s *State) HasEffect(effects Effects) bool { return s.Procedure.Effects().Has(effects) }

// NeedsChange reports whether a member differs from what the task requests.
func (s *State) NeedsChange(m *view.Member) bool { return s.Procedure.NeedsChange(s, m) }

// IsPastPointOfNoReturn reports whether the member must be finished before the task can pause or end (rule 6).
func (s *State) IsPastPointOfNoReturn(m *view.Member) bool {
	return s.Procedure.IsPastPointOfNoReturn(s, m)
}

// CanHoldMembers reports whether the procedure is a Holder.
func (s *State) CanHoldMembers() bool {
	_, ok := s.Procedure.(Holder)
	return ok
}

// IsHibernatedCopy reports whether the task copies the volumes of a hibernated cluster. Such a cluster has no quorum to protect.
func (s *State) IsHibernatedCopy() bool { return s.Hibernated && s.HasEffect(CopiesVolumes) }

// CanBeginAnyMember reports whether the task disrupts no member, so that a member may begin while others are unhealthy.
func (s *State) CanBeginAnyMember() bool {
	return s.HasEffect(ExpandsVolumes) || s.IsHibernatedCopy()
}

// NeedsHealthyMember reports whether the task must query or call each member that it changes.
func (s *State) NeedsHealthyMember() bool {
	return s.HasEffect(CopiesVolumes|Defragments) && !s.IsHibernatedCopy()
}

// HasReallyBegun reports whether the task has taken a step outside a plan.
// Use HasReallyBegun for advice that mentions the running task. Use Task.Begun to choose steps, so that a plan follows the same path as the real task.
func (s *State) HasReallyBegun() bool { return s.Task.Begun && !s.IsPlanned }
