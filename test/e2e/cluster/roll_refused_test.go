package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// wantRejected asks for a task, and wants it to be refused before anything is done.
func (r *rollingCluster) wantRejected(t *testing.T, config, reason, words string, change ...func(*v1alpha1.EtcdMemberTask)) {
	t.Helper()
	task := r.ask(t, config, change...)
	task = r.follow(t, task.Name, e2e.Settled, nil)
	if task.Status.Phase != v1alpha1.TaskRejected || task.Status.Reason != reason || !strings.Contains(task.Status.Message, words) {
		t.Errorf("it is %s, %s: %s; want %s: %s", task.Status.Phase, task.Status.Reason, task.Status.Message, reason, words)
	}
	if task.Status.StartedAt != nil || len(task.Status.Steps) != 0 {
		t.Errorf("it was begun: %+v", task.Status.Steps)
	}
	r.wantNothingLeft(t, task)
}

// manifestOf is what a person has of a StatefulSet.
func manifestOf(set *appsv1.StatefulSet) *appsv1.StatefulSet {
	m := &appsv1.StatefulSet{Name: set.Name, Labels: set.Labels, Annotations: set.Annotations, Spec: *set.Spec.DeepCopy()}
	return m
}

// TestRollRefused: what must not be done is not begun, and says why.
func TestRollRefused(t *testing.T) {
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{StorageClass: lab.ClassStandard})
	ctx, ns, client := t.Context(), r.namespace(), r.lab.Client()
	before := r.claims(t)
	w := &labWorkload{lab: r.lab, etcd: r.etcd}
	pods := w.running(t)
	restored := r.ask(t, renew(1), func(task *v1alpha1.EtcdMemberTask) { // for later
		task.Spec.Desired = v1alpha1.DesiredAborted
	})

	t.Run("the storage class is missing", func(t *testing.T) {
		r.wantRejected(t, `{"rollVolumes":{"storageClassName":"no-such-class"}}`, v1alpha1.TaskReasonStorageClassMissing,
			"StorageClass no-such-class does not exist. Create the StorageClass, or correct the name (safety rule 16)")
	})
	t.Run("too small", func(t *testing.T) {
		r.wantRejected(t, `{"rollVolumes":{"size":"16Mi"}}`, v1alpha1.TaskReasonTooSmall, " 16Mi")
	})
	t.Run("a type that is not built", func(t *testing.T) {
		r.wantRejected(t, `{"snapshot":{"type":"Full"}}`, v1alpha1.TaskReasonNotSupported, "this version of the controller does not support tasks of this type")
		r.wantRejected(t, `{"rollVolumes":{"renew":true,"archive":{"mode":"KeepAside"}}}`, v1alpha1.TaskReasonNotSupported, "archive mode KeepAside is not supported yet")
	})
	t.Run("too late", func(t *testing.T) {
		r.wantRejected(t, renew(1), v1alpha1.TaskReasonExpired, "the task has not started by ", func(task *v1alpha1.EtcdMemberTask) {
			task.Spec.NotAfter = &metav1.Time{Time: time.Now().Add(-time.Minute)}
		})
	})
	t.Run("another member of the name", func(t *testing.T) {
		r.wantRejected(t, renew(1), v1alpha1.TaskReasonMemberReplaced, "EtcdMember main-1 has UID ", func(task *v1alpha1.EtcdMemberTask) {
			task.Spec.Members[1].UID = "00000000-0000-0000-0000-000000000000"
		})
	})
	t.Run("two budgets", func(t *testing.T) {
		budgets := client.PolicyV1().PodDisruptionBudgets(ns)
		budget := e2e.MustGet[*policyv1.PodDisruptionBudget](t)(budgets.Get(ctx, "main", metav1.GetOptions{}))
		_, err := budgets.Create(ctx, &policyv1.PodDisruptionBudget{Name: "second", Spec: budget.Spec}, metav1.CreateOptions{})
		e2e.NoError(t, err)
		r.wantRejected(t, renew(1), v1alpha1.TaskReasonTwoDisruptionBudgets, "PodDisruptionBudgets main and second select the same pods")
		e2e.NoError(t, budgets.Delete(ctx, "second", metav1.DeleteOptions{}))
	})
	t.Run("a volume that is never made, and a second task", func(t *testing.T) {
		waits := storagev1.VolumeBindingWaitForFirstConsumer
		nothing := e2e.MustGet[*storagev1.StorageClass](t)(client.StorageV1().StorageClasses().Create(ctx, &storagev1.StorageClass{
			Name: ns + "-nothing", Provisioner: "example.com/nothing", VolumeBindingMode: &waits,
		}, metav1.CreateOptions{}))
		t.Cleanup(func() {
			if err := client.StorageV1().StorageClasses().Delete(context.Background(), nothing.Name, metav1.DeleteOptions{}); err != nil {
				t.Error(err)
			}
		})
		config := `{"rollVolumes":{"storageClassName":"` + nothing.Name + `"}}`
		soon := func(task *v1alpha1.EtcdMemberTask) {
			task.Spec.ProgressDeadline = &metav1.Duration{Duration: 10 * time.Second}
		}
		a, b := r.ask(t, config, soon), r.ask(t, config, soon)
		var runs, other *v1alpha1.EtcdMemberTask
		e2e.WaitFor(t, e2e.Settled, "one waits and the other is rejected", func(ctx context.Context) error {
			a, b = r.task(ctx, t, a.Name), r.task(ctx, t, b.Name)
			if a == nil || b == nil {
				return e2e.ErrNotYet
			}
			if runs, other = a, b; a.Status.Phase == v1alpha1.TaskRejected {
				runs, other = b, a
			}
			if other.Status.Phase != v1alpha1.TaskRejected || runs.Status.Phase != v1alpha1.TaskWaiting {
				return fmt.Errorf("%s: %s, %s: %s", a.Status.Phase, a.Status.Message, b.Status.Phase, b.Status.Message)
			}
			return nil
		})
		if want := "task " + runs.Name + " is not finished on StatefulSet main, and a cluster runs only one task at a time. Run the command again when that task has ended. To follow that task, run 'kubectl etcdmember rollout status task/" + runs.Name + " -n " + runs.Namespace + "'"; other.Status.Reason != v1alpha1.TaskReasonOtherTask || other.Status.Message != want || other.Status.StartedAt != nil {
			t.Errorf("the other is %s: %s; want OtherTask: %s", other.Status.Reason, other.Status.Message, want)
		}
		// A third person is told the same.
		third := r.ask(t, renew(1))
		if third = r.follow(t, third.Name, e2e.Settled, nil); third.Status.Phase != v1alpha1.TaskRejected || third.Status.Reason != v1alpha1.TaskReasonOtherTask {
			t.Errorf("the third is %s, %s: %s", third.Status.Phase, third.Status.Reason, third.Status.Message)
		}
		e2e.WaitFor(t, e2e.Settled, "it is stalled", func(ctx context.Context) error {
			task := r.task(ctx, t, runs.Name)
			if task == nil || !meta.IsStatusConditionTrue(task.Status.Conditions, v1alpha1.ConditionStalled) {
				return e2e.ErrNotYet
			}
			if c := meta.FindStatusCondition(task.Status.Conditions, v1alpha1.ConditionStalled); task.Status.Phase != v1alpha1.TaskWaiting || c.Reason != v1alpha1.TaskReasonProvingStorage || !strings.HasPrefix(c.Message, "no progress for longer than 10s: in zone ") || !strings.Contains(c.Message, " has no volume yet") {
				return fmt.Errorf("%s: %s: %s", task.Status.Phase, c.Reason, c.Message)
			}
			return nil
		})
		r.desire(t, runs.Name, v1alpha1.DesiredAborted)
		if runs = r.follow(t, runs.Name, e2e.Settled, nil); runs.Status.Phase != v1alpha1.TaskAborted {
			t.Errorf("it has ended as %s: %s", runs.Status.Phase, runs.Status.Message)
		}
		e2e.WaitFor(t, e2e.Settled, "nothing is left of the proof", func(ctx context.Context) error {
			list, err := client.CoreV1().Pods(ns).List(ctx, metav1.ListOptions{LabelSelector: v1alpha1.LabelProofOf})
			if err == nil && len(list.Items) > 0 {
				err = fmt.Errorf("there are %d pods", len(list.Items))
			}
			return err
		})
		r.wantNothingLeft(t, runs)
	})
	t.Run("objects that come back from a backup", func(t *testing.T) {
		tasks, members := r.dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(ns), r.dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(ns)
		if restored = r.follow(t, restored.Name, e2e.Settled, nil); restored.Status.Phase != v1alpha1.TaskAborted {
			t.Fatalf("the task to be restored has ended as %s", restored.Status.Phase)
		}
		// A backup has spec and metadata; what comes back has another UID and no status.
		comeBack := func(o *unstructured.Unstructured) {
			o.SetUID("")
			o.SetResourceVersion("")
			o.SetManagedFields(nil)
			delete(o.Object, "status")
		}
		backup := e2e.MustGet[*unstructured.Unstructured](t)(tasks.Get(ctx, restored.Name, metav1.GetOptions{}))
		_ = unstructured.SetNestedField(backup.Object, string(v1alpha1.DesiredRun), "spec", "desired")
		backup.SetFinalizers(nil)
		comeBack(backup)
		e2e.NoError(t, tasks.Delete(ctx, restored.Name, metav1.DeleteOptions{}))
		member := e2e.MustGet[*unstructured.Unstructured](t)(members.Get(ctx, "main-2", metav1.GetOptions{}))
		e2e.NoError(t, members.Delete(ctx, "main-2", metav1.DeleteOptions{}))
		comeBack(member)
		e2e.WaitFor(t, e2e.Settled, "the EtcdMember comes back", func(ctx context.Context) error {
			_, err := members.Create(ctx, member, metav1.CreateOptions{})
			return err
		})
		e2e.WaitFor(t, e2e.Settled, "the task comes back", func(ctx context.Context) error {
			_, err := tasks.Create(ctx, backup, metav1.CreateOptions{})
			return err
		})
		again := r.follow(t, restored.Name, e2e.Settled, nil)
		if again.UID == restored.UID || again.Status.Phase != v1alpha1.TaskRejected || again.Status.Reason != v1alpha1.TaskReasonMemberReplaced || !strings.Contains(again.Status.Message, "A task that is restored from a backup does not run again") {
			t.Errorf("it is %s, %s: %s", again.Status.Phase, again.Status.Reason, again.Status.Message)
		}
		r.serving(t, "the members serve on")
	})

	for name, c := range r.claims(t) {
		if c.UID != before[name].UID {
			t.Errorf("claim %s was replaced", name)
		}
	}
	if d := cmp.Diff(pods, w.running(t)); d != "" {
		t.Errorf("pods changed (-before +now):\n%s", d)
	}
	r.wantEqual(t)
}

// limit refuses pods that request less than members do, as the pod that proves the storage does at first.
func (r *rollingCluster) limit(t *testing.T) {
	t.Helper()
	_, err := r.lab.Client().CoreV1().LimitRanges(r.namespace()).Create(t.Context(), &corev1.LimitRange{
		Name: "least",
		Spec: corev1.LimitRangeSpec{Limits: []corev1.LimitRangeItem{{
			Type: corev1.LimitTypeContainer, Min: lab.MemberResources().Requests,
		}}},
	}, metav1.CreateOptions{})
	e2e.NoError(t, err)
}

// TestRollGitOps: somebody makes the old StatefulSet again whenever it is not there or not as it was. The task ends, or goes on where
// it was faster; it never deletes the set a second time, and no pod dies.
func TestRollGitOps(t *testing.T) {
	tier.In(t, tier.SoakRest)
	t.Parallel()
	r := startRolling(t, lab.EtcdOptions{StorageClass: lab.ClassStandard})
	r.limit(t)
	before, recorder := r.claims(t), r.record(t)
	w := &labWorkload{lab: r.lab, etcd: r.etcd}
	pods := w.running(t)
	sets := r.lab.Client().AppsV1().StatefulSets(r.namespace())
	manifest := manifestOf(e2e.MustGet[*appsv1.StatefulSet](t)(sets.Get(t.Context(), "main", metav1.GetOptions{})))

	ctx, stop := context.WithCancel(t.Context())
	var deleted, gone []types.UID // by the tool, and by anybody
	watched := make(chan struct{})
	events, err := sets.Watch(ctx, metav1.ListOptions{})
	e2e.NoError(t, err)
	go func() {
		defer close(watched)
		for e := range events.ResultChan() {
			if set, ok := e.Object.(*appsv1.StatefulSet); ok && e.Type == watch.Deleted {
				gone = append(gone, set.UID)
			}
		}
	}()
	synced := make(chan struct{})
	go func() {
		defer close(synced)
		orphan := metav1.DeletePropagationOrphan
		for ctx.Err() == nil {
			set, err := sets.Get(ctx, "main", metav1.GetOptions{})
			switch {
			case apierrors.IsNotFound(err):
				_, _ = sets.Create(ctx, manifest.DeepCopy(), metav1.CreateOptions{})
			case err == nil && *set.Spec.VolumeClaimTemplates[0].Spec.StorageClassName != lab.ClassStandard:
				// Such tools look at intervals. One that did not would be the second deletion itself.
				time.Sleep(5 * time.Second)
				if sets.Delete(ctx, "main", metav1.DeleteOptions{PropagationPolicy: &orphan, Preconditions: &metav1.Preconditions{UID: &set.UID}}) == nil {
					deleted = append(deleted, set.UID)
				}
			}
			time.Sleep(100 * time.Millisecond)
		}
	}()

	task := r.ask(t, rollToExpandable)
	task = r.follow(t, task.Name, rollWithin, nil)
	time.Sleep(5 * time.Second) // The tool may be in its interval, and gets one more turn.
	stop()
	<-synced
	events.Stop()
	<-watched
	if n := len(steps(task, "OrphanSet")); n != 1 {
		t.Errorf("the task has recorded %d deletions of the StatefulSet", n)
	}
	ours := slices.DeleteFunc(slices.Clone(gone), func(uid types.UID) bool { return slices.Contains(deleted, uid) })
	t.Logf("%s: %d StatefulSets are gone, of which the tool has deleted %d", task.Status.Phase, len(gone), len(deleted))
	if len(ours) != 1 {
		t.Errorf("the task has deleted StatefulSets %v", ours)
	}
	switch task.Status.Phase {
	case v1alpha1.TaskFailed:
		if task.Status.Reason != v1alpha1.TaskReasonSetRecreated || !strings.Contains(task.Status.Message, "such as a GitOps tool") {
			t.Errorf("it has failed: %s: %s", task.Status.Reason, task.Status.Message)
		}
		// Between two looks of the tool the task may have replaced members, and finished each.
		rolled, now := in(task, v1alpha1.TaskMemberDone), w.running(t)
		for _, pod := range rolled {
			delete(pods, pod)
			delete(now, pod)
		}
		if d := cmp.Diff(pods, now); d != "" {
			t.Errorf("pods changed (-before +now):\n%s", d)
		}
		r.wantRolledOnly(t, task, before, rolled...)
	case v1alpha1.TaskSucceeded:
		r.wantRolled(t, task, before, lab.ClassExpandable, "384Mi")
	default:
		t.Errorf("it has ended as %s: %s", task.Status.Phase, task.Status.Message)
	}
	r.wantHistory(t, recorder, 1)
	r.wantEqual(t)
}
