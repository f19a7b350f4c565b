package health

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/manual"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Kubernetes adds pods, and no members. Pods without data that are a quorum of their --initial-cluster form a second, empty cluster under state new.

func (dg *diagnoser) scaledOut(m model.Member) bool {
	return !m.PodState.Value.Etcd.Ready && dg.diagnose(m).name == causeScaledOut
}

// scaleBack is for pods that were never added as members.
func (cu *curer) scaleBack(d diagnosis) advice.Steps {
	const warning = "do not just extend --initial-cluster: with state new, such pods can form a second, empty cluster"
	keep := 1
	for _, m := range cu.others(d.member, func(o model.Member) bool {
		return !cu.diagnoser.scaledOut(o) && mayHaveData(o, d.member.Claim.Value.Created)
	}) {
		ordinal, _ := model.Ordinal(cu.report.Key.Name, m.Pod)
		keep = max(keep, ordinal-cu.report.FirstOrdinal+1)
	}
	lowest, _ := model.Ordinal(cu.report.Key.Name, cu.diagnoser.alike(d)[0].Pod)
	keep = max(keep, cmp.Or(len(d.member.PodState.Value.PeerNames()), lowest-cu.report.FirstOrdinal))
	switch owner := cu.report.Set.Value.Owner; {
	case keep >= cu.size() || cu.report.NoSet:
		return cu.matchEntry(d)
	case owner != "":
		return advice.Do(fmt.Sprintf("%s. Go back to %d replicas in %s, and add members as its manual says", warning, keep, owner))
	case cu.onEmptyDir():
		return advice.Do(warning+". Scale back", cu.scale(keep))
	}
	next := model.PodName(cu.report.Key.Name, cu.report.FirstOrdinal+keep)
	return advice.Lead(warning, advice.Steps{
		manual.Do("Scale back, also where the manifest comes from. That is all, unless you want more members:", cu.scale(keep)),
		manual.Do("Through a member that serves, add the next one as a learner:", advice.Etcdctl("member add", next).With("--learner --peer-urls PEER_URL")),
		manual.Do("Set --initial-cluster to the list that this has printed and the state to existing, under OnDelete so that no member restarts, and start the new one:",
			cu.advisor.onDelete(), cu.kubectl("edit statefulset", cu.report.Key.Name), cu.scale(keep+1)),
		manual.Do("Let it vote, and repeat from step 2 for each further member:", advice.Etcdctl("member promote ID")),
	})
}

// mayHaveData reports whether a pod has served, or has a claim from before the StatefulSet was scaled up.
func mayHaveData(m model.Member, scaled time.Time) bool {
	p := m.PodState.Value
	older := m.Claim.Value.Phase == "Bound" && m.Claim.Value.Created.Before(scaled.Add(-time.Minute))
	return older || (p.Etcd.Probed && (p.Etcd.Ready || beenReady(p)))
}

// matchEntry is for a member without data whose flags contradict each other.
func (cu *curer) matchEntry(d diagnosis) advice.Steps {
	change := "make --name and --initial-advertise-peer-urls equal to its entry in --initial-cluster, with a host that resolves"
	if cu.onHosts() || len(cu.diagnoser.alike(d)) < cu.size() {
		change += "; if a cluster exists, add it there ('etcdctl member add') and set the state to existing"
	}
	return cu.editPods(d, change)
}

// withoutSecondCluster puts before a cure what keeps the pods that it starts from forming a cluster of their own.
func (cu *curer) withoutSecondCluster(d diagnosis, cure advice.Steps) advice.Steps {
	empty := cu.others(model.Member{}, cu.recovery.ages.isEmpty)
	canForm := cu.report.Set.Value.Bootstraps && len(empty) >= model.Quorum(cu.size()) && len(empty) < cu.size()
	if !canForm || !cu.recovery.ages.isEmpty(d.member) || d.is(unusable|inObjects) {
		return cure
	}
	return advice.Do("first set --initial-cluster-state=existing, or the new pods form a second cluster").Then(cure)
}
