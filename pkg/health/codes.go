package health

import (
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/finding"
)

// Code names a kind of finding. Scripts match codes, so they are never renamed.
type Code = finding.Code

// Each code has a page in docs/findings. A new code needs a line here only if Go code refers to it by its public name.
const (
	QuorumLost             = finding.QuorumLost
	QuorumUnknown          = finding.QuorumUnknown
	ClusterSplit           = finding.ClusterSplit
	DuplicateMemberID      = finding.DuplicateMemberID
	DataCorrupt            = finding.DataCorrupt
	AlarmRaised            = finding.AlarmRaised
	MemberNotServing       = finding.MemberNotServing
	MemberNotStarted       = finding.MemberNotStarted
	MemberNotVoting        = finding.MemberNotVoting
	PublisherGone          = finding.PublisherGone
	NeverPublished         = finding.NeverPublished
	MembersMissing         = finding.MembersMissing
	MembersSurplus         = finding.MembersSurplus
	NoLeaderKnown          = finding.NoLeaderKnown
	SeveralLeaders         = finding.SeveralLeaders
	DataVolumeReadOnly     = finding.DataVolumeReadOnly
	DataVolumeFull         = finding.DataVolumeFull
	VolumeMismatch         = finding.VolumeMismatch
	DatabaseNearQuota      = finding.DatabaseNearQuota
	PeerTLSMixed           = finding.PeerTLSMixed
	VersionsMixed          = finding.VersionsMixed
	HeartbeatInFuture      = finding.HeartbeatInFuture
	AgentOutdated          = finding.AgentOutdated
	ControllerOutdated     = finding.ControllerOutdated
	Unreadable             = finding.Unreadable
	WantedMembersUnsure    = finding.WantedMembersUnsure
	PodMissing             = finding.PodMissing
	PodNotRunning          = finding.PodNotRunning
	PodTerminating         = finding.PodTerminating
	PodUnread              = finding.PodUnread
	NodeLost               = finding.NodeLost
	ContainerNotReady      = finding.ContainerNotReady
	ContainerRestarts      = finding.ContainerRestarts
	NotProven              = finding.NotProven
	LeaseMissing           = finding.LeaseMissing
	LeaseExpired           = finding.LeaseExpired
	MemberNotJoined        = finding.MemberNotJoined
	EtcdMembersMissing     = finding.EtcdMembersMissing
	MemberNotAsked         = finding.MemberNotAsked
	MemberUnstarted        = finding.MemberUnstarted
	MemberWithoutPod       = finding.MemberWithoutPod
	NotInMembership        = finding.NotInMembership
	MembershipDiffers      = finding.MembershipDiffers
	LearnerMismatch        = finding.LearnerMismatch
	LearnerBlocks          = finding.LearnerBlocks
	MemberLagging          = finding.MemberLagging
	RevisionsDiffer        = finding.RevisionsDiffer
	HashesDiffer           = finding.HashesDiffer
	HashesNotCompared      = finding.HashesNotCompared
	AlarmOfRemovedMember   = finding.AlarmOfRemovedMember
	PeerURLUnexpected      = finding.PeerURLUnexpected
	EtcdComplains          = finding.EtcdComplains
	CertificateExpires     = finding.CertificateExpires
	WritesSlow             = finding.WritesSlow
	PeerTLSNotAsWanted     = finding.PeerTLSNotAsWanted
	PeerTLSNotAsConfigured = finding.PeerTLSNotAsConfigured
	ClaimTerminating       = finding.ClaimTerminating
	ClaimPending           = finding.ClaimPending
	ClaimMissing           = finding.ClaimMissing
	ClaimReplaced          = finding.ClaimReplaced
	ClaimYoung             = finding.ClaimYoung
	ClaimWithoutMember     = finding.ClaimWithoutMember
	DataRestored           = finding.DataRestored
	DataWithoutClaim       = finding.DataWithoutClaim
	VolumeNotAsWanted      = finding.VolumeNotAsWanted
	StatefulSetMissing     = finding.StatefulSetMissing
	ReplicasDiffer         = finding.ReplicasDiffer
	RolloutPending         = finding.RolloutPending
	RolloutFails           = finding.RolloutFails
	UpdateStrategyLeft     = finding.UpdateStrategyLeft
	PeerServiceMissing     = finding.PeerServiceMissing
	StatefulSetWaits       = finding.StatefulSetWaits
	ProbeFailsOnAlarm      = finding.ProbeFailsOnAlarm
	BootstrapsAgain        = finding.BootstrapsAgain
	StartErasesData        = finding.StartErasesData
	QuorumAtRisk           = finding.QuorumAtRisk
	EvictionBlocked        = finding.EvictionBlocked
	StatusMembersShort     = finding.StatusMembersShort
	SpecNotReconciled      = finding.SpecNotReconciled
	ReconcileFailed        = finding.ReconcileFailed
	ReconcileSuspended     = finding.ReconcileSuspended
	ProtectionDisabled     = finding.ProtectionDisabled
	OperationInProgress    = finding.OperationInProgress
	DruidDisagrees         = finding.DruidDisagrees
	DruidSilent            = finding.DruidSilent
	BackupStale            = finding.BackupStale
	BackupMissing          = finding.BackupMissing
	BackupUnknown          = finding.BackupUnknown
	TaskStalled            = finding.TaskStalled
	TaskNotPickedUp        = finding.TaskNotPickedUp
	TaskInProgress         = finding.TaskInProgress
	RestoreUnfinished      = finding.RestoreUnfinished
)
