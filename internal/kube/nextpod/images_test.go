package nextpod

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

const setWithImages = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: main, namespace: ns}
spec:
  template:
    spec:
      imagePullSecrets: [{name: own}]
      priorityClassName: high
      initContainers:
      - {name: init, image: "init:1", imagePullPolicy: Never}
      - {name: same, image: "etcd:1", imagePullPolicy: Always}
      containers:
      - {name: etcd, image: "etcd:1", imagePullPolicy: Always, command: [etcd], resources: {requests: {memory: 512Gi}}}
`

// imageWorld is a namespace in which the test acts as the kubelet.
type imageWorld struct {
	t    *testing.T
	core *fake.Clientset
	set  string
	task *v1alpha1.EtcdMemberTask
}

func newImageWorld(t *testing.T) *imageWorld {
	w := &imageWorld{t: t, core: fake.NewClientset(), set: setWithImages, task: kubetest.RollVolumes(v1alpha1.RollVolumes{})}
	w.core.PrependReactor("create", "pods", func(a clienttesting.Action) (bool, runtime.Object, error) {
		a.(clienttesting.CreateAction).GetObject().(*corev1.Pod).CreationTimestamp = metav1.Now()
		return false, nil, nil
	})
	return w
}

// try makes one pass with a new ImageTester, as after a restart of the controller.
func (w *imageWorld) try() model.ImageTrial {
	w.t.Helper()
	sets := dynamicfake.NewSimpleDynamicClient(runtime.NewScheme(), kubetest.Parse(w.t, w.set))
	tester := NewImageTester(&kubeclient.Clients{Core: w.core.CoreV1(), Dynamic: sets, AgentPullSecret: "agent"})
	results, err := tester.TryImages(w.t.Context(), &model.Cluster{Key: model.Key{Namespace: "ns", Name: "main"}}, w.task, []string{"a"})
	if err != nil {
		w.t.Fatal(err)
	}
	return results["a"]
}

func (w *imageWorld) onlyPod() *corev1.Pod {
	w.t.Helper()
	list, err := w.core.CoreV1().Pods("ns").List(w.t.Context(), metav1.ListOptions{})
	if err != nil || len(list.Items) != 1 {
		w.t.Fatalf("got the pods %v (%v), want one", list, err)
	}
	return &list.Items[0]
}

// report makes the pod that old, and has the container of the init image wait for a reason. With StartError, the container has ended instead.
func (w *imageWorld) report(reason string, age time.Duration) {
	w.t.Helper()
	pod := w.onlyPod()
	pod.CreationTimestamp = metav1.NewTime(time.Now().Add(-age))
	ended := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "StartError", FinishedAt: pod.CreationTimestamp}}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "etcd", State: ended}, {Name: "init", State: ended}}
	switch reason {
	case "StartError":
	case "OutOfpods":
		pod.Status = corev1.PodStatus{Phase: corev1.PodFailed, Reason: reason}
	default:
		pod.Status.ContainerStatuses[1].State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}}
	}
	if _, err := w.core.CoreV1().Pods("ns").Update(w.t.Context(), pod, metav1.UpdateOptions{}); err != nil {
		w.t.Fatal(err)
	}
}

func (w *imageWorld) forbid(verb string) {
	w.core.PrependReactor(verb, "pods", func(clienttesting.Action) (bool, runtime.Object, error) {
		return true, nil, apierrors.NewForbidden(corev1.Resource("pods"), "a", errors.New("not allowed"))
	})
}

// TestTryAgent checks that the trials of the agent and of the replacement pod leave each other's pods alone.
func TestTryAgent(t *testing.T) {
	w := newImageWorld(t)
	sets := dynamicfake.NewSimpleDynamicClient(runtime.NewScheme(), kubetest.Parse(t, w.set))
	tester := NewImageTester(&kubeclient.Clients{Core: w.core.CoreV1(), Dynamic: sets})
	tryAgent := func() string {
		results, err := tester.TryAgent(t.Context(), &model.Cluster{Key: model.Key{Namespace: "ns", Name: "main"}}, w.task, "agent:1", []string{"a"})
		if err != nil {
			t.Fatal(err)
		}
		return results["a"].Pod
	}
	name := tryAgent()
	if spec := w.onlyPod().Spec; len(spec.Containers) != 1 || spec.Containers[0].Image != "agent:1" || spec.NodeName != "a" {
		t.Errorf("the pod has %+v", spec)
	}
	wantPods := func(want int) {
		t.Helper()
		if list, err := w.core.CoreV1().Pods("ns").List(t.Context(), metav1.ListOptions{}); err != nil || len(list.Items) != want {
			t.Fatalf("got %d pods (%v), want %d", len(list.Items), err, want)
		}
	}
	w.try()
	wantPods(2)
	if again := tryAgent(); again != name {
		t.Errorf("the trial has moved from pod %s to %s", name, again)
	}
	wantPods(2)
	if err := tester.EndImageTrials(t.Context(), w.task); err != nil {
		t.Fatal(err)
	}
	wantPods(0)
}

func describeTrial(trial model.ImageTrial) string {
	switch {
	case trial.Pod != "":
		return "pending"
	case trial.Skipped != "":
		return "skipped"
	case strings.Contains(trial.Failure, "node a cannot pull image init:1"):
		return "failed"
	}
	return "passed" + trial.Failure
}

func TestImagePod(t *testing.T) {
	w := newImageWorld(t)
	w.try()
	spec := w.onlyPod().Spec
	var got []string
	for _, c := range spec.Containers {
		got = append(got, fmt.Sprint(c.Image, " ", c.ImagePullPolicy, " ", c.Resources.Requests.Memory()))
	}
	if want := []string{"etcd:1 Always 16Mi", "init:1 Never 16Mi"}; !slices.Equal(got, want) || len(spec.InitContainers) > 0 {
		t.Errorf("got the containers %q, want %q and no init container", got, want)
	}
	if spec.NodeName != "a" || spec.PriorityClassName != "" || !slices.Equal(spec.ImagePullSecrets, []corev1.LocalObjectReference{{Name: "own"}}) {
		t.Errorf("got node %q, priority class %q and the pull secrets %v; want node a, no class and only the members' Secret", spec.NodeName, spec.PriorityClassName, spec.ImagePullSecrets)
	}
}

func TestTryImages(t *testing.T) {
	// Each event is followed by one pass.
	type event struct {
		reason string
		age    time.Duration
		want   string
	}
	const second = time.Second
	failsTwice := []event{{"ErrImagePull", second, "pending"}, {"ImagePullBackOff", 6 * second, "pending"}, {"ErrImagePull", second, "failed"}}
	for name, events := range map[string][]event{
		"a preloaded image":           {{"ContainerCreating", second, "pending"}, {"StartError", 2 * second, "passed"}},
		"an image that runs as root":  {{"CreateContainerConfigError", second, "passed"}},
		"a withdrawn image":           failsTwice,
		"a missing preloaded image":   {{"ErrImageNeverPull", second, "failed"}},
		"a slow pull":                 {{"ContainerCreating", 100 * second, "pending"}, {"ContainerCreating", 130 * second, "skipped"}},
		"one error and a slow pull":   {{"ErrImagePull", 40 * second, "pending"}, {"ContainerCreating", 90 * second, "pending"}, {"StartError", second, "passed"}},
		"a full node":                 {{"OutOfpods", second, "skipped"}},
		"an old success is repeated":  {{"StartError", 50 * second, "passed"}, {"StartError", 70 * second, "pending"}},
		"the kubelet's retry works":   append(slices.Clone(failsTwice), event{"StartError", 20 * second, "passed"}),
		"the registry is fixed later": append(slices.Clone(failsTwice), event{"ImagePullBackOff", 31 * second, "failed"}, event{"ContainerCreating", 130 * second, "failed"}, event{"StartError", second, "passed"}),
	} {
		t.Run(name, func(t *testing.T) {
			w := newImageWorld(t)
			w.task.Status.StartedAt = new(metav1.Now())
			w.try()
			for i, e := range events {
				w.report(e.reason, e.age)
				if got := describeTrial(w.try()); got != e.want {
					t.Fatalf("after event %d (%s), the trial is %s, want %s", i, e.reason, got, e.want)
				}
			}
		})
	}
}

func TestSuccessCountsUntilFirstStep(t *testing.T) {
	w := newImageWorld(t)
	w.task.Status.StartedAt = nil
	w.try()
	w.report("StartError", 9*time.Minute)
	if got := describeTrial(w.try()); got != "passed" {
		t.Errorf("before the first step, the trial is %s, want passed", got)
	}
	w.task.Status.StartedAt = new(metav1.Now())
	if got := describeTrial(w.try()); got != "pending" {
		t.Errorf("after the first step, the trial is %s, want a new one", got)
	}
}

func TestCorrectedTemplateStartsNewTrial(t *testing.T) {
	w := newImageWorld(t)
	w.try()
	w.report("InvalidImageName", time.Second)
	w.set = strings.Replace(w.set, "init:1", "init:2", 1)
	if got := describeTrial(w.try()); got != "pending" || w.onlyPod().Spec.Containers[1].Image != "init:2" {
		t.Errorf("the trial is %s with the containers %v, want a pending one of init:2", got, w.onlyPod().Spec.Containers)
	}
}

func TestUpgradeTriesNewImage(t *testing.T) {
	w := newImageWorld(t)
	w.task.Spec.Config = v1alpha1.TaskConfig{Upgrade: &v1alpha1.Upgrade{Image: "etcd:2"}}
	if w.try(); w.onlyPod().Spec.Containers[0].Image != "etcd:2" {
		t.Errorf("got the containers %v, want the image etcd:2", w.onlyPod().Spec.Containers)
	}
}

func TestImagesWithoutPermission(t *testing.T) {
	for _, verb := range []string{"create", "list"} {
		w := newImageWorld(t)
		w.forbid(verb)
		if got := describeTrial(w.try()); got != "skipped" {
			t.Errorf("without the permission to %s pods, the trial is %s, want skipped", verb, got)
		}
	}
	// A quota with room for only one pod does not hide a failure.
	w := newImageWorld(t)
	w.try()
	w.forbid("create")
	for age, want := range map[time.Duration]string{6 * time.Second: "pending", 21 * time.Second: "failed"} {
		w.report("ImagePullBackOff", age)
		if got := describeTrial(w.try()); got != want {
			t.Errorf("after %s without a second pod, the trial is %s, want %s", age, got, want)
		}
	}
}
