package remedy

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// This file says where each distribution keeps etcd's log and settings, and how the distribution renews certificates.

// ReadHostLog says how to read etcd's log on the member's machine.
func (hs *Hosts) ReadHostLog(m model.Member) string {
	if command := hs.DescribeHosts().ReadLog(hs.DescribeHost(m)); command != "" {
		return "read etcd's log on the member's node, or pipe the log to 'doctor -f -' (" + command + ")"
	}
	return "read etcd's log on the member's node with 'crictl logs' or 'journalctl -u etcd', or pipe the log to 'doctor -f -'"
}

// locateHostSettings says where etcd's flags, probes and resources are set on a machine.
func (hs *Hosts) locateHostSettings() string {
	switch hs.Distribution() {
	case distribution.K3s:
		return "/etc/rancher/k3s/config.yaml (etcd-arg)"
	case distribution.RKE2:
		return "/etc/rancher/rke2/config.yaml (etcd-arg, control-plane-*), from which RKE2 writes the manifest"
	case distribution.K0s:
		return "k0s.yaml (spec.storage.etcd.extraArgs)"
	case distribution.Talos:
		return "the machine configuration (cluster.etcd)"
	case distribution.OpenShift:
		return "etcd/cluster, if OpenShift's operator offers the setting (the operator reverts edits of the manifest)"
	case distribution.Kubeadm:
		return "/etc/kubernetes/manifests/etcd.yaml"
	}
	return "etcd's manifest or service"
}

// DescribeHostRenewal says how a distribution reissues etcd's certificates. It returns an empty string for kubeadm and for unknown
// distributions.
func (hs *Hosts) DescribeHostRenewal() string {
	switch d := hs.Distribution(); d {
	case distribution.K3s, distribution.RKE2:
		return "stop the server, run '" + strings.ToLower(d.Name) + " certificate rotate --service etcd', and start the server again"
	case distribution.K0s:
		return "k0s issues the certificates on a restart"
	case distribution.Talos:
		return "Talos issues the certificates on a reboot"
	case distribution.OpenShift:
		return "OpenShift issues them when you delete the node's Secrets etcd-peer-* and etcd-serving-* in openshift-etcd"
	}
	return ""
}
