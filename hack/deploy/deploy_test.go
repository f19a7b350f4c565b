package main

import (
	"encoding/base64"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	ociregistry "github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/etcdmember/kubectl-etcdmember/hack/image/images"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// TestPush has two architectures, which the lab's TestDeploy has not.
func TestPush(t *testing.T) {
	store := ociregistry.New(ociregistry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, password, _ := r.BasicAuth(); password != "right" {
			w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		store.ServeHTTP(w, r)
	}))
	defer server.Close()
	host, dir := server.Listener.Addr().String(), t.TempDir()
	t.Setenv("DOCKER_CONFIG", dir)
	logIn := func(user string) (*registry, error) {
		config := fmt.Sprintf(`{"auths":{%q:{"auth":%q},"other.example":{"auth":"YTpi"}}}`, host, base64.StdEncoding.EncodeToString([]byte(user)))
		must(t, os.WriteFile(filepath.Join(dir, "config.json"), []byte(config), 0o600))
		return newRegistry(host+"/team/", "v1+dirty", (&deployment{withPlugin: "1"}).programs())
	}
	if _, err := logIn("me:wrong"); err == nil || !strings.Contains(err.Error(), "docker login "+host) {
		t.Errorf("with a wrong password: %v", err)
	}
	r, err := logIn("AWS:right")
	must(t, err)
	api := fake.NewClientset()
	c := &cluster{context: "prod", api: &kubeclient.Clients{Core: api.CoreV1()}, rbac: api.RbacV1()}
	if uses, err := c.findPullSecret(t.Context(), "system", r); uses || err != nil {
		t.Errorf("a cloud's nodes are said to need a Secret: %t, %v", uses, err)
	}
	for _, user := range []string{"_json_key:right", "me:right"} {
		r, err = logIn(user)
		must(t, err)
		_, err = c.findPullSecret(t.Context(), "system", r)
		for _, want := range []string{"kubectl create namespace system", "kubectl create secret docker-registry etcdmember-registry", "--docker-server=" + host} {
			if said := fmt.Sprint(err); !strings.Contains(said, want) || strings.Contains(said, "right") {
				t.Errorf("got %s, want %q and no password", said, want)
			}
		}
	}
	for _, a := range api.Actions() {
		if a.GetVerb() != "get" {
			t.Errorf("the cluster was changed: %v", a)
		}
	}
	must(t, api.Tracker().Add(&corev1.Secret{Namespace: "system", Name: "etcdmember-registry"}))
	if uses, err := c.findPullSecret(t.Context(), "system", r); !uses || err != nil {
		t.Errorf("the user's Secret is not used: %v", err)
	}
	must(t, api.Tracker().Add(&rbacv1.ClusterRoleBinding{Name: "etcdmember-controller-volumes", UID: "binding"}))
	must(t, c.adoptPullSecret(t.Context(), "system"))
	secret, err := api.CoreV1().Secrets("system").Get(t.Context(), "etcdmember-registry", metav1.GetOptions{})
	must(t, err)
	if owners := secret.OwnerReferences; len(owners) != 1 || owners[0].UID != "binding" || len(secret.Data) > 0 {
		t.Errorf("got %+v, want the user's Secret with the binding as its owner", secret)
	}

	var specs []images.Spec
	for _, arch := range []string{"amd64", "arm64"} {
		spec := images.Single("agent", "agent", "deploy_test.go")
		spec.Architecture = arch
		specs = append(specs, spec)
	}
	image, err := r.deliver(t.Context(), "agent", specs)
	must(t, err)
	ref, err := name.NewDigest(image)
	must(t, err)
	pulled, err := remote.Image(ref, remote.WithAuthFromKeychain(authn.DefaultKeychain), remote.WithPlatform(v1.Platform{OS: "linux", Architecture: "arm64"}))
	must(t, err)
	config, err := pulled.ConfigFile()
	must(t, err)
	if config.Architecture != "arm64" || ref.RepositoryStr() != "team/etcdmember-agent" || public(t.Context(), image) {
		t.Errorf("%s is for %s, or public", image, config.Architecture)
	}
}

func TestLocalTool(t *testing.T) {
	for _, c := range []struct{ provider, profile, want string }{
		{"kind://docker/my-dev/my-dev-control-plane", "", "kind load image-archive --name=my-dev"},
		{"k3s://k3d-my-agent-test-server-0", "", "k3d image import --cluster=my-agent-test"},
		{"k3s://k3d-extra-0", "", "k3d image import --cluster=dev"},
		{"", "work", "minikube image load --profile=work"},
		{"k3s://edge-1", "", ""},
		{"aws:///eu-west-1a/i-0123", "", ""},
	} {
		node := &corev1.Node{Spec: corev1.NodeSpec{ProviderID: c.provider}}
		node.Labels = map[string]string{"minikube.k8s.io/name": c.profile}
		if got := localTool("k3d-dev", node); !slices.Equal(got, strings.Fields(c.want)) {
			t.Errorf("%+v: %v", c, got)
		}
	}
}

func TestRefusedSettings(t *testing.T) {
	for want, d := range map[string]deployment{
		"can't have --context": {installFlags: []string{"--read-secrets", "--context=other"}},
		"both set":             {registry: "registry.example", load: "ctr"},
		"YES=0":                {yes: "0"},
	} {
		if err := d.validate(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v", d, err)
		}
	}
}
