package install

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

// object is one object to install.
type object struct {
	kind manifests.Kind
	// want is the object to apply. live is the present one, and nil if there is none.
	want, live *unstructured.Unstructured
	// keep is true for an object that must not be changed, which is a namespace that this command did not create.
	keep bool
	// after is the result of the apply or of the dry run.
	after *unstructured.Unstructured
}

// name returns the object's name as kubectl prints it.
func (i *object) name() string { return kubeapi.ObjectName(i.want) }

// resourceOf returns the client for a kind's objects.
func resourceOf(c dynamic.Interface, kind manifests.Kind, namespace string) dynamic.ResourceInterface {
	if kind.Namespaced {
		return c.Resource(kind.Resource()).Namespace(namespace)
	}
	return c.Resource(kind.Resource())
}

// inspect reads the existing objects, and returns an error if any of them must not be overwritten.
func (o *Installer) inspect(ctx context.Context) error {
	var known []*object
	for _, item := range o.items {
		live, err := getObject(ctx, o.Client, item.kind, item.want)
		if isUnknownKind(err) && item.kind.Part == manifests.Policies {
			continue
		}
		if err != nil {
			return err
		}
		item.live = live
		if err := o.check(item); err != nil {
			return err
		}
		known = append(known, item)
	}
	if len(known) < len(o.items) && len(o.Limit()) > 0 {
		return failure.Refusef("this API server has no ValidatingAdmissionPolicies, so nothing was changed. --namespaces needs Kubernetes 1.30, " +
			"because only a policy can keep the controller from changing the PersistentVolumes of other namespaces")
	}
	if len(known) < len(o.items) {
		o.Report.Printf("warning: this API server has no ValidatingAdmissionPolicies, which need Kubernetes 1.30, so the policies are left out. " +
			"Only RBAC then restricts writes: each agent can write the status of all members in its namespace, and a user who can create " +
			"tasks can create tasks of all types")
	}
	o.items = known
	if !slices.Contains(o.Parts, manifests.Controller) {
		return o.findStale(ctx)
	}
	if err := o.checkOtherNamespace(ctx); err != nil {
		return err
	}
	if err := o.checkHost(ctx); err != nil {
		return err
	}
	if err := o.checkSeed(ctx); err != nil {
		return err
	}
	return o.findStale(ctx)
}

// getObject reads the object of that name. It returns nil if there is none.
func getObject(ctx context.Context, c dynamic.Interface, kind manifests.Kind, of *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	live, err := resourceOf(c, kind, of.GetNamespace()).Get(ctx, of.GetName(), metav1.GetOptions{})
	switch {
	case isUnknownKind(err):
		return nil, err
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, kubeapi.Explain(err, "read %s", kubeapi.ObjectName(of))
	}
	return live, nil
}

// find is like getObject, for an object of one of the installation's kinds.
func find(ctx context.Context, c dynamic.Interface, of *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	kind, err := manifests.KindOf(of)
	if err != nil {
		return nil, err
	}
	return getObject(ctx, c, kind, of)
}

// isUnknownKind reports whether the API server does not know the kind of an object, in contrast to an object that does not exist.
func isUnknownKind(err error) bool {
	return apierrors.IsNotFound(err) && apierrors.HasStatusCause(err, metav1.CauseTypeUnexpectedServerResponse)
}

// check returns an error if the present object must not be overwritten.
func (o *Installer) check(item *object) error {
	live := item.live
	if item.kind.Part == manifests.CRDs {
		return o.crds.check(item.want, live)
	}
	if live == nil {
		return nil
	}
	if live.GetDeletionTimestamp() != nil {
		return fmt.Errorf("cannot install %s while it is being deleted. Wait until the object is gone, and install again", item.name())
	}
	labelled := live.GetLabels()[manifests.LabelPartOf] == manifests.PartOf
	if item.kind.Kind == "Namespace" && !labelled {
		item.keep = true
		return nil
	}
	if !labelled {
		return failure.Refusef("%s belongs to another project, and nothing was changed: it has no label %s=%s",
			item.name(), manifests.LabelPartOf, manifests.PartOf)
	}
	return checkHelm(live)
}

// checkHelm refuses to change an object of a Helm release, because Helm would revert the change or fail.
func checkHelm(obj *unstructured.Unstructured) error {
	release, namespace := obj.GetAnnotations()["meta.helm.sh/release-name"], obj.GetAnnotations()["meta.helm.sh/release-namespace"]
	if release == "" {
		return nil
	}
	return failure.Refusef("%s belongs to Helm release %s in namespace %s, and nothing was changed; use helm to upgrade or uninstall it",
		kubeapi.ObjectName(obj), release, namespace)
}

// checkOtherNamespace refuses to install a second controller. Both would use the same ClusterRoleBindings, so the first controller would
// lose all permissions, possibly during a task.
func (o *Installer) checkOtherNamespace(ctx context.Context) error {
	there, err := controllerNamespace(ctx, o.Client)
	if err != nil || there == "" || there == o.Namespace {
		return err
	}
	flag := "-n " + there
	if there == manifests.GardenerNamespace {
		flag = "--profile " + manifests.ProfileGardener
	}
	return failure.Refusef("the controller is installed in namespace %s, and nothing was changed. Upgrade that controller with '%s', or remove it first with '%s'", there, flag, advice.Plugin("uninstall"))
}

// checkSeed returns an error if the target is Gardener's namespace and that namespace does not exist. The plugin must not create that
// namespace.
func (o *Installer) checkSeed(ctx context.Context) error {
	if o.Namespace != manifests.GardenerNamespace {
		return nil
	}
	_, err := o.Client.Resource(corev1.SchemeGroupVersion.WithResource("namespaces")).Get(ctx, o.Namespace, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return fmt.Errorf("there is no namespace %s, so this cluster is not a Gardener seed. Nothing was changed. Check the kubeconfig context", o.Namespace)
	}
	return nil // the dry run reports other errors
}

// controllerNamespace returns the namespace of the installed controller, or an empty string if no controller is installed.
func controllerNamespace(ctx context.Context, c dynamic.Interface) (string, error) {
	binding, err := find(ctx, c, newObject("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "", manifests.ControllerName))
	if binding == nil && err == nil { // A limited installation does not have that binding.
		binding, err = find(ctx, c, newObject("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "", manifests.RebindRole))
	}
	if binding == nil || err != nil {
		return "", err
	}
	subjects, _, _ := unstructured.NestedSlice(binding.Object, "subjects")
	for _, s := range subjects {
		subject, _ := s.(map[string]any)
		namespace, _ := subject["namespace"].(string)
		if subject["kind"] != "ServiceAccount" || namespace == "" {
			continue
		}
		deployment, err := getDeployment(ctx, c, namespace)
		if deployment != nil || err != nil {
			return namespace, err
		}
	}
	return "", nil
}

// getDeployment reads the controller's Deployment. It returns nil if there is none.
func getDeployment(ctx context.Context, c dynamic.Interface, namespace string) (*unstructured.Unstructured, error) {
	return find(ctx, c, newObject("apps/v1", "Deployment", namespace, manifests.ControllerName))
}

func newObject(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	obj := &unstructured.Unstructured{Object: map[string]any{"apiVersion": apiVersion, "kind": kind}}
	obj.SetNamespace(namespace)
	obj.SetName(name)
	return obj
}

// findStale finds the objects that an earlier version has installed and this one does not have.
func (o *Installer) findStale(ctx context.Context) error {
	for _, kind := range manifests.Kinds() {
		if !slices.Contains(o.Parts, kind.Part) || kind.Part == manifests.CRDs || kind.Kind == "Namespace" {
			continue
		}
		objects, err := listInstalled(ctx, o.Client, kind, o.Namespace)
		if err != nil {
			return err
		}
		for _, obj := range objects {
			if o.isStale(obj) {
				o.stale = append(o.stale, obj)
			}
		}
	}
	return nil
}

// isStale reports whether an object that has this project's label must be deleted.
func (o *Installer) isStale(obj *unstructured.Unstructured) bool {
	isWanted := slices.ContainsFunc(o.items, func(i *object) bool {
		return i.kind.Kind == obj.GetKind() && i.want.GetNamespace() == obj.GetNamespace() && i.want.GetName() == obj.GetName()
	})
	if isWanted || slices.Contains(o.skipped, obj.GetNamespace()) {
		return false
	}
	// A limit is only effective if the objects that contradict the limit are deleted, whichever tool has applied them.
	contradictsLimit := manifests.IsOnlyInLimited(obj) || (len(o.Limit()) > 0 && manifests.IsOnlyInClusterWide(obj))
	// The label alone does not prove that this command has installed the object. A user's copy of a ClusterRole has the label too.
	return contradictsLimit || kubeapi.IsAppliedByPlugin(obj)
}

// listInstalled lists the objects of a kind that may belong to the installation. Only the RoleBindings of a limited installation are outside
// the controller's namespace.
func listInstalled(ctx context.Context, c dynamic.Interface, kind manifests.Kind, namespace string) ([]*unstructured.Unstructured, error) {
	if kind.Kind != "RoleBinding" {
		return listPartOf(ctx, c, kind, namespace)
	}
	all, err := listPartOf(ctx, c, kind, metav1.NamespaceAll)
	if apierrors.IsForbidden(err) {
		// Only a limited installation needs this permission.
		if role, _ := find(ctx, c, newObject("rbac.authorization.k8s.io/v1", "ClusterRole", "", installscope.Binding)); role == nil {
			return listPartOf(ctx, c, kind, namespace)
		}
	}
	return slices.DeleteFunc(all, func(obj *unstructured.Unstructured) bool {
		return obj.GetNamespace() != namespace && !manifests.IsOnlyInLimited(obj)
	}), err
}

// listPartOf lists the objects of a kind that have this project's label.
func listPartOf(ctx context.Context, c dynamic.Interface, kind manifests.Kind, namespace string) ([]*unstructured.Unstructured, error) {
	list, err := kubeapi.ListAll(ctx, resourceOf(c, kind, namespace), manifests.LabelPartOf+"="+manifests.PartOf)
	if isUnknownKind(err) {
		return nil, nil
	}
	if err != nil {
		return nil, kubeapi.Explain(err, "list %s", kind.Resource().GroupResource())
	}
	all := make([]*unstructured.Unstructured, 0, len(list))
	for i := range list {
		all = append(all, &list[i])
	}
	return all, nil
}
