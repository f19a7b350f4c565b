package install

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The limit is the list of namespaces in which the controller works. An empty limit means all namespaces.

// Limit returns the limit that is being installed. Before Apply or Diff, the result does not reflect the limit of an existing installation.
func (o *Installer) Limit() []string {
	switch {
	case len(o.Namespaces) == 0:
		return o.installedLimit
	case o.Namespaces[0] == installscope.All:
		return nil
	default:
		return o.Namespaces
	}
}

// Covers reports whether the controller works in a namespace.
func (o *Installer) Covers(namespace string) bool {
	return len(o.Limit()) == 0 || slices.Contains(o.Limit(), namespace)
}

func (o *Installer) changesLimit() bool { return !slices.Equal(o.Limit(), o.installedLimit) }

// readLimit reads the limit of the existing installation, and refuses a request that would limit only some parts.
func (o *Installer) readLimit(ctx context.Context) error {
	role, err := find(ctx, o.Client, newObject("rbac.authorization.k8s.io/v1", "ClusterRole", "", installscope.Binding))
	if err != nil && !apierrors.IsForbidden(err) { // checkLimitIsKept protects a limit that the user may not read.
		return err
	}
	o.installedLimit = nil
	if role != nil {
		o.installedLimit = strings.FieldsFunc(role.GetAnnotations()[installscope.Annotation], func(r rune) bool { return r == ',' })
	}
	for _, part := range []manifests.Part{manifests.Roles, manifests.Policies, manifests.Controller} {
		if o.changesLimit() && !slices.Contains(o.Parts, part) {
			return failure.Refusef("--namespaces changes the roles, the policies and the controller together, so nothing was changed. Do not skip the %s", part)
		}
	}
	if len(o.Limit()) == 0 {
		return nil
	}
	if slices.ContainsFunc(o.Pod.Args, func(arg string) bool { return strings.HasPrefix(arg+"=", installscope.Flag) }) {
		return fmt.Errorf("the installation is limited to %s, so --controller-args must not set --namespaces. Use the flag --namespaces of this command",
			strings.Join(o.Limit(), ","))
	}
	if slices.Contains(o.Parts, manifests.Controller) {
		return nil
	}
	// The policies name the controller's ServiceAccount.
	there, err := controllerNamespace(ctx, o.Client)
	o.Namespace = cmp.Or(there, o.Namespace)
	return err
}

// checkLimitIsKept refuses to remove a limit that readLimit has not found, unless the user has asked for that.
func (o *Installer) checkLimitIsKept() error {
	if len(o.Namespaces)+len(o.installedLimit) > 0 || !slices.ContainsFunc(o.stale, manifests.IsOnlyInLimited) {
		return nil
	}
	return failure.Refusef("the installation is limited to namespaces, but the list in ClusterRole %s is missing or cannot be read, so nothing was changed. "+
		"Pass the list with --namespaces, or pass --namespaces='%s' to remove the limit", installscope.Binding, installscope.All)
}

// skipUnavailableBindings leaves out the RoleBindings that cannot be written at the moment. One missing namespace must not prevent an upgrade.
func (o *Installer) skipUnavailableBindings(ctx context.Context) error {
	for _, name := range o.Limit() {
		if name == o.Namespace || !slices.Contains(o.Parts, manifests.Controller) {
			continue
		}
		why, err := o.whyNotBindable(ctx, name)
		if err != nil {
			return err
		}
		if why == "" {
			continue
		}
		o.Report.Printf("warning: %s, and then repeat this command to let the controller work there", why)
		o.items = slices.DeleteFunc(o.items, func(i *object) bool { return i.want.GetNamespace() == name })
		o.skipped = append(o.skipped, name)
	}
	return nil
}

const labelPodSecurity = "pod-security.kubernetes.io/enforce"

// whyNotBindable returns why no RoleBinding can be written in a namespace, and what has to happen first. The result is empty if there is no
// obstacle. It also warns if the namespace admits privileged pods, because the limit then ends at the node.
func (o *Installer) whyNotBindable(ctx context.Context, name string) (string, error) {
	namespace, err := find(ctx, o.Client, newObject("v1", "Namespace", "", name))
	switch {
	case err != nil:
		return "", err
	case namespace == nil:
		return fmt.Sprintf("namespace %s does not exist. Create the namespace with %s", name, advice.Kubectl("create namespace", name).Quoted()), nil
	case isDeleting(namespace):
		return fmt.Sprintf("namespace %s is being deleted. Create the namespace again when it is gone", name), nil
	}
	if level := namespace.GetLabels()[labelPodSecurity]; level == "" || level == "privileged" {
		o.Report.Printf("warning: namespace %s has no label that enforces a Pod Security level, so the controller could create a pod there that controls "+
			"its node. If the namespace's pods allow that, run %s", name, advice.Kubectl("label --overwrite namespace", name).Set(labelPodSecurity, "baseline").Quoted())
	}
	binding, err := find(ctx, o.Client, newObject("rbac.authorization.k8s.io/v1", "RoleBinding", name, installscope.Binding))
	if isDeleting(binding) {
		return fmt.Sprintf("RoleBinding %s in namespace %s is being deleted. Wait until the tasks in that namespace have ended", installscope.Binding, name), nil
	}
	return "", err
}

// keepPullSecrets gives the pull Secrets of 'make deploy' another owner before the limit deletes their ClusterRoleBinding. The garbage collector
// would delete the Secrets otherwise.
func (o *Installer) keepPullSecrets(ctx context.Context) error {
	old := slices.IndexFunc(o.stale, func(obj *unstructured.Unstructured) bool {
		return manifests.IsOnlyInClusterWide(obj) && obj.GetName() == manifests.ControllerName
	})
	if old < 0 || o.DryRun != kubeapi.DryRunNone {
		return nil
	}
	secrets, err := kubeapi.ListAll(ctx, o.Client.Resource(secretResource), manifests.LabelPartOf+"="+manifests.PartOf)
	if err != nil && !apierrors.IsForbidden(err) { // Only administrators use 'make deploy'.
		return kubeapi.Explain(err, "list the pull Secrets in all namespaces")
	}
	binding, err := find(ctx, o.Client, newObject("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "", manifests.VolumesRole))
	if binding == nil {
		return err
	}
	for i := range secrets {
		secret, owners := &secrets[i], secrets[i].GetOwnerReferences()
		if len(owners) != 1 || owners[0].UID != o.stale[old].GetUID() {
			continue
		}
		owners[0].Name, owners[0].UID = binding.GetName(), binding.GetUID()
		secret.SetOwnerReferences(owners)
		options := metav1.UpdateOptions{FieldManager: v1alpha1.FieldManagerCLI}
		if _, err := o.Client.Resource(secretResource).Namespace(secret.GetNamespace()).Update(ctx, secret, options); err != nil {
			return kubeapi.Explain(err, "change the owner of Secret %s in namespace %s", secret.GetName(), secret.GetNamespace())
		}
	}
	return nil
}

func isDeleting(obj *unstructured.Unstructured) bool {
	return obj != nil && obj.GetDeletionTimestamp() != nil
}
