package restore

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// An old volume can be pruned if it was empty (safety rule 17). Only a read after all members have stopped proves that, because a running member can
// still receive data. A restore from a member reads all volumes at that time anyway. A restore from any other source does not, so it reads the volumes
// that seemed to be empty while the new data is being copied. That check never fails a restore. A volume that was not read in time is kept.

// emptyCheckTimeout is how long after the start of the check a restore still waits for the result. The cluster is down meanwhile.
const emptyCheckTimeout = 10 * time.Second

// withEmptyCheck returns the next step of the check, or else next, which is the next step of making the new data.
func (v *View) withEmptyCheck(next *roll.Decision) *roll.Decision {
	// The pods that make the data start first, so that the check does not take their quota.
	allStarted := !slices.ContainsFunc(v.Members, func(m Member) bool { return !m.Maker.Exists })
	isMade := next.Step.Name == RecordVolumes
	if !allStarted || (next.Kind != roll.Wait && !isMade) {
		return next
	}
	var candidates []string
	isReading := false
	for _, m := range v.Members {
		if v.seemsEmpty(&m) {
			candidates = append(candidates, m.Name)
			isReading = isReading || (m.Reader.Exists && !m.Reader.Done)
		}
	}
	names := strings.Join(candidates, ", ")
	switch {
	case len(candidates) > 0 && v.ChecksEmptySince.IsZero():
		return actWith(CheckEmptyVolumes, strings.Join(candidates, ","), "check that the old volumes of %s are empty", names)
	case isMade && isReading && v.Now.Sub(v.ChecksEmptySince) < emptyCheckTimeout:
		return wait(0, v1alpha1.TaskReasonSurveying, "checking that the old volumes of %s are empty", names)
	}
	return next
}

// seemsEmpty reports whether a member had no data before it was stopped, and its volumes were not read since.
func (v *View) seemsEmpty(m *Member) bool {
	d := DataOf(v.Data, m.Name)
	if d == nil || isTrue(d.Stopped) || !m.HasVolume() || m.Unreadable != "" {
		return false
	}
	return d.Revision <= 1 && d.State != v1alpha1.RestoreDataUnknown && d.State != v1alpha1.RestoreDataCorrupt
}

// IsFoundBlank reports whether a pod has read the member's volumes and found nothing worth keeping.
func (m *Member) IsFoundBlank() bool {
	var found Found
	return m.Reader.Done && json.Unmarshal([]byte(m.Reader.Result), &found) == nil && found.Blank
}
