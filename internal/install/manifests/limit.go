package manifests

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/config"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
)

// This file turns the objects of a cluster-wide installation into the objects of an installation that is limited to namespaces.

const (
	// RebindRole is the name of a ClusterRole and a ClusterRoleBinding that only a limited installation has.
	RebindRole = ControllerName + "-rebind"
	// VolumesRole is the name of a ClusterRole and a ClusterRoleBinding that every installation of the controller has.
	VolumesRole = ControllerName + "-volumes"
	// SchedulesPolicy is the name of the admission policy that checks who sets a defragmentation schedule, and of its binding.
	SchedulesPolicy = "etcdmember-schedules"
	restoreRole     = ControllerName + "-restore"
)

// policiesOnOthers are the policies on other people's objects. All other policies protect this project's kinds or restrict the controller, and
// stay cluster-wide.
var policiesOnOthers = []string{"etcdmember-claims", "etcdmember-evictions", "etcdmember-rollouts", "etcdmember-workloads", SchedulesPolicy}

// IsOnlyInLimited reports whether only a limited installation has an object of this kind and name.
func IsOnlyInLimited(obj *unstructured.Unstructured) bool {
	names := []string{installscope.Binding, RebindRole, "etcdmember-limited-controller", "etcdmember-namespaces"}
	return slices.Contains(names, obj.GetName()) || (obj.GetKind() == "RoleBinding" && obj.GetName() == SecretsRole)
}

// IsOnlyInClusterWide reports whether an object is one of the ClusterRoleBindings that a limited installation replaces with RoleBindings.
func IsOnlyInClusterWide(obj *unstructured.Unstructured) bool {
	return obj.GetKind() == "ClusterRoleBinding" && slices.Contains([]string{ControllerName, restoreRole, SecretsRole}, obj.GetName())
}

// limitPart limits the objects of a part to o.Namespaces.
func limitPart(part Part, objects []*unstructured.Unstructured, o Options) ([]*unstructured.Unstructured, error) {
	switch part {
	case Roles:
		return limitRoles(objects, o)
	case Policies:
		return limitPolicies(objects, o)
	case Controller:
		return limitController(objects, o), nil
	default:
		return objects, nil
	}
}

// readTemplate returns the objects of a file in config/limit.
func readTemplate(name string, o Options) ([]*unstructured.Unstructured, error) {
	name = "limit/" + name
	data, err := config.Files.ReadFile(name)
	if err != nil {
		return nil, err
	}
	values := strings.NewReplacer("NAMESPACES", strings.Join(o.Namespaces, ","), "CONTROLLER_NAMESPACE", o.Namespace)
	return decodeFile(name, []byte(values.Replace(string(data))))
}

func limitRoles(roles []*unstructured.Unstructured, o Options) ([]*unstructured.Unstructured, error) {
	added, err := readTemplate("roles.yaml", o)
	if err != nil {
		return nil, err
	}
	namespaced := added[slices.IndexFunc(added, func(role *unstructured.Unstructured) bool { return role.GetName() == installscope.Binding })]
	var rules []any
	for _, role := range roles {
		if role.GetName() == ControllerName || role.GetName() == restoreRole {
			rules = append(rules, role.DeepCopy().Object["rules"].([]any)...)
		}
	}
	rules = slices.DeleteFunc(rules, func(rule any) bool {
		return reflect.DeepEqual(rule.(map[string]any)["resources"], []any{"persistentvolumes"})
	})
	namespaced.Object["rules"] = append(rules, namespaced.Object["rules"].([]any)...)
	return append(roles, added...), nil
}

func limitPolicies(policies []*unstructured.Unstructured, o Options) ([]*unstructured.Unstructured, error) {
	for _, obj := range policies {
		if obj.GetKind() != "ValidatingAdmissionPolicyBinding" || !slices.Contains(policiesOnOthers, obj.GetName()) {
			continue
		}
		listed := map[string]any{"key": "kubernetes.io/metadata.name", "operator": "In"}
		if err := unstructured.SetNestedStringSlice(listed, o.Namespaces, "values"); err != nil {
			return nil, err
		}
		child(obj.Object, "spec", "matchResources", "namespaceSelector")["matchExpressions"] = []any{listed}
	}
	added, err := readTemplate("policies.yaml", o)
	// The added policies come first, so that no task begins in a namespace whose other policies are about to end.
	return append(added, policies...), err
}

// PolicyNamespaces returns the namespaces to which the binding of a policy is limited. It returns nil if the binding is not limited.
func PolicyNamespaces(binding *unstructured.Unstructured) []string {
	expressions, _, _ := unstructured.NestedSlice(binding.Object, "spec", "matchResources", "namespaceSelector", "matchExpressions")
	if len(expressions) == 0 {
		return nil
	}
	listed, _ := expressions[0].(map[string]any)
	namespaces, _, _ := unstructured.NestedStringSlice(listed, "values")
	return namespaces
}

// ControllerNamespaces returns the namespaces to which the controller of a Deployment is limited. It returns nil if the controller is not limited.
func ControllerNamespaces(deployment *unstructured.Unstructured) []string {
	containers, _, _ := unstructured.NestedSlice(deployment.Object, "spec", "template", "spec", "containers")
	for _, container := range containers {
		args, _, _ := unstructured.NestedStringSlice(container.(map[string]any), "args")
		for _, arg := range args {
			if list, isLimit := strings.CutPrefix(arg, installscope.Flag); isLimit {
				return strings.Split(list, ",")
			}
		}
	}
	return nil
}

func limitController(objects []*unstructured.Unstructured, o Options) (limited []*unstructured.Unstructured) {
	for _, obj := range objects {
		switch {
		case obj.GetKind() == "Deployment":
			Pod{Args: []string{installscope.Flag + strings.Join(o.Namespaces, ",")}}.apply(obj)
			limited = append(limited, obj)
		case !IsOnlyInClusterWide(obj):
			limited = append(limited, obj)
		case obj.GetName() == restoreRole:
			limited = append(limited, bindingOf(obj, RebindRole))
		case obj.GetName() == ControllerName:
			limited = append(limited, inNamespaces(bindingOf(obj, installscope.Binding), o.Namespaces)...)
		default:
			limited = append(limited, inNamespaces(obj, o.Namespaces)...)
		}
	}
	return limited
}

// inNamespaces returns a RoleBinding for each namespace, with the name, the role and the subjects of a ClusterRoleBinding.
func inNamespaces(clusterWide *unstructured.Unstructured, namespaces []string) (bindings []*unstructured.Unstructured) {
	for _, namespace := range namespaces {
		binding := clusterWide.DeepCopy()
		binding.SetKind("RoleBinding")
		binding.SetNamespace(namespace)
		bindings = append(bindings, binding)
	}
	return bindings
}
