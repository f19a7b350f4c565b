package safety_test

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

func TestVersionOfImage(t *testing.T) {
	for image, want := range map[string]string{
		"registry.k8s.io/etcd:3.6.12-0":             "3.6.12",
		"gcr.io/etcd-development/etcd:v3.5.32":      "3.5.32",
		"localhost:5000/etcd:v3.7.3-arm64":          "3.7.3",
		"bitnami/etcd:3.6.4-debian-12-r1@sha256:0a": "3.6.4",
		"etcd:3.7":              "",
		"etcd:3.7.3.1":          "",
		"etcd:latest":           "",
		"etcd@sha256:0a":        "",
		"host:3.7.3/etcd":       "",
		"host:3.7.3/etcd:other": "",
		"":                      "",
	} {
		if got := safety.VersionOfImage(image); got != want {
			t.Errorf("%q: %q, want %q", image, got, want)
		}
	}
}
