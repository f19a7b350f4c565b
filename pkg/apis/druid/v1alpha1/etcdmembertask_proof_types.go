package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// TaskBaseline is what etcd itself reported before the first step of a roll.
type TaskBaseline struct {
	// voters lists the voters in etcd's member list.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	Voters []TaskVoter `json:"voters,omitempty"`
	// revision is the highest revision that a quorum had applied.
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
	// version is the member's etcd version. The field is absent if the member did not respond.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version,omitempty"`
}

// TaskComparison is a comparison of the voters' hashes at one revision. A voter that is in neither list could not be compared.
type TaskComparison struct {
	// comparedAt is when the comparison ended.
	// +required
	ComparedAt metav1.Time `json:"comparedAt,omitempty,omitzero"`
	// revision is the revision at which the data was hashed.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// majority lists the members whose hash is shared by a majority of the voters. The field is absent if no hash has a majority.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	Majority []string `json:"majority,omitempty"`
	// differing lists the members that have any other hash.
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
	// skipped explains why the task continued without the comparison. The field is absent if the comparison ran.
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
