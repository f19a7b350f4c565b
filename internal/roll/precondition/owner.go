package precondition

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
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
	change := safety.Change{Effect: effect, Owner: s.Workload.Owner, DeletesClaims: s.Workload.DeletesClaims}
	if s.Task.Type == view.RollVolumes && !s.Task.Begun {
		// The user can avoid the deletion by changing only the PVCs. That choice is fixed once the task has begun.
		change.Instead = "use --keep-template"
	}
	return toRefusal(change.Check())
}

// selfHealTime is how long a GitOps tool gets to revert a change. Argo CD needs up to 5 seconds.
const selfHealTime = 10 * time.Second

// checkOwnerKeepsUpgrade requires that the owner does not work against an upgrade. The procedure itself detects a reverted pod template.
func checkOwnerKeepsUpgrade(s *state.State, _ *view.Member) *decision.Decision {
	switch o, image := s.Workload.Owner, s.Task.Image; {
	case o.Name == "", o.Paused, !s.HasEffect(state.UpgradesImage):
	case image.StrategyReverted:
		return decision.Wait(safety.RuleRespectOwner, v1alpha1.TaskReasonOwnerNotPaused,
			"the StatefulSet's updateStrategy was reverted during the upgrade, and %s reconciles the StatefulSet. The task keeps OnDelete, and stops no member. "+
				"To continue, %s, and declare that with '%s'", o.Name, o.Pause, o.Declare)
	case s.Now.Sub(image.ChangedAt) < selfHealTime:
		return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonTemplateNotSeen, "checking that %s does not revert the new image", o.Name)
	}
	return nil
}
