package restore

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Names of the steps. SuspendDruid, ReleaseDruid, CreatePod and CompareHashes are those of package roll.
const (
	// SurveyData creates pods that read the members' data, and RecordSurvey records what they say.
	SurveyData   roll.Name = "SurveyData"
	RecordSurvey roll.Name = "RecordSurvey"
	// CheckRebuild creates the claims for the new data, and a pod that tries the source's new volume and etcd's programs.
	CheckRebuild roll.Name = "CheckRebuild"
	// StopMembers scales the StatefulSet to zero, behind a scheduling gate, and StartMembers undoes that.
	StopMembers  roll.Name = "StopMembers"
	StartMembers roll.Name = "StartMembers"
	// ForgetPod deletes a pod whose node is out of service.
	ForgetPod roll.Name = "ForgetPod"
	// RebuildSource makes the new data of the source, and RebuildTargets that of all others. RecordVolumes records where it is.
	RebuildSource  roll.Name = "RebuildSource"
	RebuildTargets roll.Name = "RebuildTargets"
	RecordVolumes  roll.Name = "RecordVolumes"
	// CheckEmptyVolumes starts pods that read the old volumes which seem to be empty.
	CheckEmptyVolumes roll.Name = "CheckEmptyVolumes"
	// RemoveWorkers deletes the pods that have made the data, and CleanUp everything else that the task has created for itself.
	RemoveWorkers roll.Name = "RemoveWorkers"
	CleanUp       roll.Name = "CleanUp"
	// PlaceVolumes gives a member its new volumes.
	PlaceVolumes roll.Name = "PlaceVolumes"
)

// WhileStopped is the argument of RecordSurvey after the members were stopped.
const WhileStopped = "stopped=true"

// readWithin is how long a pod may take to begin reading a member's data. After that the data is unknown, for example because its node is dead.
const readWithin = 3 * time.Minute

// attachWithin is how long it may take if it waits for its volume. Kubernetes detaches one from a dead node only after 6 minutes.
const attachWithin = 10 * time.Minute

// View is everything that a decision depends on.
type View struct {
	Objects
	Now time.Time
	// Cluster has the name and the namespace for commands, and no kind.
	Cluster model.Key
	// Desired is Run, Paused or Aborted. Begun: the first step was recorded. Confirmed: a person has confirmed the choice.
	Desired          v1alpha1.TaskDesired
	Begun, Confirmed bool
	Request          v1alpha1.Restore
	// Druid: etcd-druid runs the StatefulSet. Suspended: the task has suspended that.
	Druid, Suspended bool
	// Hibernated: the Etcd has no replicas. Its members can't start, because etcd-druid's configuration then names none.
	Hibernated bool
	// EtcdReplicas are those of the Etcd. Adopted: the task names EtcdMembers, and not claims.
	EtcdReplicas int
	Adopted      bool
	// SuspensionLost: somebody has removed the task's annotations from the Etcd since.
	SuspensionLost bool
	// Record is what the task has recorded. Replicas is its number of replicas; 0: the members were not stopped.
	Replicas int
	Data     []v1alpha1.RestoreData
	// ScaledToZero: the StatefulSet had no replicas then.
	ScaledToZero bool
	// Stated is the recorded statement. Nil: there is none.
	Stated *v1alpha1.RestoreStatement
	// Asked: a person was asked to confirm it.
	Asked bool
	// Stored is the latest backup, as it was read back; nil: it was not. FromBackup: it is what is restored.
	Stored     *v1alpha1.RestoreBackup
	FromBackup bool
	// Recorded: the task has recorded the volumes with the new data, of all members. From then on it only goes forward.
	Recorded bool
	// Made is what the task has recorded of that data. Nil: nothing.
	Made *v1alpha1.RestoreMade
	// Started: the task has recorded the step that starts the members. Starting: nothing has followed it.
	Started, Starting bool
	// CreatesPodsSince is when the task first recorded step CreatePod. It is zero if the task has not recorded that step.
	CreatesPodsSince time.Time
	// ChecksEmptySince is when the task recorded step CheckEmptyVolumes. It is zero if the task has not recorded that step.
	ChecksEmptySince time.Time
	// KeepsVolumes: it has recorded old volumes. A new cluster has none.
	KeepsVolumes bool
	// ConfirmedMember was the source when the members were stopped, and ConfirmedRevision its revision.
	ConfirmedMember   string
	ConfirmedRevision int64
	// NewestAtRebuild is what Newest was when the new data was begun. 0: it was not.
	NewestAtRebuild int64
	// Refused is why the task has begun to release what it holds. Nil: it has not.
	Refused *v1alpha1.RestoreRefusal
	// Unfenced are the members that answer at the address of a pod that was deleted without its kubelet.
	Unfenced []string
	// Compared: the restored members' data was compared. Unequal says how it differs.
	Compared bool
	Unequal  string
	// Written: each has accepted a write.
	Written bool
	// Tried: pods have tried the new volumes, and the connection between them.
	Tried bool
	// LastProgress is when the task was created, or has recorded its last step.
	LastProgress time.Time
	// Live is what the members answer, by name.
	Live map[string]Live
	// Published is the highest revision that any member has ever published, and PublishedAt when. Zero: unknown.
	Published   int64
	PublishedAt time.Time
	// PublishedIDs are those of the members.
	PublishedIDs []string
	// Identified: a member has published the ID of a cluster.
	Identified bool
	// Announced is the last revision in the backup by the sidecar's Leases. 0: unknown.
	Announced int64
	// BackedUp: the sidecar has announced a full snapshot of the restored cluster. LastStep is when the last step was recorded.
	BackedUp bool
	LastStep time.Time
	// LargestDB is the size in bytes of the largest database that a member has reported. It is 0 if no size is known.
	LargestDB int64
	// StatusLags: the status of the Etcd or of an EtcdMember does not show the restored members yet.
	StatusLags bool
}

// Live is what a member answers.
type Live struct {
	// Answers: it returned its status. Serves: it answered a linearizable read, which takes a quorum. Why says why not.
	Answers, Serves bool
	// NotAsked: it could not be asked, which proves nothing about it.
	NotAsked bool
	Why      string
	// Denied: it has refused to report its status. LoginNeedsQuorum: only because it can't check the password without one.
	Denied, LoginNeedsQuorum bool
	// ClusterID, Revision and Alarms are in its status. If it does not answer, the first two are what it has published last.
	ClusterID, Alarms string
	Revision          int64
	// Listed is the length of its member list.
	Listed int
	// Ready: its pod is. Stuck says why etcd does not start there.
	Ready bool
	Stuck string
	// Outdated is set if the pod template has changed since the member's pod was created.
	Outdated bool
}

// DataOf finds the data of a member. Nil: none is recorded.
func DataOf(all []v1alpha1.RestoreData, member string) *v1alpha1.RestoreData {
	i := slices.IndexFunc(all, func(d v1alpha1.RestoreData) bool { return d.Member == member })
	if i < 0 {
		return nil
	}
	return &all[i]
}

func isTrue(b *bool) bool { return b != nil && *b }

// Source is the member's data to restore: what the request names, or the best. Nil: there is none.
func (v *View) Source() *v1alpha1.RestoreData {
	if v.Request.Member == "" {
		for _, h := range Histories(v.Data) {
			if usable(h[0]) {
				return h[0]
			}
		}
		consistent := func(d *v1alpha1.RestoreData) bool { return damaged(d) && !isTrue(d.Inconsistent) }
		return cmp.Or(v.bestDamaged(consistent), v.bestDamaged(damaged))
	}
	named := DataOf(v.Data, v.Request.Member)
	if named == nil || !(readable(named) || damaged(named)) {
		return nil
	}
	// A member that serves stands for its side of a split. Another one of that side may have the last writes.
	source := named
	for i := range v.Data {
		if d := &v.Data[i]; usable(named) && usable(d) && together(named, d) && compareLogs(d, source) > 0 {
			source = d
		}
	}
	return source
}

// usable data is restored without being named, and counts for a quorum.
func usable(d *v1alpha1.RestoreData) bool {
	return (d.State == v1alpha1.RestoreDataSound || d.State == v1alpha1.RestoreDataInUse) && !isTrue(d.Superseded)
}

// readable data can be restored.
func readable(d *v1alpha1.RestoreData) bool { return usable(d) || isTrue(d.Alarmed) }

// votes says whether data is that of a voter. A member that was replaced while it was down has the same name, and does not know it. Without IDs it may be.
func votes(d *v1alpha1.RestoreData, voters []v1alpha1.RestoreVoter) bool {
	return d.MemberID == "" || len(voters) == 0 || slices.ContainsFunc(voters, func(v v1alpha1.RestoreVoter) bool { return v.ID == "" || v.ID == d.MemberID })
}

// Elsewhere says that a snapshot, a backup or a kept volume is restored, and not a member's data.
func (v *View) Elsewhere() bool {
	return v.Request.Source != v1alpha1.RestoreFromSurvivor || v.RestoresBackup()
}
