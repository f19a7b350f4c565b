package source

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/access"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// requestOf returns the path of a probe's HTTP request without slashes around it, and the query. Both are empty for other probes, and for nil.
func requestOf(p *corev1.Probe) (at, query string) {
	if p != nil && p.HTTPGet != nil {
		at, query, _ = strings.Cut(p.HTTPGet.Path, "?")
	}
	return strings.Trim(at, "/"), query
}

// probePort returns the port at which a probe requests one of etcd's health endpoints without TLS, or 0 if there is none.
func probePort(c *corev1.Container) int {
	for _, p := range []*corev1.Probe{c.ReadinessProbe, c.LivenessProbe, c.StartupProbe} {
		if at, _ := requestOf(p); !slices.Contains([]string{"health", "livez", "readyz"}, at) || p.HTTPGet.Scheme == corev1.URISchemeHTTPS {
			continue
		}
		if port, _ := strconv.Atoi(access.PortOf(p.HTTPGet, c.Ports)); port != 0 {
			return port
		}
	}
	return 0
}

// needsQuorum reports whether the probe succeeds only if etcd serves a linearizable read, which requires quorum. That applies to etcd's /readyz
// and /health, to 'etcdctl endpoint health', and to the Bitnami script that runs this command. Only /health also succeeds for a learner.
func needsQuorum(p *corev1.Probe) bool {
	at, query := requestOf(p)
	switch at {
	case "readyz":
		return !strings.Contains(query, "exclude=")
	case "health":
		return !strings.Contains(query, "serializable=true")
	}
	return isEtcdctlHealth(p)
}

// isEtcdctlHealth reports whether the probe runs 'etcdctl endpoint health'.
func isEtcdctlHealth(p *corev1.Probe) bool {
	command := access.ProbeText(p, nil)
	return strings.Contains(command, "endpoint health") || strings.Contains(command, "/bitnami/scripts/etcd/healthcheck.sh")
}

// onAlarm returns whether the probe fails while the NOSPACE alarm is raised. etcd's /health fails unless the alarm is excluded. /livez and
// /readyz do not fail. etcdctl fails in version 3.5 and later.
func onAlarm(p *corev1.Probe) model.AlarmProbe {
	at, query := requestOf(p)
	values, _ := url.ParseQuery(query)
	switch {
	case at == "health" && !slices.Contains(values["exclude"], "NOSPACE"):
		return model.FailsOnAlarm
	case isEtcdctlHealth(p):
		return model.MayFailOnAlarm
	default:
		return ""
	}
}
