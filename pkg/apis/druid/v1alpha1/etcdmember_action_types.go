package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// MemberActionType is the type of an action: Hold, Archive, Verify, StepDown, Defragment or RollVolume.
// +kubebuilder:validation:Enum=Hold;Archive;Verify;StepDown;Defragment;RollVolume
type MemberActionType string

const (
	// MemberActionHold stops etcd, and keeps it from starting until the action is removed.
	MemberActionHold MemberActionType = "Hold"
	// MemberActionArchive retains the member's volumes, or takes VolumeSnapshots of them. Members that request it together, with the
	// same mode, share a task.
	MemberActionArchive MemberActionType = "Archive"
	// MemberActionVerify checks the database. If etcd is stopped, the action runs a full check. If etcd is running, the action computes a
	// hash.
	MemberActionVerify MemberActionType = "Verify"
	// MemberActionStepDown moves leadership from this member to another voter. It changes nothing if the member is not the leader.
	MemberActionStepDown MemberActionType = "StepDown"
	// MemberActionDefragment defragments the member's database.
	MemberActionDefragment MemberActionType = "Defragment"
	// MemberActionRollVolume changes the class or size of the member's volumes. Members that request it together, with the same id and
	// settings, are changed one at a time, and the leader is last.
	MemberActionRollVolume MemberActionType = "RollVolume"
)

// MemberAction is one action for one member. The member carries out each id once, even if it restarts.
//
// +kubebuilder:validation:XValidation:rule="has(self.archive) == (self.type == 'Archive')",message="archive must be set if, and only if, type is Archive"
// +kubebuilder:validation:XValidation:rule="!has(self.stepDown) || self.type == 'StepDown'",message="stepDown may be set only if type is StepDown"
// +kubebuilder:validation:XValidation:rule="has(self.rollVolume) == (self.type == 'RollVolume')",message="rollVolume must be set if, and only if, type is RollVolume"
// +kubebuilder:validation:XValidation:rule="self.id != oldSelf.id || self == oldSelf",message="an action is immutable: use a new id to request another action"
type MemberAction struct {
	// id identifies the action. It must be unique among the member's actions, for example the UID of a task and the number
	// of its step.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$`
	ID string `json:"id,omitempty"`
	// type is Hold, Archive, Verify, StepDown, Defragment or RollVolume. The controller runs an EtcdMemberTask for Archive, Defragment
	// and RollVolume, so these types also require the verb archive, defragment or rollVolumes on etcdmembertasks. Hold fails with
	// reason NotSupported unless an agent starts the member's etcd.
	// +required
	Type MemberActionType `json:"type,omitempty"`
	// notAfter is the latest time at which the action may start. An action that has not started by then is Failed with
	// reason Expired.
	// +optional
	NotAfter *metav1.Time `json:"notAfter,omitempty"`
	// archive configures an action of type Archive. Required for that type, and not allowed for others.
	// +optional
	Archive *MemberArchive `json:"archive,omitempty"`
	// stepDown configures an action of type StepDown. Not allowed for other types.
	// +optional
	StepDown *MemberStepDown `json:"stepDown,omitempty"`
	// rollVolume configures an action of type RollVolume, in the same way as spec.config.rollVolumes of an EtcdMemberTask. Required for
	// that type, and not allowed for others.
	// +optional
	RollVolume *RollVolumes `json:"rollVolume,omitempty"`
}

// MemberArchiveMode is how a member's data is kept: RetainVolume or VolumeSnapshot. KeepAside and Store are deprecated.
// +kubebuilder:validation:Enum=RetainVolume;VolumeSnapshot;KeepAside;Store
type MemberArchiveMode string

const (
	// MemberArchiveRetainVolume makes the member's volumes outlive their PVCs. The data keeps changing while the member runs.
	MemberArchiveRetainVolume MemberArchiveMode = "RetainVolume"
	// MemberArchiveVolumeSnapshot takes a CSI VolumeSnapshot of each of the member's PVCs.
	MemberArchiveVolumeSnapshot MemberArchiveMode = "VolumeSnapshot"
	// MemberArchiveKeepAside fails with reason NotSupported.
	//
	// Deprecated: Use MemberArchiveRetainVolume or MemberArchiveVolumeSnapshot.
	MemberArchiveKeepAside MemberArchiveMode = "KeepAside"
	// MemberArchiveStore fails with reason NotSupported.
	//
	// Deprecated: Use MemberArchiveRetainVolume or MemberArchiveVolumeSnapshot.
	MemberArchiveStore MemberArchiveMode = "Store"
)

// MemberArchive configures how one member's data is kept.
//
// +kubebuilder:validation:XValidation:rule="has(self.storeName) == (self.mode == 'Store')",message="storeName must be set if, and only if, mode is Store"
type MemberArchive struct {
	// mode is RetainVolume, which makes the member's volumes outlive their PVCs, or VolumeSnapshot, which takes a snapshot of
	// each PVC with the default VolumeSnapshotClass. KeepAside and Store are deprecated, and fail with reason NotSupported.
	// +required
	Mode MemberArchiveMode `json:"mode,omitempty"`
	// storeName is required for the deprecated mode Store, and not allowed otherwise. The value is not used.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	StoreName string `json:"storeName,omitempty"`
}

// MemberStepDown configures which member becomes the leader.
type MemberStepDown struct {
	// to is the name of the new leader. Default: the most caught-up other voter.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	To string `json:"to,omitempty"`
}

// MemberActionStatus is the progress and the result of an action.
// +structType=atomic
type MemberActionStatus struct {
	// id is the id of the action in spec.action that this status belongs to.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	ID string `json:"id,omitempty"`
	// type is the type of that action.
	// +required
	Type MemberActionType `json:"type,omitempty"`
	// state is InProgress, Succeeded or Failed.
	// +required
	State Outcome `json:"state,omitempty"`
	// reason is the reason for the state, in CamelCase.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`
	// message describes the state in a sentence.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// startedAt is when the member started the action.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// finishedAt is when the action succeeded or failed.
	// +optional
	FinishedAt *metav1.Time `json:"finishedAt,omitempty"`
	// task is the name of the EtcdMemberTask that carries out an action of type Archive, Defragment or RollVolume. The task does not
	// exist yet while reason is Queued.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Task string `json:"task,omitempty"`
	// progress is the state of that task while the task is unfinished.
	// +optional
	Progress *MemberActionProgress `json:"progress,omitempty"`
	// location is where an action of type Archive or RollVolume kept the data: the name of the PersistentVolume or the VolumeSnapshot.
	// If the member has several PVCs, the names are separated by commas.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Location string `json:"location,omitempty"`
	// hash is the result of an action of type Verify: the hash of the database up to revision, in lower-case hexadecimal.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash,omitempty"`
	// revision is the last revision in the hash.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// compactRevision is the revision at which the hashed data was compacted, or -1 if it never was. Two hashes can be
	// compared only if their revision and compactRevision are equal.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	CompactRevision *int64 `json:"compactRevision,omitempty"`
}

// MemberActionPolicy records that the admission policy checks who requests the actions that run a task.
// +structType=atomic
type MemberActionPolicy struct {
	// confirmedAt is when the controller first confirmed that the policy is enforced.
	// +required
	ConfirmedAt metav1.Time `json:"confirmedAt,omitempty,omitzero"`
	// additionalTypes lists the types, besides Archive and Defragment, that the policy is confirmed to check. An older policy admits
	// other types without the task's verb.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	AdditionalTypes *[]MemberActionType `json:"additionalTypes,omitempty"` // The pointer keeps code compiling that compares this struct with ==.
	// uncheckedAction is the id of the action that was already stored when the policy was confirmed for its type. The permissions of
	// its author may not have been checked, so the controller runs no task for that action.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	UncheckedAction string `json:"uncheckedAction,omitempty"`
}

// FinishedRoll is the result of an action of type RollVolume. It outlasts status.action and the task.
type FinishedRoll struct {
	// id is the id of the action.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	ID string `json:"id,omitempty"`
	// settingsHash identifies the settings in rollVolume.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	SettingsHash string `json:"settingsHash,omitempty"`
	// state is Succeeded or Failed.
	// +required
	State Outcome `json:"state,omitempty"`
	// reason is the reason for the state, in CamelCase.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`
	// location is where the action kept the old data.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Location string `json:"location,omitempty"`
	// finishedAt is when the action ended.
	// +required
	FinishedAt metav1.Time `json:"finishedAt,omitempty,omitzero"`
}

const (
	// AnnotationAction, on an EtcdMemberTask, is the ID of the action that the task carries out. If the actions of the task's members have
	// different IDs, the value lists the IDs in the order of spec.members, separated by commas. Such a task may retain the volumes of a
	// running member.
	AnnotationAction = "etcdmember.github.io/action"
	// AnnotationActionGenerations, on an EtcdMemberTask, lists the generations of the EtcdMembers that have requested the action, as
	// NAME=GENERATION separated by commas. It tells a request from a later request with the same ID.
	AnnotationActionGenerations = "etcdmember.github.io/action-generations"
	// AnnotationActionPolicyProbe is never stored. Policy etcdmember-members denies a dry run that sets this annotation on an EtcdMember,
	// which tells the controller that the policy checks the verbs for Archive and Defragment.
	AnnotationActionPolicyProbe = "etcdmember.github.io/action-policy-probe"
	// AnnotationActionTypeProbe is like AnnotationActionPolicyProbe, but the value is a type of action. The policy denies the dry run only
	// if it checks the verb for that type.
	AnnotationActionTypeProbe = "etcdmember.github.io/action-type-probe"
)
