package source

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// shape adds what etcd's flags and mounts say about the kind of member that a pod runs.
func (o *podObject) shape(p *model.Pod, runs *corev1.Container, settings podspec.Settings) {
	flags, peers := settings.Given, settings.Flags.InitialMembers()
	p.Proxy, p.Peers = isProxy(runs), strings.Join(peers, " ")
	// A script, a configuration file or variables from elsewhere can set anything.
	byImage := len(runs.Command) == 0 && strings.HasPrefix(path.Base(runs.Image), "etcd:") && access.WithProbes(runs).IsMember()
	if direct := isEtcd(runs) || byImage; !direct || runs.EnvFrom != nil || flags.Has("config-file") || p.Proxy {
		return
	}
	joins := slices.ContainsFunc(flags.Names(), func(f string) bool { return strings.HasPrefix(f, "discovery") }) || flags.Get("initial-cluster-state") == "existing"
	noPeers := len(peers) == 1 || !flags.Has("initial-cluster")
	// Bitnami's image runs a script, which derives the peers from the headless Service.
	isDerived := !isEtcd(runs) && isBitnami(runs)
	isSingle := noPeers && !joins && !isDerived
	p.Alone = flags.Has("listen-client-urls") && isSingle && !o.isStatic()
	switch volume, known := settings.DataVolume(); {
	case o.isStatic() || isMalformed(runs.VolumeMounts) || isMalformed(o.Spec.Value.Volumes):
	case known && len(flags) > 0:
		p.NoVolume = volume == ""
	default:
		p.NoVolume = len(flags) > 0 && !slices.ContainsFunc(o.Spec.Value.Volumes, func(v corev1.Volume) bool {
			return v.Secret == nil && v.Projected == nil && v.ConfigMap == nil
		})
	}
}

// isProxy reports whether the container runs etcd's gRPC proxy or its gateway.
func isProxy(c *corev1.Container) bool {
	program := strings.Join(slices.Concat(c.Command, c.Args), " ")
	return strings.Contains(program, "grpc-proxy start") || strings.Contains(program, "gateway start")
}

// restarted returns the containers that have restarted and are running again.
func (o *podObject) restarted() []model.Container {
	var all []model.Container
	for _, s := range slices.Concat(o.Status.Value.ContainerStatuses, o.Status.Value.InitContainerStatuses) {
		if s.RestartCount == 0 {
			continue
		}
		if c := o.container(s); c.State == "Running" {
			all = append(all, c)
		}
	}
	return all
}

// gates returns a pod's scheduling gates, and the readiness gates whose conditions are not True.
func (o *podObject) gates() []string {
	var all []string
	for _, g := range o.Spec.Value.SchedulingGates {
		all = append(all, g.Name)
	}
	for _, g := range o.Spec.Value.ReadinessGates {
		if !slices.ContainsFunc(o.Status.Value.Conditions, func(c corev1.PodCondition) bool { return c.Type == g.ConditionType && c.Status == "True" }) {
			all = append(all, string(g.ConditionType))
		}
	}
	return all
}
