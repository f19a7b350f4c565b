package safety

// Under podManagementPolicy OrderedReady, the StatefulSet controller creates no pod while a pod with a lower ordinal is missing or not ready. An
// etcd member may need the missing pods to become ready, so rolls and restores create those pods themselves.

// OrderedPod describes one replica of such a StatefulSet.
type OrderedPod struct {
	// BlocksOthers is true if the pod is missing, terminating or not ready.
	BlocksOthers bool
	// CanBeCreated is true if the pod is missing, and the member may start on its current volumes (RuleOneHistory).
	CanBeCreated bool
}

// BlockedPods returns the indexes of the pods that a task must create, because the StatefulSet controller waits for another pod.
// The pods must be sorted by ordinal.
func BlockedPods(pods []OrderedPod) []int {
	var blocked []int
	controllerWaits := false
	for i, pod := range pods {
		if controllerWaits && pod.CanBeCreated {
			blocked = append(blocked, i)
		}
		controllerWaits = controllerWaits || pod.BlocksOthers
	}
	return blocked
}
