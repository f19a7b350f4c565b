package health

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// DrainAnswer says whether a node may be drained now.
type DrainAnswer string

const (
	// DrainYes: all etcd clusters keep their quorum and their data, and the drain can finish.
	DrainYes DrainAnswer = "Yes"
	// DrainNo: a cluster would lose its quorum or data, or the drain can't finish.
	DrainNo DrainAnswer = "No"
	// DrainUnknown: that depends on something that could not be observed.
	DrainUnknown DrainAnswer = "Unknown"
)

// Drain says whether a node may be drained now.
type Drain struct {
	Node   string
	Answer DrainAnswer
	// Members are the members on the node.
	Members []MemberDrain
	// Unread says what could not be read, and may be about further members on the node.
	Unread []string
}

// MemberDrain says whether the drain may stop one member.
type MemberDrain struct {
	Cluster model.Key
	Name    string
	Answer  DrainAnswer
	// Reasons are what the answer rests on, and with Yes what the drain leads to.
	Reasons []DrainReason
}

// DrainReason is one thing that a drain of a member depends on.
type DrainReason struct {
	Code    DrainCode
	Answer  DrainAnswer
	Message string
	// Advice says what to do first. It can be empty.
	Advice string
}

// DrainCode names a kind of reason. Scripts match codes, so they are never renamed.
type DrainCode string

const (
	DrainQuorum           DrainCode = "Quorum"
	DrainOnlyMember       DrainCode = "OnlyMember"
	DrainChangeInProgress DrainCode = "ChangeInProgress"
	DrainBudget           DrainCode = "DisruptionBudget"
	DrainDataLost         DrainCode = "DataLost"
	DrainVolume           DrainCode = "VolumeOnNode"
	DrainStaticPod        DrainCode = "StaticPod"
)

// JudgeDrain says whether a node may be drained now, from the reports of all clusters. offline says that these are from files, and unread what could not be
// read.
func JudgeDrain(node string, reports []Report, offline bool, unread ...string) Drain {
	d := Drain{Node: node, Answer: DrainYes, Unread: unread}
	for i := range reports {
		c := clusterDrain{Report: &reports[i], offline: offline}
		var lost []string
		for j := range c.Members {
			switch m := &c.Members[j]; {
			case m.SourceCluster, m.Address != "":
			case m.Claim.Value.Node == node && (m.NoPod || podEnded(m.PodState.Value) || m.unscheduled()):
				d.Members = append(d.Members, c.waiting(m))
			case m.NoPod:
			case !m.PodState.Known():
				if m.Health != MemberMissing && m.Health != MemberStopped {
					lost = append(lost, m.Name)
				}
			case m.PodState.Value.Node == node && !podEnded(m.PodState.Value):
				c.on = append(c.on, m)
			}
		}
		if len(lost) > 0 {
			d.Unread = append(d.Unread, fmt.Sprintf("the pods of %s of %s in namespace %s are unknown, so they may run on this node", strings.Join(lost, ", "), c.Key.Argument(), c.Key.Namespace))
		}
		for _, m := range c.on {
			d.Members = append(d.Members, c.member(m))
		}
	}
	if len(d.Unread) > 0 {
		d.Answer = DrainUnknown
	}
	for _, m := range d.Members {
		d.Answer = d.Answer.and(m.Answer)
	}
	return d
}

// and is the answer that both allow.
func (a DrainAnswer) and(b DrainAnswer) DrainAnswer {
	switch {
	case a == DrainNo || b == DrainNo:
		return DrainNo
	case a == DrainUnknown || b == DrainUnknown:
		return DrainUnknown
	default:
		return DrainYes
	}
}

func podEnded(p model.Pod) bool { return p.Phase == "Succeeded" || p.Phase == "Failed" }

// clusterDrain judges the members of one cluster.
type clusterDrain struct {
	*Report
	offline bool
	// on are the members on the node.
	on []*MemberReport
}

// member judges one member on the node.
func (c *clusterDrain) member(m *MemberReport) MemberDrain {
	d := MemberDrain{Cluster: c.Key, Name: m.Name, Answer: DrainYes}
	for _, check := range []func(*MemberReport) *DrainReason{c.static, c.data, c.quorum, c.change, c.budget, c.volume} {
		if r := check(m); r != nil {
			d.Reasons = append(d.Reasons, *r)
			d.Answer = d.Answer.and(r.Answer)
		}
	}
	return d
}

// waiting judges a member that is down, and whose volume can only be used on the node.
func (c *clusterDrain) waiting(m *MemberReport) MemberDrain {
	r := DrainReason{DrainVolume, DrainYes, "it is down, and its volume " + m.Claim.Value.Volume + " can only be used on this node: it can't start before the node is back", ""}
	switch c.Quorum.State {
	case QuorumIsLost:
		r.Answer, r.Advice = DrainNo, "first bring it back: the cluster has no quorum. See "+advice.Plugin("doctor").For(c.Key).Via(c.route).String()
	case QuorumIsUnknown:
		r.Answer = DrainUnknown
	case QuorumHeld:
	}
	return MemberDrain{Cluster: c.Key, Name: m.Name, Answer: r.Answer, Reasons: []DrainReason{r}}
}

// static: a drain does not evict static pods, but the node is drained to stop it.
func (c *clusterDrain) static(*MemberReport) *DrainReason {
	if c.Unmanaged != model.StaticPods {
		return nil
	}
	return &DrainReason{DrainStaticPod, DrainYes, "a drain does not evict this static pod: it stops when the node does", ""}
}

// data: whether the member's data is lost with its pod.
func (c *clusterDrain) data(m *MemberReport) *DrainReason {
	const move = "save a snapshot, and move the data to a StatefulSet with a volumeClaimTemplate"
	switch {
	case c.Unmanaged == model.StaticPods:
		return nil // on the node's own disk
	case m.PodState.Value.EmptyDir:
		return &DrainReason{DrainDataLost, DrainNo, "its data is on an emptyDir, and lost with the pod", move}
	case m.Unclaimed && !m.Claim.Known():
		return &DrainReason{DrainDataLost, DrainNo, "no claim holds its data, so on another node it starts without", move}
	case m.NoClaim, !m.Claim.Value.Deleting.IsZero():
		return &DrainReason{DrainDataLost, DrainNo, "its claim is deleted, and its data is lost when the pod ends", "drain the node when the member has been replaced"}
	}
	return nil
}

// quorum: whether the cluster keeps its quorum while the members on the node are down.
func (c *clusterDrain) quorum(*MemberReport) *DrainReason {
	q := c.Quorum
	if q.Voters <= 1 && len(c.Members) <= 1 {
		return &DrainReason{DrainOnlyMember, DrainNo, "it is the only member: the cluster is down until its pod runs again", "drain the node when the cluster may be down"}
	}
	healthy, unknown, others := c.left(c.on)
	text := fmt.Sprintf("%d of %d voters stay healthy, quorum %d", healthy, q.Voters, q.Needed)
	switch {
	case healthy >= q.Needed && c.Unmanaged == "" && !c.Wanted.Known():
		return &DrainReason{DrainQuorum, DrainUnknown, text + " of those found, but the desired number of members is unknown: there may be more", "allow reading the StatefulSet or Etcd, or add it to the files"}
	case healthy >= q.Needed:
		return &DrainReason{DrainQuorum, DrainYes, text, ""}
	case len(c.on) > 1 && c.oneByOne():
		return &DrainReason{DrainQuorum, DrainYes, memberNames(c.on) + " are evicted one after the other, each when the one before it is ready elsewhere", ""}
	case healthy+unknown >= q.Needed:
		next := "find out whether the others serve: add --live"
		if c.offline {
			next = ""
		}
		return &DrainReason{DrainQuorum, DrainUnknown, "quorum may be lost: only " + text + others, next}
	case len(c.on) > 1 && others == "":
		return &DrainReason{DrainQuorum, DrainNo, "quorum would be lost: " + memberNames(c.on) + " are on this node, and only " + text, "first move them to different nodes"}
	case q.State == QuorumIsLost:
		return &DrainReason{DrainQuorum, DrainNo, "quorum is lost already: only " + text + others, c.doctor()}
	default:
		return &DrainReason{DrainQuorum, DrainNo, "quorum would be lost: only " + text + others, c.doctor()}
	}
}

func (c *clusterDrain) doctor() string {
	return c.say("first bring the others back", advice.Plugin("doctor").For(c.Key))
}

func (c *clusterDrain) say(text string, command advice.Command) string {
	return advice.Do(text, command).Via(c.route).String()
}

// left counts the voters that surely serve, and those that may, while some members are down. others says why the rest does not serve.
func (c *clusterDrain) left(down []*MemberReport) (healthy, unknown int, others string) {
	var why []string
	known := slices.ContainsFunc(c.Members, func(m MemberReport) bool { return m.listed })
	for i := range c.Members {
		m := &c.Members[i]
		switch {
		case slices.Contains(down, m), known && !m.listed:
			continue
		case m.SourceCluster:
			unknown++
			continue
		case m.vote == voteUp:
			healthy++
			continue
		case m.vote == voteUnknown:
			unknown++
		case m.vote == voteDown, m.vote == voteNone:
		}
		why = append(why, m.Name+": "+m.Message)
	}
	if len(why) > 0 {
		others = "; " + strings.Join(why, "; ")
	}
	return healthy, unknown, others
}

// oneByOne reports whether a budget lets only one of several members be evicted until it is ready on another node, and quorum holds meanwhile.
func (c *clusterDrain) oneByOne() bool {
	for _, m := range c.on {
		healthy, _, _ := c.left([]*MemberReport{m})
		budgets := m.Budgets.Value
		oneAtATime := len(budgets) == 1 && budgets[0].Allowed <= 1
		canMove := m.Claim.Value.Node == "" && volumeRead(m) && c.Unmanaged != model.StaticPods
		if healthy < c.Quorum.Needed || !oneAtATime || !canMove {
			return false
		}
	}
	return true
}

func volumeRead(m *MemberReport) bool { return m.Claim.Known() && m.Claim.Value.ReclaimPolicy != "" }

func memberNames(members []*MemberReport) string {
	var all []string
	for _, m := range members {
		all = append(all, m.Name)
	}
	return strings.Join(all, " and ")
}

// change: whether something else is about to stop members. The StatefulSet controller does not ask PodDisruptionBudgets.
func (c *clusterDrain) change(*MemberReport) *DrainReason {
	wait := func(what, next string) *DrainReason {
		return &DrainReason{DrainChangeInProgress, DrainNo, what, next}
	}
	for _, t := range c.MemberTasks {
		if t.Type != "moveLeader" && t.Phase != "Paused" {
			does := " is changing the members"
			if t.Reason == v1alpha1.TaskReasonQueued {
				does = " is queued, and may change the members at any time"
			}
			return wait("EtcdMemberTask "+t.Name+does, c.say("wait until it has ended", advice.Plugin("rollout status", "task/"+t.Name).In(c.Key.Namespace)))
		}
	}
	if e, known := c.Etcd.Get(); known {
		if _, scales := e.Scaling(); scales {
			return wait("etcd-druid is adding or removing members", "wait until it has ended")
		}
	}
	set := c.Set.Value
	for _, m := range c.Members {
		pod := m.PodState.Value
		ordinal, ours := model.Ordinal(c.Key.Name, m.Pod)
		outdated := set.UpdateRevision != "" && pod.RevisionHash != "" && pod.RevisionHash != set.UpdateRevision
		if set.UpdateStrategy == "RollingUpdate" && outdated && ours && ordinal >= set.Partition {
			if i := slices.IndexFunc(c.Findings, func(f Finding) bool { return f.Code == RolloutFails }); i >= 0 {
				return wait("a rolling update fails, and is replacing the pods", c.Findings[i].Advice)
			}
			return wait("a rolling update is replacing the pods", c.say("wait until it has ended", advice.Kubectl("rollout status statefulset", c.Key.Name).In(c.Key.Namespace)))
		}
	}
	return nil
}

// budget: whether the API server lets the pod be evicted. It does not ask budgets about pods that do not run.
func (c *clusterDrain) budget(m *MemberReport) *DrainReason {
	pod := m.PodState.Value
	if c.Unmanaged == model.StaticPods || pod.Phase == "Pending" || !pod.Deleting.IsZero() {
		return nil
	}
	budgets, known := m.Budgets.Get()
	switch {
	case !known:
		return &DrainReason{DrainBudget, DrainUnknown, "PodDisruptionBudgets were not read, and one can forbid the eviction", c.say("allow reading them, or add them to the files", advice.Kubectl("get pdb -A -o yaml"))}
	case len(budgets) == 0:
		return &DrainReason{DrainBudget, DrainYes, "no PodDisruptionBudget protects the others: drain no second node until this member is back", ""}
	case len(budgets) > 1:
		return &DrainReason{DrainBudget, DrainNo, fmt.Sprintf("PodDisruptionBudgets %s and %s select its pod, so the API server refuses every eviction", budgets[0].Name, budgets[1].Name), "delete all but one"}
	case budgets[0].Allowed > 0, budgets[0].Unready && pod.Ready != "True":
		return nil
	}
	return &DrainReason{DrainBudget, DrainNo, "PodDisruptionBudget " + budgets[0].Name + " allows no eviction now", c.say("find out why", advice.Kubectl("describe pdb", budgets[0].Name).In(c.Key.Namespace))}
}

// volume: whether the member can start on another node.
func (c *clusterDrain) volume(m *MemberReport) *DrainReason {
	if !m.Claim.Known() {
		return nil
	}
	for _, claim := range append([]model.Claim{m.Claim.Value}, m.OtherClaims...) {
		if claim.Node != "" {
			return &DrainReason{DrainVolume, DrainYes, "its volume " + claim.Volume + " can only be used on this node: the member is down until the node is back, and must be replaced if it never is", ""}
		}
	}
	if !volumeRead(m) {
		return &DrainReason{DrainVolume, DrainYes, "its volume was not read: if it can only be used on this node, the member is down until the node is back", ""}
	}
	return nil
}
