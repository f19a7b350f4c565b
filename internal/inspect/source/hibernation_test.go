package source

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestHibernationNeedsAllClaims(t *testing.T) {
	const objects = `{"apiVersion": "v1", "kind": "List", "items": [
{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "main", "namespace": "ns"}, "spec": {"replicas": 0,
 "template": {"spec": {"containers": [{"name": "etcd", "command": ["etcd", "--initial-cluster=main-0=http://a:2380,main-1=http://b:2380"]}]}},
 "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}},
{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data-main-1", "namespace": "ns"}},
{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data-other-0", "namespace": "ns"}}]}`
	key := model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}
	for areClaimsRead, want := range map[bool]*model.Hibernation{
		true:  {PodsWithClaim: []string{"main-1"}, InitialMembers: []string{"main-0", "main-1"}},
		false: nil,
	} {
		s := &Set{at: time.Now(), podsRead: map[model.Key]bool{key: true}, claimsRead: map[model.Key]bool{key: areClaimsRead}}
		if err := s.addJSON([]byte(objects), "test"); err != nil {
			t.Fatal(err)
		}
		if d := cmp.Diff(want, s.Clusters(key)[0].Hibernation); d != "" {
			t.Errorf("with the PVCs read=%t (-want +got):\n%s", areClaimsRead, d)
		}
	}
}
