package roll

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
)

// These aliases give importers the names of internal/roll/step, where each step is documented.

// Step is one change to make. A step identifies its object by UID, so that no other object is changed.
type Step = step.Step

// Name is the name of a step.
type Name = step.Name

// These are the values of Name.
const (
	SuspendDruid       = step.SuspendDruid
	UnprotectDruid     = step.UnprotectDruid
	YieldTemplate      = step.YieldTemplate
	CreateBudget       = step.CreateBudget
	DeleteBudget       = step.DeleteBudget
	ProveStorage       = step.ProveStorage
	RemoveProof        = step.RemoveProof
	SetCapacity        = step.SetCapacity
	KeepManifest       = step.KeepManifest
	OrphanSet          = step.OrphanSet
	CreateSet          = step.CreateSet
	HoldStrategy       = step.HoldStrategy
	RestoreStrategy    = step.RestoreStrategy
	BeginMember        = step.BeginMember
	SkipMember         = step.SkipMember
	PostponeMember     = step.PostponeMember
	RetainVolume       = step.RetainVolume
	TransferLeader     = step.TransferLeader
	DeleteClaim        = step.DeleteClaim
	EvictPod           = step.EvictPod
	DeletePod          = step.DeletePod
	DeleteOnlyPod      = step.DeleteOnlyPod
	CreatePod          = step.CreatePod
	ForceDeletePod     = step.ForceDeletePod
	KeepVolume         = step.KeepVolume
	SnapshotClaim      = step.SnapshotClaim
	StartCopy          = step.StartCopy
	RetainCopy         = step.RetainCopy
	HoldMember         = step.HoldMember
	CompleteCopy       = step.CompleteCopy
	SwitchVolumes      = step.SwitchVolumes
	RevertVolumes      = step.RevertVolumes
	StartOnCopy        = step.StartOnCopy
	ReleaseMember      = step.ReleaseMember
	ResetReclaimPolicy = step.ResetReclaimPolicy
	AbandonCopy        = step.AbandonCopy
	DiscardCopy        = step.DiscardCopy
	LocateData         = step.LocateData
	RecordLayout       = step.RecordLayout
	PrepareVolumes     = step.PrepareVolumes
	DenyEvictions      = step.DenyEvictions
	RemoveMember       = step.RemoveMember
	AddLearner         = step.AddLearner
	PromoteLearner     = step.PromoteLearner
	LeaveHeld          = step.LeaveHeld
	RecordIntent       = step.RecordIntent
	GrowClaim          = step.GrowClaim
	MeasureVolume      = step.MeasureVolume
	EndMeasurement     = step.EndMeasurement
	CheckFiles         = step.CheckFiles
	DefragmentMember   = step.DefragmentMember
	NoteRevision       = step.NoteRevision
	CompactRevision    = step.CompactRevision
	DisarmAlarms       = step.DisarmAlarms
	ProbeWrites        = step.ProbeWrites
	DisarmCorrupt      = step.DisarmCorrupt
	GrowLog            = step.GrowLog
	ChangeImage        = step.ChangeImage
	RestoreImage       = step.RestoreImage
	AwaitFinish        = step.AwaitFinish
	ProveVersion       = step.ProveVersion
	BeginSoak          = step.BeginSoak
	RestartSoak        = step.RestartSoak
	FinishMember       = step.FinishMember
	CompareHashes      = step.CompareHashes
	CheckHashes        = step.CheckHashes
	GiveUp             = step.GiveUp
	ReleaseDruid       = step.ReleaseDruid
)

// Trait is a property of a step that the executor must know.
type Trait = step.Trait

// These are the values of Trait.
const (
	Disrupts     = step.Disrupts
	Rechecked    = step.Rechecked
	Records      = step.Records
	Unlisted     = step.Unlisted
	Acknowledged = step.Acknowledged
	Counted      = step.Counted
	Remembered   = step.Remembered
	Expensive    = step.Expensive
	ByMemberID   = step.ByMemberID
)
