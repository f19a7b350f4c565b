package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// MemberActionType is the type of an action: Hold, Archive, Verify, StepDown or Defragment.
// +kubebuilder:validation:Enum=Hold;Archive;Verify;StepDown;Defragment
type MemberActionType string

const (
	// MemberActionHold stops etcd, and keeps it from starting until the action is removed.
	MemberActionHold MemberActionType = "Hold"
	// MemberActionArchive keeps a verified copy of the member's data.
	MemberActionArchive MemberActionType = "Archive"
	// MemberActionVerify checks the database: a full check if etcd is stopped, a hash if it runs.
	MemberActionVerify MemberActionType = "Verify"
	// MemberActionStepDown moves leadership from this member to another voter. It changes nothing if the member is not the leader.
	MemberActionStepDown MemberActionType = "StepDown"
	// MemberActionDefragment defragments the member's database.
	MemberActionDefragment MemberActionType = "Defragment"
)

// MemberAction is one action for one member. The member carries out each id once, even if it restarts.
//
// +kubebuilder:validation:XValidation:rule="has(self.archive) == (self.type == 'Archive')",message="archive must be set if, and only if, type is Archive"
// +kubebuilder:validation:XValidation:rule="!has(self.stepDown) || self.type == 'StepDown'",message="stepDown may be set only if type is StepDown"
// +kubebuilder:validation:XValidation:rule="self.id != oldSelf.id || self == oldSelf",message="an action is immutable: ask for another one under a new id"
type MemberAction struct {
	// id identifies the action. It must be unique among the member's actions, for example the UID of a task and the number
	// of its step.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$`
	ID string `json:"id,omitempty"`
	// type is Hold, Archive, Verify, StepDown or Defragment. Archive and Defragment fail with reason NotSupported, and so does Hold
	// unless an agent starts the member's etcd.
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
}

// MemberArchiveMode is how an agent keeps a member's data: KeepAside or Store.
// +kubebuilder:validation:Enum=KeepAside;Store
type MemberArchiveMode string

const (
	// MemberArchiveKeepAside renames the data directory on the same volume. It is instant and makes no second copy.
	MemberArchiveKeepAside MemberArchiveMode = "KeepAside"
	// MemberArchiveStore copies the data to a store that an administrator has defined.
	MemberArchiveStore MemberArchiveMode = "Store"
)

// MemberArchive configures how one member's data is kept.
//
// +kubebuilder:validation:XValidation:rule="has(self.storeName) == (self.mode == 'Store')",message="storeName must be set if, and only if, mode is Store"
type MemberArchive struct {
	// mode is KeepAside, which renames the data directory on the same volume, or Store, which copies the data to storeName.
	// +required
	Mode MemberArchiveMode `json:"mode,omitempty"`
	// storeName is the name of a store that an administrator has defined. It is never a URL, so a user who may request an
	// archive can't choose where the data goes. Required for mode Store, and not allowed otherwise.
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
	// location is where an action of type Archive kept the data: a directory on the volume, or a path in the store.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Location string `json:"location,omitempty"`
	// hash is the result of an action of type Verify: the hash of the database up to revision, in lower-case hexadecimal.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash,omitempty"`
	// revision is the last revision in the hash or in the archive.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// compactRevision is the revision at which the hashed data was compacted, or -1 if it never was. Two hashes can be
	// compared only if their revision and compactRevision are equal.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	CompactRevision *int64 `json:"compactRevision,omitempty"`
}
