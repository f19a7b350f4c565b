package source

import (
	"encoding/json"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestProbeReads(t *testing.T) {
	for text, want := range map[string]bool{
		`{"httpGet": {"path": "/readyz", "port": 2381}}`:                           true, // kubeadm
		`{"httpGet": {"path": "readyz", "port": 9980, "scheme": "HTTPS"}}`:         true, // OpenShift
		`{"httpGet": {"path": "/readyz?exclude=read_index"}}`:                      false,
		`{"httpGet": {"path": "/health", "port": 2381}}`:                           true,
		`{"httpGet": {"path": "/health?exclude=NOSPACE&serializable=true"}}`:       false,
		`{"httpGet": {"path": "/livez"}}`:                                          false,
		`{"exec": {"command": ["/opt/bitnami/scripts/etcd/healthcheck.sh"]}}`:      true,
		`{"exec": {"command": ["sh", "-c", "etcdctl endpoint health || exit 1"]}}`: true,
		`{"exec": {"command": ["pgrep", "etcd"]}}`:                                 false,
		`{"tcpSocket": {"port": 2379}}`:                                            false,
		`{"exec": 7}`:                                                              false,
		`null`:                                                                     false,
	} {
		var p lenient[corev1.Probe]
		if err := json.Unmarshal([]byte(text), &p); err != nil || needsQuorum(&p.Value) != want {
			t.Errorf("%s: %t, %v", text, needsQuorum(&p.Value), err)
		}
	}
}

// TestProbeOnAlarm: the answers of etcd 3.7 (api/etcdhttp/health.go) and etcdctl 3.5 while NOSPACE is raised.
func TestProbeOnAlarm(t *testing.T) {
	for text, want := range map[string]model.AlarmProbe{
		`{"httpGet": {"path": "/health", "port": 2381}}`:                      model.FailsOnAlarm, // kubeadm before 1.25
		`{"httpGet": {"path": "health"}}`:                                     model.FailsOnAlarm,
		`{"httpGet": {"path": "/health?serializable=true"}}`:                  model.FailsOnAlarm,
		`{"httpGet": {"path": "/health?exclude=CORRUPT"}}`:                    model.FailsOnAlarm,
		`{"httpGet": {"path": "/health?exclude=CORRUPT&exclude=NOSPACE"}}`:    "",
		`{"httpGet": {"path": "/health?exclude=NOSPACE&serializable=true"}}`:  "",
		`{"httpGet": {"path": "/livez"}}`:                                     "",
		`{"httpGet": {"path": "/readyz"}}`:                                    "",
		`{"httpGet": {"path": "/healthz", "port": 9980}}`:                     "", // our agent
		`{"exec": {"command": ["/opt/bitnami/scripts/etcd/healthcheck.sh"]}}`: model.MayFailOnAlarm,
		`{"exec": {"command": ["etcdctl", "endpoint", "health"]}}`:            model.MayFailOnAlarm,
		`{"exec": {"command": ["etcdctl", "get", "foo"]}}`:                    "",
		`{"httpGet": {"path": "/health?%zz"}}`:                                model.FailsOnAlarm,
		`{"httpGet": 7}`:                                                      "",
		`null`:                                                                "",
	} {
		var p lenient[corev1.Probe]
		if err := json.Unmarshal([]byte(text), &p); err != nil || onAlarm(&p.Value) != want {
			t.Errorf("%s: %q, %v", text, onAlarm(&p.Value), err)
		}
	}
}
