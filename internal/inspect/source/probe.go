package source

import (
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// probe is a probe of a container.
type probe struct {
	HTTPGet lax[struct {
		Path   lax[string]          `json:"path"`
		Port   lax[json.RawMessage] `json:"port"`
		Scheme lax[string]          `json:"scheme"`
	}] `json:"httpGet"`
	Exec lax[struct {
		Command lax[[]string] `json:"command"`
	}] `json:"exec"`
	Delay    lax[number] `json:"initialDelaySeconds"`
	Period   lax[number] `json:"periodSeconds"`
	Failures lax[number] `json:"failureThreshold"`
}

// text returns the probe's command, or the path and port of the HTTP request. Named ports are resolved. The result is empty for other types
// of probe.
func (p probe) text(ports []lax[containerPort]) string {
	if len(p.Exec.Value.Command.Value) > 0 {
		return strings.Join(p.Exec.Value.Command.Value, " ")
	}
	port := p.port(ports)
	if port == "" {
		return ""
	}
	return p.HTTPGet.Value.Path.Value + ":" + port
}

// port returns the port of the HTTP request, or an empty string for other types of probe. Named ports are resolved.
func (p probe) port(ports []lax[containerPort]) string {
	port := strings.Trim(string(p.HTTPGet.Value.Port.Value), `"`)
	for _, named := range ports {
		if port != "" && named.Value.Name.Value == port {
			port = strconv.Itoa(int(named.Value.ContainerPort.Value))
		}
	}
	return port
}

// probePort returns the port at which a probe requests one of etcd's health endpoints without TLS, or 0 if there is none.
func (c container) probePort() int {
	for _, p := range []probe{c.Readiness.Value, c.Liveness.Value, c.Startup.Value} {
		at, _, _ := strings.Cut(p.HTTPGet.Value.Path.Value, "?")
		isEtcds := slices.Contains([]string{"health", "livez", "readyz"}, strings.Trim(at, "/"))
		if port, err := strconv.Atoi(p.port(c.Ports.Value)); err == nil && isEtcds && p.HTTPGet.Value.Scheme.Value != "HTTPS" {
			return port
		}
	}
	return 0
}

// needsQuorum reports whether the probe succeeds only if etcd serves a linearizable read, which requires quorum. That applies to etcd's /readyz
// and /health, to 'etcdctl endpoint health', and to the Bitnami script that runs this command. Only /health also succeeds for a learner.
func (p probe) needsQuorum() bool {
	at, query, _ := strings.Cut(p.HTTPGet.Value.Path.Value, "?")
	switch strings.Trim(at, "/") {
	case "readyz":
		return !strings.Contains(query, "exclude=")
	case "health":
		return !strings.Contains(query, "serializable=true")
	}
	return p.isEtcdctlHealth()
}

// isEtcdctlHealth reports whether the probe runs 'etcdctl endpoint health'.
func (p probe) isEtcdctlHealth() bool {
	command := strings.Join(p.Exec.Value.Command.Value, " ")
	return strings.Contains(command, "endpoint health") || strings.Contains(command, "/bitnami/scripts/etcd/healthcheck.sh")
}

// onAlarm returns whether the probe fails while the NOSPACE alarm is raised. etcd's /health fails unless the alarm is excluded. /livez and
// /readyz do not fail. etcdctl fails in version 3.5 and later.
func (p probe) onAlarm() model.AlarmProbe {
	at, query, _ := strings.Cut(p.HTTPGet.Value.Path.Value, "?")
	values, _ := url.ParseQuery(query)
	switch {
	case strings.Trim(at, "/") == "health" && !slices.Contains(values["exclude"], "NOSPACE"):
		return model.FailsOnAlarm
	case p.isEtcdctlHealth():
		return model.MayFailOnAlarm
	default:
		return ""
	}
}
