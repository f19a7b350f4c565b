package invocation

import (
	"cmp"
	"os"
	"path/filepath"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
)

// NodePKI locates etcd's certificates on a control-plane node. The zero value searches the default paths of kubeadm, k3s, RKE2 and k0s.
type NodePKI struct {
	// Dir overrides the default paths. The directory contains ca.crt, and a .crt and .key pair named healthcheck-client or server.
	Dir string
}

// Files returns the paths of the CA, a client certificate and the certificate's key. A path is empty if the file was not found.
func (p NodePKI) Files() (ca, cert, key string) {
	if p.Dir == "" {
		return findCertificates("", distribution.All...)
	}
	return findCertificates(p.Dir, &distribution.Distribution{CA: "ca.crt", Clients: []string{"healthcheck-client", "server"}})
}

// findCertificates returns the first complete set of files below root. If no set is complete, only the first CA is returned.
func findCertificates(root string, of ...*distribution.Distribution) (ca, cert, key string) {
	path := func(name string) string { return filepath.Join(root, name) }
	exists := func(name string) bool {
		_, err := os.Stat(path(name))
		return name != "" && err == nil
	}
	for _, d := range of {
		if !exists(d.CA) {
			continue
		}
		for _, name := range d.Clients {
			if exists(name+".crt") && exists(name+".key") {
				return path(d.CA), path(name + ".crt"), path(name + ".key")
			}
		}
		ca = cmp.Or(ca, path(d.CA))
	}
	return ca, "", ""
}
