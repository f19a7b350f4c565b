package worker

import (
	"fmt"
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/helperprobe"
)

// A worker that keeps running states through an HTTP probe that its first part is done (safety rule 12). An older agent only opens a port.
// The agent's version is unknown when the pod is created, so the pod has a probe for each signal. The container that installs the agent
// then reports which signal counts.

const (
	probePort = 9982
	// neverSeconds is a delay that no worker outlives.
	neverSeconds = 365 * 24 * 60 * 60
	// annotationRewriteProbes lets the kubelet's probes pass an Istio sidecar that requires mutual TLS.
	annotationRewriteProbes = "sidecar.istio.io/rewriteAppHTTPProbers"
)

// AddReadinessProbe lets a worker state that its first part is done. It returns the address at which the worker must also listen from then on.
func AddReadinessProbe(pod *corev1.Pod, port int32) (address string) {
	own := &pod.Spec.Containers[0]
	address = fmt.Sprintf(":%d", port)
	if own.StartupProbe != nil {
		return address
	}
	if installerOf(pod) == nil {
		installAgent(pod, own.Image)
	}
	installer := installerOf(pod)
	installer.Env = append(installer.Env, corev1.EnvVar{Name: helperprobe.EnvSupportFile, Value: corev1.TerminationMessagePathDefault})
	own.Env = append(own.Env, corev1.EnvVar{Name: helperprobe.EnvAddress, Value: fmt.Sprintf(":%d", probePort)})
	get := &corev1.HTTPGetAction{Path: helperprobe.Path, Port: intstr.FromInt32(probePort)}
	own.ReadinessProbe = &corev1.Probe{ProbeHandler: corev1.ProbeHandler{HTTPGet: get}, PeriodSeconds: 1}
	// The first part can take hours, so this probe must never restart the container.
	own.StartupProbe = &corev1.Probe{ProbeHandler: connectTo(port), PeriodSeconds: 1, FailureThreshold: math.MaxInt32}
	pod.Annotations[annotationRewriteProbes] = "true"
	return address
}

// withRequiredProbes returns a copy of a worker whose containers have a liveness and a readiness probe, which some policies require. A worker has
// nothing to probe, so the added probes never run.
func withRequiredProbes(pod *corev1.Pod) *corev1.Pod {
	pod = pod.DeepCopy()
	for i := range pod.Spec.Containers {
		c := &pod.Spec.Containers[i]
		// The probes differ, because another common policy refuses equal probes.
		c.LivenessProbe = &corev1.Probe{ProbeHandler: connectTo(probePort), InitialDelaySeconds: neverSeconds, PeriodSeconds: 60}
		if c.ReadinessProbe == nil {
			c.ReadinessProbe = &corev1.Probe{ProbeHandler: connectTo(probePort), InitialDelaySeconds: neverSeconds, PeriodSeconds: 10}
		}
	}
	return pod
}

func connectTo(port int32) corev1.ProbeHandler {
	return corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(port)}}
}

// readinessOf returns State.Ready and State.Stated.
func readinessOf(pod *corev1.Pod, own corev1.ContainerStatus) (ready, stated bool) {
	isSupported := func(s corev1.ContainerStatus) bool {
		return s.Name == installContainer && s.State.Terminated != nil && s.State.Terminated.Message == helperprobe.Supported
	}
	// A service mesh can put its sidecar first.
	i := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == own.Name })
	var spec corev1.Container
	if i >= 0 {
		spec = pod.Spec.Containers[i]
	}
	switch {
	case spec.ReadinessProbe != nil && spec.ReadinessProbe.InitialDelaySeconds == neverSeconds:
		return own.State.Running != nil, false
	case spec.StartupProbe == nil:
		return own.Ready, false // The worker has no first part, or an earlier release has created the pod.
	case slices.ContainsFunc(pod.Status.InitContainerStatuses, isSupported):
		return own.Ready, own.Ready
	}
	// The kubelet stops the probe of a terminating pod, and then reports the container as started.
	return own.Started != nil && *own.Started && pod.DeletionTimestamp == nil, false
}
