package restorepods

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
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
			if w := (&objects{}).worker(pod); w.Done || w.Failures != want.Failures || w.Message != want.Message {
				t.Errorf("%s: %+v", result, w)
			}
		}
	}
}

// TestNoStorageClass: volumes that were created by hand may have none.
func TestNoStorageClass(t *testing.T) {
	if policy, err := New(&kubeclient.Clients{}, "").reclaimPolicy(t.Context(), ""); err != nil || policy != corev1.PersistentVolumeReclaimRetain {
		t.Errorf("%s, %v", policy, err)
	}
}

// TestSourceReports: the source's container has ended once with its result, and runs again.
func TestSourceReports(t *testing.T) {
	ended := &corev1.ContainerStateTerminated{ExitCode: 1, Message: `{"source":true,"clusterID":"c2","revision":9,"keys":4}`}
	status := corev1.ContainerStatus{
		RestartCount: 1, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}, LastTerminationState: corev1.ContainerState{Terminated: ended},
	}
	w := (&objects{}).worker(&corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{status}}})
	if w.Failures != 0 || w.Message != "" || w.Made != (restore.Made{Source: true, ClusterID: "c2", Revision: 9, Keys: 4}) {
		t.Errorf("%+v", w)
	}
}

// TestLostClaim: what a claim names that no longer exists is no data of the member.
func TestLostClaim(t *testing.T) {
	for phase, volume := range map[corev1.PersistentVolumeClaimPhase]string{corev1.ClaimBound: "pv", corev1.ClaimLost: ""} {
		claim := corev1.PersistentVolumeClaim{Spec: corev1.PersistentVolumeClaimSpec{VolumeName: "pv"}, Status: corev1.PersistentVolumeClaimStatus{Phase: phase},
			Name: "data-main-0"}
		if got := (&objects{claims: []corev1.PersistentVolumeClaim{claim}}).claim(claim.Name).Spec.VolumeName; got != volume {
			t.Errorf("%s: volume %q, want %q", phase, got, volume)
		}
	}
}

// TestWorkerBesideSidecar: neither the state nor the restarts of an injected container count.
func TestWorkerBesideSidecar(t *testing.T) {
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	ended := func(code int32, message string) corev1.ContainerState {
		return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Message: message}}
	}
	for _, c := range []struct {
		own, sidecar corev1.ContainerState
		want         worker.Outcome
	}{
		{ended(0, "result"), running, worker.Outcome{Ended: true, Succeeded: true, Message: "result"}},
		{ended(1, "why"), running, worker.Outcome{Ended: true, Message: "why"}},
		{running, ended(0, "bye"), worker.Outcome{}},
	} {
		pod := &corev1.Pod{Annotations: map[string]string{worker.AnnotationOwnContainer: "own"}}
		pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{
			{Name: "a-proxy", State: c.sidecar, RestartCount: 9}, {Name: "own", State: c.own}, {Name: "z-proxy", State: c.sidecar},
		}}
		if got := worker.OutcomeOf(pod); got != c.want {
			t.Errorf("%+v, want %+v", got, c.want)
		}
		if w := (&objects{}).worker(pod); w.Done != c.want.Succeeded || w.Failures != 0 {
			t.Errorf("%+v, want %+v", w, c.want)
		}
	}
}
