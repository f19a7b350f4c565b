package worker

import (
	"bytes"
	"io"
	"net/http"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestAdmitRaisesInitContainer uses a worker that runs etcd, so that only the container that installs the agent is below the namespace's minimum.
func TestAdmitRaisesInitContainer(t *testing.T) {
	clients := kubetest.Answering(t, func(r *http.Request) any {
		body, _ := io.ReadAll(r.Body)
		switch {
		case r.Method != http.MethodPost:
			return metav1.Status{Code: http.StatusNotFound}
		case bytes.Contains(body, []byte(LeastResources.Cpu().String())):
			return metav1.Status{Code: http.StatusForbidden}
		}
		return corev1.Pod{}
	})
	resources := corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: *kubetest.Quantity("200m")}}
	w := Builder{Members: &corev1.PodTemplateSpec{}, Etcd: &corev1.Container{Image: "etcd", Resources: resources}}
	pod := w.AgentPod(metav1.ObjectMeta{Namespace: "etcd", Name: "source"}, "restore", "agent")
	pod.Spec.Containers[0].Resources = resources
	_, err := New(clients).Admit(t.Context(), w, pod, metav1.CreateOptions{})
	if request := pod.Spec.InitContainers[0].Resources.Requests.Cpu().String(); err != nil || request != "200m" {
		t.Errorf("the init container requests %s, and the error is %v", request, err)
	}
}

// TestAdmitOffersProbes imitates a policy that requires a liveness and a readiness probe.
func TestAdmitOffersProbes(t *testing.T) {
	api := fake.NewClientset()
	api.PrependReactor("create", "pods", func(a clienttesting.Action) (bool, runtime.Object, error) {
		c := a.(clienttesting.CreateAction).GetObject().(*corev1.Pod).Spec.Containers[0]
		return c.LivenessProbe == nil || c.ReadinessProbe == nil, nil, apierrors.NewBadRequest(`admission webhook "probes" denied the request`)
	})
	w := Builder{Members: &corev1.PodTemplateSpec{}, Etcd: &corev1.Container{Image: "etcd"}}
	for name, hasFirstPart := range map[string]bool{"survey": false, "copy": true} {
		pod := w.AgentPod(metav1.ObjectMeta{Namespace: "etcd", Name: name}, name, "agent")
		if hasFirstPart {
			AddReadinessProbe(pod)
		}
		if err := New(&kubeclient.Clients{Core: api.CoreV1()}).Create(t.Context(), w, pod); err != nil {
			t.Fatal(err)
		}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: name, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
		if ready := StateOf(pod).Ready; ready == hasFirstPart {
			t.Errorf("the added probes have changed the readiness of the running pod %s to %t", name, ready)
		}
	}
}
