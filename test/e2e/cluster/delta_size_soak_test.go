//go:build soak

package cluster

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestDeltaSizeAfterLeaderChange checks that the new leader counts a delta snapshot whose size is only in the old leader's log.
func TestDeltaSizeAfterLeaderChange(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard, Backups: true, Mutate: func(etcd map[string]any) {
		etcd["spec"].(map[string]any)["backup"].(map[string]any)["compression"] = map[string]any{"enabled": true}
	}})
	saveDelta := func(key string) {
		_, err := p.Client(t).Put(t.Context(), key, strings.Repeat("v", 1000))
		e2e.NoError(t, err)
		p.snapshot(t, "delta")
	}
	wantSizeOfStore := func() {
		t.Helper()
		want := strings.TrimSpace(r.lab.Exec(t, "sh", "-c", "find "+druid.StoreDir(p.Namespace)+" -name 'Incr-*.gz' | xargs zcat | wc -c"))
		e2e.WaitFor(t, 8*time.Minute, "a member has published the size "+want, func(ctx context.Context) error {
			var got []string
			for _, pod := range p.Pods() {
				if m, err := r.get(ctx, pod); err == nil && m.Status.Snapshots != nil && m.Status.Snapshots.AccumulatedDeltaSize != nil {
					got = append(got, fmt.Sprint(m.Status.Snapshots.AccumulatedDeltaSize.Value()))
				}
			}
			if len(got) != 1 || got[0] != want || want == "0" {
				return fmt.Errorf("the published sizes are %v", got)
			}
			return nil
		})
	}
	p.snapshot(t, "full")
	saveDelta("counted")
	wantSizeOfStore()

	saveDelta("only in the old leader's log")
	r.plugin(t, "move-leader", "main", "--yes").Contains(t, 0, "Succeeded")
	saveDelta("in the new leader's log")
	wantSizeOfStore()
}
