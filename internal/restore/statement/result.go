package statement

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// A successful restore can leave two surprises, which its last message mentions. Some pods may not be ready yet,
// and the manifest may still let members without data bootstrap a cluster.

// DescribeReadiness names the serving members whose pods are not ready. The task has waited only for the first ready pod.
func DescribeReadiness(v *restore.View) string {
	var unready []string
	for _, m := range v.Members {
		if live := v.Live[m.Name]; live.Serves && !live.Ready {
			unready = append(unready, m.NameOfPod())
		}
	}
	if len(unready) == 0 {
		return ""
	}
	command := advice.Kubectl("wait --for=condition=Ready --timeout=5m pod", unready...).In(v.Cluster.Namespace).Quoted()
	if len(unready) == 1 {
		return fmt.Sprintf(". Pod %s is not ready yet. To wait for the pod, run %s", unready[0], command)
	}
	return fmt.Sprintf(". Pods %s are not ready yet. To wait for the pods, run %s", plural.Enumerate(unready), command)
}

// AdviseInitialState tells the user to keep members without data from starting a cluster. etcd rejects such a start only while a member with the same
// IDs responds, so the advice is needed unless the restored members have those IDs.
func AdviseInitialState(v *restore.View) string {
	// The agent and etcd-druid choose the state themselves. A single member has no cluster to join.
	if v.CanMembersRejoin() || len(v.Members) == 1 || newcluster.RefusesSecondBootstrap(v) {
		return ""
	}
	hasState := func(state string) bool {
		return slices.ContainsFunc(v.Members, func(m restore.Member) bool { return m.InitialState == state })
	}
	const fix = "Set --initial-cluster-state=existing (or ETCD_INITIAL_CLUSTER_STATE) in the manifest of the StatefulSet"
	const risk = "members that lose their volumes can form an empty cluster"
	switch {
	case hasState("new"):
		return ". etcd still starts with the initial cluster state new, so " + risk + ". " + fix
	case hasState(""):
		return ". The task could not determine etcd's initial cluster state. With the state new, " + risk + ". " + fix + ", unless a start script chooses that state"
	}
	return ""
}
