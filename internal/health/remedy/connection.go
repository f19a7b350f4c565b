package remedy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions build commands that connect to etcd, through the API server or directly at the members' URLs. Advice must choose the
// route that works. For example, the API server is down when its own etcd has lost quorum.

// Connection builds the commands that connect to the members.
type Connection struct {
	*facts.Facts
	commands *Commands
	hosts    *Hosts
}

// RunOnMembers continues a sentence with a command that connects to the members, in the way that works for this cluster.
func (cn *Connection) RunOnMembers(verb, flags string) advice.Steps {
	where, command := cn.BuildMemberCommand(verb, flags)
	return advice.Do(where, command)
}

// BuildMemberCommand returns a command that connects to the members, and a phrase that says where to run the command.
func (cn *Connection) BuildMemberCommand(verb, flags string) (where string, command advice.Command) {
	r := cn.Route
	others, live := strings.CutPrefix(flags, "--live")
	// Pods are reached by port forwarding. For static pods, that is advised only if it has just worked, because the API server depends on
	// them.
	if forwarded := r.Endpoints == "" && cn.HasMember(hasClientAccess) && cn.Cluster.Unmanaged == model.StaticPods; forwarded || !cn.IsOnHosts() {
		if live && cn.isQueriedByDefault() {
			flags = strings.TrimSpace(others)
		}
		if command = cn.commands.PluginOnCluster(verb, flags).With(r.Members); live {
			command = command.That(advice.AsksMembers)
		}
		return "", command
	}
	// A command with --endpoints always queries the members, so --live is left out.
	command = advice.Plugin(verb)
	if r.Endpoints == "" {
		where, command = ", as root on a node whose member runs", command.OnNode()
		r = advice.Route{Endpoints: cmp.Or(cn.hosts.joinEndpoints(), distribution.LocalEndpoint)}
		if d := cn.Distribution(); d == nil || d.CA == "" {
			where = ", with a member's URL and certificates (--cacert, --cert, --key)"
		}
	}
	return where, command.ToMembers(r).With(others)
}

// hasClientAccess reports whether a member serves, and has accepted this user as a client.
func hasClientAccess(m model.Member) bool { return m.Live.Value.Serves && !m.Live.Value.OverHTTP }

// isQueriedByDefault reports whether a report without --live queries the members in the same way.
func (cn *Connection) isQueriedByDefault() bool {
	return cn.Cluster.Access.LoginSecret == "" && !cn.HasMember(func(m model.Member) bool {
		return m.HasEtcdMember || m.Address != "" || m.Live.Value.NeedsLogin
	})
}

// CompareMembers returns the advice to show the members side by side.
func (cn *Connection) CompareMembers() advice.Steps {
	return advice.Lead("compare the members", cn.RunOnMembers("status", "--live -o wide"))
}

// SaveSnapshot returns the command that saves a member's data. The command needs no quorum.
func (cn *Connection) SaveSnapshot(m model.Member) advice.Command {
	name := m.Name
	// Without the API server, the command knows the member only by its name in etcd, which can differ from the pod's name.
	if cn.IsOnHosts() && !cn.IsAnyServing {
		name = cmp.Or(cn.hosts.DescribeHost(m).Name, name)
	}
	_, command := cn.BuildMemberCommand("snapshot", "--member "+advice.Quote(name)+" --to "+cn.Cluster.Key.Name+".db")
	return command
}

// SaveAnySnapshot returns the command that saves the data of a ready member. It returns zero if no member is ready.
func (cn *Connection) SaveAnySnapshot() advice.Command {
	i := slices.IndexFunc(cn.Cluster.Members, func(m model.Member) bool { return m.PodState.Value.Etcd.Ready })
	if i < 0 {
		return advice.Command{}
	}
	return cn.SaveSnapshot(cn.Cluster.Members[i])
}

// AddHash begins a sentence that advises --hash. That flag needs a connection, so it cannot be added to a command that reads files.
func (cn *Connection) AddHash() string {
	if cn.Offline {
		return "run doctor --hash on the running cluster"
	}
	return "add --hash"
}
