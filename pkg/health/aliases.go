package health

import (
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/members"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/state"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/verdict"
)

// These are the public names of types and constants that the internal packages declare.

// ControllerHost is another operator in which the controller runs.
type ControllerHost = facts.ControllerHost

// Severity says how bad a finding is.
type Severity = finding.Severity

const (
	// Critical means that service or data is lost, or is about to be lost.
	Critical = finding.Critical
	// Warning means that something is wrong, but does not by itself cost the quorum.
	Warning = finding.Warning
	// Notice is information that does not change the verdict.
	Notice = finding.Notice
)

// SnapshotCatchUp is the least number of log entries that a leader keeps for followers that are behind
// (DefaultSnapshotCatchUpEntries of etcd). A follower further behind is sent a snapshot of the whole database.
const SnapshotCatchUp = members.SnapshotCatchUp

const (
	// LeaseStaleAfter is how old a member's Lease may be. The sidecar renews the Lease every 10 s while there is a leader.
	LeaseStaleAfter = facts.LeaseStaleAfter
	// StartGrace is how long a new container can be unready although etcd serves. etcd-druid's readiness probe starts after 15 s, and runs
	// every 5 s.
	StartGrace = facts.StartGrace
)

// Verdict summarises the health of a cluster.
type Verdict = verdict.Verdict

const (
	// Healthy means that all desired members are healthy voters, and that no finding is worse than a notice.
	Healthy = verdict.Healthy
	// Degraded means that quorum holds, but something is wrong or a member is unknown.
	Degraded = verdict.Degraded
	// Unhealthy means that quorum is lost, the cluster is split, or data is corrupt.
	Unhealthy = verdict.Unhealthy
	// Unknown means that the quorum depends on members that could not be observed.
	Unknown = verdict.Unknown
	// Hibernated means that the desired number of members is 0.
	Hibernated = verdict.Hibernated
)

// MemberHealth summarises the health of a member.
type MemberHealth = state.Health

const (
	// MemberHealthy is a voter that serves, according to a current source.
	MemberHealthy = state.Healthy
	// MemberUnhealthy is a member that does not serve, or whose data or volume is bad.
	MemberUnhealthy = state.Unhealthy
	// MemberSyncing is a member that is a learner or about to become one, and so does not vote.
	MemberSyncing = state.Syncing
	// MemberUnknown is a member about which there is no current information.
	MemberUnknown = state.Unknown
	// MemberMissing is a desired member of which nothing exists.
	MemberMissing = state.Missing
	// MemberStopped is a member that has stopped on purpose, because the cluster is hibernated or etcd-druid is removing the member.
	MemberStopped = state.Stopped
	// MemberNotJudged is a member of the source cluster, which this cluster has joined. The member votes, but the source cluster reports its
	// health.
	MemberNotJudged = state.NotJudged
)

// QuorumState says whether a quorum of voters serves.
type QuorumState = state.QuorumState

const (
	QuorumHeld      = state.QuorumHeld
	QuorumIsLost    = state.QuorumIsLost
	QuorumIsUnknown = state.QuorumIsUnknown
)

// Quorum counts the voters of a cluster. Without the member list, their number is not exact. Voters is then the largest number that the
// facts allow, or the smallest if a member has just responded to a read that needs a quorum.
type Quorum = state.Quorum

// Options are the inputs of Judge besides the facts.
type Options = facts.Options

// Connection describes a connection to members.
type Connection = facts.Connection

const (
	// StaleAfter is how old a heartbeat may be. Agents renew the heartbeat every 20 s, so three renewals have then been missed.
	StaleAfter = facts.StaleAfter
	// ObserverRefresh is how often the controller publishes an unchanged status. The controller has no other heartbeat.
	ObserverRefresh = facts.ObserverRefresh
	// SkewTolerated is how far in the future a heartbeat may be without a finding.
	SkewTolerated = facts.SkewTolerated
	// QuotaWarning is the fraction of the quota that a database may fill. At 100%, etcd raises NOSPACE and refuses writes.
	QuotaWarning = facts.QuotaWarning
	// VolumeWarning is the fraction of a volume that must be free.
	VolumeWarning = facts.VolumeWarning
)

// TaskRefresh is how old the controller's last sample for a waiting task may be. The controller processes such a task at least every 40 s.
const TaskRefresh = facts.TaskRefresh
