// Package manual generates distribution-specific steps for manually repairing an etcd that tasks cannot change. Unknown values appear as
// placeholders in capital letters. The package does no I/O.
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

// shell returns a step whose commands are complete shell lines.
func shell(text string, lines ...string) advice.Step {
	var commands []advice.Command
	for _, line := range lines {
		commands = append(commands, advice.Program(line))
	}
	return Do(text, commands...)
}

// valueOrPlaceholder returns value quoted for a shell, or the placeholder if value is empty.
func valueOrPlaceholder(value, placeholder string) string {
	return advice.Quote(cmp.Or(value, placeholder))
}

// Member describes a member and the machine that hosts the member. An empty field means that the value is unknown.
type Member struct {
	model.Host
	Node, Pod, ID, Address string
	// Serves is true if the member can handle requests that change the cluster. Removed is true if the member is not in the member list.
	Serves, Removed bool
}

func (m Member) place() string {
	switch {
	case m.Node != "" && m.Node != distribution.UnknownNode:
		return "node " + m.Node
	case m.Name != "":
		return "the machine of " + m.Name
	}
	return "that machine"
}

// on returns the opening words of a step that runs on the member's machine.
func (m Member) on() string { return "As root on " + m.place() + ", " }

func (m Member) peer() *url.URL {
	first, _, _ := strings.Cut(m.PeerURLs, ",")
	if u, err := url.Parse(first); err == nil {
		return u
	}
	return &url.URL{}
}

func (m Member) address() string {
	return valueOrPlaceholder(cmp.Or(m.Address, m.peer().Hostname()), "ADDRESS")
}

func (m Member) endpoint() string {
	first, _, _ := strings.Cut(m.ClientURLs, ",")
	return valueOrPlaceholder(first, distribution.LocalEndpoint)
}

// Cluster describes an etcd cluster whose members are managed on their host machines.
type Cluster struct {
	// Distribution is nil if the distribution is unknown.
	Distribution *distribution.Distribution
	Namespace    string
	Members      []Member
	// Route provides the connection flags for kubectl and oc commands inside a shell line.
	Route advice.Route
	// Flags follow --endpoints in plugin commands, and EtcdctlFlags do so in etcdctl commands. Both begin with a space.
	Flags, EtcdctlFlags string
	// Endpoints are the comma-separated URLs at which the members were queried. The advertised URLs may be unreachable.
	Endpoints string
	// Chosen is true if earlier steps have already saved SNAPSHOT.
	Chosen bool
}

// repairs contains the procedures that differ between distributions.
type repairs interface {
	rejoin(Member) advice.Steps
	remove(Member) advice.Steps
	force(Member) advice.Steps
	restore(Member) advice.Steps
}

// Rejoin returns the steps that replace a member's data with a copy from the other members, which must have quorum.
func (c Cluster) Rejoin(m Member) advice.Steps {
	return c.untestedNote().Then(c.repairs().rejoin(m)).That(advice.DiscardsData)
}

// Remove returns the steps that remove the member of a lost machine. The other members must have quorum.
func (c Cluster) Remove(m Member) advice.Steps {
	return c.untestedNote().Then(c.repairs().remove(m)).That(advice.DiscardsData)
}

// Force returns the steps that make a member with intact data the only member.
func (c Cluster) Force(m Member) advice.Steps {
	return c.untestedNote().Then(c.repairs().force(m)).That(advice.StartsCluster)
}

// Restore returns the steps that start a cluster from the file SNAPSHOT on a member's machine.
func (c Cluster) Restore(m Member) advice.Steps {
	return c.untestedNote().Then(c.repairs().restore(m)).That(advice.StartsCluster)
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

// servingPeer returns a serving member other than m, or a placeholder if none is known.
func (c Cluster) servingPeer(m Member) Member {
	for _, o := range c.Members {
		if o.Serves && o != m {
			if o.Node+o.Name == "" {
				o.Name = "a member that serves"
			}
			return o
		}
	}
	return Member{Name: "a member that serves", ClientURLs: "URL_OF_ANOTHER_MEMBER"}
}

func (c Cluster) dataDir(m Member) string {
	if m.DataDir == "" && c.Distribution != nil {
		return c.Distribution.DataDir
	}
	return valueOrPlaceholder(m.DataDir, "DATA_DIR")
}

// plugin returns a plugin command that connects to one member.
func (c Cluster) plugin(at Member, words string) advice.Command {
	return advice.Plugin(words).ToMembers(advice.Route{Endpoints: at.endpoint(), Members: c.Flags}).OnNode()
}

// removeMember returns the remove-member command. The command gets all endpoints, because it needs responses from a quorum.
func (c Cluster) removeMember(helper Member, name string) advice.Command {
	at := helper.endpoint()
	if strings.Contains(c.Endpoints, ",") {
		at = c.Endpoints
	}
	return advice.Plugin("remove-member", cmp.Or(name, "NAME")).ToMembers(advice.Route{Endpoints: at, Members: c.Flags}).OnNode()
}

// Promote returns the step that promotes a learner to a voter.
func (c Cluster) Promote(m Member) advice.Steps {
	return advice.Steps{shell("Promote the learner to a voter. etcd refuses until the learner has caught up:", c.etcdctl(c.servingPeer(m))+" member promote "+valueOrPlaceholder(m.ID, "ID"))}
}

// AskOthers returns a step that queries the other members for facts that one member's log cannot show. text is appended to the step's
// description.
func (c Cluster) AskOthers(text string) advice.Step {
	if c.Distribution == distribution.Talos {
		return shell("Query the other members, and add their logs to the files"+text+":", "talosctl -n OTHER_ADDRESS etcd status", "talosctl -n OTHER_ADDRESS logs etcd > OTHER.log")
	}
	all := Member{ClientURLs: "URLS_OF_ALL_MEMBERS"}
	return Do("Query the other members, and evaluate their responses together with this log"+text+":", c.plugin(all, "doctor -f LOG"))
}

// etcdctl returns the start of an etcdctl command for one member. The command runs in the pod if possible, because nodes rarely have
// etcdctl.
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

// oc returns the start of a command for OpenShift's client, which accepts kubectl's flags.
func (c Cluster) oc(words string) string { return "oc" + c.Route.Kubectl + " " + words }

// TLSFlags returns the flags --cacert, --cert and --key. A flag is omitted if the path is empty.
func TLSFlags(ca, cert, key string) (flags string) {
	for _, f := range [][2]string{{"cacert", ca}, {"cert", cert}, {"key", key}} {
		if f[1] != "" {
			flags += " --" + f[0] + " " + advice.Quote(f[1])
		}
	}
	return flags
}

// uniqueSuffix is a suffix for the name of a copy, so that a second attempt does not overwrite the first copy.
const uniqueSuffix = "-$(date +%s)"

func copyOf(dir string) string { return "cp -a " + dir + "/. " + dir + ".copy" + uniqueSuffix }

// withOthers returns the step, or nil for a single-member cluster.
func (c Cluster) withOthers(s advice.Step) advice.Steps {
	if len(c.Members) == 1 {
		return nil
	}
	return advice.Steps{s}
}

var (
	fence   = Do("Make sure that etcd is stopped on all other machines, and does not start there with the old data. Otherwise there would be two clusters.")
	stayOff = Do("Make sure that the machine is off, and stays off.")
)

// rescue returns the step that creates SNAPSHOT from a member's files, or nil if a snapshot is already chosen. Using only the database file
// would silently lose writes.
func (c Cluster) rescue(dir, wal string) advice.Steps {
	if c.Chosen {
		return nil
	}
	command := advice.Plugin("rescue "+dir+" --to SNAPSHOT").Flag("--wal-dir", wal).OnNode()
	return advice.Steps{Do("Create a new file SNAPSHOT from the database and the write-ahead log, because some writes may be only in the log. "+
		"The command needs the etcd binary of your release, in PATH or set with --etcd. "+
		"If the command refuses, add --base with your newest snapshot. If that fails too, use your newest snapshot as SNAPSHOT:", command)}
}

// rescueInto is like rescue, for a distribution that restores only its own backups. file is the snapshot within such a backup.
func (c Cluster) rescueInto(dir, file string) advice.Steps {
	if c.Chosen {
		return nil
	}
	return advice.Steps{Do("A backup lacks the later writes, so first try to save them. The command needs the etcd binary of your release, in PATH or set with --etcd. "+
		"If the command succeeds, let its file replace "+file+":", advice.Plugin("rescue "+dir+" --to rescued.db").OnNode())}
}

// SaveEach returns the steps that save the data of members that belong to different clusters.
func (c Cluster) SaveEach() advice.Steps {
	steps := advice.Steps{Do("Stop the clients, such as every kube-apiserver, because each write makes the clusters diverge further.")}
	for i, m := range c.Members {
		file := valueOrPlaceholder(m.Name, fmt.Sprint("member-", i+1)) + ".db"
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
	return append(steps, Do("Choose one of the saved files as SNAPSHOT, and continue on the machine that it came from. "+
		"The files cannot be merged, and the one with the highest revision may not be the right one."))
}

// CompactedAlready ends the text of a step that compacts.
const CompactedAlready = "The error 'required revision has been compacted' is harmless:"

// Defragment returns the steps that free space on the serving members without a task. spare is true if the cluster keeps quorum while one
// member is busy.
func (c Cluster) Defragment(compact, spare bool) advice.Steps {
	first := c.servingPeer(Member{})
	ctl := c.etcdctl
	var steps advice.Steps
	defrag := " defrag --command-timeout 10m"
	if c.Distribution == distribution.Talos {
		ctl, defrag = func(m Member) string { return talosctl(m, "etcd") }, " defrag"
	} else if compact {
		revision := "$(" + ctl(first) + ` endpoint status -w fields | awk '/"Revision"/ {print $3}')`
		steps = advice.Steps{shell("On "+first.place()+", drop the old versions of keys. "+CompactedAlready, ctl(first)+" compact --physical --command-timeout 10m "+revision)}
	}
	pause := "The member does not respond meanwhile:"
	if !spare {
		pause = "This member is needed for quorum, so the whole cluster pauses meanwhile, for reads too:"
	}
	for _, m := range c.Members {
		if m.Serves && compact {
			steps = append(steps, shell("Defragment on "+m.place()+", if the disk has enough free space for a copy of the database. "+pause, ctl(m)+defrag))
		}
	}
	return append(steps, shell("Disarm the alarm:", ctl(first)+" alarm disarm"))
}

// ReadLog returns the command that prints a member's log on the member's machine, or an empty string if the distribution is unknown.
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
