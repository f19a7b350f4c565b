package etcd

import (
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Container has the fields of a pod's container that say whether it runs etcd and where its data is.
type Container struct {
	Name, Image   string
	Command, Args []string
	// Env lists the environment variables as NAME=VALUE.
	Env    []string
	Mounts []Mount
	// Ports lists the container's port numbers. Probes has the command or the PATH:PORT of each probe.
	Ports  []int
	Probes []string
	// PodNames lists the name of the pod's workload, and the names in the pod's labels.
	PodNames []string
}

// ContainerOf returns the fields of a pod's container, except for its probes.
func ContainerOf(c *corev1.Container) Container {
	p := Container{Name: c.Name, Image: c.Image, Command: c.Command, Args: c.Args}
	for _, e := range c.Env {
		p.Env = append(p.Env, e.Name+"="+e.Value)
	}
	for _, m := range c.VolumeMounts {
		p.Mounts = append(p.Mounts, Mount{Volume: m.Name, Path: m.MountPath})
	}
	for _, port := range c.Ports {
		p.Ports = append(p.Ports, int(port.ContainerPort))
	}
	return p
}

// ContainerIn returns the container of a pod that runs etcd, as FindContainer chooses it, or nil.
func ContainerIn(spec *corev1.PodSpec) *corev1.Container {
	plain := make([]Container, 0, len(spec.Containers))
	for i := range spec.Containers {
		plain = append(plain, ContainerOf(&spec.Containers[i]))
	}
	if i := FindContainer(plain); i >= 0 {
		return &spec.Containers[i]
	}
	return nil
}

// Mount is a volume of the pod and its path in a container.
type Mount struct{ Volume, Path string }

// Settings returns the command, the arguments and the environment as one text for searching.
func (c Container) Settings() string {
	return strings.Join(slices.Concat(c.Command, c.Args, c.Env), "\n")
}

// startsEtcd matches a shell command that starts etcd.
var startsEtcd = regexp.MustCompile(`(?m)(^|[;&|]|\bexec|\bthen|\bdo)\s*(\S*/)?etcd(\s|$)`)

// runsEtcd reports whether the container starts etcd, directly or in a shell command. If the image defines the program, options that only
// etcd has count as evidence. Other paths that end in etcd do not count, because they are often directories.
func (c Container) runsEtcd() bool {
	if len(c.Command) > 0 {
		if path.Base(c.Command[0]) == "etcd" {
			return true
		}
		return startsEtcd.MatchString(strings.Join(slices.Concat(c.Command[1:], c.Args), "\n"))
	}
	if len(c.Args) > 0 && !strings.HasPrefix(c.Args[0], "-") && path.Base(c.Args[0]) == "etcd" {
		return true
	}
	return strings.Contains(c.Settings(), "-peer-urls") || strings.Contains(c.Settings(), "_PEER_URLS")
}

// IsMember reports whether the container certainly runs a member of an etcd cluster. Unlike FindContainer, IsMember does not assume that
// the pod has a member.
func (c Container) IsMember() bool {
	settings := c.Settings()
	switch program := slices.Concat(c.Command, c.Args); {
	case c.isProxyOrClient(settings):
		return false
	case len(c.Command) > 0 && path.Base(c.Command[0]) == "etcd":
		return true
	case len(c.Command) == 0 && c.image() == "etcd-wrapper":
		return true // This is etcd-druid's image.
	case len(c.Command) == 0 && c.image() == "etcd":
		return len(program) == 0 || strings.HasPrefix(program[0], "-") || path.Base(program[0]) == "etcd"
	case peerOptions.MatchString(settings):
		return true // The program that starts etcd does not matter.
	default:
		return c.isNamedEtcd() && (c.hasEtcdPortOrProbe() || slices.Contains(c.Ports, clientPort))
	}
}

// MayBeMember reports whether the container shows signs of a member, even if the program is not recognized.
func (c Container) MayBeMember() bool {
	settings := c.Settings()
	if c.isProxyOrClient(settings) {
		return false
	}
	return c.IsMember() || c.isNamedEtcd() || c.hasEtcdPortOrProbe() || memberCommand.MatchString(settings)
}

// These are etcd's default ports.
const (
	clientPort = 2379
	peerPort   = 2380
)

func (c Container) image() string {
	image, _, _ := strings.Cut(path.Base(c.Image), ":")
	image, _, _ = strings.Cut(image, "@")
	return image
}

// isProxyOrClient reports whether the container runs an etcd proxy, gateway or client instead of a member.
func (c Container) isProxyOrClient(settings string) bool {
	program := slices.Concat(c.Command, c.Args)
	forwards := strings.Contains(settings, "grpc-proxy") || slices.Contains(program, "gateway")
	isClient := len(program) > 0 && slices.Contains([]string{"etcdctl", "etcdutl", "etcdbrctl"}, path.Base(program[0]))
	return forwards || isClient
}

var (
	// peerOptions matches options and variables that only members have.
	peerOptions = regexp.MustCompile(`(?i)(listen|initial[-_]advertise)[-_]peer[-_]urls`)
	// memberCommand matches an etcd command line within any other command, and the flag --initial-cluster.
	memberCommand = regexp.MustCompile(`(?m)(^|[ ;]|bin/)etcd[\s\\]+--(name|data-dir|config-file|listen-)|\bexec (\S*/)?etcd(\s|$)|--initial-cluster=`)
	// endsInEtcd matches the names of members: orders-etcd, but neither etcd-backup nor etcd-druid.
	endsInEtcd = regexp.MustCompile(`(^|[-.])etcd$`)
	// memberSettings matches variables that only a member has.
	memberSettings = regexp.MustCompile(`(?m)^ETCD_(NAME|DATA_DIR|INITIAL_\w+)=`)
	// dataDirs matches etcd's usual data directories. Other directories with etcd in their name may only contain client certificates.
	dataDirs = regexp.MustCompile(`(^|/)(lib/etcd|etcd/data|etcd[-_]data|bitnami/etcd)(/|$)`)
	// etcdProbe matches etcd's health probes, as commands or over HTTP. Port 2381 is the port that kubeadm uses.
	etcdProbe = regexp.MustCompile(`^/?(health|livez|readyz)/?(\?.*)?:(2379|2381)$|\betcdctl\b.*\bendpoint\b|/etcd/healthcheck\.sh`)
)

// isNamedEtcd reports whether a name, a variable or a directory of the container is typical of etcd.
func (c Container) isNamedEtcd() bool {
	return slices.ContainsFunc(append([]string{c.Name}, c.PodNames...), endsInEtcd.MatchString) || memberSettings.MatchString(strings.Join(c.Env, "\n")) ||
		slices.ContainsFunc(c.Mounts, func(m Mount) bool { return dataDirs.MatchString(m.Path) })
}

// hasEtcdPortOrProbe reports whether the container has etcd's peer port, or is probed like etcd.
func (c Container) hasEtcdPortOrProbe() bool {
	return slices.Contains(c.Ports, peerPort) || slices.ContainsFunc(c.Probes, etcdProbe.MatchString)
}

// FindContainer returns the index of the container that runs etcd, or -1. In order of preference, that is the container named etcd, the
// only container that starts etcd, the only container with etcd's port or probe, or the only container.
func FindContainer(cs []Container) int {
	var found []int
	for i, c := range cs {
		if c.Name == "etcd" {
			return i
		}
		if c.runsEtcd() {
			found = append(found, i)
		}
	}
	if len(found) == 0 {
		for i, c := range cs {
			if !c.isProxyOrClient(c.Settings()) && c.hasEtcdPortOrProbe() {
				found = append(found, i)
			}
		}
	}
	switch {
	case len(found) == 1:
		return found[0]
	case len(cs) == 1:
		return 0
	}
	return -1
}

var removesMember = regexp.MustCompile(`\bmember[\s\\'"]+remove\b|/cluster/member/remove|/v2/members/|/bitnami/scripts/etcd/prestop\.sh`)

// RemovesMember reports whether a command removes a member: by etcdctl, by etcd's HTTP API, or as the script of Bitnami's image.
func RemovesMember(command string) bool { return removesMember.MatchString(command) }
