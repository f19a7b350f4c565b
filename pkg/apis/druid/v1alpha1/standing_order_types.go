package v1alpha1

// Annotations of the standing order to replace a lost member. Both are on an Etcd or a StatefulSet.
const (
	// AnnotationReplaceAfter makes the controller replace a member that has not served for this duration, and is proven unable to return.
	// The value is a duration of at least 5m.
	AnnotationReplaceAfter = "etcdmember.github.io/replace-after"
	// AnnotationReplaceRecord is the controller's record of the last automatic replacement, in JSON. The record outlives the task. Do not
	// put this annotation into a manifest.
	AnnotationReplaceRecord = "etcdmember.github.io/replace-record"
)

// AutomaticReplacement records why the controller has created a replace task.
type AutomaticReplacement struct {
	// cause is the proof that the member cannot return.
	// +required
	Cause ReplacementCause `json:"cause,omitempty"`
	// claimUID is the UID of the member's data PVC, to which the proof applies. The field is absent if the PVC did not exist.
	// +optional
	ClaimUID UID `json:"claimUID,omitempty"`
}

// ReplacementCause is why a member cannot return: VolumeGone, VolumeEmpty, NodeGone or DataDamaged.
// +kubebuilder:validation:Enum=VolumeGone;VolumeEmpty;NodeGone;DataDamaged
type ReplacementCause string

const (
	// CauseVolumeGone means that the member's PVC or its volume no longer exists.
	CauseVolumeGone ReplacementCause = "VolumeGone"
	// CauseVolumeEmpty means that the member's volume was recreated without data.
	CauseVolumeEmpty ReplacementCause = "VolumeEmpty"
	// CauseNodeGone means that the only node that can use the member's volume was deleted, or is out of service.
	CauseNodeGone ReplacementCause = "NodeGone"
	// CauseDataDamaged means that etcd keeps exiting because the member's data is damaged.
	CauseDataDamaged ReplacementCause = "DataDamaged"
)
