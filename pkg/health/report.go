package health

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Report is the result of judging a cluster.
type Report struct {
	model.Cluster
	Verdict Verdict
	// Reason is the code of the finding that the verdict rests on. Empty when Healthy or Hibernated.
	Reason Code
	// Message explains the verdict. Line does so in less room.
	Message string
	Quorum  Quorum
	// Leader is the member that leads, according to the newest report. Empty: unknown.
	Leader string
	// Members are all members of the cluster, with the missing desired ones.
	Members []MemberReport
	// Findings are sorted, worst first.
	Findings []Finding
	// HashesCompared says that the members' hashes were requested, and that all are comparable.
	HashesCompared bool
	// At is the time that ages were measured against.
	At       time.Time
	headline headline
	route    advice.Route
}

// Verdict summarises the health of a cluster.
type Verdict string

const (
	// Healthy: all desired members are healthy voters, and no finding is worse than a notice.
	Healthy Verdict = "Healthy"
	// Degraded: quorum holds, but something is wrong, or a member is unknown.
	Degraded Verdict = "Degraded"
	// Unhealthy: quorum is lost, the cluster is split, or data is corrupt.
	Unhealthy Verdict = "Unhealthy"
	// Unknown: unknown members decide whether quorum holds.
	Unknown Verdict = "Unknown"
	// Hibernated: the desired number of members is 0.
	Hibernated Verdict = "Hibernated"
)

// MemberReport is the result of judging one member.
type MemberReport struct {
	model.Member
	Health MemberHealth
	// Reason is a word in CamelCase that explains Health. Empty when Healthy.
	Reason string
	// Message explains Health in a sentence.
	Message string
	// Role is Leader, Follower or Learner, or empty. From druid's Lease it is Leader or Member, which can be a
	// follower or a learner.
	Role string
	// Basis is the source that Health is based on. Empty: none.
	Basis model.Source
	// Lag is how many raft entries the member is behind. It is known only from live answers.
	Lag model.Fact[int64]
	// Backup is the time of the newest snapshot that the member can be restored from: its own, or its cluster's.
	// Known and zero: there is none.
	Backup model.Fact[time.Time]
	// vote is what the member counts for in the quorum. Health says more: a member can vote from a volume that is
	// about to fail.
	vote vote
	// surplus: the workload does not request its pod.
	surplus bool
	// listed: it is in the cluster's member list.
	listed bool
	// explained: what keeps it down is known, and is not its data.
	explained bool
}

// MemberHealth summarises the health of a member.
type MemberHealth string

const (
	// MemberHealthy: a voter that serves, according to a current source.
	MemberHealthy MemberHealth = "Healthy"
	// MemberUnhealthy: it does not serve, or its data or volume is bad.
	MemberUnhealthy MemberHealth = "Unhealthy"
	// MemberSyncing: a learner, or about to become one. It does not vote.
	MemberSyncing MemberHealth = "Syncing"
	// MemberUnknown: there is no current information.
	MemberUnknown MemberHealth = "Unknown"
	// MemberMissing: it is desired, but nothing of it exists.
	MemberMissing MemberHealth = "Missing"
	// MemberStopped: it is not desired, and has stopped: the desired number of members is 0, or druid is removing it.
	MemberStopped MemberHealth = "Stopped"
	// MemberNotJudged: it belongs to the cluster that this one has joined. It votes, and its own cluster reports its health.
	MemberNotJudged MemberHealth = "NotJudged"
)

// vote is what a member counts for in the quorum.
type vote int

const (
	// voteUnknown: it may be a voter, and may serve.
	voteUnknown vote = iota
	// voteUp: a voter that serves.
	voteUp
	// voteDown: a voter, or a possible one, that does not serve.
	voteDown
	// voteNone: not a voter.
	voteNone
)

// QuorumState says whether a quorum of voters serves.
type QuorumState string

const (
	QuorumHeld      QuorumState = "Held"
	QuorumIsLost    QuorumState = "Lost"
	QuorumIsUnknown QuorumState = "Unknown"
)

// Quorum counts the voters of a cluster. Without the member list their number is not exact: Voters is the largest
// that the facts allow, or the smallest if a member has just answered a read that takes a quorum.
type Quorum struct {
	State QuorumState
	// Voters is the number of voters and possible voters.
	Voters int
	// Healthy is the number of voters that serve.
	Healthy int
	// Unknown is the number of unknown members.
	Unknown int
	// Needed is the quorum of Voters.
	Needed int
}

// Options are the inputs of Judge besides the facts.
type Options struct {
	// Now is the time to measure ages against.
	Now time.Time
	// FreshnessUnknown says that no such time is known: then no published status counts as current.
	FreshnessUnknown bool
	// Offline says that the facts are from files. Then no advice is to connect to the members.
	Offline bool
	// ControllerDown says why the installed controller does not run, and ControllerCure what to do. Empty: it runs, or that is unknown.
	ControllerDown, ControllerCure string
	// ControllerHost is zero if the controller has its own Deployment, or if that is unknown.
	ControllerHost ControllerHost
	// Connection is how the members were asked. Commands in advice repeat it.
	Connection Connection
}

// Connection describes a connection to members.
type Connection struct {
	// Endpoints is the value of --endpoints, and Flags are the other flags for it that the user has given, quoted for a shell.
	Endpoints, Flags string
	// Kubectl has the flags by which the user has chosen the Kubernetes cluster, such as --context: each after a space, quoted for a shell.
	Kubectl string
	// CA, Cert and Key are the files in use, whether given or found. User is that of etcd's authentication.
	CA, Cert, Key, User string
}

// Limits that decide about findings.
const (
	// StaleAfter is how old a heartbeat may be. Agents renew it every 20 s, so three are missed.
	StaleAfter = model.SupersededAfter
	// ObserverRefresh is how often the controller publishes an unchanged status, which is its only heartbeat.
	ObserverRefresh = model.ObserverRefresh
	// SkewTolerated is how far in the future a heartbeat may be without a finding.
	SkewTolerated = 10 * time.Second
	// QuotaWarning is the part of its quota that a database may fill. At 100 % etcd raises NOSPACE and refuses
	// writes.
	QuotaWarning = 0.8
	// VolumeWarning is the part of a volume that must be free.
	VolumeWarning = 0.1
)
