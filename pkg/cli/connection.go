package cli

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
)

// connection describes how the cluster was reached, so that commands in advice can do the same.
func (o *readOptions) connection() health.Connection {
	r := o.route()
	return health.Connection{
		Kubectl: r.Kubectl, Endpoints: r.Endpoints, Flags: r.Members,
		CA: o.live.CACert, Cert: o.live.Cert, Key: o.live.Key, User: o.live.user.name,
	}
}

// routeToMembers is called after the flags are checked, which rules out a password in them.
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
