package model

import "time"

// Workload has the facts about the workload that only tasks need.
type Workload struct {
	// ClaimTemplates are the volume claim templates that the etcd container uses. The template for the data is first.
	ClaimTemplates []ClaimTemplate
	// ReadinessProbe is true if the etcd container has a readiness probe.
	ReadinessProbe bool
	// LearnersReady is true if the readiness probe also succeeds for learners.
	LearnersReady bool
	// LivenessPatience is how long etcd can be unresponsive before the liveness probe causes a restart. The value is 0 if no probe depends
	// on a response from etcd.
	LivenessPatience time.Duration
	// Keeper is the component that adds a member to the cluster again after a loss of data, or empty if there is none.
	Keeper Keeper
	// SizePinned is true if an admission webhook would overwrite the requested size in the Etcd.
	SizePinned bool
	// Budgets are the PodDisruptionBudgets that select the pods.
	Budgets Fact[[]Budget]
	// Classes holds the requested StorageClasses by name. If the fact is known, a class without an entry does not exist.
	Classes Fact[map[string]StorageClass]
	// ClaimUsers maps the name of a member's PVC to another pod that uses the PVC.
	ClaimUsers map[string]string
	// Hooks holds the preStop hooks that are not known to be harmless. Measurements holds the pods that measure the volumes. Both maps are
	// keyed by member.
	Hooks        map[string]StopHooks
	Measurements map[string]Measurement
	// Hashed lists the members' pods beside which the task has a pod that hashes the database.
	Hashed []string
	// Provisional says how long after the start of a container its script may still restart etcd. The key is the name of the member's pod.
	Provisional map[string]time.Duration
	// Restarts is keyed by the name of the member's pod.
	Restarts map[string]Restart
	Owner    Owner
	// Move is the zero value unless the task names a node or a zone for its member.
	Move Move
	// DeletesClaims is true if the PVCs are deleted together with the StatefulSet.
	DeletesClaims bool
	// HelmRelease names the Helm release that contains the StatefulSet. It is empty if there is none.
	HelmRelease string
	// Manifest is the task's saved copy of the StatefulSet, or nil if there is none.
	Manifest *Manifest
	// Proof is the state of the PVCs and pods that test the storage.
	Proof Proof
	// Suspended lists the etcd-druid annotations that this task has set on the Etcd.
	Suspended []string
	// Nodes holds the nodes of the members to replace, by name. If the fact is known, a node without an entry does not exist.
	Nodes Fact[map[string]Node]
	// Copy is the state of the member whose volumes are being copied, or nil if there is no such member.
	Copy *Copy
	// EarlyCopies has the copiers of the members that are not in progress, by the name of the member's pod. If only the temporary PVCs of a
	// copy exist, the copier has no UID.
	EarlyCopies map[string]Copier
	// Locators holds the pods that locate the members' files. The key is the name of the pod whose volumes are read.
	Locators map[string]Locator
	// Unmountable maps a member to its node, if the node cannot mount volumes of the requested class.
	Unmountable map[string]string
	// Undone describes, for each PVC, the settings that would be lost if the StatefulSet recreated the PVC. Size and classes are not
	// included.
	Undone map[string]string
	// SharedStorage names the old and the new volume of the member in progress, if they are the same storage.
	SharedStorage string
	// NoAttributesClasses is true if the task requests a VolumeAttributesClass, but the Kubernetes cluster has no such classes.
	NoAttributesClasses bool
	// AttributesClass is the VolumeAttributesClass that the task requests. It is the zero value if the class was not looked up.
	AttributesClass AttributesClass
	// Snapshots holds the VolumeSnapshots that the task has taken, by PVC. The fact is unknown if VolumeSnapshots are not installed or
	// cannot be listed.
	Snapshots Fact[map[string]VolumeSnapshot]
	// Template is the pod template, for an upgrade. The field is nil if the template is unknown.
	Template *Template
}

// TemplateState indicates which etcd image and flags a pod template has.
type TemplateState string

const (
	// TemplateOld means that the template has the image and flags from before the upgrade.
	TemplateOld TemplateState = "Old"
	// TemplateNew means that the template has the requested image and flags.
	TemplateNew TemplateState = "New"
	// TemplateOther means that the template has neither the old nor the requested settings.
	TemplateOther TemplateState = "Other"
)

// Template is a StatefulSet's pod template, compared with an upgrade.
type Template struct {
	State TemplateState
	// Saved is true if the task has saved the original template. Foreign is true if another part of the template has changed since then.
	Saved, Foreign bool
	// Problem explains why the image and flags cannot be changed as requested, and is empty if they can.
	Problem string
	// Flags lists the names of etcd's flags after the upgrade, without dashes. Elsewhere names a file or a source of environment variables
	// that may set more flags.
	Flags     []string
	Elsewhere string
	// SnapshotCount is the current value of --snapshot-count. The field is empty if the default applies or the value is unknown.
	SnapshotCount string
	// Settings lists the flags whose values some etcd versions may reject, as NAME=VALUE.
	Settings []string
	// Repository is the current image's repository, if the upgrade must stay in that repository but would not. The field is empty if the
	// new image is permitted.
	Repository string
}

// Keeper is the component that adds a member to the cluster again after the member has lost its data. An agent that only observes the
// member is not a keeper.
type Keeper string

const (
	// KeeperAgent is etcdmember-agent, when it runs etcd as a child process.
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
	// Spare is how many evictions the PDB allows at once when all pods are ready. Allowed is how many evictions the PDB currently allows.
	Spare, Allowed int
	// Other is a running pod that the PDB also selects and that will finish, such as a Job's pod. The field is empty if there is no such
	// pod.
	Other string
	// Task is the UID of the EtcdMemberTask that supplies the PDB, or empty if no task does.
	Task string
}

// StopHooks describes the preStop hooks of a member's pod that are not harmless.
type StopHooks struct {
	// Removing is a hook that removes the member from the cluster. Unknown is a hook that might remove the member or delete data. Each is
	// empty if there is no such hook.
	Removing, Unknown string
	// Set names the StatefulSet on which the hooks can be declared harmless, and is empty if that is not possible. Namespace is the pod's
	// namespace, and is set only if the pod has such a hook.
	Set, Namespace string
}

// StorageClass holds the facts about a Kubernetes StorageClass.
type StorageClass struct {
	Name, Provisioner string
	// Expandable is true if the class allows volume expansion.
	Expandable bool
	// Default is true if PVCs without a class get this class.
	Default bool
	// FixedPath is a parameter that gives all PVCs the same directory regardless of their names, or empty if the class has no such
	// parameter.
	FixedPath string
	// Static is true if the class has no provisioner, so an administrator creates the volumes. Available is the size of the largest unused
	// volume, or 0 if there is none.
	Static    bool
	Available Fact[int64]
}

// AttributesClass holds the facts about a Kubernetes VolumeAttributesClass.
type AttributesClass struct {
	// Driver is the CSI driver to whose volumes the class applies. It is empty if the class is missing or unread.
	Name, Driver string
	// Missing is true if the class does not exist. Denied is true if the permission to read the class is missing.
	Missing, Denied bool
}

// VolumeSnapshot is a snapshot of a PVC. Message is the last error that the storage driver reported.
type VolumeSnapshot struct {
	Name    string
	Ready   bool
	Message string
}

// Manifest is the saved copy of a StatefulSet.
type Manifest struct {
	// SetUID and UpdateStrategy are the StatefulSet's UID and update strategy.
	SetUID, UpdateStrategy string
	// Stale is true if the StatefulSet has changed since the copy was saved.
	Stale bool
}

// Proof is the state of the PVCs and pods that test the storage.
type Proof struct {
	// Pods is the number of test pods. Mounted is the number of test pods that have mounted their volume.
	Pods, Mounted int
	// Incomplete is true if some test objects have not been created yet, or have failed and must be recreated.
	Incomplete bool
	// Left is true if a test PVC or pod exists. Leaving is true if all remaining test objects are being deleted.
	Left, Leaving bool
	// Late is true if the start of a test pod is overdue.
	Late bool
	// Message describes what the test objects are waiting for.
	Message string
}

// initialWALSize is the space that etcd allocates for the WAL at startup, which is two segments (wal.SegmentSizeBytes).
const initialWALSize = 2 * 64 << 20

// CopyRoom returns the free space, in bytes, that a member needs to copy a database of the given size from the other members.
func CopyRoom(database int64) int64 { return database + initialWALSize }

const (
	// ShortProvisionalStart is the time in which a start script runs etcd for a few requests, such as a check of the membership.
	ShortProvisionalStart = 20 * time.Second
	// LongProvisionalStart also covers a script that repeats a failing request for a minute.
	LongProvisionalStart = 90 * time.Second
)
