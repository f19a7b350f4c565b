package model

import (
	"cmp"
	"slices"
	"time"
)

// Kind is the kind of object that runs a cluster's pods.
type Kind string

const (
	// KindEtcd is druid's Etcd.
	KindEtcd Kind = "Etcd"
	// KindStatefulSet is a StatefulSet.
	KindStatefulSet Kind = "StatefulSet"
)

// Key names a cluster.
type Key struct {
	Namespace string
	// Kind is empty if an object does not name the kind of its cluster.
	Kind Kind
	Name string
}

// Compare orders keys by namespace, name and kind, as people read them.
func (k Key) Compare(o Key) int {
	return cmp.Or(cmp.Compare(k.Namespace, o.Namespace), cmp.Compare(k.Name, o.Name), cmp.Compare(k.Kind, o.Kind))
}

// Argument is how a cluster is named on the command line: etcd/NAME or sts/NAME.
func (k Key) Argument() string {
	switch k.Kind {
	case KindEtcd:
		return "etcd/" + k.Name
	case KindStatefulSet:
		return "sts/" + k.Name
	default:
		return k.Name
	}
}

// Resource is how kubectl names the object that runs a cluster.
func (k Key) Resource() string {
	switch k.Kind {
	case KindEtcd:
		return "etcd.druid.gardener.cloud/" + k.Name
	case KindStatefulSet:
		return "statefulset.apps/" + k.Name
	default:
		return k.Name
	}
}

// Cluster has the facts about one etcd cluster.
type Cluster struct {
	Key Key
	// Wanted is the desired replicas, the number of members that the workload requests: spec.replicas of the Etcd or the StatefulSet.
	Wanted Fact[int]
	// Labels are those of the Etcd or the StatefulSet.
	Labels map[string]string
	// FirstOrdinal is the ordinal of the first pod: spec.ordinals.start of the StatefulSet.
	FirstOrdinal int
	// Unmanaged says how the members were found if neither an Etcd nor a StatefulSet runs them. Nothing requests a number of them then. Empty: one
	// does.
	Unmanaged Unmanaged
	// Owner is what runs the pods of an Unmanaged cluster, as KIND/NAME. Empty: nothing does, or kubelets do.
	Owner string
	// Outside says where etcd runs if the cluster is NotInPods.
	Outside Outside
	// Distribution is the Kubernetes whose own etcd this is: kubeadm, k3s, RKE2, k0s, Talos or OpenShift. Empty: none, or unknown.
	Distribution string
	// PodlessNodes are the control-plane nodes on which a cluster of static pods has no pod.
	PodlessNodes []string
	// NodeRenewed is when the node of one of its static pods last renewed its Lease. Zero: unknown.
	NodeRenewed time.Time
	// APIServerReady says that a kube-apiserver is ready on the node of one of its static pods, and uses the etcd on that node.
	APIServerReady bool `json:",omitempty"`
	// Zones is the number of zones that nodes are known to be in.
	Zones int
	// Members are all known members, sorted by name with numbers in their natural order.
	Members []Member
	// Etcd is druid's Etcd. NoEtcd says that the cluster belongs to druid, and its Etcd does not exist.
	Etcd   Fact[Etcd]
	NoEtcd bool
	// External are the addresses of members that others than druid run (spec.externallyManagedMemberAddresses). They have
	// neither pods nor a StatefulSet, claims or budgets. Empty: druid runs them.
	External []string
	// Set is the StatefulSet that runs the pods. NoSet says that it does not exist. Neither is set if it could not be
	// read.
	Set   Fact[StatefulSet]
	NoSet bool
	// PodsRead says that the cluster's pods were read, so that a member without one has none.
	PodsRead bool
	// Access is how clients reach the members.
	Access Access
	// PeerTLSWanted says whether the workload specifies TLS between members.
	PeerTLSWanted Fact[bool]
	// Backups are the cluster's backups. Unknown if none are configured.
	Backups Fact[Backups]
	// Schedule is the CronJob that saves snapshots. Unknown if there is none.
	Schedule Fact[SnapshotSchedule]
	// ClaimIntent is what a task has recorded of claims that differ from the templates on purpose. Zero: nothing.
	ClaimIntent ClaimIntent
	// LooseClaims are claims of the cluster that no member uses.
	LooseClaims []Claim
	// Tasks are the unfinished operations of druid on the cluster.
	Tasks []Task
	// MemberTasks are the unfinished EtcdMemberTasks on the cluster, oldest first.
	MemberTasks []MemberTask
	// LastReplace is the newest task of type replace that has ended. Nil: none is known.
	LastReplace *MemberTask
	// ControllerSchema is the version of the API's schema that the installed controller was built for. 0: unknown.
	ControllerSchema int
	// Problems say what could not be read.
	Problems []Problem
	// PartlyRead says that the files have text that was not understood, and that may show members which serve. Problems says which.
	PartlyRead bool
}

// Unmanaged says what the members of a cluster without a workload are.
type Unmanaged string

const (
	// StaticPods are run by the kubelets of their nodes: the etcd of Kubernetes itself.
	StaticPods Unmanaged = "static pods"
	// OwnPods are created by an operator, without a StatefulSet.
	OwnPods Unmanaged = "pods without a StatefulSet"
	// ByEndpoints are members at client URLs. Nothing is known of their pods, if they have any.
	ByEndpoints Unmanaged = "endpoints"
	// NotInPods is an etcd that nodes run by themselves, as with k3s, or that only its clients name.
	NotInPods Unmanaged = "outside of pods"
)

// Outside describes an etcd that runs in none of the pods that were read.
type Outside struct {
	// Sign says what shows that it exists.
	Sign string
	// Endpoints are its client URLs, and CA, Cert and Key the files for them on the machine of Sign. Empty: unknown.
	Endpoints     []string
	CA, Cert, Key string
}

// MemberTask is an EtcdMemberTask.
type MemberTask struct {
	Name, UID string
	// Type is the field that its spec.config has, for example rollVolumes.
	Type string
	// Phase is empty until a controller has processed the task. Step is the current step, Reason a word for the
	// phase, and Message explains it.
	Phase, Step, Reason, Message string
	// Desired is Run, Paused or Aborted.
	Desired string
	// Members is the number of members in the task, Done how many of them are finished or skipped.
	Members, Done int
	Created       time.Time
	// Unseen is since when the last change of the task has waited for a controller. Zero: it does not wait, or that
	// is unknown.
	Unseen time.Time
	// Watched is when a controller last sampled the cluster for the task, which it does regularly once the task has
	// begun. Zero: never.
	Watched time.Time
	// OnlyMember is the name of the task's member. It is empty if the task has several members.
	OnlyMember string
	// FailedMember is the member whose new volumes could not be prepared. Empty: none is recorded.
	FailedMember string
	// Stalled says why the task has missed its progress deadline. Empty: it has not.
	Stalled string
}

// Problem is something that could not be read. Facts are missing because of it; it is no fact itself.
type Problem struct {
	// Subject is the object or the list that could not be read.
	Subject string
	// Err is the reason.
	Err error
}

// Member has the facts about one member of an etcd cluster.
type Member struct {
	// Name is the member's name.
	Name string
	// Pod is the name of its pod. Empty: it has none, because Address or SourceCluster is set, or that is unknown.
	Pod string
	// ListedAs is its name in etcd's member list, if that is not Name. Empty: it is, or it is unknown.
	ListedAs string
	// Address is that of an externally managed member (Cluster.External).
	Address string
	// SourceCluster says that it is a member of the cluster that this one has joined
	// (spec.etcd.bootstrapWithExistingCluster). It votes until druid removes it, and only its own cluster manages it.
	SourceCluster bool
	// URLs are the peer and client URLs that the workload specifies for it beside those of its pod, or in their place.
	URLs []string
	// Labels are its EtcdMember's labels.
	Labels map[string]string
	// HasEtcdMember says that the member has an EtcdMember, and UID is its UID.
	HasEtcdMember bool
	UID           string
	// Created is when its EtcdMember was created, or without one its pod. Zero: unknown.
	Created time.Time

	// ID and ClusterID are lower-case hexadecimal without padding.
	ID, ClusterID Fact[string]
	// State and SubState are those of DEP-04. Unknown values are kept.
	State, SubState Fact[string]
	// Ready is condition Ready.
	Ready Fact[Condition]
	// PeerTLS says whether all peer URLs that the running etcd advertises are https.
	PeerTLS Fact[bool]
	// DBSize, DBSizeInUse and DBSizeQuota are in bytes.
	DBSize, DBSizeInUse, DBSizeQuota Fact[int64]
	// Revision is the store's revision.
	Revision Fact[int64]
	// LostRevision is the last published revision of data that the member no longer has. 0: none.
	LostRevision int64
	// HighestRevision is the highest that the controller has seen it have, also before it started again without its data.
	HighestRevision Fact[int64]
	// RaftTerm, RaftIndex and RaftAppliedIndex are as the member itself reports them.
	RaftTerm, RaftIndex, RaftAppliedIndex Fact[int64]
	// Version is the version of the running etcd.
	Version Fact[string]
	// Alarms are the member's own alarms. Known and empty: none.
	Alarms Fact[[]string]
	// Volume is the volume of its data.
	Volume Fact[Volume]
	// VolumeReadOnly and DataCorrupt are the conditions of those names.
	VolumeReadOnly, DataCorrupt Fact[Condition]
	// VolumeMismatch is the latest wrong volume that is not fixed yet.
	VolumeMismatch Fact[string]
	// Transitions are the last changes of state, oldest first.
	Transitions []Transition
	// Restoration and Defragmentation are the last ones. Action is the answer to the last action that was requested. Nil: none is known.
	Restoration     *Restoration
	Defragmentation *Defragmentation
	Action          *Progress
	// PublishedComparison is status.lastComparison, and TaskComparison is the newest comparison that a task has recorded. Each is nil if there is
	// none. Either can be out of date, so use Cluster.LastComparison.
	PublishedComparison, TaskComparison *Comparison
	// Unobserved says which sources the observer could not read, and why. Empty: it has read all.
	Unobserved string

	// Heartbeat is the last heartbeat of the member's publisher. Known and zero: there was none yet. An observer has
	// no heartbeat but its publications; SamplingInterval is how often it queries the member. Zero: unknown.
	Heartbeat        Fact[time.Time]
	SamplingInterval time.Duration
	// NoHeartbeat says that the heartbeat Lease does not exist. It is false if the Lease could not be read.
	NoHeartbeat bool
	// Published is when the status was last published.
	Published Fact[time.Time]
	// PublisherSchema is the version of the API's schema that its publisher was built for. 0: unknown.
	PublisherSchema int

	// Lease is when druid's backup sidecar last renewed the member's Lease. Known and zero: never, or the time can't
	// be parsed.
	Lease Fact[time.Time]
	// NoLease says that the Lease does not exist although druid runs the member.
	NoLease bool
	// LeaseRole is the role in the Lease: Leader or Member. Learners, and members that know no leader, have role
	// Member too.
	LeaseRole Fact[string]
	// EtcdStatus is the member's entry in Etcd.status.members. NotInEtcdStatus says that the list was read and does
	// not have it.
	EtcdStatus      Fact[EtcdStatusMember]
	NotInEtcdStatus bool
	// PeerTLSConfigured says whether the mounted configuration has TLS for peers. The running etcd may not have read
	// it yet.
	PeerTLSConfigured Fact[bool]
	// PodState is the pod. NoPod says that it does not exist.
	PodState Fact[Pod]
	NoPod    bool
	// Restarted are the containers of its pod that have restarted and run again.
	Restarted []Container
	// Logs are those of its pod's containers.
	Logs []Log
	// Events are the warnings about its pod and the kubelet's kills of its containers, and NodeEvents the warnings about its node. The oldest is first.
	Events, NodeEvents []Event
	// Budgets are the PodDisruptionBudgets that select its pod. They are read only for a drain.
	Budgets Fact[[]PodBudget]
	// Node is the node that its pod runs on. NoNode says that the node no longer exists.
	Node   Fact[Node]
	NoNode bool
	// VolumeNodes are some of the nodes on which its volume can be used, if its pod has no node yet.
	VolumeNodes []Node
	// AttachedTo is another node than its pod's that still has its volume. Its Name is empty if none is known to.
	AttachedTo Node
	// Claim is the claim of the member's data. NoClaim says that the claim does not exist, and Unclaimed that the pod
	// keeps its data on no claim.
	Claim              Fact[Claim]
	NoClaim, Unclaimed bool
	// OtherClaims are the member's other claims, for example of its WAL. All are lost together.
	OtherClaims []Claim
	// Live is the member's own answer.
	Live Fact[Live]
	// LastFull and LastDelta are the last snapshots, as the member reports them.
	LastFull, LastDelta Fact[time.Time]
}

// Condition is a condition of an object.
type Condition struct {
	// Type names the condition. It is empty if the field holds conditions of one type only.
	Type string
	// Status is True, False or Unknown.
	Status string
	// Reason is a word in CamelCase.
	Reason string
	// Message explains it.
	Message string
	// Since is when Status last changed.
	Since time.Time
}

// Volume is the volume of a member's data.
type Volume struct {
	Claim, ClaimUID, Name, Handle, StorageClass string
	// Capacity is the size of the file system in bytes. 0: unknown.
	Capacity int64
	// Available is the free space in bytes. 0 can be a full volume: it is known only if AvailableKnown is set.
	Available      int64
	AvailableKnown bool
	// Leftover is the path of a temporary copy of the database, which a failed defragmentation leaves. Only the member's own machine shows it.
	Leftover string `json:",omitempty"`
}

// Transition is a change of a member's state.
type Transition struct {
	State, SubState, Reason, Message string
	Time                             time.Time
	// Reconstructed says that it was concluded afterwards, from logs, counters or samples.
	Reconstructed bool
}

// Progress is how far an operation of one member is.
type Progress struct {
	// Type is the kind of operation, if there are several. Status is InProgress, Succeeded or Failed.
	Type, Status, Reason, Message string
	// Start and End are zero if they are unknown, and approximate if it is Reconstructed.
	Start, End    time.Time
	Reconstructed bool
}

// Restoration is a restoration of a member's data.
type Restoration struct {
	Progress
	// WritesMayBeLost says that the data may lack writes that the cluster had acknowledged.
	WritesMayBeLost bool
	// WritesLost says whether that is proven. Nil: the publisher does not say.
	WritesLost *bool
}

// Defragmentation is a defragmentation of a member's database.
type Defragmentation struct {
	Progress
	// Before and After are the sizes of the database in bytes. 0: unknown.
	Before, After int64
}

// SortMembers sorts members in natural order: main-2 before main-10.
func SortMembers(ms []Member) {
	slices.SortStableFunc(ms, func(a, b Member) int { return CompareNatural(a.Name, b.Name) })
}

// CompareNatural compares names, and the numbers in them as numbers.
func CompareNatural(a, b string) int {
	for a != "" && b != "" {
		if isDigit(a[0]) && isDigit(b[0]) {
			x, restA := number(a)
			y, restB := number(b)
			if c := cmp.Or(cmp.Compare(len(x), len(y)), cmp.Compare(x, y)); c != 0 {
				return c
			}
			a, b = restA, restB
			continue
		}
		if a[0] != b[0] {
			return cmp.Compare(a[0], b[0])
		}
		a, b = a[1:], b[1:]
	}
	return cmp.Compare(len(a), len(b))
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// number splits s after its leading digits and drops their leading zeros.
func number(s string) (digits, rest string) {
	i := 0
	for i < len(s) && isDigit(s[i]) {
		i++
	}
	digits, rest = s[:i], s[i:]
	for len(digits) > 1 && digits[0] == '0' {
		digits = digits[1:]
	}
	return digits, rest
}
