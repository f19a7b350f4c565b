package source

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// specifiedContainer returns the container as specified in the pod or template.
func specifiedContainer(c *corev1.Container) model.Container {
	hook := stopHook(c)
	m := model.Container{
		Name: c.Name, Image: c.Image, MemoryLimit: c.Resources.Limits.Memory().Value(),
		Probed: c.ReadinessProbe != nil, ProbePort: probePort(c), Liveness: onAlarm(c.LivenessProbe), Startup: onAlarm(c.StartupProbe),
		StartLimit: startLimit(c), StartupProbe: startupProbe(c), Bitnami: isBitnami(c),
		LeavesOnStop: etcd.RemovesMember(hook), HasUnknownStopHook: hook != "" && !etcd.RemovesMember(hook) && !podspec.OnlyWaits(hook),
	}
	if c.SecurityContext != nil {
		m.User = ptr.Deref(c.SecurityContext.RunAsUser, 0)
	}
	return m
}

// stopHook returns the command or the request of the preStop hook, or an empty string if there is none.
func stopHook(c *corev1.Container) string {
	if c.Lifecycle == nil || c.Lifecycle.PreStop == nil {
		return ""
	}
	return access.ProbeText(&corev1.Probe{Exec: c.Lifecycle.PreStop.Exec, HTTPGet: c.Lifecycle.PreStop.HTTPGet}, nil)
}

// isBitnami reports whether the container uses Bitnami's scripts. This includes third-party images that contain the scripts, such as the
// image from Milvus.
func isBitnami(c *corev1.Container) bool {
	return strings.Contains(c.Image, "bitnami") || slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return e.Name == "BITNAMI_DEBUG" })
}

// startLimit returns how long the container can take to start before the startup or liveness probe causes a restart.
func startLimit(c *corev1.Container) time.Duration {
	p := cmp.Or(c.StartupProbe, c.LivenessProbe)
	if p == nil {
		return 0
	}
	period := time.Duration(cmp.Or(p.PeriodSeconds, 10)) * time.Second
	return time.Duration(p.InitialDelaySeconds)*time.Second + period*time.Duration(cmp.Or(p.FailureThreshold, 3))
}

// startupProbe returns a suggested startup probe, as JSON, that repeats the liveness check for up to an hour. The result is empty if the
// container already has a startup probe, or has no suitable liveness probe.
func startupProbe(c *corev1.Container) string {
	p := c.LivenessProbe
	if c.StartupProbe != nil || p == nil {
		return ""
	}
	check := map[string]any{"failureThreshold": 360, "timeoutSeconds": 5}
	switch get := p.HTTPGet; {
	case p.Exec != nil:
		check["exec"] = map[string]any{"command": p.Exec.Command}
	case get != nil && get.Port != intstr.IntOrString{}:
		request := map[string]any{"path": get.Path, "port": get.Port}
		if get.Scheme == corev1.URISchemeHTTPS {
			request["scheme"] = get.Scheme
		}
		check["httpGet"] = request
	default:
		return ""
	}
	text, err := json.Marshal(check)
	if err != nil || bytes.ContainsRune(text, '\'') || logs.Quote(string(text)) != string(text) { // The text must be safe in a shell, and must not reveal a password.
		return ""
	}
	return string(text)
}

// withState returns m with the container's runtime state added.
func withState(m model.Container, c corev1.ContainerStatus) model.Container {
	m.Name, m.Ready, m.Restarts = c.Name, c.Ready, int(c.RestartCount)
	if t := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated); t != nil {
		m.Last = model.Termination{Reason: t.Reason, Message: t.Message, ExitCode: int(t.ExitCode), Time: t.FinishedAt.Time, Started: t.StartedAt.Time}
	}
	switch s := c.State; {
	case s.Terminated != nil:
		m.State, m.Reason, m.Message, m.Since = "Terminated", m.Last.Reason, m.Last.Message, m.Last.Time
	case s.Running != nil:
		m.State, m.Since = "Running", s.Running.StartedAt.Time
	case s.Waiting != nil:
		m.State, m.Reason, m.Message = "Waiting", s.Waiting.Reason, s.Waiting.Message
	}
	return m
}

// hasHarmlessHook reports whether the preStop hook is declared harmless, and nothing except the script's path suggests otherwise. Tasks apply
// the same rule.
func (o *statefulSetObject) hasHarmlessHook() bool {
	if o.Metadata.Annotations.Value[v1alpha1.AnnotationHarmlessPreStop] != "true" {
		return false
	}
	c, _ := access.EtcdContainer(o.Spec.Value.Template.Spec.Containers)
	return !etcd.RemovesMember(strings.ReplaceAll(stopHook(c), "prestop.sh", ""))
}
