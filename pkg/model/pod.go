package model

import (
	"strings"
	"time"
)

// StatefulSet has the facts of the StatefulSet that runs a cluster's pods.
type StatefulSet struct {
	UID string
	// Replicas are the desired pods, ReadyReplicas the ready ones.
	Replicas, ReadyReplicas int
	// CurrentRevision and UpdateRevision are revisions of the template. Pods are replaced until all have
	// UpdateRevision.
	CurrentRevision, UpdateRevision string
	// UpdateStrategy is RollingUpdate or OnDelete. PodManagement is OrderedReady or Parallel.
	UpdateStrategy, PodManagement string
	// Generation and ObservedGeneration are equal when the StatefulSet controller has processed the spec.
	Generation, ObservedGeneration int64
	// Deleting is the deletion timestamp. Zero: it is not being deleted.
	Deleting time.Time
	// Created is when it was created.
	Created time.Time
	// Owner is the object that manages it, as KIND/NAME. Empty: none does.
	Owner string
	// Partition is the lowest ordinal whose pod a rolling update replaces. MaxUnavailable is how many pods it replaces at once.
	Partition, MaxUnavailable int
	// Template is the etcd container of the template, without its state.
	Template Container
	// Bootstraps says that its etcd begins a new cluster whenever it starts without data.
	Bootstraps bool
	// InitialStateUnknown says that the template does not show etcd's initial cluster state, because a ConfigMap or a script may set it.
	InitialStateUnknown bool `json:",omitempty"`
	// ClaimSize is what the template of the data's claims requests, in bytes. 0: unknown.
	ClaimSize int64
	// ClaimClass is the StorageClass of that template. It is empty if the template names none, or if that is unknown.
	ClaimClass string `json:",omitempty"`
	// Quota is the template's --quota-backend-bytes. It is 0 if the template does not show one.
	Quota int64 `json:",omitempty"`
	// NoClaims says that it has no claim template.
	NoClaims bool
	// Trouble is the last warning that no pod could be created.
	Trouble Event
}

// Pod is a member's pod.
type Pod struct {
	UID string
	// Phase is Pending, Running, Succeeded, Failed or Unknown. Reason and Message explain it; for a pending pod, why
	// it can't be scheduled.
	Phase, Reason, Message string
	// Node is the node that it runs on.
	Node    string
	Created time.Time
	// Deleting is the deletion timestamp: when its containers must have ended. Zero: it is not being deleted.
	Deleting time.Time
	// Finalizer keeps the pod after its containers have ended. Empty: nothing does.
	Finalizer string
	// ContainersReady and Ready are its conditions: True, False, Unknown or empty. ReadyReason is the reason of
	// Ready, and ReadySince is when it last changed.
	ContainersReady, Ready, ReadyReason string
	ReadySince                          time.Time
	// ReadsWhenReady says that etcd's container is ready only while it answers a linearizable read, which takes a quorum.
	ReadsWhenReady bool
	// Etcd is the container that runs etcd. Its Name is empty if it is unknown which one does.
	Etcd Container
	// Init is the init container that has not succeeded yet, and Other a container beside etcd's that is not ready. Their names are empty
	// if there is none.
	Init, Other Container
	// Images are the images of all containers and init containers, separated by spaces.
	Images string `json:",omitempty"`
	// ClaimMounts are the paths at which any container mounts a PVC, separated by spaces.
	ClaimMounts string `json:",omitempty"`
	// NoAgent says that none of its containers runs the agent.
	NoAgent bool
	// EmptyDir says that etcd's data is on an emptyDir: it is lost with the pod.
	EmptyDir bool
	// FSGroup is the group to which the kubelet gives its volumes. 0: none.
	FSGroup int64
	// Trouble is the last warning about the pod.
	Trouble Event
	// RevisionHash is label controller-revision-hash: the revision of the template that it was created from.
	RevisionHash string
	// OwnerUID is the UID of its StatefulSet. Empty: it has none.
	OwnerUID string
	// NoVolume says that etcd's data is in the container's own file system: every restart loses it.
	NoVolume bool
	// Peers are the names in etcd's --initial-cluster, separated by spaces, so that a Pod stays comparable.
	// Alone says that its flags certainly start a cluster of one.
	Peers string
	Alone bool
	// Proxy says that it runs etcd's gRPC proxy or gateway, and no member.
	Proxy bool
	// Gate is the first scheduling gate or readiness gate that holds it. Empty: none does.
	Gate string
	// LogOffClaim says that etcd's --wal-dir is on none of the pod's claims.
	LogOffClaim bool
	// Host is set for a static pod.
	Host Host
}

// Host has the settings of a member that keeps its files on its machine. Empty fields are unknown.
type Host struct {
	// Name is etcd's --name. The URLs are those that it advertises, separated by commas.
	Name, PeerURLs, ClientURLs string
	// DataDir and WALDir are paths on the machine. WALDir is empty if the log is in DataDir.
	DataDir, WALDir string
	// CA, Cert and Key are the files with which it serves clients, as its container sees them.
	CA, Cert, Key string
}

// Stuck says why etcd does not start in the pod, if a container waits for a reason that won't pass by itself. Empty: none does.
func (p *Pod) Stuck() string {
	for _, c := range []Container{p.Init, p.Etcd} {
		if IsPullFailure(c.Reason) {
			return strings.TrimSpace("image "+c.Image) + " can't be pulled"
		}
		switch c.Reason {
		case "CrashLoopBackOff", "RunContainerError", "CreateContainerError", "CreateContainerConfigError":
			return "container " + c.Name + " is in " + c.Reason
		}
	}
	return ""
}

// IsPullFailure reports whether a container waits for this reason because the kubelet could not get its image.
func IsPullFailure(reason string) bool {
	switch reason {
	case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName", "ImageInspectError", "RegistryUnavailable", "SignatureValidationFailed":
		return true
	}
	return false
}

// Container is a container in a pod.
type Container struct {
	Name  string
	Ready bool
	// State is Running, Waiting, Terminated, or empty if the kubelet has not reported it. Reason and Message explain
	// it, and Since is when it started or ended.
	State, Reason, Message string
	Since                  time.Time
	Restarts               int
	// Last is how the container last ended, before a restart or for good.
	Last Termination
	// Image is its image, and MemoryLimit its limit in bytes. 0: none, or unknown.
	Image       string
	MemoryLimit int64
	// Probed says that it has a readiness probe. Without one it is ready whenever it runs.
	Probed bool
	// Liveness and Startup say whether these probes, which restart the container, fail while etcd's alarm NOSPACE is raised.
	Liveness, Startup AlarmProbe
	// StartLimit is how long these probes let it take to start. 0: it has neither. StartupProbe is a startup probe, in JSON, that checks the same and
	// waits much longer.
	StartLimit   time.Duration
	StartupProbe string
	// User is the ID that it runs as. 0: root, or that of its image.
	User int64
	// Bitnami says that Bitnami's scripts start etcd in it. They add a member that has no data to its cluster.
	Bitnami bool
	// LeavesOnStop says that its preStop hook removes the member from the cluster.
	LeavesOnStop bool
	// NeverCompacts says that etcd's settings are known, and do not turn on automatic compaction. A client, such as an API server, may compact.
	NeverCompacts bool `json:",omitempty"`
}

// AlarmProbe says whether a probe fails while etcd's alarm NOSPACE is raised. Empty: it does not, or there is none.
type AlarmProbe string

const (
	// FailsOnAlarm: it requests etcd's /health, which fails then.
	FailsOnAlarm AlarmProbe = "Fails"
	// MayFailOnAlarm: it runs 'etcdctl endpoint health', which fails then since etcd 3.5.
	MayFailOnAlarm AlarmProbe = "MayFail"
)

// Termination is how a container ended.
type Termination struct {
	// Reason is a word such as Error, OOMKilled or Completed. Message is the container's termination message, often the end of its log.
	Reason, Message string
	ExitCode        int
	// Time is when it ended. Zero: it never has.
	Time time.Time
	// Started is when that run began. Zero: unknown.
	Started time.Time
}

// Event is a warning that Kubernetes has recorded about an object, perhaps many times.
type Event struct {
	Reason, Message string
	First, Last     time.Time
	// Container is the container that it is about. Empty: none, or unknown.
	Container string
}

// Node is a node of Kubernetes.
type Node struct {
	// Ready is condition Ready: True, False, or Unknown if its kubelet no longer reports. Since is when that last changed.
	Ready string
	Since time.Time
	// OutOfService says that it has taint node.kubernetes.io/out-of-service: its pods are deleted without its kubelet.
	OutOfService bool
	// Name is its name, and Zone its label topology.kubernetes.io/zone.
	Name, Zone string
	// Trouble is its first condition that reports a problem, such as DiskPressure, or Ready if that is False. Zero: it has none.
	Trouble Condition
	// Leaving says that it is cordoned, or that an autoscaler is about to remove it, and LeavingSince since when. Zero: unknown.
	Leaving      bool
	LeavingSince time.Time
	// Taints are the keys of the taints that keep new pods off it, separated by spaces.
	Taints string
	// ClockAhead is how far its clock is ahead of those of most nodes; negative: behind. 0: it is not, or that is unknown.
	ClockAhead time.Duration
	// Voter is what k3s and RKE2 report of the node's member of etcd.
	Voter Condition
}

// PodBudget is a PodDisruptionBudget that selects a pod.
type PodBudget struct {
	Name string
	// Allowed is how many pods it lets be evicted now. Unready says that it lets this one be evicted while it is not ready.
	Allowed int
	Unready bool
	// Never says that it allows no eviction even while all its pods are ready.
	Never bool
}

// PeerNames returns the names in Peers.
func (p Pod) PeerNames() []string { return strings.Fields(p.Peers) }
