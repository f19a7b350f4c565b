package precondition

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These preconditions prevent a task from working against an operator or a GitOps tool that reconciles the StatefulSet (rule 18).

// checkOwnerAllowsTask checks in advance the change that the task has yet to make to the StatefulSet.
func checkOwnerAllowsTask(s *state.State, _ *view.Member) *decision.Decision {
	switch w := &s.Workload; {
	case s.WillChangeImage() && w.Template.State != model.TemplateNew:
		// The owner would revert the new image in the middle of the upgrade.
		return checkOwner(s, safety.ChangesPods)
	case w.Set == view.SetPresent && !w.Right && !s.Task.Begun:
		// The StatefulSet must be deleted to change its immutable fields, and the owner would recreate it with the old values. Once the task has
		// begun, Guard checks the deletion itself.
		return checkOwner(s, safety.DeletesSet)
	}
	return nil
}

func checkOwnerAllowsDeletion(s *state.State, _ *view.Member) *decision.Decision {
	return checkOwner(s, safety.DeletesSet)
}

func checkOwnerAllowsTemplate(s *state.State, _ *view.Member) *decision.Decision {
	return checkOwner(s, safety.ChangesPods)
}

func checkOwner(s *state.State, effect safety.Effect) *decision.Decision {
	change := safety.Change{Effect: effect, Owner: s.Workload.Owner}
	if s.Task.Type == view.RollVolumes && !s.Task.Begun {
		// The user can avoid the deletion by changing only the PVCs. That choice is fixed once the task has begun.
		change.Instead = "use --keep-template"
	}
	return toRefusal(change.Check())
}
