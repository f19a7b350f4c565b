package model

import (
	"strings"
	"time"
)

// StatefulSet has the facts of the StatefulSet that runs a cluster's pods.
type StatefulSet struct {
	UID string
	// Replicas is the desired number of pods. ReadyReplicas is the number of ready pods.
	Replicas, ReadyReplicas int
	// CurrentRevision and UpdateRevision are revisions of the template. Pods are replaced until all have
	// UpdateRevision.
	CurrentRevision, UpdateRevision string
	// UpdateStrategy is RollingUpdate or OnDelete. PodManagement is OrderedReady or Parallel.
	UpdateStrategy, PodManagement string
	// Generation and ObservedGeneration are equal when the StatefulSet controller has processed the spec.
	Generation, ObservedGeneration int64
	// Deleting is the deletion timestamp, or zero if the StatefulSet is not being deleted.
	Deleting time.Time
	// Created is the creation timestamp.
	Created time.Time
	// Owner is the object that manages the StatefulSet, as KIND/NAME, or empty if there is none.
	Owner string
	// Partition is the lowest ordinal whose pod a rolling update replaces. MaxUnavailable is how many pods a rolling update replaces at
	// once.
	Partition, MaxUnavailable int
	// Template is the etcd container of the pod template. The fields for the runtime state are not set.
	Template Container
	// Bootstraps is true if etcd creates a new cluster on every start without data.
	Bootstraps bool
	// ForcesNewCluster is true if etcd drops all other members on every start with data.
	ForcesNewCluster bool `json:",omitempty"`
	// InitialStateUnknown is true if the template does not show etcd's initial cluster state, because a ConfigMap or a script may set the
	// value.
	InitialStateUnknown bool `json:",omitempty"`
	// ClaimSize is the size that the volume claim template for the data requests, in bytes, or 0 if unknown.
	ClaimSize int64
	// ClaimClass is the StorageClass of that template. It is empty if the template names none, or if that is unknown.
	ClaimClass string `json:",omitempty"`
	// Quota is the template's --quota-backend-bytes. It is 0 if the template does not show one.
	Quota int64 `json:",omitempty"`
	// StrategyLeft is true if a task has ended and left the update strategy OnDelete, and nobody has set the strategy since.
	StrategyLeft bool `json:",omitempty"`
	// StrategyAdvised is true if the update strategy is OnDelete, and was set by a command that the plugin has printed.
	StrategyAdvised bool `json:",omitempty"`
	// NoClaims is true if the StatefulSet has no volume claim template.
	NoClaims bool
	// UnfinishedRestore names the task that has ended while the members were stopped, or were serving wrong data. It is empty if there is none.
	UnfinishedRestore string `json:",omitempty"`
	// Trouble is the last warning event about a failure to create a pod.
	Trouble Event
	// UpdateTrouble is the last warning that a pod or an immutable field of the StatefulSet could not be updated.
	UpdateTrouble Event
}

// Pod is a member's pod.
type Pod struct {
	UID string
	// Phase is Pending, Running, Succeeded, Failed or Unknown. Reason and Message explain the phase. For a pending pod, they explain why
	// the pod cannot be scheduled.
	Phase, Reason, Message string
	// Node is the name of the pod's node.
	Node    string
	Created time.Time
	// Deleting is the deletion timestamp, by which the containers must have terminated. The time is zero if the pod is not being deleted.
	Deleting time.Time
	// Finalizer is a finalizer that keeps the pod after the containers have terminated, or empty if there is none.
	Finalizer string
	// ContainersReady and Ready are the statuses of the pod's conditions: True, False, Unknown or empty. ReadyReason and ReadySince are the
	// reason and the last transition time of the Ready condition.
	ContainersReady, Ready, ReadyReason string
	ReadySince                          time.Time
	// ReadsWhenReady is true if the etcd container is ready only while etcd serves linearizable reads, which requires quorum.
	ReadsWhenReady bool
	// Etcd is the container that runs etcd. The name is empty if that container could not be identified.
	Etcd Container
	// Init is the init container that has not succeeded yet. Other is an unready container other than etcd. Each has an empty name if there
	// is no such container.
	Init, Other Container
	// Images are the images of all containers and init containers, separated by spaces.
	Images string `json:",omitempty"`
	// ClaimMounts are the paths at which any container mounts a PVC, separated by spaces.
	ClaimMounts string `json:",omitempty"`
	// MountsNoSecret is true if the etcd container is known to mount no Secret.
	MountsNoSecret bool `json:",omitempty"`
	// GeneratesCertificates is true if etcd creates self-signed certificates in its data directory.
	GeneratesCertificates bool `json:",omitempty"`
	// NoAgent is true if none of the containers runs the agent.
	NoAgent bool
	// EmptyDir is true if etcd's data is on an emptyDir volume, and is therefore lost with the pod.
	EmptyDir bool
	// FSGroup is the group that the kubelet makes the owner of the pod's volumes, or 0 if there is none.
	FSGroup int64
	// Trouble is the last warning about the pod.
	Trouble Event
	// RevisionHash is the label controller-revision-hash, which identifies the template revision that the pod was created from.
	RevisionHash string
	// OwnerUID is the UID of the pod's controlling owner, or empty if there is none.
	OwnerUID string
	// OwnerKind is the type of the controlling owner. It is empty if the pod has none.
	OwnerKind OwnerKind `json:",omitempty"`
	// IsDeclaredToReturn is true if an annotation declares that the pod is recreated after a deletion.
	IsDeclaredToReturn bool `json:",omitempty"`
	// NoVolume is true if etcd's data is in the container's own file system, and is therefore lost on every restart.
	NoVolume bool
	// Peers lists the names in etcd's --initial-cluster. The names are separated by spaces, so that Pod remains a comparable type. Alone is
	// true if the flags certainly start a single-member cluster.
	Peers string
	Alone bool
	// Proxy is true if the pod runs etcd's gRPC proxy or gateway instead of a member.
	Proxy bool
	// Gate is the first scheduling gate or readiness gate that blocks the pod, or empty if there is none.
	Gate string
	// LogOffClaim is true if etcd's --wal-dir is not on any of the pod's PVCs.
	LogOffClaim bool
	// Host is set for a static pod.
	Host Host
}

// Host holds the settings of a member whose files are on the host machine. An empty field means that the value is unknown.
type Host struct {
	// Name is etcd's --name. PeerURLs and ClientURLs are the advertised URLs, separated by commas.
	Name, PeerURLs, ClientURLs string
	// DataDir and WALDir are paths on the machine. WALDir is empty if the log is in DataDir.
	DataDir, WALDir string
	// CA, Cert and Key are the TLS files for serving clients, as paths inside the container.
	CA, Cert, Key string
}

// Stuck explains why etcd does not start, if a container is waiting for a reason that will not resolve automatically. Otherwise Stuck
// returns an empty string.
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
	// State is Running, Waiting or Terminated, or empty if the kubelet has not reported a state. Reason and Message explain the state.
	// Since is when the container started or terminated.
	State, Reason, Message string
	Since                  time.Time
	Restarts               int
	// Last is the container's last termination, whether or not a restart followed.
	Last Termination
	// Image is the container's image. MemoryLimit is in bytes, and is 0 if no limit is known.
	Image       string
	MemoryLimit int64
	// Probed is true if the container has a readiness probe. Without a probe, a running container is always ready.
	Probed bool
	// ProbePort is the port at which a probe requests one of etcd's health endpoints without TLS, or 0 if there is none.
	ProbePort int `json:",omitempty"`
	// Liveness and Startup say whether these probes, which restart the container, fail while etcd's alarm NOSPACE is raised.
	Liveness, Startup AlarmProbe
	// StartLimit is how long the startup or liveness probe allows for starting, or 0 if the container has neither probe. StartupProbe is a
	// suggested startup probe, as JSON, that makes the same check as the liveness probe but waits much longer.
	StartLimit   time.Duration
	StartupProbe string
	// User is the user ID that the container runs as. The value 0 means root or the image's default user.
	User int64
	// Bitnami is true if Bitnami's scripts start etcd. These scripts add a member without data to the cluster.
	Bitnami bool
	// LeavesOnStop is true if the preStop hook removes the member from the cluster.
	LeavesOnStop bool
	// HasUnknownStopHook is true if a preStop hook might remove the member or delete data, and is not declared harmless.
	HasUnknownStopHook bool `json:",omitempty"`
	// NeverCompacts is true if etcd's settings are known and do not enable automatic compaction. A client, such as an API server, may still
	// compact.
	NeverCompacts bool `json:",omitempty"`
	// ErasesData is true if the start script erases the member's data when the container starts without a healthy majority.
	ErasesData bool `json:",omitempty"`
}

// AlarmProbe indicates whether a probe fails while etcd's NOSPACE alarm is raised. The empty value means that the probe does not fail, or
// that there is no probe.
type AlarmProbe string

const (
	// FailsOnAlarm means that the probe requests etcd's /health endpoint, which fails during the alarm.
	FailsOnAlarm AlarmProbe = "Fails"
	// MayFailOnAlarm means that the probe runs 'etcdctl endpoint health', which fails during the alarm in etcd 3.5 and later.
	MayFailOnAlarm AlarmProbe = "MayFail"
)

// Termination is how a container ended.
type Termination struct {
	// Reason is a word such as Error, OOMKilled or Completed. Message is the container's termination message, often the end of its log.
	Reason, Message string
	ExitCode        int
	// Time is when the container terminated, or zero if that never happened.
	Time time.Time
	// Started is when the terminated run began, or zero if unknown.
	Started time.Time
}

// Event is a warning that Kubernetes has recorded about an object, perhaps many times.
type Event struct {
	Reason, Message string
	First, Last     time.Time
	// Container is the container that the event refers to, or empty if none is known.
	Container string
}

// Node is a Kubernetes node.
type Node struct {
	// Ready is the status of the Ready condition: True, False, or Unknown if the kubelet has stopped reporting. Since is when the status
	// last changed.
	Ready string
	Since time.Time
	// OutOfService is true if the node has the taint node.kubernetes.io/out-of-service. The node's pods are then deleted without waiting
	// for the kubelet.
	OutOfService bool
	// Name is the node's name. Zone is the value of the label topology.kubernetes.io/zone.
	Name, Zone string
	// Trouble is the first condition that reports a problem, such as DiskPressure or a Ready condition that is False. The value is zero if
	// there is no such condition.
	Trouble Condition
	// Leaving is true if the node is cordoned, or is about to be removed by an autoscaler. LeavingSince is when that began, or zero if
	// unknown.
	Leaving      bool
	LeavingSince time.Time
	// Taints lists the keys of the taints that prevent scheduling, separated by spaces.
	Taints string
	// ClockAhead is how far the node's clock is ahead of the clocks of most nodes. The value is negative if the clock is behind, and 0 if
	// no difference is known.
	ClockAhead time.Duration
	// Voter is the condition in which k3s and RKE2 report the state of the node's etcd member.
	Voter Condition
}

// PodBudget is a PodDisruptionBudget that selects a pod.
type PodBudget struct {
	Name string
	// Allowed is how many evictions the PDB currently allows. Unready is true if the PDB allows evicting this pod while the pod is not
	// ready.
	Allowed int
	Unready bool
	// Never is true if the PDB allows no eviction even when all pods are ready.
	Never bool
}

// PeerNames returns the names in Peers.
func (p Pod) PeerNames() []string { return strings.Fields(p.Peers) }
