// Package taskclient creates, finds, pauses, confirms and aborts EtcdMemberTasks through the API server.
package taskclient

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Client reads and changes tasks.
type Client struct {
	Dynamic      dynamic.Interface
	FieldManager string
	DryRun       kubeapi.DryRun
}

func (c Client) in(namespace string) dynamic.ResourceInterface {
	return c.Dynamic.Resource(v1alpha1.EtcdMemberTaskResource).Namespace(namespace)
}

// ErrMayExist is wrapped in the error of Create if the failed request may still have created the task.
var ErrMayExist = errors.New("the task may have been created")

// Create creates a task, or returns what a dry run would create.
func (c Client) Create(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*unstructured.Unstructured, error) {
	obj, err := Object(t)
	if err != nil || c.DryRun == kubeapi.DryRunClient {
		return obj, err
	}
	created, err := c.in(t.Namespace).Create(ctx, obj, metav1.CreateOptions{
		FieldManager: c.FieldManager, DryRun: c.DryRun.Options(), FieldValidation: metav1.FieldValidationStrict,
	})
	if err == nil {
		return created, nil
	}
	switch denial := kubeapi.NamespaceDenial(err); {
	case denial != "":
		return nil, failure.Refusef("no task was created, because %s", denial)
	case (ctx.Err() != nil || kubeapi.Unanswered(err)) && c.DryRun == kubeapi.DryRunNone:
		return nil, fmt.Errorf("%w: %w; %s", ErrMayExist, err, SeeHistory(t))
	case apierrors.IsBadRequest(err) && t.Spec.Config.Restore != nil && t.Spec.Config.Restore.ReadOlderArchives != nil:
		t = t.DeepCopy()
		t.Spec.Config.Restore.ReadOlderArchives = nil // Schema 9 lacks the field, and its controller reads all archives.
		return c.Create(ctx, t)
	case apierrors.IsBadRequest(err) && strings.Contains(err.Error(), "unknown field"):
		// This finds an old installation for a user who may not read the controller's Deployment.
		return nil, failure.Refusef("no task was created, because the CustomResourceDefinition of EtcdMemberTask is too old: %w. "+
			"Upgrade it and the controller with %s, or upgrade the Helm chart", err, advice.Plugin("install").Quoted())
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("the CustomResourceDefinition of EtcdMemberTask is not installed, or namespace %s does not exist; "+
			"run '%s': %w", t.Namespace, advice.Plugin("install"), err)
	}
	typ, _ := task.TypeOf(t.Spec.Config)
	return nil, kubeapi.Explain(err, "create a task of type %s in namespace %s", typ, t.Namespace)
}

// CheckNamespace refuses if the controller does not work in a namespace. It uses a dry run, because most users cannot read the installation.
// Other errors are left to the request that creates the real task.
func (c Client) CheckNamespace(ctx context.Context, namespace string, config v1alpha1.TaskConfig) error {
	const name = "namespace-check"
	probe := &v1alpha1.EtcdMemberTask{Namespace: namespace, Name: name, Spec: v1alpha1.EtcdMemberTaskSpec{
		ClusterRef: v1alpha1.ClusterReference{Kind: v1alpha1.ClusterKindStatefulSet, Name: name},
		Members:    []v1alpha1.TaskMember{{Name: name, UID: name}},
		Config:     config,
	}}
	probe.SetGroupVersionKind(v1alpha1.EtcdMemberTaskKind)
	c.DryRun = kubeapi.DryRunServer
	if _, err := c.Create(ctx, probe); failure.IsRefused(err) {
		return err
	}
	return nil
}

// Annotate sets an annotation of a task. If from is not nil, the call fails unless the current value equals *from.
func (c Client) Annotate(ctx context.Context, t *v1alpha1.EtcdMemberTask, key string, from *string, to string) error {
	kind, patch := types.MergePatchType, any(map[string]any{"metadata": map[string]any{"uid": t.UID, "annotations": map[string]string{key: to}}})
	if path := "/metadata/annotations/" + strings.ReplaceAll(key, "/", "~1"); from != nil {
		kind, patch = types.JSONPatchType, []map[string]string{{"op": "test", "path": path, "value": *from}, {"op": "replace", "path": path, "value": to}}
	}
	body, err := json.Marshal(patch)
	if err == nil {
		_, err = c.in(t.Namespace).Patch(ctx, t.Name, kind, body, metav1.PatchOptions{FieldManager: c.FieldManager})
	}
	if err != nil {
		return kubeapi.Explain(err, "annotate task/%s in namespace %s", t.Name, t.Namespace)
	}
	return nil
}

// Withdraw deletes a task. A task that has changed since being read may have started, and is not deleted.
func (c Client) Withdraw(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	err := c.in(t.Namespace).Delete(ctx, t.Name, metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &t.UID, ResourceVersion: &t.ResourceVersion}})
	if err != nil && !apierrors.IsConflict(err) && !apierrors.IsNotFound(err) {
		return kubeapi.Explain(err, "delete task/%s in namespace %s", t.Name, t.Namespace)
	}
	return nil
}

// SeeHistory names the command that lists the tasks of a task's cluster.
func SeeHistory(t *v1alpha1.EtcdMemberTask) string {
	return fmt.Sprintf("see '%s'", advice.Plugin("rollout history").For(task.Key(t)))
}

// Get reads a task.
func (c Client) Get(ctx context.Context, namespace, name string) (*v1alpha1.EtcdMemberTask, error) {
	obj, err := c.in(namespace).Get(ctx, name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("no task/%s in namespace %s. By default, finished tasks are kept for a week. See '%s'",
			name, namespace, advice.Plugin("rollout history").In(namespace))
	case err != nil:
		return nil, kubeapi.Explain(err, "read task/%s in namespace %s", name, namespace)
	}
	return Typed(obj)
}

// List returns the tasks in a namespace, oldest first. An empty namespace means all namespaces. skipped is called for each task that cannot
// be decoded.
func (c Client) List(ctx context.Context, namespace string, skipped func(error)) ([]v1alpha1.EtcdMemberTask, error) {
	return c.Select(ctx, namespace, "", skipped)
}

// Select is like List, but returns only the tasks that match a label selector.
func (c Client) Select(ctx context.Context, namespace, selector string, skipped func(error)) ([]v1alpha1.EtcdMemberTask, error) {
	objects, err := kubeapi.ListAll(ctx, c.in(namespace), selector)
	switch {
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("the CustomResourceDefinition of EtcdMemberTask is not installed; run '%s': %w", advice.Plugin("install"), err)
	case err != nil && namespace == "":
		return nil, kubeapi.Explain(err, "list EtcdMemberTasks in all namespaces")
	case err != nil:
		return nil, kubeapi.Explain(err, "list EtcdMemberTasks in namespace %s", namespace)
	}
	var tasks []v1alpha1.EtcdMemberTask
	for i := range objects {
		t, err := Typed(&objects[i])
		if err != nil {
			skipped(err)
			continue
		}
		tasks = append(tasks, *t)
	}
	task.Sort(tasks)
	return tasks, nil
}
