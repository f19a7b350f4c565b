package explore

import (
	"crypto/tls"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

// Secrets lists the Secrets that a controller must read to reach the members of any scenario.
var Secrets = []string{"client", "client-rotated", setName + "-ca", setName + "-client"}

// createCertificates creates the Secrets "server", "client" and "client-rotated".
func (r *run) createCertificates() {
	ca, err := pki.NewAuthority("etcd-ca")
	r.must(ca, err)
	for _, name := range []string{"server", "client", "client-rotated"} {
		pair, err := ca.Issue(pki.Subject{CommonName: name, Names: []string{"*." + setName + "." + r.ns + ".svc"}, Server: name == "server", Client: true})
		r.must(pair, err)
		r.must(r.core.Secrets(r.ns).Create(r.ctx, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Name: name}, Data: map[string][]byte{"ca.crt": ca.Cert, "tls.crt": pair.Cert, "tls.key": pair.Key},
		}, create))
		certificate, err := pair.TLS()
		r.must(certificate, err)
		r.tls = &tls.Config{RootCAs: ca.Pool(), Certificates: []tls.Certificate{certificate}}
	}
}

// rotateSecret gives the clients' Secret a new name, as Gardener does.
func rotateSecret(r *run, _ *corev1.Pod) func() {
	r.apply(func(m *manifest) { m.Rotated = true })
	r.must(nil, r.core.Secrets(r.ns).Delete(r.ctx, "client", remove))
	return nil
}
