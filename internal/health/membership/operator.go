package membership

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
)

// compareOperatorSize compares the members with the size in etcd-operator's EtcdCluster. It compares only the numbers,
// because that operator accepts gaps between the ordinals.
func (cp *Comparer) compareOperatorSize() {
	size, isKnown := cp.Cluster.Wanted.Get()
	if !isKnown {
		cp.state.MayHaveMoreVoters = !cp.diagnoser.AreAllPodsKnown()
		cp.reportUnknownSize()
		return
	}
	missing := size - len(cp.state.Members)
	if missing <= 0 {
		return
	}
	have := map[string]bool{}
	for _, m := range cp.state.Members {
		have[m.Pod] = true
	}
	cp.addMissingMembers(have)
	cp.state.MayHaveMoreVoters = missing > maxMissingRows
	count := fmt.Sprintf("%d of %d desired members", missing, size)
	if !cp.Cluster.PodsRead {
		cp.found.Add(finding.MembersMissing, finding.Warning, "", "nothing is known about "+count,
			advice.Do("grant permission to read pods, or add the pods and the PVCs to the files"))
		return
	}
	cp.found.Add(finding.MembersMissing, finding.Warning, "", count+" have no pod", cp.advisor.Pods.AwaitOperator())
}
