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
	// Env has its variables as NAME=VALUE.
	Env    []string
	Mounts []Mount
	// Ports are the numbers of its ports. Probes are what its probes run or request: a command, or PATH:PORT.
	Ports  []int
	Probes []string
	// PodNames are names that its pod has: that of its workload, and those by labels.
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

// Settings is all that configures the container's process, as one text to search.
func (c Container) Settings() string {
	return strings.Join(slices.Concat(c.Command, c.Args, c.Env), "\n")
}

// startsEtcd matches a shell command that starts etcd.
var startsEtcd = regexp.MustCompile(`(?m)(^|[;&|]|\bexec|\bthen|\bdo)\s*(\S*/)?etcd(\s|$)`)

// runsEtcd says whether the container starts etcd: by its program, by a shell command, or, if the image defines the program, by options that only etcd
// has. Other paths that end in etcd don't count, because they are often directories.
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

// IsMember says whether the container certainly runs a member of an etcd cluster. Unlike FindContainer it does not know that its pod has one.
func (c Container) IsMember() bool {
	settings := c.Settings()
	switch program := slices.Concat(c.Command, c.Args); {
	case c.runsOther(settings):
		return false
	case len(c.Command) > 0 && path.Base(c.Command[0]) == "etcd":
		return true
	case len(c.Command) == 0 && c.image() == "etcd-wrapper":
		return true // druid's
	case len(c.Command) == 0 && c.image() == "etcd":
		return len(program) == 0 || strings.HasPrefix(program[0], "-") || path.Base(program[0]) == "etcd"
	case peerOptions.MatchString(settings):
		return true // whatever starts it
	default:
		return c.isNamedEtcd() && (c.servesLikeEtcd() || slices.Contains(c.Ports, clientPort))
	}
}

// MayBeMember says whether the container has signs of a member, although its program does not show what it is.
func (c Container) MayBeMember() bool {
	settings := c.Settings()
	if c.runsOther(settings) {
		return false
	}
	return c.IsMember() || c.isNamedEtcd() || c.servesLikeEtcd() || memberCommand.MatchString(settings)
}

// The ports of etcd.
const (
	clientPort = 2379
	peerPort   = 2380
)

func (c Container) image() string {
	image, _, _ := strings.Cut(path.Base(c.Image), ":")
	image, _, _ = strings.Cut(image, "@")
	return image
}

// runsOther says whether the container runs another program of etcd: one that forwards to members, or a client.
func (c Container) runsOther(settings string) bool {
	program := slices.Concat(c.Command, c.Args)
	forwards := strings.Contains(settings, "grpc-proxy") || slices.Contains(program, "gateway")
	isClient := len(program) > 0 && slices.Contains([]string{"etcdctl", "etcdutl", "etcdbrctl"}, path.Base(program[0]))
	return forwards || isClient
}

var (
	// peerOptions matches options and variables that only members have.
	peerOptions = regexp.MustCompile(`(?i)(listen|initial[-_]advertise)[-_]peer[-_]urls`)
	// memberCommand matches etcd with a flag, whatever starts it, and the list of a cluster's founders.
	memberCommand = regexp.MustCompile(`(?m)(^|[ ;]|bin/)etcd[\s\\]+--(name|data-dir|config-file|listen-)|\bexec (\S*/)?etcd(\s|$)|--initial-cluster=`)
	// endsInEtcd matches the names of members: orders-etcd, but neither etcd-backup nor etcd-druid.
	endsInEtcd = regexp.MustCompile(`(^|[-.])etcd$`)
	// memberSettings are variables that only a member has.
	memberSettings = regexp.MustCompile(`(?m)^ETCD_(NAME|DATA_DIR|INITIAL_\w+)=`)
	// dataDirs matches the usual directories for its data. Other directories with its name can have certificates for clients.
	dataDirs = regexp.MustCompile(`(^|/)(lib/etcd|etcd/data|etcd[-_]data|bitnami/etcd)(/|$)`)
	// asksEtcd matches probes of etcd: its health by HTTP, also at the port that kubeadm uses, and the commands that ask for it.
	asksEtcd = regexp.MustCompile(`^/?(health|livez|readyz)/?(\?.*)?:(2379|2381)$|\betcdctl\b.*\bendpoint\b|/etcd/healthcheck\.sh`)
)

// isNamedEtcd says whether a name or a directory of the container is etcd's.
func (c Container) isNamedEtcd() bool {
	return slices.ContainsFunc(append([]string{c.Name}, c.PodNames...), endsInEtcd.MatchString) || memberSettings.MatchString(strings.Join(c.Env, "\n")) ||
		slices.ContainsFunc(c.Mounts, func(m Mount) bool { return dataDirs.MatchString(m.Path) })
}

// servesLikeEtcd says whether the container has etcd's port for peers, or is probed like etcd.
func (c Container) servesLikeEtcd() bool {
	return slices.Contains(c.Ports, peerPort) || slices.ContainsFunc(c.Probes, asksEtcd.MatchString)
}

// FindContainer returns the index of the container that runs etcd: the one with that name, else the only one that starts etcd, else the only one that serves
// like etcd, else the only one. -1: there is no such container.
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
			if !c.runsOther(c.Settings()) && c.servesLikeEtcd() {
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

// UsedVolumes returns those of the given volumes that the container uses, that of its data first, or all if it uses none. It returns none if the data or the
// WAL is known to be on another volume: the given ones alone can't preserve the member.
func (c Container) UsedVolumes(volumes []string) []string {
	return c.read().UsedVolumes(volumes)
}

// DataPaths returns where the data directory and the WAL directory are, as VOLUME/PATH. Empty: that is unknown, or it depends on the pod. Without a WAL
// directory of its own, wal is empty, too.
//
// Deprecated: it knows neither the subPath of a mount nor the pod, so the paths can be wrong.
func (c Container) DataPaths(volumes []string) (data, wal string) {
	layout := c.read(volumes...).Layout
	return layout.Data, layout.WAL
}

var removesMember = regexp.MustCompile(`\bmember[\s\\'"]+remove\b|/cluster/member/remove|/v2/members/|/bitnami/scripts/etcd/prestop\.sh`)

// RemovesMember reports whether a command removes a member: by etcdctl, by etcd's HTTP API, or as the script of Bitnami's image.
func RemovesMember(command string) bool { return removesMember.MatchString(command) }
