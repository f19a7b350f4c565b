package access

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// OfStatefulSet returns how clients reach the members of a StatefulSet, according to etcd's command line and environment.
func OfStatefulSet(set *appsv1.StatefulSet) model.Access {
	c, _ := EtcdContainer(set.Spec.Template.Spec.Containers)
	return OfContainer(set, c, Settings(set.Annotations, c).Flags)
}

// OfContainer is OfStatefulSet for a caller that has already found etcd's container and read its Settings.
func OfContainer(set *appsv1.StatefulSet, c *corev1.Container, flags podspec.Flags) model.Access {
	spec, named := &set.Spec.Template.Spec, annotations(set.Annotations)
	a := model.Access{Port: DefaultClientPort, Service: set.Spec.ServiceName}
	scheme, port := FirstURL(flags.Get("advertise-client-urls"))
	var found podspec.Credentials
	if scheme == "https" {
		pod := withMounts(spec, c)
		found, a.ServerSecret = podspec.FindCredentials(pod, flags), pod.SecretAt(flags.Get("cert-file")).Secret
	}
	named.addCertificates(&a, found)
	a.LoginSecret, a.LoginKey = rootPassword(spec, c)
	named.addAnnotatedPassword(&a)
	// A configuration file or a script can hide the scheme. In that case, assume TLS if annotations name certificates.
	a.TLSKnown = scheme != ""
	a.TLS = scheme == "https" || (!a.TLSKnown && a.CAKey != "")
	if port != 0 {
		a.Port = port
		return a
	}
	for _, p := range c.Ports {
		isForClients := p.Name == "client" || (a.Port == DefaultClientPort && strings.Contains(p.Name, "client"))
		if p.ContainerPort != 0 && isForClients {
			a.Port = int(p.ContainerPort)
		}
	}
	return a
}

// Settings returns etcd's settings in a container, as far as they are known without other objects. setAnnotations come from the StatefulSet.
func Settings(setAnnotations map[string]string, c *corev1.Container) podspec.Settings {
	set := &appsv1.StatefulSet{}
	set.Annotations = setAnnotations
	return podspec.Read(podspec.Pod{Set: set, Container: unresolved(c)})
}

// unresolved returns a copy of a container in which variables from other objects count as unknown.
func unresolved(c *corev1.Container) *corev1.Container {
	out := *c
	out.Env = slices.Clone(c.Env)
	for i, e := range out.Env {
		if e.ValueFrom != nil {
			out.Env[i] = podspec.Unresolved(e.Name)
		}
	}
	return &out
}

// firstURL matches the scheme and port of the first URL in a list, whose host may be unknown.
var firstURL = regexp.MustCompile(`^(https?)://(?:[^,]*:(\d+)/?(?:,|$))?`)

// FirstURL returns the scheme and the port of the first URL in a list. An unknown scheme is empty, and an unknown port is 0.
func FirstURL(list string) (scheme string, port int) {
	m := firstURL.FindStringSubmatch(list)
	if m == nil {
		return "", 0
	}
	if n, err := strconv.Atoi(m[2]); err == nil {
		port = n
	}
	return m[1], port
}

// EtcdContainer returns the container that runs etcd, or an empty container and false if there is none. Unlike etcd.ContainerIn, it also
// considers probes.
func EtcdContainer(containers []corev1.Container) (*corev1.Container, bool) {
	plain := make([]etcd.Container, len(containers))
	for i := range containers {
		plain[i] = WithProbes(&containers[i])
	}
	if i := etcd.FindContainer(plain); i >= 0 {
		return &containers[i], true
	}
	return &corev1.Container{}, false
}

// WithProbes is like etcd.ContainerOf, but includes the probes.
func WithProbes(c *corev1.Container) etcd.Container {
	plain := etcd.ContainerOf(c)
	for _, p := range []*corev1.Probe{c.ReadinessProbe, c.LivenessProbe, c.StartupProbe} {
		plain.Probes = append(plain.Probes, ProbeText(p, c.Ports))
	}
	return plain
}

// ProbeText returns a probe in the form of etcd.Container.Probes, or an empty string if the probe is neither a command nor an HTTP request.
func ProbeText(p *corev1.Probe, ports []corev1.ContainerPort) string {
	switch {
	case p != nil && p.Exec != nil:
		return strings.Join(p.Exec.Command, " ")
	case p != nil && p.HTTPGet != nil:
		return p.HTTPGet.Path + ":" + PortOf(p.HTTPGet, ports)
	default:
		return ""
	}
}

// PortOf returns the port of a probe's request. The name of a port is resolved if the container has that port.
func PortOf(get *corev1.HTTPGetAction, ports []corev1.ContainerPort) string {
	port := get.Port.String()
	if i := slices.IndexFunc(ports, func(named corev1.ContainerPort) bool { return named.Name == port }); i >= 0 {
		return strconv.Itoa(int(ports[i].ContainerPort))
	}
	return port
}
