package source

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// files adds the locations of etcd's files. For a static pod, the settings that a manual repair needs are added too.
func (o *podObject) files(p *model.Pod, settings podspec.Settings) {
	volumes := o.Spec.Value.Volumes.Value
	if log, known := settings.LogVolume(); known {
		p.LogOffClaim = !slices.ContainsFunc(volumes, func(v lax[podVolume]) bool { return v.Value.Name.Value == log && v.Value.Claim.OK })
	}
	if !o.isStatic() {
		return
	}
	flag := func(name string) string {
		if value := settings.Flags.Get(name); !strings.Contains(value, "$") {
			return value
		}
		return ""
	}
	p.Host = model.Host{
		Name: flag("name"), PeerURLs: flag("initial-advertise-peer-urls"), ClientURLs: flag("advertise-client-urls"),
		CA: flag("trusted-ca-file"), Cert: flag("cert-file"), Key: flag("key-file"),
	}
	paths := map[string]string{}
	for _, v := range volumes {
		paths[v.Value.Name.Value] = v.Value.HostPath.Value.Path
	}
	p.Host.DataDir, p.Host.WALDir = settings.OnHost(paths)
}

// distribution returns the Kubernetes distribution that wrote a static pod's manifest, or an empty string if unknown.
func (o *podObject) distribution() string {
	runs, _ := etcdContainer(o.Spec.Value.Containers.Value)
	switch d := distribution.ByPath(strings.Join(slices.Concat(runs.Command.Value, runs.Args.Value), " ")); {
	case !o.isStatic():
	case o.Metadata.Namespace.Value == "openshift-etcd":
		return distribution.OpenShift.Name
	case d != nil:
		return d.Name
	case strings.Contains(runs.Image.Value, "rancher/hardened-etcd"):
		return distribution.RKE2.Name
	case o.Metadata.Annotations.Value["kubeadm.kubernetes.io/etcd.advertise-client-urls"] != "":
		return distribution.Kubeadm.Name
	}
	return ""
}
