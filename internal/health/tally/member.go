package tally

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Member has the conclusions about one member. health.MemberReport documents the fields that it publishes.
type Member struct {
	// Member points into the caller's input. Do not change a fact except through CorrectFacts.
	*model.Member

	Health          Health
	Reason, Message string
	Role            string
	Basis           model.Source
	Lag             model.Fact[int64]
	Backup          model.Fact[time.Time]

	Vote Vote
	// IsSurplus is true if the workload does not request the member's pod.
	IsSurplus bool
	// IsListed is true if the member is in etcd's member list.
	IsListed bool
	// IsExplained is true if Kubernetes or a task is known to keep the member down, so that the member's data is not the cause.
	IsExplained bool
}

// CorrectFacts gives the member a private copy of its facts, and returns that copy for a correction.
func (m *Member) CorrectFacts() *model.Member {
	m.Member = new(*m.Member)
	return m.Member
}

// MarkLeaving records that the member has stopped because etcd-druid is removing it.
func (m *Member) MarkLeaving() { m.SetHealth(Stopped, model.ScalingIn, "druid is removing the member") }

// ReasonNotProven is the reason of a member that shows no failure, although nothing proves that the member serves.
const ReasonNotProven = "NotProven"

// Health summarises the health of a member.
type Health string

const (
	// Healthy is a voter that serves, according to a current source.
	Healthy Health = "Healthy"
	// Unhealthy is a member that does not serve, or whose data or volume is bad.
	Unhealthy Health = "Unhealthy"
	// Syncing is a member that is a learner or about to become one, and so does not vote.
	Syncing Health = "Syncing"
	// Unknown is a member about which there is no current information.
	Unknown Health = "Unknown"
	// Missing is a desired member of which nothing exists.
	Missing Health = "Missing"
	// Stopped is a member that has stopped on purpose, because the cluster is hibernated or etcd-druid is removing the member.
	Stopped Health = "Stopped"
	// NotJudged is a member of the source cluster, which this cluster has joined. The member votes, but the source cluster reports its
	// health.
	NotJudged Health = "NotJudged"
)

// Vote is what a member counts for in the quorum.
type Vote int

const (
	// VoteUnknown is for a member that may be a voter, and may serve.
	VoteUnknown Vote = iota
	// VoteUp is for a voter that serves.
	VoteUp
	// VoteDown is for a voter, or a possible voter, that does not serve.
	VoteDown
	// VoteNone is for a member that is not a voter.
	VoteNone
)

// SetHealth sets the member's health.
func (m *Member) SetHealth(h Health, reason, message string) {
	m.Health, m.Reason, m.Message = h, reason, message
}

// IsReady reports whether the member serves, or looks ready although nothing proves that it serves.
func (m Member) IsReady() bool { return m.Vote == VoteUp || m.Reason == ReasonNotProven }

// IsUnscheduled reports whether the member has a pod without a node.
func (m *Member) IsUnscheduled() bool { return m.PodState.Known() && m.PodState.Value.Node == "" }

// IsSilent reports whether the member was queried and did not respond.
func (m Member) IsSilent() bool { return m.Reason == "NotAnswering" }

// RoleLeader is the role of the leader, both in a published status and in etcd-druid's Lease.
const RoleLeader = string(v1alpha1.SubStateLeader)
