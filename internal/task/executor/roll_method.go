package executor

import (
	"context"
	"maps"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/nextpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A copy needs more than a rejoin: a role to bind volumes, quota for temporary PVCs, and the agent's image in a second pod on each member's node. A task
// keeps its method once it has begun. If the members can also rejoin, the controller therefore tries these things first (safety rule 13).

// copyTester reads and tries what only a copy needs.
type copyTester interface {
	readLimits(ctx context.Context, namespace string) safety.Limits
	// tryAgent starts or continues a trial of the agent's image on each node, and returns the results so far by node.
	tryAgent(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, nodes []string) (map[string]model.ImageTrial, error)
}

// settleMethod replaces the view of a copy with the view of a rejoin, if the members may rejoin and the copy might not work. It returns a wait while a
// trial is running, and otherwise nil.
func (e *rollEngine) settleMethod(ctx context.Context, w *model.Workload, t *v1alpha1.EtcdMemberTask) (*decision.Decision, error) {
	if !e.view.Storage.MayRejoin {
		return nil, nil
	}
	steps, _ := plan.Simulate(e.view)
	nodes := map[string]bool{}
	for _, s := range steps {
		if s.Name == step.CompleteCopy {
			nodes[e.c.Member(s.Member).PodState.Value.Node] = true
		}
	}
	if len(nodes) == 0 {
		return nil, nil // The task cannot begin yet, or has nothing to copy.
	}
	var wait *decision.Decision
	why := e.explainDeniedCopy(ctx, w, t, steps)
	if why == "" {
		trials, err := e.copyTester.tryAgent(ctx, e.c, t, slices.Sorted(maps.Keys(nodes)))
		if err != nil {
			return nil, observeError{err}
		}
		why, wait = judgeAgentTrials(trials)
	}
	if why != "" {
		e.view = builder.NewRejoinView(e.c, w, t, e.view.Now, why)
	}
	return wait, nil
}

// explainDeniedCopy says why the API server may deny a step of the copy. It returns an empty string if no reason is known.
func (e *rollEngine) explainDeniedCopy(ctx context.Context, w *model.Workload, t *v1alpha1.EtcdMemberTask, steps []step.Step) string {
	if o := obstacleOf(e.reader.try(ctx, e.c, t, steps, e.view.Membership.Leader)); o.Reason != "" {
		return "a copy would be denied (" + o.Message + ")"
	}
	switch limits := e.copyTester.readLimits(ctx, t.Namespace); {
	case limits.QuotasUnread:
		return "the controller cannot list the ResourceQuotas, which may not allow the temporary PVCs of a copy"
	case builder.ExplainLimits(limits, &e.view, e.c, w, t) != "":
		return builder.NoQuotaForCopy
	}
	return ""
}

// judgeAgentTrials returns the reason to rejoin if a trial has ended without success, or else a wait if a trial is still running.
func judgeAgentTrials(trials map[string]model.ImageTrial) (whyNotCopy string, wait *decision.Decision) {
	for _, node := range slices.Sorted(maps.Keys(trials)) {
		switch trial := trials[node]; {
		case trial.Failure != "", trial.Skipped != "":
			return "the copying pod might not start (" + trial.Failure + trial.Skipped + ")", nil
		case trial.Pod != "" && wait == nil:
			wait = decision.Wait(safety.RuleNone, v1alpha1.TaskReasonTryingImages, "pod %s is trying the image of the copying pod on node %s", trial.Pod, node)
		}
	}
	return "", wait
}

// mentionRejoin adds the reason for a rejoin to the task's first step, because the plan may have shown a copy.
func (e *rollEngine) mentionRejoin(d decision.Decision) decision.Decision {
	if why := e.view.Storage.WhyNotCopy; why != "" && d.Kind == decision.KindAct {
		return *decision.WithRemark(&d, ". The members rejoin, since "+why)
	}
	return d
}

func (h *clusterActuator) readLimits(ctx context.Context, namespace string) safety.Limits {
	return volumes.New(h.api).ReadLimits(ctx, namespace)
}

func (h *clusterActuator) tryAgent(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, nodes []string) (map[string]model.ImageTrial, error) {
	return nextpod.NewImageTester(h.api).TryAgent(ctx, c, t, h.agentImage, nodes)
}
