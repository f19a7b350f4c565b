package worker

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A task reports a worker that cannot work, instead of waiting (safety rule 13). kubeclient.IsRefusal detects such a worker from the error
// of the create request, and CannotStart from the pod's status.

// StartRetriedFor is how long failures to create a container are tolerated. The kubelet retries after 10 seconds.
const StartRetriedFor = 20 * time.Second

// CannotStart explains why a worker's main container will not start without a person's help. It returns an empty string if the container
// has started or may still start. A pod that waits for a node or a volume may still start, because autoscaling or attaching a volume can
// take minutes.
func CannotStart(pod *corev1.Pod, now time.Time) string {
	if pod.DeletionTimestamp != nil {
		return ""
	}
	since := cmp.Or(pod.Status.StartTime, &pod.CreationTimestamp).Time
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReadyToStartContainers && c.Status == corev1.ConditionTrue && c.LastTransitionTime.After(since) {
			since = c.LastTransitionTime.Time // Do not count the time for mounting volumes.
		}
	}
	for _, s := range slices.Concat(pod.Status.InitContainerStatuses, []corev1.ContainerStatus{ownStatus(pod)}) {
		if why := cmp.Or(describeOldAgent(pod, s), startFailure(s, now.Sub(since) > StartRetriedFor)); why != "" {
			return fmt.Sprintf("pod %s can't start: %s", pod.Name, why)
		}
	}
	return ""
}

func startFailure(s corev1.ContainerStatus, retried bool) string {
	ended := cmp.Or(s.State.Terminated, s.LastTerminationState.Terminated)
	crashLoops := s.RestartCount > 0 && s.State.Running == nil && ended != nil && ended.ExitCode != 0
	if s.Name == installContainer && crashLoops {
		return fmt.Sprintf("image %s does not install the agent (%s, exit code %d). Specify the agent's image with '%s'",
			s.Image, cmp.Or(LastWords(ended.Message), ended.Reason), ended.ExitCode, advice.Plugin("install --agent-image IMAGE"))
	}
	waits := cmp.Or(s.State.Waiting, &corev1.ContainerStateWaiting{})
	switch {
	case model.IsPullFailure(waits.Reason):
		if retried || isPermanentPullFailure(waits.Reason) {
			return fmt.Sprintf("image %s cannot be pulled (%s). Correct the image name, or add a pull secret to the members or to their ServiceAccount",
				s.Image, cmp.Or(waits.Message, waits.Reason))
		}
	case waits.Reason == "CreateContainerConfigError", waits.Reason == "CreateContainerError":
		if retried {
			return fmt.Sprintf("container %s can't be created: %s", s.Name, cmp.Or(waits.Message, waits.Reason))
		}
	}
	return ""
}

// create creates a worker with the pull Secret for the agent's image. A pod that names a pull Secret does not get the ServiceAccount's pull
// Secrets, which etcd's image may need. So create finds those Secrets with a dry run, and adds them explicitly.
func (c *Client) create(ctx context.Context, pod *corev1.Pod, options metav1.CreateOptions) (*corev1.Pod, error) {
	pods := c.api.Core.Pods(pod.Namespace)
	if c.api.AgentPullSecret == "" {
		return pods.Create(ctx, pod, options)
	}
	admitted, err := pods.Create(ctx, pod, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	if err != nil {
		return nil, err
	}
	pod = pod.DeepCopy()
	pod.Spec.ImagePullSecrets = admitted.Spec.ImagePullSecrets
	AddPullSecret(pod, c.api.AgentPullSecret)
	return pods.Create(ctx, pod, options)
}

// AddPullSecret adds a pull Secret to a pod. It does nothing if name is empty.
func AddPullSecret(pod *corev1.Pod, name string) {
	if secret := (corev1.LocalObjectReference{Name: name}); name != "" && !slices.Contains(pod.Spec.ImagePullSecrets, secret) {
		pod.Spec.ImagePullSecrets = append(slices.Clip(pod.Spec.ImagePullSecrets), secret)
	}
}
