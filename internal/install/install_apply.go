package install

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/installscope"
	"github.com/etcdmember/kubectl-etcdmember/internal/install/manifests"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// dryRun applies each object as a server-side dry run, so that a missing permission or a conflict is found before the first change.
func (o *Installer) dryRun(ctx context.Context) error {
	noNamespace := slices.ContainsFunc(o.items, func(i *object) bool { return i.kind.Kind == "Namespace" && i.live == nil })
	for _, item := range o.items {
		var err error
		switch {
		case item.keep:
			item.after = item.live
		case item.kind.Namespaced && noNamespace:
			item.after = item.want // The API server can't check objects in a namespace that does not exist yet.
		default:
			item.after, err = o.applyOne(ctx, item, true)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// apply changes the cluster, or prints in a dry run what would change.
func (o *Installer) apply(ctx context.Context) error {
	served := len(o.crds.CRDs) == 0
	mustRecheck := o.changesLimit() && o.DryRun == kubeapi.DryRunNone
	for _, item := range o.items {
		if mustRecheck && item.kind.Part == manifests.Controller {
			// A task or a schedule may have been stored between the first check and the change of the policies.
			if err := o.checkLimit(ctx, "the policies have the new list of namespaces, but the controller was not changed"); err != nil {
				return err
			}
			mustRecheck = false
		}
		if !served && item.kind.Part != manifests.CRDs && o.DryRun == kubeapi.DryRunNone {
			// The controller would fail to start before the CRDs are served.
			if err := o.crds.Wait(ctx); err != nil {
				return err
			}
			served = true
		}
		if o.DryRun == kubeapi.DryRunNone && !item.keep {
			if err := o.takeOver(ctx, item); err != nil {
				return err
			}
			after, err := o.applyOne(ctx, item, false)
			if err != nil {
				return err
			}
			item.after = after
		}
		if err := o.Report.Changed(item.after, kubeapi.Verb(item.live, item.after)); err != nil {
			return err
		}
	}
	if !served && o.DryRun == kubeapi.DryRunNone {
		if err := o.crds.Wait(ctx); err != nil {
			return err
		}
	}
	if err := o.keepPullSecrets(ctx); err != nil {
		return err
	}
	// The ClusterRole that records the limit goes last, so that an interrupted command can be repeated.
	for _, obj := range slices.Backward(o.stale) {
		if err := deleteObject(ctx, o.Client, obj, o.DryRun); err != nil {
			return err
		}
		if err := o.Report.Deleted(obj); err != nil {
			return err
		}
	}
	return nil
}

// applyOne applies one object, and returns the result. If check is true, the request is a server-side dry run.
func (o *Installer) applyOne(ctx context.Context, item *object, check bool) (*unstructured.Unstructured, error) {
	want := item.want.DeepCopy()
	if item.live != nil {
		want.SetUID(item.live.GetUID()) // the apply fails if the object was replaced meanwhile
	}
	options := metav1.ApplyOptions{FieldManager: v1alpha1.FieldManagerCLI, Force: o.ForceConflicts}
	if check {
		options.DryRun = []string{metav1.DryRunAll}
	}
	c := resourceOf(o.Client, item.kind, want.GetNamespace())
	after, err := kubeapi.Apply(ctx, c, item.live, want, options)
	if check && isKubectlConflict(err) {
		options.Force = true // takeOver resolves the conflict
		after, err = kubeapi.Apply(ctx, c, item.live, want, options)
	}
	switch {
	case err == nil:
		return after, nil
	case apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict):
		return nil, failure.Refusef("%s was not changed, because others manage some of its fields: %w. "+
			"See '%s', and overwrite the fields with --force-conflicts only if their owners agree", item.name(), err, advice.Plugin("install --diff --force-conflicts"))
	case check && apierrors.IsNotFound(err) && item.kind.Part == manifests.Controller:
		return item.want, nil // A binding can't be checked while its role does not exist.
	case apierrors.IsForbidden(err):
		return nil, explainGrant(err, item)
	}
	return nil, kubeapi.Explain(err, "apply %s", item.name())
}

// explainGrant explains a Forbidden error. Kubernetes lets users grant only permissions that they have. The API server's error lists all
// those permissions, which obscures the one verb that the user needs.
func explainGrant(err error, item *object) error {
	if !strings.Contains(err.Error(), "attempting to grant RBAC permissions") {
		return kubeapi.Explain(err, "apply %s", item.name())
	}
	verb, on := "escalate", item.kind.Resource().GroupResource().String()
	if strings.HasSuffix(item.kind.Kind, "Binding") {
		verb, on = "bind", "clusterroles.rbac.authorization.k8s.io"
	}
	return fmt.Errorf("cannot apply %s: the object grants permissions that you do not have, which requires the verb %s on %s. "+
		"Ask a cluster-admin to run the installation or to grant you this verb", item.name(), verb, on)
}

// Field managers of kubectl.
const (
	kubectlApply       = "kubectl"
	kubectlClientApply = "kubectl-client-side-apply"
	kubectlCreate      = "kubectl-create"
)

var conflictManager = regexp.MustCompile(`^conflict with "([^"]*)"( with subresource)?`)

// isKubectlConflict reports whether an apply fails only because kubectl has applied or created the object.
func isKubectlConflict(err error) bool {
	var status apierrors.APIStatus
	if !errors.As(err, &status) || status.Status().Details == nil {
		return false
	}
	found := false
	for _, cause := range status.Status().Details.Causes {
		if cause.Type != metav1.CauseTypeFieldManagerConflict {
			continue
		}
		m := conflictManager.FindStringSubmatch(cause.Message)
		if m == nil || m[2] != "" || !slices.Contains([]string{kubectlApply, kubectlClientApply, kubectlCreate}, m[1]) {
			return false
		}
		found = true
	}
	return found
}

// takeOver transfers the fields that kubectl manages to the plugin's field manager. Otherwise those fields would cause conflicts, and
// obsolete fields would never be removed.
func (o *Installer) takeOver(ctx context.Context, item *object) error {
	if item.live == nil {
		return nil
	}
	client := resourceOf(o.Client, item.kind, item.live.GetNamespace())
	if err := kubeapi.TakeOver(ctx, client, item.live, []string{kubectlApply}, []string{kubectlClientApply, kubectlCreate}); err != nil {
		return kubeapi.Explain(err, "take over %s from kubectl", item.name())
	}
	return nil
}

// deleteObject deletes an object, provided that the UID has not changed.
func deleteObject(ctx context.Context, c dynamic.Interface, obj *unstructured.Unstructured, dry kubeapi.DryRun) error {
	if dry == kubeapi.DryRunClient {
		return nil
	}
	kind, err := manifests.KindOf(obj)
	if err != nil {
		return err
	}
	uid, background := obj.GetUID(), metav1.DeletePropagationBackground
	objects := resourceOf(c, kind, obj.GetNamespace())
	err = objects.Delete(ctx, obj.GetName(), metav1.DeleteOptions{
		Preconditions: &metav1.Preconditions{UID: &uid}, PropagationPolicy: &background, DryRun: dry.Options(),
	})
	mayBeHeld := kind.Kind == "RoleBinding" && obj.GetName() == installscope.Binding
	if err == nil && mayBeHeld && dry == kubeapi.DryRunNone {
		// No task needs the RoleBinding any more, and the controller may be unable to remove its finalizer.
		patch := fmt.Appendf(nil, `{"metadata":{"$deleteFromPrimitiveList/finalizers":[%q]}}`, installscope.Finalizer)
		_, err = objects.Patch(ctx, obj.GetName(), types.StrategicMergePatchType, patch, metav1.PatchOptions{FieldManager: v1alpha1.FieldManagerCLI})
	}
	switch {
	case apierrors.IsNotFound(err), apierrors.IsConflict(err):
		return nil // the object was already deleted or replaced
	case err != nil:
		return kubeapi.Explain(err, "delete %s", kubeapi.ObjectName(obj))
	}
	return nil
}
