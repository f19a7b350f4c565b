package druid

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// The states of an EtcdOpsTask.
const (
	taskPending    = "Pending"
	taskInProgress = "InProgress"
	taskSucceeded  = "Succeeded"
	taskFailed     = "Failed"
	taskRejected   = "Rejected"
)

// opsTask has the fields of druid's EtcdOpsTask that the fake uses.
type opsTask struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		EtcdName string `json:"etcdName"`
		TTL      *int32 `json:"ttlSecondsAfterFinished,omitempty"`
		Config   struct {
			OnDemandSnapshot *struct {
				Type string `json:"type"`
			} `json:"onDemandSnapshot,omitempty"`
		} `json:"config"`
	} `json:"spec"`
	Status opsTaskStatus `json:"status"`
}

type opsTaskStatus struct {
	State              string         `json:"state,omitempty"`
	StartedAt          *metav1.Time   `json:"startedAt,omitempty"`
	LastTransitionTime *metav1.Time   `json:"lastTransitionTime,omitempty"`
	LastErrors         []lastError    `json:"lastErrors,omitempty"`
	LastOperation      *lastOperation `json:"lastOperation,omitempty"`
}

func (t *opsTask) completed() bool {
	return slices.Contains([]string{taskSucceeded, taskFailed, taskRejected}, t.Status.State)
}

func parseTask(o *unstructured.Unstructured) (*opsTask, error) {
	t := &opsTask{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, t); err != nil {
		return nil, fmt.Errorf("reading EtcdOpsTask %s/%s: %w", o.GetNamespace(), o.GetName(), err)
	}
	return t, nil
}

// reconcileTask admits and runs a task, and deletes the task when the TTL expires. A second unfinished task for the same Etcd is rejected.
func (op *Operator) reconcileTask(ctx context.Context, r reconcile.Request) (reconcile.Result, error) {
	o := object(opsTaskKind)
	if err := op.client.Get(ctx, r.NamespacedName, o); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	t, err := parseTask(o)
	if err != nil {
		return reconcile.Result{}, err
	}
	switch {
	case t.DeletionTimestamp != nil:
		return reconcile.Result{}, client.IgnoreNotFound(op.client.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))))
	case t.completed():
		ttl := time.Hour
		if t.Spec.TTL != nil {
			ttl = time.Duration(*t.Spec.TTL) * time.Second
		}
		if left := time.Until(t.Status.LastTransitionTime.Add(ttl)); left > 0 {
			return reconcile.Result{RequeueAfter: left}, nil
		}
		return reconcile.Result{}, client.IgnoreNotFound(op.client.Delete(ctx, o))
	case !controllerutil.ContainsFinalizer(o, opsTaskFinalizer):
		return reconcile.Result{}, op.client.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":["`+opsTaskFinalizer+`"]}}`)))
	case t.Status.State == "":
		return reconcile.Result{}, op.recordTask(ctx, o, t, taskPending, nil, nil)
	case t.Status.State == taskPending:
		return reconcile.Result{}, op.admitTask(ctx, o, t)
	default:
		return op.runTask(ctx, o, t)
	}
}

func (op *Operator) admitTask(ctx context.Context, o *unstructured.Unstructured, t *opsTask) error {
	reject := func(code, message, description string, cause error) error {
		err := codedError{"Admit", code, message, cause}
		op.Options.Logf("druid stand-in: EtcdOpsTask %s: %v", t.Name, err)
		return op.recordTask(ctx, o, t, taskRejected, &lastOperation{Type: "Admit", State: "Failed", Description: description}, &lastError{Code: code, Description: err.Error()})
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(opsTaskKind.GroupVersion().WithKind(opsTaskKind.Kind + "List"))
	if err := op.client.List(ctx, list, client.InNamespace(op.Namespace)); err != nil {
		return fmt.Errorf("listing the EtcdOpsTasks of namespace %s: %w", op.Namespace, err)
	}
	for i := range list.Items {
		other, err := parseTask(&list.Items[i])
		if err != nil {
			return err
		}
		if other.Name != t.Name && other.Spec.EtcdName == t.Spec.EtcdName && !other.completed() {
			return reject("ERR_DUPLICATE_TASK", "duplicate task found", "EtcdOpsTask for the same etcd is already in progress",
				fmt.Errorf("an EtcdOpsTask for etcd %s/%s is already present (task: %s)", t.Namespace, t.Spec.EtcdName, other.Name))
		}
	}
	e, err := op.get(ctx, t.Spec.EtcdName)
	switch {
	case apierrors.IsNotFound(err):
		return reject("ERR_GET_ETCD", "etcd not found", "Etcd object not found", err)
	case err != nil:
		return err
	case e.Spec.Backup.Store == nil:
		return reject("ERR_BACKUP_NOT_ENABLED", "backup is not enabled for etcd", "Backup is not enabled for etcd", errors.New("spec.backup.store is not set"))
	}
	if c := conditionOf(e, "Ready"); c == nil || c.Status != "True" {
		return reject("ERR_ETCD_NOT_READY", "etcd is not ready", "Etcd is not ready", errors.New("condition Ready is not True"))
	}
	return op.recordTask(ctx, o, t, taskInProgress, &lastOperation{Type: "Execution", State: "InProgress"}, nil)
}

// snapshotTimeout is druid's timeout for a delta snapshot.
const snapshotTimeout = time.Minute

// runTask asks the sidecars for a snapshot, by way of the Service.
func (op *Operator) runTask(ctx context.Context, o *unstructured.Unstructured, t *opsTask) (reconcile.Result, error) {
	kind := "full"
	if s := t.Spec.Config.OnDemandSnapshot; s != nil && s.Type != "" {
		kind = s.Type
	}
	request, cancel := context.WithTimeout(ctx, snapshotTimeout)
	defer cancel()
	_, err := op.kube.CoreV1().Services(op.Namespace).ProxyGet("http", t.Spec.EtcdName+"-client", fmt.Sprint(backupPort), "/snapshot/"+kind, nil).DoRaw(request)
	var answer apierrors.APIStatus
	switch {
	case err == nil:
		return reconcile.Result{}, op.recordTask(ctx, o, t, taskSucceeded, &lastOperation{Type: "Execution", State: "Completed", Description: "Snapshot created successfully"}, nil)
	case errors.As(err, &answer) && answer.Status().Code != 503:
		return reconcile.Result{}, op.recordTask(ctx, o, t, taskFailed, &lastOperation{Type: "Execution", State: "Failed", Description: "Failed to create snapshot"},
			&lastError{Code: "ERR_CREATE_SNAPSHOT", Description: err.Error()})
	default:
		// No sidecar responds.
		op.Options.Logf("druid stand-in: EtcdOpsTask %s: %v", t.Name, err)
		return reconcile.Result{RequeueAfter: op.Options.Timing.StatusSync}, nil
	}
}

// recordTask writes a task's status.
func (op *Operator) recordTask(ctx context.Context, o *unstructured.Unstructured, t *opsTask, state string, operation *lastOperation, failed *lastError) error {
	before, now, st := o.DeepCopy(), metav1.Now(), t.Status
	st.State, st.LastTransitionTime = state, &now
	if state == taskInProgress {
		st.StartedAt = &now
	}
	if operation != nil {
		operation.LastUpdateTime, operation.RunID = now, string(controller.ReconcileIDFromContext(ctx))
		st.LastOperation = operation
	}
	if failed != nil {
		failed.ObservedAt = now
		st.LastErrors = append(st.LastErrors, *failed)
	}
	status, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&st)
	if err != nil {
		return fmt.Errorf("writing the status of EtcdOpsTask %s/%s: %w", t.Namespace, t.Name, err)
	}
	o.Object["status"] = status
	if err := op.client.Status().Patch(ctx, o, client.MergeFrom(before)); err != nil {
		return fmt.Errorf("writing the status of EtcdOpsTask %s/%s: %w", t.Namespace, t.Name, err)
	}
	return nil
}
