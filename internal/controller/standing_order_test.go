package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var orderedKey = model.Key{Namespace: "n", Kind: model.KindStatefulSet, Name: "main"}

// orderWorld is an API server with one StatefulSet that has a standing order of 10m. Every reading of the cluster finds a proof.
type orderWorld struct {
	client.Client
	t       *testing.T
	now     time.Time
	set     *appsv1.StatefulSet
	members []v1alpha1.EtcdMember
	tasks   []v1alpha1.EtcdMemberTask
	created int
	r       *orderReconciler
	events  *events.FakeRecorder
}

func newOrderWorld(t *testing.T) *orderWorld {
	w := &orderWorld{t: t, now: time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC), set: keptStatefulSet(3), events: events.NewFakeRecorder(100)}
	w.set.Annotations = map[string]string{v1alpha1.AnnotationReplaceAfter: "10m"}
	w.r = &orderReconciler{cache: w, server: w, client: w, recorder: w.events, now: func() time.Time { return w.now }}
	w.r.propose = func(context.Context, model.Key) (*v1alpha1.EtcdMemberTask, error) {
		return newAutomaticTask(orderedKey, fmt.Sprint("auto-", w.created)), nil
	}
	w.breakMember("main-1")
	return w
}

func newAutomaticTask(key model.Key, name string) *v1alpha1.EtcdMemberTask {
	config := v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{Automatic: &v1alpha1.AutomaticReplacement{Cause: v1alpha1.CauseVolumeGone}}}
	t := task.New(key, []v1alpha1.TaskMember{{Name: "main-1"}}, config, task.Options{})
	t.Name = name
	return t
}

func (w *orderWorld) breakMember(name string) {
	m := v1alpha1.EtcdMember{Name: name}
	m.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionUnknown, LastTransitionTime: metav1.NewTime(w.now)}}
	w.members = append(w.members, m)
}

func (w *orderWorld) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	into, isTask := o.(*v1alpha1.EtcdMemberTask)
	if !isTask {
		return oneSet{set: w.set}.Get(ctx, key, o)
	}
	for _, t := range w.tasks {
		if t.Name == key.Name {
			t.DeepCopyInto(into)
			return nil
		}
	}
	return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
}

func (w *orderWorld) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	namespace := (&client.ListOptions{}).ApplyOptions(options).Namespace
	switch l := list.(type) {
	case *v1alpha1.EtcdMemberList:
		l.Items = slices.Clone(w.members)
	case *v1alpha1.EtcdMemberTaskList:
		l.Items = slices.DeleteFunc(slices.Clone(w.tasks), func(t v1alpha1.EtcdMemberTask) bool { return namespace != "" && t.Namespace != namespace })
	}
	return nil
}

func (w *orderWorld) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	o.SetCreationTimestamp(metav1.NewTime(w.now))
	w.tasks, w.created = append(w.tasks, *o.(*v1alpha1.EtcdMemberTask)), w.created+1
	return nil
}

func (w *orderWorld) Delete(_ context.Context, o client.Object, _ ...client.DeleteOption) error {
	w.tasks = slices.DeleteFunc(w.tasks, func(t v1alpha1.EtcdMemberTask) bool { return t.Name == o.GetName() })
	return nil
}

func (w *orderWorld) Patch(_ context.Context, o client.Object, _ client.Patch, _ ...client.PatchOption) error {
	w.set = o.(*appsv1.StatefulSet)
	return nil
}

// after lets time pass, and wants that many tasks to have been created in all.
func (w *orderWorld) after(d time.Duration, created int) {
	w.t.Helper()
	w.now = w.now.Add(d)
	for range 2 { // A changed record causes a second reconciliation.
		if _, err := w.r.Reconcile(w.t.Context(), orderedKey); err != nil {
			w.t.Fatal(err)
		}
	}
	if w.created != created {
		w.t.Fatalf("%d tasks were created, want %d. The annotations are %v", w.created, created, w.set.Annotations)
	}
}

// end ends the last task a minute from now.
func (w *orderWorld) end(phase v1alpha1.TaskPhase, steps ...v1alpha1.TaskStep) {
	w.t.Helper()
	w.now = w.now.Add(time.Minute)
	w.tasks[len(w.tasks)-1].Status = v1alpha1.EtcdMemberTaskStatus{Phase: phase, FinishedAt: new(metav1.NewTime(w.now)), Steps: steps}
	w.after(0, w.created)
}

// resume does what the repeated command does.
func (w *orderWorld) resume() {
	record := safety.ParseOrderRecord(w.set.Annotations[v1alpha1.AnnotationReplaceRecord])
	record.Stopped = ""
	w.set.Annotations[v1alpha1.AnnotationReplaceRecord] = safety.FormatOrderRecord(record)
}

func (w *orderWorld) wantEvent(text string) {
	w.t.Helper()
	for len(w.events.Events) > 0 {
		if strings.Contains(<-w.events.Events, text) {
			return
		}
	}
	w.t.Errorf("no Event says %q", text)
}

func TestOrderBeginsOnceADay(t *testing.T) {
	w := newOrderWorld(t)
	w.after(9*time.Minute, 0)
	w.after(time.Minute, 1)
	w.wantEvent("AutomaticReplacement task/auto-0 replaces main-1, because the volume of main-1 no longer exists")
	w.after(time.Hour, 1)
	w.end(v1alpha1.TaskSucceeded)
	delete(w.set.Annotations, v1alpha1.AnnotationReplaceRecord) // A tool has replaced the annotations.
	w.after(time.Hour, 1)
	w.tasks = nil
	w.after(23*time.Hour-time.Second, 1)
	w.after(time.Second, 2)
}

func TestOrderRetriesRejection(t *testing.T) {
	w := newOrderWorld(t)
	w.after(10*time.Minute, 1)
	w.end(v1alpha1.TaskRejected)
	w.after(9*time.Minute, 1)
	w.after(time.Minute, 2)
	if len(w.tasks) != 1 {
		t.Errorf("the rejected task is kept: %+v", w.tasks)
	}
}

func TestOrderStops(t *testing.T) {
	for _, phase := range []v1alpha1.TaskPhase{v1alpha1.TaskFailed, v1alpha1.TaskAborted} {
		w := newOrderWorld(t)
		w.after(10*time.Minute, 1)
		w.end(phase)
		w.wantEvent("AutomaticReplacementStopped")
		w.after(time.Hour, 1)
		w.resume()
		w.after(0, 2) // The first task has replaced nothing.

		w.end(phase, v1alpha1.TaskStep{Name: "RemoveMember"})
		w.resume()
		w.after(23*time.Hour, 2)
		w.after(time.Hour, 3)

		w.tasks = nil
		w.after(0, 3)
		w.after(48*time.Hour, 3)

		manual := newAutomaticTask(orderedKey, "manual")
		manual.Spec.Config.Replace.Automatic = nil
		w.tasks = append(w.tasks, *manual)
		w.end(v1alpha1.TaskFailed)
		w.now = w.now.Add(time.Minute)
		w.tasks[0].Status.Phase = v1alpha1.TaskSucceeded
		w.after(0, 4)
	}
}

func TestOrderWaitsForOthers(t *testing.T) {
	w := newOrderWorld(t)
	w.breakMember("main-2")
	w.after(time.Hour, 0)
	w.members = w.members[:1]

	w.tasks = []v1alpha1.EtcdMemberTask{*task.New(orderedKey, nil, v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}, task.Options{})}
	w.after(0, 0)

	w.tasks = []v1alpha1.EtcdMemberTask{*newAutomaticTask(model.Key{Namespace: "other", Kind: model.KindStatefulSet, Name: "main"}, "other")}
	w.after(0, 0)
	w.tasks[0].Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue, Message: "no progress"}}
	w.after(0, 1)
}

// TestOrderWithStaleCache has a cache that lacks the task which the reconciler has just created.
func TestOrderWithStaleCache(t *testing.T) {
	w := newOrderWorld(t)
	w.after(10*time.Minute, 1)
	w.r.cache = &orderWorld{set: w.set, members: w.members}
	w.after(time.Minute, 1)
	if record := safety.ParseOrderRecord(w.set.Annotations[v1alpha1.AnnotationReplaceRecord]); !record.IsTaskUnfinished() {
		t.Errorf("the record is %+v", record)
	}
	if isBusy, err := w.r.isAnyOrderAtWork(t.Context()); err != nil || !isBusy {
		t.Errorf("another cluster's task could begin: %v", err)
	}
}

func TestOrderReportsObstacle(t *testing.T) {
	w := newOrderWorld(t)
	w.r.propose = func(context.Context, model.Key) (*v1alpha1.EtcdMemberTask, error) {
		return nil, errors.New("an alarm is raised")
	}
	w.after(10*time.Minute, 0)
	w.wantEvent("NotReplaced main-1 is not replaced automatically: an alarm is raised")

	for _, value := range []string{"4m", "soon", ""} {
		w = newOrderWorld(t)
		w.set.Annotations[v1alpha1.AnnotationReplaceAfter] = value
		w.after(time.Hour, 0)
	}
}
