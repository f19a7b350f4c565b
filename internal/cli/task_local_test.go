package cli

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

func TestLocalFlags(t *testing.T) {
	silent := " --member-timeout=50ms --endpoints=https://" + listen(t).Addr().String()
	const cron = "defrag --schedule=@daily --image=x"
	for args, want := range map[string]string{
		"defrag --free-space=8":            "use a size like 8Gi",
		"defrag --image=x":                 "only with --schedule",
		"defrag --schedule=@daily":         "needs --image",
		cron:                               "Set --free-space",
		cron + " --distribution=talos":     "invalid --distribution",
		cron + " --free-space=1Gi --key=k": "absolute path",
		"plan defrag -A":                   "not for a campaign",
		"move-leader cp-1":                 "name the new leader with --to",
		"remove-member":                    "name a member",
		"remove-member cp-1 --snapshot=-":  "must name a file",
		"remove-member cp-1":               "control-plane node: kubectl etcdmember remove-member cp-1 --endpoints https://127.0.0.1:2379\n",
		"roll-pods":                        "unknown flag: --endpoints",
	} {
		code, stdout, stderr := withoutKubernetes(t, NodePKI{Dir: t.TempDir()}, strings.Fields(args+silent)...)
		if code != ExitError || stdout != "" || !strings.Contains(stderr, want) {
			t.Errorf("%s: %d, %s%s\nwant %s", args, code, stdout, stderr, want)
		}
	}
}
