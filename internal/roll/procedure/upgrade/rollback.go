package upgrade

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/cleanup"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The cluster version rises only after the last member is upgraded. Until then, the old image still starts, so an aborted upgrade returns to
// that image instead of leaving mixed versions.

// rollback gives the upgraded members the old image again. It restarts them in the same way as the upgrade does.
type rollback struct{ forward }

func (rollback) Effects() state.Effects {
	return state.InterruptsMembers | state.RestartsPods | state.AppliesTemplate | state.RevertsImage
}

// Prepare restores the old image in the pod template, and ends the task if no pod has the new image. It returns nil if pods have yet to be replaced.
func (rollback) Prepare(s *state.State) *decision.Decision {
	// The step is also taken if someone has applied the old manifest, because only the record of this step keeps the task rolling back.
	if s.Workload.Template.State != model.TemplateOld || !s.Task.Image.Undone {
		return decision.Act(step.Step{Name: step.RestoreImage, UID: s.Workload.SetUID}, "set the old image and flags in the StatefulSet's pod template again")
	}
	if d := awaitTemplate(s); d != nil {
		return d
	}
	// A pod that could not be read may have the new image, so the rollback must not end yet.
	for i := range s.Members {
		if d := precondition.BeforeInspectingMember.Check(s, &s.Members[i]); d != nil {
			return d
		}
	}
	if m, _ := s.FindMemberInProgress(); m != nil || s.HasOutdatedPod() {
		return nil
	}
	return cleanup.Abort(s)
}

func (rollback) Conclude(s *state.State) *decision.Decision { return cleanup.Abort(s) }
