package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// EtcdMemberTask is one operation on one cluster. A cluster has at most one unfinished task: a second one is Rejected.
//
//	Pending ──▶ Running ◀──▶ Waiting ──▶ Succeeded | Failed | Aborted
//	   │          ▲ └─▶ Paused ─┘
//	   └────────▶ Rejected
//
// The spec is immutable except for spec.desired, spec.finish and spec.force. A task that misses its progress deadline gets condition Stalled and does
// not end, because an end would allow another task on a half-changed cluster.
//
// +genclient
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=kubectl-etcdmember"
// +kubebuilder:metadata:annotations="etcdmember.github.io/schema-version=12"
// +kubebuilder:resource:path=etcdmembertasks,singular=etcdmembertask,shortName=edmt,scope=Namespaced
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.spec.clusterRef.name`
// +kubebuilder:printcolumn:name="Desired",type=string,JSONPath=`.spec.desired`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Step",type=string,JSONPath=`.status.step`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.reason`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.message`,priority=1
// +kubebuilder:printcolumn:name="Started",type=date,JSONPath=`.status.startedAt`,priority=1
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.status) || !has(oldSelf.status.phase) || !(oldSelf.status.phase in ['Succeeded', 'Failed', 'Aborted', 'Rejected']) || (has(self.status) && has(self.status.phase) && self.status.phase == oldSelf.status.phase)",message="status.phase of a finished task is immutable"
type EtcdMemberTask struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the requested operation. It is immutable except for spec.desired, spec.finish and spec.force.
	// +required
	Spec EtcdMemberTaskSpec `json:"spec,omitzero"`
	// status is the progress of the operation. Only the executor that holds the cluster's task Lease writes it.
	// +optional
	Status EtcdMemberTaskStatus `json:"status,omitzero"`
}

// EtcdMemberTaskList is a list of EtcdMemberTasks.
//
// +kubebuilder:object:root=true
type EtcdMemberTaskList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []EtcdMemberTask `json:"items"`
}

// EtcdMemberTaskSpec is the requested operation.
//
// +kubebuilder:validation:XValidation:rule="!has(self.config.replace) || size(self.members) == 1",message="a replace task must list exactly one member"
// +kubebuilder:validation:XValidation:rule="!has(self.force) || !self.force || has(self.desired) && self.desired == 'Aborted'",message="force may be set only if desired is Aborted"
// +kubebuilder:validation:XValidation:rule="self.clusterRef == oldSelf.clusterRef && self.members == oldSelf.members && self.config == oldSelf.config && has(self.notAfter) == has(oldSelf.notAfter) && (!has(self.notAfter) || self.notAfter == oldSelf.notAfter) && has(self.progressDeadline) == has(oldSelf.progressDeadline) && (!has(self.progressDeadline) || self.progressDeadline == oldSelf.progressDeadline) && has(self.ttlAfterFinished) == has(oldSelf.ttlAfterFinished) && (!has(self.ttlAfterFinished) || self.ttlAfterFinished == oldSelf.ttlAfterFinished) && has(self.allowDowntime) == has(oldSelf.allowDowntime) && (!has(self.allowDowntime) || self.allowDowntime == oldSelf.allowDowntime) && has(self.compareFirst) == has(oldSelf.compareFirst) && (!has(self.compareFirst) || self.compareFirst == oldSelf.compareFirst)",message="spec is immutable except for desired, finish and force: create another task"
type EtcdMemberTaskSpec struct {
	// clusterRef names the cluster, in the task's namespace.
	// +required
	ClusterRef ClusterReference `json:"clusterRef,omitzero"`
	// members lists the members that the task works on, with the UIDs that they had when the task was created. If an
	// EtcdMember has another UID now, the task is Rejected, so a task from a restored backup is not repeated.
	// +required
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=15
	Members []TaskMember `json:"members,omitempty"`
	// notAfter is the latest time at which the task may start. A task that has not started by then is Rejected.
	// +optional
	NotAfter *metav1.Time `json:"notAfter,omitempty"`
	// config is the operation. Exactly one field must be set, and that field determines the task's type.
	// +required
	Config TaskConfig `json:"config,omitzero"`
	// desired is Run, Paused or Aborted. A task pauses or aborts before it disrupts a member, or after that member is a
	// healthy voter again, never in between. Aborted can't be changed back.
	// +optional
	// +kubebuilder:default=Run
	// +kubebuilder:validation:XValidation:rule="oldSelf != 'Aborted' || self == 'Aborted'",message="an aborted task can't be resumed: create another one"
	Desired TaskDesired `json:"desired,omitempty"`
	// progressDeadline is how long the task may go without progress before it gets condition Stalled. At least 10s.
	// +optional
	// +kubebuilder:default="30m"
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('10s')",message="progressDeadline must be at least 10s"
	ProgressDeadline *metav1.Duration `json:"progressDeadline,omitempty"`
	// ttlAfterFinished is how long the task is kept after it has finished. The default is one week.
	// +optional
	// +kubebuilder:default="168h"
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s')",message="ttlAfterFinished must not be negative"
	TTLAfterFinished *metav1.Duration `json:"ttlAfterFinished,omitempty"`
	// allowDowntime permits steps that make the cluster unavailable for a while, such as any roll of a single-member
	// cluster. A restore from a file, a PVC or an archive may then stop a cluster that serves. Such a restore also needs allowDataLoss, and
	// expires 5 minutes after asking for finish. If finish is set before the task asks, that time starts with the task's creation.
	// +optional
	AllowDowntime *bool `json:"allowDowntime,omitempty"`

	// compareFirst compares the members' data before the first member is stopped, and before each member gives up its data. By default,
	// a task omits most of these comparisons if the database is larger than 128 MiB. A restore ignores this field.
	// +optional
	CompareFirst *bool `json:"compareFirst,omitempty"`
	// finish permits steps that cannot be undone. An upgrade to the next minor version may then change the last member, after which the old
	// image no longer works. A restore may then stop the members and restore the data that status.restore describes. Until finish is true,
	// the task waits before these steps. You can set this field while the task runs.
	// +optional
	Finish *bool `json:"finish,omitempty"`
	// force ends an aborted task without waiting for the members. The task cleans up as much as possible, and lists the rest in
	// status.left. A held member is allowed to start only on the volume that has its valid data. You can set this field while the task
	// runs.
	// +optional
	Force *bool `json:"force,omitempty"`
}

// TaskDesired is the state that a user requests for an existing task: Run, Paused or Aborted.
// +kubebuilder:validation:Enum=Run;Paused;Aborted
type TaskDesired string

const (
	DesiredRun     TaskDesired = "Run"
	DesiredPaused  TaskDesired = "Paused"
	DesiredAborted TaskDesired = "Aborted"
)

// TaskMember identifies a member as it was when the task was created.
type TaskMember struct {
	// name is the EtcdMember's name.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name,omitempty"`
	// uid is the EtcdMember's UID. If a member of a hibernated cluster has no EtcdMember, uid is the UID of the member's data PVC.
	// +required
	UID UID `json:"uid,omitempty"`
	// notAfter is the latest time at which a task that changes one member at a time may begin with this member. If the member's turn comes
	// later, the task fails with reason Expired, and leaves the remaining members unchanged.
	// +optional
	NotAfter *metav1.Time `json:"notAfter,omitempty"`
}

// AnnotationAfterwards, on a task, says what the user has to do when the task has succeeded, such as changing the cluster's manifest.
// The plugin prints the text with the result.
const AnnotationAfterwards = "etcdmember.github.io/afterwards"

// AnnotationPlan, on a restore, says that the task will not be confirmed. The task then copies no data in advance, and completes its trials
// before it asks for the confirmation.
const AnnotationPlan = "etcdmember.github.io/plan"

// AnnotationAttendedAt, on a restore, is the time in RFC 3339 at which the command that has created the task was last running. The command
// renews the time until the restore is confirmed.
const AnnotationAttendedAt = "etcdmember.github.io/attended-at"

// AnnotationSnapshotLocation, on a task that restores an uploaded snapshot, says where the user has that snapshot. Only printed commands use the value.
const AnnotationSnapshotLocation = "etcdmember.github.io/snapshot-location"

// AnnotationSnapshotChoice, on a task that restores an uploaded snapshot, is a RestoreSnapshot in JSON. The task copies the value to its status.
const AnnotationSnapshotChoice = "etcdmember.github.io/snapshot-choice"

// AnnotationSnapshotBefore, on a restore, has the values of --from and --before as the user has typed them. An age gives another time in each
// run, so a repeated command recognizes its task by this annotation.
const AnnotationSnapshotBefore = "etcdmember.github.io/snapshot-before"

// AnnotationSnapshotDigest, on a task that restores an uploaded snapshot, is the SHA-256 digest of that file in hexadecimal. A repeated command
// follows the task only if its own file has this digest.
const AnnotationSnapshotDigest = "etcdmember.github.io/snapshot-digest"

// ConditionArchived is False from the time at which a restore has begun to wait for Archive actions, and True once these actions have ended. The
// condition is absent if the restore has not waited.
const ConditionArchived = "Archived"
