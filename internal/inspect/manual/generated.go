package manual

import (
	"cmp"
	"path"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/podspec/distribution"
)

// These distributions generate etcd's settings, and add members themselves. An edit of a manifest would be undone.

// untried says that the steps for the distribution were written from its manual and its source, and were never run.
func (c Cluster) untried() advice.Steps {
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
	return advice.Kubectl("delete node", cmp.Or(m.Node, "NODE"))
}

// drain comes before a node is deleted: containers that still run there would be started a second time elsewhere.
func drain(m Member) advice.Command {
	return advice.Kubectl("drain", cmp.Or(m.Node, "NODE")).With("--ignore-daemonsets --delete-emptydir-data --timeout=5m")
}

// rancher is k3s or RKE2. port is where a server accepts others.
type rancher struct {
	Cluster
	program, service, port string
}

func (r rancher) config() string { return "/etc/rancher/" + r.program + "/config.yaml" }

func (r rancher) stop(m Member) advice.Step {
	if r.program == "rke2" { // its static pods outlive the service
		return r.stopAll(m)
	}
	return shell(m.on()+"stop the server:", "systemctl stop "+r.service)
}

func (r rancher) stopAll(m Member) advice.Step {
	return shell(m.on()+"stop the server, and with it all pods of that node:", "systemctl stop "+r.service, r.program+"-killall.sh")
}

func (r rancher) start() advice.Step { return shell("Start the server:", "systemctl start "+r.service) }

func (r rancher) deleteNode(m Member) advice.Step {
	return Do("Through another server, delete its node, which removes the member:", deleteNode(m))
}

func (r rancher) joinSettings(to Member) string {
	return "make sure that " + r.config() + " or the service's flags have 'server: https://" + to.address() + ":" + r.port +
		"' and the cluster's token, and no cluster-init, or it begins an empty cluster"
}

func (r rancher) database() string { return path.Dir(r.Distribution.DataDir) }

func (r rancher) moveAside() string {
	return "mv " + r.database() + " " + r.database() + ".old" + unique
}

func (r rancher) rejoin(m Member) advice.Steps {
	// A server whose etcd is down has no kubelet, so it can't be drained.
	return advice.Steps{
		r.stopAll(m), r.deleteNode(m), shell(m.on() + r.joinSettings(r.helper(m)) + "."),
		shell("Move its data aside:", r.moveAside()), r.start(),
	}
}

func (r rancher) remove(m Member) advice.Steps {
	return advice.Steps{stayOff, r.deleteNode(m), shell("Before you start a new server, " + r.joinSettings(r.helper(m)) + ".")}
}

func (r rancher) force(m Member) advice.Steps {
	return r.reset(m, advice.Steps{fence}, nil, "make it the only member", "")
}

func (r rancher) restore(m Member) advice.Steps {
	rescue := r.rescue(r.database()+"/etcd", "")
	if r.program == "k3s" && rescue != nil {
		rescue[0].Text = "k3s has no program etcd: download the release that its log names as etcd-version. " + rescue[0].Text
	}
	// The server changes its directory, and looks for the file in S3 if that is configured.
	return r.reset(m, r.withOthers(fence), rescue, "restore the snapshot (its own are in "+r.database()+"/snapshots)",
		` --cluster-reset-restore-path="$(realpath SNAPSHOT)" --etcd-s3=false`)
}

func (r rancher) reset(m Member, first, stopped advice.Steps, what, flags string) advice.Steps {
	return slices.Concat(first, advice.Steps{r.stop(m), shell("Keep a copy of its data:", copyOf(r.database()))}, stopped, advice.Steps{
		shell("Take 'server' out of "+r.config()+", and "+what+". Add the service's other flags, if it has any:", r.program+" server --cluster-reset"+flags),
		r.start(),
	}, r.withOthers(shell("On one other server after the other, "+r.joinSettings(m)+". Then:", r.moveAside(), "systemctl start "+r.service)))
}

type k0s struct{ Cluster }

func (k k0s) stop(m Member) advice.Step {
	return shell(m.on()+"stop k0s, and keep a copy of etcd's data and the certificates:",
		"k0s stop", "tar -C /var/lib/k0s -cf /var/lib/k0s-copy"+unique+".tar etcd pki")
}

func (k k0s) leave(m Member) advice.Step {
	return shell(k.helper(m).on()+"remove its member:", "k0s etcd leave --peer-address "+m.address())
}

func (k k0s) join() advice.Steps {
	return advice.Steps{
		shell("On a controller that serves, create a token:", "k0s token create --role=controller --expiry=1h > /root/k0s-token"),
		shell("Copy it to the machine that joins. A former controller needs 'k0s reset', which deletes /var/lib/k0s, and a reboot. Add the others' flags to:",
			"k0s install controller --token-file /root/k0s-token", "k0s start"),
	}
}

func (k k0s) forget(m Member) advice.Step {
	return Do("Delete its node, if it is also a worker, and its ControlNode:", deleteNode(m).With("--ignore-not-found"),
		advice.Kubectl("delete controlnode.autopilot.k0sproject.io", cmp.Or(m.Node, "NODE")).With("--ignore-not-found"))
}

func (k k0s) rejoin(m Member) advice.Steps {
	drained := Do("If it is also a worker, drain it. If that times out, stop its containers before you delete its node:", drain(m))
	return append(advice.Steps{drained, k.stop(m), k.forget(m), k.leave(m)}, k.join()...)
}

func (k k0s) remove(m Member) advice.Steps {
	return append(advice.Steps{stayOff, k.forget(m), k.leave(m)}, k.join()...)
}

func (k k0s) force(m Member) advice.Steps {
	return append(advice.Steps{
		fence, k.stop(m),
		shell(`In /etc/k0s/k0s.yaml, add force-new-cluster: "true" to spec.storage.etcd.extraArgs. Start it, and wait until it lists only itself:`,
			"k0s start", "until k0s etcd member-list; do sleep 5; done"),
		shell("Take that setting out, which would drop all other members at every restart. Then:", "k0s stop", "k0s start"),
	}, k.join()...)
}

func (k k0s) restore(m Member) advice.Steps {
	return slices.Concat(k.withOthers(fence), advice.Steps{
		k.stop(m), shell("Only with an archive of 'k0s backup' as SNAPSHOT, outside of /var/lib/k0s: delete that directory, and restore:", "k0s reset", "k0s restore SNAPSHOT"),
		shell("Install it with its former flags, but no token. A single controller is done then:", "k0s install controller", "k0s start"),
	}, k.join())
}

type talos struct{ Cluster }

func talosctl(m Member, command string) string { return "talosctl -n " + m.address() + " " + command }

const talosWipe = "reset --graceful=false --reboot --system-labels-to-wipe=PARTITION"

func (t talos) beforeWipe(m Member) advice.Step {
	return shell("Check each node that you wipe. Change machine type init to controlplane, or it begins an empty cluster. PARTITION is ETCD if the node has "+
		"such a partition (from Talos 1.14), and else EPHEMERAL, which is all of /var with any local volumes there:", talosctl(m, "get machinetype"), talosctl(m, "get volumestatus"))
}

func (t talos) copyData(m Member) advice.Step {
	return shell("Keep a copy of the data on "+m.place()+":", talosctl(m, "cp /var/lib/etcd etcd-copy"+unique))
}

func (t talos) leave(m Member) advice.Step {
	helper := t.helper(m)
	return shell("Remove its member, by the ID in this list:", talosctl(helper, "etcd members"), talosctl(helper, "etcd remove-member "+or(m.ID, "ID")))
}

func (t talos) rejoin(m Member) advice.Steps {
	return advice.Steps{t.copyData(m), t.beforeWipe(m), t.leave(m), shell("Wipe its data. It then joins by itself; do not bootstrap it:", talosctl(m, talosWipe))}
}

func (t talos) remove(m Member) advice.Steps {
	return advice.Steps{
		stayOff, t.leave(m), Do("Delete its node:", deleteNode(m)),
		Do("Apply the control plane's configuration to a new machine. It joins by itself; do not bootstrap it."),
	}
}

// force restores, because Talos documents no other way.
func (t talos) force(m Member) advice.Steps {
	return append(advice.Steps{shell("If the member still answers, save its data as SNAPSHOT, and skip 'rescue' below:", talosctl(m, "etcd snapshot SNAPSHOT"))}, t.restore(m)...)
}

func (t talos) restore(m Member) advice.Steps {
	return slices.Concat(advice.Steps{t.copyData(m)}, t.rescue("THAT_COPY", ""), advice.Steps{
		Do("Check the snapshot:", advice.Plugin("status --snapshot SNAPSHOT").OnNode()), t.beforeWipe(m),
		shell("Wipe the data on this and every other control-plane node. Those that you can't reach must stay off:", talosctl(m, talosWipe)),
		shell("When 'talosctl service etcd' shows Preparing on all, restore on one. The others join by themselves:", talosctl(m, "bootstrap --recover-from=SNAPSHOT")),
	})
}

type openShift struct{ Cluster }

// openShiftBackup needs --force while an operator is progressing, as that of etcd is when a member fails.
const openShiftBackup = "/usr/local/bin/cluster-backup.sh --force /home/core/assets/backup"

func (o openShift) patch(text, patch string) advice.Step {
	return shell(text, o.oc("patch etcd/cluster --type=merge -p ")+patch)
}

func (o openShift) replace(m Member, stop, create advice.Step) advice.Steps {
	helper, node := o.helper(m), or(m.Node, "NODE")
	ctl := o.etcdctl(helper)
	return advice.Steps{
		shell("Compare these steps with 'Replacing an unhealthy etcd member' in your release's manual. "+helper.on()+"take a backup:", openShiftBackup),
		stop,
		shell("Remove its member, by the ID in this list:", ctl+" member list", ctl+" member remove "+or(m.ID, "ID")),
		o.patch("Turn the quorum guard off:", `'{"spec":{"unsupportedConfigOverrides":{"useUnsupportedUnsafeNonHANonProductionUnstableEtcd":true}}}'`),
		shell("Delete its certificates:", o.oc("delete secret -n openshift-etcd etcd-peer-")+node+" etcd-serving-"+node+" etcd-serving-metrics-"+node),
		create, o.patch("When all members run, turn the quorum guard on:", `'{"spec":{"unsupportedConfigOverrides":null}}'`),
	}
}

func (o openShift) rejoin(m Member) advice.Steps {
	return o.replace(m,
		shell(m.on()+"stop etcd, and move its data aside:", "mv /etc/kubernetes/manifests/etcd-pod.yaml /var/lib/etcd-pod.yaml.old",
			"sleep 20; while crictl ps -q --name '^etcd$' | grep -q .; do sleep 1; done", "mv /var/lib/etcd/member /var/lib/etcd.old"+unique),
		o.patch("Have the operator add it again:", `'{"spec":{"forceRedeploymentReason":"recovery'`+unique+`'"}}'`))
}

func (o openShift) remove(m Member) advice.Steps {
	return o.replace(m, stayOff, Do("Delete its Machine in namespace openshift-machine-api, or else its node, and create a new one as you did the old."))
}

func (o openShift) force(m Member) advice.Steps {
	return advice.Steps{
		fence, shell(m.on()+"keep a copy of its data:", copyOf("/var/lib/etcd")),
		shell("Make it the only member. A release without this script needs 'Restoring to a previous cluster state' in its manual:", "/usr/local/bin/quorum-restore.sh"),
		shell("Delete and create the lost machines one at a time, and wait:", o.oc("adm wait-for-stable-cluster")),
	}
}

func (o openShift) restore(m Member) advice.Steps {
	return slices.Concat(o.withOthers(fence), advice.Steps{
		shell(m.on()+"keep a copy of its data:", copyOf("/var/lib/etcd")),
		shell("Follow 'Restoring to a previous cluster state' in your release's manual: the steps around this one differ. SNAPSHOT is a folder of cluster-backup.sh:",
			"/usr/local/bin/cluster-restore.sh SNAPSHOT"),
	})
}
