package planner

import (
	"context"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// applyLimits says which limits of the namespace deny the task's PVCs. It returns an empty string if no such limit is known. If the limits deny a
// copy and the members may rejoin, applyLimits first changes v to that method, as the controller will.
func (p Planner) applyLimits(ctx context.Context, v *view.View, c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask) string {
	if p.ReadLimits == nil || w == nil || !builder.IsSubjectToLimits(v) {
		return ""
	}
	limits := p.ReadLimits(ctx, c.Key.Namespace)
	if v.Storage.MayRejoin && builder.ExplainLimits(limits, v, c, w, t) != "" {
		*v = builder.NewRejoinView(c, w, t, v.Now, builder.NoQuotaForCopy)
	}
	return builder.ExplainLimits(limits, v, c, w, t)
}

// withRefusal adds a denied request to the end of a plan.
func withRefusal(end decision.Decision, why string) decision.Decision {
	if end.Kind == decision.KindRefuse {
		end.Message += ". In addition, " + why
		return end
	}
	return decision.Decision{Kind: decision.KindRefuse, Rule: safety.RuleTryFirst, Reason: v1alpha1.TaskReasonDenied, Message: why}
}
