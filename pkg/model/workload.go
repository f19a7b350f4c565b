package model

import "time"

// Workload has the facts about the workload that only tasks need.
type Workload struct {
	// ClaimTemplates are the templates of the claims that the etcd container uses, that of its data first.
	ClaimTemplates []ClaimTemplate
	// ReadinessProbe says that the etcd container has one.
	ReadinessProbe bool
	// LearnersReady says that the probe also succeeds for learners.
	LearnersReady bool
	// LivenessPatience is how long etcd may not answer its liveness probe until the kubelet restarts it. 0: no probe depends on etcd's
	// answer.
	LivenessPatience time.Duration
	// Keeper is what adds a member again that has lost its data. Empty: nothing does.
	Keeper Keeper
	// SizePinned says that the Etcd would not keep the requested size, because an admission webhook overwrites it.
	SizePinned bool
	// Budgets are the PodDisruptionBudgets that select the pods.
	Budgets Fact[[]Budget]
	// Classes are the requested StorageClasses by name. Known without an entry: the class does not exist.
	Classes Fact[map[string]StorageClass]
	// ClaimUsers are other pods that use a member's claim, by claim.
	ClaimUsers map[string]string
	// Hooks are the preStop hooks of the members' pods that are not harmless, and Measurements the pods that measure their volumes, by member.
	Hooks        map[string]StopHooks
	Measurements map[string]Measurement
	// Restarts are by the name of the member's pod.
	Restarts map[string]Restart
	Owner    Owner
	// Manifest is the copy of the StatefulSet that the task keeps. Nil: none.
	Manifest *Manifest
	// Proof is the state of the claims and pods that test the storage.
	Proof Proof
	// Suspended are druid's annotations on the Etcd that this task has set.
	Suspended []string
	// Nodes are those of the members to replace, by name. Known without an entry: the node does not exist.
	Nodes Fact[map[string]Node]
	// Copy is the state of the member whose volumes are being copied. Nil: there is none.
	Copy *Copy
	// Locators are the pods that look up where members have their files, by the pod whose volumes they read.
	Locators map[string]Locator
	// Unmountable are the nodes of members that can't mount volumes of the requested class, by member.
	Unmountable map[string]string
	// Undone says, by claim, what would be lost if the StatefulSet created it again, apart from size and classes.
	Undone map[string]string
	// SharedStorage names the old and the new volume of the member in progress, if they are the same storage.
	SharedStorage string
	// NoAttributesClasses says that the task requests a VolumeAttributesClass, and this Kubernetes has none.
	NoAttributesClasses bool
	// Snapshots are the VolumeSnapshots that the task has taken, by claim. Unknown: this Kubernetes has none, or they can't be listed.
	Snapshots Fact[map[string]VolumeSnapshot]
	// Template is the pod template, for an upgrade. Nil: unknown.
	Template *Template
}

// TemplateState says whose image and flags of etcd a pod template has.
type TemplateState string

const (
	// TemplateOld: those from before the upgrade.
	TemplateOld TemplateState = "Old"
	// TemplateNew: the requested ones.
	TemplateNew TemplateState = "New"
	// TemplateOther: neither.
	TemplateOther TemplateState = "Other"
)

// Template is a StatefulSet's pod template, compared with an upgrade.
type Template struct {
	State TemplateState
	// Saved says that the task has saved the template from before. Foreign says that something else in it was changed since.
	Saved, Foreign bool
	// Problem says why image and flags can't be changed as requested. Empty: they can.
	Problem string
	// Flags are the names of etcd's flags after the upgrade, without dashes. Elsewhere is where it may have more: a file, or a
	// source of variables.
	Flags     []string
	Elsewhere string
	// SnapshotCount is the value of that flag now. Empty: the default, or unknown.
	SnapshotCount string
	// Settings are those of Flags whose values a version of etcd may reject, as NAME=VALUE.
	Settings []string
	// Repository is that of the present image, if the upgrade must stay within it and would not. Empty: the image is permitted.
	Repository string
}

// Keeper is what adds a member again after it has lost its data, so that it rejoins. The word means nothing else: an agent that only observes is none.
type Keeper string

const (
	// KeeperAgent is our agent, which runs etcd as its child.
	KeeperAgent Keeper = "Agent"
	// KeeperBackupSidecar is druid's backup sidecar.
	KeeperBackupSidecar Keeper = "BackupSidecar"
)

// ClaimTemplate is a claim template of a StatefulSet.
type ClaimTemplate struct {
	Name, StorageClass, AttributesClass string
	// Size is in bytes.
	Size int64
}

// Budget is a PodDisruptionBudget.
type Budget struct {
	Name string
	// Spare is how many pods it lets be evicted at once if all are ready, Allowed how many now.
	Spare, Allowed int
	// Other is a running pod that it selects, too, and that will finish, such as a Job's. Empty: there is none.
	Other string
	// Task is the UID of the EtcdMemberTask that supplies it. Empty: none does.
	Task string
}

// StopHooks describes the preStop hooks of a member's pod that are not harmless.
type StopHooks struct {
	// Removing is one that removes the member from its cluster. Unknown is one that may do that or delete data. Empty: there is none.
	Removing, Unknown string
	// Set names the StatefulSet on which the hooks can be declared harmless. Empty: they can't. Namespace is the pod's, if it has such a hook.
	Set, Namespace string
}

// StorageClass is a StorageClass.
type StorageClass struct {
	Name, Provisioner string
	// Expandable says that its volumes can grow.
	Expandable bool
	// Default says that claims without a class get this one.
	Default bool
	// FixedPath is the parameter by which it gives claims the same directory, whatever their names. Empty: it has none.
	FixedPath string
	// Static says that it has no provisioner: an administrator creates its volumes. Available is the size of the largest that no claim
	// uses. 0: there is none.
	Static    bool
	Available Fact[int64]
}

// VolumeSnapshot is a snapshot of a claim's volume. Message is the error that the storage driver has reported last.
type VolumeSnapshot struct {
	Name    string
	Ready   bool
	Message string
}

// Manifest is the kept copy of a StatefulSet.
type Manifest struct {
	// SetUID is the UID of the StatefulSet, UpdateStrategy its update strategy.
	SetUID, UpdateStrategy string
	// Stale says that the StatefulSet was changed since.
	Stale bool
}

// Proof is the state of the claims and pods that test the storage.
type Proof struct {
	// Pods is how many pods there are, Mounted how many of them have mounted their volume.
	Pods, Mounted int
	// Incomplete says that some are not created yet, or have failed and must be recreated.
	Incomplete bool
	// Left says that a claim or a pod exists. Leaving says that all that exist are being deleted.
	Left, Leaving bool
	// Late says that they have had as long as a cloud needs to create and attach a volume.
	Late bool
	// Message says what they wait for.
	Message string
}

// logSize is what etcd allocates for its log at its start: two segments (wal.SegmentSizeBytes).
const logSize = 2 * 64 << 20

// CopyRoom is how many bytes a member needs to copy a database of this size from the others.
func CopyRoom(database int64) int64 { return database + logSize }
