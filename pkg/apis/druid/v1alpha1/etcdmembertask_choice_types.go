package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// RestoreChoice is a copy of data that a restore can use as its source.
type RestoreChoice struct {
	// source describes the data, such as "the data of main-2".
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Source string `json:"source,omitempty"`
	// state is Sound (intact), Corrupt (damaged), InUse (the member is running) or Unknown (the data was not read).
	// +required
	State RestoreDataState `json:"state,omitempty"`
	// revision is a lower bound for the revision of the data. The field is absent if the revision is unknown.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// createdAt is since when the volume exists.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// writtenAt is when the data was last written.
	// +optional
	WrittenAt *metav1.Time `json:"writtenAt,omitempty"`
	// givenUpAt is when an earlier restore has left out the data with the user's consent.
	// +optional
	GivenUpAt *metav1.Time `json:"givenUpAt,omitempty"`
	// requested is true for the source of this task.
	// +optional
	Requested *bool `json:"requested,omitempty"`
	// recommended is true if the data is proven to contain all other copies.
	// +optional
	Recommended *bool `json:"recommended,omitempty"`
	// allowDataLoss is true if a restore of this data needs allowDataLoss.
	// +optional
	AllowDataLoss *bool `json:"allowDataLoss,omitempty"`
	// leavesOut says which data a restore from this source lacks, or may lack.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	LeavesOut string `json:"leavesOut,omitempty"`
	// command is the command that restores the data.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Command string `json:"command,omitempty"`
}

// RestoreLine is one labelled line of a restore's summary.
type RestoreLine struct {
	// label is the subject of the line, such as Downtime or Warning.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=32
	Label string `json:"label,omitempty"`
	// text is the content of the line.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Text string `json:"text,omitempty"`
}

// RestoreConsent lists the copies of data that a confirmation covers. A copy is named pv/NAME, pvc/NAME, volumesnapshot/NAME, cronjob/NAME or
// backup. The name unlisted stands for the archives that the task could not list.
type RestoreConsent struct {
	// source is the copy that is restored. The field is absent for a snapshot that is none of these copies.
	// +optional
	// +kubebuilder:validation:MaxLength=280
	Source string `json:"source,omitempty"`

	// givenUp lists the copies that the restored cluster may lack. The list is empty without allowDataLoss.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=280
	GivenUp []string `json:"givenUp,omitempty"`

	// proven lists the archives that the source is proven to contain. An archive cannot change, so the task does not compare these again.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MaxLength=280
	Proven []string `json:"proven,omitempty"`
}

// RestoreEnds is a question about the places at which other copies of data end, and the answer.
type RestoreEnds struct {
	// indexes lists the log entries that the task has asked about.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=12
	Indexes []int64 `json:"indexes,omitempty"`

	// revisions lists the revisions that the task has asked about.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=12
	Revisions []int64 `json:"revisions,omitempty"`

	// pending is true until the task has read the data again.
	// +optional
	Pending *bool `json:"pending,omitempty"`

	// entries lists the checksums of the requests at these indexes, as INDEX:TERM:CHECKSUM with spaces between them.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Entries string `json:"entries,omitempty"`

	// checkpoints lists the checksums of the keys at these revisions, as REVISION:HASH with spaces between them.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Checkpoints string `json:"checkpoints,omitempty"`
}
