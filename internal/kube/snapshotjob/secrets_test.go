package snapshotjob

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestRenewSnapshotSecrets(t *testing.T) {
	s := &Snapshots{Cluster: model.Key{Kind: model.KindEtcd, Name: "main"}, Access: model.Access{TLS: true, CASecret: "ca-1", ClientSecret: "client-1"}}
	job, patch := s.CronJob("@daily"), ""
	c := serveCronJob(t, job, &patch)
	for name, tc := range map[string]struct {
		access  model.Access
		of      string
		changed bool
	}{
		"the same":          {s.Access, "etcd/main", false},
		"the Etcd is gone":  {model.Access{}, "etcd/main", false},
		"renamed":           {model.Access{TLS: true, CASecret: "ca-2", ClientSecret: "client-2"}, "etcd/main", true},
		"another's CronJob": {model.Access{TLS: true, CASecret: "ca-2"}, "", false},
	} {
		patch, job.Annotations[v1alpha1.AnnotationSnapshotOf] = "", tc.of
		changed, err := c.RenewSnapshotSecrets(t.Context(), s.Cluster, func() (model.Access, error) { return tc.access, nil })
		if err != nil || changed != tc.changed || changed != (strings.Contains(patch, `"ca-2"`) && strings.Contains(patch, `"client-2"`)) {
			t.Errorf("%s: changed: %t, by %s: %v", name, changed, patch, err)
		}
	}
}
