package safety

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Change describes a change of a StatefulSet. The effect is DeletesSet if the StatefulSet is recreated with other immutable fields, and
// ChangesPods if the pod template changes.
type Change struct {
	Effect Effect
	Owner  model.Owner
	// DeletesClaims is true if the PVCs are deleted together with the StatefulSet.
	DeletesClaims bool
	// Instead tells the user how to reach the same goal without the change. It is empty if there is no such way.
	Instead string
}

// Check returns nil if the change does not work against the StatefulSet's owner (RuleRespectOwner). A changed image is allowed under a
// GitOps tool, because the tool may keep that image until the manifest is updated.
func (c Change) Check() *Objection {
	o, instead := c.Owner, ""
	if c.Instead != "" {
		instead = c.Instead + "; or "
	}
	reconciled := o.Name != "" && !o.Paused
	switch {
	case c.Effect&DeletesSet != 0 && reconciled:
		return newObjection(RuleRespectOwner, v1alpha1.TaskReasonOwnerNotPaused,
			"the StatefulSet would be deleted and created again, and %s could stop the members meanwhile. "+
				"To continue, %s%s, and declare that with '%s'", o.Name, instead, o.Pause, o.Declare)
	case c.Effect&DeletesSet != 0 && c.DeletesClaims:
		// A bug in the garbage collector (kubernetes#131284) could then delete the data of all members, and not only their pods.
		return newObjection(RuleRespectOwner, v1alpha1.TaskReasonClaimsDeleted, "the StatefulSet cannot be recreated safely, because deleting the StatefulSet also deletes the "+
			"PVCs. To continue, %sset spec.persistentVolumeClaimRetentionPolicy.whenDeleted to Retain, at least until this task has finished", instead)
	case c.Effect&ChangesPods != 0 && reconciled && o.Operator:
		return newObjection(RuleRespectOwner, v1alpha1.TaskReasonOwnerNotPaused,
			"%s would set the old image again. Change the version through that operator. "+
				"Alternatively, %s, and declare that with '%s'",
			o.Name, o.Pause, o.Declare)
	}
	return nil
}

// gitOpsTools are recognized by a field manager, or by a label or annotation.
var gitOpsTools = []struct {
	name            string
	pause           func(metav1.Object) string
	managers, marks []string
}{
	{
		"Argo CD", advisePausingArgo,
		[]string{"argocd-controller", "argocd-application-controller"}, []string{"argocd.argoproj.io/tracking-id", "argocd.argoproj.io/instance"},
	},
	{"Flux", advisePausingFlux("helmrelease", "helm"), []string{"helm-controller"}, []string{"helm.toolkit.fluxcd.io/name"}},
	{"Flux", advisePausingFlux("kustomization", "kustomize"), []string{"kustomize-controller"}, []string{"kustomize.toolkit.fluxcd.io/name"}},
}

// advisePausingArgo tells the user how to pause Argo CD. The application's name comes from the tracking ID, which has the form
// [NAMESPACE_]NAME:GROUP/KIND:OBJECT.
func advisePausingArgo(set metav1.Object) string {
	tracked, _, _ := strings.Cut(set.GetAnnotations()["argocd.argoproj.io/tracking-id"], ":")
	application := strings.Replace(cmp.Or(tracked, set.GetLabels()["argocd.argoproj.io/instance"]), "_", "/", 1)
	if !applicationName.MatchString(application) {
		application = "APPLICATION"
	}
	return "turn off Argo CD's automated sync (argocd app set " + application + " --sync-policy none)"
}

// applicationName keeps an annotation's free text out of a command.
var applicationName = regexp.MustCompile(`^\w[\w./-]*$`)

func advisePausingFlux(kind, group string) func(metav1.Object) string {
	return func(set metav1.Object) string {
		labels, prefix := set.GetLabels(), group+".toolkit.fluxcd.io/"
		return fmt.Sprintf("suspend Flux's reconciliation (%s)",
			advice.Flux("suspend", kind, cmp.Or(labels[prefix+"name"], "NAME")).In(cmp.Or(labels[prefix+"namespace"], "NAMESPACE")))
	}
}

// OwnerOf finds the operator or GitOps tool that reconciles a StatefulSet. It ignores etcd-druid, because tasks suspend etcd-druid
// themselves.
func OwnerOf(set metav1.Object) model.Owner {
	o := model.Owner{
		Paused: set.GetUID() != "" && set.GetAnnotations()[v1alpha1.AnnotationOwnerPaused] == string(set.GetUID()),
		Declare: advice.Kubectl("annotate --overwrite statefulset", set.GetName()).In(set.GetNamespace()).
			With("", v1alpha1.AnnotationOwnerPaused+"="+string(set.GetUID())).String(),
	}
	if ref := metav1.GetControllerOfNoCopy(set); ref != nil {
		if ref.Kind == string(model.KindEtcd) && strings.HasPrefix(ref.APIVersion, v1alpha1.GroupVersion.Group+"/") {
			return model.Owner{}
		}
		o.Name, o.Operator, o.Pause = "the operator of "+ref.Kind+" "+ref.Name, true, "pause that operator, for example by scaling its Deployment to 0"
		if ref.Kind == "HostedControlPlane" {
			o.Pause = `set spec.pausedUntil of the HostedCluster to "true"`
		}
		return o
	}
	marked := func(key string) bool { return set.GetLabels()[key] != "" || set.GetAnnotations()[key] != "" }
	for _, tool := range gitOpsTools {
		manages := func(e metav1.ManagedFieldsEntry) bool { return slices.Contains(tool.managers, e.Manager) }
		if slices.ContainsFunc(tool.marks, marked) || slices.ContainsFunc(set.GetManagedFields(), manages) {
			o.Name, o.Pause = tool.name, tool.pause(set)
			return o
		}
	}
	return model.Owner{}
}
