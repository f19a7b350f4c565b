package revise

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// guardQuorum passes all advice through the gate for printed commands. It must follow every revision that writes a command.
func (rv *reviser) guardQuorum() {
	if len(rv.findings) == 0 {
		return
	}
	workload := rv.describeWorkload()
	for i, f := range rv.findings {
		rv.findings[i].Steps = workload.Guard(f.Steps)
	}
}

func (rv *reviser) describeWorkload() safety.Workload {
	set, isDruid := rv.Cluster.Set.Value, rv.Cluster.Key.Kind == model.KindEtcd
	w := safety.Workload{
		Set: rv.Cluster.Key, Owner: set.Owner, Strategy: set.UpdateStrategy, Partition: set.Partition, MaxUnavailable: set.MaxUnavailable,
		FirstOrdinal: rv.Cluster.FirstOrdinal, IsOrdered: set.PodManagement == "OrderedReady",
		KeepsOnDelete: isDruid || rv.HasEphemeralData(), Voters: rv.state.Quorum.Voters,
	}
	if isDruid {
		w.Owner = "the Etcd resource"
	}
	for _, m := range rv.state.Members {
		pod, hasPod := m.PodState.Get()
		isRunning := pod.Etcd.Ready && rv.DescribeLostNode(*m.Member) == ""
		isUp := m.IsReady() || (m.Vote == tally.VoteUnknown && isRunning)
		staysUnready := pod.Etcd.Probed || !facts.HasRun(pod.Etcd)
		w.Members = append(w.Members, safety.WorkloadMember{
			Pod: m.Pod, Node: pod.Node, IsDown: !isUp, IsHealthy: m.IsReady() && m.Claim.Value.Deleting.IsZero(),
			IsOutdated:   pod.RevisionHash != "" && pod.RevisionHash != set.UpdateRevision,
			HoldsRollout: m.NoPod || (hasPod && pod.Ready != "True" && staysUnready),
		})
	}
	slices.SortStableFunc(w.Members, func(a, b safety.WorkloadMember) int { return model.CompareNatural(a.Pod, b.Pod) })
	return w
}
