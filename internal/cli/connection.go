package cli

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
)

// connection describes how the cluster was reached, so that suggested commands can use the same flags.
func (o *readOptions) connection() facts.Connection {
	r := o.route()
	return facts.Connection{
		Kubectl: r.Kubectl, Endpoints: r.Endpoints, Flags: r.Members,
		CA: o.live.CACert, Cert: o.live.Cert, Key: o.live.Key, User: o.live.user.name,
	}
}

// routeToMembers returns the flags that were used to reach the members. Call this only after the flags are validated, which ensures that
// they contain no password.
func (o *readOptions) routeToMembers() (r advice.Route) {
	if len(o.live.urls) > 0 {
		r.Endpoints = advice.Quote(strings.Join(o.live.urls, ","))
	}
	for _, name := range liveFlags {
		if o.flags.Changed(name) && (name != "member-timeout" || r.Endpoints != "") {
			r.Members += " --" + name + " " + advice.Quote(o.flags.Lookup(name).Value.String())
		}
	}
	return r
}
