package manual

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// plain is an etcd whose flags a person sets: in kubeadm's manifest, or in a place that is unknown.
type plain struct {
	Cluster
	kubeadm bool
}

// A kubelet runs every file in its folder, so the manifest is edited outside.
const (
	manifest = "/etc/kubernetes/manifests/etcd.yaml"
	parked   = "/etc/kubernetes/etcd.yaml"
	putBack  = "mv " + parked + " " + manifest
)

// stop waits for the kubelet, which reads its folder at least every 20 s. Between two crashes a closed port proves nothing.
func (p plain) stop(m Member) advice.Step {
	if !p.kubeadm {
		return shell(m.on() + "stop etcd so that nothing restarts it: move a static pod's manifest out of the kubelet's folder, or stop the service. Wait until it has ended.")
	}
	s := shell(m.on()+"stop etcd, so that the kubelet does not restart it. Take the next steps there, too:", "mv "+manifest+" "+parked,
		"sleep 20; while ss -Hltn sport = :"+or(m.peer().Port(), "2380")+" | grep -q .; do sleep 1; done")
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

// moveAside leaves the directories themselves, which may be mount points.
func (p plain) moveAside(m Member) []string {
	data := p.dataDir(m)
	commands := []string{"[ ! -e " + data + "/member ] || mv " + data + "/member " + data + ".old" + unique}
	if log := advice.Quote(m.WALDir); m.WALDir != "" {
		commands = append(commands, "mv "+log+" "+log+".old"+unique)
	}
	return commands
}

// ifWALDir ends the text of a step that works on the data directory, while etcd's flags are unknown.
func (p plain) ifWALDir(m Member, do string) string {
	if m.DataDir == "" && !p.kubeadm {
		return ". If etcd has a --wal-dir, " + do + ":"
	}
	return ":"
}

func (p plain) copyData(m Member) advice.Step {
	s := shell("Keep a copy of its data"+p.ifWALDir(m, "do the same with that"), copyOf(p.dataDir(m)))
	if m.WALDir != "" {
		s.Commands = append(s.Commands, advice.Program(copyOf(advice.Quote(m.WALDir))))
	}
	return s
}

// initialCluster is the value of that flag. Empty: a part is unknown.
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
	helper := p.helper(m)
	steps := advice.Steps{p.stop(m)}
	if !m.Removed {
		steps = append(steps, Do("Remove it from the member list, if it is still there:", p.removeMember(helper, m.Name)))
	}
	next := slices.DeleteFunc(slices.Clone(p.Members), func(o Member) bool { return o.Removed && o != m })
	serving := slices.DeleteFunc(slices.Clone(next), func(o Member) bool { return !o.Serves || o == m })
	// A new voter counts before it has started.
	learner := len(serving) < model.Quorum(len(next))
	ctl, peer := p.etcdctl(helper), or(m.PeerURLs, "PEER_URL")
	add := ctl + " member add " + or(m.Name, "NAME") + " --peer-urls " + peer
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
		shell("Move its data aside"+p.ifWALDir(m, "do the same with that"), p.moveAside(m)...),
		shell("Add it again"+through+". etcd may refuse that while another member is down:", add),
		p.joinFlags(initialCluster(next...)),
		p.start("grep -q initial-cluster-state=existing "+parked+" && "+putBack))
	if learner {
		id := "$(" + ctl + " member list | grep -F " + peer + ", | cut -d, -f1)"
		steps = append(steps, shell("Let it vote when it has caught up:", "until "+ctl+" member promote "+id+"; do sleep 5; done"))
	}
	return steps
}

func (p plain) joinFlags(list string) advice.Step {
	text := "Set --initial-cluster to the list that the last step has printed, and the state to existing, or it may begin an empty cluster"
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
	helper, name := p.helper(m), m.Name
	if name == "" {
		name = m.ID
	}
	steps := advice.Steps{stayOff, Do(helper.on()+"remove its member:", p.removeMember(helper, name))}
	if m.Node != "" {
		steps = append(steps, Do("Delete its node:", deleteNode(m).With("--ignore-not-found")))
	}
	if p.kubeadm {
		steps[0].Text += " With Cluster API, delete its Machine instead of the next steps."
	}
	return append(steps, p.join())
}

func (p plain) join() advice.Step {
	if !p.kubeadm {
		return shell("Add members one at a time, each with empty directories for data and WAL: 'etcdctl member add --learner', start it with the flags that this prints, " +
			"then 'etcdctl member promote'.")
	}
	return shell("Join control-plane nodes one at a time. A former one needs 'kubeadm reset' first, which deletes its data. This prints the command to run there:",
		"kubeadm token create --print-join-command --certificate-key $(kubeadm init phase upload-certs --upload-certs | tail -1)")
}

func (p plain) force(m Member) advice.Steps {
	const once = "Start it again without that flag, which would drop all other members at every restart"
	force, unforce := Do("Start it once with --force-new-cluster, and wait until it serves."), shell(once+".")
	if p.kubeadm {
		force = shell("Start it once with --force-new-cluster, and wait until it gives a snapshot:",
			`sed 's|^\( *- \)--data-dir=.*|&\n\1--force-new-cluster|' `+parked+" > "+parked+".forced && mv "+parked+".forced "+manifest,
			"until "+p.plugin(m, "snapshot --to forced"+unique+".db").String()+"; do sleep 5; done")
		unforce = shell(once+":", putBack)
	}
	return advice.Steps{fence, p.stop(m), p.copyData(m), force, unforce, restartClients, p.join()}
}

var restartClients = Do("Restart the clients, such as every kube-apiserver: their caches may have writes that are lost.")

func (p plain) restore(m Member) advice.Steps {
	data := p.dataDir(m)
	restore := "etcdutl snapshot restore SNAPSHOT --data-dir " + data + ".new --name " + or(m.Name, "NAME") +
		" --initial-cluster " + or(initialCluster(m), "NAME=PEER_URL") + " --initial-advertise-peer-urls " + or(m.PeerURLs, "PEER_URL") +
		" --bump-revision 1000000000 --mark-compacted"
	swap := append(p.moveAside(m), "mv "+data+".new/member "+data+"/member")
	if m.WALDir != "" {
		swap = append(swap, "mv "+data+"/member/wal "+advice.Quote(m.WALDir))
	}
	return slices.Concat(p.withOthers(fence), advice.Steps{p.stop(m), p.copyData(m)}, p.rescue(data, m.WALDir), advice.Steps{
		shell("Restore the snapshot, with the etcdutl of etcd's release:", restore),
		shell("Only if that has worked, exchange the data"+p.ifWALDir(m, "move that aside, and member/wal to its place"), swap...),
		p.start("[ -f " + data + "/member/snap/db ] && " + putBack), restartClients,
	}, p.withOthers(p.join()))
}
