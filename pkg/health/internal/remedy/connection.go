package remedy

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These functions build commands that connect to etcd, through the API server or directly at the members' URLs. Advice must choose the
// route that works. For example, the API server is down when its own etcd has lost quorum.

// RunOnMembers continues a sentence with a command that connects to the members, in the way that works for this cluster.
func (adv *Advisor) RunOnMembers(verb, flags string) advice.Steps {
	where, command := adv.BuildMemberCommand(verb, flags)
	return advice.Do(where, command)
}

// BuildMemberCommand returns a command that connects to the members, and a phrase that says where to run the command.
func (adv *Advisor) BuildMemberCommand(verb, flags string) (where string, command advice.Command) {
	r := adv.Route
	others, live := strings.CutPrefix(flags, "--live")
	// Pods are reached by port forwarding. For static pods, that is advised only if it has just worked, because the API server depends on
	// them.
	if forwarded := r.Endpoints == "" && adv.IsAnyServing && adv.Cluster.Unmanaged == model.StaticPods; forwarded || !adv.IsOnHosts() {
		if command = adv.PluginOnCluster(verb, flags).With(r.Members); live {
			command = command.That(advice.AsksMembers)
		}
		return "", command
	}
	// A command with --endpoints always queries the members, so --live is left out.
	command = advice.Plugin(verb)
	if r.Endpoints == "" {
		where, command = ", as root on a node whose member runs", command.OnNode()
		r = advice.Route{Endpoints: cmp.Or(adv.joinEndpoints(), distribution.LocalEndpoint)}
		if d := adv.Distribution(); d == nil || d.CA == "" {
			where = ", with a member's URL and certificates (--cacert, --cert, --key)"
		}
	}
	return where, command.ToMembers(r).With(others)
}

// joinEndpoints returns the client URLs that the user or the files name, quoted for a shell. It returns an empty string if there are none,
// or if the usual URL on a node works.
func (adv *Advisor) joinEndpoints() string {
	var urls []string
	for _, m := range adv.Cluster.Members {
		at := m.PodState.Value.Host.ClientURLs
		if adv.Cluster.Unmanaged == model.ByEndpoints {
			at = cmp.Or(m.Live.Value.Endpoint, at)
		}
		if at, _, _ = strings.Cut(at, ","); at != "" && !slices.Contains(urls, at) {
			urls = append(urls, at)
		}
	}
	needed := func(at string) bool {
		return adv.Cluster.Unmanaged == model.ByEndpoints || !strings.HasPrefix(at, "https://") || !strings.HasSuffix(at, ":2379")
	}
	if adv.Connection.Endpoints != "" || !slices.ContainsFunc(urls, needed) {
		return adv.Connection.Endpoints
	}
	return advice.Quote(strings.Join(urls, ","))
}

// CompareMembers returns the advice to show the members side by side.
func (adv *Advisor) CompareMembers() advice.Steps {
	return advice.Lead("compare the members", adv.RunOnMembers("status", "--live -o wide"))
}

// SaveSnapshot returns the command that saves a member's data. The command needs no quorum.
func (adv *Advisor) SaveSnapshot(m model.Member) advice.Command {
	name := m.Name
	// Without the API server, the command knows the member only by its name in etcd, which can differ from the pod's name.
	if adv.IsOnHosts() && !adv.IsAnyServing {
		name = cmp.Or(adv.DescribeHost(m).Name, name)
	}
	_, command := adv.BuildMemberCommand("snapshot", "--member "+advice.Quote(name)+" --to "+adv.Cluster.Key.Name+".db")
	return command
}

// SaveAnySnapshot returns the command that saves the data of a ready member. It returns zero if no member is ready.
func (adv *Advisor) SaveAnySnapshot() advice.Command {
	i := slices.IndexFunc(adv.Cluster.Members, func(m model.Member) bool { return m.PodState.Value.Etcd.Ready })
	if i < 0 {
		return advice.Command{}
	}
	return adv.SaveSnapshot(adv.Cluster.Members[i])
}

// AddHash begins a sentence that advises --hash. That flag needs a connection, so it cannot be added to a command that reads files.
func (adv *Advisor) AddHash() string {
	if adv.Offline {
		return "run doctor --hash on the running cluster"
	}
	return "add --hash"
}
