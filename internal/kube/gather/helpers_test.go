package gather

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func aManifest(t *testing.T, text string) *statefulset.Manifest {
	t.Helper()
	o := kubetest.Parse(t, text)
	m, err := statefulset.NewManifest(o, string(o.GetUID()))
	if err != nil {
		t.Fatal(err)
	}
	return m
}
