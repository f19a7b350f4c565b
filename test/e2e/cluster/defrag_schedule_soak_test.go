//go:build soak

package cluster

import (
	"context"
	"errors"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/shapes"
)

// TestScheduledDefragDisarms has a full cluster whose databases are below the schedule's threshold.
func TestScheduledDefragDisarms(t *testing.T) {
	t.Parallel()
	c := &cureRun{shapes.Start(t, shapes.Options{Kind: shapes.Plain}), t.TempDir()}
	c.patchEtcd(t, `"env":[{"name":"ETCD_QUOTA_BACKEND_BYTES","value":"8388608"}]`)
	c.rolledOut(t)
	c.StartController(t)
	c.write(t, 40)
	client := c.Client(t, c.Pods()[0])
	if _, err := client.Put(t.Context(), "key", "value"); !errors.Is(err, rpctypes.ErrNoSpace) {
		t.Fatalf("a write returns %v, want the alarm NOSPACE", err)
	}
	_, err := client.Compact(t.Context(), c.Status(t, c.Pods()[0]).Header.Revision)
	e2e.NoError(t, err)
	c.Plugin(t, "defrag", c.Ref, "--schedule=* * * * *", "--minimum-size=1Gi").Contains(t, 0)
	e2e.WaitFor(t, 3*e2e.Settled, "the cluster accepts writes", func(ctx context.Context) error {
		_, err := client.Put(ctx, "key", "value")
		return err
	})
}
