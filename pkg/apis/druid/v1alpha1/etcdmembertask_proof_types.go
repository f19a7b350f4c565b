package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// TaskBaseline is what etcd itself reported before the first step of a roll.
type TaskBaseline struct {
	// voters are those of etcd's member list.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	Voters []TaskVoter `json:"voters,omitempty"`
	// revision is the highest one that a quorum had applied.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
}

// TaskVoter is a voter before a roll.
type TaskVoter struct {
	// name is the member's name.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name,omitempty"`
	// version is that of its etcd. It is absent if the member did not answer.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version,omitempty"`
}

// TaskComparison is a comparison of the voters' hashes at one revision. A voter that is in neither list could not be compared.
type TaskComparison struct {
	// comparedAt is when it ended.
	// +required
	ComparedAt metav1.Time `json:"comparedAt,omitempty,omitzero"`
	// revision is the one that was hashed.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// majority are the members with the hash that a majority of the voters has. It is absent if no hash has a majority.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	Majority []string `json:"majority,omitempty"`
	// differing are the members with another hash.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	Differing []string `json:"differing,omitempty"`
}

// ComparisonBeforeChange is the object of a step CompareHashes that precedes a change. The comparison at the end of a task has no object.
const ComparisonBeforeChange = "before-change"

// TaskDataCheck says what a comparison of the members' data has covered.
// +kubebuilder:validation:MinProperties=1
type TaskDataCheck struct {
	// members are the members whose data was compared.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	Members []string `json:"members,omitempty"`
	// revision is the last revision that was compared.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// comparedAt is when the comparison ended.
	// +optional
	ComparedAt *metav1.Time `json:"comparedAt,omitempty"`
	// results has the result for each member. The controller publishes it in status.lastComparison of the EtcdMember.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=15
	Results []TaskComparedMember `json:"results,omitempty"`
	// skipped says why the task has continued without the comparison. It is absent if the comparison has run.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Skipped string `json:"skipped,omitempty"`
}

// TaskComparedMember is the result of a comparison for one member.
type TaskComparedMember struct {
	// name is the member's name.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name,omitempty"`
	// id is the ID that the member had.
	// +optional
	ID EtcdID `json:"id,omitempty"`
	// result is Equal, Differs or Disputed, as in status.lastComparison of an EtcdMember.
	// +required
	Result ComparisonResult `json:"result,omitempty"`
}
