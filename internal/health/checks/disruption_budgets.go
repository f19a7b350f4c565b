package checks

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A PodDisruptionBudget that never allows an eviction goes unnoticed until a node upgrade hangs. The finding is therefore a notice, and
// becomes a warning when a member's node is cordoned.

// checkDisruptionBudgets reports PodDisruptionBudgets under which no drain can ever finish.
func (ck *Checker) checkDisruptionBudgets() {
	var blocked *tally.Member
	for _, m := range ck.State.Members() {
		// One finding covers the cluster. Prefer a member on a cordoned node, where a drain may already hang.
		if facts.IsNeverEvictable(*m.Member) && (blocked == nil || m.Node.Value.Leaving) {
			blocked = new(m)
		}
	}
	// A drain does not evict static pods, so their PDB blocks nothing.
	if blocked == nil || ck.Cluster.Unmanaged == model.StaticPods {
		return
	}
	b, n := blocked.Budgets.Value, blocked.Node.Value
	message := "no pod can be evicted: PodDisruptionBudget " + b[0].Name + " allows no disruption even while all members are ready"
	next := advice.Do("change the PDB to allow one disruption", ck.advisor.Commands.Kubectl("patch pdb", b[0].Name).With("--type=merge -p", `{"spec":{"minAvailable":null,"maxUnavailable":1}}`))
	switch {
	case len(b) > 1:
		// Suggest deleting a PDB that is not named after the cluster, because such a PDB may select these pods by accident.
		var all []string
		extra := b[0].Name
		for _, budget := range b {
			if all = append(all, budget.Name); !strings.Contains(budget.Name, ck.Cluster.Key.Name) {
				extra = budget.Name
			}
		}
		message = "no pod can be evicted: PodDisruptionBudgets " + strings.Join(all, " and ") + " select the same pods, and Kubernetes never evicts a pod " +
			"that has more than one PDB"
		next = advice.Do("keep one PDB. Exclude these pods from the selector of the other PDB, or delete the other PDB", ck.advisor.Commands.Kubectl("delete pdb", extra))
	case ck.HasEphemeralData():
		next = advice.Do("the PDB protects the data, so keep the PDB until the data is on a PVC. Save a snapshot", ck.advisor.Connection.SaveAnySnapshot())
	case ck.Size() < 3:
		next = advice.Do("the cluster has no member to spare. Add members, or delete the pod on the cordoned node manually when downtime is acceptable")
	case ck.Cluster.Key.Kind == model.KindEtcd || ck.Cluster.Set.Value.Owner != "":
		// The operator would revert a patch of the PDB.
		next = advice.Do("allow one disruption in the settings of the operator that manages the PDB")
	}
	if n.Leaving {
		ck.found.Add(finding.EvictionBlocked, finding.Warning, "", message+". The drain of node "+n.Name+", cordoned"+ck.DescribeDuration(n.LeavingSince)+", cannot finish", next)
	} else {
		ck.found.Add(finding.EvictionBlocked, finding.Notice, "", message, next)
	}
}
