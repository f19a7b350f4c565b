package lab

import (
	"crypto/tls"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/internal/catalog"
)

// Attachment describes an etcd cluster that StartEtcd did not create. The pods and Services must be named as StartEtcd names them.
type Attachment struct {
	// Name and Namespace identify the StatefulSet.
	Name, Namespace string
	// Version is the etcd version in the image tag.
	Version string
	// Replicas is the desired number of members.
	Replicas int
	// ClaimTemplate is the name of the PVC template for data volumes.
	ClaimTemplate string
	// TLS is the client configuration, or nil without TLS.
	TLS *tls.Config
	// EtcdctlFlags say where in EtcdContainer etcdctl finds certificates.
	EtcdctlFlags []string
}

// AttachEtcd returns a handle for an existing etcd cluster.
func (l *Lab) AttachEtcd(a Attachment) *Etcd {
	return &Etcd{
		Name: a.Name, Namespace: a.Namespace, Version: a.Version, Replicas: a.Replicas,
		lab: l, opts: EtcdOptions{Name: a.Name, Replicas: a.Replicas, Version: a.Version, TLS: a.TLS != nil}, attached: &a,
	}
}

// EtcdImage loads the image of an etcd version on all nodes, and returns the image reference and the full version.
func (l *Lab) EtcdImage(t testing.TB, version string) (ref, full string) {
	t.Helper()
	if !l.IsOwn() {
		version = l.etcdVersion(t, version)
	}
	return catalog.Etcd(version), version
}
