package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
)

// NodePKI locates etcd's certificates on a control-plane node. The zero value searches the default paths of kubeadm, k3s, RKE2 and k0s.
type NodePKI struct {
	// Dir overrides the default paths. The directory contains ca.crt, and a .crt and .key pair named healthcheck-client or server.
	Dir string
}

// files returns the paths of the CA, a client certificate and the certificate's key. A path is empty if the file was not found.
func (p NodePKI) files() (ca, cert, key string) {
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

// readNodePKI returns the content of the node's certificates.
func readNodePKI(p NodePKI) (etcd.TLSPEM, error) {
	var o liveOptions
	o.CACert, o.Cert, o.Key = p.files()
	pem, err := o.readTLS()
	if errors.Is(err, os.ErrPermission) {
		err = explainNeedsRoot(err)
	}
	return pem, err
}

// explainNeedsRoot rewords a permission error from readTLS, because the original error mentions a flag that the user has not set.
func explainNeedsRoot(err error) error {
	return fmt.Errorf("can't read the certificates of this node's etcd: %w; run this as root, or name files with --cacert, --cert and --key", errors.Unwrap(err))
}
