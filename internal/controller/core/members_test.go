package core

import (
	"context"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// countsDeletions is a client that deletes nothing.
type countsDeletions struct {
	client.Client
	n int
}

func (c *countsDeletions) Delete(context.Context, client.Object, ...client.DeleteOption) error {
	c.n++
	return context.Canceled
}

// TestPruneLooksAgain: the cache may be behind, and a deleted EtcdMember has lost its bootstrap permit.
func TestPruneLooksAgain(t *testing.T) {
	surplus := []v1alpha1.EtcdMember{{
		Namespace: "n", Name: "main-0", UID: "m", Labels: map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy},
		Spec: v1alpha1.EtcdMemberSpec{PodName: "main-0"},
	}}
	cached := readSet(t, keptStatefulSet(0))
	for _, test := range []struct {
		name    string
		live    int32
		deletes int
	}{{"it is hibernated", 0, 1}, {"it has just been woken up", 3, 0}} {
		deletions := &countsDeletions{}
		none := oneSet{set: keptStatefulSet(test.live)}
		r := &MembersReconciler{cache: none, live: none, client: deletions}
		result, err := r.prune(t.Context(), cached, surplus)
		if deletions.n != test.deletes {
			t.Errorf("%s: %d deletions, want %d", test.name, deletions.n, test.deletes)
		}
		if test.deletes == 0 && (err != nil || result.RequeueAfter == 0) {
			t.Errorf("%s: it is not looked at again: %+v, %v", test.name, result, err)
		}
	}
}

// TestHibernatedBeforeBootstrap: after a failed first start, a StatefulSet may be scaled to 0 and out again. Its permits are for
// these very EtcdMembers and are never given again, so the EtcdMembers stay.
func TestHibernatedBeforeBootstrap(t *testing.T) {
	member := func(id v1alpha1.EtcdID) []v1alpha1.EtcdMember {
		return []v1alpha1.EtcdMember{{
			Namespace: "n", Name: "main-0", UID: "m", Labels: map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy},
			Spec:   v1alpha1.EtcdMemberSpec{PodName: "main-0", Bootstrap: &v1alpha1.BootstrapPermit{Permit: "p", InitialCluster: []string{"main-0"}}},
			Status: v1alpha1.EtcdMemberStatus{ClusterID: id},
		}}
	}
	spec := readSet(t, keptStatefulSet(0))
	none := oneSet{set: keptStatefulSet(0)}
	deletions := &countsDeletions{}
	r := &MembersReconciler{cache: none, live: none, client: deletions}
	_, err := r.prune(t.Context(), spec, member(""))
	if deletions.n != 0 {
		t.Errorf("the EtcdMember is deleted, and with it the unused permit: %v", err)
	}
}

// TestAdoptedMembersEnd: the EtcdMember that 'restore --into' has created goes with its StatefulSet, pod and claim.
func TestAdoptedMembersEnd(t *testing.T) {
	for _, c := range []struct {
		managedBy string
		clusterID v1alpha1.EtcdID
		want      int
	}{{v1alpha1.ManagedBy, "c1", 1}, {v1alpha1.ManagedBy, "", 0}, {"another", "c1", 0}} {
		var m v1alpha1.EtcdMember
		m.Labels, m.Spec.ClusterRef.Kind, m.Status.ClusterID = map[string]string{v1alpha1.LabelManagedBy: c.managedBy}, v1alpha1.ClusterKindStatefulSet, c.clusterID
		if got := len(membersDeletedWithWorkload([]v1alpha1.EtcdMember{m})); got != c.want {
			t.Errorf("%+v: %d are deleted", c, got)
		}
	}
}

// TestKeepRecord: a bootstrap that was begun where there is a cluster does not continue when its EtcdMembers are gone.
func TestKeepRecord(t *testing.T) {
	c := bootstrap.Cluster{Key: model.Key{Namespace: "n", Kind: model.KindStatefulSet, Name: "main"}, Members: []string{"main-0"}}
	member := v1alpha1.EtcdMember{Namespace: "n", Name: "main-0", Status: v1alpha1.EtcdMemberStatus{ID: "a", ClusterID: "c"}}
	for _, test := range []struct {
		name  string
		begun bool
	}{{"hibernated after a person has begun it", true}, {"hibernated without a record", false}} {
		t.Run(test.name, func(t *testing.T) {
			w := bootstrap.Writer{Client: dynamicfake.NewSimpleDynamicClient(runtime.NewScheme()), FieldManager: "test"}
			if test.begun {
				if _, err := w.Create(t.Context(), c, c.NewRecord("", time.Now())); err != nil {
					t.Fatal(err)
				}
			}
			if err := (&MembersReconciler{dynamic: w.Client}).ensureBootstrapRecord(t.Context(), c.Key, []v1alpha1.EtcdMember{member}); err != nil {
				t.Error(err)
			}
			after, err := w.Get(t.Context(), c)
			if err != nil || after == nil {
				t.Fatalf("there is no record: %v", err)
			}
			if err := c.CheckRecord(after); !bootstrap.IsRefused(err) {
				t.Errorf("it would continue: %v", err)
			}
			if id := bootstrap.Data(after)[v1alpha1.BootstrapKeyClusterID]; id != "c" {
				t.Errorf("the record has cluster %q, want c", id)
			}
		})
	}
}
