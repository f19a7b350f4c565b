//go:build soak

package lab_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// While the API server is stopped requests fail at once, etcd and its direct clients go on, and it recovers. That it is killed, the
// project's own tests see.
func TestAPIServerStops(t *testing.T) {
	tier.In(t, tier.SoakAlone)
	l := lab.Get(t)
	e := l.StartEtcd(t, l.Namespace(t), lab.EtcdOptions{Replicas: 1})
	fault := l.StopAPIServer(t)
	begin := time.Now()
	if _, err := l.Client().CoreV1().Namespaces().List(t.Context(), metav1.ListOptions{}); err == nil {
		t.Error("the API server answers although it is down")
	}
	if took := time.Since(begin); took > 130*time.Second {
		t.Errorf("the request failed only after %s", took)
	}
	if err := put(t, e, "k", "v", 30*time.Second); err != nil {
		t.Errorf("without an API server: %v", err)
	}
	fault.Heal(t)
	if _, err := l.Client().CoreV1().Namespaces().List(t.Context(), metav1.ListOptions{}); err != nil {
		t.Errorf("after it came back: %v", err)
	}
	e.WaitReady(t)
}
