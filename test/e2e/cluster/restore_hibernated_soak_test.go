//go:build soak

package cluster

import (
	"maps"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestRestoreBackupOfHibernatedEtcd returns to the backup as the guide says. At zero replicas, etcd's configuration lists no member.
func TestRestoreBackupOfHibernatedEtcd(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	r, p := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard, Backups: true})
	r.lab.LoadImages(t, "agent")
	_, err := p.Client(t).Put(t.Context(), "before", "1")
	e2e.NoError(t, err)
	p.snapshot(t, "full")

	e2e.NoError(t, p.patchEtcd(t, `{"spec":{"replicas":0}}`))
	r.lab.Kubectl(t, "wait", "-n", p.Namespace, "--for=delete", "--timeout=3m", "pod/main-0", "pod/main-1", "pod/main-2")
	config, err := r.lab.Client().CoreV1().ConfigMaps(p.Namespace).Get(t.Context(), p.Name+"-config", metav1.GetOptions{})
	e2e.NoError(t, err)
	if text := strings.Join(slices.Collect(maps.Values(config.Data)), "\n"); !strings.Contains(text, `initial-cluster: ""`) {
		t.Fatalf("the configuration still lists members:\n%s", text)
	}

	r.plugin(t, "restore", "main", "--from", "backup", "--allow-data-loss", "--yes").Contains(t, 0)
	e2e.NoError(t, p.patchEtcd(t, `{"spec":{"replicas":3}}`))
	r.etcd.WaitReady(t)
	restored := p.Client(t)
	if value, _ := valueOf(t, restored, "before"); value != "1" || len(peers(t, restored)) != 6 { // Each member has an ID and a URL.
		t.Errorf("the restored cluster has the value %q and the members %v", value, peers(t, restored))
	}
}
