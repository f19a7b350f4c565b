package actioncmd

import (
	"context"
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// maxPatchAttempts limits how often a change is sent. The publishers of the status write the same object, so a conflict is normal.
const maxPatchAttempts = 10

// reasonChanged is the reason with which Set refuses if another client has changed the action.
const reasonChanged = "ActionChanged"

// memberClient reads the EtcdMembers of one namespace, and sets or removes their actions.
type memberClient struct {
	Dynamic                 dynamic.Interface
	Namespace, FieldManager string
}

func (c memberClient) members() dynamic.ResourceInterface {
	return c.Dynamic.Resource(v1alpha1.EtcdMemberResource).Namespace(c.Namespace)
}

// List returns all EtcdMembers of the namespace.
func (c memberClient) List(ctx context.Context) ([]*v1alpha1.EtcdMember, error) {
	objects, err := kubeapi.ListAll(ctx, c.members(), "")
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("EtcdMembers are not installed in this Kubernetes cluster, so an administrator must run %s: %w", advice.Plugin("install").Quoted(), err)
	}
	if err != nil {
		return nil, kubeapi.Explain(err, "list EtcdMembers in namespace %s", c.Namespace)
	}
	members := make([]*v1alpha1.EtcdMember, len(objects))
	for i := range objects {
		if members[i], err = memberOf(&objects[i]); err != nil {
			return nil, err
		}
	}
	return members, nil
}

// Set replaces the whole action of a member, and returns the resulting EtcdMember. A nil action removes spec.action. Set refuses if the action has
// changed since m was read, because the caller has checked that action.
func (c memberClient) Set(ctx context.Context, m *v1alpha1.EtcdMember, asked *v1alpha1.MemberAction, dryRun kubeapi.DryRun) (*v1alpha1.EtcdMember, error) {
	if dryRun == kubeapi.DryRunClient {
		m = m.DeepCopy()
		m.Spec.Action = asked
		return m, nil
	}
	version := m.ResourceVersion
	for attempt := 1; ; attempt++ {
		obj, err := c.patch(ctx, m.Name, version, asked, dryRun)
		if err == nil {
			return memberOf(obj)
		}
		if apierrors.IsConflict(err) && attempt < maxPatchAttempts {
			obj, err = c.members().Get(ctx, m.Name, metav1.GetOptions{})
		}
		if err != nil {
			return nil, c.explain(err, m.Name)
		}
		now, err := memberOf(obj)
		if err != nil {
			return nil, err
		}
		if now.UID == m.UID && asked != nil && now.Spec.Action != nil && now.Spec.Action.ID == asked.ID {
			return now, nil // Another run of the same command was faster.
		}
		if now.UID != m.UID || !equality.Semantic.DeepEqual(now.Spec.Action, m.Spec.Action) {
			return nil, failure.Cause{Reason: reasonChanged}.Refusef("another client has changed the action of %s meanwhile. Run the command again", m.Name)
		}
		version = now.ResourceVersion
	}
}

// patch uses a JSON patch, because a merge patch would keep the settings of the previous action.
func (c memberClient) patch(ctx context.Context, name, version string, asked *v1alpha1.MemberAction, dryRun kubeapi.DryRun) (*unstructured.Unstructured, error) {
	patch, err := json.Marshal([]map[string]any{
		{"op": "replace", "path": "/metadata/resourceVersion", "value": version},
		{"op": "add", "path": "/spec/action", "value": asked}, // The API server drops a field that is null.
	})
	if err != nil {
		return nil, err
	}
	return c.members().Patch(ctx, name, types.JSONPatchType, patch, metav1.PatchOptions{
		FieldManager: c.FieldManager, DryRun: dryRun.Options(), FieldValidation: metav1.FieldValidationStrict,
	})
}

func (c memberClient) explain(err error, name string) error {
	if why := kubeapi.NamespaceDenial(err); why != "" {
		return failure.Refusef("the action of %s was not set, because %s", name, why)
	}
	if apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) {
		return fmt.Errorf("the API server has rejected the action of %s in namespace %s: %w. If the CustomResourceDefinition is older than the plugin, run %s",
			name, c.Namespace, err, advice.Plugin("install").Quoted())
	}
	return kubeapi.Explain(err, "change the action of %s in namespace %s", name, c.Namespace)
}

func memberOf(obj *unstructured.Unstructured) (*v1alpha1.EtcdMember, error) {
	m := &v1alpha1.EtcdMember{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, m); err != nil {
		return nil, fmt.Errorf("can't decode %s in namespace %s: %w", kubeapi.ObjectName(obj), obj.GetNamespace(), err)
	}
	return m, nil
}

// objectOf converts an EtcdMember to the object that is printed.
func objectOf(m *v1alpha1.EtcdMember) (*unstructured.Unstructured, error) {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(m)
	if err != nil {
		return nil, fmt.Errorf("can't encode EtcdMember %s: %w", m.Name, err)
	}
	return &unstructured.Unstructured{Object: fields}, nil
}
