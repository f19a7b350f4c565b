package install

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
)

// CRDUninstaller deletes CustomResourceDefinitions that have no objects.
type CRDUninstaller struct {
	Options
	CRDs []*unstructured.Unstructured
	// Confirm is called with the installed CRDs before any of them is deleted.
	Confirm func(context.Context, []*unstructured.Unstructured) error
	// Wait makes Uninstall wait until the CRDs are gone.
	Wait bool
}

// Uninstall checks all CRDs, and then deletes them.
func (o *CRDUninstaller) Uninstall(ctx context.Context) error {
	live, err := o.inspect(ctx)
	if err != nil {
		return err
	}
	for _, c := range o.CRDs {
		if !slices.ContainsFunc(live, func(l *unstructured.Unstructured) bool { return l.GetName() == c.GetName() }) {
			o.Report.Printf("%s is not installed", crdName(c.GetName()))
		}
	}
	if len(live) == 0 {
		return nil
	}
	if o.DryRun == kubeapi.DryRunNone {
		if err := o.Confirm(ctx, live); err != nil {
			return err
		}
		// The user may have taken minutes to answer.
		if live, err = o.inspect(ctx); err != nil {
			return err
		}
	}
	for _, c := range live {
		if o.DryRun != kubeapi.DryRunClient {
			if err := o.deleteCRD(ctx, c); err != nil {
				return err
			}
		}
		if err := o.Report.Changed(c, "deleted"); err != nil {
			return err
		}
	}
	if o.DryRun != kubeapi.DryRunNone || !o.Wait {
		return nil
	}
	return o.waitForCRDsGone(ctx, live, o.deadline())
}

// inspect returns the installed CustomResourceDefinitions, or an error if one of them must not be deleted.
func (o *CRDUninstaller) inspect(ctx context.Context) ([]*unstructured.Unstructured, error) {
	var live []*unstructured.Unstructured
	for _, want := range o.CRDs {
		c, err := deletableCRD(ctx, o.Client, want.GetName(), "Ask the owner to remove the CRD")
		if err != nil {
			return nil, err
		}
		if c == nil {
			continue
		}
		if err := o.checkEmpty(ctx, c); err != nil {
			return nil, err
		}
		live = append(live, c)
	}
	return live, nil
}

// checkEmpty returns an error if a CustomResourceDefinition has objects.
func (o *CRDUninstaller) checkEmpty(ctx context.Context, c *unstructured.Unstructured) error {
	if c.GetDeletionTimestamp() != nil {
		return nil // the objects are already being deleted
	}
	objects, err := kubeapi.ListAll(ctx, o.Client.Resource(crdObjects(c)), "")
	switch {
	case apierrors.IsNotFound(err):
		return fmt.Errorf("can't check whether %s has objects: the API server does not serve them; see '%s'",
			crdName(c.GetName()), advice.Kubectl("describe crd", c.GetName()))
	case err != nil:
		return kubeapi.Explain(err, "list %s in all namespaces", c.GetName())
	case len(objects) == 0:
		return nil
	}
	return failure.Refusef("%s still has %s in %s, which would be deleted too, so nothing was changed. List the objects with '%s', and delete them first", crdName(c.GetName()), plural.Of(len(objects), "object"), namespaces(objects),
		advice.Kubectl("get", c.GetName()).With("-A"))
}

// namespaces lists up to ten namespaces, each with the number of its objects.
func namespaces(objects []unstructured.Unstructured) string {
	const most = 10
	counts := map[string]int{}
	for i := range objects {
		counts[objects[i].GetNamespace()]++
	}
	names := slices.Sorted(maps.Keys(counts))
	words := make([]string, 0, len(names))
	for i, ns := range names {
		if i == most {
			words = append(words, plural.Of(len(names)-most, "more namespace"))
			break
		}
		words = append(words, fmt.Sprintf("%s (%d)", ns, counts[ns]))
	}
	if len(names) == 1 {
		return "namespace " + words[0]
	}
	return "namespaces " + plural.Enumerate(words)
}

// deleteCRD deletes a CustomResourceDefinition if it has not changed since it was checked.
func (o Options) deleteCRD(ctx context.Context, c *unstructured.Unstructured) error {
	err := o.Client.Resource(crdResource).Delete(ctx, c.GetName(), metav1.DeleteOptions{
		Preconditions: &metav1.Preconditions{UID: new(c.GetUID()), ResourceVersion: new(c.GetResourceVersion())},
		DryRun:        o.DryRun.Options(),
	})
	switch {
	case apierrors.IsNotFound(err):
		return nil // already deleted
	case apierrors.IsConflict(err):
		return fmt.Errorf("cannot delete %s, which has changed since it was checked. Review the change, and try again: %w", crdName(c.GetName()), err)
	case err != nil:
		return kubeapi.Explain(err, "delete %s", crdName(c.GetName()))
	}
	return nil
}

// waitForCRDsGone waits until the given CRDs no longer exist.
func (o Options) waitForCRDsGone(ctx context.Context, live []*unstructured.Unstructured, end time.Time) error {
	for _, c := range live {
		problem := "the API server has reported no reason"
		err := poll(ctx, end, func(ctx context.Context) (bool, error) {
			now, err := getCRD(ctx, o.Client, c.GetName())
			if err != nil {
				return false, err
			}
			if now == nil || now.GetUID() != c.GetUID() {
				return true, nil
			}
			if _, message := crdCondition(now, "Terminating"); message != "" {
				problem = message
			}
			return false, nil
		})
		if errors.Is(err, errTimedOut) {
			return failure.Timeoutf("%s is still being deleted after %s: %s", crdName(c.GetName()), o.Timeout, problem)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// deletableCRD returns a CustomResourceDefinition, or nil if the CRD is not installed. If the CRD does not belong to this project, the
// result is a refusal that ends with the sentence wayOut.
func deletableCRD(ctx context.Context, client dynamic.Interface, name, wayOut string) (*unstructured.Unstructured, error) {
	c, err := getCRD(ctx, client, name)
	if err != nil || c == nil {
		return nil, err
	}
	if owner := ownerOf(c); owner.state != crdOurs {
		return nil, failure.Refusef("%s belongs to another project or was changed by others, and nothing was deleted: %s. %s",
			crdName(c.GetName()), owner.origin(), wayOut)
	}
	return c, nil
}
