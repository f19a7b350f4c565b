package checks

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

// checkOperator reports that etcd-operator is paused for this cluster.
func (ck *Checker) checkOperator() {
	if ck.Cluster.Operator.Paused {
		ck.found.Add(finding.ReconcileSuspended, finding.Notice, "",
			"the EtcdCluster is paused: the operator applies no changes, and repairs nothing",
			advice.Do("find out who has set spec.paused. Remove the field only when that work is done"))
	}
}
