package planner

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// checkControllerAccess returns a failed precondition if the EtcdMembers show that the controller cannot access a quorum of the members. A
// plan would otherwise miss this problem, because the plan queries the members with the user's permissions and network. Members with an
// agent are not counted, because the controller does not publish their status.
func checkControllerAccess(c *model.Cluster, now time.Time) (o view.Obstacle) {
	blocked := 0
	for i := range c.Members {
		m := &c.Members[i]
		ready, pod := m.Ready.Value, m.PodState.Value
		current := m.Published.Source == model.SourceObserver && now.Sub(m.Published.Value) < facts.ObserverRefresh+facts.StaleAfter
		// The member may have been down at the controller's last query, so the status must be newer than the pod's readiness.
		unreached := ready.Reason == v1alpha1.ReadyReasonNotAnswering && m.Live.Value.Serves && m.Published.Value.After(pod.ReadySince)
		if current && pod.Ready == "True" && (unreached || ready.Reason == v1alpha1.ReadyReasonPermissionDenied) {
			if blocked++; blocked == 1 {
				o = engine.NoAccess(m.Name, ready.Message)
			}
		}
	}
	if len(c.Members)-blocked >= model.Quorum(len(c.Members)) {
		return view.Obstacle{}
	}
	return o
}
