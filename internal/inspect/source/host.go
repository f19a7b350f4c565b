package source

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// files adds the locations of etcd's files. For a static pod, the settings that a manual repair needs are added too.
func (o *podObject) files(p *model.Pod, settings podspec.Settings) {
	volumes := o.Spec.Value.Volumes
	if log, known := settings.LogVolume(); known {
		p.LogOffClaim = !slices.ContainsFunc(volumes, func(v corev1.Volume) bool { return v.Name == log && v.PersistentVolumeClaim != nil })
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
		paths[v.Name] = ptr.Deref(v.HostPath, corev1.HostPathVolumeSource{}).Path
	}
	p.Host.DataDir, p.Host.WALDir = settings.OnHost(paths)
}

// distribution returns the Kubernetes distribution that wrote a static pod's manifest, or an empty string if unknown.
func (o *podObject) distribution() string {
	runs, _ := access.EtcdContainer(o.Spec.Value.Containers)
	switch d := distribution.ByPath(strings.Join(slices.Concat(runs.Command, runs.Args), " ")); {
	case !o.isStatic():
	case o.Metadata.Namespace.Value == "openshift-etcd":
		return distribution.OpenShift.Name
	case d != nil:
		return d.Name
	case strings.Contains(runs.Image, "rancher/hardened-etcd"):
		return distribution.RKE2.Name
	case o.Metadata.Annotations.Value["kubeadm.kubernetes.io/etcd.advertise-client-urls"] != "":
		return distribution.Kubeadm.Name
	}
	return ""
}
