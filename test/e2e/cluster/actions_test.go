package cluster

import (
	"context"
	"fmt"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/druid"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

const retainAction = `{"id":"retain","type":"Archive","archive":{"mode":"RetainVolume"}}`

// TestActionsDruid runs Defragment and Archive on the members of an Etcd, which have no agent.
func TestActionsDruid(t *testing.T) {
	t.Parallel()
	r, _ := startRollingDruid(t, druid.EtcdOptions{StorageClass: lab.ClassStandard})
	r.defragmentByActions(t)
	r.retainByActions(t)
}

// defragmentByActions frees 8 MiB in each database, and requests Defragment of all members at once.
func (r *rollingCluster) defragmentByActions(t *testing.T) {
	t.Helper()
	client, pods := r.etcd.Client(t), r.etcd.Pods()
	for range 8 {
		e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "garbage", strings.Repeat("x", 1<<20)))
	}
	last := e2e.MustGet[*clientv3.PutResponse](t)(client.Put(t.Context(), "garbage", "small"))
	e2e.MustGet[*clientv3.CompactResponse](t)(client.Compact(t.Context(), last.Header.Revision, clientv3.WithCompactPhysical()))
	for _, pod := range pods {
		member := r.patientAsker(t, pod)
		e2e.WaitFor(t, e2e.Settled, pod+" reports the free space", func(ctx context.Context) error {
			_, _ = client.Put(ctx, "garbage", "small") // etcd updates the size in use when it commits.
			s, err := member.Status(ctx)
			if err == nil && s.DBSize-s.DBSizeInUse < 6<<20 {
				err = fmt.Errorf("%d of %d bytes are in use", s.DBSizeInUse, s.DBSize)
			}
			return err
		})
	}
	for _, pod := range pods {
		r.Act(t, pod, `{"id":"defragment","type":"Defragment"}`)
	}
	for _, pod := range pods {
		r.WantAction(t, pod, "defragment", v1alpha1.OutcomeSucceeded, "Defragmented")
		if s, err := r.patientAsker(t, pod).Status(t.Context()); err != nil || s.DBSize > 2<<20 {
			t.Errorf("after the defragmentation, %s reports %+v, %v", pod, s, err)
		}
	}
	r.Act(t, pods[0], `{"id":"again","type":"Defragment"}`)
	r.WantAction(t, pods[0], "again", v1alpha1.OutcomeSucceeded, "Skipped")
}

// retainByActions requests Archive with mode RetainVolume of all members at once.
func (r *rollingCluster) retainByActions(t *testing.T) {
	t.Helper()
	claims := r.claims(t)
	for _, pod := range r.etcd.Pods() {
		r.Act(t, pod, retainAction)
	}
	for i, pod := range r.etcd.Pods() {
		got, want := r.WantAction(t, pod, "retain", v1alpha1.OutcomeSucceeded, "Archived").Location, claims[r.etcd.Claim(i)].Spec.VolumeName
		volume := e2e.MustGet[*corev1.PersistentVolume](t)(r.lab.Client().CoreV1().PersistentVolumes().Get(t.Context(), want, metav1.GetOptions{}))
		if policy := volume.Spec.PersistentVolumeReclaimPolicy; got != want || policy != corev1.PersistentVolumeReclaimRetain {
			t.Errorf("%s reports location %q, and its volume %s has reclaim policy %s", pod, got, want, policy)
		}
	}
}
