package manual

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// plain implements the repairs for an etcd whose flags an administrator sets, either in kubeadm's manifest or in an unknown place.
type plain struct {
	Cluster
	kubeadm bool
}

// The kubelet runs every file in the manifest folder, so the manifest is edited outside that folder.
const (
	manifest = "/etc/kubernetes/manifests/etcd.yaml"
	parked   = "/etc/kubernetes/etcd.yaml"
	putBack  = "mv " + parked + " " + manifest
)

// stop returns the step that stops etcd. The step waits for the kubelet, which reads the manifest folder at least every 20 s. A closed port
// alone proves nothing, because etcd may be between two crashes.
func (p plain) stop(m Member) advice.Step {
	if !p.kubeadm {
		return shell(m.on() + "stop etcd so that nothing restarts it: move a static pod's manifest out of the kubelet's folder, or stop the service. " +
			"Wait until etcd has exited.")
	}
	s := shell(m.on()+"stop etcd, so that the kubelet does not restart it. Take the next steps there, too:", "mv "+manifest+" "+parked,
		"sleep 20; while ss -Hltn sport = :"+valueOrPlaceholder(m.peer().Port(), "2380")+" | grep -q .; do sleep 1; done")
	if m.DataDir == "" {
		s.Text = "Paths are kubeadm's defaults: compare them with the manifest. " + s.Text
	}
	return s
}

func (p plain) start(command string) advice.Step {
	if !p.kubeadm {
		return Do("Start etcd again.")
	}
	return shell("Start etcd again:", command)
}

// moveAside returns the commands that move a member's data aside. The data directory itself may be a mount point, and stays in place.
func (p plain) moveAside(m Member) []string {
	data := p.dataDir(m)
	commands := []string{"[ ! -e " + data + "/member ] || mv " + data + "/member " + data + ".old" + uniqueSuffix}
	if log := advice.Quote(m.WALDir); m.WALDir != "" {
		commands = append(commands, "mv "+log+" "+log+".old"+uniqueSuffix)
	}
	return commands
}

// ifWALDir returns the end of the text for a step that changes the data directory. If etcd's flags are unknown, the text mentions
// --wal-dir.
func (p plain) ifWALDir(m Member, do string) string {
	if m.DataDir == "" && !p.kubeadm {
		return ". If etcd has a --wal-dir, " + do + ":"
	}
	return ":"
}

func (p plain) copyData(m Member) advice.Step {
	s := shell("Keep a copy of the member's data"+p.ifWALDir(m, "do the same with that directory"), copyOf(p.dataDir(m)))
	if m.WALDir != "" {
		s.Commands = append(s.Commands, advice.Program(copyOf(advice.Quote(m.WALDir))))
	}
	return s
}

// initialCluster returns the value for --initial-cluster, or an empty string if any name or peer URL is unknown.
func initialCluster(members ...Member) string {
	var entries []string
	for _, m := range members {
		if m.Name == "" || m.PeerURLs == "" {
			return ""
		}
		for u := range strings.SplitSeq(m.PeerURLs, ",") {
			entries = append(entries, m.Name+"="+u)
		}
	}
	return strings.Join(entries, ",")
}

func (p plain) rejoin(m Member) advice.Steps {
	helper := p.servingPeer(m)
	steps := advice.Steps{p.stop(m)}
	if !m.Removed {
		steps = append(steps, Do("Remove the member from the member list, if it is still listed:", p.removeMember(helper, m.Name)))
	}
	next := slices.DeleteFunc(slices.Clone(p.Members), func(o Member) bool { return o.Removed && o != m })
	serving := slices.DeleteFunc(slices.Clone(next), func(o Member) bool { return !o.Serves || o == m })
	// A new voter raises the quorum size even before starting.
	learner := len(serving) < model.Quorum(len(next))
	ctl, peer := p.etcdctl(helper), valueOrPlaceholder(m.PeerURLs, "PEER_URL")
	add := ctl + " member add " + valueOrPlaceholder(m.Name, "NAME") + " --peer-urls " + peer
	if learner {
		add += " --learner"
	}
	if len(serving) == 0 {
		next = nil // the others are unknown
	}
	through := ""
	if helper.Pod != "" && helper.CA != "" { // this node's API server uses the member that is stopped
		through = ", through another node's API server"
	}
	steps = append(steps,
		shell("Move the member's data aside"+p.ifWALDir(m, "do the same with that directory"), p.moveAside(m)...),
		shell("Add the member again"+through+". etcd may refuse that while another member is down:", add),
		p.joinFlags(initialCluster(next...)),
		p.start("grep -q initial-cluster-state=existing "+parked+" && "+putBack))
	if learner {
		id := "$(" + ctl + " member list | grep -F " + peer + ", | cut -d, -f1)"
		steps = append(steps, shell("Promote the learner to a voter when it has caught up:", "until "+ctl+" member promote "+id+"; do sleep 5; done"))
	}
	return steps
}

func (p plain) joinFlags(list string) advice.Step {
	text := "Set --initial-cluster to the list that the previous step printed, and the state to existing. Otherwise etcd may start an empty cluster"
	if list == "" || strings.ContainsAny(list, `|&\`) {
		list, text = "LIST", text+". Put that list in place of LIST"
	}
	if !p.kubeadm {
		return shell(text + ": --initial-cluster=" + list + " --initial-cluster-state=existing")
	}
	replace := `s|^\( *- \)--initial-cluster=.*|\1--initial-cluster=` + list + `\n\1--initial-cluster-state=existing|`
	return shell(text+":", "sed -i -e /--initial-cluster-state/d -e /--force-new-cluster/d -e "+advice.Quote(replace)+" "+parked)
}

func (p plain) remove(m Member) advice.Steps {
	helper, name := p.servingPeer(m), m.Name
	if name == "" {
		name = m.ID
	}
	steps := advice.Steps{stayOff, Do(helper.on()+"remove the failed member:", p.removeMember(helper, name))}
	if m.Node != "" {
		steps = append(steps, Do("Delete the member's node:", deleteNode(m).With("--ignore-not-found")))
	}
	if p.kubeadm {
		steps[0].Text += " With Cluster API, delete the Machine object and skip the next steps."
	}
	return append(steps, p.join())
}

func (p plain) join() advice.Step {
	if !p.kubeadm {
		return shell("Add members one at a time, each with empty directories for data and WAL. " +
			"Run 'etcdctl member add --learner', start the member with the printed flags, and then run 'etcdctl member promote'.")
	}
	return shell("Join control-plane nodes one at a time. A former control-plane node needs 'kubeadm reset' first, which deletes the node's data. "+
		"This prints the command to run on the joining node:",
		"kubeadm token create --print-join-command --certificate-key $(kubeadm init phase upload-certs --upload-certs | tail -1)")
}

func (p plain) force(m Member) advice.Steps {
	const once = "Start etcd again without that flag, because the flag drops all other members at every restart"
	force, unforce := Do("Start etcd once with --force-new-cluster, and wait until the member serves requests."), shell(once+".")
	if p.kubeadm {
		force = shell("Start etcd once with --force-new-cluster, and wait until a snapshot succeeds:",
			`sed 's|^\( *- \)--data-dir=.*|&\n\1--force-new-cluster|' `+parked+" > "+parked+".forced && mv "+parked+".forced "+manifest,
			"until "+p.plugin(m, "snapshot --to forced"+uniqueSuffix+".db").String()+"; do sleep 5; done")
		unforce = shell(once+":", putBack)
	}
	return advice.Steps{fence, p.stop(m), p.copyData(m), force, unforce, restartClients, p.join()}
}

var restartClients = Do("Restart the clients, such as every kube-apiserver: their caches may have writes that are lost.")

func (p plain) restore(m Member) advice.Steps {
	data := p.dataDir(m)
	restore := "etcdutl snapshot restore SNAPSHOT --data-dir " + data + ".new --name " + valueOrPlaceholder(m.Name, "NAME") +
		" --initial-cluster " + valueOrPlaceholder(initialCluster(m), "NAME=PEER_URL") + " --initial-advertise-peer-urls " + valueOrPlaceholder(m.PeerURLs, "PEER_URL") +
		" --bump-revision 1000000000 --mark-compacted"
	swap := append(p.moveAside(m), "mv "+data+".new/member "+data+"/member")
	if m.WALDir != "" {
		swap = append(swap, "mv "+data+"/member/wal "+advice.Quote(m.WALDir))
	}
	return slices.Concat(p.withOthers(fence), advice.Steps{p.stop(m), p.copyData(m)}, p.rescue(data, m.WALDir), advice.Steps{
		shell("Restore the snapshot, with the etcdutl of etcd's release:", restore),
		shell("Only if the restore succeeded, swap in the restored data"+p.ifWALDir(m, "move that directory aside, and move member/wal to its place"), swap...),
		p.start("[ -f " + data + "/member/snap/db ] && " + putBack), restartClients,
	}, p.withOthers(p.join()))
}
