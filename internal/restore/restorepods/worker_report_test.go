package restorepods

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/helperprobe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// newWorker returns the objects of a restore, and a worker of main-0 that has a readiness probe.
func newWorker(t *testing.T, role string) (*objects, *corev1.Pod) {
	t.Helper()
	r := &objects{set: aManifest(t, kubetest.EtcdSet), cluster: &model.Cluster{Key: model.Key{Name: "main"}}, t: &v1alpha1.EtcdMemberTask{}, agentImage: "agent"}
	r.t.Namespace, r.t.Spec.Config.Restore = "ns", &v1alpha1.Restore{}
	pod, err := r.newPod("main-0", role, nil)
	if err != nil {
		t.Fatal(err)
	}
	worker.AddReadinessProbe(pod)
	return r, pod
}

func exitedWith(message string) corev1.ContainerState {
	return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: message}}
}

// TestUnreadableReport checks that a task does not wait for a report that the sender has already written.
func TestUnreadableReport(t *testing.T) {
	for report, fails := range map[string]bool{`{"source":true}`: false, `{"sour`: true, "": true} {
		r, pod := newWorker(t, roleSource)
		pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: pod.Spec.InitContainers[0].Name, State: exitedWith(helperprobe.Declaration)}}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "restore", Ready: true, RestartCount: 1, LastTerminationState: exitedWith(report)}}
		if w := r.worker(pod); (w.Failures == restore.MaxFailures) != fails || strings.Contains(w.Message, "its report cannot be read") != fails {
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
