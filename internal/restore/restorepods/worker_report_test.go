package restorepods

import (
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// newWorker returns the objects of a restore, and a Maker of main-0 with its second request.
func newWorker(t *testing.T, role string) (*objects, *corev1.Pod) {
	t.Helper()
	r := &objects{set: aManifest(t, kubetest.EtcdSet), cluster: &model.Cluster{Key: model.Key{Name: "main"}}, t: &v1alpha1.EtcdMemberTask{}, agentImage: "agent"}
	r.t.Namespace, r.t.Spec.Config.Restore = "ns", &v1alpha1.Restore{}
	r.members = []string{"main-0"}
	pod, err := r.newMaker(role, restore.Request{Number: 2, Work: restore.Build, Job: restore.Job{Member: restore.Peer{Name: "main-0"}}})
	if err != nil {
		t.Fatal(err)
	}
	return r, pod
}

func exitedWith(message string) corev1.ContainerState {
	return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: message}}
}

// TestUnreadableReport checks that a task does not wait for a report that the sender has already written.
func TestUnreadableReport(t *testing.T) {
	for report, fails := range map[string]bool{`{"source":true}`: false, `{"sour`: true, "": true} {
		r, pod := newWorker(t, roleSource)
		pod.Annotations[v1alpha1.AnnotationLastPass] = `{"number":1,"work":"Build","exitsToReport":true}`
		pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: pod.Spec.InitContainers[0].Name, State: exitedWith(helperpod.Declaration)}}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "restore", Ready: true, RestartCount: 1, LastTerminationState: exitedWith(report)}}
		if w := r.maker(pod); (w.Failures == restore.MaxFailures) != fails || strings.Contains(w.Message, "its report cannot be read") != fails {
			t.Errorf("with the report %q, the worker is %+v", report, w)
		}
	}
}

// TestFetchContainerHasNoProbes checks a rule of the API server for init containers.
func TestFetchContainerHasNoProbes(t *testing.T) {
	_, pod := newWorker(t, roleSource)
	if err := mountAsOwner(pod, "snapshots", 1001, restore.Job{}); err != nil {
		t.Fatal(err)
	}
	if fetch := pod.Spec.InitContainers[1]; fetch.StartupProbe != nil || fetch.ReadinessProbe != nil {
		t.Errorf("container %s has a probe", fetch.Name)
	}
}

// TestAnswerInLog accepts only the present pod's answer to its latest request.
func TestAnswerInLog(t *testing.T) {
	for name, c := range map[string]struct {
		log             any
		isBuilt, isMute bool
	}{
		"the answer":          {log: restore.Answer{Pod: "uid", Number: 2, Made: restore.Made{Source: true}}, isBuilt: true},
		"an earlier request":  {log: restore.Answer{Pod: "uid", Number: 1, Made: restore.Made{Source: true}}},
		"a pod of that name":  {log: restore.Answer{Pod: "other", Number: 2, Made: restore.Made{Source: true}}},
		"other text":          {log: "starting"},
		"a role without logs": {log: metav1.Status{Code: http.StatusForbidden}, isMute: true},
	} {
		r, pod := newWorker(t, roleSource)
		pod.UID = "uid"
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "restore", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
		r.workers = []corev1.Pod{*pod}
		members := []restore.Member{r.member("main-0")}
		New(kubetest.Answering(t, func(*http.Request) any { return c.log }), "").addAnswer(t.Context(), r, members)
		if w := members[0].Maker; w.Made.Source != c.isBuilt || w.IsMute != c.isMute {
			t.Errorf("%s: the Maker is %+v", name, w)
		}
	}
}

func TestMakersOfEarlierReleases(t *testing.T) {
	r, pod := newWorker(t, roleSource)
	pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: pod.Spec.InitContainers[0].Name, State: exitedWith("the agent responds to HTTP probes")}}
	if w := r.maker(pod); !w.CannotStart || !strings.Contains(w.Message, "is too old") {
		t.Errorf("with an old image, the Maker is %+v", w)
	}
	delete(pod.Annotations, v1alpha1.AnnotationLastPass)
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "restore", Ready: true, LastTerminationState: exitedWith(`{"source":true}`)}}
	if w := r.maker(pod); !w.Exists || w.Work != "" || w.Ready || w.Made.Source || w.CannotStart {
		t.Errorf("a pod of an earlier controller is %+v", w)
	}
}
