package manifests

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Kind is a kind of objects that this or another release installs.
type Kind struct {
	schema.GroupVersionKind
	Part       Part
	Namespaced bool
}

// Resource returns the resource of the kind's objects.
func (k Kind) Resource() schema.GroupVersionResource {
	resource, _ := meta.UnsafeGuessKindToResource(k.GroupVersionKind)
	return resource
}

// Kinds returns all kinds in the order in which their objects are created. Keep a kind in this list even if the current release does not
// use that kind, so that obsolete objects are found and deleted.
func Kinds() []Kind {
	kind := func(part Part, namespaced bool, group, version, kind string) Kind {
		return Kind{schema.GroupVersionKind{Group: group, Version: version, Kind: kind}, part, namespaced}
	}
	return []Kind{
		kind(CRDs, false, "apiextensions.k8s.io", "v1", "CustomResourceDefinition"),
		kind(Roles, false, "rbac.authorization.k8s.io", "v1", "ClusterRole"),
		kind(Policies, false, "admissionregistration.k8s.io", "v1", "ValidatingAdmissionPolicy"),
		kind(Policies, false, "admissionregistration.k8s.io", "v1", "ValidatingAdmissionPolicyBinding"),
		kind(Controller, false, "", "v1", "Namespace"),
		kind(Controller, true, "", "v1", "ServiceAccount"),
		kind(Controller, false, "rbac.authorization.k8s.io", "v1", "ClusterRoleBinding"),
		kind(Controller, true, "rbac.authorization.k8s.io", "v1", "Role"),
		kind(Controller, true, "rbac.authorization.k8s.io", "v1", "RoleBinding"),
		kind(Controller, true, "", "v1", "Service"),
		kind(Controller, true, "policy", "v1", "PodDisruptionBudget"),
		kind(Controller, true, "apps", "v1", "Deployment"),
	}
}

// KindOf returns the kind of an object.
func KindOf(obj *unstructured.Unstructured) (Kind, error) {
	kinds := Kinds()
	i := slices.IndexFunc(kinds, func(k Kind) bool { return k.GroupVersionKind == obj.GroupVersionKind() })
	if i < 0 {
		return Kind{}, fmt.Errorf("%s %s is of a kind that the installation does not know", obj.GetKind(), obj.GetName())
	}
	return kinds[i], nil
}
