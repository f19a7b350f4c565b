package worker

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcdmember/kubectl-etcdmember/internal/helperpod"
)

// A worker that keeps running states through an HTTP probe that its first part is done (safety rule 12).

const (
	probePort = 9982
	// neverSeconds is a delay that no worker outlives.
	neverSeconds = 365 * 24 * 60 * 60
	// annotationRewriteProbes lets the kubelet's probes pass an Istio sidecar that requires mutual TLS.
	annotationRewriteProbes = "sidecar.istio.io/rewriteAppHTTPProbers"
)

// AddReadinessProbe lets a worker state that its first part is done. A second call has no effect.
func AddReadinessProbe(pod *corev1.Pod) {
	own := &pod.Spec.Containers[0]
	if own.ReadinessProbe != nil {
		return
	}
	RequireAgentVersion(pod)
	own.Env = append(own.Env, corev1.EnvVar{Name: helperpod.EnvAddress, Value: fmt.Sprintf(":%d", probePort)})
	get := &corev1.HTTPGetAction{Path: helperpod.Path, Port: intstr.FromInt32(probePort)}
	own.ReadinessProbe = &corev1.Probe{HTTPGet: get, PeriodSeconds: 1}
	pod.Annotations[annotationRewriteProbes] = "true"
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

// isReady returns State.Ready.
func isReady(pod *corev1.Pod, own corev1.ContainerStatus) bool {
	isNeverProbed := func(c corev1.Container) bool {
		return c.Name == own.Name && c.ReadinessProbe != nil && c.ReadinessProbe.InitialDelaySeconds == neverSeconds
	}
	return own.Ready || (own.State.Running != nil && slices.ContainsFunc(pod.Spec.Containers, isNeverProbed))
}
