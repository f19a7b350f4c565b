package safety

import "github.com/etcdmember/kubectl-etcdmember/pkg/model"

// PodReturn says whether a deleted pod is created again.
type PodReturn int

const (
	// PodMayReturn means that it is unknown what the pod's owner does.
	PodMayReturn PodReturn = iota
	// PodReturns means that the pod is recreated automatically.
	PodReturns
	// PodStaysAway means that the member stays down until a person acts.
	PodStaysAway
)

// PredictPodReturn decides whether a member's pod comes back after a deletion or an eviction (safety rule 15). The
// answer is yes only for an owner that is known to recreate pods, or if the user has declared that.
func PredictPodReturn(c *model.Cluster, pod model.Pod) PodReturn {
	hasSet := c.Unmanaged == "" && !c.NoSet
	hasNoOwner := pod.OwnerKind == "" && pod.OwnerUID == ""
	switch {
	case hasSet, c.Unmanaged == model.StaticPods, pod.IsDeclaredToReturn:
		return PodReturns
	case pod.OwnerKind == model.OwnedByReplicaSet, pod.OwnerKind == model.OwnedByCozystack:
		return PodReturns
	case c.HasEtcdOperator(), pod.OwnerKind == model.OwnedByEtcdOperator:
		return PodStaysAway // That operator recreates only the pods that it has deleted itself.
	case hasNoOwner, c.NoSet && (pod.OwnerKind == "" || pod.OwnerKind == model.OwnedByStatefulSet):
		return PodStaysAway
	}
	return PodMayReturn
}
