package reading

import (
	"context"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/live"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// connection describes how the cluster was reached, so that suggested commands can use the same flags.
func (o *Reader) connection() facts.Connection {
	r := o.Route()
	return facts.Connection{
		Kubectl: r.Kubectl, Endpoints: r.Endpoints, Flags: r.Members,
		CA: o.Live.CACert, Cert: o.Live.Cert, Key: o.Live.Key, User: o.Live.user.name,
	}
}

// routeToMembers returns the flags that were used to reach the members. Call this only after the flags are validated, which ensures that
// they contain no password.
func (o *Reader) routeToMembers() (r advice.Route) {
	if len(o.Live.URLs) > 0 {
		r.Endpoints = advice.Quote(strings.Join(o.Live.URLs, ","))
	}
	for _, name := range liveFlags {
		if o.Flags.Changed(name) && (name != "member-timeout" || r.Endpoints != "") {
			r.Members += " --" + name + " " + advice.Quote(o.Flags.Lookup(name).Value.String())
		}
	}
	return r
}

// MemberClient returns a client for a member that was already queried.
func (o *Reader) MemberClient(ctx context.Context, c *model.Cluster, m *model.Member) (*live.MemberClient, error) {
	if o.Live.Direct != nil {
		return o.Live.Direct.Client(m)
	}
	return o.Live.Querier.Client(ctx, c, m)
}
