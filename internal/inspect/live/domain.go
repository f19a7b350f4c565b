package live

import (
	"cmp"
	"context"
	"errors"
	"net"
	"os"
	"strings"
	"sync"

	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
)

// ownDomain returns the DNS domain of the Kubernetes cluster that this process runs in, or an empty string if the domain is unknown.
var ownDomain = sync.OnceValue(func() string {
	text, _ := os.ReadFile("/etc/resolv.conf") // Windows has no such file
	return clusterDomain(string(text))
})

// clusterDomain finds the domain in the search list that the kubelet writes: NAMESPACE.svc.DOMAIN svc.DOMAIN DOMAIN.
func clusterDomain(resolvConf string) string {
	domain := ""
	for line := range strings.Lines(resolvConf) {
		if f := strings.Fields(line); len(f) > 0 && f[0] == "search" {
			domain = "" // the last list counts
			if len(f) > 3 && f[2] == "svc."+f[3] && strings.HasSuffix(f[1], "."+f[2]) {
				domain = strings.TrimSuffix(f[3], ".")
			}
		}
	}
	return domain
}

// podNames returns the DNS names of a StatefulSet's pod. A certificate may contain any of these names. The first name resolves in every
// namespace.
func podNames(pod, service, namespace string) []string {
	short := pod + "." + service
	name := short + "." + namespace + ".svc"
	return []string{name, name + "." + cmp.Or(ownDomain(), "cluster.local"), short + "." + namespace, short}
}

// dialInDomain first tries the fully qualified form of POD.SERVICE.NAMESPACE.svc. The resolver's search list finds that name only with the
// third pair of queries. The controller connects to every member every few seconds, so relying on the search list would triple the DNS
// load.
func dialInDomain(ctx context.Context, dial etcd.Dialer, domain, address string) (net.Conn, error) {
	if host, port, err := net.SplitHostPort(address); err == nil && domain != "" && strings.HasSuffix(host, ".svc") {
		if conn, err := dial(ctx, net.JoinHostPort(host+"."+domain+".", port)); !isUnknownName(err) {
			return conn, err
		}
	}
	return dial(ctx, address)
}

func isUnknownName(err error) bool {
	var unresolved *net.DNSError
	return errors.As(err, &unresolved) && !unresolved.IsTimeout
}

func dialTCP(ctx context.Context, address string) (net.Conn, error) {
	return new(net.Dialer).DialContext(ctx, "tcp", address)
}
