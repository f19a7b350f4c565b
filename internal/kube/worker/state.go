package worker

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
)

// ownStatus is the status of a worker's own container; empty if it has none yet. Pods of earlier releases do not name their container.
func ownStatus(pod *corev1.Pod) corev1.ContainerStatus {
	name := pod.Annotations[AnnotationOwnContainer]
	for _, s := range pod.Status.ContainerStatuses {
		if name == "" || s.Name == name {
			return s
		}
	}
	return corev1.ContainerStatus{}
}

// State is what a worker's status says. It is about the worker's own container: with an injected sidecar the pod's phase stays Running.
type State struct {
	Running, Ready bool
	// Ended says that the container has exited and was not started again, and Succeeded that its exit code was 0.
	Ended, Succeeded bool
	// LastExit is that exit, or the one before the last restart. Nil: there was none.
	LastExit *corev1.ContainerStateTerminated
	// Restarts are those of the container, and InstallRestarts those of the one that installs the agent.
	Restarts, InstallRestarts int
	// Waiting is what any container waits for, such as its image. CannotStart is set if that needs a person's help.
	Waiting, CannotStart string
}

// StateOf reads a worker's status. What counts as a failure is the caller's matter: some workers are restarted, others are not.
func StateOf(pod *corev1.Pod) State {
	own := ownStatus(pod)
	s := State{
		Running: own.State.Running != nil, Ready: own.Ready, Ended: own.State.Terminated != nil, Restarts: int(own.RestartCount),
		LastExit: cmp.Or(own.State.Terminated, own.LastTerminationState.Terminated), CannotStart: CannotStart(pod, time.Now()),
	}
	s.Succeeded = s.Ended && s.LastExit.ExitCode == 0
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if c.Name == installContainer {
			s.InstallRestarts = int(c.RestartCount)
		}
		if waits := c.State.Waiting; s.Waiting == "" && waits != nil && waits.Message != "" {
			s.Waiting = fmt.Sprintf("pod %s: %s", pod.Name, waits.Message)
		}
	}
	return s
}

// Outcome is how a short-lived pod has ended.
type Outcome struct {
	Ended, Succeeded bool
	// Message is its result, or why it has failed.
	Message string
}

// OutcomeOf judges a pod that is not restarted. One that can't start has failed.
func OutcomeOf(pod *corev1.Pod) Outcome {
	own := StateOf(pod)
	if own.Ended {
		message := cmp.Or(strings.TrimSpace(own.LastExit.Message), pod.Status.Message, pod.Status.Reason, own.LastExit.Reason)
		return Outcome{Ended: true, Succeeded: own.Succeeded, Message: message}
	}
	if pod.Status.Phase != corev1.PodFailed {
		return Outcome{Ended: own.CannotStart != "", Message: own.CannotStart}
	}
	for _, s := range pod.Status.InitContainerStatuses {
		if ended := s.State.Terminated; ended != nil && ended.ExitCode != 0 {
			return Outcome{Ended: true, Message: cmp.Or(strings.TrimSpace(ended.Message), pod.Status.Message, ended.Reason)}
		}
	}
	return Outcome{Ended: true, Message: cmp.Or(pod.Status.Message, pod.Status.Reason)}
}

// Mounted reports whether the kubelet has mounted a worker's volumes. It does so before it creates a container, so that any later state proves it.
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

// MountWithin is how long a worker may take to get its volumes.
const MountWithin = 3 * time.Minute

// WhyPending is what a pod waits for.
func WhyPending(pod *corev1.Pod, unbound *corev1.PersistentVolumeClaim, warnings map[types.UID]string) string {
	if unbound != nil && warnings[unbound.UID] != "" {
		return fmt.Sprintf("claim %s has no volume yet: %s", unbound.Name, warnings[unbound.UID])
	}
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return fmt.Sprintf("pod %s can't be scheduled: %s", pod.Name, c.Message)
		}
	}
	switch {
	case unbound != nil:
		return fmt.Sprintf("claim %s has no volume yet", unbound.Name)
	case warnings[pod.UID] != "":
		return fmt.Sprintf("pod %s has not mounted its volume yet: %s", pod.Name, warnings[pod.UID])
	}
	return fmt.Sprintf("pod %s has not mounted its volume yet", pod.Name)
}

// LastWords is why a program has ended, by the end of its log: the last error, or else the last line.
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
