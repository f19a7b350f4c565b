package agent

import (
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestPermitted(t *testing.T) {
	for name, test := range map[string]struct {
		permit v1alpha1.UID
		data   map[string]string
		good   bool
	}{
		"good":                            {"p", map[string]string{v1alpha1.BootstrapKeyMemberUIDs: "main-1=w,main-0=u"}, true},
		"of another record":               {"o", map[string]string{v1alpha1.BootstrapKeyMemberUIDs: "main-0=u"}, false},
		"given to a former EtcdMember":    {"p", map[string]string{v1alpha1.BootstrapKeyMemberUIDs: "main-0=x"}, false},
		"the record has a cluster by now": {"p", map[string]string{v1alpha1.BootstrapKeyMemberUIDs: "main-0=u", v1alpha1.BootstrapKeyClusterID: "c1"}, false},
	} {
		record := &corev1.ConfigMap{UID: "p", Data: test.data}
		if err := validatePermit(test.permit, edm(nil), "record", record); (err == nil) != test.good || err != nil && !errors.Is(err, errInvalidPermit) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestPermitOf(t *testing.T) {
	object := edm(func(m *v1alpha1.EtcdMember) {
		m.Name = "a-main-0"
		m.Spec.Bootstrap = &v1alpha1.BootstrapPermit{Permit: "p", InitialCluster: []string{"a-main-0", "a-main-1"}}
	})
	if got := permitOf(object, "main-0", "main-0").InitialCluster; got[0] != "main-0" || got[1] != "main-1" {
		t.Errorf("with etcd named like its pod: %v", got)
	}
	if got := permitOf(object, "main-0", "a-main-0").InitialCluster; got[0] != "a-main-0" || got[1] != "a-main-1" {
		t.Errorf("with etcd named like its EtcdMember: %v", got)
	}
}
