package agent

import (
	"context"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/observe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// metricsEvery is how often etcd's metrics are read while nothing suggests a defragmentation.
const metricsEvery = time.Minute

// defragmentationWatcher finds defragmentations in etcd's metrics, whoever has requested them.
type defragmentationWatcher struct {
	readMetrics func(context.Context) (etcd.Metrics, error)
	found       observe.Defragmentations
	readAt      time.Time
	// size is the size of the database at the last poll. It is 0 if the member did not respond.
	size int64
}

// poll returns a defragmentation that has begun or ended since the last poll, or nil.
func (w *defragmentationWatcher) poll(ctx context.Context, seen *observation) *v1alpha1.Defragmentation {
	if seen.status == nil {
		w.size = 0
		return nil // Another request would delay the report that the member is down.
	}
	if w.size == 0 || seen.status.DBSize < w.size {
		w.readAt = time.Time{}
	}
	w.size = seen.status.DBSize
	var counters *observe.Etcd
	if due(&w.readAt, metricsEvery) {
		// The metrics are optional, because they can have another URL.
		if m, err := w.readMetrics(ctx); err == nil && !m.Started.IsZero() {
			counters = &observe.Etcd{
				Started: m.Started, Defragmentations: m.Defragmentations, DefragmentationTime: m.DefragmentationTime, Defragmenting: m.Defragmenting,
			}
		}
	}
	return w.found.Next(observe.Answer{At: time.Now(), Stage: seen.stage(), DBSize: w.size}, counters)
}

// withoutReason returns the fields of a defragmentation that the agent publishes. The controller adds the reason, which only tasks know.
func withoutReason(d *v1alpha1.Defragmentation) *v1alpha1.Defragmentation {
	if d = d.DeepCopy(); d != nil {
		d.Reason = ""
	}
	return d
}
