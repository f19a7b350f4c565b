package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// RestoreSnapshot is the snapshot that was chosen for a task. The facts about an uploaded file are what the client has stated.
type RestoreSnapshot struct {
	// location names the snapshot, in the form of the plugin's --from.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Location string `json:"location,omitempty"`
	// state is Sound, Corrupt, or Lost if there is no snapshot. The field is absent if the snapshot was not checked when it was chosen.
	// +optional
	State RestoreDataState `json:"state,omitempty"`
	// message explains the state, or else the doubt.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// takenAt is the time in the name that the plugin has given to the file.
	// +optional
	TakenAt *metav1.Time `json:"takenAt,omitempty"`
	// sha256 is the checksum of the whole file, as sha256sum prints it. Only a verification sets the field.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	SHA256 string `json:"sha256,omitempty"`
	// origin distinguishes clusters that have the same name. Only a bucket records the origin.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Origin string `json:"origin,omitempty"`
	// newest is true if the snapshot was chosen as the cluster's newest in a directory. Only such a snapshot can be late.
	// +optional
	Newest *bool `json:"newest,omitempty"`
	// intervalSeconds is the time between the newest snapshots. The field is absent unless these snapshots are evenly spaced.
	// +optional
	// +kubebuilder:validation:Minimum=1
	IntervalSeconds int64 `json:"intervalSeconds,omitempty"`
	// doubt says why another snapshot may be better: LowerRevision, FewerKeys, Disputed or SeveralOrigins.
	// +optional
	Doubt SnapshotDoubt `json:"doubt,omitempty"`
	// doubtSince is when the first snapshot with the lower revision or the fewer keys was saved.
	// +optional
	DoubtSince *metav1.Time `json:"doubtSince,omitempty"`
	// candidates lists the files in the snapshot's directory among which a user must choose, if the snapshot is damaged or in doubt.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	// +kubebuilder:validation:items:MaxLength=320
	Candidates []string `json:"candidates,omitempty"`
	// fault says why the snapshot fails a verification. The field is absent if the snapshot passes, and for a task that restores the cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Fault string `json:"fault,omitempty"`
	// warning describes a doubt that is too old to fail a verification.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Warning string `json:"warning,omitempty"`
}

// MaxSnapshotCandidates is the maximum length of RestoreSnapshot.Candidates.
const MaxSnapshotCandidates = 4

// SnapshotDoubt is a reason why another snapshot may be better than the newest.
// +kubebuilder:validation:Enum=LowerRevision;FewerKeys;Disputed;SeveralOrigins
type SnapshotDoubt string

const (
	// DoubtLowerRevision means that an earlier snapshot has a higher revision.
	DoubtLowerRevision SnapshotDoubt = "LowerRevision"
	// DoubtFewerKeys means that an earlier snapshot has more than twice the keys.
	DoubtFewerKeys SnapshotDoubt = "FewerKeys"
	// DoubtDisputed means that the members had different data when the snapshot was saved.
	DoubtDisputed SnapshotDoubt = "Disputed"
	// DoubtSeveralOrigins means that several clusters with the same name have saved snapshots in the directory.
	DoubtSeveralOrigins SnapshotDoubt = "SeveralOrigins"
)

// BackupVerdict is the result of verifying a backup: Passed or Failed.
// +kubebuilder:validation:Enum=Passed;Failed
type BackupVerdict string

const (
	// BackupPassed means that the backup can be restored, and is neither late nor in doubt.
	BackupPassed BackupVerdict = "Passed"
	// BackupFailed means that the backup is missing, damaged, late or in doubt.
	BackupFailed BackupVerdict = "Failed"
)

// RestoreRehearsal is a backup from which a member's data was built, and on which etcd has started.
type RestoreRehearsal struct {
	// backup names the backup, in the form of the plugin's --from. The name of an uploaded file is what the client has stated.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Backup string `json:"backup,omitempty"`
	// takenAt is the time up to which the backup contains all writes. The time of a snapshot comes from the name that the plugin has given to
	// the file. The field is absent if the time is unknown.
	// +optional
	TakenAt *metav1.Time `json:"takenAt,omitempty"`
	// ageSeconds is the time from takenAt to the end of the rehearsal.
	// +optional
	AgeSeconds *int64 `json:"ageSeconds,omitempty"`
	// revision is the last revision in the backup.
	// +required
	// +kubebuilder:validation:Minimum=1
	Revision int64 `json:"revision,omitempty"`
	// keys is the number of keys after etcd has started, excluding deleted keys.
	// +required
	// +kubebuilder:validation:Minimum=0
	Keys *int64 `json:"keys,omitempty"`
	// alarms lists the alarms that the restored data keeps, such as NOSPACE.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=64
	Alarms []string `json:"alarms,omitempty"`
	// durationSeconds is the time from the task's first step until etcd had started. That includes the new volume and the upload of a file.
	// +required
	DurationSeconds *int64 `json:"durationSeconds,omitempty"`
	// etcdVersion is the version of the etcd that has started, such as 3.6.12.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	EtcdVersion string `json:"etcdVersion,omitempty"`
	// emptyDir is true if the data was built in an emptyDir, because the members' StorageClass has no provisioner. The duration then
	// does not predict the duration of a restore.
	// +optional
	EmptyDir *bool `json:"emptyDir,omitempty"`
}
