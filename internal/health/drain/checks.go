package drain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A PodDisruptionBudget only counts ready pods. A drain that the PDB allows can still break quorum, delete data on an emptyDir, or collide
// with a rollout. Each check in this file covers one way in which a drain can do harm or hang.

// clusterDrain evaluates the drain for the members of one cluster.
type clusterDrain struct {
	*Cluster
	isOffline bool
	// onNode has the members whose pods are on the node.
	onNode []*tally.Member
}

// evaluateMember runs all checks for one member on the node.
func (c *clusterDrain) evaluateMember(m *tally.Member) Member {
	d := Member{Cluster: c.Key, Name: m.Name, Answer: Yes}
	for _, check := range []func(*tally.Member) *Reason{
		c.checkStaticPod, c.checkData, c.checkQuorum, c.checkChanges, c.checkPodReturn, c.checkBudget, c.checkVolume,
	} {
		if r := check(m); r != nil {
			d.Reasons = append(d.Reasons, *r)
			d.Answer = d.Answer.combine(r.Answer)
		}
	}
	return d
}

// evaluateWaitingMember evaluates a member that is down, and whose volume can only be used on the node.
func (c *clusterDrain) evaluateWaitingMember(m *tally.Member) Member {
	r := Reason{CodeVolume, Yes, "the member is down, and volume " + m.Claim.Value.Volume + " can only be used on this node. " +
		"The member cannot start until the node is back", ""}
	// The drain stops nothing, but keeps the member from returning. That matters only if the cluster needs the member for a quorum.
	switch c.Quorum.State {
	case tally.QuorumIsLost:
		r.Answer, r.Advice = No, "first bring the member back, because the cluster has no quorum. See "+advice.Plugin("doctor").For(c.Key).Via(c.Route).String()
	case tally.QuorumIsUnknown:
		r.Answer = Unknown
	case tally.QuorumHeld:
	}
	return Member{Cluster: c.Key, Name: m.Name, Answer: r.Answer, Reasons: []Reason{r}}
}

// checkStaticPod notes that a drain does not evict a static pod. The member still counts as stopped, because a node is drained in order to
// stop the node.
func (c *clusterDrain) checkStaticPod(*tally.Member) *Reason {
	if c.Unmanaged != model.StaticPods {
		return nil
	}
	return &Reason{CodeStaticPod, Yes, "a drain does not evict this static pod. The member stops when the node stops", ""}
}

// checkData refuses the drain if the member's data would be lost with the pod.
func (c *clusterDrain) checkData(m *tally.Member) *Reason {
	const move = "save a snapshot, and move the data to a StatefulSet with a volumeClaimTemplate"
	switch {
	case c.Unmanaged == model.StaticPods:
		return nil // The data is on the node's own disk.
	case m.PodState.Value.EmptyDir:
		return &Reason{CodeDataLost, No, "the member's data is on an emptyDir, and would be lost with the pod", move}
	case m.Unclaimed && !m.Claim.Known():
		return &Reason{CodeDataLost, No, "the member's data is not on a PVC, so the member would start without data on another node", move}
	case m.NoClaim, len(facts.ListTerminatingClaims(*m.Member)) > 0:
		return &Reason{CodeDataLost, No, "the member's PVC is deleted, so the data will be lost when the pod ends", "do not drain the node until the member has been replaced"}
	}
	return nil
}

// checkQuorum decides whether the cluster keeps quorum while the members on the node are down.
func (c *clusterDrain) checkQuorum(*tally.Member) *Reason {
	q := c.Quorum
	if q.Voters <= 1 && len(c.Members) <= 1 {
		return &Reason{CodeOnlyMember, No, "this is the only member, so the cluster would be down until the pod runs again", "drain the node only when downtime is acceptable"}
	}
	healthy, unknown, others := c.countRemaining(c.onNode)
	text := fmt.Sprintf("%d of %d voters stay healthy, quorum %d", healthy, q.Voters, q.Needed)
	oneByOne := len(c.onNode) > 1 && c.canEvictOneByOne()
	keepsQuorum := healthy >= q.Needed || oneByOne
	switch {
	case c.Unproven != nil && (keepsQuorum || healthy+unknown >= q.Needed):
		return c.Unproven
	case keepsQuorum && c.Unmanaged == "" && !c.Wanted.Known():
		return &Reason{CodeQuorum, Unknown, text + ". The desired number of members is unknown, so there may be more members than were found", "grant permission to read the StatefulSet or Etcd " +
			"resource, or add that object to the files"}
	case keepsQuorum && c.MayHaveUncountedVoters:
		return &Reason{CodeQuorum, Unknown, text + ". The member list may also have a voter without a pod, so a quorum may need more members",
			"do not drain the node yet. Run this check against the cluster, to read the member list"}
	case healthy >= q.Needed:
		return &Reason{CodeQuorum, Yes, text, ""}
	case oneByOne:
		return &Reason{CodeQuorum, Yes, joinNames(c.onNode) + " are evicted one at a time, each after the previous member is ready on another node", ""}
	case healthy+unknown >= q.Needed:
		next := c.renderAdvice("find out why", advice.Plugin("doctor").For(c.Key).With("--live"))
		if c.isOffline {
			next = ""
		}
		return &Reason{CodeQuorum, Unknown, "quorum may be lost: only " + text + others, next}
	case len(c.onNode) > 1 && others == "":
		return &Reason{CodeQuorum, No, "quorum would be lost: " + joinNames(c.onNode) + " are on this node, and only " + text, "first move them to different nodes"}
	case q.State == tally.QuorumIsLost:
		return &Reason{CodeQuorum, No, "quorum is lost already: only " + text + others, c.adviseDoctor()}
	default:
		return &Reason{CodeQuorum, No, "quorum would be lost: only " + text + others, c.adviseDoctor()}
	}
}

func (c *clusterDrain) adviseDoctor() string {
	return c.renderAdvice("first bring the other members back", advice.Plugin("doctor").For(c.Key))
}

func (c *clusterDrain) renderAdvice(text string, command advice.Command) string {
	return advice.Do(text, command).Via(c.Route).String()
}

// countRemaining counts the voters that certainly serve, and the voters that may serve, while the given members are down. others describes
// the remaining members that are not known to serve.
func (c *clusterDrain) countRemaining(down []*tally.Member) (healthy, unknown int, others string) {
	var why []string
	// If etcd's member list is known, a pod that is not in the list has no vote.
	known := slices.ContainsFunc(c.Members, func(m tally.Member) bool { return m.IsListed })
	for i := range c.Members {
		m := &c.Members[i]
		switch {
		case slices.Contains(down, m), known && !m.IsListed:
			continue
		case m.SourceCluster:
			// A member of the source cluster, which this cluster has joined, votes but is managed elsewhere. Its health is not certain.
			unknown++
			continue
		case m.Vote == tally.VoteUp:
			healthy++
			continue
		case m.Vote == tally.VoteUnknown:
			unknown++
		case m.Vote == tally.VoteDown, m.Vote == tally.VoteNone:
		}
		why = append(why, m.Name+": "+m.Message)
	}
	if len(why) > 0 {
		others = "; " + strings.Join(why, "; ")
	}
	return healthy, unknown, others
}

// canEvictOneByOne reports whether a PDB delays each eviction until the previous member is ready on another node, and quorum holds
// meanwhile.
func (c *clusterDrain) canEvictOneByOne() bool {
	for _, m := range c.onNode {
		healthy, _, _ := c.countRemaining([]*tally.Member{m})
		budgets := m.Budgets.Value
		oneAtATime := len(budgets) == 1 && budgets[0].Allowed <= 1
		// A member whose volume is tied to this node never becomes ready elsewhere, so the drain would hang at the next member.
		canMove := m.Claim.Value.Node == "" && wasVolumeRead(m) && c.Unmanaged != model.StaticPods
		if healthy < c.Quorum.Needed || !oneAtATime || !canMove {
			return false
		}
	}
	return true
}

// wasVolumeRead reports whether the PersistentVolume was read. Every volume has a reclaim policy, and a PVC does not show that policy.
func wasVolumeRead(m *tally.Member) bool { return m.Claim.Known() && m.Claim.Value.ReclaimPolicy != "" }

func joinNames(members []*tally.Member) string {
	var all []string
	for _, m := range members {
		all = append(all, m.Name)
	}
	return strings.Join(all, " and ")
}

// checkChanges refuses the drain if something else is about to stop members. The StatefulSet controller ignores PodDisruptionBudgets.
func (c *clusterDrain) checkChanges(*tally.Member) *Reason {
	wait := func(what, next string) *Reason {
		return &Reason{CodeChangeInProgress, No, what, next}
	}
	for _, t := range c.MemberTasks {
		// Moving the leadership stops no member, and a paused task does not begin with another member.
		if t.Type != "moveLeader" && t.Phase != "Paused" {
			does := " is changing the members"
			if t.Reason == v1alpha1.TaskReasonQueued {
				does = " is queued, and may change the members at any time"
			}
			return wait("EtcdMemberTask "+t.Name+does, c.renderAdvice("wait until the task has ended", advice.Plugin("rollout status", "task/"+t.Name).In(c.Key.Namespace)))
		}
	}
	if e, known := c.Etcd.Get(); known {
		if _, scales := e.Scaling(); scales {
			return wait("etcd-druid is adding or removing members", "wait until the scaling has ended")
		}
	}
	set := c.Set.Value
	for _, m := range c.Members {
		pod := m.PodState.Value
		ordinal, ours := model.Ordinal(c.Key.Name, m.Pod)
		outdated := set.UpdateRevision != "" && pod.RevisionHash != "" && pod.RevisionHash != set.UpdateRevision
		// A rolling update leaves the pods below the partition alone, so those pods can be outdated while nothing restarts.
		if set.UpdateStrategy == "RollingUpdate" && outdated && ours && ordinal >= set.Partition {
			if c.IsRolloutFailing {
				return wait("a failing rolling update is replacing the pods", c.RolloutAdvice)
			}
			return wait("a rolling update is replacing the pods", c.renderAdvice("wait until the rolling update has ended", advice.Kubectl("rollout status statefulset", c.Key.Name).In(c.Key.Namespace)))
		}
	}
	return nil
}

// checkBudget decides whether the API server allows the eviction. PDBs do not apply to pods that are pending or terminating.
func (c *clusterDrain) checkBudget(m *tally.Member) *Reason {
	pod := m.PodState.Value
	if c.Unmanaged == model.StaticPods || pod.Phase == "Pending" || !pod.Deleting.IsZero() {
		return nil
	}
	budgets, known := m.Budgets.Get()
	switch {
	case !known:
		return &Reason{CodeBudget, Unknown, "PodDisruptionBudgets were not read, and a PDB can forbid the eviction", c.renderAdvice("grant permission to read PDBs, or add them to the files", advice.Kubectl("get pdb -A -o yaml"))}
	case len(budgets) == 0:
		return &Reason{CodeBudget, Yes, "no PodDisruptionBudget protects the other members. Do not drain another node until this member is back", ""}
	case len(budgets) > 1:
		return &Reason{CodeBudget, No, fmt.Sprintf("PodDisruptionBudgets %s and %s both select the pod, so the API server refuses every eviction", budgets[0].Name, budgets[1].Name), "keep only one of the PodDisruptionBudgets that select the pod"}
	// Unready means that the PDB allows the eviction of an unready pod even if no disruption is left.
	case budgets[0].Allowed > 0, budgets[0].Unready && pod.Ready != "True":
		return nil
	}
	return &Reason{CodeBudget, No, "PodDisruptionBudget " + budgets[0].Name + " allows no eviction now", c.renderAdvice("find out why", advice.Kubectl("describe pdb", budgets[0].Name).In(c.Key.Namespace))}
}

// checkVolume notes that the member cannot start on another node, or that this is unknown.
func (c *clusterDrain) checkVolume(m *tally.Member) *Reason {
	if !m.Claim.Known() {
		return nil
	}
	for _, claim := range append([]model.Claim{m.Claim.Value}, m.OtherClaims...) {
		if claim.Node != "" {
			return &Reason{CodeVolume, Yes, "volume " + claim.Volume + " can only be used on this node. The member will be down until the node is back, and " +
				"must be replaced if the node never returns", ""}
		}
	}
	if !wasVolumeRead(m) {
		return &Reason{CodeVolume, Yes, "the member's volume was not read. If the volume can only be used on this node, the member will be down until the node is back", ""}
	}
	return nil
}
