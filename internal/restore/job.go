package restore

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ArchiveDir is the directory, beside those of claim templates, where a volume is mounted that is no member's.
const ArchiveDir = "archive"

// FetchedFile links to the copy of a snapshot that was read as its owner.
const FetchedFile = ".fetched"

// PodUIDVariable has the UID of the source's pod, which tells a restart of its container from a new pod.
const PodUIDVariable = "POD_UID"

// Layout says where on its volumes a member's data is: paths that begin with the name of the claim template.
type Layout struct {
	// Data is etcd's --data-dir.
	Data string `json:"data"`
	// WAL is etcd's --wal-dir. Empty: it has none of its own.
	WAL string `json:"wal,omitempty"`
}

// Peer is a member of a membership.
type Peer struct {
	Name     string   `json:"name"`
	PeerURLs []string `json:"peerURLs"`
	// Pod is the name of its pod, if that is another.
	Pod string `json:"pod,omitempty"`
	// Advertised are the URLs of its settings. It gets them if PeerURLs is empty, after the stored membership has shown that the data is this cluster's.
	Advertised []string `json:"advertised,omitempty"`
}

// Voter is a member that votes.
type Voter struct {
	Peer
	ID string `json:"id,omitempty"`
}

// Found is what a pod has found on a member's volumes. It is the message of the ended container, which may have 4096 bytes.
type Found struct {
	Layout Layout `json:"layout,omitzero"`
	// Sound: etcd can start with the data. Corrupt says what is proven to be wrong. Empty says that there is no data.
	Sound   bool   `json:"sound,omitempty"`
	Corrupt string `json:"corrupt,omitempty"`
	Empty   bool   `json:"empty,omitempty"`
	// Blank is true if the volumes have nothing worth keeping: etcd has never stored a write on them, and they have no other copy of data.
	Blank bool `json:"blank,omitempty"`
	// Recovery is what corrupt data still gives. The numbers below are then those of that, and Unapplied counts only writes.
	Recovery v1alpha1.RestoreRecovery `json:"recovery,omitempty"`
	// Inconsistent: it lacks more than the last writes.
	Inconsistent bool `json:"inconsistent,omitempty"`
	// InUse: an etcd runs on the data.
	InUse bool `json:"inUse,omitempty"`
	// Err is why the data could not be judged.
	Err string `json:"error,omitempty"`

	ClusterID string `json:"clusterID,omitempty"`
	MemberID  string `json:"memberID,omitempty"`
	// Term and Index are those of the log's last entry.
	Term     uint64 `json:"term,omitempty"`
	Index    uint64 `json:"index,omitempty"`
	Revision int64  `json:"revision,omitempty"`
	// Unapplied is how many entries at the end of the log the database has not applied.
	Unapplied int64 `json:"unapplied,omitempty"`
	// Keys is the number of keys, if a count was requested.
	Keys int64 `json:"keys,omitempty"`
	// Size of the database in bytes, and Needed the size of a volume to which it can be restored, if this one is smaller.
	Size   int64 `json:"size,omitempty"`
	Needed int64 `json:"needed,omitempty"`
	// Written is when the log was last written to.
	Written time.Time `json:"written,omitzero"`
	// Removed: by its own data it was removed from the cluster.
	Removed bool `json:"removed,omitempty"`
	// Learner: by its own data it does not vote.
	Learner bool `json:"learner,omitempty"`
	// Origin is a checksum of the log's first request. Empty: the log no longer has it.
	Origin string `json:"origin,omitempty"`
	// Hashes are those of sound data.
	Hashes []v1alpha1.RestoreHash `json:"hashes,omitempty"`
	// Terms are the last MaxTerms with committed entries.
	Terms []v1alpha1.RestoreTerm `json:"terms,omitempty"`
	// Alarms are those of all members, as the database has applied them.
	Alarms []model.Alarm `json:"alarms,omitempty"`
	// V2Keys: keys were written with the v2 API.
	V2Keys bool `json:"v2Keys,omitempty"`
	// Voters are the membership without learners.
	Voters []Voter `json:"voters,omitempty"`
	// IDs are those of the present and the removed members.
	IDs []string `json:"ids,omitempty"`
	// Version is the minor version of the cluster.
	Version string `json:"version,omitempty"`
}

// How many member IDs and terms a pod reports.
const (
	MaxKnownIDs = 48
	MaxTerms    = 8
)

// Original is what a database has said of itself before it was restored.
type Original struct {
	Revision int64 `json:"revision,omitempty"`
	Voters   int   `json:"voters,omitempty"`
	// IDs are those of the present and the removed members, with spaces between them.
	IDs string `json:"ids,omitempty"`
}

// Job describes the work of a pod of a restore.
type Job struct {
	// Layout is where the new data goes. From is where the source has its own, if that is a member's. Zero: in the same place.
	Layout Layout `json:"layout"`
	From   Layout `json:"from,omitzero"`
	// FromMember has that data on its volumes. Empty: Member has.
	FromMember string `json:"fromMember,omitempty"`
	// Member is the one whose data is made, and Members are all of the new cluster.
	Member  Peer   `json:"member"`
	Members []Peer `json:"members"`
	// Upload: the snapshot is sent to the pod. Archive: it is created from a member's data on a volume, of which nothing else is known.
	Upload  bool `json:"upload,omitempty"`
	Archive bool `json:"archive,omitempty"`
	// Snapshot: it is a file on a volume, at Path, or the newest of the Cluster if that is a directory.
	Snapshot bool   `json:"snapshot,omitempty"`
	Path     string `json:"path,omitempty"`
	Cluster  string `json:"cluster,omitempty"`
	// Damaged: the data at From is corrupt, and what it still has is restored; a part only with AllowLoss. AddLog: its log is applied to the snapshot.
	Damaged   bool `json:"damaged,omitempty"`
	AllowLoss bool `json:"allowLoss,omitempty"`
	AddLog    bool `json:"addLog,omitempty"`
	// Token distinguishes the new cluster from all others.
	Token string `json:"token"`
	// Former is the ID of the cluster that the data is from.
	Former string `json:"former,omitempty"`
	// Version is the minor version that etcd's programs must have. Empty: any.
	Version string `json:"version,omitempty"`
	// Size is that of the source's database in bytes. 0: unknown.
	Size int64 `json:"size,omitempty"`
	// Published is the highest revision that clients or backups can know. Those of the new cluster are higher.
	Published int64 `json:"published,omitempty"`
	// Namespace is that of the members, and Service their StatefulSet's. By these another cluster's snapshot is recognised.
	Namespace string `json:"namespace,omitempty"`
	Service   string `json:"service,omitempty"`
}

// Made is what a pod has made.
type Made struct {
	Err string `json:"error,omitempty"`
	// Final: another attempt would fail in the same way.
	Final bool `json:"final,omitempty"`
	// NoRoom: because the new volume is too small.
	NoRoom    bool   `json:"noRoom,omitempty"`
	ClusterID string `json:"clusterID,omitempty"`
	MemberID  string `json:"memberID,omitempty"`
	Revision  int64  `json:"revision,omitempty"`
	// Source: the pod is the source's. Only that counts the keys, and lists the alarms that the data has kept, with commas between them.
	Source bool   `json:"source,omitempty"`
	Keys   int64  `json:"keys,omitempty"`
	Alarms string `json:"alarms,omitempty"`
	// Bare: the snapshot had no checksum. Log ends a sentence about the log that was to be applied to it.
	Bare bool   `json:"bare,omitempty"`
	Log  string `json:"log,omitempty"`
	// LogApplied: that log has continued the snapshot.
	LogApplied bool `json:"logApplied,omitempty"`
	// From is the source, with the writes of that log.
	From Original `json:"from,omitzero"`
	// Owner is the user who may read the snapshot, if the pod has failed because its own may not. 0: no other user, or only root.
	Owner int64 `json:"owner,omitempty"`
}
