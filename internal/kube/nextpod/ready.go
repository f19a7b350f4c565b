package nextpod

import (
	"cmp"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// slowStart is how much longer than its probes a pod may have needed to start. One that became ready later has failed a probe in between.
const slowStart = time.Minute

// ReadyTakes predicts how long the successor of a pod needs from its start until it is ready: as long as that pod did, if its status still shows
// that, and at least what the next probes demand.
func ReadyTakes(set *appsv1.StatefulSet, pod *corev1.Pod) time.Duration {
	var least, most time.Duration
	for _, c := range set.Spec.Template.Spec.Containers {
		for _, p := range []*corev1.Probe{c.StartupProbe, c.ReadinessProbe} {
			if p != nil {
				period := time.Duration(cmp.Or(p.PeriodSeconds, 10)) * time.Second
				first := time.Duration(p.InitialDelaySeconds)*time.Second + time.Duration(max(p.SuccessThreshold, 1)-1)*period
				least, most = max(least, first), max(most, first+period)
			}
		}
	}
	plausible := most + time.Second
	if ptr.Deref(set.Spec.Replicas, 1) == 1 { // any other member may have waited for its peers
		plausible += slowStart
	}
	takes := (least + most) / 2
	if took, known := lastStart(pod); known && took >= least && took <= plausible {
		takes = took
	}
	for _, s := range pod.Status.InitContainerStatuses {
		if ended := s.State.Terminated; ended != nil && !ended.StartedAt.IsZero() {
			takes += min(ended.FinishedAt.Sub(ended.StartedAt.Time), plausible)
		}
	}
	return takes.Round(time.Second)
}

// lastStart is the time from the start of a pod's last container until the pod last became ready. Pulling images is no part of it.
func lastStart(pod *corev1.Pod) (took time.Duration, known bool) {
	var started time.Time
	for _, s := range pod.Status.ContainerStatuses {
		if r := s.State.Running; r != nil && r.StartedAt.After(started) {
			started = r.StartedAt.Time
		}
	}
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue {
			return c.LastTransitionTime.Sub(started), !started.IsZero()
		}
	}
	return 0, false
}
