package worker

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
)

// A task tries its helper pods before it changes anything, so an image that is too old ends the task at that point. The Jobs of snapshots
// are not checked, because a backup must not stop after an upgrade.

var versionRequest = corev1.EnvVar{Name: helperpod.EnvVersionFile, Value: corev1.TerminationMessagePathDefault}

// RequireAgentVersion makes a worker's image declare its version. CannotStart then reports an image that is too old.
func RequireAgentVersion(pod *corev1.Pod) {
	if installerOf(pod) == nil {
		installAgent(pod, pod.Spec.Containers[0].Image)
	}
	installer := installerOf(pod)
	installer.Env = append(installer.Env, versionRequest)
}

// describeOldAgent says that the agent's image is too old. It returns an empty string if the image is new enough, or has not been checked.
func describeOldAgent(pod *corev1.Pod, s corev1.ContainerStatus) string {
	isAsked := func(c corev1.Container) bool { return c.Name == s.Name && slices.Contains(c.Env, versionRequest) }
	ended := s.State.Terminated
	hasAnswered := ended != nil && ended.ExitCode == 0 && slices.ContainsFunc(pod.Spec.InitContainers, isAsked)
	if !hasAnswered || helperpod.VersionOf(ended.Message) >= helperpod.MinVersion {
		return ""
	}
	return fmt.Sprintf("the agent in image %s is too old for this controller. Specify the agent's image of the controller's release with %s",
		s.Image, advice.Plugin("install --agent-image IMAGE").Quoted())
}

// agentVersion returns the version that a worker's image has declared. It returns 0 until then.
func agentVersion(pod *corev1.Pod) int {
	for _, s := range pod.Status.InitContainerStatuses {
		if ended := s.State.Terminated; s.Name == installContainer && ended != nil {
			return helperpod.VersionOf(ended.Message)
		}
	}
	return 0
}
