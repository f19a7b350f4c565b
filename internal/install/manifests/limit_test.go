package manifests

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
)

var (
	clusterWide = Options{Namespace: "ops", ReadSecrets: true}
	limited     = Options{Namespace: "ops", ReadSecrets: true, Namespaces: []string{"123", "a"}}
)

// permissions returns what the bindings in a namespace grant, as "VERB RESOURCE.GROUP". The empty namespace selects the ClusterRoleBindings.
func permissions(t *testing.T, o Options, namespace string) sets.Set[string] {
	t.Helper()
	objects, granted := all(t, o), sets.New[string]()
	for _, binding := range objects {
		name, isBinding, _ := unstructured.NestedString(binding.Object, "roleRef", "name")
		if !isBinding || binding.GetNamespace() != namespace {
			continue
		}
		i := slices.IndexFunc(objects, func(obj *unstructured.Unstructured) bool {
			return obj.GetKind() == "ClusterRole" && obj.GetName() == name
		})
		var role rbacv1.ClusterRole
		if i < 0 || runtime.DefaultUnstructuredConverter.FromUnstructured(objects[i].Object, &role) != nil {
			t.Fatalf("%s refers to ClusterRole %s, which is missing or invalid", binding.GetName(), name)
		}
		for _, rule := range role.Rules {
			for _, verb := range rule.Verbs {
				for _, resource := range rule.Resources {
					for _, group := range rule.APIGroups {
						granted.Insert(strings.TrimSuffix(verb+" "+resource+"."+group, "."))
					}
				}
			}
		}
	}
	return granted
}

// TestLimitedPermissions pins the cluster-wide permissions that docs/reference/security.md lists, and checks that a listed namespace lacks nothing.
func TestLimitedPermissions(t *testing.T) {
	before, after := permissions(t, clusterWide, ""), permissions(t, limited, "")
	want := []string{
		"get nodes", "get persistentvolumes", "get storageclasses.storage.k8s.io", "get volumeattributesclasses.storage.k8s.io",
		"list nodes", "list persistentvolumes",
		"patch persistentvolumes", "rebind persistentvolumes", "retain persistentvolumes",
	}
	if d := cmp.Diff(want, sets.List(after)); d != "" {
		t.Errorf("the cluster-wide permissions differ (-want +got):\n%s", d)
	}
	for _, namespace := range limited.Namespaces {
		if missing := before.Difference(after).Difference(permissions(t, limited, namespace)); len(missing) > 0 {
			t.Errorf("in namespace %s, the controller lacks %q", namespace, sets.List(missing))
		}
	}
	writes := slices.DeleteFunc(sets.List(before), func(p string) bool {
		return !slices.Contains([]string{"create", "update", "patch", "delete"}, strings.Fields(p)[0])
	})
	t.Logf("without a limit, the controller has %d cluster-wide permissions, and %d of them write: %q", len(before), len(writes), writes)
}

func TestLimitedPolicies(t *testing.T) {
	var got []string
	for _, obj := range all(t, limited) {
		if namespaces := PolicyNamespaces(obj); namespaces != nil {
			if got = append(got, obj.GetName()); !slices.Equal(namespaces, limited.Namespaces) {
				t.Errorf("%s is limited to %q", obj.GetName(), namespaces)
			}
		}
	}
	want := []string{"etcdmember-claims", "etcdmember-evictions", "etcdmember-rollouts", "etcdmember-schedules", "etcdmember-workloads"}
	if !slices.Equal(got, want) {
		t.Errorf("the limited policies are %q, want %q", got, want)
	}
}

// TestObjectsOfOneVariant checks the functions by which 'install' finds the objects to delete when the limit is added or removed.
func TestObjectsOfOneVariant(t *testing.T) {
	name := func(obj *unstructured.Unstructured) []string { return []string{obj.GetKind(), obj.GetName()} }
	check := func(objects, others []*unstructured.Unstructured, isOnlyHere func(*unstructured.Unstructured) bool) {
		for _, obj := range objects {
			isShared := slices.ContainsFunc(others, func(other *unstructured.Unstructured) bool { return reflect.DeepEqual(name(obj), name(other)) })
			if isOnlyHere(obj) == isShared || obj.GetLabels()[LabelPartOf] != PartOf {
				t.Errorf("%s is classified wrongly, or lacks the label. Both variants have the object: %t", name(obj), isShared)
			}
		}
	}
	check(all(t, limited), all(t, clusterWide), IsOnlyInLimited)
	check(all(t, clusterWide), all(t, limited), IsOnlyInClusterWide)
}
