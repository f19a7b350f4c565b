package reconciler

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/executor"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// queueViewFor is how long all passes share one view of the cached tasks.
const queueViewFor = time.Second

// queue limits how many clusters are disrupted at the same time. Each running task uses one slot. Waiting tasks get a slot in the order of
// their creation.
type queue struct {
	limit int
	// list returns all tasks from a cache. Do not modify the returned tasks.
	list func(context.Context) ([]v1alpha1.EtcdMemberTask, error)
	now  func() time.Time

	mu sync.Mutex
	// reservedSlots has the tasks to which this process has given a slot. The cache may not show that yet.
	reservedSlots map[types.NamespacedName]bool
	// started has the tasks that use a slot according to the cache. line has the position of each queued task. seen is when both were
	// computed.
	started   map[types.NamespacedName]bool
	positions map[types.NamespacedName]int
	seen      time.Time
}

func newQueue(limit int, cache client.Reader) executor.Queue {
	if limit == 0 {
		return nil
	}
	return &queue{limit: limit, now: time.Now, reservedSlots: map[types.NamespacedName]bool{}, list: func(ctx context.Context) ([]v1alpha1.EtcdMemberTask, error) {
		tasks := &v1alpha1.EtcdMemberTaskList{}
		err := cache.List(ctx, tasks, client.UnsafeDisableDeepCopy)
		return tasks.Items, err
	}}
}

// isDisrupting reports whether a task currently uses a slot.
func isDisrupting(t *v1alpha1.EtcdMemberTask) bool {
	typ, _ := task.TypeOf(t.Spec.Config)
	return typ.Has(task.Maintains|task.Repairs) && !task.OnlyVerifies(t.Spec.Config) && t.Status.StartedAt != nil && !t.Status.Phase.Finished()
}

func (q *queue) refresh(ctx context.Context) error {
	if age := q.now().Sub(q.seen); age >= 0 && age < queueViewFor {
		return nil
	}
	tasks, err := q.list(ctx)
	if err != nil {
		return fmt.Errorf("listing EtcdMemberTasks, to count the clusters under disruption: %w", err)
	}
	q.started, q.positions, q.seen = map[types.NamespacedName]bool{}, map[types.NamespacedName]int{}, q.now()
	var queued []v1alpha1.EtcdMemberTask
	for i := range tasks {
		switch t := &tasks[i]; {
		case isDisrupting(t):
			q.started[client.ObjectKeyFromObject(t)] = true
		case task.Queued(t) && task.Attended(t) && t.DeletionTimestamp == nil:
			queued = append(queued, *t)
		}
	}
	slices.SortFunc(queued, func(a, b v1alpha1.EtcdMemberTask) int { return strings.Compare(a.Namespace, b.Namespace) }) // The cache is unordered.
	task.Sort(queued)
	for i := range queued {
		q.positions[client.ObjectKeyFromObject(&queued[i])] = i
	}
	return nil
}

// hasFreeSlot reports whether a slot is left for a task, after counting the tasks that are ahead in the queue.
func (q *queue) hasFreeSlot(key types.NamespacedName) bool {
	before, inLine := q.positions[key]
	if !inLine {
		before = len(q.positions)
	}
	taken := len(q.started)
	for other := range q.reservedSlots {
		if at, queued := q.positions[other]; !q.started[other] && (!queued || at > before) {
			taken++
		}
	}
	return q.reservedSlots[key] || taken+before < q.limit
}

// Keeps reports whether a task is queued and must keep waiting. It sends no request.
func (q *queue) Keeps(ctx context.Context, key types.NamespacedName) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	err := q.refresh(ctx)
	_, queued := q.positions[key]
	return err == nil && queued && !q.hasFreeSlot(key)
}

// Admits reports whether a task may start in this pass. If so, a slot is reserved until Settle is called.
func (q *queue) Admits(ctx context.Context, t *v1alpha1.EtcdMemberTask) (bool, error) {
	if typ, _ := task.TypeOf(t.Spec.Config); !typ.Has(task.Maintains) || t.Spec.Desired == v1alpha1.DesiredPaused {
		return true, nil
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	key := client.ObjectKeyFromObject(t)
	if err := q.refresh(ctx); err != nil || !q.hasFreeSlot(key) {
		return false, err
	}
	q.reservedSlots[key] = true
	return true, nil
}

// Settle is called at the end of each pass. Only a task that has started keeps its slot, so that unhealthy clusters do not block the
// others. t is nil if the task is gone.
func (q *queue) Settle(key types.NamespacedName, t *v1alpha1.EtcdMemberTask) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if t != nil && isDisrupting(t) {
		q.reservedSlots[key] = true
	} else {
		delete(q.reservedSlots, key)
	}
}

func (q *queue) Limit() int { return q.limit }
