package manual

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
)

// The distributions in this file generate etcd's settings and add members themselves. They would revert an edit of a manifest.

// untestedNote returns a note that the distribution's steps were never run, or nil if no note is needed. Those steps are based on the
// distribution's manual and source code.
func (c Cluster) untestedNote() advice.Steps {
	page := map[*distribution.Distribution]string{
		distribution.K3s:       "https://docs.k3s.io/cli/etcd-snapshot",
		distribution.RKE2:      "https://docs.rke2.io/backup_restore",
		distribution.K0s:       "https://docs.k0sproject.io/stable/remove_controller",
		distribution.Talos:     "https://www.talos.dev/latest/advanced/disaster-recovery/",
		distribution.OpenShift: "https://docs.okd.io/latest/backup_and_restore/index.html",
	}[c.Distribution]
	if page == "" {
		return nil
	}
	return advice.Do(". These steps were never run on " + c.Distribution.Name + ", so compare them with its manual (" + page + ")")
}

func deleteNode(m Member) advice.Command {
	return advice.Kubectl("delete node", cmp.Or(m.Node, distribution.UnknownNode))
}

// drain returns the command that must precede the deletion of a node. Otherwise containers that still run on the node would be started a
// second time elsewhere.
func drain(m Member) advice.Command {
	return advice.Kubectl("drain", cmp.Or(m.Node, distribution.UnknownNode)).With("--ignore-daemonsets --delete-emptydir-data --timeout=5m")
}

// rancher implements the repairs for k3s and RKE2. port is the port through which other servers join.
type rancher struct {
	Cluster
	program, service, port string
}

func (r rancher) config() string { return "/etc/rancher/" + r.program + "/config.yaml" }

func (r rancher) stop(m Member) advice.Step {
	if r.program == "rke2" { // RKE2's static pods outlive the service
		return r.stopAll(m)
	}
	return shell(m.on()+"stop the server:", "systemctl stop "+r.service)
}

func (r rancher) stopAll(m Member) advice.Step {
	return shell(m.on()+"stop the server and all pods on that node:", "systemctl stop "+r.service, r.program+"-killall.sh")
}

func (r rancher) start() advice.Step { return shell("Start the server:", "systemctl start "+r.service) }

func (r rancher) deleteNode(m Member) advice.Step {
	return Do("Through another server, delete the member's node, which removes the member:", deleteNode(m))
}

func (r rancher) joinSettings(to Member) string {
	return "make sure that " + r.config() + " or the service's flags have 'server: https://" + to.address() + ":" + r.port +
		"' and the cluster's token, and no cluster-init. Otherwise the server starts an empty cluster"
}

// database returns the folder that contains etcd's data directory. --data-dir of the server changes only the start of that path.
func (r rancher) database(m Member) string {
	if dir := path.Dir(m.DataDir); strings.HasSuffix(dir, "/server/db") {
		return advice.Quote(dir)
	}
	return path.Dir(r.Distribution.DataDir)
}

func (r rancher) moveAside(m Member) string {
	return "mv " + r.database(m) + " " + r.database(m) + ".old" + uniqueSuffix
}

func (r rancher) rejoin(m Member) advice.Steps {
	// A server whose etcd is down has no kubelet, so the node cannot be drained.
	return advice.Steps{
		r.stopAll(m), r.deleteNode(m), shell(m.on() + r.joinSettings(r.servingPeer(m)) + "."),
		shell("Move the member's data aside:", r.moveAside(m)), r.start(),
	}
}

func (r rancher) remove(m Member) advice.Steps {
	return advice.Steps{stayOff, r.deleteNode(m), shell("Before you start a new server, " + r.joinSettings(r.servingPeer(m)) + ".")}
}

func (r rancher) force(m Member) advice.Steps {
	return r.reset(m, advice.Steps{fence}, nil, "make this server the only member", "")
}

func (r rancher) restore(m Member) advice.Steps {
	rescue := r.rescue(r.database(m)+"/etcd", "")
	if r.program == "k3s" && rescue != nil {
		rescue[0].Text = "k3s does not include an etcd binary. Download the release that the k3s log shows as etcd-version. " + rescue[0].Text
	}
	// The path must be absolute, because the server changes the working directory. If S3 is configured, the server would look for the file
	// there.
	return r.reset(m, r.withOthers(fence), rescue, "restore the snapshot (the server's own snapshots are in "+r.database(m)+"/snapshots)",
		` --cluster-reset-restore-path="$(realpath SNAPSHOT)" --etcd-s3=false`)
}

func (r rancher) reset(m Member, first, stopped advice.Steps, what, flags string) advice.Steps {
	return slices.Concat(first, advice.Steps{r.stop(m), shell("Keep a copy of the member's data:", copyOf(r.database(m)))}, stopped, advice.Steps{
		shell("Remove 'server' from "+r.config()+", and "+what+". Add any other flags that the service has:", r.program+" server --cluster-reset"+flags),
		r.start(),
	}, r.withOthers(shell("On each of the other servers, one at a time, "+r.joinSettings(m)+". Then:", r.moveAside(m), "systemctl start "+r.service)))
}

type k0s struct{ Cluster }

func (k k0s) stop(m Member) advice.Step {
	root, flag := path.Dir(k.Distribution.DataDir), ""
	if dir := path.Dir(m.DataDir); m.DataDir != "" && dir != root {
		root, flag = advice.Quote(dir), ". k0s does not use /var/lib/k0s here, so add the service's --data-dir to the later k0s commands, except start and stop"
	}
	return shell(m.on()+"stop k0s, and keep a copy of etcd's data and the certificates"+flag+":",
		"k0s stop", "tar -C "+root+" -cf /var/lib/k0s-copy"+uniqueSuffix+".tar etcd pki")
}

func (k k0s) leave(m Member) advice.Step {
	return shell(k.servingPeer(m).on()+"remove the failed member:", "k0s etcd leave --peer-address "+m.address())
}

func (k k0s) join() advice.Steps {
	return advice.Steps{
		shell("On a controller that serves, create a token:", "k0s token create --role=controller --expiry=1h > /root/k0s-token"),
		shell("Copy the token to the machine that joins. A former controller first needs 'k0s reset', which deletes k0s's data directory, and a reboot. "+
			"Add the flags of the other controllers to the install command:",
			"k0s install controller --token-file /root/k0s-token", "k0s start"),
	}
}

func (k k0s) forget(m Member) advice.Step {
	return Do("Delete the controller's ControlNode and, if the controller is also a worker, its node:", deleteNode(m).With("--ignore-not-found"),
		advice.Kubectl("delete controlnode.autopilot.k0sproject.io", cmp.Or(m.Node, distribution.UnknownNode)).With("--ignore-not-found"))
}

func (k k0s) rejoin(m Member) advice.Steps {
	drained := Do("If the controller is also a worker, drain the node. If the drain times out, stop the node's containers before you delete the node:", drain(m))
	return append(advice.Steps{drained, k.stop(m), k.forget(m), k.leave(m)}, k.join()...)
}

func (k k0s) remove(m Member) advice.Steps {
	return append(advice.Steps{stayOff, k.forget(m), k.leave(m)}, k.join()...)
}

func (k k0s) force(m Member) advice.Steps {
	return append(advice.Steps{
		fence, k.stop(m),
		shell(`In /etc/k0s/k0s.yaml, add force-new-cluster: "true" to spec.storage.etcd.extraArgs. Start k0s, and wait until only this member is listed:`,
			"k0s start", "until k0s etcd member-list; do sleep 5; done"),
		shell("Remove that setting, or etcd drops all other members at every restart. Then restart k0s:", "k0s stop", "k0s start"),
	}, k.join()...)
}

func (k k0s) restore(m Member) advice.Steps {
	return slices.Concat(k.withOthers(fence), advice.Steps{k.stop(m)}, k.rescueInto(k.dataDir(m), "etcd-snapshot.db in a copy of the archive"), advice.Steps{
		shell("Continue only if SNAPSHOT is an archive from 'k0s backup' and is stored outside of k0s's data directory. Delete that directory, and restore:", "k0s reset", "k0s restore SNAPSHOT"),
		shell("Install the controller with the same flags as before, but without a token. For a single controller, this is the last step:", "k0s install controller", "k0s start"),
	}, k.join())
}

type talos struct{ Cluster }

func talosctl(m Member, command string) string { return "talosctl -n " + m.address() + " " + command }

const talosWipe = "reset --graceful=false --reboot --system-labels-to-wipe=PARTITION"

func (t talos) beforeWipe(m Member) advice.Step {
	return shell("Check each node that you wipe. Change machine type init to controlplane, or the node starts an empty cluster. "+
		"PARTITION is ETCD if the node has such a partition (from Talos 1.14). "+
		"Otherwise PARTITION is EPHEMERAL, which is all of /var, including any local volumes there:", talosctl(m, "get machinetype"), talosctl(m, "get volumestatus"))
}

func (t talos) copyData(m Member) advice.Step {
	return shell("Keep a copy of the data on "+m.place()+":", talosctl(m, "cp /var/lib/etcd etcd-copy"+uniqueSuffix))
}

func (t talos) leave(m Member) advice.Step {
	helper := t.servingPeer(m)
	return shell("Remove the member, using the ID in this list:", talosctl(helper, "etcd members"), talosctl(helper, "etcd remove-member "+valueOrPlaceholder(m.ID, "ID")))
}

func (t talos) rejoin(m Member) advice.Steps {
	return advice.Steps{t.copyData(m), t.beforeWipe(m), t.leave(m), shell("Wipe the member's data. The node then joins automatically. Do not bootstrap the node:", talosctl(m, talosWipe))}
}

func (t talos) remove(m Member) advice.Steps {
	return advice.Steps{
		stayOff, t.leave(m), Do("Delete the member's node:", deleteNode(m)),
		Do("Apply the control plane's configuration to a new machine. The machine joins automatically. Do not bootstrap it."),
	}
}

// force restores a snapshot, because Talos documents no other way to recover quorum.
func (t talos) force(m Member) advice.Steps {
	return append(advice.Steps{shell("If the member still responds, save its data as SNAPSHOT, and skip 'rescue' below:", talosctl(m, "etcd snapshot SNAPSHOT"))}, t.restore(m)...)
}

func (t talos) restore(m Member) advice.Steps {
	return slices.Concat(advice.Steps{t.copyData(m)}, t.rescue("THAT_COPY", ""), advice.Steps{
		Do("Check the snapshot:", advice.Plugin("status --snapshot SNAPSHOT").OnNode()), t.beforeWipe(m),
		shell("Wipe the data on this and every other control-plane node. Nodes that you cannot reach must stay off:", talosctl(m, talosWipe)),
		shell("When 'talosctl service etcd' shows Preparing on all nodes, restore on one node. The other nodes join automatically:", talosctl(m, "bootstrap --recover-from=SNAPSHOT")),
	})
}

type openShift struct{ Cluster }

// openShiftBackup needs --force while an operator is progressing. The etcd operator is in that state when a member fails.
const openShiftBackup = "/usr/local/bin/cluster-backup.sh --force /home/core/assets/backup"

func (o openShift) patch(text, patch string) advice.Step {
	return shell(text, o.oc("patch etcd/cluster --type=merge -p ")+patch)
}

func (o openShift) replace(m Member, stop, create advice.Step) advice.Steps {
	helper, node := o.servingPeer(m), valueOrPlaceholder(m.Node, distribution.UnknownNode)
	ctl := o.etcdctl(helper)
	return advice.Steps{
		shell("Compare these steps with 'Replacing an unhealthy etcd member' in your release's manual. "+helper.on()+"take a backup:", openShiftBackup),
		stop,
		shell("Remove the member, using the ID in this list:", ctl+" member list", ctl+" member remove "+valueOrPlaceholder(m.ID, "ID")),
		o.patch("Turn the quorum guard off:", `'{"spec":{"unsupportedConfigOverrides":{"useUnsupportedUnsafeNonHANonProductionUnstableEtcd":true}}}'`),
		shell("Delete the member's certificates:", o.oc("delete secret -n openshift-etcd etcd-peer-")+node+" etcd-serving-"+node+" etcd-serving-metrics-"+node),
		create, o.patch("When all members run, turn the quorum guard on:", `'{"spec":{"unsupportedConfigOverrides":null}}'`),
	}
}

func (o openShift) rejoin(m Member) advice.Steps {
	return o.replace(m,
		shell(m.on()+"stop etcd, and move its data aside:", "mv /etc/kubernetes/manifests/etcd-pod.yaml /var/lib/etcd-pod.yaml.old",
			"sleep 20; while crictl ps -q --name '^etcd$' | grep -q .; do sleep 1; done", "mv /var/lib/etcd/member /var/lib/etcd.old"+uniqueSuffix),
		o.patch("Make the operator add the member again:", `'{"spec":{"forceRedeploymentReason":"recovery'`+uniqueSuffix+`'"}}'`))
}

func (o openShift) remove(m Member) advice.Steps {
	return o.replace(m, stayOff, Do("Delete the member's Machine in namespace openshift-machine-api, or the node if there is no Machine. "+
		"Create a new machine in the same way as the old one."))
}

func (o openShift) force(m Member) advice.Steps {
	return advice.Steps{
		fence, shell(m.on()+"keep a copy of the member's data:", copyOf("/var/lib/etcd")),
		shell("Make this member the only member. If your release lacks this script, follow 'Restoring to a previous cluster state' in its manual:", "/usr/local/bin/quorum-restore.sh"),
		shell("Delete and create the lost machines one at a time, and wait:", o.oc("adm wait-for-stable-cluster")),
	}
}

func (o openShift) restore(m Member) advice.Steps {
	return slices.Concat(o.withOthers(fence), advice.Steps{
		shell(m.on()+"keep a copy of the member's data:", copyOf("/var/lib/etcd")),
	}, o.rescueInto("/var/lib/etcd", "snapshot_*.db in a copy of the backup's folder"), advice.Steps{
		shell("Follow 'Restoring to a previous cluster state' in your release's manual, because the steps before and after this one differ between "+
			"releases. SNAPSHOT is a folder written by cluster-backup.sh:",
			"/usr/local/bin/cluster-restore.sh SNAPSHOT"),
	})
}
