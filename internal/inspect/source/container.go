package source

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type container struct {
	Name      lax[string]               `json:"name"`
	Command   lax[[]string]             `json:"command"`
	Args      lax[[]string]             `json:"args"`
	Env       lax[[]lax[envVar]]        `json:"env"`
	EnvFrom   lax[[]struct{}]           `json:"envFrom"`
	Image     lax[string]               `json:"image"`
	Ports     lax[[]lax[containerPort]] `json:"ports"`
	Readiness lax[probe]                `json:"readinessProbe"`
	Liveness  lax[probe]                `json:"livenessProbe"`
	Startup   lax[probe]                `json:"startupProbe"`
	Resources lax[struct {
		Limits lax[struct {
			Memory lax[size] `json:"memory"`
		}] `json:"limits"`
	}] `json:"resources"`
	Security  lax[securityContext] `json:"securityContext"`
	Lifecycle lax[struct {
		PreStop lax[probe] `json:"preStop"`
	}] `json:"lifecycle"`
	WorkingDir   lax[string]             `json:"workingDir"`
	VolumeMounts lax[[]lax[volumeMount]] `json:"volumeMounts"`
}

// model returns the container as specified in the pod or template.
func (c container) model() model.Container {
	hook := c.Lifecycle.Value.PreStop.Value.text(nil)
	return model.Container{
		Name: c.Name.Value, Image: c.Image.Value, MemoryLimit: int64(c.Resources.Value.Limits.Value.Memory.Value),
		Probed: c.Readiness.OK, ProbePort: c.probePort(), Liveness: c.Liveness.Value.onAlarm(), Startup: c.Startup.Value.onAlarm(),
		StartLimit: c.startLimit(), StartupProbe: c.startupProbe(), User: int64(c.Security.Value.User.Value), Bitnami: c.isBitnami(),
		LeavesOnStop: etcd.RemovesMember(hook), HasUnknownStopHook: hook != "" && !etcd.RemovesMember(hook) && !podspec.OnlyWaits(hook),
	}
}

// securityContext is the security context of a container or a pod.
type securityContext struct {
	User    lax[number] `json:"runAsUser"`
	FSGroup lax[number] `json:"fsGroup"`
}

// isBitnami reports whether the container uses Bitnami's scripts. This includes third-party images that contain the scripts, such as the
// image from Milvus.
func (c container) isBitnami() bool {
	return strings.Contains(c.Image.Value, "bitnami") || slices.ContainsFunc(c.Env.Value, func(e lax[envVar]) bool { return e.Value.Name.Value == "BITNAMI_DEBUG" })
}

// startLimit returns how long the container can take to start before the startup or liveness probe causes a restart.
func (c container) startLimit() time.Duration {
	for _, p := range []lax[probe]{c.Startup, c.Liveness} {
		if p.OK {
			return time.Duration(p.Value.Delay.Value+cmp.Or(p.Value.Period.Value, 10)*cmp.Or(p.Value.Failures.Value, 3)) * time.Second
		}
	}
	return 0
}

// startupProbe returns a suggested startup probe, as JSON, that repeats the liveness check for up to an hour. The result is empty if the
// container already has a startup probe, or has no suitable liveness probe.
func (c container) startupProbe() string {
	if c.Startup.OK || !c.Liveness.OK {
		return ""
	}
	p := c.Liveness.Value
	check := map[string]any{"failureThreshold": 360, "timeoutSeconds": 5}
	switch get := p.HTTPGet.Value; {
	case p.Exec.OK:
		check["exec"] = map[string]any{"command": p.Exec.Value.Command.Value}
	case get.Port.OK:
		request := map[string]any{"path": get.Path.Value, "port": get.Port.Value}
		if get.Scheme.Value == "HTTPS" {
			request["scheme"] = get.Scheme.Value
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

type volumeMount struct {
	Name      lax[string] `json:"name"`
	MountPath lax[string] `json:"mountPath"`
	SubPath   lax[string] `json:"subPath"`
}

type envVar struct {
	Name  lax[string]       `json:"name"`
	Value lax[string]       `json:"value"`
	From  lax[secretSource] `json:"valueFrom"`
}

type secretSource struct {
	SecretKeyRef *corev1.SecretKeySelector `json:"secretKeyRef"`
}

type containerPort struct {
	Name          lax[string] `json:"name"`
	ContainerPort lax[number] `json:"containerPort"`
}

// plain returns the container without malformed fields.
func (c container) plain() etcd.Container {
	p := etcd.Container{Name: c.Name.Value, Image: c.Image.Value, Command: c.Command.Value, Args: c.Args.Value}
	for _, e := range c.Env.Value {
		p.Env = append(p.Env, e.Value.Name.Value+"="+e.Value.Value.Value)
	}
	for _, m := range c.VolumeMounts.Value {
		p.Mounts = append(p.Mounts, etcd.Mount{Volume: m.Value.Name.Value, Path: m.Value.MountPath.Value})
	}
	for _, port := range c.Ports.Value {
		p.Ports = append(p.Ports, int(port.Value.ContainerPort.Value))
	}
	for _, probe := range []lax[probe]{c.Readiness, c.Liveness, c.Startup} {
		if text := probe.Value.text(c.Ports.Value); text != "" {
			p.Probes = append(p.Probes, text)
		}
	}
	return p
}

// etcdContainer finds the container that runs etcd.
func etcdContainer(cs []lax[container]) (container, bool) {
	plain := make([]etcd.Container, 0, len(cs))
	for _, c := range cs {
		plain = append(plain, c.Value.plain())
	}
	i := etcd.FindContainer(plain)
	if i < 0 {
		return container{}, false
	}
	return cs[i].Value, true
}

type containerState struct {
	Name         lax[string]                      `json:"name"`
	Ready        lax[bool]                        `json:"ready"`
	RestartCount lax[number]                      `json:"restartCount"`
	State        lax[map[string]lax[stateDetail]] `json:"state"`
	LastState    lax[map[string]lax[stateDetail]] `json:"lastState"`
}

type stateDetail struct {
	Reason     lax[string]  `json:"reason"`
	Message    lax[string]  `json:"message"`
	ExitCode   lax[number]  `json:"exitCode"`
	StartedAt  lax[instant] `json:"startedAt"`
	FinishedAt lax[instant] `json:"finishedAt"`
}

// withState returns m with the container's runtime state added.
func (c containerState) withState(m model.Container) model.Container {
	m.Name, m.Ready, m.Restarts = c.Name.Value, c.Ready.Value, int(c.RestartCount.Value)
	m.Last = termination(c.LastState.Value["terminated"])
	for state, detail := range c.State.Value {
		since := detail.Value.StartedAt
		switch state {
		case "running":
			m.State = "Running"
		case "waiting":
			m.State = "Waiting"
		case "terminated":
			m.State, since = "Terminated", detail.Value.FinishedAt
			m.Last = termination(detail)
		default:
			continue
		}
		m.Reason, m.Message, m.Since = detail.Value.Reason.Value, detail.Value.Message.Value, time.Time(since.Value)
	}
	return m
}

func termination(d lax[stateDetail]) model.Termination {
	return model.Termination{
		Reason: d.Value.Reason.Value, Message: d.Value.Message.Value, ExitCode: int(d.Value.ExitCode.Value), Time: time.Time(d.Value.FinishedAt.Value),
		Started: time.Time(d.Value.StartedAt.Value),
	}
}

// hasHarmlessHook reports whether the preStop hook is declared harmless, and nothing except the script's path suggests otherwise. Tasks apply
// the same rule.
func (o *statefulSetObject) hasHarmlessHook() bool {
	if o.Metadata.Annotations.Value[v1alpha1.AnnotationHarmlessPreStop] != "true" {
		return false
	}
	c, _ := etcdContainer(o.Spec.Value.Template.Value.Spec.Value.Containers.Value)
	return !etcd.RemovesMember(strings.ReplaceAll(c.Lifecycle.Value.PreStop.Value.text(nil), "prestop.sh", ""))
}
