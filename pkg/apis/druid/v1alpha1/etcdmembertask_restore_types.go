package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TaskRestore is what a task of type restore has found, and what it restores.
type TaskRestore struct {
	// statement says what is restored, to how many voters, and what is lost. It is there before the confirmation, and is updated when the stopped
	// members' data has been read.
	// +optional
	Statement *RestoreStatement `json:"statement,omitempty"`
	// askedAt is when the task began to wait for its confirmation. From then on the number of voters does not change.
	// +optional
	AskedAt *metav1.Time `json:"askedAt,omitempty"`
	// source is the member whose data is restored.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Source string `json:"source,omitempty"`
	// replicas is the number of replicas that the StatefulSet gets when the task starts the members.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Replicas *int32 `json:"replicas,omitempty"`
	// scaledToZero says that the StatefulSet had no replicas. replicas is the number of members then, which start only with restored data.
	// +optional
	ScaledToZero *bool `json:"scaledToZero,omitempty"`
	// confirmedRevision is the revision of the member's data whose restore was confirmed. Older data is not restored in its place.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ConfirmedRevision int64 `json:"confirmedRevision,omitempty"`
	// setUID is the UID of that StatefulSet.
	// +optional
	SetUID UID `json:"setUID,omitempty"`
	// publishedRevision is the highest revision that any member, snapshot or backup was known to have. Those of the restored cluster are higher.
	// +optional
	// +kubebuilder:validation:Minimum=0
	PublishedRevision int64 `json:"publishedRevision,omitempty"`
	// data lists the members' data, as it was found on their volumes.
	// +optional
	// +listType=map
	// +listMapKey=member
	// +kubebuilder:validation:MaxItems=15
	Data []RestoreData `json:"data,omitempty"`
	// backup is the latest backup in the store, as it was read back.
	// +optional
	Backup *RestoreBackup `json:"backup,omitempty"`
	// fromBackup says that the backup is restored, and not a member's data.
	// +optional
	FromBackup *bool `json:"fromBackup,omitempty"`
	// made describes the new data. It is recorded together with the new volumes. Absent: the agent in the task's pods is too old to report it.
	// +optional
	Made *RestoreMade `json:"made,omitempty"`
	// snapshotOwner is the ID of the user as whom a snapshot on a claim is read, because etcd's user may not. Absent: etcd's user reads it.
	// +optional
	// +kubebuilder:validation:Minimum=1
	SnapshotOwner int64 `json:"snapshotOwner,omitempty"`
	// version is the cluster's minor version of etcd, such as 3.6. Absent: unknown.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	Version string `json:"version,omitempty"`
	// refusal is why the task gives back what it holds, and then ends without a restore.
	// +optional
	Refusal *RestoreRefusal `json:"refusal,omitempty"`
}

// RestoreStatement is the source, size and loss of a restore.
type RestoreStatement struct {
	// source describes the data, such as "the data of main-2".
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Source string `json:"source,omitempty"`
	// revision is the revision of that data. A member's WAL can add later ones. Absent: unknown.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// identity says whether the data is of this cluster: Same, Other or Unknown. Clusters that were bootstrapped with the same peer URLs and
	// token have the same IDs, and count as the same.
	// +required
	Identity RestoreIdentity `json:"identity,omitempty"`
	// voters is the number of members that the cluster comes back with. status.members names them.
	// +required
	// +kubebuilder:validation:Minimum=1
	Voters int32 `json:"voters,omitempty"`
	// formerVoters is the number of voters in the newest data. Absent: unknown.
	// +optional
	// +kubebuilder:validation:Minimum=1
	FormerVoters int32 `json:"formerVoters,omitempty"`
	// loss says whether acknowledged writes are lost: None, AtLeast or Unknown.
	// +required
	Loss RestoreLoss `json:"loss,omitempty"`
	// lostWrites is the lower bound of loss AtLeast, in revisions. There is no upper bound.
	// +optional
	// +kubebuilder:validation:Minimum=1
	LostWrites int64 `json:"lostWrites,omitempty"`
}

// RestoreLoss says whether a restore loses acknowledged writes.
// +kubebuilder:validation:Enum=None;AtLeast;Unknown
type RestoreLoss string

const (
	// LossNone is proven: every quorum has a voter whose WAL was read to its end, and the newest is restored.
	LossNone RestoreLoss = "None"
	// LossAtLeast: the cluster is known to have had later revisions.
	LossAtLeast RestoreLoss = "AtLeast"
	// LossUnknown: neither is proven.
	LossUnknown RestoreLoss = "Unknown"
)

// RestoreIdentity says whether data is of the cluster that is restored.
// +kubebuilder:validation:Enum=Same;Other;Unknown
type RestoreIdentity string

const (
	// IdentitySame: it is on the cluster's own claims or in its backup store, or shares a member ID with it.
	IdentitySame RestoreIdentity = "Same"
	// IdentityOther: it shares no member ID, and nothing explains that.
	IdentityOther RestoreIdentity = "Other"
	// IdentityUnknown: the IDs can't tell.
	IdentityUnknown RestoreIdentity = "Unknown"
)

// RestoreMade is the data that every member of the restored cluster starts with.
type RestoreMade struct {
	// clusterID is the ID of the new cluster.
	// +required
	ClusterID EtcdID `json:"clusterID,omitempty"`
	// revision is its first revision. All earlier ones are compacted.
	// +required
	// +kubebuilder:validation:Minimum=1
	Revision int64 `json:"revision,omitempty"`
	// keys is the number of keys at that revision, as they were counted in the source. Absent: there are none.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Keys int64 `json:"keys,omitempty"`
	// alarms are those that the data has kept, such as "CORRUPT of main-1". The cluster refuses writes until they are disarmed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=300
	Alarms []string `json:"alarms,omitempty"`
}

// RestoreRefusal is why nothing is restored.
type RestoreRefusal struct {
	// reason is the one that the task ends with.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`
	// message explains it.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Message string `json:"message,omitempty"`
	// rule is the number of the safety rule.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Rule int32 `json:"rule,omitempty"`
}

// RestoreBackup is a backup that was restored to a temporary volume and checked.
type RestoreBackup struct {
	// state is Sound, Corrupt (it can't be restored), Lost (there is none) or Unknown.
	// +required
	State RestoreDataState `json:"state,omitempty"`
	// message explains the state.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// revision is the last revision in the backup.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// keys is the number of keys, without deleted ones.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Keys int64 `json:"keys,omitempty"`
	// dbSize is the size of the restored database.
	// +optional
	DBSize *resource.Quantity `json:"dbSize,omitempty"`
	// takenAt is the time up to which the backup has all writes, by the Lease of the snapshot with its revision. Absent: unknown.
	// +optional
	TakenAt *metav1.Time `json:"takenAt,omitempty"`
}

// RestoreDataState is the state of a member's data: Sound, Corrupt, Lost, InUse or Unknown.
// +kubebuilder:validation:Enum=Sound;Corrupt;Lost;InUse;Unknown
type RestoreDataState string

const (
	// RestoreDataSound: etcd can start with it.
	RestoreDataSound RestoreDataState = "Sound"
	// RestoreDataCorrupt: etcd can't, or has raised alarm CORRUPT for it.
	RestoreDataCorrupt RestoreDataState = "Corrupt"
	// RestoreDataLost: there is no volume, or nothing on it.
	RestoreDataLost RestoreDataState = "Lost"
	// RestoreDataInUse: the member runs. Its data is read when it is stopped.
	RestoreDataInUse RestoreDataState = "InUse"
	// RestoreDataUnknown: it could not be read.
	RestoreDataUnknown RestoreDataState = "Unknown"
)

// RestoreData is the data of a member.
type RestoreData struct {
	// member is the member's name.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Member string `json:"member,omitempty"`
	// state is Sound, Corrupt, Lost, InUse or Unknown.
	// +required
	State RestoreDataState `json:"state,omitempty"`
	// message explains the state.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// clusterID is the ID of the cluster that the data belongs to.
	// +optional
	ClusterID EtcdID `json:"clusterID,omitempty"`
	// memberID is the ID of the member that has written the data.
	// +optional
	MemberID EtcdID `json:"memberID,omitempty"`
	// node is where the data was read. The source's new volume must be usable there.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Node string `json:"node,omitempty"`
	// fencedAddress is the IP address of the member's pod, if its node could not be reached. The restore stops if the member answers there.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	FencedAddress string `json:"fencedAddress,omitempty"`
	// dbSize is the size of the database.
	// +optional
	DBSize *resource.Quantity `json:"dbSize,omitempty"`
	// term is the raft term of the log's last entry. Data with a higher term is newer.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Term int64 `json:"term,omitempty"`
	// index is the log's last entry. Of data with the same term, that with the higher index is newer.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Index int64 `json:"index,omitempty"`
	// revision is the revision of the database, without the entries of the log that it has not applied.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// unapplied is how many entries at the end of the log the database has not applied. Each can be a further revision.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Unapplied int64 `json:"unapplied,omitempty"`
	// neededSize is the size that a new volume must have for this data. Absent: the member's own volume is large enough.
	// +optional
	NeededSize *resource.Quantity `json:"neededSize,omitempty"`
	// writtenAt is when the log was last written to.
	// +optional
	WrittenAt *metav1.Time `json:"writtenAt,omitempty"`
	// stopped says that the data was read after the task had stopped all members, so that it does not change any more.
	// +optional
	Stopped *bool `json:"stopped,omitempty"`
	// empty says that the member's volumes had no data when they were read after all members had stopped. Such volumes can be pruned.
	// +optional
	Empty *bool `json:"empty,omitempty"`
	// removed says that the member was removed from its cluster, by its own data.
	// +optional
	Removed *bool `json:"removed,omitempty"`
	// superseded says that the data is left from before an earlier restore, on a claim that no voter uses. It is ignored.
	// +optional
	Superseded *bool `json:"superseded,omitempty"`
	// knownIDs are the IDs of the present and removed members in the data. A full list may be incomplete.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=48
	KnownIDs []EtcdID `json:"knownIDs,omitempty"`
	// learner says that the member does not vote, by its own data.
	// +optional
	Learner *bool `json:"learner,omitempty"`
	// alarmed says that the state is Corrupt only because alarm CORRUPT is raised for the member. Such data is restored if the member is named.
	// +optional
	Alarmed *bool `json:"alarmed,omitempty"`
	// recovery says what corrupt data still gives: Whole, Partial, or WithSnapshot if its log needs one. term, index and revision are then those of
	// what can be recovered. Absent: nothing.
	// +optional
	Recovery RestoreRecovery `json:"recovery,omitempty"`
	// inconsistent says that a Partial recovery lacks more than the last writes: any key may be missing or old. Other data and the backup are preferred.
	// +optional
	Inconsistent *bool `json:"inconsistent,omitempty"`
	// served says that the member had a quorum when its data was first read.
	// +optional
	Served *bool `json:"served,omitempty"`
	// v2Keys says that keys were written with etcd's v2 API. They are not restored.
	// +optional
	V2Keys *bool `json:"v2Keys,omitempty"`
	// origin is a checksum of the first request in the log. It differs between clusters that were bootstrapped with the same IDs. Absent: unknown.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	Origin string `json:"origin,omitempty"`
	// dataPath and walPath are where the data is on the member's volumes, below the names of the claim templates.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	DataPath string `json:"dataPath,omitempty"`
	// walPath is empty if the log is in the data directory.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	WALPath string `json:"walPath,omitempty"`
	// voters is the membership in the data.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	Voters []RestoreVoter `json:"voters,omitempty"`
	// hashes are checksums of sound data at some of its revisions, the oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Hashes []RestoreHash `json:"hashes,omitempty"`
	// terms are the last raft terms with committed entries in the WAL, the oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Terms []RestoreTerm `json:"terms,omitempty"`
}

// RestoreTerm is a range of committed entries that one leader has written.
type RestoreTerm struct {
	// term is that of the entries.
	// +required
	// +kubebuilder:validation:Minimum=1
	Term int64 `json:"term,omitempty"`
	// first is the index of the first one that the WAL has.
	// +required
	// +kubebuilder:validation:Minimum=1
	First int64 `json:"first,omitempty"`
	// last is the index of the last one.
	// +required
	// +kubebuilder:validation:Minimum=1
	Last int64 `json:"last,omitempty"`
}

// RestoreHash is a checksum of keys and their values. It is not the one that etcd reports.
type RestoreHash struct {
	// revision is the one at which the keys existed.
	// +required
	// +kubebuilder:validation:Minimum=1
	Revision int64 `json:"revision,omitempty"`
	// hash is hexadecimal.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	Hash string `json:"hash,omitempty"`
}

// RestoreRecovery says what corrupt data still gives.
// +kubebuilder:validation:Enum=Whole;Partial;WithSnapshot
type RestoreRecovery string

// What corrupt data gives.
const (
	// RecoveryWhole is every write that the member had.
	RecoveryWhole RestoreRecovery = "Whole"
	// RecoveryPartial lacks writes, or may.
	RecoveryPartial RestoreRecovery = "Partial"
	// RecoveryWithSnapshot is a log without a database.
	RecoveryWithSnapshot RestoreRecovery = "WithSnapshot"
)

// Suffices says that the data can be restored without a snapshot.
func (r RestoreRecovery) Suffices() bool { return r == RecoveryWhole || r == RecoveryPartial }

// RestoreVoter is a voter of a membership.
type RestoreVoter struct {
	// name is the member's name in etcd.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// id is its ID in etcd.
	// +optional
	ID EtcdID `json:"id,omitempty"`
	// peerURLs are the URLs by which the other members reach it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=1024
	PeerURLs []string `json:"peerURLs,omitempty"`
}

// MemberNames are the members that the task works on. They are those of its spec, unless a restore has found other voters in the data.
func (t *EtcdMemberTask) MemberNames() (names []string) {
	if t.Spec.Config.Restore != nil && len(t.Status.Members) > 0 {
		for _, m := range t.Status.Members {
			names = append(names, m.Name)
		}
		return names
	}
	for _, m := range t.Spec.Members {
		names = append(names, m.Name)
	}
	return names
}
