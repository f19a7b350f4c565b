package distribution

import (
	"regexp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Of returns the distribution that a cluster belongs to. It returns nil if there is none, or if the distribution is unknown.
func Of(c *model.Cluster) *Distribution {
	for _, d := range All {
		if d.Name == c.Distribution {
			return d
		}
	}
	return nil
}

// ByPath returns the distribution whose characteristic path occurs in a text, such as etcd's command line. It returns nil if there is none.
func ByPath(text string) *Distribution {
	for _, own := range []struct {
		path string
		of   *Distribution
	}{
		{"/rancher/k3s/", K3s}, {"/rancher/rke2/", RKE2}, {"/var/lib/k0s/", K0s}, {"/system/secrets/etcd/", Talos},
		{"/etc/kubernetes/static-pod-", OpenShift}, {"/etc/kubernetes/pki/etcd/", Kubeadm},
	} {
		if strings.Contains(text, own.path) {
			return own.of
		}
	}
	return nil
}

// ByProgram returns the distribution whose program has this name, or nil if there is none.
func ByProgram(name string) *Distribution {
	return map[string]*Distribution{"k3s": K3s, "rke2": RKE2, "k0s": K0s}[name]
}

// generatedSuffix is what k3s and RKE2 append to a node's name to name its member.
var generatedSuffix = regexp.MustCompile(`-[0-9a-f]{8}$`)

// NodeOf returns the node that a member is named after. Without a distribution, a member can have any name, and the result is empty.
func (d *Distribution) NodeOf(member string) string {
	switch d {
	case nil:
		return ""
	case K3s, RKE2:
		return generatedSuffix.ReplaceAllString(member, "")
	}
	return member
}
