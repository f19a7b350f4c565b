package restorepods

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestRestoreFollowsIntent: also for a member that has lost its claims. The size is that of the data.
func TestRestoreFollowsIntent(t *testing.T) {
	intent := model.ClaimIntent{StorageClass: "fast", Size: 500 << 20}
	r := &objects{set: aManifest(t, kubetest.EtcdSet), cluster: &model.Cluster{Key: model.Key{Name: "main"}, ClaimIntent: intent}}
	data, log := safety.KindOf(r.origin("main-0", "db-main-0").Derive()), safety.KindOf(r.origin("main-0", "wal-main-0").Derive())
	if data != intent || log.StorageClass != "fast" || log.Size == intent.Size {
		t.Errorf("the data gets %+v, and the log %+v", data, log)
	}
}
