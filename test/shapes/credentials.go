package shapes

import (
	"crypto/tls"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

// These kinds differ only in where their certificates are.
const (
	// Hosted is like HyperShift: settings in variables, the CA in a ConfigMap, and a Secret for clients that only a health check names.
	Hosted Kind = "hosted"
	// Virtual is like vcluster: one Secret with the files of server and peers.
	Virtual Kind = "virtual"
	// Shared is like Karmada: one certificate for the server and its clients, and peers without TLS.
	Shared Kind = "shared"
)

func (c *Cluster) startWithCertificates(t *testing.T) {
	c.Name, c.Service = "etcd", "etcd"
	c.claimTemplates, c.dbPath = []string{"data"}, "member/snap/db"
	ca := e2e.MustGet[*pki.Authority](t)(pki.NewAuthority("etcd-ca"))
	issue := func(name string, server bool) pki.Pair {
		// etcd compares a peer's address with the exact names in its certificate.
		names := pki.PodNames(c.Pods(), c.Service, c.Namespace)
		return e2e.MustGet[pki.Pair](t)(ca.Issue(pki.Subject{CommonName: name, Names: names, Server: server, Client: true}))
	}
	server, peer, client := issue("server", true), issue("peer", true), issue("client", false)
	secrets := map[string]map[string][]byte{"certs": {"server-ca.crt": ca.Cert, "all.crt": server.Cert, "all.key": server.Key}}
	c.Secrets = []string{"certs"}
	switch c.Kind {
	case Virtual:
		secrets["certs"] = map[string][]byte{
			"etcd-ca.crt": ca.Cert, "etcd-server.crt": server.Cert, "etcd-server.key": server.Key, "etcd-peer.crt": peer.Cert, "etcd-peer.key": peer.Key,
		}
	case Hosted:
		c.Secrets, secrets = []string{"etcd-client-tls"}, map[string]map[string][]byte{
			"etcd-server-tls": {"server.crt": server.Cert, "server.key": server.Key},
			"etcd-peer-tls":   {"peer.crt": peer.Cert, "peer.key": peer.Key},
			"etcd-client-tls": {"etcd-client.crt": client.Cert, "etcd-client.key": client.Key},
		}
		bundle := &corev1.ConfigMap{Name: "etcd-ca", Data: map[string]string{"ca.crt": string(ca.Cert)}}
		e2e.MustGet[*corev1.ConfigMap](t)(c.Lab.Client().CoreV1().ConfigMaps(c.Namespace).Create(t.Context(), bundle, metav1.CreateOptions{}))
	default:
	}
	for name, data := range secrets {
		c.createSecret(t, name, corev1.SecretTypeOpaque, data)
	}
	c.tls = &tls.Config{RootCAs: ca.Pool(), Certificates: []tls.Certificate{e2e.MustGet[tls.Certificate](t)(client.TLS())}}
	c.install(t, manifest{file: "credentials.yaml", image: c.Lab.Image(t, "etcd:"+lab.Etcd36)})
}
