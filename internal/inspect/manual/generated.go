package manual

import (
	"path"
	"slices"
)

// These distributions generate etcd's settings, and add members themselves. An edit of a manifest would be undone.

// rancher is k3s or RKE2. port is where a server accepts others.
type rancher struct {
	Cluster
	program, service, port string
}

func (r rancher) config() string { return "/etc/rancher/" + r.program + "/config.yaml" }

func (r rancher) stop(m Member) Step {
	s := Do(m.on()+"stop the server:", "systemctl stop "+r.service)
	if r.program == "rke2" { // its static pods outlive the service
		s.Text, s.Commands = m.on()+"stop the server, and with it all pods of that node:", append(s.Commands, "rke2-killall.sh")
	}
	return s
}

func (r rancher) start() Step { return Do("Start the server:", "systemctl start "+r.service) }

func (r rancher) deleteNode(m Member) Step {
	return Do("Through another server, delete its node, which removes the member:", "kubectl delete node "+or(m.Node, "NODE"))
}

func (r rancher) joinSettings(to Member) string {
	return "make sure that " + r.config() + " or the service's flags have 'server: https://" + to.address() + ":" + r.port +
		"' and the cluster's token, and no cluster-init, or it begins an empty cluster"
}

func (r rancher) database() string { return path.Dir(r.Distribution.DataDir) }

func (r rancher) moveAside() string {
	return "mv " + r.database() + " " + r.database() + ".old" + unique
}

func (r rancher) Rejoin(m Member) Steps {
	return Steps{
		r.stop(m), r.deleteNode(m), Do(m.on() + r.joinSettings(r.helper(m)) + "."),
		Do("Move its data aside:", r.moveAside()), r.start(),
	}
}

func (r rancher) Remove(m Member) Steps {
	return Steps{stayOff, r.deleteNode(m), Do("Before you start a new server, " + r.joinSettings(r.helper(m)) + ".")}
}

func (r rancher) Force(m Member) Steps {
	return r.reset(m, Steps{fence}, nil, "make it the only member", "")
}

func (r rancher) Restore(m Member) Steps {
	return r.reset(m, r.withOthers(fence), r.rescue(r.database()+"/etcd", ""), "restore the snapshot (its own are in "+r.database()+"/snapshots)",
		" --cluster-reset-restore-path=SNAPSHOT")
}

func (r rancher) reset(m Member, first, stopped Steps, what, flags string) Steps {
	return slices.Concat(first, Steps{r.stop(m), Do("Keep a copy of its data:", copyOf(r.database()))}, stopped, Steps{
		Do("Take 'server' out of "+r.config()+", and "+what+". Add the service's other flags, if it has any:", r.program+" server --cluster-reset"+flags),
		r.start(),
	}, r.withOthers(Do("On one other server after the other, "+r.joinSettings(m)+". Then:", r.moveAside(), "systemctl start "+r.service)))
}

type k0s struct{ Cluster }

func (k k0s) stop(m Member) Step {
	return Do(m.on()+"stop k0s, and keep a copy of etcd's data and the certificates:",
		"k0s stop", "tar -C /var/lib/k0s -cf /var/lib/k0s-copy"+unique+".tar etcd pki")
}

func (k k0s) leave(m Member) Step {
	return Do(k.helper(m).on()+"remove its member:", "k0s etcd leave --peer-address "+m.address())
}

func (k k0s) join() Steps {
	return Steps{
		Do("On a controller that serves, create a token:", "k0s token create --role=controller --expiry=1h > /root/k0s-token"),
		Do("Copy it to the machine that joins. A former controller needs 'k0s reset', which deletes /var/lib/k0s, and a reboot. Add the others' flags to:",
			"k0s install controller --token-file /root/k0s-token", "k0s start"),
	}
}

func (k k0s) Rejoin(m Member) Steps { return append(Steps{k.stop(m), k.leave(m)}, k.join()...) }

func (k k0s) Remove(m Member) Steps { return append(Steps{stayOff, k.leave(m)}, k.join()...) }

func (k k0s) Force(m Member) Steps {
	return append(Steps{
		fence, k.stop(m),
		Do(`In /etc/k0s/k0s.yaml, add force-new-cluster: "true" to spec.storage.etcd.extraArgs. Start it, and wait until it lists only itself:`,
			"k0s start", "until k0s etcd member-list; do sleep 5; done"),
		Do("Take that setting out, which would drop all other members at every restart. Then:", "k0s stop", "k0s start"),
	}, k.join()...)
}

func (k k0s) Restore(m Member) Steps {
	return slices.Concat(k.withOthers(fence), Steps{
		k.stop(m), Do("Only with an archive of 'k0s backup' as SNAPSHOT, outside of /var/lib/k0s: delete that directory, and restore:", "k0s reset", "k0s restore SNAPSHOT"),
		Do("Install it with its former flags, but no token. A single controller is done then:", "k0s install controller", "k0s start"),
	}, k.join())
}

type talos struct{ Cluster }

func talosctl(m Member, command string) string { return "talosctl -n " + m.address() + " " + command }

const talosWipe = "reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL"

func (t talos) copyData(m Member) Step {
	return Do("Keep a copy of the data on "+m.place()+":", talosctl(m, "cp /var/lib/etcd etcd-copy"+unique))
}

func (t talos) remove(m Member) Step {
	helper := t.helper(m)
	return Do("Remove its member, by the ID in this list:", talosctl(helper, "etcd members"), talosctl(helper, "etcd remove-member "+or(m.ID, "ID")))
}

func (t talos) Rejoin(m Member) Steps {
	return Steps{t.copyData(m), t.remove(m), Do("Wipe its /var, with any local volumes there. It then joins by itself; do not bootstrap it:", talosctl(m, talosWipe))}
}

func (t talos) Remove(m Member) Steps {
	return Steps{
		stayOff, t.remove(m), Do("Delete its node:", "kubectl delete node "+or(m.Node, "NODE")),
		Do("Apply the control plane's configuration to a new machine. It joins by itself; do not bootstrap it."),
	}
}

// Force restores, because Talos documents no other way.
func (t talos) Force(m Member) Steps {
	return append(Steps{Do("If the member still answers, save its data as SNAPSHOT, and skip 'rescue' below:", talosctl(m, "etcd snapshot SNAPSHOT"))}, t.Restore(m)...)
}

func (t talos) Restore(m Member) Steps {
	return slices.Concat(Steps{t.copyData(m)}, t.rescue("THAT_COPY", ""), Steps{
		Do("Check the snapshot:", "kubectl etcdmember status --snapshot SNAPSHOT"),
		Do("Wipe /var, with any local volumes there, on this and every other control-plane node. Those that you can't reach must stay off:", talosctl(m, talosWipe)),
		Do("When 'talosctl service etcd' shows Preparing on all, restore on one. The others join by themselves:", talosctl(m, "bootstrap --recover-from=SNAPSHOT")),
	})
}

type openShift struct{ Cluster }

const (
	openShiftBackup = "/usr/local/bin/cluster-backup.sh /home/core/assets/backup"
	patchEtcd       = "oc patch etcd/cluster --type=merge -p "
)

var (
	guardOff = Do("Turn the quorum guard off:", patchEtcd+`'{"spec":{"unsupportedConfigOverrides":{"useUnsupportedUnsafeNonHANonProductionUnstableEtcd":true}}}'`)
	guardOn  = Do("When all members run, turn the quorum guard on:", patchEtcd+`'{"spec":{"unsupportedConfigOverrides":null}}'`)
)

func (o openShift) replace(m Member, stop, create Step) Steps {
	helper, node := o.helper(m), or(m.Node, "NODE")
	ctl := o.etcdctl(helper)
	return Steps{
		Do("Compare these steps with 'Replacing an unhealthy etcd member' in your release's manual. "+helper.on()+"take a backup:", openShiftBackup),
		stop,
		Do("Remove its member, by the ID in this list:", ctl+" member list", ctl+" member remove "+or(m.ID, "ID")),
		guardOff,
		Do("Delete its certificates:", "oc delete secret -n openshift-etcd etcd-peer-"+node+" etcd-serving-"+node+" etcd-serving-metrics-"+node),
		create, guardOn,
	}
}

func (o openShift) Rejoin(m Member) Steps {
	return o.replace(m,
		Do(m.on()+"stop etcd, and move its data aside:", "mv /etc/kubernetes/manifests/etcd-pod.yaml /var/lib/etcd-pod.yaml.old",
			"sleep 20; while crictl ps -q --name '^etcd$' | grep -q .; do sleep 1; done", "mv /var/lib/etcd/member /var/lib/etcd.old"+unique),
		Do("Have the operator add it again:", patchEtcd+`'{"spec":{"forceRedeploymentReason":"recovery'`+unique+`'"}}'`))
}

func (o openShift) Remove(m Member) Steps {
	return o.replace(m, stayOff, Do("Delete its Machine in namespace openshift-machine-api, or else its node, and create a new one as you did the old."))
}

func (o openShift) Force(m Member) Steps {
	return Steps{
		fence, Do(m.on()+"keep a copy of its data:", copyOf("/var/lib/etcd")),
		Do("Make it the only member. A release without this script needs 'Restoring to a previous cluster state' in its manual:", "/usr/local/bin/quorum-restore.sh"),
		Do("Delete and create the lost machines one at a time, and wait:", "oc adm wait-for-stable-cluster"),
	}
}

func (o openShift) Restore(m Member) Steps {
	return slices.Concat(o.withOthers(fence), Steps{
		Do(m.on()+"keep a copy of its data:", copyOf("/var/lib/etcd")),
		Do("Follow 'Restoring to a previous cluster state' in your release's manual: the steps around this one differ. SNAPSHOT is a folder of cluster-backup.sh:",
			"/usr/local/bin/cluster-restore.sh SNAPSHOT"),
	})
}
