package cluster

import (
	"context"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/history"
	"github.com/etcdmember/kubectl-etcdmember/test/membertruth"
)

// startWitness starts to record what happens to the members, for wantTrueMembers.
func (r *rollingCluster) startWitness(t *testing.T) {
	t.Helper()
	var members []membertruth.Member
	for i, pod := range r.etcd.Pods() {
		client, err := history.Cluster{TLS: r.etcd.TLSConfig(t), Dialer: r.lab.Dial}.Client(r.etcd.Endpoint(pod))
		e2e.NoError(t, err)
		t.Cleanup(func() { _ = client.Close() })
		members = append(members, membertruth.Member{Name: pod, Claim: r.etcd.Claim(i), Client: client})
	}
	r.witness = membertruth.Watch(t.Context(), r.lab.Client(), r.namespace(), members)
}

// wantTrueMembers compares the EtcdMembers with what has happened, if the test has started a witness.
func (r *rollingCluster) wantTrueMembers(t *testing.T) {
	t.Helper()
	if r.witness != nil {
		e2e.WaitFor(t, e2e.Settled, "the EtcdMembers say what has happened", func(ctx context.Context) error { return r.witness.Compare(ctx, 0) })
	}
}
