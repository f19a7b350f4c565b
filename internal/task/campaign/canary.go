package campaign

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A canary passes only with a verified success (safety rule 17). Needing no change is not enough, because a cluster that has lost its data
// may need no change either.

// isVerifiedSuccess reports whether the task has succeeded, has changed members, and has verified the result by querying them.
func (t Task) isVerifiedSuccess() bool {
	st := &t.Status
	changed := func(m v1alpha1.TaskMemberStatus) bool { return m.Phase != v1alpha1.TaskMemberSkipped }
	allSkipped := len(st.Members) > 0 && !slices.ContainsFunc(st.Members, changed)
	return st.Phase == v1alpha1.TaskSucceeded && !allSkipped && !meta.IsStatusConditionFalse(st.Conditions, v1alpha1.ConditionVerified)
}

func isSettled(row document.ClusterResult) bool {
	return row.State == document.StateDone || row.State == document.StateUnchanged
}

// pendingCanary returns a canary that the other clusters are still waiting for.
func pendingCanary(rows []document.ClusterResult) (document.FleetCluster, bool) {
	for _, row := range rows {
		if row.Canary && !isSettled(row) {
			return row.FleetCluster, true
		}
	}
	return document.FleetCluster{}, false
}

// replaceCanaries chooses an additional canary for each canary that has ended without a verified success.
func (p *progress) replaceCanaries(rows []document.ClusterResult, latest map[document.FleetCluster]Task) {
	missing, anyDone := 0, false
	for _, row := range rows {
		if row.Canary && isSettled(row) {
			missing++
		}
		if row.State == document.StateDone {
			anyDone = true
			if latest[row.FleetCluster].isVerifiedSuccess() {
				missing--
			}
		}
	}
	choose := func(hibernated bool, states ...document.CampaignState) {
		for i := range rows {
			fits := slices.Contains(states, rows[i].State) && (p.plan.Clusters[i].Reason == v1alpha1.TaskReasonHibernated) == hibernated
			if missing > 0 && fits && !rows[i].Canary {
				rows[i].Canary, missing = true, missing-1
			}
		}
	}
	choose(false, document.StateFailed, document.StateRunning)
	choose(false, document.StateWaiting)
	if !anyDone { // The members of a hibernated cluster cannot be queried, so any success is enough.
		choose(true, document.StateFailed, document.StateRunning)
		choose(true, document.StateWaiting)
	}
	if !slices.ContainsFunc(rows, func(row document.ClusterResult) bool { return row.State == document.StateWaiting }) {
		choose(false, document.StatePostponed)
	}
}
