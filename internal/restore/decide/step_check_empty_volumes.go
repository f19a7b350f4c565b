package decide

import (
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// An old volume can be pruned if the volume was empty (safety.RulePruneOnlyReplaced). Only a read after all members have stopped proves that, because
// a running member can still receive data. A second survey reads all volumes at that time anyway. Without that survey,
// the task reads the volumes that seemed to be empty while the new data is being copied. That check never fails a restore. A volume that was not
// read in time is kept.

// emptyCheckTimeout is how long after the start of the check a restore still waits for the result. The cluster is down meanwhile.
const emptyCheckTimeout = 10 * time.Second

// checkEmptyVolumes returns the next step of the check, or else next, which is the result of buildData.
func checkEmptyVolumes(v *restore.View, next *decision.Decision) *decision.Decision {
	isMade := next == nil
	var candidates []string
	isReading := false
	for _, m := range v.Members {
		if seemsEmpty(v, &m) {
			candidates = append(candidates, m.Name)
			isReading = isReading || (m.Reader.Exists && !m.Reader.Done)
		}
	}
	names := strings.Join(candidates, ", ")
	switch {
	case len(candidates) > 0 && v.ChecksEmptySince.IsZero():
		return restore.ActWithArgument(restore.CheckEmptyVolumes, strings.Join(candidates, ","), "check that the old volumes of %s are empty", names)
	case isMade && isReading && v.Now.Sub(v.ChecksEmptySince) < emptyCheckTimeout:
		return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonSurveying, "checking that the old volumes of %s are empty", names)
	}
	return next
}

// seemsEmpty reports whether a member had no data before the stop, and its volumes were not read since.
func seemsEmpty(v *restore.View, m *restore.Member) bool {
	d := restore.DataOf(v.Data, m.Name)
	if d == nil || restore.IsTrue(d.Stopped) || !m.HasVolume() || m.Unreadable != "" {
		return false
	}
	// An etcd without any write has revision 1. Unread or corrupt data may show no revision although the volume has writes.
	return d.Revision <= 1 && d.State != v1alpha1.RestoreDataUnknown && d.State != v1alpha1.RestoreDataCorrupt
}
