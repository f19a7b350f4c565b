package worker

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/kubetest"
)

func TestCannotStart(t *testing.T) {
	attached := kubetest.WaitingFor("ErrImagePull", time.Hour)
	attached.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReadyToStartContainers, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}}
	noAgent := kubetest.WaitingFor("CrashLoopBackOff", 0)
	s := &noAgent.Status.InitContainerStatuses[0]
	s.RestartCount, s.LastTerminationState.Terminated = 1, &corev1.ContainerStateTerminated{ExitCode: 127, Reason: "Error"}
	own := kubetest.WaitingFor("CreateContainerConfigError", time.Minute)
	own.Status.ContainerStatuses, own.Status.InitContainerStatuses = own.Status.InitContainerStatuses, nil
	for name, c := range map[string]struct {
		pod  *corev1.Pod
		want string
	}{
		"a first failed pull":            {kubetest.WaitingFor("ErrImagePull", 5*time.Second), ""},
		"the same after a slow volume":   {attached, ""},
		"a slow volume":                  {kubetest.WaitingFor("PodInitializing", time.Hour), ""},
		"pulls keep failing":             {kubetest.WaitingFor("ImagePullBackOff", 25*time.Second), "image agent:typo cannot be pulled"},
		"an invalid name":                {kubetest.WaitingFor("InvalidImageName", 0), "image agent:typo cannot be pulled"},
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
	const want = "image agent:typo cannot be pulled"
	pod := kubetest.WaitingFor("ImagePullBackOff", time.Minute)
	if o := OutcomeOf(pod); !o.Ended || o.Succeeded || !strings.Contains(o.Message, want) {
		t.Errorf("%+v", o)
	}
}
