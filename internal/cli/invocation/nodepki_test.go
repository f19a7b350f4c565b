package invocation

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
)

func TestCertificatesOfDistributions(t *testing.T) {
	for ca, client := range map[string]string{
		"/etc/kubernetes/pki/etcd/ca.crt":                     "/etc/kubernetes/pki/etcd/healthcheck-client",
		"/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt":  "/var/lib/rancher/k3s/server/tls/etcd/client",
		"/var/lib/rancher/rke2/server/tls/etcd/server-ca.crt": "/var/lib/rancher/rke2/server/tls/etcd/server-client",
		"/var/lib/k0s/pki/etcd/ca.crt":                        "/var/lib/k0s/pki/apiserver-etcd-client",
	} {
		root := t.TempDir()
		want := []string{root + ca, root + client + ".crt", root + client + ".key"}
		for _, file := range append(want, root+distribution.Kubeadm.CA) { // a leftover must not hide them
			if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, nil, 0o600)); err != nil {
				t.Fatal(err)
			}
		}
		if ca, cert, key := findCertificates(root, distribution.All...); !slices.Equal([]string{ca, cert, key}, want) {
			t.Errorf("%s, %s and %s, want %s", ca, cert, key, want)
		}
	}
}

func TestNodePKI(t *testing.T) {
	dir := t.TempDir()
	var got []string
	for _, name := range []string{"healthcheck-client.key", "ca.crt", "server.crt", "server.key", "healthcheck-client.crt"} {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
		ca, cert, key := NodePKI{Dir: dir}.Files()
		got = append(got, strings.ReplaceAll(ca+" "+cert+" "+key, dir+"/", ""))
	}
	want := "  ,ca.crt  ,ca.crt  ,ca.crt server.crt server.key,ca.crt healthcheck-client.crt healthcheck-client.key"
	if strings.Join(got, ",") != want {
		t.Errorf("%q, want %q", got, want)
	}
}
