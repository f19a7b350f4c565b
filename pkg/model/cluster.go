package model

import (
	"cmp"
	"slices"
	"time"
)

// Kind is the kind of object that runs a cluster's pods.
type Kind string

const (
	// KindEtcd is etcd-druid's Etcd resource.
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

// Compare orders keys by namespace, then name, then kind.
func (k Key) Compare(o Key) int {
	return cmp.Or(cmp.Compare(k.Namespace, o.Namespace), cmp.Compare(k.Name, o.Name), cmp.Compare(k.Kind, o.Kind))
}

// Argument returns the cluster's name in command-line form: etcd/NAME or sts/NAME.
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

// Resource returns kubectl's name for the object that runs the cluster.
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
	// Wanted is the desired number of members, from spec.replicas of the Etcd or the StatefulSet, or from spec.size of the EtcdCluster.
	Wanted Fact[int]
	// Labels are the labels of the Etcd or the StatefulSet.
	Labels map[string]string
	// FirstOrdinal is the ordinal of the first pod: spec.ordinals.start of the StatefulSet.
	FirstOrdinal int
	// Unmanaged describes how the members were found if neither an Etcd nor a StatefulSet runs them. Such a cluster has a desired number
	// of members only if it has an EtcdCluster. Unmanaged is empty for all other clusters.
	Unmanaged Unmanaged
	// HasForeignMembers is true if the cluster's EtcdMembers belong to another project, such as etcd-druid. Their status provides facts, but
	// Member.HasEtcdMember is false for them.
	HasForeignMembers bool
	// Owner is the owner of the pods of an Unmanaged cluster, as KIND/NAME. Owner is empty for static pods and for pods without an owner.
	Owner string
	// Operator is zero unless a known operator runs the members without a StatefulSet.
	Operator Operator `json:",omitzero"`
	// Outside says where etcd runs if the cluster is NotInPods.
	Outside Outside
	// Distribution is the Kubernetes distribution whose control plane uses this etcd: kubeadm, k3s, RKE2, k0s, Talos or OpenShift. The
	// field is empty if no distribution is known.
	Distribution string
	// PodlessNodes are the control-plane nodes on which a cluster of static pods has no pod.
	PodlessNodes []string
	// NodeRenewed is when the node of one of the static pods last renewed its Lease, or zero if unknown.
	NodeRenewed time.Time
	// APIServerReady is true if a kube-apiserver is ready on the node of one of the static pods, and uses the etcd on that node.
	APIServerReady bool `json:",omitempty"`
	// Zones is the number of zones that nodes are known to be in.
	Zones int
	// Members are all known members, sorted by name with numbers in their natural order.
	Members []Member
	// SavedList is the output of 'etcdctl member list' that was found beside the cluster's objects in files, or nil.
	SavedList []Listed `json:",omitempty"`
	// Etcd is the Etcd resource. NoEtcd is true if the cluster belongs to etcd-druid but the Etcd resource does not exist.
	Etcd   Fact[Etcd]
	NoEtcd bool
	// External lists the addresses of members that etcd-druid does not run. These members have no
	// pods, StatefulSet, PVCs or PodDisruptionBudgets. The list is empty if etcd-druid runs the members.
	External []string
	// Set is the StatefulSet that runs the pods. NoSet is true if the StatefulSet does not exist. Neither field is set if the StatefulSet
	// could not be read.
	Set   Fact[StatefulSet]
	NoSet bool
	// PodsRead is true if the cluster's pods were read, so a pod that was not found does not exist.
	PodsRead bool
	// Access is how clients reach the members.
	Access Access
	// PeerTLSWanted says whether the workload specifies TLS between members.
	PeerTLSWanted Fact[bool]
	// Backups describes the cluster's backups. The fact is unknown if no backups are configured.
	Backups Fact[Backups]
	// Schedule is the CronJob that saves snapshots. The fact is unknown if there is no such CronJob.
	Schedule Fact[SnapshotSchedule]
	// FailedSnapshot is the last Job of Schedule that has failed since the last success. It is zero if no such Job is known.
	FailedSnapshot FailedJob `json:",omitzero"`
	// SnapshotDamage lists the damage that the last snapshot Jobs have reported. An entry can be out of date, so use Damage.
	SnapshotDamage []Verification `json:",omitempty"`
	// ClaimIntent holds the PVC settings that intentionally differ from the templates. The value is zero if no task has recorded any.
	ClaimIntent ClaimIntent
	// ClaimTemplates names the volume claim templates that etcd uses. MemberPrefix is the Etcd's spec.memberNamePrefix. Together they give the
	// PVCs of members that do not currently exist.
	ClaimTemplates []string `json:",omitempty"`
	MemberPrefix   string   `json:",omitempty"`
	// LooseClaims are the cluster's PVCs that no member uses.
	LooseClaims []Claim
	// EarlierClaims names the unused PVCs from a volume claim template that the StatefulSet no longer has.
	EarlierClaims []string `json:",omitempty"`
	// Hibernation is nil unless the cluster is scaled to zero, and its PVCs were read.
	Hibernation *Hibernation `json:",omitempty"`
	// Tasks are etcd-druid's unfinished EtcdOpsTasks on the cluster.
	Tasks []Task
	// MemberTasks are the unfinished EtcdMemberTasks on the cluster, oldest first.
	MemberTasks []MemberTask
	// Archives lists the archives in the cluster's namespace. They are read only for a cluster that has a new PVC or is not healthy.
	Archives []Archive
	// LastReplace is the newest finished replace task, or nil if none is known.
	LastReplace *MemberTask
	// Order is the standing order to replace a lost member. It is nil if the cluster has none.
	Order *StandingOrder `json:",omitempty"`
	// AutomaticTasks are the tasks that the controller has created on a standing order, whether or not they have ended.
	AutomaticTasks []MemberTask `json:",omitempty"`
	// FailedTasks names the newest finished task of each type, if that task has ended without verifying its changes. The keys are the types.
	FailedTasks map[string]string `json:",omitempty"`
	// ControllerSchema is the API schema version that the installed controller was built for, or 0 if unknown.
	ControllerSchema int
	// Problems say what could not be read.
	Problems []Problem
	// PartlyRead is true if the input files contain text that could not be parsed and that may show serving members. Problems has the
	// details.
	PartlyRead bool
	// MissingPeerService names a Service that the peer URLs need, and that does not exist. It is empty if none is known.
	MissingPeerService string `json:",omitempty"`
	// UnmatchedPeerService names a Service that the peer URLs need, and whose selector matches no member's pod. It is empty if none is known.
	UnmatchedPeerService string `json:",omitempty"`
	// NextPod is the result of trying a member's replacement pod. It is nil if no pod was tried.
	NextPod *NextPod `json:",omitempty"`
}

// Unmanaged describes how the members of a cluster without an Etcd or a StatefulSet are run or found.
type Unmanaged string

const (
	// StaticPods means that kubelets run the members as static pods, as for the etcd of a Kubernetes control plane.
	StaticPods Unmanaged = "static pods"
	// OwnPods means that an operator creates the pods without a StatefulSet.
	OwnPods Unmanaged = "pods without a StatefulSet"
	// ByEndpoints means that the members are known only by their client URLs. Nothing is known about any pods.
	ByEndpoints Unmanaged = "endpoints"
	// NotInPods means that etcd runs directly on the nodes, as with k3s, or is known only from the settings of its clients.
	NotInPods Unmanaged = "outside of pods"
)

// Outside describes an etcd that runs in none of the pods that were read.
type Outside struct {
	// Sign describes the evidence that this etcd exists.
	Sign string
	// Endpoints are the client URLs. CA, Cert and Key are the paths of the TLS files on the machine that Sign refers to. Each is empty if
	// unknown.
	Endpoints     []string
	CA, Cert, Key string
}

// MemberTask is an EtcdMemberTask.
type MemberTask struct {
	Name, UID string
	// Type is the name of the field that is set in spec.config, for example rollVolumes.
	Type string
	// Phase, Step, Reason and Message are the fields of the task's status. Phase is empty until a controller has processed the task.
	Phase, Step, Reason, Message string
	// Desired is Run, Paused or Aborted.
	Desired string
	// Members is the number of members in the task. Done is the number of members that are finished or skipped.
	Members, Done int
	Created       time.Time
	// Unseen is the time since which the last change to the task has been waiting for a controller. The time is zero if no change is known
	// to be waiting.
	Unseen time.Time
	// Watched is when a controller last sampled the cluster for the task, or zero if that never happened. A controller samples regularly
	// once the task has started.
	Watched time.Time
	// OnlyMember is the name of the task's member. It is empty if the task has several members.
	OnlyMember string
	// CurrentMember is the member whose turn has begun and has not ended, or empty if there is none.
	CurrentMember string `json:",omitempty"`
	// FailedMember is the member whose new volumes could not be prepared, or empty if none is recorded.
	FailedMember string
	// Stalled explains why the task missed the progress deadline, and is empty if the task is not stalled.
	Stalled string
	// NeedsPerson is true if the task waits for something that does not end without a person.
	NeedsPerson bool `json:",omitempty"`
	// Confirmed is true if the user has allowed the task to finish. A restore changes nothing until then.
	Confirmed bool `json:",omitempty"`
	// Abandoned is true for an unconfirmed restore whose command has stopped. Such a task has changed nothing, and cannot continue alone.
	Abandoned bool `json:",omitempty"`
	// Cause is why the controller has created the task on a standing order. It is empty for any other task.
	Cause string `json:",omitempty"`
}

// Problem is a failed read. A Problem explains why facts are missing, and is not itself a fact about the cluster.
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
	// Pod is the name of the member's pod. Pod is empty if the name is unknown, or if the member has no pod because Address or
	// SourceCluster is set.
	Pod string
	// ListedAs is the member's name in etcd's member list. ListedAs is empty if that name equals Name or is unknown.
	ListedAs string
	// Address is the address of an externally managed member. See Cluster.External.
	Address string
	// SourceCluster is true if the member belongs to the source cluster that this cluster has joined
	// (spec.etcd.bootstrapWithExistingCluster). Such a member votes until etcd-druid removes it, and is managed only by the source cluster.
	SourceCluster bool
	// URLs are the peer and client URLs that the workload specifies for the member, in addition to or instead of the pod's URLs.
	URLs []string
	// Labels are the labels of the EtcdMember.
	Labels map[string]string
	// HasEtcdMember is true if the member has an EtcdMember. UID is the UID of that object.
	HasEtcdMember bool
	UID           string
	// Created is when the EtcdMember was created, or when the pod was created if there is no EtcdMember. The time is zero if unknown.
	Created time.Time

	// ID and ClusterID are lower-case hexadecimal without padding.
	ID, ClusterID Fact[string]
	// State and SubState are defined by DEP-04. Unrecognized values are preserved.
	State, SubState Fact[string]
	// Ready is condition Ready.
	Ready Fact[Condition]
	// Stalled is condition Stalled, which says why a scaled-in member is still in etcd's member list.
	Stalled Fact[Condition] `json:",omitzero"`
	// PeerTLS says whether all peer URLs that the running etcd advertises are https.
	PeerTLS Fact[bool]
	// PublishedCertificates is status.certificates. Use Certificates, which prefers the member's own response.
	PublishedCertificates []Certificate `json:",omitempty"`
	// DBSize, DBSizeInUse and DBSizeQuota are in bytes.
	DBSize, DBSizeInUse, DBSizeQuota Fact[int64]
	// Revision is the store's revision.
	Revision Fact[int64]
	// LostRevision is the last published revision of data that the member no longer has, or 0 if there is none.
	LostRevision int64
	// HighestRevision is the highest revision that the controller has observed on the member, including the time before the member
	// restarted without data.
	HighestRevision Fact[int64]
	// PublishedRevision is status.revision. Unlike Revision, the member's own response does not replace the value.
	PublishedRevision Fact[int64] `json:",omitzero"`
	// RaftTerm, RaftIndex and RaftAppliedIndex are as the member itself reports them.
	RaftTerm, RaftIndex, RaftAppliedIndex Fact[int64]
	// Version is the version of the running etcd.
	Version Fact[string]
	// Alarms are the member's own alarms. A known, empty list means that there are no alarms.
	Alarms Fact[[]string]
	// OtherAlarms are the alarms of other member IDs in the published status. Only reports read them, and tasks do not.
	OtherAlarms []Alarm `json:",omitempty"`
	// Voters are the voters that the member has published, or that its metrics name. The entries have no URLs, and may have no
	// name. Only reports read them, and tasks do not.
	Voters Fact[[]Listed] `json:",omitzero"`
	// Volume is the member's data volume.
	Volume Fact[Volume]
	// VolumeReadOnly and DataCorrupt are the conditions DataVolumeReadOnly and DataCorrupt.
	VolumeReadOnly, DataCorrupt Fact[Condition]
	// EarlierLoss is an earlier restoration than Restoration that may have lost writes. It is nil if none is known.
	EarlierLoss *Restoration `json:",omitempty"`
	// VolumeMismatch is the latest wrong volume that is not fixed yet.
	VolumeMismatch Fact[string]
	// Transitions are the last changes of state, oldest first.
	Transitions []Transition
	// StartedEmpty is true if the beginning of etcd's current log was read, and says that etcd has found no data.
	StartedEmpty bool `json:",omitempty"`
	// Held is true if spec.action keeps the member stopped, or is about to, until the action is removed.
	Held bool
	// Restoration and Defragmentation are the most recent operations of their kind. Action is the status of the last requested action. Each
	// is nil if none is known.
	Restoration     *Restoration
	Defragmentation *Defragmentation
	Action          *Progress
	// PublishedComparison is status.lastComparison, and TaskComparison is the newest comparison that a task has recorded. Each is nil if there is
	// none. Either can be out of date, so use Cluster.LastComparison.
	PublishedComparison, TaskComparison *Comparison
	// Verification is the result of the last action of type Verify, or nil if there is none. The result can be out of
	// date, so use Cluster.Damage.
	Verification *Verification `json:",omitempty"`
	// Unobserved lists the sources that the observer could not read, with the reasons. The field is empty if all sources were read.
	Unobserved string

	// Heartbeat is the last heartbeat of the member's publisher. A known zero time means that there has been no heartbeat yet. For an
	// observer, publications serve as heartbeats. SamplingInterval is how often the observer queries the member, or zero if unknown.
	Heartbeat        Fact[time.Time]
	SamplingInterval time.Duration
	// NoHeartbeat is true if the heartbeat Lease does not exist, and false if the Lease exists or could not be read.
	NoHeartbeat bool
	// Published is when the status was last published.
	Published Fact[time.Time]
	// PublisherSchema is the API schema version that the publisher was built for, or 0 if unknown.
	PublisherSchema int

	// Lease is when etcd-druid's backup sidecar last renewed the member's Lease. A known zero time means that the Lease was never renewed,
	// or that the time cannot be parsed.
	Lease Fact[time.Time]
	// NoLease is true if the Lease does not exist although etcd-druid runs the member.
	NoLease bool
	// LeaseRole is the role in the Lease: Leader or Member. Learners, and members that know no leader, have role
	// Member too.
	LeaseRole Fact[string]
	// EtcdStatus is the member's entry in Etcd.status.members. NotInEtcdStatus is true if the list was read and does not contain the
	// member.
	EtcdStatus      Fact[EtcdStatusMember]
	NotInEtcdStatus bool
	// PeerTLSConfigured indicates whether the mounted configuration enables peer TLS. The running etcd may not have read that configuration
	// yet.
	PeerTLSConfigured Fact[bool]
	// PodState is the member's pod. NoPod is true if the pod does not exist.
	PodState Fact[Pod]
	NoPod    bool
	// Restarted lists the pod's containers that have restarted and are running again.
	Restarted []Container
	// Logs are the logs of the pod's containers.
	Logs []Log
	// InitLogs are the logs of the init containers that have succeeded. A script can print passwords, so quote only known causes.
	InitLogs []Log `json:",omitempty"`
	// Events are the warnings about the pod, and the events for containers that the kubelet killed. NodeEvents are the warnings about the
	// node. Both lists are sorted oldest first.
	Events, NodeEvents []Event
	// Budgets are the PodDisruptionBudgets that select the pod. They are read only for a drain.
	Budgets Fact[[]PodBudget]
	// Node is the node that the pod runs on. NoNode is true if the node no longer exists.
	Node   Fact[Node]
	NoNode bool
	// VolumeNodes lists some of the nodes that can use the member's volume, if the pod is not scheduled yet.
	VolumeNodes []Node
	// AttachedTo is a node, other than the pod's node, to which the volume is still attached. The name is empty if no such node is known.
	AttachedTo Node
	// Claim is the member's data PVC. NoClaim is true if the PVC does not exist. Unclaimed is true if the pod does not store the data on a
	// PVC.
	Claim              Fact[Claim]
	NoClaim, Unclaimed bool
	// OtherClaims are the member's other PVCs, for example for the WAL. If one PVC is lost, the data on all of them is lost.
	OtherClaims []Claim
	// Live is the result of querying the member directly.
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
	// Message explains the condition.
	Message string
	// Since is when Status last changed.
	Since time.Time
}

// Volume is the volume of a member's data.
type Volume struct {
	Claim, ClaimUID, Name, Handle, StorageClass string
	// Capacity is the size of the file system in bytes, or 0 if unknown.
	Capacity int64
	// Available is the free space in bytes. The value is valid only if AvailableKnown is true, because 0 can mean a full volume.
	Available      int64
	AvailableKnown bool
	// Leftover is the path of a temporary database copy that a failed defragmentation left behind. The file can be detected only on the
	// member's own machine.
	Leftover string `json:",omitempty"`
}

// Transition is a change of a member's state.
type Transition struct {
	State, SubState, Reason, Message string
	Time                             time.Time
	// Reconstructed is true if the transition was inferred afterwards from logs, counters or samples.
	Reconstructed bool
}

// Progress is the status of an operation on one member.
type Progress struct {
	// Type is the kind of operation, if there are several. Status is InProgress, Succeeded or Failed.
	Type, Status, Reason, Message string
	// Start and End are zero if unknown, and approximate if Reconstructed is true.
	Start, End    time.Time
	Reconstructed bool
}

// Restoration is a restoration of a member's data.
type Restoration struct {
	Progress
	// WritesMayBeLost is true if the data may lack writes that the cluster had acknowledged.
	WritesMayBeLost bool
	// WritesLost indicates whether a loss is proven, and is nil if the publisher does not report this.
	WritesLost *bool
}

// Defragmentation is a defragmentation of a member's database.
type Defragmentation struct {
	Progress
	// Before and After are the sizes of the database in bytes, or 0 if unknown.
	Before, After int64
}

// SortMembers sorts members in natural order: main-2 before main-10.
func SortMembers(ms []Member) {
	slices.SortStableFunc(ms, func(a, b Member) int { return CompareNatural(a.Name, b.Name) })
}

// CompareNatural compares two names, treating sequences of digits as numbers.
func CompareNatural(a, b string) int {
	for a != "" && b != "" {
		if isDigit(a[0]) && isDigit(b[0]) {
			x, restA := splitLeadingNumber(a)
			y, restB := splitLeadingNumber(b)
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

// splitLeadingNumber splits s after its leading digits and drops their leading zeros.
func splitLeadingNumber(s string) (digits, rest string) {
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
