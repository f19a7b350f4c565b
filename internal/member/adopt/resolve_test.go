package adopt

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	dynamicfake "k8s.io/client-go/dynamic/fake"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestEtcdsThatCantBeAdopted: some druid's schema rejects today, but not that of every version.
func TestEtcdsThatCantBeAdopted(t *testing.T) {
	for name, c := range map[string]struct {
		spec map[string]any
		want string
	}{
		"no replicas":        {map[string]any{}, "the Etcd has no spec.replicas"},
		"replicas in words":  {map[string]any{"replicas": "three"}, "three is of the type string, expected int64"},
		"externally managed": {map[string]any{"replicas": int64(1), "externallyManagedMemberAddresses": []any{"10.1.0.1"}}, "the members are externally managed and have no pods"},
		"externally managed under etcd-druid 0.40": {
			map[string]any{"replicas": int64(1), "etcd": map[string]any{"externallyManagedMembers": map[string]any{"addresses": []any{"10.1.0.1"}}}},
			"the members are externally managed and have no pods",
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := &unstructured.Unstructured{Object: map[string]any{"spec": c.spec}}
			o.SetAPIVersion("druid.gardener.cloud/v1alpha1")
			o.SetKind("Etcd")
			o.SetNamespace("ns")
			o.SetName("main")
			client := dynamicfake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(), map[schema.GroupVersionResource]string{EtcdResource: "EtcdList"}, o)
			if _, _, err := Resolve(t.Context(), client, model.Key{Namespace: "ns", Kind: model.KindEtcd, Name: "main"}); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %s", err, c.want)
			}
		})
	}
}

func TestLooksLikeEtcd(t *testing.T) {
	port := func(ports ...int32) (out []corev1.ContainerPort) {
		for _, p := range ports {
			out = append(out, corev1.ContainerPort{ContainerPort: p})
		}
		return out
	}
	for name, tc := range map[string]struct {
		container corev1.Container
		want      bool
	}{
		"the project's image":        {corev1.Container{Image: "gcr.io/etcd-development/etcd:v3.7.3"}, true},
		"bitnami's":                  {corev1.Container{Image: "docker.io/bitnami/etcd@sha256:abc"}, true},
		"druid's wrapper":            {corev1.Container{Image: "europe-docker.pkg.dev/gardener-project/etcd-wrapper:v0.6"}, true},
		"a registry with a port":     {corev1.Container{Image: "registry:5000/etcd"}, true},
		"a command":                  {corev1.Container{Image: "i", Command: []string{"/usr/local/bin/etcd", "--name=a"}}, true},
		"a command in a shell":       {corev1.Container{Image: "i", Command: []string{"/bin/sh", "-ec", "exec etcd --name $(NAME)"}}, true},
		"arguments":                  {corev1.Container{Image: "i", Args: []string{"--initial-cluster=a=https://a:2380"}}, true},
		"the name of a container":    {corev1.Container{Name: "etcd", Image: "i"}, true},
		"the ports":                  {corev1.Container{Image: "i", Ports: port(2379, 2380)}, true},
		"a proxy":                    {corev1.Container{Name: "etcd", Image: "coreos/etcd", Command: []string{"etcd", "grpc-proxy", "start"}}, false},
		"one port":                   {corev1.Container{Image: "i", Ports: port(2379)}, false},
		"a client of etcd":           {corev1.Container{Image: "registry.k8s.io/kube-apiserver:v1.36.3", Command: []string{"kube-apiserver", "--etcd-servers=http://etcd:2379"}}, false},
		"a registry named like etcd": {corev1.Container{Image: "etcd.example/nginx:1"}, false},
		"something else":             {corev1.Container{Name: "web", Image: "nginx"}, false},
	} {
		set := appsv1.StatefulSet{}
		set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "sidecar", Image: "sidecar"}, tc.container}
		if got := LooksLikeEtcd(set.Spec.Template.Spec); got != tc.want {
			t.Errorf("%s: %t, want %t", name, got, tc.want)
		}
	}
}
