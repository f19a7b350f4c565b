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

	"github.com/etcdmember/kubectl-etcdmember/hack/image/images"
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
		return newRegistry(host+"/team/", "v1+dirty")
	}
	if _, err := logIn("me:wrong"); err == nil || !strings.Contains(err.Error(), "docker login "+host) {
		t.Errorf("with a wrong password: %v", err)
	}
	r, err := logIn("AWS:right")
	must(t, err)
	if login, err := r.lastingLogin(); login != nil || err != nil {
		t.Errorf("a cloud's token would be stored: %s, %v", login, err)
	}
	r, err = logIn("me:right")
	must(t, err)
	if login, err := r.lastingLogin(); err != nil || string(login) != fmt.Sprintf(`{"auths":{%q:{"auth":"bWU6cmlnaHQ="}}}`, host) {
		t.Errorf("this would be stored: %s, %v", login, err)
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
