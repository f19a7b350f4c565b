package restorecheck

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A restore does not access etcd-druid's backup store itself. It runs the StatefulSet's backup sidecar, which has the store's settings and
// credentials. These checks require that sidecar and a usable backup, and keep another cluster's backup from replacing existing data.

// checkSidecarTemplateExists requires the StatefulSet, whose pod template defines the backup sidecar.
func checkSidecarTemplateExists(v *restore.View) *decision.Decision {
	if !v.Set.Exists {
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNoStatefulSet,
			"the StatefulSet does not exist, but its backup sidecar is needed to read the backup. Create the StatefulSet again from your manifest, with replicas: 0")
	}
	return nil
}

// checkStoreExists requires a backup sidecar with a store.
func checkStoreExists(v *restore.View) *decision.Decision {
	if v.Store {
		return nil
	}
	if of := v.Request.BackupOf; of != "" {
		return restore.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNoStore,
			"there is no StatefulSet %s that has etcd-druid's backup sidecar and a backup store. Specify another source with --from", of)
	}
	return restore.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNoStore, "no container of the StatefulSet is a backup sidecar of etcd-druid with a store. Specify another source with --from")
}

// checkRequestedStoreExists requires a store if the user has requested the backup. The sidecar may be removed after the backup was read.
func checkRequestedStoreExists(v *restore.View) *decision.Decision {
	if v.Request.Source == v1alpha1.RestoreFromBackup && v.Backup == nil {
		return checkStoreExists(v)
	}
	return nil
}

// checkTargetOfOtherBackup allows another cluster's backup only for a fresh cluster whose peer URLs are known.
func checkTargetOfOtherBackup(v *restore.View) *decision.Decision {
	switch {
	case v.Request.BackupOf != "" && !v.IsFresh():
		return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonNoSource,
			"the target may have had data, which the backup of %s would replace. Restore into a new StatefulSet", v.Request.BackupOf)
	case v.Request.BackupOf != "" && len(newcluster.PeersForExternalSource(v)[0].PeerURLs) == 0:
		return restore.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotSupported,
			"the peer URLs of the target are unknown. Set etcd's --initial-advertise-peer-urls in the target's pod template")
	}
	return nil
}

// checkRequestedBackupIntact requires an intact backup if the user wants to restore or to check the backup.
func checkRequestedBackupIntact(v *restore.View) *decision.Decision {
	isRequested := v.Request.Source == v1alpha1.RestoreFromBackup || restore.IsTrue(v.Request.VerifyOnly)
	if !isRequested || v.Backup.State == v1alpha1.RestoreDataSound {
		return nil
	}
	return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonBackupUnusable, "the backup can't be restored: %s. %s",
		v.Backup.Message, statement.AdviseOnUnusableBackup(v))
}

// checkClaimIsScheduled enforces the declaration with which a user who lacks the verb anyClaim may name a PVC.
func checkClaimIsScheduled(v *restore.View) *decision.Decision {
	if !restore.IsTrue(v.Request.ScheduledClaim) || v.Request.ClaimName == v.ScheduledClaim {
		return nil
	}
	return restore.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonDenied, "the cluster's snapshot CronJob does not save to PVC %s. "+
		"To read another PVC, you need the verb anyClaim, which the role etcdmember-restorer has", v.Request.ClaimName)
}
