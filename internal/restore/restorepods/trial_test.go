package restorepods

import (
	"errors"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestRequestTarget checks which pods of the trial take the job of a Maker. Every other pod must be replaced.
func TestRequestTarget(t *testing.T) {
	for name, c := range map[string]struct {
		change       func(*corev1.Pod)
		denied, want bool
	}{
		"a waiting pod":               {func(*corev1.Pod) {}, false, true},
		"a role without patch":        {func(*corev1.Pod) {}, true, false},
		"a pod of an earlier release": {func(p *corev1.Pod) { p.Spec.Volumes = nil }, false, false},
		"a pod that is not ready":     {func(p *corev1.Pod) { p.Status.ContainerStatuses = nil }, false, false},
		"a terminating pod":           {func(p *corev1.Pod) { p.DeletionTimestamp = new(metav1.Now()) }, false, false},
	} {
		r := &objects{set: aManifest(t, kubetest.EtcdSet), cluster: &model.Cluster{Key: model.Key{Name: "main"}}, t: &v1alpha1.EtcdMemberTask{}, agentImage: "agent"}
		r.t.Namespace, r.t.Spec.Config.Restore = "ns", &v1alpha1.Restore{}
		pod, err := r.newPod("main-0", roleTrial, nil)
		if err != nil {
			t.Fatal(err)
		}
		letStay(pod)
		pod.UID, pod.Status.ContainerStatuses = "uid", []corev1.ContainerStatus{{Name: "restore", Started: new(true), Ready: true}}
		c.change(pod)
		r.workers = []corev1.Pod{*pod}
		api := fake.NewClientset(pod)
		api.PrependReactor("patch", "pods", func(clienttesting.Action) (bool, runtime.Object, error) {
			return c.denied, nil, apierrors.NewForbidden(corev1.Resource("pods"), pod.Name, errors.New("no role"))
		})
		request := restore.TargetRequest{Job: restore.Job{Member: restore.Peer{Name: "main-0"}}, SentAt: time.Now()}
		isSent, err := New(&kubeclient.Clients{Core: api.CoreV1()}, "").requestTarget(t.Context(), r, request)
		if pod, _ = api.CoreV1().Pods("ns").Get(t.Context(), pod.Name, metav1.GetOptions{}); err != nil || isSent != c.want {
			t.Errorf("%s: got %t, %v, want %t", name, isSent, err, c.want)
		}
		r.workers = []corev1.Pod{*pod}
		if m := r.member("main-0"); m.Maker.Exists != c.want || m.Maker.Requested.IsZero() == c.want {
			t.Errorf("%s: the Maker is %+v", name, m.Maker)
		}
	}
}
