// Package manual writes the steps by which a person repairs an etcd that no task can change, in the way of its distribution. It does no I/O.
// What is unknown stands in capitals.
package manual

import (
	"cmp"
	"fmt"
	"net/url"
	"regexp"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Step says what to do and where. Its commands are for a shell.
type Step struct {
	Text     string
	Commands []string
}

// Do makes a step.
func Do(text string, commands ...string) Step { return Step{text, commands} }

// Steps are taken in their order.
type Steps []Step

// String continues a line of advice with the numbered steps. Commands are indented, each on a line of its own.
func (s Steps) String() string {
	var b strings.Builder
	oneLine := strings.NewReplacer("\n", " ", "\r", " ").Replace
	for i, step := range s {
		fmt.Fprintf(&b, "\n%d. %s", i+1, oneLine(step.Text))
		for _, c := range step.Commands {
			b.WriteString("\n   " + oneLine(c))
		}
	}
	return b.String()
}

var plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// Quote makes one word for a shell.
func Quote(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// or is a value for a command, or its placeholder.
func or(value, placeholder string) string { return Quote(cmp.Or(value, placeholder)) }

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
	// Flags and EtcdctlFlags follow --endpoints in our commands and in etcdctl's. They begin with a space.
	Flags, EtcdctlFlags string
	// Endpoints are the URLs at which the members were asked, with commas. Those that they advertise may not lead to them.
	Endpoints string
	// Chosen says that earlier steps have saved SNAPSHOT.
	Chosen bool
}

// Repairs are the procedures that each distribution has its own way for.
type Repairs interface {
	// Rejoin gives a member the data of the others, which have a quorum.
	Rejoin(Member) Steps
	// Remove takes out the member of a machine that is gone, while the others have a quorum.
	Remove(Member) Steps
	// Force makes a member with sound data the only one.
	Force(Member) Steps
	// Restore starts a cluster from the file SNAPSHOT on a member's machine.
	Restore(Member) Steps
}

// Repairs returns those of the cluster's distribution.
func (c Cluster) Repairs() Repairs {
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
func (c Cluster) plugin(at Member, command string) string {
	return "kubectl etcdmember " + command + " --endpoints " + at.endpoint() + c.Flags
}

// removeMember needs answers from a quorum, so it keeps all endpoints.
func (c Cluster) removeMember(helper Member, name string) string {
	at := helper.endpoint()
	if strings.Contains(c.Endpoints, ",") {
		at = c.Endpoints
	}
	return "kubectl etcdmember remove-member " + or(name, "NAME") + " --endpoints " + at + c.Flags
}

// AskOthers finds out what one member's log can't tell. The text continues the step's.
func (c Cluster) AskOthers(text string) Step {
	if c.Distribution == distribution.Talos {
		return Do("Ask the other members, and add their logs to the files"+text+":", "talosctl -n OTHER_ADDRESS etcd status", "talosctl -n OTHER_ADDRESS logs etcd > OTHER.log")
	}
	ctl := c.etcdctl(Member{Host: model.Host{ClientURLs: "URLS_OF_ALL_MEMBERS"}})
	return Do("Ask the other members, and have their answers judged with this log"+text+":",
		ctl+" endpoint health > health.txt 2>&1 || true", "kubectl etcdmember doctor -f LOG -f health.txt")
}

// etcdctl begins a command for one member. Nodes seldom have the program, and etcd's image does.
func (c Cluster) etcdctl(at Member) string {
	command := "etcdctl --endpoints " + at.endpoint()
	switch d := c.Distribution; {
	case at.Pod != "" && d == distribution.OpenShift:
		return "oc exec " + Quote(at.Pod) + " -n openshift-etcd -c etcdctl -- env ETCDCTL_ENDPOINTS=https://localhost:2379 etcdctl"
	case at.Pod != "" && at.CA != "":
		return "kubectl exec " + Quote(at.Pod) + " -n " + Quote(c.Namespace) + " -- " + command + TLSFlags(at.CA, at.Cert, at.Key)
	case c.EtcdctlFlags == "" && d != nil && d.CA != "":
		return command + TLSFlags(d.CA, d.Clients[0]+".crt", d.Clients[0]+".key")
	}
	return command + c.EtcdctlFlags
}

// TLSFlags are the flags for those files that are named.
func TLSFlags(ca, cert, key string) (flags string) {
	for _, f := range [][2]string{{"cacert", ca}, {"cert", cert}, {"key", key}} {
		if f[1] != "" {
			flags += " --" + f[0] + " " + Quote(f[1])
		}
	}
	return flags
}

// unique ends the name of a copy, so that a second attempt does not overwrite the first one's.
const unique = "-$(date +%s)"

func copyOf(dir string) string { return "cp -a " + dir + "/. " + dir + ".copy" + unique }

// withOthers is a step that a single member does not need.
func (c Cluster) withOthers(s Step) Steps {
	if len(c.Members) == 1 {
		return nil
	}
	return Steps{s}
}

var (
	fence   = Do("Make sure that etcd is stopped on all other machines, and does not start there with its old data: there would be two clusters.")
	stayOff = Do("Make sure that the machine is off, and stays off.")
)

// rescue makes SNAPSHOT of a member's files, unless it is chosen already. The database alone would silently lack writes.
func (c Cluster) rescue(dir, wal string) Steps {
	if c.Chosen {
		return nil
	}
	command := "kubectl etcdmember rescue " + dir + " --to SNAPSHOT"
	if wal != "" {
		command += " --wal-dir " + Quote(wal)
	}
	return Steps{Do("Make a new file SNAPSHOT of database and log, because writes can be only in the log. This takes the etcd of your release, in PATH or by --etcd. "+
		"If it refuses, add --base with your newest snapshot, and if that fails too, take that as SNAPSHOT:", command)}
}

// SaveEach saves the data of members that belong to different clusters.
func (c Cluster) SaveEach() Steps {
	steps := Steps{Do("Stop the clients, such as every kube-apiserver: each write adds to the difference.")}
	for i, m := range c.Members {
		file := or(m.Name, fmt.Sprint("member-", i+1)) + ".db"
		save := Do("Save the data on "+m.place()+":", c.plugin(m, "snapshot --to "+file))
		switch {
		case !m.Serves:
			continue
		case c.Distribution == distribution.Talos:
			save.Commands = []string{talosctl(m, "etcd snapshot "+file)}
		case c.Distribution == distribution.OpenShift:
			save.Commands = []string{openShiftBackup}
		case c.Distribution == distribution.K0s:
			save.Commands = []string{"k0s backup --save-path ."}
		}
		steps = append(steps, save)
	}
	return append(steps, Do("Choose one as SNAPSHOT, and go on with its machine. They can't be merged, and the highest revision need not be the right one."))
}

// CompactedAlready ends the text of a step that compacts.
const CompactedAlready = "The error 'required revision has been compacted' is harmless:"

// Defragment frees space without a task, on the members that serve. spare says that the quorum can do without one of them.
func (c Cluster) Defragment(compact, spare bool) Steps {
	first := c.helper(Member{})
	ctl := c.etcdctl
	var steps Steps
	defrag := " defrag --command-timeout 10m"
	if c.Distribution == distribution.Talos {
		ctl, defrag = func(m Member) string { return talosctl(m, "etcd") }, " defrag"
	} else if compact {
		revision := "$(" + ctl(first) + ` endpoint status -w fields | awk '/"Revision"/ {print $3}')`
		steps = Steps{Do("On "+first.place()+", drop the old versions of keys. "+CompactedAlready, ctl(first)+" compact --physical --command-timeout 10m "+revision)}
	}
	pause := "It answers nothing meanwhile:"
	if !spare {
		pause = "The quorum needs it, so the whole cluster pauses meanwhile, for reads too:"
	}
	for _, m := range c.Members {
		if m.Serves && compact {
			steps = append(steps, Do("Defragment on "+m.place()+", if its disk has room for a copy of the database. "+pause, ctl(m)+defrag))
		}
	}
	return append(steps, Do("Disarm the alarm:", ctl(first)+" alarm disarm"))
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
