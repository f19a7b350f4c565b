package executor

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// restoreObstacle is something that stops a restore until a person acts.
type restoreObstacle struct {
	cause func(*simRestore)
	// advice must be in the message of a task that the obstacle stops, and follow does exactly what the advice says.
	advice string
	follow func(*simRestore)
	// mayWaitAtFirst allows the task to wait before it has stopped the members.
	mayWaitAtFirst bool
}

var restoreObstacles = map[string]restoreObstacle{
	"nobody has confirmed": {
		cause:  func(r *simRestore) { r.s.task.Spec.Finish = nil },
		advice: "kubectl etcdmember rollout finish", mayWaitAtFirst: true,
		follow: func(r *simRestore) { r.s.task.Spec.Finish = new(true) },
	},
	"the template has a wrong image": {
		cause:  func(r *simRestore) { r.template = badTemplate },
		advice: "image etcd:typo can't be pulled. Fix the cause, for example in the pod template",
		follow: func(r *simRestore) { r.template = goodTemplate },
	},
	"another pod uses a PVC": {
		cause:  func(r *simRestore) { r.member("main-1").Claims[0].Holder = "pod backup" },
		advice: "pod backup prevents PVC data-main-1 from being replaced, and must be removed",
		follow: func(r *simRestore) { r.member("main-1").Claims[0].Holder = "" },
	},
	"a node is lost": {
		cause: func(r *simRestore) {
			if m := r.member("main-1"); m.Pod.Node != "" && !m.Claims[0].Placed() {
				m.Pod.Lost = true
			}
		},
		advice: "taint the node with node.kubernetes.io/out-of-service",
		follow: func(r *simRestore) { r.member("main-1").Pod.Fenced = true },
	},
}

// TestRestoreAdviceEndsTask causes each obstacle in each state of a restore, and follows the printed advice (safety rule 26). A task that waits
// must then continue automatically. After a refusal, the same command must succeed.
func TestRestoreAdviceEndsTask(t *testing.T) {
	for name, obstacle := range restoreObstacles {
		for policy, start := range map[string]func(testing.TB) *sim{"Parallel": newRestoreSim, "OrderedReady": newOrderedRestoreSim} {
			t.Run(name+"/"+policy, func(t *testing.T) {
				t.Parallel()
				stopped := 0
				for passes := 0; !t.Failed(); passes++ {
					s := start(t)
					command, e := s.task.DeepCopy(), s.executor()
					if s.passes(e, passes) {
						break
					}
					obstacle.cause(s.restore)
					ended := s.passes(e, 100)
					if st := s.task.Status; st.Phase != v1alpha1.TaskSucceeded {
						stopped++
						if !strings.Contains(st.Message, obstacle.advice) {
							t.Errorf("after %d passes, the task is %s (%s), want the advice %q", passes, st.Phase, st.Message, obstacle.advice)
						}
						if !ended && !s.recorded(restore.StopMembers) && !obstacle.mayWaitAtFirst {
							t.Errorf("after %d passes, the task waits for a person before its first change: %s", passes, st.Message)
						}
						obstacle.follow(s.restore)
						if ended {
							s.task, command.CreationTimestamp.Time = command, s.clock
						}
					}
					s.run(200)
					s.wantRestored()
				}
				if stopped == 0 {
					t.Error("the obstacle has never stopped the task")
				}
			})
		}
	}
}
