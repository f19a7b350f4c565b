package source

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// shape adds what etcd's flags and mounts say about the kind of member that a pod runs.
func (o *podObject) shape(p *model.Pod, runs container) {
	plain := runs.plain()
	p.Proxy = runs.proxy()
	initial := plain.Flag("initial-cluster")
	var peers []string
	for entry := range strings.SplitSeq(initial, ",") {
		if name, _, ok := strings.Cut(entry, "="); ok && !slices.Contains(peers, name) {
			peers = append(peers, name)
		}
	}
	p.Peers = strings.Join(peers, " ")
	// A script, a configuration file or variables from elsewhere can set anything.
	flags := plain.Flags()
	direct := len(plain.Command) > 0 && path.Base(plain.Command[0]) == "etcd" || len(plain.Command) == 0 && plain.IsMember() && strings.HasPrefix(path.Base(plain.Image), "etcd:")
	visible := direct && !runs.EnvFrom.OK && !slices.Contains(flags, "config-file") && !p.Proxy
	if !visible {
		return
	}
	joins := slices.ContainsFunc(flags, func(f string) bool { return strings.HasPrefix(f, "discovery") }) || plain.Flag("initial-cluster-state") == "existing"
	hidden := slices.Contains(flags, "initial-cluster") && len(peers) == 0
	p.Alone = slices.Contains(flags, "listen-client-urls") && !joins && !hidden && len(peers) <= 1 && !o.static()
	dir := plain.Flag("data-dir")
	mounted := slices.ContainsFunc(runs.VolumeMounts.Value, func(m lax[volumeMount]) bool {
		at := strings.TrimSuffix(m.Value.MountPath.Value, "/")
		return at == "" || dir == at || strings.HasPrefix(dir, at+"/") || strings.HasPrefix(at, dir+"/")
	})
	switch {
	case o.static() || runs.VolumeMounts.Bad != "" || o.Spec.Value.Volumes.Bad != "":
	case path.IsAbs(dir) && !strings.Contains(path.Dir(dir), "$"):
		p.NoVolume = !mounted
	default:
		p.NoVolume = len(flags) > 0 && !slices.ContainsFunc(o.Spec.Value.Volumes.Value, func(v lax[podVolume]) bool {
			return !v.Value.Secret.OK && !v.Value.Projected.OK && !v.Value.ConfigMap.OK
		})
	}
}

// proxy reports whether the container runs etcd's gRPC proxy or its gateway.
func (c container) proxy() bool {
	program := strings.Join(slices.Concat(c.Command.Value, c.Args.Value), " ")
	return strings.Contains(program, "grpc-proxy start") || strings.Contains(program, "gateway start")
}

// restarted are the containers that have restarted and run again.
func (o *podObject) restarted() []model.Container {
	var all []model.Container
	for _, s := range slices.Concat(o.Status.Value.ContainerStatuses.Value, o.Status.Value.InitContainerStatuses.Value) {
		if s.Value.RestartCount.Value == 0 {
			continue
		}
		if c := s.Value.in(o.Spec.Value.container(s.Value.Name.Value).model()); c.State == "Running" {
			all = append(all, c)
		}
	}
	return all
}

// gates are the scheduling gates of a pod, and its readiness gates whose conditions are not True.
func (o *podObject) gates() []string {
	var all []string
	for _, g := range o.Spec.Value.SchedulingGates.Value {
		all = append(all, g.Name)
	}
	for _, g := range o.Spec.Value.ReadinessGates.Value {
		if !slices.ContainsFunc(o.Status.Value.Conditions.Value, func(c lax[condition]) bool { return c.Value.Type == g.Condition && c.Value.Status == "True" }) {
			all = append(all, g.Condition)
		}
	}
	return all
}

type gate struct {
	Name      string `json:"name"`
	Condition string `json:"conditionType"`
}
