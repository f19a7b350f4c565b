package health

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// crashes has a member end again and again, for a reason or with a last message.
func crashes(i int, reason, message string) func(*model.Cluster) {
	return func(c *model.Cluster) {
		at(i, noLongerStarted)(c)
		pod(i, func(p *model.Pod) {
			unready(time.Hour)(p)
			p.Etcd.State, p.Etcd.Reason, p.Etcd.Restarts, p.Etcd.MemoryLimit = "Waiting", "CrashLoopBackOff", 7, 512<<20
			p.Etcd.Last = model.Termination{Reason: reason, ExitCode: 1, Message: message, Time: now.Add(-time.Minute)}
		})(c)
	}
}

// plain makes a cluster of druid's one of a StatefulSet, which an operator may manage.
func plain(owner string) func(*model.Cluster) {
	return func(c *model.Cluster) {
		c.Key = model.Key{Namespace: "ns", Kind: model.KindStatefulSet, Name: "main"}
		c.Etcd, c.Backups = model.Fact[model.Etcd]{}, model.Fact[model.Backups]{}
		c.Set.Value.Owner, c.Set.Value.UpdateStrategy = owner, "RollingUpdate"
	}
}

// TestAdviceForOneMember: what brings a member back restarts no healthy one, and each command comes once, in an order that works.
func TestAdviceForOneMember(t *testing.T) {
	const (
		memory, full = "OOMKilled", "Error: etcdserver: mvcc: database space exceeded"
		disk         = "write /var/etcd/data/member/wal/0.tmp: no space left on device"
		suspend      = "kubectl annotate etcd etcd-main druid.gardener.cloud/suspend-etcd-spec-reconcile= druid.gardener.cloud/disable-etcd-component-protection= -n shoot --field-manager=etcdmember"
		release      = "kubectl annotate etcd etcd-main druid.gardener.cloud/suspend-etcd-spec-reconcile- druid.gardener.cloud/disable-etcd-component-protection- druid.gardener.cloud/operation=reconcile -n shoot"
		onDelete     = `-p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}' --field-manager=etcdmember`
	)
	local := func(c *model.Claim) { c.Node, c.Handle = "n1", "" }
	for name, tc := range map[string]struct {
		cluster model.Cluster
		// want are parts of the advice, in this order.
		want []string
	}{
		"druid's, out of memory": {druid(3, crashes(1, memory, "")), []string{
			"restart only this pod: " + suspend + " && kubectl patch statefulset etcd-main -n shoot " + onDelete + " && kubectl set resources statefulset etcd-main -c etcd --limits=memory=1Gi -n shoot && kubectl delete pod etcd-main-1 -n shoot; ",
			"when all members are healthy, set spec.etcd.resources to the same limit in the Etcd resource, and resume etcd-druid: " + release,
		}},
		"druid's, and it is suspended": {druid(3, crashes(1, memory, ""), etcd(func(e *model.Etcd) { e.Suspended = true })), []string{
			"restart only this pod: kubectl patch statefulset", "kubectl delete pod etcd-main-1 -n shoot; when all members are healthy, set spec.etcd.resources to the same limit in the Etcd resource",
		}},
		"druid's only one, out of memory": {druid(1, crashes(0, memory, "")), []string{"raise the memory limit in spec.etcd.resources of the Etcd resource, and have etcd-druid apply the change: kubectl annotate etcd etcd-main druid.gardener.cloud/operation=reconcile -n shoot"}},
		"druid's, full": {druid(3, crashes(1, "Error", full)), []string{
			"first raise quota-backend-bytes for this member alone, so that etcd can start: " + suspend + " && kubectl edit configmap etcd-main-config -n shoot && kubectl delete pod etcd-main-1 -n shoot; then free space and disarm the alarm: kubectl etcdmember defrag etcd/etcd-main --compact --disarm -n shoot; ",
			"when all members are healthy, set spec.etcd.quota to the same quota", release,
		}},
		"of a StatefulSet, full": {druid(3, plain(""), crashes(1, "Error", full)), []string{
			"restart only this pod: kubectl patch statefulset main -n ns " + onDelete, "kubectl edit statefulset main -n ns && kubectl delete pod etcd-main-1 -n ns; then free space",
		}},
		"of an operator, out of memory": {druid(3, plain("EtcdCluster/main"), crashes(1, memory, "")), []string{
			"first keep healthy members from being restarted. Do not let the operator revert the update strategy: " +
				"kubectl patch statefulset main -n ns " + onDelete,
			"then raise etcd's memory limit in EtcdCluster/main. Then delete only this pod: kubectl delete pod etcd-main-1 -n ns",
		}},
		"a full volume": {druid(3, crashes(1, "Error", disk)), []string{"grow the volumes: kubectl etcdmember roll-volumes etcd/etcd-main --size 2Gi -n shoot"}},
		"a full volume, by the sidecar": {druid(3, pod(1, unready(time.Hour)), pod(1, func(p *model.Pod) {
			p.Other = model.Container{Name: "backup-restore", State: "Waiting", Last: model.Termination{Message: disk, Time: now}}
		})), []string{"grow the volumes: "}},
		"a full volume that can't grow":    {druid(3, crashes(1, "Error", disk), claim(1, local)), []string{"free space on the disk of node n1, or grow that disk. Only if the StorageClass of this local volume provides larger volumes"}},
		"a full volume that a driver made": {druid(3, crashes(1, "Error", disk), claim(1, local), claim(1, func(c *model.Claim) { c.Handle = "lvm-1" })), []string{"grow the volumes: "}},
		"a full disk under an emptyDir":    {druid(3, plain(""), crashes(1, "Error", disk), pod(1, func(p *model.Pod) { p.EmptyDir = true })), []string{"free space on node node1. Do not delete any pod"}},
		"a full disk under a static pod":   {druid(3, plain(""), crashes(1, "Error", disk), func(c *model.Cluster) { c.Unmanaged = model.StaticPods }), []string{"free space on the disk of node node1"}},
		"a full volume of an operator's pod": {druid(3, plain(""), crashes(1, "Error", disk), func(c *model.Cluster) { c.Unmanaged = model.OwnPods }), []string{
			`kubectl patch pvc etcd-main-etcd-main-1 -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}' -n ns`,
		}},
		"a probe, and a member is down": {druid(3, plain(""), crashes(1, memory, ""), all(func(m *model.Member) { m.PodState.Value.Etcd.Liveness = model.FailsOnAlarm })), []string{"when every member is known to be healthy, let the probe request /livez"}},
		"a probe, and a full member": {druid(3, plain(""), crashes(1, "Error", full), all(func(m *model.Member) { m.PodState.Value.Etcd.Liveness = model.FailsOnAlarm }), pod(0, func(p *model.Pod) { p.Trouble.Message = "ALARM NOSPACE" })), []string{
			"first clear the alarm: kubectl etcdmember defrag sts/main --compact --disarm -n ns; after that, when every member is known to be healthy, let the probe request /livez",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			var advice []string
			for _, f := range Judge(tc.cluster, Options{Now: now}).Findings {
				advice = append(advice, f.Advice)
			}
			found := false
			for _, a := range advice {
				rest, ok := a, true
				for _, part := range tc.want {
					_, after, has := strings.Cut(rest, part)
					rest, ok = after, ok && has
				}
				found = found || ok
			}
			if !found {
				t.Errorf("no advice has %q in this order:\n%s", tc.want, strings.Join(advice, "\n"))
			}
		})
	}
}
