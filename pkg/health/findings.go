package health

import (
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
)

// Severity says how bad a finding is.
type Severity string

const (
	// Critical: service or data is lost, or about to be.
	Critical Severity = "Critical"
	// Warning: something is wrong, but quorum still holds.
	Warning Severity = "Warning"
	// Notice: changes no verdict.
	Notice Severity = "Notice"
)

func (s Severity) rank() int {
	switch s {
	case Critical:
		return 0
	case Warning:
		return 1
	default:
		return 2
	}
}

// Code names a kind of finding. Scripts match codes, so they are never renamed.
type Code string

// The codes of findings, in the order of docs/findings/README.md.
const (
	QuorumLost          Code = "QuorumLost"
	QuorumUnknown       Code = "QuorumUnknown"
	ClusterSplit        Code = "ClusterSplit"
	DuplicateMemberID   Code = "DuplicateMemberID"
	DataCorrupt         Code = "DataCorrupt"
	AlarmRaised         Code = "AlarmRaised"
	MemberNotServing    Code = "MemberNotServing"
	MemberNotStarted    Code = "MemberNotStarted"
	MemberNotVoting     Code = "MemberNotVoting"
	PublisherGone       Code = "PublisherGone" // the controller publishes the same fact as the reason PublisherLost
	NeverPublished      Code = "NeverPublished"
	MembersMissing      Code = "MembersMissing"
	MembersSurplus      Code = "MembersSurplus"
	NoLeaderKnown       Code = "NoLeaderKnown"
	SeveralLeaders      Code = "SeveralLeaders"
	DataVolumeReadOnly  Code = "DataVolumeReadOnly"
	DataVolumeFull      Code = "DataVolumeFull"
	VolumeMismatch      Code = "VolumeMismatch"
	DatabaseNearQuota   Code = "DatabaseNearQuota"
	PeerTLSMixed        Code = "PeerTLSMixed"
	VersionsMixed       Code = "VersionsMixed"
	HeartbeatInFuture   Code = "HeartbeatInFuture"
	AgentOutdated       Code = "AgentOutdated"
	ControllerOutdated  Code = "ControllerOutdated"
	Unreadable          Code = "Unreadable"
	WantedMembersUnsure Code = "WantedMembersUnsure"

	// Members without a published status, judged by pods and Leases.
	PodMissing         Code = "PodMissing"
	PodNotRunning      Code = "PodNotRunning"
	PodTerminating     Code = "PodTerminating"
	PodUnread          Code = "PodUnread"
	NodeLost           Code = "NodeLost"
	ContainerNotReady  Code = "ContainerNotReady"
	ContainerRestarts  Code = "ContainerRestarts"
	NotProven          Code = "NotProven"
	LeaseMissing       Code = "LeaseMissing"
	LeaseExpired       Code = "LeaseExpired"
	MemberNotJoined    Code = "MemberNotJoined"
	EtcdMembersMissing Code = "EtcdMembersMissing"

	// Members that were asked, and the member list.
	MemberNotAsked       Code = "MemberNotAsked"
	MemberUnstarted      Code = "MemberUnstarted"
	MemberWithoutPod     Code = "MemberWithoutPod"
	NotInMembership      Code = "NotInMembership"
	MembershipDiffers    Code = "MembershipDiffers"
	LearnerMismatch      Code = "LearnerMismatch"
	LearnerBlocks        Code = "LearnerBlocks"
	MemberLagging        Code = "MemberLagging"
	RevisionsDiffer      Code = "RevisionsDiffer"
	HashesDiffer         Code = "HashesDiffer"
	HashesNotCompared    Code = "HashesNotCompared"
	AlarmOfRemovedMember Code = "AlarmOfRemovedMember"
	PeerURLUnexpected    Code = "PeerURLUnexpected"
	EtcdComplains        Code = "EtcdComplains"
	CertificateExpires   Code = "CertificateExpires"
	WritesSlow           Code = "WritesSlow"

	// Workload, volumes and backups.
	PeerTLSNotAsWanted     Code = "PeerTLSNotAsWanted"
	PeerTLSNotAsConfigured Code = "PeerTLSNotAsConfigured"
	ClaimTerminating       Code = "ClaimTerminating"
	ClaimPending           Code = "ClaimPending"
	ClaimMissing           Code = "ClaimMissing"
	ClaimReplaced          Code = "ClaimReplaced"
	ClaimYoung             Code = "ClaimYoung"
	ClaimWithoutMember     Code = "ClaimWithoutMember"
	DataRestored           Code = "DataRestored"
	DataWithoutClaim       Code = "DataWithoutClaim"
	VolumeNotAsWanted      Code = "VolumeNotAsWanted"
	StatefulSetMissing     Code = "StatefulSetMissing"
	ReplicasDiffer         Code = "ReplicasDiffer"
	RolloutPending         Code = "RolloutPending"
	RolloutFails           Code = "RolloutFails"
	StatefulSetWaits       Code = "StatefulSetWaits"
	ProbeFailsOnAlarm      Code = "ProbeFailsOnAlarm"
	BootstrapsAgain        Code = "BootstrapsAgain"
	QuorumAtRisk           Code = "QuorumAtRisk"
	EvictionBlocked        Code = "EvictionBlocked"
	StatusMembersShort     Code = "StatusMembersShort"
	SpecNotReconciled      Code = "SpecNotReconciled"
	ReconcileFailed        Code = "ReconcileFailed"
	ReconcileSuspended     Code = "ReconcileSuspended"
	ProtectionDisabled     Code = "ProtectionDisabled"
	OperationInProgress    Code = "OperationInProgress"
	DruidDisagrees         Code = "DruidDisagrees"
	DruidSilent            Code = "DruidSilent"
	BackupStale            Code = "BackupStale"
	BackupMissing          Code = "BackupMissing"
	BackupUnknown          Code = "BackupUnknown"

	// EtcdMemberTasks on the cluster.
	TaskStalled     Code = "TaskStalled"
	TaskNotPickedUp Code = "TaskNotPickedUp"
	TaskInProgress  Code = "TaskInProgress"
)

// Finding is one observation that a user should know.
type Finding struct {
	Code     Code
	Severity Severity
	// Subject is the member's name. Empty: the cluster.
	Subject string
	// Message says what was observed.
	Message string
	// Advice says what to do about it. It can be empty. Further lines are numbered steps, each followed by its commands, which are indented.
	Advice string
	// Steps is Advice as values, for the printers of this module. Nil: there is none.
	Steps *advice.Steps
	// brief is a shorter Message for the summary line. Empty: Message is short enough.
	brief string
	// cause is the known cause that Message begins with. Empty: there is none.
	cause string
	// rank orders findings of one severity. Zero: it follows from the code and the member.
	rank rank
	// took is how slow the member is, in findings about that.
	took time.Duration
	// aboutClock: it says that the clock of the member's node differs.
	aboutClock bool
}

// quotation matches the words before a message of another program.
const quotation = `; (?:(?:its log|the log of container \S+|its termination message|an event) (?:says|ends with|has no error)|` +
	`the last warning in |its last restoration )`

// Parts splits the message into the cause, the state, and quotations, as far as it has them.
func (f Finding) Parts() []string {
	var parts []string
	rest := f.Message
	if state, ok := strings.CutPrefix(rest, f.cause+"; "); ok && f.cause != "" {
		parts, rest = append(parts, f.cause+";"), state
	}
	for {
		at := compiled(quotation).FindStringIndex(rest)
		if at == nil {
			return append(parts, rest)
		}
		parts, rest = append(parts, rest[:at[0]+1]), rest[at[0]+2:]
	}
}
