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
