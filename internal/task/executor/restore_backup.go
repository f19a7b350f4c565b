package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/backups"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// announced returns the backup's latest snapshot, according to the Leases that the backup sidecar renews with each snapshot.
func (e *restoreEngine) announced(ctx context.Context) (last model.Snapshot, err error) {
	c := e.c
	if of := e.view.Request.BackupOf; of != "" {
		c, err = e.restorer.cluster(ctx, model.Key{Kind: model.KindEtcd, Namespace: e.t.Namespace, Name: of})
	}
	if errors.Is(err, errNoCluster) {
		return last, nil
	}
	if err != nil {
		return last, err
	}
	return lastSnapshot(c.Backups.Value), nil
}

func lastSnapshot(b model.Backups) model.Snapshot {
	last := model.Snapshot{Time: b.Full.Time, Revision: max(b.Full.Revision, b.Delta.Revision)}
	if b.Delta.Time.After(last.Time) {
		last.Time = b.Delta.Time // The sidecar's check counts even if there were no new writes.
	}
	return last
}

// readBackup starts a pod that reads the backup. The latest announced snapshot, which the store must contain, is recorded on the pod.
func (e *restoreEngine) readBackup(ctx context.Context) error {
	announced, err := e.announced(ctx)
	if err != nil {
		return err
	}
	return e.restorer.ReadBackup(ctx, e.c, e.t, announced)
}

// recordBackup records what the pod has found in the backup.
func (e *restoreEngine) recordBackup() {
	e.restoreStatus().Backup = storedBackup(e.view.BackupReader)
	if e.view.Request.BackupOf == "" && restore.IsTrue(e.view.Request.VerifyOnly) {
		e.restoreStatus().Backup.Late = backups.DescribeLateStore(e.c, e.now())
	}
	if found, err := e.view.BackupReader.Found(); e.view.Request.BackupOf == "" && err == nil {
		e.recordVersion(found.Version) // There may be no member left to report the version.
	}
}

// sidecarFindsGap appears in the sidecar's error if a delta snapshot is missing. Other errors may come from the store or the network.
const sidecarFindsGap = "mismatched event revision"

func storedBackup(reader restore.Worker) *v1alpha1.RestoreBackup {
	b := &v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataUnknown}
	found := restore.Found{}
	switch {
	case !reader.Done:
		b.Message = "the backup could not be read in time: " + cmp.Or(reader.Message, "the sidecar is still restoring the backup")
	case reader.Result == "":
		b.Message = cmp.Or(reader.Message, "the backup sidecar has failed, without a reason in its log")
	default:
		var err error
		if found, err = reader.Found(); err != nil {
			found.Err = fmt.Sprintf("the pod that read the backup returned an invalid result: %v", err)
		}
		b.Message = cmp.Or(found.Corrupt, found.Err)
	}
	switch {
	case found.Empty:
		b.State, b.Message = v1alpha1.RestoreDataLost, "the store has no full snapshot"
	case found.Corrupt != "", reader.Done && strings.Contains(b.Message, sidecarFindsGap):
		b.State = v1alpha1.RestoreDataCorrupt
	case found.Sound:
		b.State, b.Revision, b.Keys, b.Checkpoints = v1alpha1.RestoreDataSound, found.Revision, found.Keys, truncate(found.Checkpoints, 512)
		b.DBSize = resource.NewQuantity(found.Size, resource.BinarySI)
		b.Alarms = alarmNames(found.Alarms)
		b.TakenAt, b.Message = backupCompleteness(found.Revision, reader.Announced)
	}
	b.Message = truncate(b.Message, 1024)
	return b
}

// alarmNames returns the sorted names of the alarms, or nil if there are none.
func alarmNames(alarms []model.Alarm) *[]string {
	if len(alarms) == 0 {
		return nil
	}
	var names []string
	for _, a := range alarms {
		names = append(names, a.Type)
	}
	slices.Sort(names)
	return new(slices.Compact(names))
}

// backupCompleteness returns the time up to which a backup contains all writes, or a message about snapshots that are missing from the store. last is
// the latest snapshot that was announced before the backup was read.
func backupCompleteness(revision int64, last model.Snapshot) (until *metav1.Time, missing string) {
	switch {
	case revision < last.Revision:
		return nil, fmt.Sprintf("the sidecar has announced snapshots up to revision %d, but the newest snapshots are missing in the store", last.Revision)
	case last.Time.IsZero() || last.Revision == 0:
		return nil, ""
	}
	return &metav1.Time{Time: last.Time}, ""
}
