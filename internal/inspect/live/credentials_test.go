package live

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

// TestLiveTLS: the credentials are the workload's, or those given, and what can't be had is our failure.
func TestLiveTLS(t *testing.T) {
	ca, other := newAuthority(t, "ca"), newAuthority(t, "other")
	pair, err := issue(t, ca, "main-0.main.ns.svc").TLS()
	if err != nil {
		t.Fatal(err)
	}
	address := (&fakeEtcd{id: 0xa0, quota: 1}).serve(t, &tls.Config{Certificates: []tls.Certificate{pair}, ClientCAs: ca.Pool(), ClientAuth: tls.RequireAndVerifyClientCert})
	plain := (&fakeEtcd{id: 0xa0, quota: 1}).serve(t, nil)
	client, foreign := issue(t, ca), issue(t, other)
	secrets := map[string]map[string][]byte{
		"ca":      {"bundle.crt": ca.Cert},
		"client":  {"tls.crt": client.Cert, "tls.key": client.Key},
		"both":    {"ca.crt": ca.Cert, "tls.crt": client.Cert, "tls.key": client.Key},
		"other":   {"ca.crt": other.Cert},
		"foreign": {"tls.crt": foreign.Cert, "tls.key": foreign.Key},
		"half":    {"tls.crt": client.Cert},
		"junk":    {"ca.crt": []byte("junk")},
	}
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		name, ok := strings.CutPrefix(r.URL.Path, "/api/v1/namespaces/ns/secrets/")
		if data := secrets[name]; ok && r.Method == http.MethodGet && data != nil {
			_ = json.NewEncoder(w).Encode(map[string]any{"apiVersion": "v1", "kind": "Secret", "data": data})
			return
		}
		if code := map[string]int{"gone": http.StatusNotFound, "slow": http.StatusGatewayTimeout}[name]; code != 0 {
			w.WriteHeader(code)
			return
		}
		w.WriteHeader(http.StatusForbidden)
		fmt.Fprintf(w, `{"kind":"Status","apiVersion":"v1","status":"Failure","message":"secrets %s is forbidden","reason":"Forbidden","code":403}`, name)
	}))
	t.Cleanup(api.Close)
	given := etcd.TLSPEM{CA: ca.Cert, Cert: client.Cert, Key: client.Key}
	for name, tc := range map[string]struct {
		access            model.Access
		given             etcd.TLSPEM
		plain, inCluster  bool
		err               string
		notAsked, refused bool
	}{
		"of its Secrets":            {access: model.Access{TLS: true, TLSKnown: true, CASecret: "ca", CAKey: "bundle.crt", ClientSecret: "client"}},
		"of one Secret":             {access: model.Access{TLS: true, TLSKnown: true, CASecret: "both", ClientSecret: "both"}},
		"given, and none is read":   {access: model.Access{TLS: true, TLSKnown: true, CASecret: "secret", ClientSecret: "secret"}, given: given},
		"the CA given":              {access: model.Access{TLS: true, TLSKnown: true, CASecret: "secret", ClientSecret: "client"}, given: etcd.TLSPEM{CA: ca.Cert}},
		"the certificate given":     {access: model.Access{TLS: true, TLSKnown: true, CASecret: "ca", CAKey: "bundle.crt", ClientSecret: "secret"}, given: etcd.TLSPEM{Cert: client.Cert, Key: client.Key}},
		"not told, but given":       {given: given},
		"not told, and none":        {plain: true},
		"none, whatever is given":   {access: model.Access{TLSKnown: true}, given: given, plain: true},
		"a CA that is not read":     {access: model.Access{TLS: true, TLSKnown: true, CASecret: "secret", ClientSecret: "client"}, err: "can't read Secret ns/secret; grant permission to read it, or give --cacert on the command line: secrets secret is forbidden", notAsked: true},
		"a certificate that is not": {access: model.Access{TLS: true, TLSKnown: true, CASecret: "both", ClientSecret: "secret"}, err: "grant permission to read it, or give --cert and --key", notAsked: true},
		"the server's key": {
			access: model.Access{TLS: true, TLSKnown: true, CASecret: "server", ClientSecret: "server", ServerSecret: "server", ClientFound: true},
			err:    "etcdmember.github.io/client-tls-secret=SECRET --field-manager=etcdmember'. Otherwise, grant permission", notAsked: true,
		},
		"a Secret that is gone":         {access: model.Access{TLS: true, TLSKnown: true, CASecret: "gone"}, err: "Secret ns/gone; check its name, or give --cacert", notAsked: true},
		"a timeout":                     {access: model.Access{TLS: true, TLSKnown: true, CASecret: "slow"}, err: "Secret ns/slow; try again, or give --cacert", notAsked: true},
		"no CA":                         {access: model.Access{TLS: true, TLSKnown: true}, err: "-n ns --overwrite etcdmember.github.io/client-tls-secret=SECRET", notAsked: true},
		"a Secret without the CA":       {access: model.Access{TLS: true, TLSKnown: true, CASecret: "client"}, err: "there is no ca.crt in Secret ns/client", notAsked: true},
		"a Secret without the key":      {access: model.Access{TLS: true, TLSKnown: true, CASecret: "both", ClientSecret: "half"}, err: "there is no tls.key in Secret ns/half", notAsked: true},
		"a CA that is none":             {access: model.Access{TLS: true, TLSKnown: true, CASecret: "junk"}, err: "no certificate in PEM", notAsked: true},
		"another CA":                    {access: model.Access{TLS: true, TLSKnown: true, CASecret: "other", ClientSecret: "client"}, err: "On the command line, --cacert selects another CA", notAsked: true},
		"another's certificate":         {access: model.Access{TLS: true, TLSKnown: true, CASecret: "both", ClientSecret: "foreign"}, err: "The member does not accept the client certificate", refused: true},
		"no certificate":                {access: model.Access{TLS: true, TLSKnown: true, CASecret: "both"}, err: "The member does not accept the client certificate", refused: true},
		"told, and it has none":         {access: model.Access{TLS: true, TLSKnown: true, CASecret: "both"}, plain: true, err: "The member does not use TLS", notAsked: true},
		"not told, and it has":          {err: "The member may use TLS, although the workload does not say so. On the command line, give --cacert", notAsked: true},
		"in the cluster, names count":   {access: model.Access{TLS: true, TLSKnown: true, CASecret: "both", ClientSecret: "both", Service: "other"}, inCluster: true, err: "not main-0.other.ns.svc: issue the member a server certificate with that name", notAsked: true},
		"in the cluster":                {access: model.Access{TLS: true, TLSKnown: true, CASecret: "both", ClientSecret: "both", Service: "main"}, inCluster: true},
		"in the cluster without a name": {access: model.Access{TLS: true, TLSKnown: true, CASecret: "both", ClientSecret: "both"}, inCluster: true, err: "leave out --in-cluster", notAsked: true},
	} {
		t.Run(name, func(t *testing.T) {
			l, err := New(&rest.Config{Host: api.URL}, Options{Timeout: inTime, TimeoutFlag: "--member-timeout", TLS: tc.given, InCluster: tc.inCluster})
			if err != nil {
				t.Fatal(err)
			}
			at := address
			if tc.plain {
				at = plain
			}
			l.reach = func(context.Context, *model.Cluster, *model.Member) route { return &straight{to: at} }
			c := clusterOf("main-0")
			c.Access = tc.access
			ask(t, l, c)
			live := c.Members[0].Live.Value
			if !strings.Contains(live.Err, tc.err) || (live.Err == "") != (tc.err == "") || live.NotAsked != tc.notAsked || live.Refused != tc.refused || live.Serves != (tc.err == "") {
				t.Errorf("%+v\nwant %q", live, tc.err)
			}
		})
	}
}

func newAuthority(t *testing.T, name string) *pki.Authority {
	t.Helper()
	a, err := pki.NewAuthority(name)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func issue(t *testing.T, a *pki.Authority, names ...string) pki.Pair {
	t.Helper()
	pair, err := a.Issue(pki.Subject{CommonName: "etcd", Names: names, Server: true, Client: true})
	if err != nil {
		t.Fatal(err)
	}
	return pair
}
