package planner

import (
	"context"
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A roll can fail after it has changed its last member. The engine then lets the next roll compare the data, although nothing is left to
// change. This file does the same for a roll whose filter selects no member, and which therefore never reaches the engine.

// findUnverifiedRoll returns the name of the failed task whose result a roll of volumes must verify, or an empty string.
func findUnverifiedRoll(c *model.Cluster, t *v1alpha1.EtcdMemberTask) string {
	if t.Spec.Config.RollVolumes == nil || c.Wanted.Value == 0 {
		return ""
	}
	return c.FailedTasks[string(task.RollVolumes)]
}

// planVerification plans a roll that requests the volumes which the members already have. The plan is refused if it would change a member.
func (p Planner) planVerification(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, failed string) (document.TaskPlan, error) {
	t = t.DeepCopy()
	roll := t.Spec.Config.RollVolumes
	roll.Renew = nil
	if roll.StorageClassName == "" && roll.Size == nil && roll.VolumeAttributesClassName == "" { // A roll must request something.
		roll.StorageClassName, roll.KeepTemplate = c.Member(t.Spec.Members[0].Name).Claim.Value.StorageClass, new(true)
	}
	if validate(t) == nil {
		plan, _, err := p.simulate(ctx, c, t)
		if err != nil || !slices.ContainsFunc(plan.Steps, changesMember) {
			return plan, err
		}
	}
	message := fmt.Sprintf("no volume is out of date, but task/%s has failed, and a new task cannot verify the result. "+
		"Compare the data with %s. If the cluster is Healthy, delete the failed EtcdMemberTask", failed, advice.Plugin("doctor").For(c.Key).With("--hash").Quoted())
	end := decision.Decision{Kind: decision.KindRefuse, Rule: safety.RuleStopIfUnknown, Reason: v1alpha1.TaskReasonNotVerified, Message: message}
	return document.NewTaskPlan(t, nil, end, p.Now()), nil
}

func changesMember(s document.PlannedStep) bool {
	return s.Disrupts || (s.Member != "" && step.Name(s.Name) != step.SkipMember)
}
