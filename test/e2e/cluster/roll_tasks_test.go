package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
)

// succeeds asks for a task, and wants it to succeed.
func (r *rollingCluster) succeeds(t *testing.T, config string, change ...func(*v1alpha1.EtcdMemberTask)) *v1alpha1.EtcdMemberTask {
	t.Helper()
	task := r.ask(t, config, change...)
	task = r.follow(t, task.Name, rollWithin, nil)
	if task.Status.Phase != v1alpha1.TaskSucceeded {
		t.Fatalf("the task has ended as %s: %s: %s", task.Status.Phase, task.Status.Reason, task.Status.Message)
	}
	r.wantNothingLeft(t, task)
	return task
}

// wantLeaderLast checks in what order members were worked on, and that the first leader had handed that over before.
func wantLeaderLast(t *testing.T, task *v1alpha1.EtcdMemberTask, leader string, names ...step.Name) {
	t.Helper()
	order, moved := steps(task, names...), steps(task, step.TransferLeader)
	if len(order) != 3 || order[2] != leader || !slices.Equal(moved, []string{leader}) {
		t.Errorf("%s led; the order was %v, and leadership was handed over by %v", leader, order, moved)
	}
}

// sizes are the members' databases, in bytes.
func (r *rollingCluster) sizes(t *testing.T) map[string]int64 {
	t.Helper()
	sizes := map[string]int64{}
	for _, pod := range r.etcd.Pods() {
		s, err := r.patientAsker(t, pod).Status(t.Context())
		e2e.NoError(t, err)
		sizes[pod] = s.DBSize
	}
	return sizes
}

// TestRollTasks carries out one after the other, on one cluster, what replaces no volume.
func TestRollTasks(t *testing.T) {
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{StorageClass: lab.ClassExpandable, Size: "384Mi", QuotaBytes: 64 << 20, Mutate: func(set *appsv1.StatefulSet) {
		set.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
	}})
	w := &labWorkload{lab: r.lab, etcd: r.etcd}
	claims := r.claims(t)
	sameClaims := func(t *testing.T) {
		t.Helper()
		for name, c := range r.claims(t) {
			if old := claims[name]; c.UID != old.UID || c.Spec.VolumeName != old.Spec.VolumeName {
				t.Errorf("claim %s is another (volume %s, and before %s)", name, c.Spec.VolumeName, old.Spec.VolumeName)
			}
		}
	}

	e2e.Step(t, "move the leader", func(t *testing.T) {
		recorder, pods, leader := r.record(t), w.running(t), r.etcd.Leader(t)
		to := r.followers(t)[1]
		r.succeeds(t, `{"moveLeader":{"to":"`+to+`"}}`)
		if now := r.etcd.Leader(t); now != to {
			t.Errorf("%s leads: want %s", now, to)
		}
		task := r.succeeds(t, `{"moveLeader":{}}`)
		if now := r.etcd.Leader(t); now == to || len(task.Status.Steps) != 1 || task.Status.Steps[0].Object != now {
			t.Errorf("%s leads, and it was to be another than %s: %+v", now, to, task.Status.Steps)
		}
		t.Logf("at first %s led", leader)
		r.wantHistory(t, recorder, 2)
		if d := cmp.Diff(pods, w.running(t)); d != "" {
			t.Errorf("pods changed (-before +now):\n%s", d)
		}
	})

	e2e.Step(t, "defragment", func(t *testing.T) {
		pods, client := w.running(t), r.etcd.Client(t)
		var revision int64
		for i := range 40 {
			put, err := client.Put(t.Context(), fmt.Sprint("garbage/", i), strings.Repeat("x", 500<<10))
			e2e.NoError(t, err)
			revision = put.Header.Revision
		}
		deleted, err := client.Delete(t.Context(), "garbage/", clientv3.WithPrefix())
		e2e.NoError(t, err)
		_, err = client.Compact(t.Context(), deleted.Header.Revision, clientv3.WithCompactPhysical())
		e2e.NoError(t, err)
		t.Logf("written up to revision %d, compacted at %d", revision, deleted.Header.Revision)
		e2e.WaitFor(t, e2e.Settled, "what was deleted is free on all members", func(ctx context.Context) error {
			// Pages are free only after another commit.
			if _, err := client.Put(ctx, "garbage", ""); err != nil {
				return err
			}
			for _, pod := range r.etcd.Pods() {
				if s, err := r.asker(t, pod).Status(ctx); err != nil || s.DBSizeInUse > s.DBSize/2 {
					return fmt.Errorf("%s: %+v %v", pod, s, err)
				}
			}
			return nil
		})
		before, leader, writer := r.sizes(t), r.etcd.Leader(t), r.write(t)
		task := r.succeeds(t, `{"defragment":{}}`)
		after := r.sizes(t)
		for pod, size := range after {
			if size > before[pod]/2 {
				t.Errorf("the database of %s has %d bytes, and had %d", pod, size, before[pod])
			}
		}
		t.Logf("databases: %v, and before %v", after, before)
		wantLeaderLast(t, task, leader, step.DefragmentMember)
		writer.Want(t, "writes during the defragmentation", quorumGap)
		r.finish(t, writer)
		r.wantEqual(t)
		if d := cmp.Diff(pods, w.running(t)); d != "" {
			t.Errorf("pods changed (-before +now):\n%s", d)
		}
		// There is nothing to be gained by another time, so no member is stopped for it.
		task = r.succeeds(t, `{"defragment":{}}`)
		if skipped := in(task, v1alpha1.TaskMemberSkipped); len(skipped) != 3 || len(task.Status.Steps) != 0 {
			t.Errorf("of %v, %v were skipped: %+v", r.etcd.Pods(), skipped, task.Status.Steps)
		}
	})

	e2e.Step(t, "free a full cluster", func(t *testing.T) {
		client := r.etcd.Client(t)
		var err error
		for i := 0; err == nil; i++ { // old versions of one key fill the databases
			if i > 300 {
				t.Fatalf("after %d writes the cluster is not full", i)
			}
			_, err = client.Put(t.Context(), "garbage", strings.Repeat("x", 500<<10))
		}
		if !errors.Is(err, rpctypes.ErrNoSpace) {
			t.Fatalf("a full cluster refuses a write: %v", err)
		}
		task := r.succeeds(t, `{"defragment":{"compactAfter":"1s","disarm":true}}`)
		if got := steps(task, step.DefragmentMember, step.ProbeWrites); len(got) != 4 {
			t.Errorf("members were defragmented, and writes tried, %d times", len(got))
		}
		if _, err := client.Put(t.Context(), "garbage", ""); err != nil {
			t.Errorf("the cluster still refuses writes: %v", err)
		}
		for pod, size := range r.sizes(t) {
			if size > 16<<20 {
				t.Errorf("the database of %s still has %d bytes", pod, size)
			}
		}
		if alarms, err := client.AlarmList(t.Context()); err != nil || len(alarms.Alarms) != 0 {
			t.Errorf("alarms %v: %v", alarms, err)
		}
		r.wantEqual(t)
	})

	e2e.Step(t, "roll pods", func(t *testing.T) {
		recorder, pods, leader := r.record(t), w.running(t), r.etcd.Leader(t)
		_, err := r.lab.Client().AppsV1().StatefulSets(r.namespace()).Patch(t.Context(), "main", types.StrategicMergePatchType,
			[]byte(`{"spec":{"template":{"metadata":{"annotations":{"example.com/new":"true"}}}}}`), metav1.PatchOptions{})
		e2e.NoError(t, err)
		task := r.succeeds(t, `{"rollPods":{"soak":"1s"}}`)
		evidence(t, task)
		wantLeaderLast(t, task, leader, step.EvictPod)
		r.serving(t, "all members serve")
		for pod, now := range w.running(t) {
			if old := pods[pod]; now.UID == old.UID || now.Revision == old.Revision || r.etcd.GetPod(t, pod).Annotations["example.com/new"] != "true" {
				t.Errorf("pod %s is %+v, and was %+v", pod, now, old)
			}
		}
		sameClaims(t)
		r.wantHistory(t, recorder, 1)
		r.wantEqual(t)
	})

	e2e.Step(t, "grow in place", func(t *testing.T) {
		recorder, pods := r.record(t), w.running(t)
		before := map[string]uint64{}
		for name := range claims {
			before[name] = r.lab.VolumeOf(t, r.namespace(), name).Size
		}
		task := r.succeeds(t, `{"rollVolumes":{"size":"512Mi","soak":"1s"}}`)
		if m := task.Status.Workload.Method; m != v1alpha1.VolumesExpanded || len(task.Status.Archives) != 0 || len(steps(task, step.DeleteClaim, step.EvictPod, step.DeletePod)) != 0 {
			t.Errorf("the method was %s: %+v", m, task.Status)
		}
		sameClaims(t)
		for name, c := range r.claims(t) {
			has := c.Status.Capacity[corev1.ResourceStorage]
			if now := r.lab.VolumeOf(t, r.namespace(), name).Size; has.String() != "512Mi" || now <= before[name] {
				t.Errorf("claim %s has %s, and its file system %d bytes of before %d", name, has.String(), now, before[name])
			}
		}
		set := e2e.MustGet[*appsv1.StatefulSet](t)(r.lab.Client().AppsV1().StatefulSets(r.namespace()).Get(t.Context(), "main", metav1.GetOptions{}))
		if got := set.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests[corev1.ResourceStorage]; got.String() != "512Mi" || set.Spec.UpdateStrategy.Type != appsv1.OnDeleteStatefulSetStrategyType {
			t.Errorf("the StatefulSet asks for %s, its strategy is %s", got.String(), set.Spec.UpdateStrategy.Type)
		}
		if d := cmp.Diff(pods, w.running(t)); d != "" {
			t.Errorf("pods changed (-before +now):\n%s", d)
		}
		r.wantHistory(t, recorder, 0)
		r.wantEqual(t)
	})
}
