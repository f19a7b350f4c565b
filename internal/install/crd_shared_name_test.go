package install

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic/fake"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
)

// notes records the notes of an installation.
type notes struct {
	kubeapi.Reporter
	strings.Builder
}

func (n *notes) Changed(*unstructured.Unstructured, string) error { return nil }
func (n *notes) Printf(format string, a ...any)                   { fmt.Fprintf(n, format, a...) }

func TestSharedName(t *testing.T) {
	for _, tc := range []struct {
		installed, installs string
		isNoted             bool
	}{
		{"etcdmembers.operator.etcd.io", "etcdmembers", true},
		{"etcdmembers.etcd-operator.cozystack.io", "etcdmembers", true},
		{"etcdmembers.operator.etcd.io", "etcdmembertasks", false},
		{"etcdclusters.operator.etcd.io", "etcdmembers", false},
	} {
		other := &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": map[string]any{"name": tc.installed},
		}}
		crds, err := BuiltinCRDs([]string{tc.installs})
		if err != nil {
			t.Fatal(err)
		}
		said := &notes{}
		o := CRDInstaller{Client: fake.NewSimpleDynamicClient(runtime.NewScheme(), other), DryRun: kubeapi.DryRunClient, Report: said, CRDs: crds}
		if err := o.Apply(t.Context()); err != nil || strings.Contains(said.String(), tc.installed) != tc.isNoted {
			t.Errorf("%+v: %v, %q", tc, err, said.String())
		}
	}
}
