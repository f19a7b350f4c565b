package install

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// checkLimit refuses a limit that would abandon a task, or that would start a schedule which no policy has checked. outcome tells the user
// what has been changed so far.
func (o *Installer) checkLimit(ctx context.Context, outcome string) error {
	if err := o.checkTasksOutside(ctx, outcome); err != nil {
		return err
	}
	return o.checkSchedules(ctx, outcome)
}

// checkTasksOutside refuses to leave a namespace in which a task still needs the controller (safety rule 14).
func (o *Installer) checkTasksOutside(ctx context.Context, outcome string) error {
	if !o.limitsController() {
		return nil
	}
	in := &installation{}
	if err := in.inspectTasks(ctx, o.Client); err != nil {
		return err
	}
	outside := slices.DeleteFunc(slices.Concat(in.unfinished, in.finalizing), func(obj *unstructured.Unstructured) bool { return o.Covers(obj.GetNamespace()) })
	if len(outside) == 0 {
		return nil
	}
	needed := slices.Clone(o.Limit())
	for _, obj := range outside {
		needed = append(needed, obj.GetNamespace())
	}
	slices.Sort(needed)
	return failure.Refusef("%s, because the controller is still needed for %s. Wait until the tasks have ended, which %s shows. Until then, use %s",
		outcome, describeObjects(outside), advice.Plugin("rollout history -A").Quoted(), installscope.Flag+strings.Join(slices.Compact(needed), ","))
}

// checkSchedules refuses to add a namespace in which a workload has a defragmentation schedule or a standing order. The policy for
// schedules did not apply there, so the annotation's author may lack the permission to create such tasks.
func (o *Installer) checkSchedules(ctx context.Context, outcome string) error {
	checked := o.namespacesWithCheckedSchedules()
	isAdded := func(namespace string) bool { return o.Covers(namespace) && !slices.Contains(checked, namespace) }
	if len(checked) == 0 || slices.Equal(checked, o.Limit()) {
		return nil
	}
	var removals []string
	for _, resource := range []schema.GroupVersionResource{appsv1.SchemeGroupVersion.WithResource("statefulsets"), v1alpha1.GroupVersion.WithResource("etcds")} {
		workloads, err := kubeapi.ListAll(ctx, o.Client.Resource(resource), "")
		if err != nil && !apierrors.IsNotFound(err) {
			return kubeapi.Explain(err, "list %s in all namespaces, to check their defragmentation schedules", resource.GroupResource())
		}
		for i := range workloads {
			for _, name := range []string{v1alpha1.AnnotationDefragSchedule, v1alpha1.AnnotationReplaceAfter} {
				if w := &workloads[i]; isAdded(w.GetNamespace()) && w.GetAnnotations()[name] != "" {
					remove := advice.Kubectl("annotate", kubeapi.ObjectName(w)).In(w.GetNamespace()).With(name + "-")
					removals = append(removals, fmt.Sprintf("\n  %s", remove))
				}
			}
		}
	}
	if len(removals) == 0 {
		return nil
	}
	return failure.Refusef("%s, because the controller would start defragmentation schedules or standing orders whose authors were not checked. "+
		"Remove the annotations with these commands, and install again. Afterwards, users who may create such tasks can set the annotations again:%s",
		outcome, strings.Join(removals, ""))
}

// namespacesWithCheckedSchedules returns the namespaces in which the controller already runs schedules. It returns nil for all namespaces.
// An interrupted command may have recorded a limit that the controller does not have yet, so the function reads the Deployment.
// Without a Deployment, the function reads the policy for schedules.
func (o *Installer) namespacesWithCheckedSchedules() (checked []string) {
	for _, item := range o.items { // The Deployment comes after the policies.
		switch {
		case item.live == nil:
		case item.kind.Kind == "ValidatingAdmissionPolicyBinding" && item.want.GetName() == manifests.SchedulesPolicy:
			checked = manifests.PolicyNamespaces(item.live)
		case item.kind.Kind == "Deployment" && len(o.installedLimit) > 0 && manifests.ControllerNamespaces(item.live) != nil:
			checked = manifests.ControllerNamespaces(item.live)
		}
	}
	return checked
}
