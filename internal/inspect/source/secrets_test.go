package source

import (
	"cmp"
	"encoding/json"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestSecretsOfStatefulSet: the Secrets are found alike in files, in a server's protobuf, and by the controller.
func TestSecretsOfStatefulSet(t *testing.T) {
	const file = `env: [{name: ETCD_ROOT_PASSWORD_FILE, value: /etc/secrets/root}], `
	const mounted = file + `volumeMounts: [{name: other, mountPath: /etc}, {name: v, mountPath: /etc/secrets/}]`
	const variable = `env: [{name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: s, key: k}}}]`
	password := func(key string) model.Access { return model.Access{LoginSecret: "s", LoginKey: key} }
	const peers = ", --peer-cert-file=/pki/p.crt, --peer-key-file=/pki/p.key, --peer-trusted-ca-file=/pki/"
	served := func(more string) string {
		return `command: [etcd, "--advertise-client-urls=https://a:2379", --cert-file=/pki/s.crt, --key-file=/pki/s.key, --trusted-ca-file=/pki/ca.pem` + more +
			`], volumeMounts: [{name: v, mountPath: /pki}]`
	}
	found := func(cert, key string) model.Access {
		return model.Access{TLS: true, TLSKnown: true, CASecret: "s", CAKey: "ca.pem", ClientSecret: "s", ClientCertKey: cert, ClientKeyKey: key, ClientFound: true}
	}
	for name, test := range map[string]struct {
		annotations, container, volume string
		want                           model.Access
	}{
		"a variable":               {container: variable, want: password("k")},
		"a variable in plain text": {container: `env: [{name: ETCD_ROOT_PASSWORD, value: horse}]`},
		"a file of a Secret":       {container: mounted, volume: `secret: {secretName: s}`, want: password("root")},
		"a renamed key":            {container: mounted, volume: `secret: {secretName: s, items: [{key: k, path: root}]}`, want: password("k")},
		"a key that is left out":   {container: mounted, volume: `secret: {secretName: s, items: [{key: k, path: else}]}`},
		"a projected Secret":       {container: mounted, volume: `projected: {sources: [{configMap: {name: c}}, {secret: {name: s}}]}`, want: password("root")},
		"one of two Secrets":       {container: mounted, volume: `projected: {sources: [{secret: {name: s}}, {secret: {name: t}}]}`},
		"a port for clients":       {container: `ports: [{name: tcp-client, containerPort: 4001}]`, want: model.Access{Port: 4001}},
		"a declared port": {
			annotations: `etcdmember.github.io/etcd-flags: "--advertise-client-urls=http://main:4001"`, want: model.Access{Port: 4001, TLSKnown: true},
		},
		"a file that is no Secret": {container: mounted, volume: `emptyDir: {}`},
		"a mount of a single file": {
			container: file + `volumeMounts: [{name: v, mountPath: /etc/secrets/root, subPath: k}]`, volume: `secret: {secretName: s}`, want: password("k"),
		},
		"a mount with a similar name": {container: file + `volumeMounts: [{name: v, mountPath: /etc/sec}]`, volume: `secret: {secretName: s}`},
		"the annotation counts first": {
			annotations: `etcdmember.github.io/password-secret: a`, container: variable,
			want: model.Access{LoginSecret: "a", LoginKey: "password", UserKey: "username"},
		},
		"the annotation with a key": {
			annotations: `etcdmember.github.io/password-secret: a/b`, want: model.Access{LoginSecret: "a", LoginKey: "b", UserKey: "username"},
		},
		"the server's certificate":            {container: served(""), volume: `secret: {secretName: s}`, want: found("s.crt", "s.key")},
		"the peers' certificate, with one CA": {container: served(peers + "ca.pem"), volume: `secret: {secretName: s}`, want: found("p.crt", "p.key")},
		"peers with another CA":               {container: served(peers + "peers.pem"), volume: `secret: {secretName: s}`, want: found("s.crt", "s.key")},
		"the certificate of a probe": {
			container: served(peers+"ca.pem") + `, env: [{name: D, value: /pki}], livenessProbe: {exec: {command: [sh, -c, 'etcdctl --cert "$D/c.crt" --key=${D}/c.key get x']}}`,
			volume:    `secret: {secretName: s}`, want: found("c.crt", "c.key"),
		},
		"that of a sidecar, at another path": {
			container: served("") + `}, {name: check, args: [--client-cert-file=/c/c.crt, --client-key-file=/c/c.key], volumeMounts: [{name: v, mountPath: /c}]`,
			volume:    `secret: {secretName: s}`, want: found("c.crt", "c.key"),
		},
		"renamed keys, and the CA in a ConfigMap": {
			container: served(""),
			volume:    `projected: {sources: [{configMap: {name: c}}, {secret: {name: s, items: [{key: a, path: s.crt}, {key: b, path: s.key}]}}]}`,
			want:      model.Access{TLS: true, TLSKnown: true, CAConfigMap: "c", CAKey: "ca.pem", ClientSecret: "s", ClientCertKey: "a", ClientKeyKey: "b", ClientFound: true},
		},
		"no certificate is asked for": {
			container: served(", --trusted-ca-file="), volume: `secret: {secretName: s}`, want: model.Access{TLS: true, TLSKnown: true, CASecret: "s", CAKey: "ca.crt"},
		},
		"certificates of the node": {container: served(""), volume: `hostPath: {path: /etc}`, want: model.Access{TLS: true, TLSKnown: true}},
		"named keys leave the CA": {
			annotations: `etcdmember.github.io/client-tls-secret: "root/a,b"`, container: served(""), volume: `configMap: {name: c}`,
			want: model.Access{TLS: true, TLSKnown: true, CAConfigMap: "c", CAKey: "ca.pem", ClientSecret: "root", ClientCertKey: "a", ClientKeyKey: "b"},
		},
		"a name alone has the CA": {
			annotations: `etcdmember.github.io/client-tls-secret: root`, container: served(""), volume: `secret: {secretName: s}`,
			want: model.Access{TLS: true, TLSKnown: true, CASecret: "root", CAKey: "ca.crt", ClientSecret: "root"},
		},
		"a named ConfigMap": {annotations: `etcdmember.github.io/ca-configmap: c/bundle`, want: model.Access{TLS: true, CAConfigMap: "c", CAKey: "bundle"}},
		"CA and certificate apart": {
			annotations: `etcdmember.github.io/client-tls-secret: client, etcdmember.github.io/ca-secret: ca/bundle.crt`,
			want:        model.Access{TLS: true, CASecret: "ca", CAKey: "bundle.crt", ClientSecret: "client"},
		},
	} {
		raw, err := yaml.YAMLToJSON([]byte(`{metadata: {annotations: {` + test.annotations + `}}, spec: {template: {spec: {containers: [{name: etcd, ` +
			test.container + `}], volumes: [{name: other, secret: {secretName: other}}, {name: v, ` + test.volume + `}]}}}}`))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		var fromFile, fromServer statefulSetObject
		var typed appsv1.StatefulSet
		for _, into := range []any{&fromFile, &typed} {
			if err := json.Unmarshal(raw, into); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
		}
		typedStatefulSet(&typed, &fromServer)
		if test.want.TLSKnown && strings.Contains(test.volume, "secret: ") {
			test.want.ServerSecret = "s"
		}
		if test.want.Port = cmp.Or(test.want.Port, access.DefaultClientPort); fromFile.access() != test.want || fromServer.access() != test.want {
			t.Errorf("%s: from a file %+v, from a server %+v, want %+v", name, fromFile.access(), fromServer.access(), test.want)
		}
		if got := access.OfStatefulSet(&typed); got != test.want {
			t.Errorf("%s: the controller finds %+v, want %+v", name, got, test.want)
		}
	}
}
