// Package answer writes status.action for the controller. It links no task code, so a members-only controller can use it.
package answer

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/action"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Writer writes status.action.
type Writer struct {
	client client.Client
}

// NewWriter returns a Writer that uses the manager's client.
func NewWriter(mgr manager.Manager) Writer {
	return Writer{client: mgr.GetClient()}
}

// Write publishes the result of an action, and updates the status and the resource version of m.
func (w Writer) Write(ctx context.Context, m *v1alpha1.EtcdMember, asked *v1alpha1.MemberAction, result action.Result) error {
	return w.write(ctx, m, asked, result, "")
}

// WriteIfUnchanged is like Write, but returns a conflict if the EtcdMember has changed since m was read.
func (w Writer) WriteIfUnchanged(ctx context.Context, m *v1alpha1.EtcdMember, asked *v1alpha1.MemberAction, result action.Result) error {
	return w.write(ctx, m, asked, result, m.ResourceVersion)
}

// WriteIfDifferent is like WriteIfUnchanged, but sends no request if status.action already has that result.
func (w Writer) WriteIfDifferent(ctx context.Context, m *v1alpha1.EtcdMember, asked *v1alpha1.MemberAction, result action.Result) error {
	if equality.Semantic.DeepEqual(m.Status.Action, result.Status(asked, m.Status.Action, time.Now())) {
		return nil
	}
	return w.WriteIfUnchanged(ctx, m, asked, result)
}

func (w Writer) write(ctx context.Context, m *v1alpha1.EtcdMember, asked *v1alpha1.MemberAction, result action.Result, resourceVersion string) error {
	status := result.Status(asked, m.Status.Action, time.Now())
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(status)
	if err != nil {
		return fmt.Errorf("encoding the result of action %s of EtcdMember %s/%s: %w", asked.ID, m.Namespace, m.Name, err)
	}
	u := &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"action": fields}}}
	u.SetGroupVersionKind(v1alpha1.EtcdMemberKind)
	u.SetNamespace(m.Namespace)
	u.SetName(m.Name)
	u.SetResourceVersion(resourceVersion)
	err = w.client.Status().Apply(ctx, client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(v1alpha1.FieldManagerActions), client.ForceOwnership)
	if err != nil {
		return fmt.Errorf("writing the result of action %s to EtcdMember %s/%s: %w", asked.ID, m.Namespace, m.Name, err)
	}
	m.Status.Action, m.ResourceVersion = status, u.GetResourceVersion()
	return nil
}
