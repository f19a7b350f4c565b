package restore

import (
	"fmt"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Steps that read the latest backup back.
const (
	// ReadBackup has the cluster's own backup sidecar restore it to a temporary volume, and RecordBackup records what is there.
	ReadBackup   roll.Name = "ReadBackup"
	RecordBackup roll.Name = "RecordBackup"
)

// backupWithin is how long reading a backup may take. After that it is unknown.
const backupWithin = time.Hour

// verify decides for a task that only reads the backup back. The cluster may serve.
func (v *View) verify() *roll.Decision {
	switch {
	case v.Desired == v1alpha1.DesiredAborted:
		return v.abort()
	case !v.Set.Exists:
		return refuse(8, v1alpha1.TaskReasonNoStatefulSet, "the StatefulSet does not exist, and its backup sidecar is needed to read the backup: create it again from its manifest, with replicas: 0")
	case !v.Store:
		return v.noStore()
	}
	if d := v.readBackup(); d != nil {
		return d
	}
	switch {
	case v.Stored.State != v1alpha1.RestoreDataSound:
		return v.badBackup()
	case v.Stored.Message != "":
		return refuse(8, v1alpha1.TaskReasonBackupUnusable, "the backup can be restored up to revision %d, but %s", v.Stored.Revision, v.Stored.Message)
	case v.Left:
		return act(CleanUp, "", "", "delete what the task has created for itself")
	}
	return &roll.Decision{Kind: roll.Done, Reason: v1alpha1.TaskReasonSucceeded, Message: "the backup can be restored: " + v.backup()}
}

func (v *View) noStore() *roll.Decision {
	if of := v.Request.BackupOf; of != "" {
		return refuse(7, v1alpha1.TaskReasonNoStore, "there is no StatefulSet %s with a backup sidecar of etcd-druid and a store: name another source with --from", of)
	}
	return refuse(7, v1alpha1.TaskReasonNoStore, "no container of the StatefulSet is a backup sidecar of etcd-druid with a store")
}

func (v *View) badBackup() *roll.Decision {
	return refuse(8, v1alpha1.TaskReasonBackupUnusable, "the backup can't be restored: %s", v.Stored.Message)
}

// readBackup has the latest backup read, once.
func (v *View) readBackup() *roll.Decision {
	switch r := v.BackupReader; {
	case v.Request.BackupOf != "" && !v.Fresh():
		return refuse(8, v1alpha1.TaskReasonNoSource, "the target may have had data, which the backup of %s would replace: restore into a new StatefulSet", v.Request.BackupOf)
	case v.Request.BackupOf != "" && len(v.PeersElsewhere()[0].PeerURLs) == 0:
		return refuse(7, v1alpha1.TaskReasonNotSupported, "the peer URLs of the target are unknown: set etcd's --initial-advertise-peer-urls in its template")
	case v.Stored != nil && r.Exists:
		return act(RemoveWorkers, "", "", "delete the pod that has read the backup")
	case v.Stored != nil:
		return nil
	case !r.Exists:
		return act(ReadBackup, "", "", "restore the latest backup to a temporary volume, to check it")
	case r.Done || v.Now.Sub(r.Created) > backupWithin:
		return act(RecordBackup, "", "", "record the state of the backup")
	default:
		return wait(0, v1alpha1.TaskReasonSurveying, "%s", strings.TrimSuffix("restoring the latest backup to a temporary volume: "+r.Message, ": "))
	}
}

// needsBackup says whether the choice depends on the backup. If the sidecar has announced it as older than a member's data, it does not, and the task need
// not wait until it is read.
func (v *View) needsBackup(source *v1alpha1.RestoreData) bool {
	if v.Request.Source == v1alpha1.RestoreFromBackup {
		return true
	}
	mayBeNewer := source == nil || damaged(source) || v.Announced == 0 || v.Announced > last(source)
	return isTrue(v.Request.CompareBackup) && v.Store && mayBeNewer
}

// last is the highest revision that a member's data can have.
func last(d *v1alpha1.RestoreData) int64 { return d.Revision + d.Unapplied }

// RestoresBackup says that the backup is restored. What was chosen before the members were stopped is recorded, and does not change afterwards.
func (v *View) RestoresBackup() bool {
	switch {
	case v.Request.Source == v1alpha1.RestoreFromBackup || v.FromBackup:
		return true
	case v.Replicas > 0 || v.Stored == nil || v.Stored.State != v1alpha1.RestoreDataSound:
		return false
	}
	source := v.Source()
	return source == nil || v.Stored.Revision > last(source) || (damaged(source) && v.backupIsBetter(source))
}

// backup describes the backup.
func (v *View) backup() string {
	text := fmt.Sprintf("revision %d, %s", v.Stored.Revision, plural.Of(v.Stored.Keys, "key"))
	if t := v.Stored.TakenAt; t != nil {
		text += ", with all writes until " + utc(t.Time)
	}
	return text
}

// besides says how the backup compares with the member's data that is restored.
func (v *View) besides() string {
	switch {
	case v.Stored != nil && v.Stored.State == v1alpha1.RestoreDataSound:
		return fmt.Sprintf("; the backup has revision %d", v.Stored.Revision)
	case v.Stored != nil:
		return "; the backup can't be restored: " + v.Stored.Message
	case v.Announced > 0 && isTrue(v.Request.CompareBackup):
		return fmt.Sprintf("; the backup has revision %d", v.Announced)
	}
	return ""
}

// backedUpWithin is how long the task waits for the first backup of a cluster that serves again, and for druid's status. It grows with the database.
const backedUpWithin = 3 * time.Minute

// restored ends a restore. The sidecar takes a full snapshot by itself, because the revisions after its last one are compacted. Until then the store has
// only the old cluster.
func (v *View) restored() *roll.Decision {
	backup, patient := "", v.Desired != v1alpha1.DesiredAborted && v.Now.Sub(v.LastStep) < estimate.Timeout(backedUpWithin, v.LargestDB)
	switch {
	case !v.Druid || !v.Store:
	case v.BackedUp:
		backup = ", and has a new full backup"
	case patient:
		return wait(0, v1alpha1.TaskReasonStarting, "the cluster serves; waiting for the first full snapshot of its backup sidecar")
	default:
		backup = fmt.Sprintf(", but has no backup yet: run '%s'", advice.Plugin("snapshot").For(v.Cluster).With("--to backup"))
	}
	if v.StatusLags && patient {
		return wait(0, v1alpha1.TaskReasonStarting, "the cluster serves; waiting until etcd-druid's Leases and conditions show the new members")
	}
	if v.StatusLags {
		backup += ". Its status does not show that yet: see " + advice.Plugin("doctor").For(v.Cluster).With("--live").Quoted()
	}
	message := "the cluster is restored" + backup + "; " + describeLoss(v.Stated) + ". Restart programs that watch keys or hold leases, such as API servers and controllers"
	if v.shrinks(v.Stated) {
		message += fmt.Sprintf(". Put replicas: %d into your manifest, since scaling up can start a second cluster", v.Stated.Voters)
	}
	if v.KeepsVolumes {
		message += ". The old volumes are kept"
	}
	message += v.describeReadiness() + v.adviseInitialState()
	return &roll.Decision{Kind: roll.Done, Reason: v1alpha1.TaskReasonSucceeded, Message: message}
}
