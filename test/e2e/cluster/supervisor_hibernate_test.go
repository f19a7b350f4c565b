package cluster

import (
	"context"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestSupervisorHibernate: a cluster that sleeps and loses all its disks stays down when it is woken, whatever became of its EtcdMembers.
func TestSupervisorHibernate(t *testing.T) {
	tier.In(t, tier.SoakMatrix)
	t.Parallel()
	k := startSupervisedPods(t, lab.EtcdOptions{})
	if _, err := k.etcd.Client(t).Put(t.Context(), "precious", "yes"); err != nil {
		t.Fatal(err)
	}
	// loseAll scales to nothing and deletes all claims, and with them all data.
	loseAll := func(t *testing.T) {
		k.etcd.Scale(t, 0)
		claims := k.lab.Client().CoreV1().PersistentVolumeClaims(k.namespace())
		for ordinal := range 3 {
			if err := claims.Delete(t.Context(), k.etcd.Claim(ordinal), metav1.DeleteOptions{}); err != nil {
				t.Fatal(err)
			}
		}
		e2e.WaitFor(t, e2e.Settled, "all claims are gone", func(ctx context.Context) error {
			list, err := claims.List(ctx, metav1.ListOptions{})
			if err == nil && len(list.Items) > 0 {
				err = e2e.ErrNotYet
			}
			return err
		})
	}
	// staysDown observes for a while that nobody starts anything.
	observed := 10 * time.Second
	if e2e.Soaking() {
		observed = time.Minute
	}
	staysDown := func(t *testing.T, clusterID v1alpha1.EtcdID, message string) {
		for _, pod := range k.etcd.Pods() {
			k.WantWaiting(t, pod, v1alpha1.ReasonNoPermit, message)
		}
		if r := k.plugin(t, "adopt", "sts/main", "--bootstrap"); r.Code != 3 {
			t.Errorf("adopt --bootstrap: %+v: want a refusal", r)
		} else {
			t.Logf("adopt --bootstrap: %s", strings.TrimSpace(r.Stderr))
		}
		looks := 0
		for begun := time.Now(); time.Since(begun) < observed && !t.Failed(); looks++ {
			for _, pod := range k.etcd.Pods() {
				k.runsNoEtcd(t, pod)
				m, err := k.get(t.Context(), pod)
				if err != nil {
					t.Fatal(err)
				}
				if m.Status.State != v1alpha1.StateNew || m.Status.ID != "" || m.Status.ClusterID != clusterID || m.Status.Transitions[len(m.Status.Transitions)-1].Reason != v1alpha1.ReasonNoPermit {
					t.Errorf("%s is %+v", pod, m.Status)
				}
			}
			time.Sleep(200 * time.Millisecond)
		}
		t.Logf("no etcd has run, in %d looks at each pod", looks)
	}

	e2e.Step(t, "with its EtcdMembers", func(t *testing.T) {
		was, err := k.get(t.Context(), "main-0")
		if err != nil {
			t.Fatal(err)
		}
		loseAll(t)
		k.scale(t, 3)
		staysDown(t, was.Status.ClusterID, "a second cluster is never bootstrapped")
	})
	e2e.Step(t, "with EtcdMembers that are adopted anew", func(t *testing.T) {
		loseAll(t)
		members := k.Client.Resource(v1alpha1.EtcdMemberResource).Namespace(k.namespace())
		for ordinal := range 3 {
			if err := members.Delete(t.Context(), k.etcd.Pod(ordinal), metav1.DeleteOptions{}); err != nil {
				t.Fatal(err)
			}
			if _, err := members.Get(t.Context(), k.etcd.Pod(ordinal), metav1.GetOptions{}); !apierrors.IsNotFound(err) {
				t.Fatalf("it is still there: %v", err)
			}
		}
		k.scale(t, 3)
		staysDown(t, "", "spec.bootstrap has no permit")
	})
}
