package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TaskRestore describes the data that a restore task has found, and the data that the task restores.
type TaskRestore struct {
	// statement describes which data is restored, to how many voters, and what is lost. The statement is available before you confirm the
	// restore. The task updates the statement after reading the data of the stopped members.
	// +optional
	Statement *RestoreStatement `json:"statement,omitempty"`
	// notes lists sentences to read before you confirm the restore. They say what happens next, and give the evidence and the side effects
	// that the statement lacks. The task sets the notes while waiting for confirmation. The wording can change between releases.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=2048
	Notes []string `json:"notes,omitempty"`
	// summary is a short form of the statement and the notes, for display. The wording can change between releases.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Summary []RestoreLine `json:"summary,omitempty"`
	// choices lists the newest copy of each history, and the task's own source. The task sets the list when it refuses the source, and
	// when it asks you to confirm a source that leaves out another copy.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Choices []RestoreChoice `json:"choices,omitempty"`
	// askedAt is when the task began to wait for confirmation. From then on, the number of voters does not change.
	// +optional
	AskedAt *metav1.Time `json:"askedAt,omitempty"`
	// consent records which copies of data the confirmation covers. The task sets the field when it asks for confirmation, or else before
	// it stops the members.
	// +optional
	Consent *RestoreConsent `json:"consent,omitempty"`

	// source is the member whose data is restored.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Source string `json:"source,omitempty"`
	// replicas is the number of replicas that the StatefulSet gets when the task starts the members.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Replicas *int32 `json:"replicas,omitempty"`
	// scaledToZero is true if the StatefulSet had no replicas. In that case, replicas is the number of members, and the members are started
	// only with restored data.
	// +optional
	ScaledToZero *bool `json:"scaledToZero,omitempty"`
	// confirmedRevision is the revision that the source member's data had when the restore was confirmed. The task does not restore older
	// data instead.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ConfirmedRevision int64 `json:"confirmedRevision,omitempty"`
	// setUID is the UID of the cluster's StatefulSet.
	// +optional
	SetUID UID `json:"setUID,omitempty"`
	// publishedRevision is the highest revision that any member, snapshot or backup was known to have. The restored cluster starts at a
	// higher revision.
	// +optional
	// +kubebuilder:validation:Minimum=0
	PublishedRevision int64 `json:"publishedRevision,omitempty"`
	// data describes the data that was found on each member's volumes.
	// +optional
	// +listType=map
	// +listMapKey=member
	// +kubebuilder:validation:MaxItems=15
	Data []RestoreData `json:"data,omitempty"`
	// idleChecksum identifies the StatefulSet's generation and the members' PVCs before the data was first read. The field is absent if
	// members could run at that time. While the checksum matches, intact data is not read again, and counts as read after the stop.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	IdleChecksum string `json:"idleChecksum,omitempty"`
	// archives lists the requested archive, and the archives whose data is not proven to exist in another copy.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=15
	Archives []RestoreArchive `json:"archives,omitempty"`
	// hasArchives is true if the cluster has archives, including those that the task does not read.
	// +optional
	HasArchives *bool `json:"hasArchives,omitempty"`

	// emptyArchives lists the archives in which the task has found nothing to restore, and whose places in archives were needed for others.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=253
	EmptyArchives []string `json:"emptyArchives,omitempty"`
	// continued lists the archives that the restored cluster continues, as pv/NAME or volumesnapshot/NAME. The list is recorded together with
	// the new volumes. A later restore of that cluster needs no consent for these archives.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=280
	Continued []string `json:"continued,omitempty"`
	// givenUp lists the archives of continued that the source is not proven to contain, and whose loss you have accepted.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=280
	GivenUp []string `json:"givenUp,omitempty"`
	// bootstrapToken is the initial cluster token in the pod template. The restored members get the IDs that etcd derives from this
	// token, so that etcd still refuses to bootstrap a member again. If the field is absent, the members get new IDs.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	BootstrapToken string `json:"bootstrapToken,omitempty"`
	// oldCluster is set if the source is compared with the data of the cluster that spec.config.restore.oldCluster names. The field is
	// absent if the task only makes a copy.
	// +optional
	OldCluster *RestoreOldCluster `json:"oldCluster,omitempty"`
	// backup is the result of reading the latest backup from the store.
	// +optional
	Backup *RestoreBackup `json:"backup,omitempty"`
	// snapshot describes the snapshot that was chosen on a PVC, or that the client uploads.
	// +optional
	Snapshot *RestoreSnapshot `json:"snapshot,omitempty"`
	// verdict is Passed or Failed when a task with verifyOnly has ended. The field is absent if the task has ended without checking the backup.
	// +optional
	Verdict BackupVerdict `json:"verdict,omitempty"`
	// rehearsal is set when etcd has started on the restored data.
	// +optional
	Rehearsal *RestoreRehearsal `json:"rehearsal,omitempty"`
	// fromBackup is true if the task restores the backup instead of a member's data.
	// +optional
	FromBackup *bool `json:"fromBackup,omitempty"`
	// made describes the restored data, and is recorded together with the new volumes. The field remains absent if the agent in the task's
	// pods is too old to report this information.
	// +optional
	Made *RestoreMade `json:"made,omitempty"`
	// snapshotOwner is the user ID with which a snapshot on a PVC is read, if etcd's user lacks permission. If the field is absent, the
	// snapshot is read as etcd's user.
	// +optional
	// +kubebuilder:validation:Minimum=1
	SnapshotOwner int64 `json:"snapshotOwner,omitempty"`
	// version is the cluster's minor version of etcd, such as 3.6. The field is absent if the version is unknown.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	Version string `json:"version,omitempty"`
	// refusal explains why the task cleans up and ends without restoring the cluster.
	// +optional
	Refusal *TaskRefusal `json:"refusal,omitempty"`
}

// RestoreStatement is the source, size and loss of a restore.
type RestoreStatement struct {
	// source describes the data, such as "the data of main-2".
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Source string `json:"source,omitempty"`
	// revision is the revision of the source data. A member's WAL can add later revisions. The field is absent if the revision is unknown.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// identity indicates whether the data belongs to this cluster: Same, Other or Unknown. Clusters that were bootstrapped with the same
	// peer URLs and token have the same IDs, and count as the same cluster.
	// +required
	Identity RestoreIdentity `json:"identity,omitempty"`
	// voters is the number of members in the restored cluster. Their names are in status.members.
	// +required
	// +kubebuilder:validation:Minimum=1
	Voters int32 `json:"voters,omitempty"`
	// formerVoters is the number of voters in the newest data. The field is absent if the number is unknown.
	// +optional
	// +kubebuilder:validation:Minimum=1
	FormerVoters int32 `json:"formerVoters,omitempty"`
	// loss says whether acknowledged writes are lost: None, AtLeast or Unknown.
	// +required
	Loss RestoreLoss `json:"loss,omitempty"`
	// lostWrites is the minimum number of lost revisions if loss is AtLeast. There is no upper bound.
	// +optional
	// +kubebuilder:validation:Minimum=1
	LostWrites int64 `json:"lostWrites,omitempty"`
}

// RestoreLoss says whether a restore loses acknowledged writes.
// +kubebuilder:validation:Enum=None;AtLeast;Unknown
type RestoreLoss string

const (
	// LossNone means that there is proof that no write is lost. Every possible quorum includes a voter whose WAL was read completely, and
	// the newest of these WALs is restored.
	LossNone RestoreLoss = "None"
	// LossAtLeast means that the cluster is known to have had later revisions.
	LossAtLeast RestoreLoss = "AtLeast"
	// LossUnknown means that a loss is neither proven nor ruled out.
	LossUnknown RestoreLoss = "Unknown"
)

// RestoreIdentity indicates whether data belongs to the cluster that is being restored.
// +kubebuilder:validation:Enum=Same;Other;Unknown
type RestoreIdentity string

const (
	// IdentitySame means that the data is on the cluster's own PVCs or in the cluster's backup store, or shares a member ID with the
	// cluster.
	IdentitySame RestoreIdentity = "Same"
	// IdentityOther means that the data shares no member ID with the cluster, and that nothing explains the difference.
	IdentityOther RestoreIdentity = "Other"
	// IdentityUnknown means that the IDs are inconclusive.
	IdentityUnknown RestoreIdentity = "Unknown"
)

// RestoreMade is the data that every member of the restored cluster starts with.
type RestoreMade struct {
	// clusterID is the ID of the new cluster.
	// +required
	ClusterID EtcdID `json:"clusterID,omitempty"`
	// revision is the first revision of the new cluster. All earlier revisions are compacted.
	// +required
	// +kubebuilder:validation:Minimum=1
	Revision int64 `json:"revision,omitempty"`
	// keys is the number of keys at the first revision, as counted in the source. The field is absent if there are no keys.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Keys int64 `json:"keys,omitempty"`
	// alarms lists the alarms that remain in the restored data, such as "CORRUPT of main-1". The cluster refuses writes until the alarms
	// are disarmed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=300
	Alarms []string `json:"alarms,omitempty"`
}

// RestoreRefusal explains why a task does not restore the cluster.
type RestoreRefusal = TaskRefusal

// TaskRefusal explains why a task that has begun does not continue.
type TaskRefusal struct {
	// reason is the reason with which the task ends.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason,omitempty"`
	// message explains the refusal.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Message string `json:"message,omitempty"`
	// rule is the number of the safety rule that stops the task.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Rule int32 `json:"rule,omitempty"`
}

// RestoreBackup is a backup that was restored to a temporary volume and checked.
type RestoreBackup struct {
	// state is Sound (the backup is intact), Corrupt (the backup cannot be restored), Lost (there is no backup) or Unknown.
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
	// keys is the number of keys, excluding deleted keys.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Keys int64 `json:"keys,omitempty"`
	// dbSize is the size of the restored database.
	// +optional
	DBSize *resource.Quantity `json:"dbSize,omitempty"`
	// takenAt is the time up to which the backup contains all writes. The time comes from the snapshot Lease that has the backup's
	// revision. The field is absent if the time is unknown.
	// +optional
	TakenAt *metav1.Time `json:"takenAt,omitempty"`
	// late says which snapshots were overdue when the backup was read. That fails a task with verifyOnly, but never stops a restore.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Late string `json:"late,omitempty"`
	// checkpoints lists checksums of the keys at round revisions, in the same form as for a member's data.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Checkpoints string `json:"checkpoints,omitempty"`

	// alarms lists the alarms that are stored in the backup, such as NOSPACE. A restored cluster can refuse writes
	// until the alarms are disarmed.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=64
	Alarms *[]string `json:"alarms,omitempty"` // The pointer keeps code compiling that compares this struct with ==.
}

// RestoreDataState is the state of a member's data: Sound, Corrupt, Lost, InUse or Unknown.
// +kubebuilder:validation:Enum=Sound;Corrupt;Lost;InUse;Unknown
type RestoreDataState string

const (
	// RestoreDataSound means that etcd can start with the data.
	RestoreDataSound RestoreDataState = "Sound"
	// RestoreDataCorrupt means that etcd cannot start with the data, or has raised the CORRUPT alarm for the member.
	RestoreDataCorrupt RestoreDataState = "Corrupt"
	// RestoreDataLost means that the volume is missing or empty.
	RestoreDataLost RestoreDataState = "Lost"
	// RestoreDataInUse means that the member is running. The data is read after the member has stopped.
	RestoreDataInUse RestoreDataState = "InUse"
	// RestoreDataUnknown means that the data could not be read.
	RestoreDataUnknown RestoreDataState = "Unknown"
)

// RestoreData is the data of a member.
type RestoreData struct {
	// member is the member's name.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Member string `json:"member,omitempty"`
	// state is Sound (etcd can start with the data), Corrupt, Lost (the volume is missing or empty), InUse (the member is running) or
	// Unknown (the data could not be read).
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
	// volume is the PersistentVolume with the data.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Volume string `json:"volume,omitempty"`
	// node is the node on which the data was read. The new volume of the source member must be usable on this node.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Node string `json:"node,omitempty"`
	// fencedAddress is the IP address of the member's pod, if the pod's node was unreachable. The restore stops if the member responds at
	// this address.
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
	// index is the index of the log's last entry. If the terms are equal, the data with the higher index is newer.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Index int64 `json:"index,omitempty"`
	// revision is the revision of the database, excluding log entries that have not been applied.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Revision int64 `json:"revision,omitempty"`
	// unapplied is the number of entries at the end of the log that have not been applied to the database. Each entry can add one revision.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Unapplied int64 `json:"unapplied,omitempty"`
	// neededSize is the size that a new volume needs for this data. The field is absent if the member's own volume is large enough.
	// +optional
	NeededSize *resource.Quantity `json:"neededSize,omitempty"`
	// writtenAt is when the log was last written to.
	// +optional
	WrittenAt *metav1.Time `json:"writtenAt,omitempty"`
	// beganAt is when the cluster of this data was first started. The field is absent if the log has lost its beginning.
	// +optional
	BeganAt *metav1.Time `json:"beganAt,omitempty"`
	// dataSince is when the first volume with this data was requested. The field is absent if the time is unknown.
	// +optional
	DataSince *metav1.Time `json:"dataSince,omitempty"`

	// stopped is true if the data was read after the task had stopped all members. Such data no longer changes.
	// +optional
	Stopped *bool `json:"stopped,omitempty"`
	// empty is true if the member's volumes had no data when they were read after all members had stopped. Such volumes can be pruned.
	// +optional
	Empty *bool `json:"empty,omitempty"`
	// removed is true if the member's own data shows that the member was removed from the cluster.
	// +optional
	Removed *bool `json:"removed,omitempty"`
	// superseded is true if the data dates from before an earlier restore, and is on a PVC that no voter uses. The task ignores such data.
	// +optional
	Superseded *bool `json:"superseded,omitempty"`
	// knownIDs lists the IDs of the current and removed members in the data. If the list has the maximum length, some IDs may be missing.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=48
	KnownIDs []EtcdID `json:"knownIDs,omitempty"`
	// learner is true if the member's own data shows that the member does not vote.
	// +optional
	Learner *bool `json:"learner,omitempty"`
	// alarmed is true if the state is Corrupt only because the CORRUPT alarm is raised for the member. Such data is restored if you name
	// the member as the source.
	// +optional
	Alarmed *bool `json:"alarmed,omitempty"`
	// recovery is how much of corrupt data can be recovered: Whole, Partial, or WithSnapshot if the log is usable only together with a
	// snapshot. If recovery is set, term, index and revision describe the recoverable data. The field is absent if nothing can be
	// recovered.
	// +optional
	Recovery RestoreRecovery `json:"recovery,omitempty"`
	// inconsistent is true if a Partial recovery lacks more than the last writes, so that any key may be missing or outdated. The task
	// prefers other members' data and the backup.
	// +optional
	Inconsistent *bool `json:"inconsistent,omitempty"`
	// served is true if the member had quorum when the data was first read.
	// +optional
	Served *bool `json:"served,omitempty"`
	// v2Keys is true if keys were written with etcd's v2 API. These keys are not restored.
	// +optional
	V2Keys *bool `json:"v2Keys,omitempty"`
	// origin is a checksum of the first request in the log. The checksum distinguishes clusters that were bootstrapped with the same IDs.
	// The field is absent if the checksum is unknown.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	Origin string `json:"origin,omitempty"`
	// dataPath is the location of the data directory. The value is the name of a volume claim template, followed by a path on that volume.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	DataPath string `json:"dataPath,omitempty"`
	// walPath is the location of the WAL directory, in the same form as dataPath. The field is absent if the WAL is in the data directory.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	WALPath string `json:"walPath,omitempty"`
	// idFile is the file that contains only the member's ID, in the same form as dataPath. Many start scripts keep such a file.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	IDFile string `json:"idFile,omitempty"`
	// otherFiles names the remaining files on the volumes that are not etcd's.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	OtherFiles string `json:"otherFiles,omitempty"`
	// voters lists the voters that are recorded in the data.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	Voters []RestoreVoter `json:"voters,omitempty"`
	// hashes lists checksums of intact data at several revisions, oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Hashes []RestoreHash `json:"hashes,omitempty"`
	// checkpoints lists checksums of the keys at round revisions, as REVISION:HASH with spaces between them. An equal checkpoint
	// shows that two copies of data have one history up to that revision.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Checkpoints string `json:"checkpoints,omitempty"`
	// entries lists checksums of some entries of the log, as INDEX:TERM:CHECKSUM with spaces between them. Logs with different entries at
	// the same index and term belong to different histories.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Entries string `json:"entries,omitempty"`
	// terms are the last raft terms with committed entries in the WAL, the oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Terms []RestoreTerm `json:"terms,omitempty"`

	// logStart is the index from which the WAL has every entry. The field is absent if no WAL was read.
	// +optional
	// +kubebuilder:validation:Minimum=1
	LogStart int64 `json:"logStart,omitempty"`

	// withoutLog is true if the WAL is missing, or has no readable entry.
	// +optional
	WithoutLog *bool `json:"withoutLog,omitempty"`

	// lastCommitted is the index of the last request that is certainly committed. The field is absent if the index is unknown.
	// +optional
	// +kubebuilder:validation:Minimum=1
	LastCommitted int64 `json:"lastCommitted,omitempty"`

	// compactRevision is the lowest revision at which the keys can be read. The field is absent if no compaction is known.
	// +optional
	// +kubebuilder:validation:Minimum=1
	CompactRevision int64 `json:"compactRevision,omitempty"`

	// auth is a checksum of the users and the roles. The field is absent if they were not read.
	// +optional
	// +kubebuilder:validation:MaxLength=16
	Auth string `json:"auth,omitempty"`

	// authEnabled is true if the data has authentication switched on.
	// +optional
	AuthEnabled *bool `json:"authEnabled,omitempty"`

	// ends says what this data has where other copies end. The field is set only if checkpoints and entries have not settled a comparison.
	// +optional
	Ends *RestoreEnds `json:"ends,omitempty"`
}

// RestoreTerm is a range of committed entries that one leader has written.
type RestoreTerm struct {
	// term is the raft term of the entries.
	// +required
	// +kubebuilder:validation:Minimum=1
	Term int64 `json:"term,omitempty"`
	// first is the index of the term's first committed entry in the WAL.
	// +required
	// +kubebuilder:validation:Minimum=1
	First int64 `json:"first,omitempty"`
	// last is the index of the term's last committed entry in the WAL.
	// +required
	// +kubebuilder:validation:Minimum=1
	Last int64 `json:"last,omitempty"`
}

// RestoreHash is a checksum of keys and their values. This checksum differs from the hash that etcd reports.
type RestoreHash struct {
	// revision is the revision at which the keys were hashed.
	// +required
	// +kubebuilder:validation:Minimum=1
	Revision int64 `json:"revision,omitempty"`
	// hash is the checksum in hexadecimal.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	Hash string `json:"hash,omitempty"`
}

// RestoreRecovery is how much of corrupt data can be recovered.
// +kubebuilder:validation:Enum=Whole;Partial;WithSnapshot
type RestoreRecovery string

// Values of RestoreRecovery.
const (
	// RecoveryWhole means that every write that the member had can be recovered.
	RecoveryWhole RestoreRecovery = "Whole"
	// RecoveryPartial means that the recovered data lacks writes, or may lack writes.
	RecoveryPartial RestoreRecovery = "Partial"
	// RecoveryWithSnapshot means that the log is usable but the database is not, so a snapshot is needed.
	RecoveryWithSnapshot RestoreRecovery = "WithSnapshot"
)

// Suffices reports whether the data can be restored without a snapshot.
func (r RestoreRecovery) Suffices() bool { return r == RecoveryWhole || r == RecoveryPartial }

// RestoreVoter is a voter that is recorded in a member's data.
type RestoreVoter struct {
	// name is the member's name in etcd.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// id is the member's ID in etcd.
	// +optional
	ID EtcdID `json:"id,omitempty"`
	// peerURLs are the URLs at which the other members reach this member.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=1024
	PeerURLs []string `json:"peerURLs,omitempty"`
}

// MemberNames returns the names of the members that the task works on. These are the members in the spec, unless a restore has found other
// voters in the data.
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
