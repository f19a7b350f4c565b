// Package manual writes the steps by which a person repairs an etcd that no task can change, in the way of its distribution. It does no I/O.
// What is unknown stands in capitals.
package manual

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Do makes a step of a procedure.
func Do(text string, commands ...advice.Command) advice.Step {
	return advice.Do(text, commands...).Numbered()[0]
}

// shell is a step whose commands are whole lines for a shell.
func shell(text string, lines ...string) advice.Step {
	var commands []advice.Command
	for _, line := range lines {
		commands = append(commands, advice.Program(line))
	}
	return Do(text, commands...)
}

// or is a value for a command, or its placeholder.
func or(value, placeholder string) string { return advice.Quote(cmp.Or(value, placeholder)) }

// Member is a member on its machine. Empty fields are unknown.
type Member struct {
	model.Host
	Node, Pod, ID, Address string
	// Serves says that it can be asked to change the cluster, and Removed that it is not in the member list.
	Serves, Removed bool
}

func (m Member) place() string {
	switch {
	case m.Node != "":
		return "node " + m.Node
	case m.Name != "":
		return "the machine of " + m.Name
	}
	return "that machine"
}

// on begins a step on the member's machine.
func (m Member) on() string { return "As root on " + m.place() + ", " }

func (m Member) peer() *url.URL {
	first, _, _ := strings.Cut(m.PeerURLs, ",")
	if u, err := url.Parse(first); err == nil {
		return u
	}
	return &url.URL{}
}

func (m Member) address() string { return or(cmp.Or(m.Address, m.peer().Hostname()), "ADDRESS") }

func (m Member) endpoint() string {
	first, _, _ := strings.Cut(m.ClientURLs, ",")
	return or(first, distribution.LocalEndpoint)
}

// Cluster is an etcd on machines.
type Cluster struct {
	// Distribution is nil if it is unknown.
	Distribution *distribution.Distribution
	Namespace    string
	Members      []Member
	// Route is for the commands of kubectl and oc inside a line for a shell.
	Route advice.Route
	// Flags and EtcdctlFlags follow --endpoints in our commands and in etcdctl's. They begin with a space.
	Flags, EtcdctlFlags string
	// Endpoints are the URLs at which the members were asked, with commas. Those that they advertise may not lead to them.
	Endpoints string
	// Chosen says that earlier steps have saved SNAPSHOT.
	Chosen bool
}

// repairs are the procedures that each distribution has its own way for.
type repairs interface {
	rejoin(Member) advice.Steps
	remove(Member) advice.Steps
	force(Member) advice.Steps
	restore(Member) advice.Steps
}

// Rejoin gives a member the data of the others, which have a quorum.
func (c Cluster) Rejoin(m Member) advice.Steps {
	return c.untried().Then(c.repairs().rejoin(m)).That(advice.DiscardsData)
}

// Remove takes out the member of a machine that is gone, while the others have a quorum.
func (c Cluster) Remove(m Member) advice.Steps {
	return c.untried().Then(c.repairs().remove(m)).That(advice.DiscardsData)
}

// Force makes a member with sound data the only one.
func (c Cluster) Force(m Member) advice.Steps {
	return c.untried().Then(c.repairs().force(m)).That(advice.StartsCluster)
}

// Restore starts a cluster from the file SNAPSHOT on a member's machine.
func (c Cluster) Restore(m Member) advice.Steps {
	return c.untried().Then(c.repairs().restore(m)).That(advice.StartsCluster)
}

func (c Cluster) repairs() repairs {
	switch c.Distribution {
	case distribution.K3s:
		return rancher{c, "k3s", "k3s", "6443"}
	case distribution.RKE2:
		return rancher{c, "rke2", "rke2-server", "9345"}
	case distribution.K0s:
		return k0s{c}
	case distribution.Talos:
		return talos{c}
	case distribution.OpenShift:
		return openShift{c}
	}
	return plain{c, c.Distribution == distribution.Kubeadm}
}

// helper is a member other than m that serves.
func (c Cluster) helper(m Member) Member {
	for _, o := range c.Members {
		if o.Serves && o != m {
			if o.Node+o.Name == "" {
				o.Name = "a member that serves"
			}
			return o
		}
	}
	return Member{Host: model.Host{Name: "a member that serves", ClientURLs: "URL_OF_ANOTHER_MEMBER"}}
}

func (c Cluster) dataDir(m Member) string {
	if m.DataDir == "" && c.Distribution != nil {
		return c.Distribution.DataDir
	}
	return or(m.DataDir, "DATA_DIR")
}

// plugin is one of our commands, connected to a member.
func (c Cluster) plugin(at Member, words string) advice.Command {
	return advice.Plugin(words).ToMembers(advice.Route{Endpoints: at.endpoint(), Members: c.Flags}).OnNode()
}

// removeMember needs answers from a quorum, so it keeps all endpoints.
func (c Cluster) removeMember(helper Member, name string) advice.Command {
	at := helper.endpoint()
	if strings.Contains(c.Endpoints, ",") {
		at = c.Endpoints
	}
	return advice.Plugin("remove-member", cmp.Or(name, "NAME")).ToMembers(advice.Route{Endpoints: at, Members: c.Flags}).OnNode()
}

// Promote lets a learner vote.
func (c Cluster) Promote(m Member) advice.Steps {
	return advice.Steps{shell("Let it vote. etcd refuses that until it has caught up:", c.etcdctl(c.helper(m))+" member promote "+or(m.ID, "ID"))}
}

// AskOthers finds out what one member's log can't tell. The text continues the step's.
func (c Cluster) AskOthers(text string) advice.Step {
	if c.Distribution == distribution.Talos {
		return shell("Ask the other members, and add their logs to the files"+text+":", "talosctl -n OTHER_ADDRESS etcd status", "talosctl -n OTHER_ADDRESS logs etcd > OTHER.log")
	}
	all := Member{Host: model.Host{ClientURLs: "URLS_OF_ALL_MEMBERS"}}
	return Do("Ask the other members, and have their answers judged with this log"+text+":", c.plugin(all, "doctor -f LOG"))
}

// etcdctl begins a command for one member. Nodes seldom have the program, and etcd's image does.
func (c Cluster) etcdctl(at Member) string {
	command := "etcdctl --endpoints " + at.endpoint()
	switch d := c.Distribution; {
	case at.Pod != "" && d == distribution.OpenShift:
		return c.oc("exec ") + advice.Quote(at.Pod) + " -n openshift-etcd -c etcdctl -- env ETCDCTL_ENDPOINTS=https://localhost:2379 etcdctl"
	case at.Pod != "" && at.CA != "":
		return advice.Kubectl("exec", at.Pod).In(c.Namespace).Via(c.Route).String() + " -- " + command + TLSFlags(at.CA, at.Cert, at.Key)
	case c.EtcdctlFlags == "" && d != nil && d.CA != "":
		return command + TLSFlags(d.CA, d.Clients[0]+".crt", d.Clients[0]+".key")
	}
	return command + c.EtcdctlFlags
}

// oc begins a command of OpenShift's client, which takes the flags of kubectl.
func (c Cluster) oc(words string) string { return "oc" + c.Route.Kubectl + " " + words }

// TLSFlags are the flags for those files that are named.
func TLSFlags(ca, cert, key string) (flags string) {
	for _, f := range [][2]string{{"cacert", ca}, {"cert", cert}, {"key", key}} {
		if f[1] != "" {
			flags += " --" + f[0] + " " + advice.Quote(f[1])
		}
	}
	return flags
}

// unique ends the name of a copy, so that a second attempt does not overwrite the first one's.
const unique = "-$(date +%s)"

func copyOf(dir string) string { return "cp -a " + dir + "/. " + dir + ".copy" + unique }

// withOthers is a step that a single member does not need.
func (c Cluster) withOthers(s advice.Step) advice.Steps {
	if len(c.Members) == 1 {
		return nil
	}
	return advice.Steps{s}
}

var (
	fence   = Do("Make sure that etcd is stopped on all other machines, and does not start there with its old data: there would be two clusters.")
	stayOff = Do("Make sure that the machine is off, and stays off.")
)

// rescue makes SNAPSHOT of a member's files, unless it is chosen already. The database alone would silently lack writes.
func (c Cluster) rescue(dir, wal string) advice.Steps {
	if c.Chosen {
		return nil
	}
	command := advice.Plugin("rescue "+dir+" --to SNAPSHOT").Flag("--wal-dir", wal).OnNode()
	return advice.Steps{Do("Make a new file SNAPSHOT of database and log, because writes can be only in the log. This takes the etcd of your release, in PATH or by --etcd. "+
		"If it refuses, add --base with your newest snapshot, and if that fails too, take that as SNAPSHOT:", command)}
}

// SaveEach saves the data of members that belong to different clusters.
func (c Cluster) SaveEach() advice.Steps {
	steps := advice.Steps{Do("Stop the clients, such as every kube-apiserver: each write adds to the difference.")}
	for i, m := range c.Members {
		file := or(m.Name, fmt.Sprint("member-", i+1)) + ".db"
		save := Do("Save the data on "+m.place()+":", c.plugin(m, "snapshot --to "+file))
		switch {
		case !m.Serves:
			continue
		case c.Distribution == distribution.Talos:
			save = shell(save.Text, talosctl(m, "etcd snapshot "+file))
		case c.Distribution == distribution.OpenShift:
			save = shell(save.Text, openShiftBackup)
		case c.Distribution == distribution.K0s:
			save = shell(save.Text, "k0s backup --save-path .")
		}
		steps = append(steps, save)
	}
	return append(steps, Do("Choose one as SNAPSHOT, and go on with its machine. They can't be merged, and the highest revision need not be the right one."))
}

// CompactedAlready ends the text of a step that compacts.
const CompactedAlready = "The error 'required revision has been compacted' is harmless:"

// Defragment frees space without a task, on the members that serve. spare says that the quorum can do without one of them.
func (c Cluster) Defragment(compact, spare bool) advice.Steps {
	first := c.helper(Member{})
	ctl := c.etcdctl
	var steps advice.Steps
	defrag := " defrag --command-timeout 10m"
	if c.Distribution == distribution.Talos {
		ctl, defrag = func(m Member) string { return talosctl(m, "etcd") }, " defrag"
	} else if compact {
		revision := "$(" + ctl(first) + ` endpoint status -w fields | awk '/"Revision"/ {print $3}')`
		steps = advice.Steps{shell("On "+first.place()+", drop the old versions of keys. "+CompactedAlready, ctl(first)+" compact --physical --command-timeout 10m "+revision)}
	}
	pause := "It answers nothing meanwhile:"
	if !spare {
		pause = "The quorum needs it, so the whole cluster pauses meanwhile, for reads too:"
	}
	for _, m := range c.Members {
		if m.Serves && compact {
			steps = append(steps, shell("Defragment on "+m.place()+", if its disk has room for a copy of the database. "+pause, ctl(m)+defrag))
		}
	}
	return append(steps, shell("Disarm the alarm:", ctl(first)+" alarm disarm"))
}

// ReadLog is the command that prints a member's log on its machine. Empty: unknown.
func (c Cluster) ReadLog(m Member) string {
	switch c.Distribution {
	case nil:
		return ""
	case distribution.K3s:
		return "journalctl -u k3s -n 2000"
	case distribution.K0s:
		return "journalctl -u k0scontroller -n 2000"
	case distribution.Talos:
		return talosctl(m, "logs etcd")
	}
	return `cat "$(ls -t /var/log/pods/*_etcd-*/etcd/*.log | head -1)"`
}
