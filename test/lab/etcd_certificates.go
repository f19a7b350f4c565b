package lab

import (
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

// certificates holds the CA and the key pairs of one cluster.
type certificates struct {
	ca                   *pki.Authority
	server, peer, client pki.Pair
}

func (e *Etcd) issue() (*certificates, error) {
	ca, err := pki.NewAuthority(e.Name + "-ca")
	if err != nil {
		return nil, err
	}
	c := &certificates{ca: ca}
	if c.server, err = ca.Issue(e.server()); err != nil {
		return nil, err
	}
	if c.peer, err = ca.Issue(pki.Subject{CommonName: e.Name + "-peer", Server: true, Client: true, Names: e.names()}); err != nil {
		return nil, err
	}
	if c.client, err = ca.Issue(pki.Subject{CommonName: "root", Client: true}); err != nil {
		return nil, err
	}
	return c, nil
}

// names returns the host names of at least MaxReplicas members, so that the cluster can be scaled up.
func (e *Etcd) names() []string {
	pods := make([]string, max(e.Replicas, MaxReplicas))
	for i := range pods {
		pods[i] = e.Pod(i)
	}
	return slices.Concat(pki.PodNames(pods, e.PeerService(), e.Namespace), pki.LocalNames())
}

// server returns the subject of the server certificate. Client authentication is allowed too, because etcd's gRPC gateway connects to etcd
// with this certificate.
func (e *Etcd) server() pki.Subject {
	return pki.Subject{CommonName: e.Name + "-server", Server: true, Client: true, Names: append(pki.ServiceNames(e.ClientService(), e.Namespace), e.names()...)}
}

// IssueServer issues another server certificate, and also returns the CA certificate. The caller must store the pair in the Secret.
func (e *Etcd) IssueServer(t testing.TB, until time.Time) (pair pki.Pair, ca []byte) {
	t.Helper()
	subject := e.server()
	subject.NotBefore, subject.NotAfter = until.AddDate(-1, 0, 0), until // the expiry check depends on the lifetime, so use the usual one
	pair, err := e.tls.ca.Issue(subject)
	if err != nil {
		t.Fatal(err)
	}
	return pair, e.tls.ca.Cert
}
