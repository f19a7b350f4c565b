package explore

import (
	"context"
	"crypto/tls"
	"errors"
	"time"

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
		pair := r.issue(ca, name)
		r.must(r.core.Secrets(r.ns).Create(r.ctx, &corev1.Secret{
			Name: name, Data: map[string][]byte{"ca.crt": ca.Cert, "tls.crt": pair.Cert, "tls.key": pair.Key},
		}, create))
		certificate, err := pair.TLS()
		r.must(certificate, err)
		r.tls = &tls.Config{RootCAs: ca.Pool(), Certificates: []tls.Certificate{certificate}}
	}
}

// issue returns a certificate for all members. A peer checks the name that the member's address resolves to.
func (r *run) issue(ca *pki.Authority, name string) pki.Pair {
	members := "*." + setName + "." + r.ns + ".svc"
	pair, err := ca.Issue(pki.Subject{CommonName: name, Names: []string{members, members + ".cluster.local"}, Server: name == "server", Client: true})
	r.must(pair, err)
	return pair
}

// useWrongCertificate puts a certificate of another CA into the members' Secret, and deletes one pod. The other members keep their
// connections.
func useWrongCertificate(r *run, victim int) func() {
	secret, err := r.core.Secrets(r.ns).Get(r.ctx, "server", get)
	r.must(secret, err)
	store := func(certificate, key []byte) {
		secret.Data["tls.crt"], secret.Data["tls.key"] = certificate, key
		secret, err = r.core.Secrets(r.ns).Update(r.ctx, secret, metav1.UpdateOptions{})
		r.must(secret, err)
	}
	other, err := pki.NewAuthority("other-ca")
	r.must(other, err)
	wrong, certificate, key := r.issue(other, "server"), secret.Data["tls.crt"], secret.Data["tls.key"]
	store(wrong.Cert, wrong.Key)
	members, _ := r.pods()
	r.deletePods(members[victim])
	r.await(podName(victim)+" runs again", func(context.Context) error { // A second fault may count the pods.
		pod, err := r.podCache.Get(podName(victim))
		if err == nil && (pod.UID == members[victim].UID || pod.Status.Phase != corev1.PodRunning) {
			err = errors.New("the new pod does not run")
		}
		return err
	})
	return func() {
		store(certificate, key)
		// Otherwise the kubelet would take over a minute to update the files.
		r.lab.Kubectl(r.t, "annotate", "pods", "-l", "app="+setName, "-n", r.ns, "example.com/certificate=right")
		time.Sleep(70 * time.Second) // A log does not show the end of an error, so doctor reports the error for a minute.
	}
}

// rotateSecret gives the clients' Secret a new name, as Gardener does.
func rotateSecret(r *run, _ *corev1.Pod) func() {
	r.apply(func(m *manifest) { m.Rotated = true })
	r.must(nil, r.core.Secrets(r.ns).Delete(r.ctx, "client", remove))
	return nil
}
