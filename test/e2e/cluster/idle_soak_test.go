//go:build soak

package cluster

import (
	"slices"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// In these tests, no client writes while a member receives the leader's database. etcd 3.6 and 3.7 then wait for one more log entry.

func TestIdleTasks(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRollingPlain(t, lab.Etcd36)
	afterMissedWrites := func(command string) {
		r.etcd.WaitReady(t)
		leader := r.etcd.Leader(t)
		r.missWrites(t, slices.DeleteFunc(r.etcd.Pods(), func(pod string) bool { return pod == leader })[0], command)
		r.says(t, "rollout status main --timeout=5m", 0)
	}
	afterMissedWrites("upgrade main --finish --image " + r.lab.Image(t, "etcd:"+lab.Etcd37))
	r.changeEtcd(t, `"env":[{"name":"CHANGED","value":"yes"}]`)
	afterMissedWrites("roll-pods main")
	afterMissedWrites("roll-volumes main --renew")
	for i := range 5 {
		r.says(t, "replace "+r.etcd.Pod(i%3)+unattended, 0)
	}
	for _, pod := range r.etcd.Pods()[1:] {
		r.lab.CorruptAndKill(t, r.namespace(), pod, lab.Corruption{Kind: lab.CorruptMeta})
	}
	r.says(t, "restore main --allow-data-loss --yes --timeout=5m", 0)
}

func TestIdleAgents(t *testing.T) {
	tier.In(t, tier.SoakRolls)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{})
	r.writeMany(t, r.etcd.Leader(t), 11_000, 1)
	r.says(t, "roll-volumes main --renew --method=rejoin"+unattended, 0)
	for ordinal := range 3 { // No task helps these joins.
		r.serving(t, "all members serve")
		r.etcd.LoseClaim(t, ordinal)
		r.etcd.WaitReady(t)
	}
}
