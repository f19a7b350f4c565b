package embed

import (
	"testing"

	druid "github.com/gardener/etcd-druid/api/core/v1alpha1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// operator is the reconciler with an API server that has the Etcd main with three members.
type operator struct {
	*testing.T
	client client.Client
	ops    *OpsTask
}

func newOperator(t *testing.T, config v1alpha1.TaskConfig, more ...client.Object) *operator {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{AddToScheme, v1alpha1.AddToScheme} {
		if err := add(scheme); err != nil {
			t.Fatal(err)
		}
	}
	ops := &OpsTask{Namespace: "etcd", Name: "new-config", UID: "ops", Spec: OpsTaskSpec{EtcdName: "main", Config: config}}
	objects := append(more, ops)
	for _, name := range []string{"main-0", "main-1", "main-2", "other-0"} {
		m := &v1alpha1.EtcdMember{Namespace: "etcd", Name: name, UID: types.UID("uid-" + name), Labels: map[string]string{v1alpha1.LabelPartOf: "main"}}
		m.Spec.ClusterRef = v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindEtcd, Name: name[:len(name)-2]}
		objects = append(objects, m)
	}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).WithStatusSubresource(&OpsTask{}, &v1alpha1.EtcdMemberTask{}).Build()
	return &operator{T: t, client: c, ops: ops}
}

// reconcile makes one pass, and returns the OpsTask as it is then.
func (o *operator) reconcile() druid.EtcdOpsTaskStatus {
	o.Helper()
	key := client.ObjectKeyFromObject(o.ops)
	if _, err := (&OpsTaskReconciler{Client: o.client}).Reconcile(o.Context(), ctrl.Request{NamespacedName: key}); err != nil {
		o.Fatal(err)
	}
	if err := o.client.Get(o.Context(), key, o.ops); err != nil {
		o.Fatal(err)
	}
	if o.ops.Status.State == nil || o.ops.Status.LastOperation == nil {
		o.Fatalf("nothing is reported: %+v", o.ops.Status)
	}
	return o.ops.Status
}

func (o *operator) task() *v1alpha1.EtcdMemberTask {
	o.Helper()
	t := &v1alpha1.EtcdMemberTask{}
	if err := o.client.Get(o.Context(), client.ObjectKeyFromObject(o.ops), t); err != nil {
		o.Fatal(err)
	}
	return t
}

// becomes has the EtcdMemberTask's executor write its status.
func (o *operator) becomes(phase v1alpha1.TaskPhase, reason string, stalled metav1.ConditionStatus) {
	o.Helper()
	t := o.task()
	t.Status.Phase, t.Status.Reason, t.Status.Message = phase, reason, "because of "+reason
	t.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionStalled, Status: stalled, Reason: reason}}
	if err := o.client.Status().Update(o.Context(), t); err != nil {
		o.Fatal(err)
	}
}

var rollPods = v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}

func TestOpsTask(t *testing.T) {
	o := newOperator(t, rollPods)
	if s := o.reconcile(); *s.State != druid.TaskStatePending {
		t.Errorf("just created: %s", *s.State)
	}
	made := o.task()
	if made.Spec.Config.RollPods == nil || made.Spec.ClusterRef.Name != "main" || !metav1.IsControlledBy(made, o.ops) {
		t.Errorf("the task: %+v", made)
	}
	if m := made.Spec.Members; len(m) != 3 || m[0] != (v1alpha1.TaskMember{Name: "main-0", UID: "uid-main-0"}) {
		t.Errorf("its members: %+v", m)
	}
	for _, step := range []struct {
		phase   v1alpha1.TaskPhase
		reason  string
		stalled metav1.ConditionStatus
		want    druid.TaskState
		errors  int
	}{
		{v1alpha1.TaskRunning, "EvictPod", metav1.ConditionFalse, druid.TaskStateInProgress, 0},
		{v1alpha1.TaskWaiting, v1alpha1.TaskReasonQuorumAtRisk, metav1.ConditionFalse, druid.TaskStateInProgress, 0},
		{v1alpha1.TaskWaiting, v1alpha1.TaskReasonQuorumAtRisk, metav1.ConditionTrue, druid.TaskStateInProgress, 1},
		{v1alpha1.TaskWaiting, v1alpha1.TaskReasonQuorumAtRisk, metav1.ConditionTrue, druid.TaskStateInProgress, 1}, // once
		{"Resting", "New", metav1.ConditionFalse, druid.TaskStateInProgress, 1},
		{v1alpha1.TaskSucceeded, v1alpha1.TaskReasonSucceeded, metav1.ConditionFalse, druid.TaskStateSucceeded, 1},
	} {
		o.becomes(step.phase, step.reason, step.stalled)
		s := o.reconcile()
		if *s.State != step.want || len(s.LastErrors) != step.errors || s.LastOperation.Description != step.reason+": because of "+step.reason {
			t.Errorf("%s: state %s, operation %+v, errors %+v", step.phase, *s.State, s.LastOperation, s.LastErrors)
		}
	}
	if e := o.ops.Status.LastErrors[0]; e.Code != v1alpha1.TaskReasonQuorumAtRisk {
		t.Errorf("its error: %+v", e)
	}
	if op := o.ops.Status.LastOperation; op.State != druid.LastOperationStateCompleted {
		t.Errorf("its last operation: %+v", op)
	}
	// When the EtcdMemberTask is removed after its time, nothing starts again.
	if err := o.client.Delete(t.Context(), o.task()); err != nil {
		t.Fatal(err)
	}
	if s := o.reconcile(); *s.State != druid.TaskStateSucceeded {
		t.Errorf("after its task is gone: %s", *s.State)
	}
}

func TestOpsTaskEnds(t *testing.T) {
	for _, c := range []struct {
		phase  v1alpha1.TaskPhase
		reason string
		want   druid.TaskState
	}{
		{v1alpha1.TaskRejected, v1alpha1.TaskReasonOtherTask, druid.TaskStateRejected},
		{v1alpha1.TaskFailed, v1alpha1.TaskReasonClusterGone, druid.TaskStateFailed},
		{v1alpha1.TaskAborted, v1alpha1.TaskReasonAborted, druid.TaskStateFailed},
	} {
		o := newOperator(t, rollPods)
		o.reconcile()
		o.becomes(c.phase, c.reason, metav1.ConditionFalse)
		s := o.reconcile()
		if *s.State != c.want || len(s.LastErrors) != 1 || string(s.LastErrors[0].Code) != c.reason || s.LastOperation.State != druid.LastOperationStateFailed {
			t.Errorf("%s: %s, %+v, %+v", c.phase, *s.State, s.LastErrors, s.LastOperation)
		}
	}
}

func TestOpsTaskRejected(t *testing.T) {
	taken := &v1alpha1.EtcdMemberTask{Namespace: "etcd", Name: "new-config"}
	for name, o := range map[string]*operator{
		"Invalid":   newOperator(t, v1alpha1.TaskConfig{}),
		"NameTaken": newOperator(t, rollPods, taken),
	} {
		if s := o.reconcile(); *s.State != druid.TaskStateRejected || string(s.LastErrors[0].Code) != name {
			t.Errorf("%s: %s, %+v", name, *s.State, s.LastErrors)
		}
	}
}

// TestOpsTaskLosesItsTask: an operation that has begun does not begin again.
func TestOpsTaskLosesItsTask(t *testing.T) {
	o := newOperator(t, rollPods)
	o.reconcile()
	begun := o.task()
	now := metav1.Now()
	begun.Status.Phase, begun.Status.StartedAt = v1alpha1.TaskRunning, &now
	if err := o.client.Status().Update(t.Context(), begun); err != nil {
		t.Fatal(err)
	}
	o.reconcile()
	if err := o.client.Delete(t.Context(), begun); err != nil {
		t.Fatal(err)
	}
	if s := o.reconcile(); *s.State != druid.TaskStateFailed || s.LastErrors[0].Code != "TaskDeleted" {
		t.Errorf("%s, %+v", *s.State, s.LastErrors)
	}
}
