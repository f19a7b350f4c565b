package worker

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ownStatus returns the status of a worker's main container, or the zero value if there is no status yet. Pods of earlier releases do not
// name their main container, so the first container is used.
func ownStatus(pod *corev1.Pod) corev1.ContainerStatus {
	name := pod.Annotations[AnnotationOwnContainer]
	for _, s := range pod.Status.ContainerStatuses {
		if name == "" || s.Name == name {
			return s
		}
	}
	return corev1.ContainerStatus{}
}

// State is the state of a worker's main container. The pod's phase is not used, because an injected sidecar keeps the phase at Running.
type State struct {
	model.HelperPod
	// Ended means that the container has exited and was not restarted.
	Ended bool
	// LastExit is the container's most recent exit, possibly from before a restart. It is nil if the container has never exited.
	LastExit *corev1.ContainerStateTerminated
	// Waiting says what any container is waiting for, such as an image. CannotStart is set if the wait does not end without a person's
	// help.
	Waiting, CannotStart string
}

// StateOf reads a worker's status. Each restart counts as a failure. The caller adds other failures, because only some workers are restarted.
func StateOf(pod *corev1.Pod) State {
	own := ownStatus(pod)
	s := State{
		Node: pod.Spec.NodeName, Running: own.State.Running != nil, Ready: isReady(pod, own), Failures: int(own.RestartCount),
		Ended: own.State.Terminated != nil, LastExit: cmp.Or(own.State.Terminated, own.LastTerminationState.Terminated), CannotStart: CannotStart(pod, time.Now()),
	}
	s.Done = s.Ended && s.LastExit.ExitCode == 0
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if c.Name == installContainer {
			s.Failures = max(s.Failures, int(c.RestartCount))
		}
		if waits := c.State.Waiting; s.Waiting == "" && waits != nil && waits.Message != "" {
			s.Waiting = fmt.Sprintf("pod %s: %s", pod.Name, waits.Message)
		}
	}
	return s
}

// LossOf says why Kubernetes has ended or is ending a worker, for example by an eviction. It returns an empty string if the worker is not lost, or
// if someone has only deleted the pod, as the task itself does.
func LossOf(pod *corev1.Pod) string {
	failed, disrupted := pod.Status.Phase == corev1.PodFailed, conditionOf(pod, corev1.DisruptionTarget)
	switch {
	case failed && pod.Status.Reason != "":
		return pod.Status.Reason + advice.Prefixed(": ", advice.Foreign(strings.TrimSpace(pod.Status.Message)))
	// The condition alone is not enough, because the eviction may have failed.
	case disrupted.Status == corev1.ConditionTrue && (failed || pod.DeletionTimestamp != nil):
		return advice.Foreign(cmp.Or(disrupted.Message, disrupted.Reason))
	case failed && pod.DeletionTimestamp == nil && pod.Spec.RestartPolicy != corev1.RestartPolicyNever:
		return "the kubelet has ended the pod"
	}
	return ""
}

// Outcome is how a short-lived pod has ended.
type Outcome struct {
	Ended, Succeeded bool
	// Message is the pod's result, or the reason for the failure.
	Message string
}

// OutcomeOf returns the outcome of a pod that is never restarted. A pod that cannot start counts as failed.
func OutcomeOf(pod *corev1.Pod) Outcome {
	own := StateOf(pod)
	if own.CannotStart != "" {
		return Outcome{Ended: true, Message: own.CannotStart}
	}
	if own.Ended {
		message := cmp.Or(strings.TrimSpace(own.LastExit.Message), pod.Status.Message, pod.Status.Reason, own.LastExit.Reason)
		return Outcome{Ended: true, Succeeded: own.Done, Message: message}
	}
	if pod.Status.Phase != corev1.PodFailed {
		return Outcome{}
	}
	for _, s := range pod.Status.InitContainerStatuses {
		if ended := s.State.Terminated; ended != nil && ended.ExitCode != 0 {
			return Outcome{Ended: true, Message: cmp.Or(strings.TrimSpace(ended.Message), pod.Status.Message, ended.Reason)}
		}
	}
	return Outcome{Ended: true, Message: cmp.Or(pod.Status.Message, pod.Status.Reason)}
}

// Mounted reports whether the kubelet has mounted a worker's volumes. The kubelet mounts volumes before creating a container, so any later
// container state proves the mount.
func Mounted(pod *corev1.Pod) bool { return isPastCreating(ownStatus(pod).State) }

// isPastCreating reports whether the kubelet has started a container, or has reported why it cannot.
func isPastCreating(s corev1.ContainerState) bool {
	switch {
	case s.Running != nil:
		return true
	case s.Terminated != nil:
		// This reason says that the kubelet has lost track of the container.
		return s.Terminated.Reason != "ContainerStatusUnknown"
	case s.Waiting != nil:
		return s.Waiting.Reason != "" && s.Waiting.Reason != "ContainerCreating" && s.Waiting.Reason != "PodInitializing"
	}
	return false
}

// LastWords returns the likely reason why a program has exited. That is the last error in the log, or else the last line.
func LastWords(log string) string {
	lines := strings.Split(strings.TrimSpace(log), "\n")
	for _, line := range slices.Backward(lines) {
		fields := logs.LogrusFields(line)
		if message, found := fields["msg"]; found && slices.Contains([]string{"error", "fatal", "panic"}, fields["level"]) {
			return advice.Foreign(strings.TrimSpace(message))
		}
	}
	return advice.Foreign(strings.TrimSpace(lines[len(lines)-1]))
}
