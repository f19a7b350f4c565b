package core

import (
	"cmp"
	"context"
	"errors"
	"slices"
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
	published := cmp.Or(m.lastSnapshots, m.object.Status.Snapshots)
	for _, other := range m.sample.Others {
		published = cmp.Or(published, other.Status.Snapshots) // The previous leader has published the earlier sizes.
	}
	search := observe.NewSizeSearch(list, published, m.read.hasSearchedSizes)
	if oldest, _ := search.Missing(); !oldest.IsZero() && r.pods != nil {
		err = r.searchSizes(ctx, m.object.Namespace, m.object.Spec.PodName, search)
		if err == nil && !m.read.hasSearchedSizes {
			// Only the log of the member that led at the time has the size of a snapshot.
			for _, pod := range m.otherPods {
				err = errors.Join(err, r.searchSizes(ctx, m.object.Namespace, pod, search))
			}
		}
		if err != nil {
			log.FromContext(ctx).V(1).Info("Cannot read the sizes of snapshots", "member", m.object.Name, "why", err.Error())
		}
		// The store can list a snapshot just before the sidecar logs it.
		m.read.hasSearchedSizes = err == nil && search.HasNewestSize()
	}
	m.read.described = search.Result()
	return m.read.described, nil
}

// addFormerLeaders tells each member where the sizes of earlier snapshots are. A member's status loses its snapshots when the member stops
// leading, which can be minutes before the new leader lists them.
func addFormerLeaders(all []*reading) {
	newestFirst := slices.SortedStableFunc(slices.Values(all), func(a, b *reading) int {
		return b.read.snapshotsAt.Compare(a.read.snapshotsAt)
	})
	for _, m := range all {
		m.lastSnapshots, m.otherPods = nil, nil
		for _, former := range newestFirst {
			m.lastSnapshots = cmp.Or(m.lastSnapshots, former.read.described)
			if former != m {
				m.otherPods = append(m.otherPods, former.object.Spec.PodName)
			}
		}
	}
}

// searchSizes reads a pod's log from the oldest snapshot without a size, if there is one. If that part is too long, it also reads from the
// newest such snapshot.
func (r *ObserverReconciler) searchSizes(ctx context.Context, namespace, pod string, search *observe.SizeSearch) error {
	oldest, _ := search.Missing()
	if oldest.IsZero() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	text, err := r.getSidecarLog(ctx, namespace, pod, oldest.Add(-time.Second), false)
	if err != nil {
		return err
	}
	search.ReadLog(text)
	if _, newest := search.Missing(); len(text) >= maxLog && newest.After(oldest) {
		if text, err = r.getSidecarLog(ctx, namespace, pod, newest.Add(-time.Second), false); err == nil {
			search.ReadLog(text)
		}
	}
	return err
}
