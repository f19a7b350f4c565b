package membership

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A member whose objects are all gone does not appear in the input, so two remaining members of three would look like a complete cluster.
// This file compares the members with the workload's replicas to find such gaps.

// compareReplicas reports missing and surplus members. It compares the names of pods, because the right number of members can still be the
// wrong members.
func (cp *Comparer) compareReplicas() {
	if cp.Cluster.HasEtcdOperator() {
		cp.compareOperatorSize()
		return
	}
	n, known := cp.Cluster.Wanted.Get()
	// There is no workload whose replicas could be compared.
	if cp.Cluster.Unmanaged != "" {
		cp.state.MayHaveMoreVoters = !cp.diagnoser.AreAllPodsKnown() && !known
		return
	}
	if !known {
		// The members count as complete only if their flags name as many peers. A first member names only itself, which proves nothing.
		cp.state.MayHaveMoreVoters = len(cp.state.Members) < 2 || cp.diagnoser.CountNamedPeers() != len(cp.state.Members)
		if len(cp.state.Members) > 0 {
			cp.reportUnknownSize()
		}
		return
	}
	// The cluster is hibernated, so its remaining objects are not surplus.
	if n == 0 {
		return
	}
	// have holds the desired members that were found, and adopted holds those with an EtcdMember. A cluster need not use EtcdMembers, so a
	// missing EtcdMember matters only if other members have one, or if there is nothing else to read.
	surplus, have, adopted := 0, map[string]bool{}, map[string]bool{}
	for i := range cp.state.Members {
		m := &cp.state.Members[i]
		if m.SourceCluster {
			m.IsSurplus = true // Such a member is not desired, but is not reported either.
			continue
		}
		if m.Address != "" {
			have[m.Name] = true
		} else if cp.Cluster.IsDesired(m.Pod) {
			have[m.Pod] = true
			if m.HasEtcdMember {
				adopted[m.Pod] = true
			}
		} else {
			m.IsSurplus = true
			surplus++
		}
	}
	unread := cp.Offline && !cp.Cluster.PodsRead // A pod that is not in the files can still exist.
	adopt := advice.Do("create the missing EtcdMembers", cp.advisor.Commands.Plugin("adopt", cp.Cluster.Key.Argument()))
	if missing := n - len(have); missing > 0 {
		cp.addMissingMembers(have)
		if unread {
			cp.found.Add(finding.MembersMissing, finding.Warning, "", fmt.Sprintf("nothing is known about %d of %d desired members: the files do not have all pods", missing, n), advice.Do("add the pods to the files", cp.advisor.Commands.Kubectl("get pods -o yaml")))
		} else if nothingSeen := len(have) == 0 && !cp.Cluster.PodsRead; len(adopted) > 0 || nothingSeen {
			cp.found.Add(finding.MembersMissing, finding.Warning, "", fmt.Sprintf("%d of %d desired members have an EtcdMember", len(adopted), n), adopt)
		} else {
			why, next := cp.advisor.Pods.ExplainMissingPod()
			if cp.IsScaling(model.ScalingOut) {
				next = advice.Do("wait until druid has added the members. Do not restart any other member until then")
			}
			cp.found.Add(finding.MembersMissing, finding.Warning, "", fmt.Sprintf("%d of %d desired members have neither a pod nor a Lease%s", missing, n, why), next)
		}
		if missing > maxMissingRows {
			cp.state.MayHaveMoreVoters = true
		}
	} else if len(adopted) > 0 && len(adopted) < n && !unread {
		cp.found.Add(finding.EtcdMembersMissing, finding.Notice, "", fmt.Sprintf("%d of %d desired members have an EtcdMember", len(adopted), n), adopt)
	}
	// Surplus members are expected while etcd-druid removes them.
	if surplus > 0 && !cp.IsScaling(model.ScalingIn) {
		if len(adopted) > 0 {
			cp.reportSurplusEtcdMembers(surplus)
		} else {
			cp.found.Add(finding.MembersSurplus, finding.Warning, "", fmt.Sprintf("members beyond the desired ones: %d", surplus), remedy.AskLive("add --live to check whether these members are "+
				"still in the member list"))
		}
	}
}

// reportSurplusEtcdMembers reports the members that a scale-in has left, and why the controller does not remove them.
func (cp *Comparer) reportSurplusEtcdMembers(count int) {
	stall, list := "", cp.MemberList()
	if list == nil {
		list = cp.listPublishedVoters()
	}
	var removals []advice.Command
	// The controller removes the highest ordinal first, and reports the stall on that member.
	for _, m := range slices.Backward(cp.state.Members) {
		if !m.IsSurplus || m.SourceCluster {
			continue
		}
		isEntry := func(e model.Listed) bool { return model.MatchEntry(e, []*model.Member{m.Member}).Found() }
		if list == nil || slices.ContainsFunc(list, isEntry) {
			if c := m.Stalled.Value; c.Status == "True" {
				stall = cmp.Or(stall, ". "+m.Name+" is "+cp.Route.Message(c.Message))
			}
			_, remove := cp.advisor.Connection.BuildMemberCommand("remove-member", advice.Quote(m.Name))
			removals = append(removals, remove)
		}
	}
	prune := cp.advisor.Commands.Plugin("adopt --prune", cp.Cluster.Key.Argument())
	next := advice.Do("etcd no longer lists these members. Delete their EtcdMembers", prune)
	if len(removals) > 0 {
		next = advice.Lead("only if these members are permanently gone, remove them from etcd's member list, where they count for the quorum",
			advice.Do("", removals...)).Do("Then delete their EtcdMembers", prune).That(advice.RemovesMember)
		next = cp.offerScaleBack(next)
	}
	brief := fmt.Sprintf("EtcdMembers beyond the desired members: %d", count)
	cp.found.Add(finding.MembersSurplus, finding.Warning, "", brief+stall, next)
	cp.found.SetBrief(brief)
}

// offerScaleBack puts a scale-up before the advice to remove members, if a scale-down looks like a mistake. That is so if both the member
// list and the flags of a remaining pod name the stopped members.
func (cp *Comparer) offerScaleBack(removal advice.Steps) advice.Steps {
	wanted, listed := cp.Cluster.Wanted.Or(0), cp.CountListedReplicas()
	namesLast := func(m model.Member) bool { return slices.Contains(m.PodState.Value.PeerNames(), cp.PodAt(listed-1)) }
	isScaledDown := cp.Cluster.Key.Kind == model.KindStatefulSet && wanted > 0 && listed > wanted
	if _, hasTask := cp.FindActiveTask(); hasTask || !isScaledDown || !cp.HasMember(namesLast) {
		return removal
	}
	removal = advice.Lead("Otherwise, ", removal)
	return advice.Do(fmt.Sprintf("if the StatefulSet was scaled down by mistake, scale it back to the %d members of the member list", listed),
		cp.advisor.Commands.Scale(listed)).Then(removal[:1].That(advice.IsAlternative)).Then(removal[1:])
}

// reportUnknownSize reports members whose StatefulSet, Etcd or EtcdCluster was deleted, or could not be read.
func (cp *Comparer) reportUnknownSize() {
	next := "grant permission to read the StatefulSet or Etcd resource, or add that object to the files"
	isSetDeleted := cp.Cluster.NoSet && cp.Cluster.Key.Kind == model.KindStatefulSet
	switch {
	case cp.Cluster.HasEtcdOperator():
		next = "grant permission to list etcdclusters.operator.etcd.io, or add the EtcdCluster to the files"
	case cp.Cluster.NoEtcd:
		next = "the Etcd resource does not exist. Do not delete any pod or PVC. If the resource was deleted by mistake, apply its manifest again"
	case isSetDeleted && len(cp.Cluster.MemberTasks) > 0:
		next = "the StatefulSet does not exist, and a task may be recreating it. Do not delete any pod. Check task/" + cp.Cluster.MemberTasks[0].Name
	case isSetDeleted && cp.HasMember(func(m model.Member) bool { return m.PodState.Known() || m.Live.Value.Reached }):
		cp.found.Add(finding.StatefulSetMissing, finding.Warning, "", "there is no StatefulSet "+cp.Cluster.Key.Name+": a pod that ends is not recreated",
			advice.Do("do not delete or restart any pod. Apply the StatefulSet's manifest again, with the same replicas and pod template. The new StatefulSet adopts the pods"))
		return
	}
	cp.found.Add(finding.WantedMembersUnsure, finding.Warning, "", fmt.Sprintf("the desired number of members is unknown, so there may be more than the %d found", len(cp.state.Members)), advice.Do(next))
}

// addMissingMembers adds a row for each missing member, since a gap in a table is easily overlooked.
func (cp *Comparer) addMissingMembers(have map[string]bool) {
	prefix := ""
	for _, m := range cp.state.Members {
		if p, ok := strings.CutSuffix(m.Name, m.Pod); ok && m.Pod != "" {
			prefix = p // All members have the same prefix, which is Etcd.spec.memberNamePrefix.
		}
	}
	leased := slices.ContainsFunc(cp.state.Members, func(m tally.Member) bool { return m.Lease.Known() })
	added := 0
	for pod := range cp.Cluster.DesiredPods() {
		if have[pod] {
			continue
		}
		if added++; added > maxMissingRows {
			break
		}
		m := tally.Member{
			Member: &model.Member{Name: prefix + pod, Pod: pod}, Health: tally.Missing,
			Reason: string(finding.MembersMissing), Message: "the member is desired, but none of its objects was found",
		}
		switch {
		case cp.Cluster.PodsRead:
			m.Vote = tally.VoteDown
		case cp.IsScaling(model.ScalingOut) && leased:
			m.Vote = tally.VoteNone // etcd-druid creates the Lease before the pod, so this member has never started.
		}
		cp.state.Members = append(cp.state.Members, m)
	}
	slices.SortStableFunc(cp.state.Members, func(a, b tally.Member) int { return model.CompareNatural(a.Name, b.Name) })
}

// maxMissingRows limits the rows of missing members, in case the number of replicas is mistyped.
const maxMissingRows = 15
