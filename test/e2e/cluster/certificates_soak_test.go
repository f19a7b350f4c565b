//go:build soak

package cluster

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// TestCertificatesArePublished replaces the server certificate with one that expires soon, and renews the certificate. No report queries the members.
func TestCertificatesArePublished(t *testing.T) {
	t.Parallel()
	for name, start := range map[string]func(*testing.T) *lab.Etcd{
		"agent": func(t *testing.T) *lab.Etcd { return startSupervisedPods(t, lab.EtcdOptions{Replicas: 1}).etcd },
		"controller": func(t *testing.T) *lab.Etcd {
			l := lab.Get(t)
			e2e.Install(t, l)
			e := l.StartEtcd(t, l.Namespace(t), lab.EtcdOptions{TLS: true, Replicas: 1, Version: lab.Etcd36, Mutate: func(set *appsv1.StatefulSet) {
				metav1.SetMetaDataAnnotation(&set.ObjectMeta, v1alpha1.AnnotationClientTLSSecret, "main-client-tls")
			}})
			e2e.StartController(t, l, e2e.ControllerOptions{Namespace: l.Namespace(t), Watches: e.Namespace, Secrets: []string{"main-client-tls"}})
			e2e.Invocation{Kubeconfig: l.Kubeconfig()}.Run(t, "adopt", "main", "-n", e.Namespace).Contains(t, 0)
			return e
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l, e := lab.Get(t), start(t)
			l.Kubectl(t, "wait", "etcdmember", e.Pod(0), "-n", e.Namespace, "--for=jsonpath={.status.certificates[2].type}=CA", "--timeout=2m")
			secrets := l.Client().CoreV1().Secrets(e.Namespace)
			for _, step := range []struct {
				days, code int
				want       string
			}{{12, 1, "the server certificate expires in 12d"}, {300, 0, "Healthy"}} {
				pair, _ := e.IssueServer(t, time.Now().AddDate(0, 0, step.days))
				secret := e2e.MustGet[*corev1.Secret](t)(secrets.Get(t.Context(), "main-server-tls", metav1.GetOptions{}))
				secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey] = pair.Cert, pair.Key
				e2e.MustGet[*corev1.Secret](t)(secrets.Update(t.Context(), secret, metav1.UpdateOptions{}))
				// The kubelet mounts a changed Secret at once when the pod changes.
				l.Kubectl(t, "annotate", "pod", e.Pod(0), "-n", e.Namespace, "--overwrite", "example.com/expects="+step.want)
				e2e.WaitFor(t, 3*time.Minute, "doctor says "+step.want, func(context.Context) error {
					r := e2e.Invocation{Kubeconfig: l.Kubeconfig()}.Run(t, "doctor", "main", "-n", e.Namespace, "--live=false")
					if r.Code != step.code || !strings.Contains(r.Stdout, step.want) {
						time.Sleep(3 * time.Second)
						return errors.New(r.Stdout + r.Stderr)
					}
					t.Log(r.Stdout)
					return nil
				})
			}
		})
	}
}
