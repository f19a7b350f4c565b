package controller

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// recordBackup records what the pod has found that has read the backup.
func (p *pass) recordBackup(ctx context.Context, step roll.Step) error {
	announced := p.c.Backups.Value
	if of := p.r.Request.BackupOf; of != "" {
		announced = model.Backups{}
		c, err := p.restorer.cluster(ctx, model.Key{Kind: model.KindEtcd, Namespace: p.t.Namespace, Name: of})
		if err == nil {
			announced = c.Backups.Value
		} else if !errors.Is(err, errNoCluster) {
			return err
		}
	}
	p.restoreStatus().Backup = storedBackup(p.r.BackupReader, announced)
	return p.saveStep(ctx, step)
}

func storedBackup(reader restore.Worker, announced model.Backups) *v1alpha1.RestoreBackup {
	b := &v1alpha1.RestoreBackup{State: v1alpha1.RestoreDataUnknown}
	found := restore.Found{}
	switch {
	case !reader.Done:
		b.Message = "it could not be read in time: " + cmp.Or(reader.Message, "the sidecar is still restoring it")
	case reader.Result == "":
		b.Message = cmp.Or(reader.Message, "the backup sidecar has failed, without a reason in its log")
	default:
		if err := json.Unmarshal([]byte(reader.Result), &found); err != nil {
			found.Err = fmt.Sprintf("the result of the pod that has read it is broken: %v", err)
		}
		b.Message = cmp.Or(found.Corrupt, found.Err)
	}
	switch {
	case found.Empty:
		b.State, b.Message = v1alpha1.RestoreDataLost, "the store has no full snapshot"
	case found.Corrupt != "":
		b.State = v1alpha1.RestoreDataCorrupt
	case found.Sound:
		b.State, b.Revision, b.Keys = v1alpha1.RestoreDataSound, found.Revision, found.Keys
		b.DBSize = resource.NewQuantity(found.Size, resource.BinarySI)
		b.TakenAt, b.Message = complete(found.Revision, reader, announced)
	}
	b.Message = truncate(b.Message, 1024)
	return b
}

// complete says up to when a backup has all writes, or which later snapshots are missing in the store, by the Leases that the sidecar renews with each snapshot.
func complete(revision int64, reader restore.Worker, announced model.Backups) (until *metav1.Time, missing string) {
	last := announced.Full
	if announced.Delta.Time.After(last.Time) {
		last.Time = announced.Delta.Time // it checks for writes even if there are none
	}
	last.Revision = max(last.Revision, announced.Delta.Revision)
	switch {
	case last.Time.IsZero() || last.Revision == 0:
		return nil, ""
	case revision >= last.Revision:
		return &metav1.Time{Time: last.Time}, ""
	case last.Time.Before(reader.Created):
		return nil, fmt.Sprintf("the sidecar has announced snapshots up to revision %d, and the later ones are missing in the store", last.Revision)
	}
	return nil, "" // that snapshot was taken while the backup was read
}
