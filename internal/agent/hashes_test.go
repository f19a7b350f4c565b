package agent

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/etcdproc"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/fakedb"
)

// TestVerifyRunning: the answer to Verify has the hash, and the two revisions that a comparison needs.
func TestVerifyRunning(t *testing.T) {
	k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
	client, err := etcd.New(etcd.Config{Endpoint: (&leader{db: &fakedb.Database{Revision: 42, Compacted: 7}}).serve(t)})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	k.actor.etcd = client
	k.core.setStarted(ownID, time.Now())
	k.core.setObject(edm(func(m *v1alpha1.EtcdMember) {
		m.ResourceVersion, m.Spec.Action = "2", &v1alpha1.MemberAction{ID: "v", Type: v1alpha1.MemberActionVerify}
	}), time.Now())
	k.actor.whileRunning(t.Context())
	if got := k.core.facts().Action; got == nil || got.State != v1alpha1.OutcomeSucceeded || got.Hash == "" || got.Revision != 42 || *got.CompactRevision != 7 {
		t.Errorf("the answer is %+v", got)
	}
}

// TestHashDuringUpgrade: members of all versions hash alike, so a member that starts compares its keys also with those that run another one. Only the
// compact revision must be equal.
func TestHashDuringUpgrade(t *testing.T) {
	k, _ := newTestSupervisor(t, &clusterAPI{}, nil)
	k.data.version = etcdproc.Version{Major: 3, Minor: 6, Patch: 16}
	runs37 := &leader{db: &fakedb.Database{Revision: 42, Compacted: 7}}
	m := etcd.Member{Name: "main-1", ClientURLs: []string{runs37.serve(t)}}
	result := k.data.finder.hashes(t.Context(), []etcd.Member{m}, 42)[0]
	if hash, err := comparableHash(result, 7); hash == 0 || err != nil {
		t.Errorf("%x, %v", hash, err)
	}
	if _, err := comparableHash(result, 8); err == nil {
		t.Error("hashes of different compactions are compared")
	}
}
