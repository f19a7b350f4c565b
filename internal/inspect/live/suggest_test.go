package live

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

const hidingSet = `
spec:
  template:
    spec:
      containers:
      - name: etcd
        command: [etcd]
        envFrom: [{configMapRef: {name: settings}}]
        volumeMounts: [{name: trust, mountPath: /trust}, {name: tls, mountPath: /tls}, {name: settings, mountPath: /etc/etcd}]
      volumes:
      - {name: trust, configMap: {name: trust}}
      - {name: settings, configMap: {name: settings}}
      - {name: tls, secret: {secretName: server}}
`

// TestSuggestHidden: where a ConfigMap has etcd's settings, one command names both the CA and a certificate that works.
func TestSuggestHidden(t *testing.T) {
	ca := newAuthority(t, "ca")
	onlyServer, err := ca.Issue(pki.Subject{CommonName: "etcd", Server: true})
	set := &appsv1.StatefulSet{}
	if err != nil || yaml.Unmarshal([]byte(hidingSet), set) != nil {
		t.Fatal(err)
	}
	secret := func(name string, pair pki.Pair) corev1.Secret {
		return corev1.Secret{Name: name, Data: map[string][]byte{"tls.crt": pair.Cert, "tls.key": pair.Key}}
	}
	variables := map[string]string{
		"ETCD_ADVERTISE_CLIENT_URLS": "https://main:2379", "ETCD_TRUSTED_CA_FILE": "/trust/bundle.pem", "ETCD_CERT_FILE": "/tls/tls.crt", "ETCD_KEY_FILE": "/tls/tls.key",
	}
	file := map[string]string{"ETCD_CONFIG_FILE": "/etc/etcd/config", "config": "advertise-client-urls: https://main:2379\n" +
		"client-transport-security: {trusted-ca-file: /trust/bundle.pem, cert-file: /tls/tls.crt, key-file: /tls/tls.key}"}
	const withCA = "/tls.crt,tls.key etcdmember.github.io/ca-configmap=trust/bundle.pem"
	annotated := model.Access{CASecret: "app", CAKey: "ca.crt", ClientSecret: "app"}
	for name, tc := range map[string]struct {
		settings map[string]string
		server   pki.Pair
		access   model.Access
		want     string
	}{
		"variables":                  {variables, issue(t, ca), model.Access{}, "=server" + withCA},
		"a file":                     {file, issue(t, ca), model.Access{}, "=server" + withCA},
		"the pod's is only a server": {variables, onlyServer, model.Access{}, "=app" + withCA},
		"only the client is named":   {variables, onlyServer, annotated, "=app" + withCA},
		"the CA is not found":        {nil, onlyServer, annotated, "=app/tls.crt,tls.key etcdmember.github.io/ca-secret=SECRET/CA-KEY"},
	} {
		t.Run(name, func(t *testing.T) {
			secrets := []corev1.Secret{secret("app", issue(t, ca)), secret("server", tc.server)}
			objects := map[string]any{
				"main": set, "settings": corev1.ConfigMap{Data: tc.settings}, "trust": corev1.ConfigMap{Data: map[string]string{"bundle.pem": string(ca.Cert)}},
				"secrets": corev1.SecretList{Items: secrets}, "app": secrets[0],
			}
			api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				w.Header().Set("Content-Type", "application/json")
				_ = json.NewEncoder(w).Encode(objects[path.Base(r.URL.Path)])
			}))
			defer api.Close()
			l, err := New(&rest.Config{Host: api.URL}, Options{Timeout: inTime, Suggest: true})
			if err != nil {
				t.Fatal(err)
			}
			c := clusterOf("main-0")
			c.Access = tc.access
			if got := l.suggest(t.Context(), c, nil, false); !strings.HasSuffix(got, tc.want+" --field-manager=etcdmember") {
				t.Errorf("got %q, want it to end with %q", got, tc.want)
			}
		})
	}
}
