package compare

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/sleep"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	watchInterval = 250 * time.Millisecond
	// silenceTimeout is how long a member may fail to report its status while its snapshot is open.
	silenceTimeout = 5 * time.Second
)

// watch returns an error as soon as an open snapshot may harm the member, or when the context ends. A snapshot can do harm in two ways:
//
//   - The member cannot reuse the pages that it frees meanwhile, so its database may reach the quota or fill the volume.
//   - A defragmentation, or growth past 10 GiB, waits for the snapshot to end. The member answers no request during that wait.
//
// watch also gives each status to the pacer.
func watch(ctx context.Context, client *etcd.Client, before *etcd.Status, space Space, pace *pacer) error {
	quota, responded := before.DBSizeQuota, time.Now()
	for sleep.For(ctx, watchInterval) {
		now, err := client.Status(ctx)
		if err != nil {
			if time.Since(responded) > silenceTimeout {
				return fmt.Errorf("the snapshot was stopped because the member has not responded for %s: %w", silenceTimeout, err)
			}
			continue
		}
		if quota == 0 && now.DBSize > before.DBSize {
			quota, _ = client.MetricsQuota(ctx) // Before etcd 3.6, only the metrics have the quota.
			quota = cmp.Or(quota, model.DefaultQuota)
		}
		responded = time.Now()
		pace.observe(now, responded)
		if available, isKnown := space.Free[before.MemberID.String()]; isKnown && now.DBSize-before.DBSize > available/2 {
			return fmt.Errorf("%w: the snapshot was stopped because the database has grown by half of its volume's free space", ErrPastLimit)
		}
		// A database that is already past its quota accepts no new keys, so there is nothing left to protect.
		if free := quota - before.DBSize; free > 0 && now.DBSize-before.DBSize > free/2 {
			return fmt.Errorf("%w: the snapshot was stopped because the database has grown by half of the space that was left below its quota", ErrPastLimit)
		}
	}
	return context.Cause(ctx)
}
