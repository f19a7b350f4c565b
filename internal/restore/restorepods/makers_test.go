package restorepods

import (
	"context"
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestRequest sends requests to a Maker that has request 2. The number 0 stands for a deleted pod.
func TestRequest(t *testing.T) {
	for name, c := range map[string]struct {
		sender   string
		isDenied bool
		want     int
	}{
		"the same request":     {want: 2},
		"another sender":       {sender: "192.0.2.1", want: 3},
		"a role without patch": {sender: "192.0.2.1", isDenied: true},
	} {
		r, pod := newWorker(t, roleTarget)
		pod.UID = "uid"
		r.workers = []corev1.Pod{*pod}
		api := fake.NewClientset(pod)
		api.PrependReactor("patch", "pods", func(clienttesting.Action) (bool, runtime.Object, error) {
			return c.isDenied, nil, apierrors.NewForbidden(corev1.Resource("pods"), pod.Name, errors.New("no role"))
		})
		request := restore.Request{Work: restore.Build, Job: restore.Job{Member: restore.Peer{Name: "main-0"}}, Sender: c.sender}
		err := New(&kubeclient.Clients{Core: api.CoreV1()}, "").request(t.Context(), r, request, func(context.Context, *objects, restore.Request) error {
			return errors.New("a second pod is created")
		})
		got := 0
		if pod, err := api.CoreV1().Pods("ns").Get(t.Context(), pod.Name, metav1.GetOptions{}); err == nil {
			got = requestOf(pod).Number
		}
		if err != nil || got != c.want {
			t.Errorf("%s: the pod has request %d, want %d: %v", name, got, c.want, err)
		}
	}
}

// TestReaderRunsBesideSender checks that the second survey does not wait for a volume that is attached to the sender's node.
func TestReaderRunsBesideSender(t *testing.T) {
	r, sender := newWorker(t, roleSource)
	sender.Annotations[annotationOldVolumesOf], sender.Spec.NodeName = "main-0", "node-1"
	r.workers = []corev1.Pod{*sender}
	reader := &corev1.Pod{}
	reader.Spec.Containers = []corev1.Container{{}}
	if r.mountBesideMember(reader, "main-0"); reader.Spec.Affinity == nil ||
		reader.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms[0].MatchFields[0].Values[0] != "node-1" {
		t.Errorf("the Reader has the affinity %v", reader.Spec.Affinity)
	}
}

// TestStandbyCountsOnlyAfterRequest checks that the second survey never takes a result from before the stop, as an old agent would give.
func TestStandbyCountsOnlyAfterRequest(t *testing.T) {
	for name, c := range map[string]struct {
		request, result string
		isReader        bool
	}{
		"no request":               {},
		"a result without request": {result: `{"sound":true}`},
		"a request":                {request: `{"number":1}`, isReader: true},
		"a result":                 {request: `{"number":1}`, result: `{"sound":true}`, isReader: true},
		"no permission to read":    {request: `{"number":1}`, result: `{"error":"permission denied"}`},
	} {
		r, pod := newWorker(t, roleSurvey)
		pod.Annotations[v1alpha1.AnnotationLastPass] = c.request
		if c.result != "" {
			pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "restore", State: exitedWith(c.result)}}
		}
		r.workers = []corev1.Pod{*pod}
		if m := r.member("main-0"); m.Reader.Exists != c.isReader || m.Standby.Exists == c.isReader {
			t.Errorf("%s: the Reader is %+v", name, m.Reader)
		}
	}
}
