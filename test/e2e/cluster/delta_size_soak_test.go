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
		backup := etcd["spec"].(map[string]any)["backup"].(map[string]any)
		backup["compression"] = map[string]any{"enabled": true}
		delete(backup, "tls") // The fake sidecar serves only HTTP.
	}})
	// The real sidecars forward a request to the leader's sidecar, and the fake ones do not.
	save := func(kind string) {
		r.lab.Kubectl(t, "get", "--raw", "/api/v1/namespaces/"+p.Namespace+"/pods/"+p.Leader(t)+":8080/proxy/snapshot/"+kind)
	}
	saveDelta := func(key string) {
		_, err := p.Client(t).Put(t.Context(), key, strings.Repeat("v", 1000))
		e2e.NoError(t, err)
		save("delta")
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
	save("full")
	saveDelta("counted")
	wantSizeOfStore()

	saveDelta("only in the old leader's log")
	r.plugin(t, "move-leader", "main", "--yes").Contains(t, 0, "Succeeded")
	saveDelta("in the new leader's log")
	wantSizeOfStore()
}
