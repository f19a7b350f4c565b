package cli

import (
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
)

// connection describes how the members were asked, so that commands in advice can do the same.
func (o *readOptions) connection() health.Connection {
	c := health.Connection{CA: o.live.CACert, Cert: o.live.Cert, Key: o.live.Key, User: o.live.user.name}
	if len(o.live.urls) > 0 {
		c.Endpoints = advice.Quote(strings.Join(o.live.urls, ","))
	}
	for _, name := range liveFlags {
		if o.flags != nil && o.flags.Changed(name) && (name != "member-timeout" || c.Endpoints != "") {
			c.Flags += " --" + name + " " + advice.Quote(o.flags.Lookup(name).Value.String())
		}
	}
	return c
}
