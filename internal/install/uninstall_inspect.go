package install

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

var podsResource = corev1.SchemeGroupVersion.WithResource("pods")

// installation describes the installed objects, and anything that blocks their removal.
type installation struct {
	// objects are the installed ones to delete, in the order of their deletion. crds are the CustomResourceDefinitions to delete.
	objects, crds []*unstructured.Unstructured
	// namespace is the controller's namespace, or nil if the namespace is kept. usedBy names an unrelated object that prevents the
	// deletion.
	namespace *unstructured.Unstructured
	usedBy    string
	// host is the record of a controller inside another operator, or nil if there is none.
	host *installscope.Record
	// members and tasks are all EtcdMembers and EtcdMemberTasks.
	members, tasks []unstructured.Unstructured
	// unfinished are the tasks that have not ended. finalizing are other objects that a task's finalizer still keeps.
	unfinished, finalizing []*unstructured.Unstructured
}

// inspect reads the installed objects, and returns an error if any of them must not be deleted.
func (o *Uninstaller) inspect(ctx context.Context) (*installation, error) {
	in := &installation{host: findHost(ctx, o.Client)}
	kinds := manifests.Kinds()
	slices.Reverse(kinds)
	for _, kind := range kinds {
		if kind.Part == manifests.CRDs || kind.Kind == "Namespace" || (kind.Part != manifests.Controller && !o.All) {
			continue
		}
		objects, err := o.installed(ctx, kind)
		if err != nil {
			return nil, err
		}
		in.objects = append(in.objects, objects...)
	}
	if o.All {
		grants, err := o.findGrants(ctx, o.Namespace, func(string) bool { return true })
		if err != nil {
			return nil, err
		}
		in.objects = append(in.objects, grants...)
		crds, err := BuiltinCRDs(nil)
		if err != nil {
			return nil, err
		}
		for _, want := range crds {
			c, err := deletableCRD(ctx, o.Client, want.GetName(), "Uninstall without --all")
			if err != nil {
				return nil, err
			}
			if c != nil {
				in.crds = append(in.crds, c)
			}
		}
	}
	if err := o.checkHost(in); err != nil {
		return nil, err
	}
	if err := o.inspectNamespace(ctx, in); err != nil {
		return nil, err
	}
	return in, in.inspectTasks(ctx, o.Client)
}

// installed returns the objects of a kind that this or an earlier version has installed, in whatever way.
func (o *Uninstaller) installed(ctx context.Context, kind manifests.Kind) ([]*unstructured.Unstructured, error) {
	current, err := manifests.Objects(kind.Part, manifests.Options{Namespace: o.Namespace})
	if err != nil {
		return nil, err
	}
	objects, err := listInstalled(ctx, o.Client, kind, o.Namespace)
	if err != nil {
		return nil, err
	}
	objects = slices.DeleteFunc(objects, func(obj *unstructured.Unstructured) bool {
		return !kubeapi.IsAppliedByPlugin(obj) && !manifests.IsOnlyInLimited(obj) && !slices.ContainsFunc(current, func(c *unstructured.Unstructured) bool {
			return c.GetKind() == obj.GetKind() && c.GetName() == obj.GetName()
		})
	})
	for _, obj := range objects {
		if err := checkHelm(obj); err != nil {
			return nil, err
		}
	}
	return objects, nil
}

// findGrants returns the RoleBindings and Roles that let the controller read a Secret, in the form that secretGrant defines. controller is the
// controller's namespace, and isSelected chooses the namespaces of the grants.
func (o *Options) findGrants(ctx context.Context, controller string, isSelected func(namespace string) bool) (all []*unstructured.Unstructured, err error) {
	var roles []*unstructured.Unstructured
	bindings, err := kubeapi.ListAll(ctx, o.Client.Resource(grantResources["RoleBinding"]), "")
	if apierrors.IsForbidden(err) {
		o.Report.Printf("warning: you lack permission to list RoleBindings, so the bindings that let the controller read Secrets are not deleted. "+
			"Delete %s-SECRET in etcd's namespaces yourself", manifests.ControllerName)
		return nil, nil
	} else if err != nil {
		return nil, kubeapi.Explain(err, "list RoleBindings in all namespaces")
	}
	for i := range bindings {
		secret, is := grantedSecret(&bindings[i], controller)
		if !is || !isSelected(bindings[i].GetNamespace()) {
			continue
		}
		role, err := o.Client.Resource(grantResources["Role"]).Namespace(bindings[i].GetNamespace()).Get(ctx, bindings[i].GetName(), metav1.GetOptions{})
		if err != nil && !apierrors.IsNotFound(err) {
			return nil, kubeapi.Explain(err, "read Role %s in namespace %s", bindings[i].GetName(), bindings[i].GetNamespace())
		}
		if err == nil && reflect.DeepEqual(role.Object["rules"], secretRules(secret)) {
			all, roles = append(all, &bindings[i]), append(roles, role)
		}
	}
	return append(all, roles...), nil
}

// inspectNamespace determines whether the controller's namespace can be deleted. The namespace must have been created by 'install', and
// must contain no other pods or PVCs.
func (o *Uninstaller) inspectNamespace(ctx context.Context, in *installation) error {
	ns, err := find(ctx, o.Client, newObject("v1", "Namespace", "", o.Namespace))
	if ns == nil || err != nil {
		return err
	}
	if ns.GetLabels()[manifests.LabelPartOf] != manifests.PartOf {
		return nil
	}
	for _, resource := range []schema.GroupVersionResource{podsResource, corev1.SchemeGroupVersion.WithResource("persistentvolumeclaims")} {
		list, err := kubeapi.ListAll(ctx, o.Client.Resource(resource).Namespace(o.Namespace), "app.kubernetes.io/name!="+manifests.ControllerName)
		if err != nil {
			return kubeapi.Explain(err, "list %s in namespace %s", resource.Resource, o.Namespace)
		}
		if len(list) > 0 {
			in.usedBy = resource.Resource + "/" + list[0].GetName()
			return nil
		}
	}
	in.namespace = ns
	return nil
}

// inspectTasks finds the EtcdMembers and tasks, and those that a controller must still release.
func (in *installation) inspectTasks(ctx context.Context, client dynamic.Interface) error {
	for resource, into := range map[schema.GroupVersionResource]*[]unstructured.Unstructured{
		v1alpha1.EtcdMemberResource: &in.members, v1alpha1.EtcdMemberTaskResource: &in.tasks,
	} {
		list, err := kubeapi.ListAll(ctx, client.Resource(resource), "")
		if err != nil && !apierrors.IsNotFound(err) {
			return kubeapi.Explain(err, "list %s in all namespaces", resource.GroupResource())
		}
		*into = list
	}
	for i := range in.tasks {
		t := &in.tasks[i]
		phase, _, _ := unstructured.NestedString(t.Object, "status", "phase")
		if !v1alpha1.TaskPhase(phase).Finished() {
			in.unfinished = append(in.unfinished, t)
		} else if slices.Contains(t.GetFinalizers(), v1alpha1.FinalizerTask) {
			in.finalizing = append(in.finalizing, t)
		}
	}
	for i := range in.members {
		if m := &in.members[i]; slices.Contains(m.GetFinalizers(), v1alpha1.FinalizerTask) {
			in.finalizing = append(in.finalizing, m)
		}
	}
	return nil
}

// describeObjects lists up to five objects with their namespaces.
func describeObjects(objects []*unstructured.Unstructured) string {
	const most = 5
	var words []string
	for i, obj := range objects {
		if i == most {
			words = append(words, fmt.Sprintf("%d more", len(objects)-most))
			break
		}
		kind := "task"
		if obj.GetKind() != v1alpha1.EtcdMemberTaskKind.Kind {
			kind = strings.ToLower(obj.GetKind())
		}
		words = append(words, fmt.Sprintf("%s/%s in namespace %s", kind, obj.GetName(), obj.GetNamespace()))
	}
	return plural.Enumerate(words)
}
