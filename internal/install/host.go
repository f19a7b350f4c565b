package install

import (
	"context"
	"fmt"
	"slices"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic"
	"k8s.io/klog/v2"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

// A host is another operator, such as etcd-druid, in which the controller runs.

var forgetHost = advice.Kubectl("delete configmap", installscope.Name).In(installscope.Namespace)

// findHost returns the record of a controller inside a host. The result is nil if the record is missing or unreadable, because a read error
// must not stop any command.
func findHost(ctx context.Context, client dynamic.Interface) *installscope.Record {
	// The role for installers has the verb list for ConfigMaps, but not the verb get.
	list, err := client.Resource(bootstrap.ConfigMapResource).Namespace(installscope.Namespace).List(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + installscope.Name})
	var r *installscope.Record
	if err == nil && len(list.Items) > 0 {
		data, _, _ := unstructured.NestedStringMap(list.Items[0].Object, "data")
		r, err = installscope.Parse(data)
	}
	if err != nil {
		klog.V(2).InfoS("Can't tell whether the controller runs inside another operator", "err", err)
	}
	return r
}

func hostedController(r *installscope.Record) *Controller {
	c := &Controller{
		Host: r.Host(), Namespace: r.Namespace, ServiceAccount: r.ServiceAccount, AgentImage: r.AgentImage, AgentPullSecret: r.AgentPullSecret,
		SchemaVersion: r.SchemaVersion,
	}
	c.Pods = advice.Kubectl("get pods").In(r.Namespace).Flag("--field-selector", "spec.serviceAccountName="+r.ServiceAccount)
	switch {
	case !r.Runs(time.Now()):
		c.Down, c.Cure = describeHost(r), "do not install a second controller. Check the operator's pods: "+c.Pods.String()
	case r.MembersOnly:
		c.MembersOnly, c.Down = true, "the controller inside "+r.Host()+" carries out no tasks"
		c.Cure = fmt.Sprintf("run '%s', bind the controller's roles to that operator, and make the operator call controller.Setup without the option MembersOnly (docs/reference/embedding.md)",
			advice.Plugin("install --without=controller"))
	}
	return c
}

func describeHost(r *installscope.Record) string {
	if r.Runs(time.Now()) {
		return "the controller runs inside " + r.Host()
	}
	return fmt.Sprintf("the controller inside %s was last seen at %s", r.Host(), r.RenewTime.UTC().Format(time.RFC3339))
}

// checkHost refuses to add a second controller. This applies even if the host is down, because the host may be restarting.
func (o *Installer) checkHost(ctx context.Context) error {
	r := findHost(ctx, o.Client)
	switch {
	case r == nil:
	case !slices.ContainsFunc(o.items, func(i *object) bool { return i.kind.Kind == "Deployment" && i.live != nil }):
		return failure.Refusef("%s. Two controllers must not run at the same time, so nothing was changed. Install the rest with '%s'. "+
			"If that operator no longer includes the controller, run '%s' and install again", describeHost(r), advice.Plugin("install --without=controller"), forgetHost)
	case r.Runs(time.Now()):
		o.Report.Printf("warning: %s", twoControllers(r))
	}
	return nil
}

func twoControllers(r *installscope.Record) string {
	return fmt.Sprintf("a second controller runs inside %s. Turn that controller off, or remove %s with '%s'", r.Host(), manifests.ControllerName, advice.Plugin("uninstall"))
}

// checkHost refuses to delete the CRDs and roles while an embedded controller, which uninstall cannot stop, still needs them.
func (o *Uninstaller) checkHost(in *installation) error {
	if !o.All || in.host == nil || !in.host.Runs(time.Now()) || len(in.objects)+len(in.crds) == 0 {
		return nil
	}
	return failure.Refusef("%s, which needs the CustomResourceDefinitions and roles, so nothing was deleted. "+
		"Turn the controller off in that operator, run '%s', and uninstall again", describeHost(in.host), forgetHost)
}

// deleteHostRecord deletes the record of a controller that no longer runs.
func (o *Uninstaller) deleteHostRecord(ctx context.Context, in *installation) {
	if in.host == nil {
		return
	}
	err := o.Client.Resource(bootstrap.ConfigMapResource).Namespace(installscope.Namespace).Delete(ctx, installscope.Name, metav1.DeleteOptions{})
	if err != nil && !apierrors.IsNotFound(err) {
		o.Report.Printf("warning: the record of the controller inside %s could not be deleted (%v). Delete the record with '%s'", in.host.Host(), err, forgetHost)
	}
}

// warnOfUnknownHosts warns about other ServiceAccounts that have the controller's role. An operator that sets up single reconcilers
// writes no record.
func (o *Uninstaller) warnOfUnknownHosts(ctx context.Context) {
	all, _ := kubeapi.ListAll(ctx, o.Client.Resource(rbacv1.SchemeGroupVersion.WithResource("clusterrolebindings")), "") // inspect has already reported any error
	for i := range all {
		var b rbacv1.ClusterRoleBinding
		if runtime.DefaultUnstructuredConverter.FromUnstructured(all[i].Object, &b) != nil || b.RoleRef.Name != manifests.ControllerName {
			continue
		}
		for _, s := range b.Subjects {
			if s.Kind == rbacv1.ServiceAccountKind && s.Name != manifests.ControllerName {
				o.Report.Printf("warning: ServiceAccount %s in namespace %s has the controller's role. "+
					"If that operator runs the controller, turn the controller off first", s.Name, s.Namespace)
			}
		}
	}
}
