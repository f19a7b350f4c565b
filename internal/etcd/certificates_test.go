package etcd

import (
	"crypto/tls"
	"crypto/x509"
	"testing"
)

func TestCertificates(t *testing.T) {
	ca, other := newAuthority(t, "ca"), newAuthority(t, "other")
	cert, key := ca.issue(t)
	requires, indifferent := ca.server(t), ca.server(t)
	indifferent.ClientAuth = tls.NoClientCert
	for name, tc := range map[string]struct {
		server             *tls.Config
		trusted            []byte
		anyName            bool
		sees, ours, issuer bool
	}{
		"all":                          {server: requires, trusted: ca.pem, sees: true, ours: true, issuer: true},
		"by any name":                  {server: requires, trusted: ca.pem, anyName: true, sees: true, ours: true, issuer: true},
		"ours is not requested":        {server: indifferent, trusted: ca.pem, sees: true, issuer: true},
		"the member's is not accepted": {server: indifferent, trusted: other.pem, sees: true},
		"no TLS":                       {},
	} {
		scheme := "https://"
		if tc.server == nil {
			scheme = "http://"
		}
		c := client(t, Config{Endpoint: scheme + start(t, &server{}, tc.server), TLS: TLSPEM{CA: tc.trusted, Cert: cert, Key: key, AnyName: tc.anyName}})
		if c.Certificates() != (Certificates{}) {
			t.Errorf("%s: some were seen before the first call", name)
		}
		if _, err := c.Status(t.Context()); (err == nil) != (tc.issuer || tc.server == nil) {
			t.Errorf("%s: %v", name, err)
		}
		seen := c.Certificates()
		if (seen.Server != nil) != tc.sees || (seen.Client != nil) != tc.ours || (seen.CA != nil) != tc.issuer {
			t.Errorf("%s: server %t, client %t, CA %t", name, seen.Server != nil, seen.Client != nil, seen.CA != nil)
		}
		if seen.CA != nil && !seen.CA.Equal(ca.cert) || seen.Client != nil && !seen.Client.Equal(parsed(t, cert, key)) {
			t.Errorf("%s: not the right ones: %+v", name, seen)
		}
	}
}

func parsed(t *testing.T, cert, key []byte) *x509.Certificate {
	t.Helper()
	pair, err := tls.X509KeyPair(cert, key)
	if err != nil {
		t.Fatal(err)
	}
	return pair.Leaf
}
