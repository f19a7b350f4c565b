package restore

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// View contains all facts on which a decision depends. The executor builds a new View for each decision.
type View struct {
	Objects
	Now time.Time

	// The following fields come from the task's spec.

	// Cluster has the name and the namespace for printed commands. The kind is not set.
	Cluster model.Key
	Request v1alpha1.Restore
	// SnapshotLocation says where the user has the snapshot that is uploaded. It is empty if the location is unknown.
	SnapshotLocation string
	// Desired is Run, Paused or Aborted.
	Desired v1alpha1.TaskDesired
	// Confirmed is true if the user has confirmed the statement.
	Confirmed bool
	// AllowDowntime is true if the user lets the task stop a cluster that has a quorum.
	AllowDowntime bool
	// IsCommandGone is true if the command that has created an unconfirmed task has long given no sign of life.
	IsCommandGone bool
	// IsPlan is true if the user only wants to see what the task would do.
	IsPlan bool
	// Adopted is true if the task names EtcdMembers, and false if the task names PVCs. For a fresh cluster, only EtcdMembers prove the intended size.
	Adopted bool
	// Script describes a start script that erases data.
	Script safety.ErasingScript

	// The following fields come from the task's status, and determine the phase.

	// StoppedReplicas is the number of replicas that step StopMembers has recorded for the later start. It is 0 before that step.
	StoppedReplicas int
	// VolumesRecorded is true if the new volumes of all members are recorded. From then on, the task cannot return to the old data.
	VolumesRecorded bool
	// Started is true if step StartMembers is recorded. StartedAt is when that step was last recorded.
	Started   bool
	StartedAt time.Time
	// Refused is the recorded reason why the task fails, or nil.
	Refused *v1alpha1.RestoreRefusal
	// Choices is the list that was recorded with that refusal, or with the request for confirmation.
	Choices []v1alpha1.RestoreChoice

	// The following fields come from the task's status, and describe the progress within the phases.

	// Begun is true if any step is recorded.
	Begun bool
	// LastProgress is when the task recorded its last step, or else when the task was created.
	LastProgress time.Time
	// Data is the result of the latest survey.
	Data []v1alpha1.RestoreData
	// IdleAtSurvey is the IdleChecksum from before the first survey. It is empty if members may have run during that survey.
	IdleAtSurvey string
	// Archives lists the requested archive, and the archives whose data is not proven to exist in another copy.
	Archives []v1alpha1.RestoreArchive
	// HasArchives is true if the cluster has any archive, even if that list lacks the archive.
	HasArchives bool
	// ArchivesUnlisted says why that list may be incomplete. It is empty if all archives could be listed.
	ArchivesUnlisted string
	// OldCluster is set if the task fills a new cluster, and the data that the old cluster has left behind counts.
	OldCluster *v1alpha1.RestoreOldCluster
	// Backup is the result of reading the latest backup. It is nil if the backup was not read.
	Backup *v1alpha1.RestoreBackup
	// Snapshot is the snapshot that was chosen on a PVC, or that the user uploads. It is nil while that is unknown.
	Snapshot *v1alpha1.RestoreSnapshot
	// Rehearsal is the recorded result of a rehearsal. It is nil until then.
	Rehearsal *v1alpha1.RestoreRehearsal
	// FromBackup is true if the backup is recorded as the source.
	FromBackup bool
	// Tried is true if workers have tried the new volumes and the connection between the workers.
	Tried bool
	// HasReleasedOldVolumes is true if no worker may keep an old volume mounted until the members are stopped.
	HasReleasedOldVolumes bool
	// HasPreparedSurvey is true if the task has recorded step PrepareSurvey.
	HasPreparedSurvey bool
	// NeedsExitToReport is true if the sender's log could not be read.
	NeedsExitToReport bool
	// Statement is the recorded statement, or nil.
	Statement *v1alpha1.RestoreStatement
	// Asked is true if the task has asked the user to confirm the statement.
	Asked bool
	// ConfirmableSince is when the task has asked, or else when a task was created that is confirmed already. Otherwise, it is zero.
	ConfirmableSince time.Time
	// Consent lists the copies that the confirmation covers. It is nil until the task asks, or stops the members.
	Consent *v1alpha1.RestoreConsent
	// ScaledToZero is true if the StatefulSet already had no replicas when the task stopped the members.
	ScaledToZero bool
	// ConfirmedMember and ConfirmedRevision describe the source at the time when the members were stopped.
	ConfirmedMember   string
	ConfirmedRevision int64
	// NewestAtRebuild is the highest known revision at the time when the task began to build the new data. It is 0 before that time.
	NewestAtRebuild int64
	// ChecksEmptySince is when the task recorded step CheckEmptyVolumes. It is zero before that step.
	ChecksEmptySince time.Time
	// Made is the recorded description of the new data, or nil.
	Made *v1alpha1.RestoreMade
	// OldVolumes lists the old volumes that are recorded as archives. A new cluster has no old volumes.
	OldVolumes []string
	// LastStep is when the task recorded its last step. It is zero until the new volumes are recorded.
	LastStep time.Time
	// Starting is true if StartMembers is the last recorded step, and is not done.
	Starting bool
	// CreatesPodsSince is when the task first recorded step CreatePod. It is zero before that step.
	CreatesPodsSince time.Time
	// Compared is true if the started members' data was compared. Unequal describes the difference, if there is one.
	Compared bool
	Unequal  string
	// NotCompared says why the task has given up that comparison. It is otherwise empty.
	NotCompared string
	// MutualCheck is the comparison of the started members with each other, or nil.
	MutualCheck *v1alpha1.TaskDataCheck
	// Copies lists the cluster's archives. It is set only if the started members lack data.
	Copies []model.Archive
	// Written is true if each restored member has accepted a write.
	Written bool

	// The following fields come from the members and their EtcdMembers.

	// EarlierClaims names the PVCs of a volume claim template that the StatefulSet no longer has. The task does not read these PVCs.
	EarlierClaims []string
	// Live has the members' responses, by member name.
	Live map[string]Live
	// Access has the Secrets with which the controller queries the members.
	Access model.Access
	// Unfenced lists the members that still respond at the address of a pod that was deleted by force.
	Unfenced []string
	// Published is the highest revision that a member or the backup sidecar has ever published, at the time PublishedAt. Zero means unknown.
	Published   int64
	PublishedAt time.Time
	// PublishedIDs lists the member IDs that the members have published.
	PublishedIDs []string
	// Identified is true if a member has published a cluster ID or a revision.
	Identified bool
	// LargestDB is the size in bytes of the largest database that a member has reported. It is 0 if no size is known.
	LargestDB int64

	// The following fields concern etcd-druid.

	// Druid is true if etcd-druid manages the StatefulSet.
	Druid bool
	// Suspended is true if the task has suspended etcd-druid's reconciliation.
	Suspended bool
	// SuspensionLost is true if someone has since removed the task's annotations from the Etcd resource.
	SuspensionLost bool
	// EtcdReplicas is the number of replicas in the Etcd resource.
	EtcdReplicas int
	// Hibernated is true if the Etcd resource has no replicas. Members cannot start then, because etcd-druid's configuration lists no members.
	Hibernated bool
	// Announced is the backup's last revision according to the sidecar's Leases. It is 0 if the revision is unknown.
	Announced int64
	// AnnouncedAt is when the sidecar last renewed those Leases, and FullSnapshotAt is when the last full snapshot was taken.
	AnnouncedAt, FullSnapshotAt time.Time
	// BackedUp is true if the sidecar has announced a full snapshot of the restored cluster.
	BackedUp bool
	// StatusLags is true if the status of the Etcd resource or of an EtcdMember does not show the restored members yet.
	StatusLags bool
}

// Live is the result of querying a member.
type Live struct {
	// Answers is true if the member returned its status. Serves is true if the member served a linearizable read, which requires a quorum.
	Answers, Serves bool
	// NotAsked is true if the controller could not send the query. That proves nothing about the member.
	NotAsked bool
	// IsSilent is true if etcd has been running for longer than TransientErrorTimeout, and connections to the pod get no reply.
	IsSilent bool
	// Held is true if the action Hold keeps the member stopped.
	Held bool
	// Why explains why the member does not respond or serve.
	Why string
	// Denied is true if the member refused to report its status. LoginNeedsQuorum is true if the only cause is that etcd cannot check a password without
	// a quorum.
	Denied, LoginNeedsQuorum bool
	// NeedsPassword is true if authentication is enabled, and no client certificate names a user.
	NeedsPassword bool
	// ClusterID, Alarms and Revision come from the member's status. If the member does not respond, ClusterID and Revision are the last published values.
	ClusterID, Alarms string
	Revision          int64
	// AppliedIndex is the last raft entry that the member has applied.
	AppliedIndex int64
	// Listed has the sorted IDs of the member list that the member reports.
	Listed []string
	// Ready is true if the member's pod is ready.
	Ready bool
	// Unready names the container or the readiness gate that keeps the pod from being ready. It may be empty.
	Unready string
	// RunningSince is when etcd's container started. It is zero if that is unknown.
	RunningSince time.Time
	// Stuck explains why etcd does not start in the pod. It is empty if no cause is known.
	Stuck string
	// Outdated is true if the pod template has changed since the member's pod was created.
	Outdated bool
}

// HasStoppedMembers reports whether the task has recorded step StopMembers. The result stays true after the members have started again.
func (v *View) HasStoppedMembers() bool { return v.StoppedReplicas > 0 }

// HasUserConfirmed reports whether the choice of the source is behind the task. A task that was created with its confirmation has shown the user
// nothing, so that task is confirmed only when the members stop.
func (v *View) HasUserConfirmed() bool { return (v.Asked && v.Confirmed) || v.HasStoppedMembers() }

// IsBeforeFirstRead reports whether the task has recorded neither a member's data nor an archive, and may read archives.
func (v *View) IsBeforeFirstRead() bool {
	return len(v.Data) == 0 && len(v.Archives) == 0 && v.Archive == ""
}

// IsSurveyed reports whether the task has tried to read the data of every member and of every archive.
func (v *View) IsSurveyed() bool {
	return len(v.Data) > 0 && !slices.ContainsFunc(v.All(), func(m Member) bool { return NeedsRead(DataOf(v.Data, m.Name)) }) &&
		!slices.ContainsFunc(v.Archives, func(a v1alpha1.RestoreArchive) bool { return IsTrue(a.Pending) })
}

// AreVolumesPlaced reports whether the PVCs of all members are bound to the new volumes.
func (v *View) AreVolumesPlaced() bool {
	return !slices.ContainsFunc(v.Members, func(m Member) bool { return !m.HasNewVolumes() })
}

// DesiredReplicas returns the replicas of the Etcd resource, or else of the StatefulSet.
func (v *View) DesiredReplicas() int {
	if v.Hibernated {
		return 0
	}
	return cmp.Or(v.EtcdReplicas, v.Set.Replicas)
}

// WantsNoMembers reports whether the cluster's owner has scaled the cluster to zero, so that no member will respond.
// With the gate, the task itself has set the zero replicas.
func (v *View) WantsNoMembers() bool { return v.Hibernated || (v.Set.Replicas == 0 && !v.Set.Gated) }

// IsFresh reports whether the cluster has never had data. A fresh cluster may receive another cluster's data, because nothing can be replaced by
// mistake.
func (v *View) IsFresh() bool {
	return !v.Identified && !v.Druid && hasNoData(v.Data)
}

// IsRehearsal reports whether a task that only verifies a backup builds a member's data, and starts etcd on that data.
func (v *View) IsRehearsal() bool {
	return IsTrue(v.Request.VerifyOnly) && (v.Request.Source != v1alpha1.RestoreFromBackup || IsTrue(v.Request.Rehearse))
}

// IsNewCluster reports whether the task fills a new cluster. Archives of the cluster's name then belong to an earlier cluster.
func (v *View) IsNewCluster() bool { return IsTrue(v.Request.NewCluster) && v.IsFresh() }

// IsCopy reports whether a restore only copies a cluster that keeps serving. Such a restore loses nothing and affects no
// client, so its screens mention neither. Unlike IsNewCluster, the result stays true after the members have started.
func IsCopy(request v1alpha1.Restore, old *v1alpha1.RestoreOldCluster, data []v1alpha1.RestoreData) bool {
	return IsTrue(request.NewCluster) && !IsTrue(request.AllowDataLoss) && old == nil && hasNoData(data)
}

// IsCopy calls the function of that name.
func (v *View) IsCopy() bool { return IsCopy(v.Request, v.OldCluster, v.Data) }

func hasNoData(data []v1alpha1.RestoreData) bool {
	return len(data) > 0 && !slices.ContainsFunc(data, func(d v1alpha1.RestoreData) bool { return d.State != v1alpha1.RestoreDataLost })
}

// IsArchiveRefused reports whether the requested archive cannot be used. Another cluster's volume is accepted if this cluster has never had
// data, as with restore --into.
func (v *View) IsArchiveRefused() bool { return v.Archive != "" && !(v.OtherCluster && v.IsFresh()) }

// FindMember returns a member or a surplus member, or nil if no member has that name.
func (v *View) FindMember(name string) *Member {
	all := v.All()
	if i := slices.IndexFunc(all, func(m Member) bool { return m.Name == name }); i >= 0 {
		return &all[i]
	}
	return nil
}

// HasAnyServed reports whether HasServed is true for any member.
func (v *View) HasAnyServed() bool {
	return slices.ContainsFunc(v.All(), func(m Member) bool { return v.HasServed(m.Name) })
}

// HasStandby reports whether any member has a Standby.
func (v *View) HasStandby() bool {
	return slices.ContainsFunc(v.All(), func(m Member) bool { return m.Standby.Exists })
}

// Counts reports whether an archive needs consent if the source leaves the archive out. The earlier archives of a new cluster do not.
func (v *View) Counts(a *v1alpha1.RestoreArchive) bool {
	return !v.IsNewCluster() || (v.OldCluster != nil && a.Cluster == v.Request.OldCluster)
}

// CanMembersRejoin reports whether a member without data joins the other members automatically, and never bootstraps a cluster.
func (v *View) CanMembersRejoin() bool { return v.Druid || v.Set.Agent }

// HasServed reports whether a member has a quorum, or had a quorum during the survey.
func (v *View) HasServed(member string) bool {
	d := DataOf(v.Data, member)
	return v.Live[member].Serves || (d != nil && IsTrue(d.Served))
}

// ReportedData returns the sender's description of the new data. It returns nil if the sender's worker has not reported yet.
func (v *View) ReportedData() *v1alpha1.RestoreMade {
	i := slices.IndexFunc(v.Members, func(m Member) bool { return m.Maker.Made.Source })
	if i < 0 {
		return nil
	}
	made := v.Members[i].Maker.Made
	alarms := strings.FieldsFunc(made.Alarms, func(r rune) bool { return r == ',' })
	return &v1alpha1.RestoreMade{ClusterID: v1alpha1.EtcdID(made.ClusterID), Revision: made.Revision, Keys: made.Keys, Alarms: alarms}
}

// DataOf returns the surveyed data of a member, or nil if none is recorded.
func DataOf(all []v1alpha1.RestoreData, member string) *v1alpha1.RestoreData {
	return history.DataOf(all, member)
}

// NeedsRead reports whether data has yet to be read, or to be read again for a question about the ends of other copies. d may be nil.
func NeedsRead(d *v1alpha1.RestoreData) bool {
	return d == nil || (d.Ends != nil && IsTrue(d.Ends.Pending))
}

// ArchiveNamed returns the record of an archive, or nil if there is none.
func ArchiveNamed(all []v1alpha1.RestoreArchive, name string) *v1alpha1.RestoreArchive {
	i := slices.IndexFunc(all, func(a v1alpha1.RestoreArchive) bool { return a.Name == name })
	if i < 0 {
		return nil
	}
	return &all[i]
}

// VolumesOf returns the names of an archive and of its companions.
func VolumesOf(a *v1alpha1.RestoreArchive) []string { return append([]string{a.Name}, a.Companions...) }

// IsTrue reports whether an optional field is set to true.
func IsTrue(b *bool) bool { return b != nil && *b }
