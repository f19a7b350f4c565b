package workload

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
)

// TestWorkerFails: some failures are final, so that nobody waits for further attempts.
func TestWorkerFails(t *testing.T) {
	for result, want := range map[string]restore.Worker{
		`{"error":"the connection was lost"}`:           {Failures: 1, Message: "the connection was lost"},
		`{"error":"it has another owner","final":true}`: {Failures: restore.MaxFailures, Message: "it has another owner"},
	} {
		ended := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 2, Message: result}}
		waits := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
		for _, s := range []corev1.ContainerStatus{{RestartCount: 1, State: ended}, {RestartCount: 1, State: waits, LastTerminationState: ended}} {
			pod := &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{s}}}
			if w := (&restoreObjects{}).worker(pod); w.Done || w.Failures != want.Failures || w.Message != want.Message {
				t.Errorf("%s: %+v", result, w)
			}
		}
	}
}

// TestWorkerEvicted: the kubelet does not restart a pod that it has evicted.
func TestWorkerEvicted(t *testing.T) {
	pod := &corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodFailed, Reason: "Evicted", Message: "The node was low on resource: memory."}}
	if w := (&restoreObjects{}).worker(pod); w.Failures != restore.MaxFailures || w.Message != pod.Status.Message {
		t.Errorf("%+v", w)
	}
}

// TestNoStorageClass: volumes that were created by hand may have none.
func TestNoStorageClass(t *testing.T) {
	if policy, err := (&Clients{}).reclaimPolicy(t.Context(), ""); err != nil || policy != corev1.PersistentVolumeReclaimRetain {
		t.Errorf("%s, %v", policy, err)
	}
}

// TestSourceReports: the source's container has ended once with its result, and runs again.
func TestSourceReports(t *testing.T) {
	ended := &corev1.ContainerStateTerminated{ExitCode: 1, Message: `{"source":true,"clusterID":"c2","revision":9,"keys":4}`}
	status := corev1.ContainerStatus{
		RestartCount: 1, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}, LastTerminationState: corev1.ContainerState{Terminated: ended},
	}
	w := (&restoreObjects{}).worker(&corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{status}}})
	if w.Failures != 0 || w.Message != "" || w.Made != (restore.Made{Source: true, ClusterID: "c2", Revision: 9, Keys: 4}) {
		t.Errorf("%+v", w)
	}
}

// TestWorkerAttaching: only a pod that has a node and has started no container waits for its volume.
func TestWorkerAttaching(t *testing.T) {
	waits := []corev1.ContainerStatus{{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "PodInitializing"}}}}
	runs := []corev1.ContainerStatus{{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
	for _, c := range []struct {
		node string
		init []corev1.ContainerStatus
		want bool
	}{{"node1", waits, true}, {"", nil, false}, {"node1", runs, false}} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{NodeName: c.node}, Status: corev1.PodStatus{InitContainerStatuses: c.init, ContainerStatuses: waits}}
		if w := (&restoreObjects{}).worker(pod); w.Attaching != c.want {
			t.Errorf("%+v: %+v", c, w)
		}
	}
}
