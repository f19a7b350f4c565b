package v1alpha1

// A message is for people, and can be reworded at any time. These types have what a program must know to display one.

// TaskOutline divides a task's message by the purpose of its parts.
type TaskOutline struct {
	// summary says what has happened. It omits what other fields of the status show.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Summary string `json:"summary,omitempty"`
	// notes are further statements that need no action.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Notes string `json:"notes,omitempty"`
	// instructions say what the user still has to do, each with its reason.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=2048
	Instructions []string `json:"instructions,omitempty"`
}

// MemberActionProgress is the state of the unfinished task that carries out an action.
type MemberActionProgress struct {
	// phase is the phase of the task. It is absent while the task changes another member.
	// +optional
	Phase TaskPhase `json:"phase,omitempty"`
	// reason is the reason for the task's phase.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`
	// message is the task's message.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// turn is set while the task changes another member. It is Pending before this member's turn, and Done afterwards.
	// +optional
	Turn TaskMemberPhase `json:"turn,omitempty"`
}
