package mover

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

// TestCopierState: only exit code 0 completes a copy, and a copier is stale once the member has had another pod.
func TestCopierState(t *testing.T) {
	ended := func(code int32, message string) corev1.ContainerState {
		return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Reason: "Error", Message: message}}
	}
	const result = `{"token":"held"}`
	completed := model.CopyResult{Token: "held"}
	for name, c := range map[string]struct {
		requested string
		member    model.HeldPod
		phase     corev1.PodPhase
		own       corev1.ContainerStatus
		want      model.Copier
	}{
		"in sync": {"", model.HeldPod{UID: "held", Node: "a"}, corev1.PodRunning, corev1.ContainerStatus{Ready: true}, model.Copier{InSync: true}},
		"moved":   {"", model.HeldPod{UID: "next", Node: "b"}, corev1.PodRunning, corev1.ContainerStatus{Ready: true}, model.Copier{Stale: true}},
		"complete": {"held", model.HeldPod{UID: "held"}, corev1.PodSucceeded, corev1.ContainerStatus{State: ended(0, result)},
			model.Copier{Completed: "held", Result: completed}},
		"void": {"held", model.HeldPod{UID: "next"}, corev1.PodSucceeded, corev1.ContainerStatus{State: ended(0, result)},
			model.Copier{Completed: "held", Result: completed, Stale: true}},
		"killed": {"held", model.HeldPod{UID: "held"}, corev1.PodRunning, corev1.ContainerStatus{State: ended(137, result)},
			model.Copier{Failures: 1, Failure: "Error, exit code 137: " + result}},
		"too small": {"", model.HeldPod{}, corev1.PodRunning, corev1.ContainerStatus{RestartCount: 2, LastTerminationState: ended(1, `{"error":"full","final":true}`)},
			model.Copier{Failures: 2, Failure: "full", Final: true}},
		"evicted": {"", model.HeldPod{}, corev1.PodFailed, corev1.ContainerStatus{}, model.Copier{Failures: 1, Stale: true, Lost: "the kubelet has ended the pod"}},
	} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{NodeName: "a"}, Status: corev1.PodStatus{Phase: c.phase, ContainerStatuses: []corev1.ContainerStatus{c.own}}}
		pod.Annotations = map[string]string{v1alpha1.AnnotationLastPass: c.requested}
		c.want.Node, c.want.Requested, c.want.Started = "a", c.requested, c.own.State.Terminated != nil
		if d := cmp.Diff(c.want, copierState(pod, c.member), cmpopts.IgnoreFields(model.HelperPod{}, "Running", "Ready", "Done")); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}

func TestCopierThatCannotStartHasFailed(t *testing.T) {
	pod := kubetest.WaitingFor("ImagePullBackOff", time.Minute)
	const want = "image agent:typo cannot be pulled"
	if c := copierState(pod, model.HeldPod{}); !c.Final || !strings.Contains(c.Failure, want) {
		t.Errorf("%+v", c)
	}
}

func TestCopierIsReplacedAfterHibernation(t *testing.T) {
	for name, c := range map[string]struct {
		flag, member  string
		inSync, stale bool
	}{
		"the member runs":       {flag: flagRunning, member: "pod"},
		"the member is gone":    {flag: flagRunning, stale: true},
		"it has seen the lock":  {flag: flagRunning, inSync: true},
		"it is the replacement": {flag: "--rate=0"},
	} {
		pod := &corev1.Pod{
			Spec:   corev1.PodSpec{Containers: []corev1.Container{{Args: []string{c.flag}}}},
			Status: corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{Ready: c.inSync}}},
		}
		if got := copierState(pod, model.HeldPod{UID: c.member}).Stale; got != c.stale {
			t.Errorf("%s: stale is %t", name, got)
		}
	}
}
