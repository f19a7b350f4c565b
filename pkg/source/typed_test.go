package source

import (
	"encoding/json"
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

// TestTypedProbes: a template has the same probes from a server as from a file.
func TestTypedProbes(t *testing.T) {
	raw := []byte(`{"readinessProbe": {"httpGet": {"path": "/readyz", "port": 2381}}, "livenessProbe": {"httpGet": {"path": "/health", "port": "metrics"}},
		"startupProbe": {"exec": {"command": ["etcdctl", "endpoint", "health"]}}}`)
	var typed corev1.Container
	var want container
	if err := errors.Join(json.Unmarshal(raw, &typed), json.Unmarshal(raw, &want)); err != nil {
		t.Fatal(err)
	}
	got := typedContainers([]corev1.Container{typed}).Value[0].Value
	for _, p := range [][2]lax[probe]{{got.Readiness, want.Readiness}, {got.Liveness, want.Liveness}, {got.Startup, want.Startup}} {
		if !p[0].OK || p[0].Value.text(nil) != p[1].Value.text(nil) {
			t.Errorf("%q, want %q", p[0].Value.text(nil), p[1].Value.text(nil))
		}
	}
}
