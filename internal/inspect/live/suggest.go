package live

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A pod does not always mount a client certificate. Other certificates in the namespace represent somebody else's identity, so they are
// only suggested, and never used automatically.

// adviseOnCredentials adds a command to the errors of members that had no usable certificate.
func (l *Querier) adviseOnCredentials(ctx context.Context, c *model.Cluster, members []*query, credentials *credentials) {
	if !l.o.Suggest || len(l.o.TLS.Cert) > 0 {
		return
	}
	isDenied := func(m *query) bool { return m.live.Denied || m.isHashDenied }
	lacks := func(m *query) bool {
		deniedByName := isDenied(m) && c.Access.TLS && c.Access.LoginSecret == ""
		return m.live.NoCredentials || m.mayUseTLS || deniedByName
	}
	if !slices.ContainsFunc(members, lacks) {
		return
	}
	denied := slices.ContainsFunc(members, isDenied)
	command := l.suggest(ctx, c, credentials.ca, denied)
	// A hash needs the role root. If no Secret has root's certificate, the user must still learn how to name one.
	needsRoot := denied && l.wantsHashes(ctx) && !slices.ContainsFunc(members, func(m *query) bool { return m.live.NeedsLogin })
	if command == "" && needsRoot && c.Key.Kind == model.KindStatefulSet && c.Unmanaged == "" {
		command = annotateCommand(c, advice.AnyCertificate)
	}
	for _, m := range members {
		if command != "" && lacks(m) {
			m.live.Cure, m.live.NoCredentials = "name the certificate for clients: "+command, m.live.NoCredentials || m.mayUseTLS
			m.live.Err = strings.TrimSuffix(m.live.Err, l.nameAnyCA(c)) // the command replaces this generic advice
		}
	}
}

// RootCure returns a command to run if the certificate that was found in the pod does not belong to a user with etcd's role root. The
// result is empty if the user has that role, or if the role cannot be checked.
func (l *Querier) RootCure(ctx context.Context, c *model.Cluster) string {
	i := slices.IndexFunc(c.Members, func(m model.Member) bool { return m.Live.Value.Serves })
	if !c.Access.ClientFound || c.Access.LoginSecret != "" || i < 0 {
		return ""
	}
	m, credentials := &query{Member: &c.Members[i]}, l.credentials(ctx, c)
	defer m.close()
	if l.connect(ctx, c, m, credentials) != nil || !etcd.IsPermissionDenied(m.client.CheckRoot(ctx)) {
		return ""
	}
	if command := l.suggest(ctx, c, credentials.ca, true); command != "" {
		return command
	}
	return annotateCommand(c, advice.AnyCertificate)
}

// WithoutGivenTLS returns a Querier that uses only the clusters' own certificates, as the controller does. The result is nil if the options
// of l contain no certificates.
func (l *Querier) WithoutGivenTLS() *Querier {
	if len(l.o.TLS.CA)+len(l.o.TLS.Cert) == 0 {
		return nil
	}
	bare := &Querier{o: l.o, client: l.client, slots: l.slots, reach: l.reach}
	bare.o.TLS, bare.o.Hash = etcd.TLSPEM{}, false
	return bare
}

// annotateCommand returns the command that sets the client certificate annotation and any other given annotations.
func annotateCommand(c *model.Cluster, value string, others ...string) string {
	return annotate(c, append([]string{v1alpha1.AnnotationClientTLSSecret + "=" + value}, others...)...)
}

func annotate(c *model.Cluster, annotations ...string) string {
	return advice.AnnotateSet(c.Key, annotations...).String()
}

// suggest returns a command that selects a better certificate from the namespace's Secrets, and also a CA if the cluster specifies none.
// The result is empty if there is nothing to suggest.
func (l *Querier) suggest(ctx context.Context, c *model.Cluster, ca []byte, onlyRoot bool) string {
	if c.Key.Kind != model.KindStatefulSet || c.Unmanaged != "" {
		return ""
	}
	ctx, cancel := l.withRouteTimeout(ctx)
	defer cancel()
	var found hidden
	lacksCA := l.lacksCA(ctx, c)
	if lacksCA {
		if found = l.findHidden(ctx, c); found.open {
			return annotate(c, found.caAnnotation)
		} else if found.ca != nil {
			ca = found.ca
		}
	}
	cert, key := c.Access.ClientKeys()
	wanted := search{ca: ca, mounted: found.client, onlyRoot: onlyRoot}
	if !lacksCA && len(ca) > 0 {
		wanted.tried = c.Access.ClientSecret + "/" + cert + "," + key
	}
	best, hasCA := l.bestPair(ctx, c, wanted)
	switch {
	case found.ca != nil:
		return annotateCommand(c, cmp.Or(best, advice.AnyCertificate), found.caAnnotation)
	case best == "":
		return ""
	case lacksCA && !hasCA:
		return annotateCommand(c, best, v1alpha1.AnnotationCASecret+"=SECRET/CA-KEY")
	}
	return annotateCommand(c, best)
}

// search holds the criteria for finding a client certificate. Certificates are identified as in the annotation, by NAME/CERT,KEY.
type search struct {
	// ca must have signed the certificate. If ca is empty, only the Secret that the cluster names is searched.
	ca []byte
	// mounted is the certificate that the pod mounts, and tried is a certificate that has already failed. Both may be empty.
	mounted, tried string
	onlyRoot       bool
}

// bestPair returns the best certificate, and whether its Secret has a ca.crt.
func (l *Querier) bestPair(ctx context.Context, c *model.Cluster, s search) (best string, hasCA bool) {
	selector := "type!=helm.sh/release.v1" // Helm's Secrets are large
	var roots *x509.CertPool
	if len(s.ca) == 0 {
		selector = "metadata.name=" + c.Access.ClientSecret
	} else {
		roots = x509.NewCertPool()
		roots.AppendCertsFromPEM(s.ca)
	}
	raw, err := l.client.Get().AbsPath(coreAPI).Namespace(c.Key.Namespace).Resource("secrets").Param("fieldSelector", selector).DoRaw(ctx)
	var list corev1.SecretList
	if err != nil || json.Unmarshal(raw, &list) != nil {
		return s.mounted, false
	}
	rank := 0
	for _, secret := range list.Items {
		for keys, leaf := range clientPairs(secret.Data, roots) {
			value, r := secret.Name+"/"+keys, rankOf(leaf)
			switch {
			case value == s.tried, s.onlyRoot && r < rankRoot:
				continue
			case value == s.mounted:
				r = rankMounted
			}
			if r > rank || (r == rank && value < best) {
				best, rank, hasCA = value, r, len(secret.Data["ca.crt"]) > 0
			}
		}
	}
	return best, hasCA
}

const rankRoot, rankMounted = 3, 4

// rankOf prefers etcd's user root, and then a certificate that is only for clients.
func rankOf(leaf *x509.Certificate) int {
	switch {
	case leaf.Subject.CommonName == "root":
		return rankRoot
	case !slices.Contains(leaf.ExtKeyUsage, x509.ExtKeyUsageServerAuth):
		return 2
	}
	return 1
}

// clientPairs returns the valid client certificates whose private keys are in the same Secret, indexed by "CERT,KEY". If roots is nil, any
// signer is accepted.
func clientPairs(data map[string][]byte, roots *x509.CertPool) map[string]*x509.Certificate {
	pairs, names := map[string]*x509.Certificate{}, slices.Sorted(maps.Keys(data))
	for _, key := range names {
		if !strings.Contains(string(data[key]), "PRIVATE KEY-----") {
			continue
		}
		for _, cert := range names {
			if pair, err := tls.X509KeyPair(data[cert], data[key]); err == nil && !pair.Leaf.IsCA && isValidForClients(pair.Leaf, data[cert], roots) {
				pairs[cert+","+key] = pair.Leaf
			}
		}
	}
	return pairs
}

func isValidForClients(leaf *x509.Certificate, chain []byte, roots *x509.CertPool) bool {
	options := x509.VerifyOptions{Roots: roots, Intermediates: x509.NewCertPool(), KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}}
	options.Intermediates.AppendCertsFromPEM(chain)
	if roots == nil {
		options.Roots = options.Intermediates // this pool includes the leaf
	}
	_, err := leaf.Verify(options)
	return err == nil
}
