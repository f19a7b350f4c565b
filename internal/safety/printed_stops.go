package safety

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Workload has the facts that decide which members Kubernetes stops because of a printed command.
type Workload struct {
	Set model.Key
	// Owner names the resource from which an operator generates the StatefulSet. It is empty if the user can change the StatefulSet.
	Owner string
	// Strategy is the update strategy. It is empty if there is no StatefulSet.
	Strategy string
	// Partition, MaxUnavailable and FirstOrdinal are the StatefulSet's settings.
	Partition, MaxUnavailable, FirstOrdinal int
	// IsOrdered is true for the podManagementPolicy OrderedReady.
	IsOrdered bool
	// KeepsOnDelete is true if the user must not set the update strategy back, because the pods hold the data or etcd-druid sets the strategy.
	KeepsOnDelete bool
	// Voters is the number of voters in the member list, or the best estimate.
	Voters int
	// Members are sorted by ordinal.
	Members []WorkloadMember
}

// WorkloadMember is a member of a Workload. A member whose state is unknown is neither down nor healthy.
type WorkloadMember struct {
	Pod, Node string
	// IsDown is true if stopping the pod takes no vote away. IsHealthy is true if the member counts for the quorum.
	IsDown, IsHealthy bool
	// IsOutdated is true if the pod has an older template than the StatefulSet.
	IsOutdated bool
	// HoldsRollout is true if Kubernetes sees that the pod is not ready. Without a readiness probe, a failing pod can look ready.
	HoldsRollout bool
}

func (w Workload) hasMemberDown() bool {
	return slices.ContainsFunc(w.Members, func(m WorkloadMember) bool { return !m.IsHealthy })
}

func (w Workload) hasOutdatedMemberUp() bool {
	return slices.ContainsFunc(w.Members, func(m WorkloadMember) bool { return m.IsOutdated && !m.IsDown })
}

// needsOnDelete reports whether a new template can restart a member that is up while another member is down. Even OrderedReady does that
// if the pod of the member that is down becomes ready for a moment.
func (w Workload) needsOnDelete() bool {
	hasMemberUp := slices.ContainsFunc(w.Members, func(m WorkloadMember) bool { return !m.IsDown })
	return w.Strategy == advice.RollingUpdate && len(w.Members) > 1 && w.hasMemberDown() && hasMemberUp
}

// apply makes a change. It returns the members that stop if the other members are then no quorum, and otherwise nil.
func (w *Workload) apply(c advice.Change) []string {
	if c.Strategy != "" {
		w.Strategy, w.Partition = c.Strategy, c.Partition
	}
	w.IsOrdered = w.IsOrdered && !c.Parallel
	var stopped []string
	for i, m := range w.Members {
		ordinal, isOfSet := model.Ordinal(w.Set.Name, m.Pod)
		isScaledAway := c.Replicas != nil && isOfSet && ordinal >= w.FirstOrdinal+*c.Replicas
		isOnNode := c.Node != "" && m.Node == c.Node
		if !m.IsDown && (isScaledAway || isOnNode || slices.Contains(c.Pods, m.Pod)) {
			stopped = append(stopped, m.Pod)
		}
		w.Members[i].IsOutdated = m.IsOutdated || c.Template
	}
	if w.breaksQuorum(stopped, nil) {
		return stopped
	}
	if w.Strategy == advice.RollingUpdate && (c.Template || c.Strategy != "") {
		return w.roll()
	}
	return nil
}

// roll follows a rolling update, which begins at the highest ordinal. It returns the first members whose restart breaks the quorum.
// Under Parallel, the update does not wait for a lower ordinal that is down. See updateStatefulSet in Kubernetes' StatefulSet controller.
func (w *Workload) roll() []string {
	if w.IsOrdered && slices.ContainsFunc(w.Members, func(m WorkloadMember) bool { return m.HoldsRollout }) {
		return nil
	}
	var stopped, repaired []string
	for _, m := range slices.Backward(w.Members) {
		switch ordinal, isOfSet := model.Ordinal(w.Set.Name, m.Pod); {
		case !isOfSet || ordinal < w.Partition:
		case m.HoldsRollout:
			repaired = append(repaired, m.Pod) // The update continues only when this member is back.
		case m.IsOutdated && !m.IsDown:
			stopped = append(stopped, m.Pod)
			stopped = stopped[max(0, len(stopped)-max(1, w.MaxUnavailable)):]
			if w.breaksQuorum(stopped, repaired) {
				return stopped
			}
		}
	}
	return nil
}

// breaksQuorum reports whether members stop, and the other healthy or repaired members are too few for a quorum.
func (w *Workload) breaksQuorum(stopped, repaired []string) bool {
	left := 0
	for _, m := range w.Members {
		if (m.IsHealthy || slices.Contains(repaired, m.Pod)) && !slices.Contains(stopped, m.Pod) {
			left++
		}
	}
	return len(stopped) > 0 && left < model.Quorum(w.Voters)
}
