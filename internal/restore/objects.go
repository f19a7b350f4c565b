package restore

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Decisions do not read Kubernetes objects, so that every situation can be tested without a cluster. Package restorepods reduces the objects to the
// facts in this file. These facts show whether a member may still be running, which volumes the member has, and how far the workers are.

// Objects describes the Kubernetes objects of a cluster and of its restore.
type Objects struct {
	Set Set
	// Members lists the members of the restored cluster. Surplus lists the other ordinals that have a PVC or a pod. Surplus members are
	// surveyed and stopped, but get no new data.
	Members, Surplus []Member
	// Store is true if the StatefulSet has a backup sidecar with a store. BackupReader is the worker that reads the latest backup.
	Store        bool
	BackupReader Worker
	// Scheduled is the newest snapshot of the cluster's schedule. It is nil if no CronJob of the plugin has saved a snapshot.
	Scheduled *model.ScheduledSnapshot
	// ScheduledClaim is the PVC to which that CronJob saves. It is set only if the request has to name that PVC.
	ScheduledClaim string
	// Schedule is the CronJob that saves to the directory in which a rehearsal has chosen its snapshot, or nil.
	Schedule *model.SnapshotSchedule
	// ArchiveReaders has the workers that survey archives, by the name of the archive.
	ArchiveReaders map[string]Worker
	// MissingSnapshotClaim names a PVC that the plugin has yet to create from the requested VolumeSnapshot. It is empty if no PVC is missing.
	MissingSnapshotClaim string
	// ExceededLimits says which limits of the namespace deny the PVCs of the new volumes. It is empty if no such limit is known.
	ExceededLimits string
	// Archive says why the requested archived volume cannot be used, and is otherwise empty. OtherCluster is true if the only reason is
	// that the volume comes from another cluster.
	Archive      string
	OtherCluster bool
	// Lost lists the workers that Kubernetes has ended, and whose loss the task has yet to handle.
	Lost []LostWorker
	// Attempts counts the steps since the task last made progress.
	Attempts step.Attempts
	// Left is true if workers, temporary PVCs or an added partition exist, so that step CleanUp is still needed.
	Left bool
}

// All returns the members, followed by the surplus members.
func (o *Objects) All() []Member {
	if len(o.Surplus) == 0 {
		return o.Members
	}
	return slices.Concat(o.Members, o.Surplus)
}

// Set describes the StatefulSet.
type Set struct {
	Exists                 bool
	UID                    string
	Replicas, FirstOrdinal int
	// Generation counts the changes of the spec. ObservedGeneration is the last one that the StatefulSet controller has acted on.
	Generation, ObservedGeneration int64
	// Agent is true if the agent starts etcd in the pods.
	Agent bool
	// Ordered is true if a pod is created only after all pods with lower ordinals are ready.
	Ordered bool
	// Gated is true if the pod template has the task's scheduling gate, so that no new pod can start.
	Gated bool
	// DeletesClaims is true if Kubernetes deletes PVCs when the StatefulSet is scaled in.
	DeletesClaims bool
	// Scripted is true if a script or an init container may change the data before etcd starts. ErasesData is true if a recognized script erases
	// the data of members that start together.
	Scripted, ErasesData bool
	Owner                model.Owner
	// ReadyTakes is how long a pod needs to become ready, because of its probes and init containers.
	ReadyTakes time.Duration
}

// Member describes the pod, the PVCs and the workers of one member.
type Member struct {
	Name string
	Pod  Pod
	// PeerURLs lists the peer URLs in the container's settings. It is empty if the settings do not show the URLs.
	PeerURLs []string
	// InitialState is etcd's initial cluster state, "new" or "existing". It is empty if the container's settings do not show the state.
	InitialState string
	// BootstrapToken and BootstrapID are the token and the member ID with which the member would bootstrap a cluster if it lost its data. Each is
	// empty if it is unknown, or if the initial cluster state is not "new".
	BootstrapToken, BootstrapID string
	// PodName differs from Name if the members' names have a prefix. Declared has the directories in the container's settings.
	PodName  string
	Declared model.DeclaredLayout
	// Claims lists the PVCs that the pod mounts. The PVC with the data directory comes first.
	Claims []Claim
	// UnfencedDisk names the node of the member's local volume, if that node is unreachable and is not out of service. A pod that was
	// deleted by force may still be running there.
	UnfencedDisk string
	// Unreadable says why no pod can currently mount the member's volumes. It is empty if no reason is known.
	Unreadable string
	// Restart has the facts that determine whether the member could start on its new volumes.
	Restart model.Restart
	// Reader surveys the old data. Maker tries the new volumes before the members are stopped, and builds the new data.
	Reader, Maker Worker
	// Standby keeps the old volumes attached until the members have stopped, and then becomes the Reader of the second survey.
	Standby Worker
}

// Pod is a member's pod.
type Pod struct {
	Exists bool
	UID    string
	// Lost is true if the node is unreachable, so that etcd may still be running there. Fenced is true if the node is certainly out of
	// service.
	Lost, Fenced  bool
	Node, Address string
	// Gated is true if the pod was created with the scheduling gate, and can never start.
	Gated    bool
	Deleting bool
	// Held is true if a task's finalizer keeps the pod, so that no replacement pod is created.
	Held bool
	// Hooks describes the preStop hooks that are not known to be harmless.
	Hooks model.StopHooks
}

// Claim describes a PVC of a member, and the volume that replaces the PVC's current volume.
type Claim struct {
	Name, UID string
	// DataSince is when the first PVC with the same data was created. It is zero if that is unknown.
	Created, DataSince time.Time
	// Volume is the bound volume. It is empty if the PVC does not exist or is not bound.
	Volume string
	// NewVolume is the volume with the restored data. It is empty until that volume exists.
	NewVolume string
	// New has the facts for the preconditions of the new volume. It is set only until the members are stopped.
	New safety.Volume
	// Holder names another pod or a finalizer that would block the deletion of the PVC, and is otherwise empty.
	Holder string
	// IsExclusive is true if only one pod can mount the volume. It is set only until the members are stopped.
	IsExclusive bool
	// Terminating is true if the PVC is being deleted. No new pod can mount the PVC, and the PVC disappears when the member's pod ends.
	Terminating bool
}

// Placed reports whether the PVC is bound to its new volume.
func (c Claim) Placed() bool { return c.NewVolume != "" && c.Volume == c.NewVolume }

// LostWorker is a worker that was evicted or preempted, or that its node has rejected.
type LostWorker struct{ Pod, UID, Cause string }

// Worker describes a short-lived pod of the task.
type Worker struct {
	model.HelperPod
	// Ending is true if the pod is being deleted or was lost. The results of such a pod do not count.
	Exists, Ending bool
	// Result is the report of a pod that is done.
	Result, Address string
	// Message says what the pod is waiting for, or why the pod last failed.
	Message string
	// Made is the report of a worker that builds new data.
	Made Made
	// CannotStart is true if the pod will not run until a person helps.
	CannotStart bool
	// NoRoom is true if the pod failed because its volume is too small.
	NoRoom  bool
	Created time.Time
	// IsPlaced is true if the scheduler has chosen a node, even if the pod still waits for its volumes.
	IsPlaced bool

	// The following fields are set only for a Maker.

	// Work, Sender and Draft come from the latest request. Work is empty for a pod of an earlier release.
	Work   Work
	Sender string
	Draft  bool
	// IsSender is true if the pod serves the database. OldVolumesOf names the member whose old volumes the pod mounts, if there is one.
	IsSender     bool
	OldVolumesOf string
	// IsSmall is true if the pod was created for a trial, and may have fewer resources than a member.
	IsSmall bool
	// HasEmptyDir is true if a rehearsal builds the data in an emptyDir instead of a new volume.
	HasEmptyDir bool
	// IsMute is true if the pod would answer in its log, and the log cannot be read.
	IsMute bool

	// Announced is the last snapshot in the sidecar's Leases at the time when the pod was created. It is set only for the worker that reads
	// the backup.
	Announced model.Snapshot
}

// Found decodes the report of a worker that has read data. It returns an error if there is no valid report.
func (w Worker) Found() (Found, error) {
	var found Found
	if err := json.Unmarshal([]byte(w.Result), &found); err != nil {
		return Found{}, err
	}
	return found, nil
}
