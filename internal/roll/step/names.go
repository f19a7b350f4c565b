package step

// Name is the name of a step.
type Name string

const (
	// SuspendDruid suspends etcd-druid's reconciliation of the cluster.
	SuspendDruid Name = "SuspendDruid"
	// UnprotectDruid only turns off etcd-druid's protection of the cluster's objects.
	UnprotectDruid Name = "UnprotectDruid"
	// YieldTemplate gives the claim template the size of the Etcd instead of the requested size. The PVCs keep the requested size.
	YieldTemplate Name = "YieldTemplate"
	// CreateBudget creates a PodDisruptionBudget that the task owns, if no other one selects the pods. DeleteBudget deletes it.
	CreateBudget Name = "CreateBudget"
	DeleteBudget Name = "DeleteBudget"
	// ProveStorage creates a test PVC and a pod that mounts the PVC in each zone. RemoveProof deletes them.
	ProveStorage Name = "ProveStorage"
	RemoveProof  Name = "RemoveProof"
	// SetCapacity sets spec.storageCapacity of an Etcd.
	SetCapacity Name = "SetCapacity"
	// KeepManifest saves the StatefulSet's manifest and records its UID.
	KeepManifest Name = "KeepManifest"
	// OrphanSet deletes the StatefulSet without its pods, once in a task. CreateSet recreates it as requested, with OnDelete.
	OrphanSet Name = "OrphanSet"
	CreateSet Name = "CreateSet"
	// HoldStrategy sets the update strategy to OnDelete, after the manifest was saved. RestoreStrategy restores the original one.
	HoldStrategy    Name = "HoldStrategy"
	RestoreStrategy Name = "RestoreStrategy"
	// BeginMember records a member's identity before it is changed.
	BeginMember Name = "BeginMember"
	// SkipMember records that a member needs no change. For a member that cannot be archived, the argument is the reason.
	SkipMember Name = "SkipMember"
	// PostponeMember undoes BeginMember of an unchanged member, because it became the leader.
	PostponeMember Name = "PostponeMember"
	// RetainVolume sets the member's volumes to Retain.
	RetainVolume Name = "RetainVolume"
	// TransferLeader transfers leadership to Step.To.
	TransferLeader Name = "TransferLeader"
	// DeleteClaim deletes the PVC Step.Claim, if a dry run of the pod's eviction passes. This is the member's point of no return.
	DeleteClaim Name = "DeleteClaim"
	// EvictPod evicts the pod Step.UID. DeletePod deletes a pod that is not ready.
	EvictPod  Name = "EvictPod"
	DeletePod Name = "DeletePod"
	// DeleteOnlyPod deletes the ready pod of a single member whose PodDisruptionBudget never allows an eviction.
	DeleteOnlyPod Name = "DeleteOnlyPod"
	// CreatePod creates the missing pod of a member from the StatefulSet Step.UID, whose controller waits for another pod.
	CreatePod Name = "CreatePod"
	// ForceDeletePod deletes a pod whose node is out of service, without waiting for its kubelet.
	ForceDeletePod Name = "ForceDeletePod"
	// KeepVolume retains the volume of the PVC Step.Claim, and leaves the PVC in place. SnapshotClaim takes a VolumeSnapshot of the PVC.
	KeepVolume    Name = "KeepVolume"
	SnapshotClaim Name = "SnapshotClaim"
	// StartCopy creates a member's new volumes, and the pod that copies to them. RetainCopy sets old and new volumes to Retain.
	StartCopy  Name = "StartCopy"
	RetainCopy Name = "RetainCopy"
	// PrepareCopies starts the copies of the members that wait for their turn. DiscardEarlyCopies deletes the pods and volumes of such copies.
	PrepareCopies      Name = "PrepareCopies"
	DiscardEarlyCopies Name = "DiscardEarlyCopies"
	// HoldMember keeps the member down once its pod Step.UID has stopped. Without a UID it creates a placeholder for the pod.
	HoldMember Name = "HoldMember"
	// CompleteCopy requests the last pass for a stopped member. SwitchVolumes binds the member's PVCs to the new volumes, and RevertVolumes binds them
	// to the old volumes.
	CompleteCopy  Name = "CompleteCopy"
	SwitchVolumes Name = "SwitchVolumes"
	RevertVolumes Name = "RevertVolumes"
	// StartOnCopy releases a held member onto the new volumes, which is the point of no return of a copy. ReleaseMember releases the member onto the
	// old volumes.
	StartOnCopy   Name = "StartOnCopy"
	ReleaseMember Name = "ReleaseMember"
	// ResetReclaimPolicy gives the volume of the PVC Step.Claim the policy Step.Argument.
	ResetReclaimPolicy Name = "ResetReclaimPolicy"
	// AbandonCopy records why a copy is given up. DiscardCopy deletes its pod and the unused volumes.
	AbandonCopy Name = "AbandonCopy"
	DiscardCopy Name = "DiscardCopy"
	// LocateData creates a pod that looks up etcd's directories on the volumes of the member Step.Argument. RecordLayout records its result.
	LocateData   Name = "LocateData"
	RecordLayout Name = "RecordLayout"
	// ProvisionVolumes begins the step PrepareVolumes while the directories are still being looked up.
	ProvisionVolumes Name = "ProvisionVolumes"
	// PrepareVolumes creates a member's empty volumes, and a pod that writes the learner's ID Step.UID to them. Without an ID it tests them.
	PrepareVolumes Name = "PrepareVolumes"
	// DenyEvictions has an admission policy protect the other members' pods until the member votes.
	DenyEvictions Name = "DenyEvictions"
	// RemoveMember removes the entry Step.UID from the member list, which is the point of no return. AddLearner adds the member again, and
	// PromoteLearner makes it a voter if it has caught up.
	RemoveMember   Name = "RemoveMember"
	AddLearner     Name = "AddLearner"
	PromoteLearner Name = "PromoteLearner"
	// LeaveHeld records that an aborted task ends without releasing the member.
	LeaveHeld Name = "LeaveHeld"
	// RecordIntent notes on the workload how the PVCs differ from their templates.
	RecordIntent Name = "RecordIntent"
	// GrowClaim requests the new size for the PVC Step.Claim.
	GrowClaim Name = "GrowClaim"
	// MeasureVolume creates a pod that measures the free space on the member's volume. EndMeasurement deletes that pod, and has the result in
	// Step.Argument.
	MeasureVolume  Name = "MeasureVolume"
	EndMeasurement Name = "EndMeasurement"
	// CheckFiles creates the same pod to look for deleted files. The check is skipped if the API server denies the pod.
	CheckFiles Name = "CheckFiles"
	// DefragmentMember defragments the member's database.
	DefragmentMember Name = "DefragmentMember"
	// NoteRevision records the current revision, and CompactRevision compacts all members to it. Step.Argument is the revision.
	NoteRevision    Name = "NoteRevision"
	CompactRevision Name = "CompactRevision"
	// DisarmAlarms disarms NOSPACE of each member. ProbeWrites writes and deletes a test key through each voter.
	DisarmAlarms Name = "DisarmAlarms"
	ProbeWrites  Name = "ProbeWrites"
	// DisarmCorrupt disarms the alarm CORRUPT for the old ID of a replaced member.
	DisarmCorrupt Name = "DisarmCorrupt"
	// GrowLog adds Step.Argument entries to the log, so that each member writes a snapshot to disk.
	GrowLog Name = "GrowLog"
	// ChangeImage sets the new image and flags in the StatefulSet's pod template, and RestoreImage the old ones.
	ChangeImage  Name = "ChangeImage"
	RestoreImage Name = "RestoreImage"
	// AwaitFinish is where an upgrade waits for a person. Only plans have it.
	AwaitFinish Name = "AwaitFinish"
	// ProveVersion checks that all members agree on the version Step.Argument.
	ProveVersion Name = "ProveVersion"
	// BeginSoak records that the member is a healthy voter again. RestartSoak records that the member has become unhealthy.
	BeginSoak   Name = "BeginSoak"
	RestartSoak Name = "RestartSoak"
	// FinishMember records a member's new identity.
	FinishMember Name = "FinishMember"
	// CompareHashes compares the hashes of the members' data at one revision. With the argument v1alpha1.ComparisonBeforeChange, the step
	// precedes the first stop, or precedes Step.Member giving up its data. Without an argument, the step verifies the result of the task.
	CompareHashes Name = "CompareHashes"
	// CheckHashes is the name under which earlier releases have recorded a comparison before a change. No task takes this step any more.
	CheckHashes Name = "CheckHashes"
	// GiveUp records why the task can't work. Step.Argument is the reason.
	GiveUp Name = "GiveUp"
	// ReleaseDruid resumes what SuspendDruid suspended.
	ReleaseDruid Name = "ReleaseDruid"
)
