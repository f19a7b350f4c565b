//go:build soak && linux

package production

import (
	"context"
	"slices"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestProductionClients causes each kind of harm on purpose, because a benchmark that cannot see harm would always pass.
func TestProductionClients(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	c := Start(t, Options{MiB: 50})

	e2e.Step(t, "a member that is down loses only its pinned lease", func(t *testing.T) {
		follower, clients := c.Follower(t), c.StartClients(t, ClientOptions{})
		crash := c.Lab.Crash(t, c.Namespace, follower, lab.EtcdContainer)
		time.Sleep(2 * leaseTTL)
		crash.Heal(t)
		r := clients.Finish(t)
		t.Log(r)
		if r.Harm() != nil || r.ExpiredPinnedLeases != 1 || r.Restarts == 0 {
			t.Errorf("got %s, want one expired pinned lease, restarts, and no harm", r)
		}
		if gap := r.MemberGaps[slices.Index(c.Pods(), follower)]; gap.Length < leaseTTL || r.Gap.Length >= leaseTTL {
			t.Errorf("got %s, want a long gap only for %s", r, follower)
		}
	})

	e2e.Step(t, "a member that hangs loses its movable lease, and its probe kills it", func(t *testing.T) {
		c.WaitReady(t)
		follower, clients := c.Follower(t), c.StartClients(t, ClientOptions{})
		before := c.GetPod(t, follower).Status.ContainerStatuses[0].RestartCount
		freeze := c.Lab.Freeze(t, c.Namespace, follower, lab.EtcdContainer)
		e2e.WaitFor(t, 2*e2e.Settled, "the kubelet restarts the member", func(context.Context) error {
			if c.GetPod(t, follower).Status.ContainerStatuses[0].RestartCount == before {
				return e2e.ErrNotYet
			}
			return nil
		})
		freeze.Heal(t)
		r := clients.Finish(t)
		t.Log(r)
		if r.ExpiredMovableLeases != 1 || r.RenewalGap.Length < leaseTTL || r.ProbeKills != 1 || r.LostWrites != 0 {
			t.Errorf("got %s, want one expired movable lease, a long time without a renewal, one kill, and no lost write", r)
		}
	})

	e2e.Step(t, "a write that is missing counts as lost", func(t *testing.T) {
		clients := c.StartClients(t, ClientOptions{})
		deleted, err := clients.anyMember.Delete(t.Context(), clients.prefix, clientv3.WithPrefix())
		e2e.NoError(t, err)
		if r := clients.Finish(t); r.LostWrites == 0 || int64(r.LostWrites) > deleted.Deleted {
			t.Errorf("got %s after %d keys were deleted", r, deleted.Deleted)
		}
	})
}
