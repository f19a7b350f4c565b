package workload

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func waitingFor(reason string, age time.Duration) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "worker", CreationTimestamp: metav1.NewTime(time.Now().Add(-age))}}
	pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{
		Name: installContainer, Image: "agent:typo", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}},
	}}
	return pod
}

func TestCannotStart(t *testing.T) {
	attached := waitingFor("ErrImagePull", time.Hour)
	attached.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReadyToStartContainers, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}}
	noAgent := waitingFor("CrashLoopBackOff", 0)
	s := &noAgent.Status.InitContainerStatuses[0]
	s.RestartCount, s.LastTerminationState.Terminated = 1, &corev1.ContainerStateTerminated{ExitCode: 127, Reason: "Error"}
	own := waitingFor("CreateContainerConfigError", time.Minute)
	own.Status.ContainerStatuses, own.Status.InitContainerStatuses = own.Status.InitContainerStatuses, nil
	for name, c := range map[string]struct {
		pod  *corev1.Pod
		want string
	}{
		"a first failed pull":            {waitingFor("ErrImagePull", 5*time.Second), ""},
		"the same after a slow volume":   {attached, ""},
		"a slow volume":                  {waitingFor("PodInitializing", time.Hour), ""},
		"pulls keep failing":             {waitingFor("ImagePullBackOff", 25*time.Second), "image agent:typo can't be pulled"},
		"an invalid name":                {waitingFor("InvalidImageName", 0), "image agent:typo can't be pulled"},
		"an image that is not the agent": {noAgent, "image agent:typo does not install the agent"},
		"a missing Secret":               {own, "can't be created"},
	} {
		if got := CannotStart(c.pod, time.Now()); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

// TestWorkersThatCannotStartHaveFailed: no kind of pod is waited for then.
func TestWorkersThatCannotStartHaveFailed(t *testing.T) {
	const want = "image agent:typo can't be pulled"
	pod := waitingFor("ImagePullBackOff", time.Minute)
	if o := OutcomeOf(pod); !o.Ended || o.Succeeded || !strings.Contains(o.Message, want) {
		t.Errorf("%+v", o)
	}
	if m := measurementOf(pod); m.State != model.MeasurementFailed {
		t.Errorf("%+v", m)
	}
	if c := copierState(pod, model.HeldPod{}); !c.Final || !strings.Contains(c.Failure, want) {
		t.Errorf("%+v", c)
	}
}

func TestIsRefusal(t *testing.T) {
	terminating := apierrors.NewForbidden(corev1.Resource("pods"), "a", nil)
	terminating.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}
	for err, want := range map[error]bool{
		ErrNoAgentImage: true, apierrors.NewForbidden(corev1.Resource("pods"), "a", nil): true, terminating: false, apierrors.NewServiceUnavailable(""): false,
	} {
		if IsRefusal(fmt.Errorf("creating: %w", err)) != want {
			t.Errorf("%v: want %t", err, want)
		}
	}
}
