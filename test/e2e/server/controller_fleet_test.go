package server

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/controller"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/taskclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
)

// wantTask waits until a namespace has a task of which something is true.
func (s *apiServer) wantTask(t *testing.T, namespace, what string, is func(v1alpha1.EtcdMemberTask) bool) v1alpha1.EtcdMemberTask {
	t.Helper()
	var found v1alpha1.EtcdMemberTask
	e2e.WaitFor(t, e2e.Settled, "a task in "+namespace+" "+what, func(context.Context) error {
		tasks := s.tasks(t, namespace)
		i := slices.IndexFunc(tasks, is)
		if i < 0 {
			return fmt.Errorf("the tasks are %+v", tasks)
		}
		found = tasks[i]
		return nil
	})
	return found
}

// TestControllerForFleet has a controller that may disrupt one cluster.
func TestControllerForFleet(t *testing.T) {
	t.Parallel()
	s := fleetServer(t)
	startController(t, s.controllerConfig(t, "controller"), controller.ManagerOptions{}, controller.Options{MaxDisruptedClusters: 1, AgentImage: "agent"})

	t.Run("queue", func(t *testing.T) {
		s.hibernated(t, "first", "main", "csi")
		s.plugin(t, "roll-volumes", "main", "-n", "first", "--storage-class=fast", "--yes", "--wait=false").Contains(t, 0, "created")
		s.wantTask(t, "first", "has started", func(k v1alpha1.EtcdMemberTask) bool { return k.Status.StartedAt != nil }) // and no pod ever runs

		rollable(t, s, "second")
		s.plugin(t, "roll-pods", "main", "-n", "second", "--yes", "--wait=false", "--not-after=15s").Contains(t, 0, "created")
		queued := s.wantTask(t, "second", "is queued", func(k v1alpha1.EtcdMemberTask) bool { return task.Queued(&k) })
		s.plugin(t, "clusters", "-n", "second").Contains(t, 0, "roll-pods:Queued")

		made := task.New(task.Key(&queued), queued.Spec.Members[:1], v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}, task.Options{})
		s.in(t, "second", taskResource, e2e.MustGet[*unstructured.Unstructured](t)(taskclient.Object(made)))
		repair := s.wantTask(t, "second", "repairs beside the queue", func(k v1alpha1.EtcdMemberTask) bool { return k.Spec.Config.Replace != nil && task.PickedUp(&k) })
		if reason := repair.Status.Reason; reason == v1alpha1.TaskReasonQueued || reason == v1alpha1.TaskReasonOtherTask {
			t.Errorf("the repair waits for a roll: %+v", repair.Status)
		}
		s.merge(t, "second", taskResource, repair.Name, `{"spec":{"desired":"Aborted","force":true}}`)
		s.wantTask(t, "second", "has ended", func(k v1alpha1.EtcdMemberTask) bool { return k.Status.Phase.Finished() && len(k.Finalizers) == 0 })

		time.Sleep(time.Until(queued.Spec.NotAfter.Add(time.Second)))
		s.plugin(t, "rollout", "abort", "main", "-n", "first", "--force", "--yes", "--wait=false").Contains(t, 0)
		left := s.wantTask(t, "second", "has left the queue", func(k v1alpha1.EtcdMemberTask) bool { return k.Name == queued.Name && !task.Queued(&k) })
		if left.Status.Phase != v1alpha1.TaskPending {
			t.Errorf("it must wait for its members, after its first notAfter: %+v", left.Status)
		}
	})

	t.Run("nothing is left while the StatefulSet is recreated", func(t *testing.T) {
		const ns = "never-adopted"
		s.hibernated(t, ns, "main", "csi", func(obj *unstructured.Unstructured) {
			templates, _, _ := unstructured.NestedSlice(obj.Object, "spec", "volumeClaimTemplates")
			e2e.NoError(t, unstructured.SetNestedField(templates[0].(map[string]any), "fast", "spec", "storageClassName"))
			set(t, obj, templates, "spec", "volumeClaimTemplates")
		})
		e2e.NoError(t, s.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(ns).DeleteCollection(t.Context(), metav1.DeleteOptions{}, metav1.ListOptions{}))
		old := s.get(t, ns, e2e.StatefulSets, "main").GetUID()
		s.plugin(t, "roll-volumes", "main", "-n", ns, "--storage-class=slow", "--yes", "--wait=false").Contains(t, 0, "only the workload's settings are updated")
		e2e.WaitFor(t, e2e.Settled, "there is a new StatefulSet", func(ctx context.Context) error {
			now, err := s.Dynamic.Resource(e2e.StatefulSets).Namespace(ns).Get(ctx, "main", metav1.GetOptions{})
			if err != nil || now.GetUID() != old {
				return err
			}
			if now.GetDeletionTimestamp() != nil { // as the garbage collector does
				s.merge(t, ns, e2e.StatefulSets, "main", `{"metadata":{"finalizers":null}}`)
			}
			return fmt.Errorf("the tasks are %+v", s.tasks(t, ns))
		})
	})

	t.Run("a standing order", func(t *testing.T) {
		ns := rollable(t, s, "ordered")
		order := func(args ...string) e2e.Result {
			return s.plugin(t, append([]string{"replace", "-n", ns, "--automatic-after"}, args...)...)
		}
		annotation := func(name string) string { return s.get(t, ns, e2e.StatefulSets, "main").GetAnnotations()[name] }
		order("10m", "main-1").Contains(t, 2, "Name only the cluster")
		order("10m", "main").Contains(t, 0, "statefulset.apps/main configured")
		order("10m", "main").Contains(t, 0, "statefulset.apps/main unchanged")

		// The controller finds that the recorded task is gone.
		s.merge(t, ns, e2e.StatefulSets, "main", `{"metadata":{"annotations":{"`+v1alpha1.AnnotationReplaceRecord+`":"{\"task\":\"gone\"}"}}}`)
		e2e.Eventually(t, e2e.Settled, func() error {
			if r := s.plugin(t, "doctor", "main", "-n", ns, "--live=false"); !strings.Contains(r.Stdout, "task/gone was deleted") {
				return fmt.Errorf("%+v", r)
			}
			return nil
		})
		order("10m", "main").Contains(t, 0, "statefulset.apps/main configured")
		if record := annotation(v1alpha1.AnnotationReplaceRecord); strings.Contains(record, "stopped") || !strings.Contains(record, "replaced") {
			t.Errorf("after the repeated command, the record is %s", record)
		}
		order("none", "main").Contains(t, 0, "configured")
		if after := annotation(v1alpha1.AnnotationReplaceAfter); after != "" {
			t.Errorf("the order stays: %s", after)
		}

		s.merge(t, ns, e2e.StatefulSets, "main", `{"spec":{"replicas":1}}`)
		order("10m", "main").Contains(t, 3, "fewer than three members")
	})

	t.Run("defragmentation by schedule", func(t *testing.T) {
		ns := rollable(t, s, "scheduled")
		for i, inUse := range []string{"190Mi", "50Mi", "50Mi"} {
			s.publishAs(t, ns, fmt.Sprint("main-", i), `{"publishedAt":"NOW","publishedBy":{"type":"Agent"},"dbSize":"200Mi","dbSizeInUse":"`+inUse+`"}`)
		}
		s.plugin(t, "defrag", "main", "-n", ns, "--schedule=nightly").Contains(t, 2, "is not a cron schedule")
		s.plugin(t, "defrag", "main", "-n", ns, "--schedule=@daily", "--compact").Contains(t, 2, "--compact can't be used with --schedule")
		s.plugin(t, "defrag", "main", "-n", ns, "--schedule=*/5 * * * *", "--minimum-free=45%", "--minimum-size=100Mi").Contains(t, 0, "statefulset.apps/main configured")
		made := s.wantTask(t, ns, "defragments", func(k v1alpha1.EtcdMemberTask) bool { return k.Spec.Config.Defragment != nil })
		if len(made.Spec.Members) != 2 || *made.Spec.Config.Defragment.MinimumFreePercent != 45 {
			t.Errorf("%+v", made.Spec)
		}
		s.plugin(t, "defrag", "main", "-n", ns, "--schedule=none").Contains(t, 0, "configured")
		if text, has := s.get(t, ns, e2e.StatefulSets, "main").GetAnnotations()[v1alpha1.AnnotationDefragSchedule]; has {
			t.Errorf("the schedule stays: %s", text)
		}
	})
}
