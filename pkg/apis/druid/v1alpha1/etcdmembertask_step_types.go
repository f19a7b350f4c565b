package v1alpha1

// TaskStep is one step of a task. Each step is recorded before being carried out.
type TaskStep struct {
	// number is the step's number. The first step of a task has number 1.
	// +required
	// +kubebuilder:validation:Minimum=1
	Number int32 `json:"number,omitempty"`
	// name is the type of the step, in CamelCase.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Name string `json:"name,omitempty"`
	// member is the member that the step changes. It is absent if the step changes the cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Member string `json:"member,omitempty"`
	// object is the UID of the object that the step changes, or the name of the new leader.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Object string `json:"object,omitempty"`
	// recordedAt is when the step was recorded.
	// +required
	RecordedAt MicroTime `json:"recordedAt,omitzero"`
	// doneAt is when the effect of the step was observed. If it is absent, the step may or may not have been carried out.
	// +optional
	DoneAt *MicroTime `json:"doneAt,omitempty"`
	// message describes the step in a sentence.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Message string `json:"message,omitempty"`
	// remark is the part of the message that says how the step deviates from the plan, or which check was skipped.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Remark string `json:"remark,omitempty"`
}
