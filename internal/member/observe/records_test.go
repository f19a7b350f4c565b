package observe

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestRejoinKeepsLoss(t *testing.T) {
	m := running(t, 1, false)
	m.sample(nil)
	m.sample(func(s *Sample) { restart(s); s.Revision = 20 })
	lossy := m.status.LastRestoration
	for _, id := range []v1alpha1.EtcdID{"b", "e"} {
		m.sample(nil)
		m.sample(func(s *Sample) { restart(s); s.ID, s.Replicas = id, 3 })
		c := meta.FindStatusCondition(m.status.Conditions, v1alpha1.ConditionEarlierWritesLost)
		if m.status.LastRestoration.Type != v1alpha1.RestorationFromLeader || c == nil {
			t.Fatalf("after the rejoin: %s, %+v", m.restoration(), c)
		}
		if c.Status != metav1.ConditionTrue || c.Message != lossy.Message || !c.LastTransitionTime.Equal(lossy.StartTime) {
			t.Errorf("%+v does not describe %+v", c, lossy)
		}
	}
	m.sample(func(s *Sample) { restoreTask(s); s.ClusterID, s.Revision = "d", 1000 })
	if c := meta.FindStatusCondition(m.status.Conditions, v1alpha1.ConditionEarlierWritesLost); c != nil {
		t.Errorf("after a restore: %+v", c)
	}
}

func TestRestoreDropsSnapshots(t *testing.T) {
	m := running(t, 1, true)
	m.sample(func(s *Sample) { s.Snapshots = &v1alpha1.Snapshots{LastFull: &v1alpha1.Snapshot{Name: "old"}} })
	if m.sample(func(s *Sample) { s.Snapshots = nil }); m.status.Snapshots == nil {
		t.Fatal("the snapshots are not kept between two listings")
	}
	if m.sample(func(s *Sample) { restoreTask(s); s.ClusterID, s.Revision = "d", 1000 }); m.status.Snapshots != nil {
		t.Errorf("after a restore: %+v", m.status.Snapshots)
	}
}

func TestVolumeMismatch(t *testing.T) {
	m := running(t, 3, true)
	m.sample(func(s *Sample) { s.Volume = &v1alpha1.Volume{Volume: "pv-1", VolumeHandle: "disk-1"} })
	for range 2 {
		m.logs("Validation mode: full", "Failed initialization: won't initialize ETCD because wrong ETCD volume is mounted")
	}
	if all := m.status.VolumeMismatches; len(all) != 1 || all[0].VolumeID != "disk-1" || *all[0].NumRestarts != 1 || all[0].FixedAt != nil {
		t.Fatalf("on the wrong volume: %+v", all)
	}
	if m.logs("Validation mode: full", "Successfully initialized data directory"); m.status.VolumeMismatches[0].FixedAt == nil {
		t.Error("the mismatch is not fixed on the right volume")
	}
}

func TestDefragmentationReason(t *testing.T) {
	m := running(t, 3, false)
	m.now.Tasks = []v1alpha1.EtcdMemberTask{{Status: v1alpha1.EtcdMemberTaskStatus{Members: []v1alpha1.TaskMemberStatus{
		{Name: "main-0", Defragmentations: new(int32(1)), StartedAt: stamp(t0), FinishedAt: stamp(t0.Add(time.Minute))},
	}}}}
	m.sample(nil)
	for _, want := range []string{v1alpha1.DefragmentationReasonTask, ""} {
		if m.sample(func(s *Sample) { s.Etcd.Defragmentations++ }); m.status.LastDefragmentation.Reason != want {
			t.Errorf("%+v, want reason %q", m.status.LastDefragmentation, want)
		}
		m.now.At = m.now.At.Add(5 * time.Minute)
	}
}
