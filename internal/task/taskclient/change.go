package taskclient

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// EndedError means that a task has ended, and can no longer be changed.
type EndedError struct{ Task *v1alpha1.EtcdMemberTask }

func (e *EndedError) Error() string {
	return fmt.Sprintf("task/%s in namespace %s has ended: %s. There is nothing to pause, resume or abort", e.Task.Name, e.Task.Namespace, e.Task.Status.Phase)
}

// SetDesired pauses, resumes or aborts a task.
func (c Client) SetDesired(ctx context.Context, t *v1alpha1.EtcdMemberTask, desired v1alpha1.TaskDesired) (*v1alpha1.EtcdMemberTask, error) {
	return c.patchSpec(ctx, t, specPatch{
		fields: fmt.Sprintf(`"desired":%q`, desired), field: "desired", value: string(desired),
		needed: func(t *v1alpha1.EtcdMemberTask) (bool, error) { return needsDesired(t, desired) },
		set:    func(t *v1alpha1.EtcdMemberTask) { t.Spec.Desired = desired },
	})
}

// Force aborts a task without waiting for its members.
func (c Client) Force(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	t, err := c.patchSpec(ctx, t, specPatch{
		fields: `"desired":"Aborted","force":true`, field: "force", value: "true",
		needed: func(t *v1alpha1.EtcdMemberTask) (bool, error) {
			_, err := needsDesired(t, v1alpha1.DesiredAborted)
			return !t.Status.Phase.Finished() && !isForced(t), err
		},
		set: func(t *v1alpha1.EtcdMemberTask) { t.Spec.Desired, t.Spec.Force = v1alpha1.DesiredAborted, new(true) },
	})
	if err == nil && !t.Status.Phase.Finished() && !isForced(t) {
		return nil, fmt.Errorf("task/%s in namespace %s is being aborted, but the installed version does not support --force. Run '%s', and then repeat this command", t.Name, t.Namespace, advice.Plugin("install"))
	}
	return t, err
}

func isForced(t *v1alpha1.EtcdMemberTask) bool { return ptr.Deref(t.Spec.Force, false) }

func needsDesired(t *v1alpha1.EtcdMemberTask, desired v1alpha1.TaskDesired) (bool, error) {
	switch {
	case t.Status.Phase == v1alpha1.TaskAborted && desired == v1alpha1.DesiredAborted:
		return false, nil
	case t.Status.Phase.Finished():
		return false, &EndedError{t}
	case t.Spec.Desired == v1alpha1.DesiredAborted && desired != v1alpha1.DesiredAborted:
		return false, fmt.Errorf("task/%s in namespace %s is being aborted and cannot be resumed. Create another task when this task has ended", t.Name, t.Namespace)
	}
	return t.Spec.Desired != desired, nil
}

// Finish confirms a task that is waiting before an irreversible step.
func (c Client) Finish(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*v1alpha1.EtcdMemberTask, error) {
	return c.patchSpec(ctx, t, specPatch{
		fields: `"finish":true`, field: "finish", value: "true",
		needed: needsFinish, set: func(t *v1alpha1.EtcdMemberTask) { t.Spec.Finish = new(true) },
	})
}

func needsFinish(t *v1alpha1.EtcdMemberTask) (bool, error) {
	typ, _ := task.TypeOf(t.Spec.Config)
	switch {
	case !typ.Has(task.NeedsFinish):
		return false, fmt.Errorf("task/%s in namespace %s is neither an upgrade nor a restore, and needs no confirmation", t.Name, t.Namespace)
	case t.Status.Phase.Finished():
		return false, &EndedError{t}
	case t.Spec.Desired == v1alpha1.DesiredAborted:
		return false, fmt.Errorf("task/%s in namespace %s is being aborted. Create another task when this task has ended", t.Name, t.Namespace)
	}
	return t.Spec.Finish == nil || !*t.Spec.Finish, nil
}

// specPatch is a change of a field in a task's spec.
type specPatch struct {
	// fields has the JSON fields to set in the spec. field and value describe the change in error messages.
	fields, field, value string
	// needed reports whether the task must be changed, or returns an error if the change is not possible. set applies the change in memory,
	// for a client-side dry run.
	needed func(*v1alpha1.EtcdMemberTask) (bool, error)
	set    func(*v1alpha1.EtcdMemberTask)
}

// patchSpec patches a task's spec, with the resourceVersion as a precondition. After a conflict, it reads the task again and retries,
// because the controller writes the status often.
func (c Client) patchSpec(ctx context.Context, t *v1alpha1.EtcdMemberTask, p specPatch) (*v1alpha1.EtcdMemberTask, error) {
	resource := c.in(t.Namespace)
	for {
		if needed, err := p.needed(t); err != nil || !needed {
			return t, err
		}
		if c.DryRun == kubeapi.DryRunClient {
			p.set(t)
			return t, nil
		}
		patch := fmt.Sprintf(`{"metadata":{"uid":%q,"resourceVersion":%q},"spec":{%s}}`, t.UID, t.ResourceVersion, p.fields)
		obj, err := resource.Patch(ctx, t.Name, types.MergePatchType, []byte(patch),
			metav1.PatchOptions{FieldManager: c.FieldManager, DryRun: c.DryRun.Options()})
		if err == nil {
			return Typed(obj)
		}
		if !apierrors.IsConflict(err) {
			return nil, kubeapi.Explain(err, "set spec.%s of task/%s in namespace %s to %s", p.field, t.Name, t.Namespace, p.value)
		}
		uid := t.UID
		if t, err = c.Get(ctx, t.Namespace, t.Name); err != nil {
			return nil, err
		}
		if t.UID != uid {
			return nil, fmt.Errorf("task/%s in namespace %s was replaced by another task of that name. Check the new task first", t.Name, t.Namespace)
		}
	}
}

// WhatNext describes how the controller will react to SetDesired.
func WhatNext(t *v1alpha1.EtcdMemberTask, desired v1alpha1.TaskDesired) string {
	name := "task/" + t.Name
	if t.Status.Phase.Finished() {
		return name + " is already aborted"
	}
	ends := map[v1alpha1.TaskDesired]string{v1alpha1.DesiredPaused: "pauses", v1alpha1.DesiredAborted: "ends"}[desired]
	if ends == "" {
		return name + " continues"
	}
	typ, _ := task.TypeOf(t.Spec.Config)
	orForce := ". If the task gets stuck, end it with " + advice.Plugin("rollout abort --force").ForTask(t.Namespace, t.Name).Quoted()
	switch member, set := pastPointOfNoReturn(t); {
	case t.Status.StartedAt == nil && desired == v1alpha1.DesiredAborted:
		return name + " has not started, and ends as soon as a controller reads the request"
	case isForced(t):
		return name + " cleans up as far as possible without waiting for the members, and then ends"
	case t.Status.Restore != nil && len(t.Status.Members) > 0 && len(t.Status.Members[0].Claims) > 0:
		return name + " has begun to replace the volumes, and therefore completes the restore" + orForce
	case typ == task.Restore && desired == v1alpha1.DesiredAborted:
		return name + " ends, and the members keep the data that they had"
	case typ.OnAbort() != "" && desired == v1alpha1.DesiredAborted:
		return name + " " + typ.OnAbort() + ". Then the task ends"
	case t.Status.StartedAt == nil && t.Spec.NotAfter != nil:
		return fmt.Sprintf("%s does not start until it is resumed. The task is rejected if it has not started by %s",
			name, t.Spec.NotAfter.UTC().Format(time.RFC3339))
	case t.Status.StartedAt == nil:
		return name + " does not start until it is resumed"
	case member != "":
		return fmt.Sprintf("%s %s when the disrupted member %s is a healthy voter again%s", name, ends, member, orForce)
	case set:
		return fmt.Sprintf("%s %s when the StatefulSet is restored", name, ends)
	default:
		return fmt.Sprintf("%s %s before disrupting the next member", name, ends)
	}
}

// pastPointOfNoReturn returns the member that the task has disrupted, according to the recorded steps. Even a paused or aborted task
// continues until that member is a healthy voter again. set is true while the task recreates the StatefulSet, which is also always
// completed.
func pastPointOfNoReturn(t *v1alpha1.EtcdMemberTask) (member string, set bool) {
	current := task.ProgressOf(t).Current
	begun := slices.ContainsFunc(t.Status.Steps, func(s v1alpha1.TaskStep) bool {
		return s.Member == current && step.Name(s.Name).Disrupts()
	})
	if current != "" && begun {
		return current, false
	}
	for _, s := range slices.Backward(t.Status.Steps) {
		switch step.Name(s.Name) {
		case step.OrphanSet:
			return "", true
		case step.CreateSet:
			return "", s.DoneAt == nil
		}
	}
	return "", false
}
