package nextpod

import (
	"cmp"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// slowStart is how much longer a start can plausibly take than the probes require. A pod that became ready even later is assumed to have
// failed a probe after the start.
const slowStart = time.Minute

// ReadyTakes estimates how long a replacement pod takes from starting to being ready. The estimate is the time that the current pod took,
// if the status still shows that time. The estimate is never shorter than the template's probes require.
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
	if ptr.Deref(set.Spec.Replicas, 1) == 1 { // In a larger cluster, the member may have waited for peers.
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

// lastStart returns the time from the start of a pod's last container until the pod last became ready. Image pulls are not included.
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
