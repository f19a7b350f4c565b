package install

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/adopt"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
)

var crdDiff = advice.Plugin("crd diff").Quoted()

// CRDInstaller installs or upgrades CustomResourceDefinitions.
type CRDInstaller struct {
	Options
	CRDs         []*unstructured.Unstructured
	FieldManager string
}

// Apply checks all CRDs, and then applies them.
func (o *CRDInstaller) Apply(ctx context.Context) error {
	live := make([]*unstructured.Unstructured, len(o.CRDs))
	for i, want := range o.CRDs {
		var err error
		if live[i], err = getCRD(ctx, o.Client, want.GetName()); err != nil {
			return err
		}
		if err := o.check(want, live[i]); err != nil {
			return err
		}
	}
	for i, want := range o.CRDs {
		after, err := o.apply(ctx, want, live[i])
		if err != nil {
			return err
		}
		if err := o.Report.Changed(after, kubeapi.Verb(live[i], after)); err != nil {
			return err
		}
	}
	o.noteSharedName(ctx)
	return nil
}

// check returns an error if live must not be overwritten.
func (o *CRDInstaller) check(want, live *unstructured.Unstructured) error {
	name := crdName(want.GetName())
	if live != nil && live.GetDeletionTimestamp() != nil {
		return fmt.Errorf("cannot install %s while it is being deleted. Wait until '%s' no longer finds the CRD", name, advice.Kubectl("get crd", want.GetName()))
	}
	owner, builtin := ownerOf(live), ownerOf(want)
	switch {
	case owner.state == crdForeign && lacksOurSpec(live):
		return failure.Refusef("%s belongs to another project, and nothing was changed: %s. %s. To install or upgrade the roles and policies, run %s",
			name, owner.origin(), adopt.ForeignLimits, advice.Plugin("install --without=crds").Quoted())
	case owner.state == crdForeign:
		return failure.Refusef("%s belongs to another project, and nothing was changed: %s. The plugin still reads the fields that it knows. To compare the schemas, run "+crdDiff+". To install this plugin's version, ask the owner "+
			"to remove the installed CRD first", name, owner.origin())
	case owner.state == crdTakenOver && !o.ForceConflicts:
		return failure.Refusef("%s was installed by this plugin and then changed by others: %s. Nothing was changed. See "+crdDiff+", and overwrite the CRD with --force-conflicts "+
			"only if the other owners agree", name, owner.origin())
	case owner.state == crdOurs && (owner.version == 0 || owner.version > builtin.version) && !o.AllowDowngrade:
		return failure.Refusef("%s has %s, but the plugin has version %d. Nothing was changed. Upgrade the plugin, or check "+crdDiff+" and use --allow-downgrade", name, owner.schemaVersion(), builtin.version)
	}
	return nil
}

// apply writes a CustomResourceDefinition, and returns the result.
func (o *CRDInstaller) apply(ctx context.Context, want, live *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	if o.DryRun == kubeapi.DryRunClient {
		return overlayCRD(live, want), nil
	}
	want = want.DeepCopy()
	if live != nil {
		want.SetUID(live.GetUID()) // the apply fails if the CRD was replaced meanwhile
	}
	after, err := kubeapi.Apply(ctx, o.Client.Resource(crdResource), live, want,
		metav1.ApplyOptions{FieldManager: o.FieldManager, Force: o.ForceConflicts, DryRun: o.DryRun.Options()})
	if apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict) {
		return nil, failure.Refusef("%s was not changed, because others manage some of its fields: %w. See "+crdDiff+", and overwrite the fields with --force-conflicts "+
			"only if their owners agree", crdName(want.GetName()), err)
	}
	if err != nil {
		return nil, kubeapi.Explain(err, "apply %s", crdName(want.GetName()))
	}
	return after, nil
}

// Wait waits until the API server serves all CRDs.
func (o *CRDInstaller) Wait(ctx context.Context) error {
	end := o.deadline()
	for _, want := range o.CRDs {
		name := crdName(want.GetName())
		problem := ""
		err := poll(ctx, end, func(ctx context.Context) (bool, error) {
			live, err := getCRD(ctx, o.Client, want.GetName())
			if err != nil {
				return false, err
			}
			if live == nil {
				return false, fmt.Errorf("%s was deleted by someone else", name)
			}
			if status, message := crdCondition(live, "NamesAccepted"); status == "False" {
				return false, fmt.Errorf("%s is installed but can't be served, because another CustomResourceDefinition has one of its names: %s",
					name, message)
			}
			status, message := crdCondition(live, "Established")
			problem = message
			if status != "True" {
				return false, nil
			}
			_, err = o.Client.Resource(crdObjects(want)).List(ctx, metav1.ListOptions{Limit: 1})
			// Treat Forbidden as success, because this user has no other way to check that the resource is served.
			return err == nil || apierrors.IsForbidden(err), nil
		})
		switch {
		case err == nil:
		case errors.Is(err, errTimedOut):
			problem = cmp.Or(problem, "the API server has reported no reason")
			return failure.Timeoutf("%s is installed but not served after %s: %s; wait with '%s'",
				name, o.Timeout, problem, advice.Kubectl("wait --for=condition=Established", "crd/"+want.GetName()))
		default:
			return err
		}
	}
	return nil
}

// overlayCRD simulates a server-side apply. The fields of want overwrite the same fields of live, and all other fields are kept.
func overlayCRD(live, want *unstructured.Unstructured) *unstructured.Unstructured {
	out := want.DeepCopy()
	if live != nil {
		out = live.DeepCopy()
		kubeapi.Overlay(out.Object, want.DeepCopy().Object)
	}
	if _, ok, _ := unstructured.NestedMap(out.Object, "spec", "conversion"); !ok {
		_ = unstructured.SetNestedField(out.Object, "None", "spec", "conversion", "strategy") // the API server's default
	}
	return out
}
