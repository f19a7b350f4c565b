package druid

import (
	"strings"
	"testing"
)

// TestConfigAtZeroReplicas: etcd-druid lists no member in the configuration of a hibernated Etcd.
func TestConfigAtZeroReplicas(t *testing.T) {
	text, err := new(etcd).configText()
	for _, line := range []string{`initial-cluster: ""`, "initial-advertise-peer-urls: {}", "listen-peer-urls: http://0.0.0.0:2380"} {
		if err != nil || !strings.Contains(text, line+"\n") {
			t.Errorf("the configuration lacks the line %s (%v):\n%s", line, err, text)
		}
	}
}
