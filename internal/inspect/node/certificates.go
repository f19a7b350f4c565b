package node

import (
	"crypto/x509"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/client-go/util/cert"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// AddClientCertificates adds the validity periods of the CA file and the client certificate file to each member that did not respond. After
// a restart with expired certificates, no member gets as far as a TLS handshake.
func AddClientCertificates(c *model.Cluster, ca, client string) {
	for i := range c.Members {
		if l := &c.Members[i].Live.Value; l.Err != "" && strings.HasPrefix(l.Endpoint, "https:") {
			addFile(l, model.ClientCertificate, client)
			addFile(l, model.CACertificate, ca)
		}
	}
}

// AddOwnCertificates adds the validity periods of the server and peer certificates in dir to this machine's member. The file names are the
// ones that kubeadm, k0s, k3s and RKE2 use.
func AddOwnCertificates(m *model.Member, dir string) {
	for _, name := range []string{"server.crt", "server-client.crt"} {
		addFile(&m.Live.Value, model.ServerCertificate, filepath.Join(dir, name))
	}
	for _, name := range []string{"peer.crt", "peer-server-client.crt"} {
		addFile(&m.Live.Value, model.PeerCertificate, filepath.Join(dir, name))
	}
}

// addFile adds a certificate from a file, unless a TLS handshake has already shown the certificate in use. An unreadable file is ignored.
func addFile(l *model.Live, use model.CertificateUse, file string) {
	seen := slices.ContainsFunc(l.Certificates, func(c model.Certificate) bool { return c.Use == use })
	if info, err := os.Stat(file); seen || err != nil || !info.Mode().IsRegular() { // a pipe can be read only once
		return
	}
	all, err := cert.CertsFromFile(file)
	if err != nil {
		return
	}
	c := all[0]
	if use == model.CACertificate { // after a rotation, the file may still contain the old CA
		c = slices.MaxFunc(all, func(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) })
	}
	l.Certificates = append(l.Certificates, model.Certificate{Use: use, NotBefore: c.NotBefore, NotAfter: c.NotAfter, File: file})
}
