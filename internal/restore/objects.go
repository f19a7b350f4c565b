package restore

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Objects is what exists in Kubernetes of the cluster and of its restore.
type Objects struct {
	Set Set
	// Members are those of the restored cluster. Surplus are other ordinals that have a claim or a pod: they are read and stopped, and get no new data.
	Members, Surplus []Member
	// Store: a container of the StatefulSet is a backup sidecar with a store. BackupReader is the pod that reads the latest backup.
	Store        bool
	BackupReader Worker
	// ArchiveRevision is the last known revision of the requested kept volume. 0: unknown.
	ArchiveRevision int64
	// Archive says why the requested kept volume can't be used. Empty: it can, or none is requested. OtherCluster: only because another cluster has used it.
	Archive      string
	OtherCluster bool
	// Left says that pods, Secrets or claims of the restore exist.
	Left bool
}

// All are the members, and then the surplus ones.
func (o *Objects) All() []Member {
	if len(o.Surplus) == 0 {
		return o.Members
	}
	return slices.Concat(o.Members, o.Surplus)
}

// Set is the StatefulSet.
type Set struct {
	Exists                 bool
	UID                    string
	Replicas, FirstOrdinal int
	// Agent: the agent starts etcd in its pods.
	Agent bool
	// Ordered: it creates a pod only when those before it are ready.
	Ordered bool
	// Gated: its pods can't start, because the task has stopped the members.
	Gated bool
	// DeletesClaims: its controller deletes claims when it is scaled in.
	DeletesClaims bool
	Owner         model.Owner
}

// Member is what exists of a member.
type Member struct {
	Name string
	Pod  Pod
	// PeerURLs are those that its container's settings advertise. Empty: they can't be read there.
	PeerURLs []string
	// InitialState is etcd's initial cluster state, "new" or "existing". It is empty if the container's settings do not show the state.
	InitialState string
	// PodName differs from Name if the members' names have a prefix. Declared is what its container's settings say about its directories.
	PodName  string
	Declared model.DeclaredLayout
	// Claims are those that its pod mounts, that of its data first.
	Claims []Claim
	// UnfencedDisk is the node of its local volume, if that can't be reached and is not out of service. A pod that was deleted by force may still run there.
	UnfencedDisk string
	// Unreadable says why no pod can mount its volumes now. Empty: no reason is known.
	Unreadable string
	// Restart says whether it could start on its new volumes.
	Restart model.Restart
	// Reader reads its old data, Checker tries its new volume and etcd's programs, and Maker makes its new data.
	Reader, Checker, Maker Worker
	// Trial takes the place of its Maker before the members are stopped.
	Trial Worker
}

// Pod is a member's pod.
type Pod struct {
	Exists bool
	UID    string
	// Lost: its node can't be reached, so that etcd may still run there. Fenced: the node is out of service for certain.
	Lost, Fenced  bool
	Node, Address string
	// Gated: it was created while the members were stopped, and can never start.
	Gated    bool
	Deleting bool
	// Held: a finalizer of a task keeps it, so that the member gets no other pod.
	Held bool
	// Hooks are its preStop hooks that are not harmless.
	Hooks model.StopHooks
}

// Claim is a claim of a member, and the volume that replaces its present one.
type Claim struct {
	Name, UID string
	// Volume is what it is bound to. Empty: it does not exist, or has none.
	Volume string
	// NewVolume has the restored data. Empty: it does not exist yet.
	NewVolume string
	// New has the facts about the new volume for its gate, until the members are stopped.
	New safety.Volume
	// Holder is another pod or a finalizer that keeps it when it is deleted. Empty: there is none.
	Holder string
}

// Placed says that the claim has its new volume.
func (c Claim) Placed() bool { return c.NewVolume != "" && c.Volume == c.NewVolume }

// Worker is a pod that does a part of the work.
type Worker struct {
	// Ending: it is being deleted, and what it has made does not count.
	Exists, Ending bool
	// Done: it has ended well, and Result is what it says. Ready: the source's data is made, and can be fetched at Address.
	Done, Ready     bool
	Result, Address string
	// Message is what it waits for, or how it has failed last.
	Message string
	// Made is what it has reported, if it makes new data.
	Made Made
	// Attaching: it has a node, and waits for its volumes.
	Attaching bool
	// Failures is how often it has failed.
	Failures int
	// CannotStart: it won't run without a person's help. Unschedulable: no node fits it now.
	CannotStart, Unschedulable bool
	// NoRoom: it has failed because its volume is too small.
	NoRoom  bool
	Node    string
	Created time.Time
	// Announced is the last snapshot by the sidecar's Leases when the pod was created, if it reads the backup.
	Announced model.Snapshot
}
