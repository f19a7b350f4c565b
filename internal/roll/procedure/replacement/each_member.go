package replacement

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure/rejoin"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/workload"
)

// OfEachMember returns the procedure of a rejoin in which the task creates the PVCs.
func OfEachMember(s *state.State) state.Procedure {
	return eachMember{whileHeld{hasKeeper: s.Storage.Join == view.JoinByKeeper}}
}

// eachMember replaces one member after the other, and changes the claim templates last.
type eachMember struct{ whileHeld }

// Effects declares that healthy members are stopped.
func (p eachMember) Effects() state.Effects {
	return p.whileHeld.Effects()&^state.RepairsMember | state.InterruptsMembers
}

// NeedsChange reports whether the member's volumes differ from the request, or the member has to move.
func (eachMember) NeedsChange(s *state.State, m *view.Member) bool {
	return (m.Task && s.Storage.MustMove()) || rejoin.Procedure{}.NeedsChange(s, m)
}

// Conclude changes the claim templates.
func (eachMember) Conclude(s *state.State) *decision.Decision {
	return workload.ChangeTemplatesLast(s)
}
