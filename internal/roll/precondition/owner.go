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
		return checkOwner(s, safety.ChangesPods)
	case w.Set == view.SetPresent && !w.Right && !s.Task.Begun:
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
		change.Instead = "use --keep-template"
	}
	return toRefusal(change.Check())
}
