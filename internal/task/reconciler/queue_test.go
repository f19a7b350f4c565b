package reconciler

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

// TestQueueLimit has passes in random order see a cache that is behind. The limit must hold, and all tasks must get their turn.
func TestQueueLimit(t *testing.T) {
	for seed := range seeds.Range(t, 100) {
		random, now := rand.New(rand.NewPCG(seed, 0)), time.Unix(1e9, 0)
		tasks := make([]v1alpha1.EtcdMemberTask, 12)
		for i := range tasks {
			tasks[i].Name, tasks[i].Spec.Config.RollPods = fmt.Sprint(i), &v1alpha1.RollPods{}
		}
		var cache []v1alpha1.EtcdMemberTask
		q := &queue{
			limit: 1 + random.IntN(4), reservedSlots: map[types.NamespacedName]bool{}, now: func() time.Time { return now },
			list: func(context.Context) ([]v1alpha1.EtcdMemberTask, error) { return cache, nil },
		}
		running, ended := 0, 0
		for passes := 0; ended < len(tasks); passes++ {
			if now = now.Add(300 * time.Millisecond); random.IntN(10) == 0 {
				cache = append([]v1alpha1.EtcdMemberTask(nil), tasks...)
			}
			k := &tasks[random.IntN(len(tasks))]
			key := client.ObjectKeyFromObject(k)
			switch {
			case k.Status.Phase.Finished(), q.Keeps(t.Context(), key):
				continue
			case k.Status.StartedAt == nil:
				k.Status = v1alpha1.EtcdMemberTaskStatus{Phase: v1alpha1.TaskPending, Reason: v1alpha1.TaskReasonQueued}
				if admitted, _ := q.Admits(t.Context(), k); admitted {
					k.Status, running = v1alpha1.EtcdMemberTaskStatus{Phase: v1alpha1.TaskRunning, StartedAt: &metav1.Time{Time: now}}, running+1
				}
			case random.IntN(3) == 0:
				k.Status.Phase, running, ended = v1alpha1.TaskSucceeded, running-1, ended+1
			}
			if q.Settle(key, k); running > q.limit || passes > 1e5 {
				t.Fatalf("seed %d: %d tasks run with a limit of %d, and %d have ended", seed, running, q.limit, ended)
			}
		}
	}
}
