package restore

import (
	"strconv"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The controller cannot mount volumes, so worker pods read and build the data. This file defines the JSON messages between both sides. The
// controller sends a Job, and a worker reports Found or Made.

// ArchiveDir is the directory in which a worker mounts a volume that does not belong to a member. The members' volumes are mounted beside
// that directory, under the names of their PVC templates.
const ArchiveDir = "archive"

// ArchiveDirOf returns the directory for one of the volumes of an archive.
func ArchiveDirOf(index int) string {
	if index == 0 {
		return ArchiveDir
	}
	return ArchiveDir + "-" + strconv.Itoa(index)
}

// RoleSource labels the worker that builds the new data. Only that worker accepts a snapshot file.
const RoleSource = "source"

// FetchedFile is the name of the copy of a snapshot that was read as the snapshot's owner.
const FetchedFile = ".fetched"

// PodUIDVariable is the environment variable with the UID of the sender's worker. The UID distinguishes a restarted container from a new
// pod.
const PodUIDVariable = "POD_UID"

// Layout says where a member's data is on its volumes. Each path begins with the name of a PVC template.
type Layout struct {
	// Data is etcd's --data-dir.
	Data string `json:"data"`
	// WAL is etcd's --wal-dir. It is empty if the WAL is in the data directory.
	WAL string `json:"wal,omitempty"`
	// IDFile is the file in which a start script keeps the member's ID. It is empty if there is no such file.
	IDFile string `json:"idFile,omitempty"`
}

// Peer is an entry of a member list.
type Peer struct {
	Name     string   `json:"name"`
	PeerURLs []string `json:"peerURLs"`
	// Pod is the name of the member's pod. It is empty if the pod has the member's name.
	Pod string `json:"pod,omitempty"`
	// Advertised lists the peer URLs in the member's settings. If PeerURLs is empty, the member gets these URLs, but only after the stored
	// member list has shown that the data belongs to this cluster.
	Advertised []string `json:"advertised,omitempty"`
}

// Voter is a member that votes.
type Voter struct {
	Peer
	ID string `json:"id,omitempty"`
}

// Found is a worker's report on a member's volumes. The report is the container's termination message, which is limited to 4096 bytes.
type Found struct {
	Layout Layout `json:"layout,omitzero"`
	// OtherFiles names the files that are neither etcd's nor the ID file.
	OtherFiles string `json:"otherFiles,omitempty"`
	// Sound is true if etcd can start with the data. Corrupt describes proven damage. Empty is true if there is no data.
	Sound   bool   `json:"sound,omitempty"`
	Corrupt string `json:"corrupt,omitempty"`
	Empty   bool   `json:"empty,omitempty"`
	// Blank is true if the volumes have nothing worth keeping: etcd has never stored a write on them, and they have no other copy of data.
	Blank bool `json:"blank,omitempty"`
	// Recovery says how much of corrupt data can be recovered. If Recovery is set, the numbers below describe the recoverable part, and
	// Unapplied counts only writes.
	Recovery v1alpha1.RestoreRecovery `json:"recovery,omitempty"`
	// Inconsistent is true if the recoverable part lacks more than the last writes.
	Inconsistent bool `json:"inconsistent,omitempty"`
	// InUse is true if a running etcd uses the data.
	InUse bool `json:"inUse,omitempty"`
	// Err says why the data could not be checked.
	Err string `json:"error,omitempty"`

	ClusterID string `json:"clusterID,omitempty"`
	MemberID  string `json:"memberID,omitempty"`
	// Term and Index identify the log's last entry.
	Term     uint64 `json:"term,omitempty"`
	Index    uint64 `json:"index,omitempty"`
	Revision int64  `json:"revision,omitempty"`
	// Unapplied is how many entries at the end of the log the database has not applied. It is 0 if the member has had a leader, but no write.
	Unapplied int64 `json:"unapplied,omitempty"`
	// Keys is the number of keys, if a count was requested.
	Keys int64 `json:"keys,omitempty"`
	// Size is the size of the database in bytes. Needed is the volume size that a restore needs. Needed is set only if the current volume
	// is smaller.
	Size   int64 `json:"size,omitempty"`
	Needed int64 `json:"needed,omitempty"`
	// Written is when the log was last written to.
	Written time.Time `json:"written,omitzero"`
	// Removed is true if the member's own data shows that the member was removed from the cluster.
	Removed bool `json:"removed,omitempty"`
	// Learner is true if the member's own data lists the member as a learner.
	Learner bool `json:"learner,omitempty"`
	// Origin is a checksum of the log's first request. It is empty if the log no longer contains that request.
	Origin string `json:"origin,omitempty"`
	// Hashes is set only for intact data.
	Hashes []v1alpha1.RestoreHash `json:"hashes,omitempty"`
	Checksums
	// Entries has checksums of some requests in the log. EndEntries has the requests that the job has asked about.
	Entries    string `json:"entries,omitempty"`
	EndEntries string `json:"endEntries,omitempty"`
	// WithoutLog is true if damaged data has no readable entry in a WAL.
	WithoutLog bool `json:"withoutLog,omitempty"`
	// LogStart is the index from which the log has every entry. LastCommitted is the index of the last committed request.
	LogStart      uint64 `json:"logStart,omitempty"`
	LastCommitted uint64 `json:"lastCommitted,omitempty"`
	// Began is when the cluster was first started. It is zero if the log has lost its beginning.
	Began time.Time `json:"began,omitzero"`
	// Terms lists the last MaxTerms terms that have committed entries.
	Terms []v1alpha1.RestoreTerm `json:"terms,omitempty"`
	// Alarms lists the alarms of all members that the database has applied.
	Alarms []model.Alarm `json:"alarms,omitempty"`
	// V2Keys is true if keys were written with the v2 API.
	V2Keys bool `json:"v2Keys,omitempty"`
	// Voters is the member list without learners.
	Voters []Voter `json:"voters,omitempty"`
	// IDs lists the IDs of the current and the removed members.
	IDs []string `json:"ids,omitempty"`
	// Version is the minor version of the cluster.
	Version string `json:"version,omitempty"`
}

// Checksums lets a task compare the contents of two databases. Only Auth is set if the keys were not read.
type Checksums struct {
	// Checkpoints has checksums of the keys at round revisions. EndCheckpoints has those at the revisions that the job has asked about.
	Checkpoints    string `json:"checkpoints,omitempty"`
	EndCheckpoints string `json:"endCheckpoints,omitempty"`
	// Compacted is the compact revision, and Auth is a checksum of the users and the roles.
	Compacted int64  `json:"compacted,omitempty"`
	Auth      string `json:"auth,omitempty"`
	// AuthEnabled is true if authentication is switched on. Both facts about authentication are known even if the keys were not read.
	AuthEnabled bool `json:"authEnabled,omitempty"`
}

// MaxKnownIDs and MaxTerms limit the lists in a worker's report.
const (
	MaxKnownIDs = history.MaxKnownIDs
	MaxTerms    = 8
)

// Original describes a database before it was restored.
type Original struct {
	Revision int64 `json:"revision,omitempty"`
	Voters   int   `json:"voters,omitempty"`
	// IDs has the IDs of the current and the removed members, separated by spaces.
	IDs string `json:"ids,omitempty"`
	// Checksums is empty unless the job has requested checkpoints.
	Checksums
}

// Job tells a worker which data to build. A Reader gets only Ends, Indexes and Responds.
type Job struct {
	// Layout is where the new data goes. From is where the source member has its data. From is zero if both places are the same.
	Layout Layout `json:"layout"`
	From   Layout `json:"from,omitzero"`
	// FromMember is the member whose volumes have the source data. If FromMember is empty, Member has the data.
	FromMember string `json:"fromMember,omitempty"`
	// Member is the member whose data is built. Members lists all members of the new cluster.
	Member  Peer   `json:"member"`
	Members []Peer `json:"members"`
	// Upload is true if the snapshot is sent to the worker. Archive is true if the source is an archived volume, about which nothing else
	// is known.
	Upload  bool `json:"upload,omitempty"`
	Archive bool `json:"archive,omitempty"`
	// Uploaded takes the place of Upload once the members are stopped, because nobody sends the snapshot again.
	Uploaded bool `json:"uploaded,omitempty"`
	// Snapshot is true if the source is the file at Path on a volume. If Path is a directory, the newest snapshot of Cluster is used.
	Snapshot bool   `json:"snapshot,omitempty"`
	Path     string `json:"path,omitempty"`
	Cluster  string `json:"cluster,omitempty"`
	// Before, unless it is zero, restricts that choice to earlier snapshots.
	Before time.Time `json:"before,omitzero"`
	// Damaged is true if the data at From is corrupt and must be recovered. AllowLoss allows a partial recovery. AddLog is true if the WAL
	// at From is applied to the snapshot.
	Damaged   bool `json:"damaged,omitempty"`
	AllowLoss bool `json:"allowLoss,omitempty"`
	AddLog    bool `json:"addLog,omitempty"`
	// Rehearse is true if the worker starts etcd on the new data, which no member can use afterwards.
	Rehearse bool `json:"rehearse,omitempty"`
	// Paced is true if members may be serving, so that the worker must not delay their syncs.
	Paced bool `json:"paced,omitempty"`
	// Checkpoints is true if the worker hashes the source, so that the source can be compared with other copies. That reads every value.
	Checkpoints bool `json:"checkpoints,omitempty"`
	// Ends lists the last revisions of those copies, at which the source is hashed too. Indexes lists their last requests.
	Ends    []int64 `json:"ends,omitempty"`
	Indexes []int64 `json:"indexes,omitempty"`
	// Responds is true if the member has reported the state of its data, so that a Reader need not check the pages of a locked database.
	Responds bool `json:"responds,omitempty"`
	// Token distinguishes the new cluster from all others.
	Token string `json:"token"`
	// BootstrapToken is the token from which the member IDs are derived. If it is empty, Token is used.
	BootstrapToken string `json:"bootstrapToken,omitempty"`
	// Former is the ID of the cluster that the data is from.
	Former string `json:"former,omitempty"`
	// Version is the minor version that etcd's programs must have. If Version is empty, any version is accepted.
	Version string `json:"version,omitempty"`
	// Size is the size of the source's database in bytes, or 0 if the size is unknown.
	Size int64 `json:"size,omitempty"`
	// Published is the highest revision that a client or a backup can have seen. The new cluster starts above that revision.
	Published int64 `json:"published,omitempty"`
	// Namespace and Service belong to the members' StatefulSet. The worker uses both names to recognize another cluster's snapshot.
	Namespace string `json:"namespace,omitempty"`
	Service   string `json:"service,omitempty"`
}

// Made is a worker's report on the data that the worker has built.
type Made struct {
	Err string `json:"error,omitempty"`
	// Final is true if another attempt would fail in the same way.
	Final bool `json:"final,omitempty"`
	// NoRoom is true if the worker failed because the new volume is too small.
	NoRoom    bool   `json:"noRoom,omitempty"`
	ClusterID string `json:"clusterID,omitempty"`
	MemberID  string `json:"memberID,omitempty"`
	Revision  int64  `json:"revision,omitempty"`
	// Digest is a checksum of the new database, which is equal for all members.
	Digest string `json:"digest,omitempty"`
	// Source is true for the sender's worker. Only that worker sets Keys, and lists the remaining alarms in Alarms, separated by commas.
	Source bool   `json:"source,omitempty"`
	Keys   int64  `json:"keys,omitempty"`
	Alarms string `json:"alarms,omitempty"`
	// Bare is true if the snapshot had no checksum. Log completes a sentence about the WAL that was to be applied to the snapshot.
	Bare bool   `json:"bare,omitempty"`
	Log  string `json:"log,omitempty"`
	// Snapshot has the name and the time of the file that the worker has read from a PVC.
	Snapshot string `json:"snapshot,omitempty"`
	// Choice describes that file, also if the worker has refused it. The location is a path on the PVC.
	Choice *v1alpha1.RestoreSnapshot `json:"choice,omitempty"`
	// Rehearsed is true if etcd has started on the new data. EtcdVersion is the version of that etcd.
	Rehearsed   bool   `json:"rehearsed,omitempty"`
	EtcdVersion string `json:"etcdVersion,omitempty"`
	// LogEnd is the last entry of that WAL which was applied. It is 0 if the WAL did not continue the snapshot.
	LogEnd uint64 `json:"logEnd,omitempty"`
	// From describes the source, including the writes from the WAL.
	From Original `json:"from,omitzero"`
	// Owner is the user who may read the snapshot, if the worker failed for lack of permission. It is 0 if there is no such user other than
	// root.
	Owner int64 `json:"owner,omitempty"`
}
