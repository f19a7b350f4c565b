package rejoin

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// RemoveUnstarted returns the step that removes a voter's old entry if the keeper might not find that entry, and otherwise nil. etcd-druid's sidecar
// looks for the member's name, which an entry may lack until the member's first start. The sidecar's own entry is a learner until the member has
// started, so this step never removes that entry. Call the function only after the old pod was told to stop.
func RemoveUnstarted(s *state.State, m *view.Member) *decision.Decision {
	if !s.Workload.Druid || m.Listed != view.Unstarted {
		return nil
	}
	return cmp.Or(precondition.BeforeEditingMemberList.Check(s, m), decision.Act(step.Step{Name: step.RemoveMember, Member: m.Name, UID: m.ID},
		"remove the unstarted entry of %s from the member list, so that etcd-druid's sidecar can add the member again", m.Name))
}
