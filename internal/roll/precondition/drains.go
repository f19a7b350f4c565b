package precondition

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// These preconditions prevent a node drain from evicting a second member while the task has stopped one (rule 5).

// checkBudgetProtectsQuorum requires that at most one PodDisruptionBudget selects the pods. That PDB must allow an eviction, but no more evictions
// than the quorum tolerates.
func checkBudgetProtectsQuorum(s *state.State, _ *view.Member) *decision.Decision {
	w := &s.Workload
	switch {
	case w.Set == view.SetUnknown || s.Wanted < 3:
		// Another check reports an unread StatefulSet. With fewer than 3 members, no PDB could both allow an eviction and protect the quorum.
		return nil
	case len(w.Budgets) == 0:
		// ensureBudgetExists creates a PDB.
		return nil
	case len(w.Budgets) > 1:
		return decision.Refuse(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonTwoDisruptionBudgets,
			"PodDisruptionBudgets %s select the same pods, so the API server refuses every eviction (kubernetes#75957). Keep only one PDB for these pods, and run the command again",
			strings.Join(s.Workload.Budgets, " and "))
	case w.Spare < 0:
		return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonDisruptionBudgetNotKnown,
			"the number of evictions that PodDisruptionBudget %s allows is unknown. Set maxUnavailable: 1 in that PDB", s.Workload.Budgets[0])
	case w.Spare == 0:
		return decision.Refuse(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonDisruptionBudgetTooTight,
			"PodDisruptionBudget %s never allows an eviction. Set maxUnavailable: 1 in that PDB", s.Workload.Budgets[0])
	case w.Spare > s.FaultTolerance() && w.BudgetUser != "":
		// Another selected pod, such as the pod of a Job, counts as available. The PDB may be strict enough once that pod has finished.
		return decision.Wait(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonOtherOperation,
			"PodDisruptionBudget %s also selects pod %s, and so allows %d evictions at once while that pod runs",
			s.Workload.Budgets[0], s.Workload.BudgetUser, s.Workload.Spare)
	case w.Spare > s.FaultTolerance():
		return decision.Refuse(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonDisruptionBudgetTooLoose,
			"PodDisruptionBudget %s allows %d evictions at once, but a cluster of %d members keeps its quorum with at most %d down. Set maxUnavailable: 1 in that PDB",
			s.Workload.Budgets[0], s.Workload.Spare, s.Wanted, s.FaultTolerance())
	}
	return nil
}

// ensureBudgetExists creates a PDB for the duration of the task if no PDB selects the pods. A cluster with fewer than 3 members has no member to
// spare, so a PDB would protect nothing.
func ensureBudgetExists(s *state.State, _ *view.Member) *decision.Decision {
	if w := &s.Workload; len(w.Budgets) > 0 || w.Set != view.SetPresent || s.Wanted < 3 {
		return nil
	}
	return decision.Act(step.Step{Name: step.CreateBudget}, "create a PodDisruptionBudget until the task ends, so that a drain cannot evict a second member")
}

// checkLearnersAreNotReady requires that the readiness probe fails for a learner, because a PDB counts every ready pod. A task that adds the learner
// itself denies evictions instead.
func checkLearnersAreNotReady(s *state.State, _ *view.Member) *decision.Decision {
	switch {
	case s.Workload.Set == view.SetUnknown || !s.HasEffect(state.ReplacesData) || s.HasEffect(state.JoinsMember):
		return nil
	case !s.Workload.ReadinessProbe:
		return decision.Refuse(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonNoReadinessProbe,
			"the etcd container has no readiness probe, so learners count as ready and a drain could evict a voter. "+
				"First set publishNotReadyAddresses: true in the headless Service, because members with a probe cannot restart without that setting. "+
				"Then add a probe that requests GET /readyz")
	case s.Workload.LearnersReady:
		return decision.Refuse(safety.RuleDeleteOnlyIntended, v1alpha1.TaskReasonLearnersReady,
			"the readiness probe of the etcd container passes for learners, as GET /health and port checks do. "+
				"A drain could therefore evict a voter while another member copies its data. Change the probe to request GET /readyz")
	}
	return nil
}
