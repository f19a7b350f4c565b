package server

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestKinds is what an API server and kubectl make of our kinds. Each test has a namespace of one server, where nothing runs.
func TestKinds(t *testing.T) {
	tier.In(t, tier.Local, tier.SoakMatrix)
	t.Parallel()
	s := startAPIServer(t)
	if r := s.plugin(t, "crd", "install"); r.Code != 0 {
		t.Fatal(r.Stderr)
	}
	for _, c := range []struct {
		name string
		test func(*testing.T, *apiServer)
	}{
		{"Bounds", testAPIBounds},
		{"Rules", testAPIRules},
		{"Readable", testAPIReadable},
		{"Kubectl", testKubectl},
		{"KubectlCompletes", testKubectlCompletes},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.test(t, s)
		})
	}
}
