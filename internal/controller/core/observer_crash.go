package core

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/observe"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// crashLines is how many lines are read from the end of a container's log. A stack trace can follow the error.
const crashLines = 200

// hasJustStopped reports whether a member that is published as Ready does not respond because its pod has stopped. No
// second sample is needed then. The pod is read only in that situation, so a serving member causes no request.
func (r *ObserverReconciler) hasJustStopped(ctx context.Context, m *reading) bool {
	seen := m.object.Status.Observation
	wasReady := seen != nil && meta.IsStatusConditionTrue(m.object.Status.Conditions, v1alpha1.ConditionReady)
	hasOwnPod := r.pods != nil && m.facts.Address == "" && PublishedBy(m.object) == v1alpha1.PublisherObserver
	if !wasReady || !hasOwnPod || m.ready.Reason != v1alpha1.ReadyReasonNotAnswering {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	pod, err := r.pods.Pods(m.object.Namespace).Get(ctx, m.object.Spec.PodName, metav1.GetOptions{})
	if err != nil {
		return apierrors.IsNotFound(err)
	}
	answered := m.read.answer.At
	if answered.IsZero() && seen.AnsweredAt != nil {
		answered = seen.AnsweredAt.Time
	}
	hasStopped := func(c corev1.ContainerStatus) bool {
		return c.State.Running == nil || c.State.Running.StartedAt.After(answered)
	}
	isRunning := pod.DeletionTimestamp == nil && pod.Status.Phase == corev1.PodRunning
	return !isRunning || slices.ContainsFunc(pod.Status.ContainerStatuses, hasStopped)
}

// readCrash reads the ends of the logs of a member that does not respond. It reads those containers that mount the data volume.
func (r *ObserverReconciler) readCrash(ctx context.Context, spec *ClusterSpec, m *reading) {
	s, read, every := &m.sample, &m.read, logEvery
	if read.hasRespondedRecently(s.At) {
		every = metricsEvery
	}
	claim := dataClaim(spec, m.object.Spec.PodName)
	isDown := !s.Answers() && !m.facts.Live.Value.Refused
	if !isDown || claim == "" || r.pods == nil || s.At.Sub(read.crashAt) < every {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	read.crashAt = s.At
	pods := r.pods.Pods(m.object.Namespace)
	pod, err := pods.Get(ctx, m.object.Spec.PodName, metav1.GetOptions{})
	if err != nil {
		return // What is published stays until the logs can be read, or the member responds.
	}
	crash := &observe.Crash{}
	for _, status := range pod.Status.ContainerStatuses {
		path := mountPathOf(pod, status.Name, claim)
		if path == "" {
			continue
		}
		// While a container waits for a restart, the current log is the log of the last run.
		runs := []bool{false}
		if status.State.Running != nil && status.RestartCount > 0 {
			runs = append(runs, true)
		}
		for _, previous := range runs {
			options := &corev1.PodLogOptions{Container: status.Name, Previous: previous, TailLines: new(int64(crashLines)), LimitBytes: new(int64(maxLog))}
			if text, err := pods.GetLogs(pod.Name, options).DoRaw(ctx); err == nil {
				crash.Logs = append(crash.Logs, observe.ContainerLog{Container: status.Name, MountPath: path, Text: string(text)})
			}
		}
	}
	if len(crash.Logs) > 0 {
		s.Crash = crash
	}
}

// mountPathOf returns where a container mounts a PVC for writing. It returns an empty string if the container does not.
func mountPathOf(pod *corev1.Pod, container, claim string) string {
	volume := slices.IndexFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim
	})
	for _, c := range pod.Spec.Containers {
		for _, mount := range c.VolumeMounts {
			if volume >= 0 && c.Name == container && mount.Name == pod.Spec.Volumes[volume].Name && !mount.ReadOnly {
				return mount.MountPath
			}
		}
	}
	return ""
}
