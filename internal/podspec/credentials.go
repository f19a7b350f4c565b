package podspec

import (
	"cmp"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Credentials locates the TLS files that a client of a pod's etcd needs. Entries that were not found have the zero value.
type Credentials struct {
	// CA has signed the server's certificate.
	CA Entry
	// Cert and Key are in one Secret. They also have the zero value if etcd requires no client certificate.
	Cert, Key Entry
}

// FindCredentials follows the flags of etcd and of its clients in the pod to the mounted Secrets and ConfigMaps.
//
// The first choice is the certificate of a client in the pod, such as a probe. The second choice is the peer certificate, if the same CA is
// trusted for peers and clients, because a member presents that certificate as a client. The last choice is the server certificate, which
// etcd's own HTTP gateway presents as a client.
func FindCredentials(p Pod, etcd Flags) Credentials {
	var found Credentials
	trusted, server, peer := p.caAt(etcd["trusted-ca-file"]), p.pairAt(etcd["cert-file"], etcd["key-file"]), p.pairAt(etcd["peer-cert-file"], etcd["peer-key-file"])
	pairs := [][2]Entry{p.pairAt(etcd["client-cert-file"], etcd["client-key-file"])}
	for _, c := range slices.Concat(p.Set.Spec.Template.Spec.Containers, p.Set.Spec.Template.Spec.InitContainers) {
		in := p
		in.Container = &c
		for _, f := range in.clientFlags() {
			found.CA = cmp.Or(found.CA, in.caAt(f["cacert"]))
			if pair := in.pairAt(f["cert"], f["key"]); pair != server && pair != peer {
				pairs = append(pairs, pair)
			}
		}
	}
	// cert-manager and most charts put the CA beside the certificate.
	found.CA = cmp.Or(found.CA, trusted, p.caAt(path.Join(path.Dir(etcd["cert-file"]), "ca.crt")))
	if etcd["trusted-ca-file"] == "" {
		return found // etcd cannot verify client certificates.
	}
	if trusted == p.caAt(etcd["peer-trusted-ca-file"]) {
		pairs = append(pairs, peer)
	}
	pair := cmp.Or(append(pairs, server)...)
	found.Cert, found.Key = pair[0], pair[1]
	return found
}

// caAt returns the entry of a CA file. If a volume has several sources that are mounted whole, a ConfigMap is preferred, because a
// ConfigMap can only be there for public data.
func (p Pod) caAt(file string) Entry {
	return cmp.Or(p.only(file, func(e Entry) bool { return e.ConfigMap != "" }), p.SecretAt(file))
}

// pairAt returns a certificate and its key, if one Secret has both.
func (p Pod) pairAt(cert, key string) [2]Entry {
	if pair := [2]Entry{p.SecretAt(cert), p.SecretAt(key)}; pair[0].Secret != "" && pair[0].Secret == pair[1].Secret {
		return pair
	}
	return [2]Entry{}
}

// clientFile matches a flag or variable that passes a file to etcdctl, curl or a health check. The flags of etcd and of other servers do
// not match.
var clientFile = regexp.MustCompile(`(?:--(?:etcd-)?(cacert|cert|key)|--client-(cacert|cert|key)-file|\bETCDCTL_(CACERT|CERT|KEY))[= ]["']?([^\s"';]+)`)

// clientFlags returns the values of cacert, cert and key for the container's command and for each probe. The container's variables provide
// the defaults.
func (p Pod) clientFlags() []Flags {
	c := p.Container
	env, _ := p.variables()
	commands := [][]string{slices.Concat(c.Command, c.Args)}
	for _, probe := range []*corev1.Probe{c.ReadinessProbe, c.LivenessProbe, c.StartupProbe} {
		if probe != nil && probe.Exec != nil {
			commands = append(commands, probe.Exec.Command)
		}
	}
	var all []Flags
	for _, words := range commands {
		f := Flags{"cacert": env["ETCDCTL_CACERT"], "cert": env["ETCDCTL_CERT"], "key": env["ETCDCTL_KEY"]}
		for _, m := range clientFile.FindAllStringSubmatch(strings.Join(env.expandAll(words), " "), -1) {
			f[strings.ToLower(m[1]+m[2]+m[3])] = os.Expand(m[4], func(name string) string { return cmp.Or(env[name], unknown) })
		}
		all = append(all, f)
	}
	return all
}
