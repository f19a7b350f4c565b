package core

import (
	"cmp"
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/observe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// describeSnapshots converts the list of snapshots from the leader's sidecar, and adds their sizes. It reads the sidecar's log only if a snapshot
// is new. The permission for logs is optional, so a failure only leaves sizes empty.
func (r *ObserverReconciler) describeSnapshots(ctx context.Context, m *reading, listed []byte) (*v1alpha1.Snapshots, error) {
	list, err := observe.ParseSnapshots(listed)
	if err != nil {
		return nil, err
	}
	published := m.object.Status.Snapshots
	for _, other := range m.sample.Others {
		published = cmp.Or(published, other.Status.Snapshots) // The previous leader's log has the earlier sizes.
	}
	search := observe.NewSizeSearch(list, published, m.read.hasSearchedSizes)
	if oldest, _ := search.Missing(); !oldest.IsZero() && r.pods != nil {
		if err = r.searchSizes(ctx, m, search); err != nil {
			log.FromContext(ctx).V(1).Info("Cannot read the sizes of snapshots", "member", m.object.Name, "why", err.Error())
		}
		// The store can list a snapshot just before the sidecar logs it.
		m.read.hasSearchedSizes = err == nil && search.HasNewestSize()
	}
	return search.Result(), nil
}

// searchSizes reads the log from the oldest snapshot without a size. If that part is too long, it also reads from the newest one.
func (r *ObserverReconciler) searchSizes(ctx context.Context, m *reading, search *observe.SizeSearch) error {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	oldest, _ := search.Missing()
	text, err := r.getSidecarLog(ctx, m, oldest.Add(-time.Second), false)
	if err != nil {
		return err
	}
	search.ReadLog(text)
	if _, newest := search.Missing(); len(text) >= maxLog && newest.After(oldest) {
		if text, err = r.getSidecarLog(ctx, m, newest.Add(-time.Second), false); err == nil {
			search.ReadLog(text)
		}
	}
	return err
}
