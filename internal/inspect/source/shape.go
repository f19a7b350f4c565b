package source

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// shape adds what etcd's flags and mounts say about the kind of member that a pod runs.
func (o *podObject) shape(p *model.Pod, runs container, settings podspec.Settings) {
	flags, peers := settings.Given, settings.Flags.InitialMembers()
	p.Proxy, p.Peers = runs.isProxy(), strings.Join(peers, " ")
	// A script, a configuration file or variables from elsewhere can set anything.
	byImage := len(runs.Command.Value) == 0 && strings.HasPrefix(path.Base(runs.Image.Value), "etcd:") && runs.plain().IsMember()
	if direct := runs.isEtcd() || byImage; !direct || runs.EnvFrom.OK || flags.Has("config-file") || p.Proxy {
		return
	}
	joins := slices.ContainsFunc(flags.Names(), func(f string) bool { return strings.HasPrefix(f, "discovery") }) || flags.Get("initial-cluster-state") == "existing"
	noPeers := len(peers) == 1 || !flags.Has("initial-cluster")
	// Bitnami's image runs a script, which derives the peers from the headless Service.
	isDerived := !runs.isEtcd() && runs.isBitnami()
	isSingle := noPeers && !joins && !isDerived
	p.Alone = flags.Has("listen-client-urls") && isSingle && !o.isStatic()
	switch volume, known := settings.DataVolume(); {
	case o.isStatic() || runs.VolumeMounts.Bad != "" || o.Spec.Value.Volumes.Bad != "":
	case known && len(flags) > 0:
		p.NoVolume = volume == ""
	default:
		p.NoVolume = len(flags) > 0 && !slices.ContainsFunc(o.Spec.Value.Volumes.Value, func(v lax[podVolume]) bool {
			return !v.Value.Secret.OK && !v.Value.Projected.OK && !v.Value.ConfigMap.OK
		})
	}
}

// isProxy reports whether the container runs etcd's gRPC proxy or its gateway.
func (c container) isProxy() bool {
	program := strings.Join(slices.Concat(c.Command.Value, c.Args.Value), " ")
	return strings.Contains(program, "grpc-proxy start") || strings.Contains(program, "gateway start")
}

// restarted returns the containers that have restarted and are running again.
func (o *podObject) restarted() []model.Container {
	var all []model.Container
	for _, s := range slices.Concat(o.Status.Value.ContainerStatuses.Value, o.Status.Value.InitContainerStatuses.Value) {
		if s.Value.RestartCount.Value == 0 {
			continue
		}
		if c := s.Value.withState(o.Spec.Value.container(s.Value.Name.Value).model()); c.State == "Running" {
			all = append(all, c)
		}
	}
	return all
}

// gates returns a pod's scheduling gates, and the readiness gates whose conditions are not True.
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
