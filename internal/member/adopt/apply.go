package adopt

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// apply creates or corrects the objects of a plan.
func (a *Adopter) apply(ctx context.Context, p *plan) error {
	if p.bootstrap != nil {
		if err := a.createRecord(ctx, p.bootstrap); err != nil {
			return err
		}
	}
	members := map[string]*unstructured.Unstructured{}
	for _, item := range p.apply {
		after, err := a.applyOne(ctx, item)
		if err != nil {
			return err
		}
		if item.resource == v1alpha1.EtcdMemberResource {
			members[after.GetName()] = after
		}
		if err := a.Report.Changed(after, kubeapi.Verb(item.before, after)); err != nil {
			return err
		}
	}
	if p.bootstrap != nil {
		return a.givePermits(ctx, p.bootstrap, members)
	}
	return nil
}

// applyOne applies one object and returns the result. In a dry run, the result is only predicted.
func (a *Adopter) applyOne(ctx context.Context, item change) (*unstructured.Unstructured, error) {
	if a.DryRun == kubeapi.DryRunClient {
		out := item.want.DeepCopy()
		if item.before != nil {
			out = item.before.DeepCopy()
			kubeapi.Overlay(out.Object, item.want.DeepCopy().Object)
		}
		return out, nil
	}
	want := item.want.DeepCopy()
	if item.before != nil {
		want.SetUID(item.before.GetUID()) // fail if the object has been recreated
	}
	after, err := kubeapi.Apply(ctx, a.Client.Resource(item.resource).Namespace(a.Namespace), item.before, want,
		metav1.ApplyOptions{FieldManager: a.FieldManager, Force: a.ForceConflicts, DryRun: a.DryRun.Options()})
	if IsSpecUnknown(err) {
		return nil, RefuseForeign("create " + kubeapi.ObjectName(want) + " in namespace " + a.Namespace)
	}
	if apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict) {
		return nil, failure.Refusef("%s in namespace %s was not changed, because other managers own some of its fields: %w. "+
			"Take over the fields with --force-conflicts only if their owners agree", kubeapi.ObjectName(want), a.Namespace, err)
	}
	if err != nil {
		return nil, kubeapi.Explain(err, "apply %s in namespace %s", kubeapi.ObjectName(want), a.Namespace)
	}
	return after, nil
}

// pruneStale deletes the stale objects of a plan, and returns the names of those that a task needs.
func (a *Adopter) pruneStale(ctx context.Context, p *plan) (kept []string, err error) {
	if p.cluster.Replicas == 0 && p.cluster.Key.Kind == model.KindStatefulSet {
		if err := a.recordCluster(ctx, p); err != nil {
			return nil, err
		}
	}
	keep := map[string]bool{}
	for _, m := range p.staleMembers {
		needed, err := a.deleteStale(ctx, v1alpha1.EtcdMemberResource, m, func(now *unstructured.Unstructured) bool {
			return slices.Contains(now.GetFinalizers(), v1alpha1.FinalizerTask)
		})
		if err != nil {
			return nil, err
		}
		if needed {
			kept = append(kept, kubeapi.ObjectName(m))
			keep[v1alpha1.HeartbeatLeaseName(m.GetName())] = true
		}
	}
	for _, l := range p.staleLeases {
		if keep[l.GetName()] {
			continue
		}
		if _, err := a.deleteStale(ctx, leaseResource, l, func(*unstructured.Unstructured) bool { return false }); err != nil {
			return nil, err
		}
	}
	return kept, nil
}

// recordCluster ensures that a hibernated cluster has a bootstrap record before the last EtcdMember is deleted. Without the record,
// --bootstrap would start a second cluster if the volumes were lost in the meantime.
func (a *Adopter) recordCluster(ctx context.Context, p *plan) error {
	id := ""
	for _, m := range p.staleMembers {
		if of, _, _ := unstructured.NestedString(m.Object, "status", "clusterID"); of != "" {
			id = of
		}
	}
	if id == "" {
		return nil // No member has ever reported a cluster.
	}
	w, key := a.bootstrapWriter(), p.cluster.Key
	if a.DryRun == kubeapi.DryRunClient {
		record, err := w.Get(ctx, bootstrap.Cluster{Key: key})
		if record != nil || err != nil {
			return bootstrapError(err)
		}
		return a.Report.Changed(bootstrap.RecordOfExisting(key, id, w.WhoAmI(ctx), a.Now()), "created")
	}
	made, err := w.Remember(ctx, key, v1alpha1.EtcdID(id), a.Now())
	if err != nil {
		return fmt.Errorf("%s is not pruned, because the record of the cluster's existence could not be written: %w", p.cluster, bootstrapError(err))
	}
	if made == nil {
		return nil
	}
	return a.Report.Changed(made, "created")
}

// deleteStale deletes an object unless needed returns true, and reports whether the object was needed. The check is repeated if the object
// changes concurrently.
func (a *Adopter) deleteStale(ctx context.Context, resource schema.GroupVersionResource, obj *unstructured.Unstructured,
	needed func(*unstructured.Unstructured) bool) (bool, error) {
	c := a.Client.Resource(resource).Namespace(a.Namespace)
	uid := obj.GetUID()
	for {
		if needed(obj) {
			return true, nil
		}
		if a.DryRun == kubeapi.DryRunClient || obj.GetDeletionTimestamp() != nil {
			return false, a.Report.Deleted(obj)
		}
		err := c.Delete(ctx, obj.GetName(), metav1.DeleteOptions{
			Preconditions: &metav1.Preconditions{UID: &uid, ResourceVersion: new(obj.GetResourceVersion())},
			DryRun:        a.DryRun.Options(),
		})
		switch {
		case err == nil:
			return false, a.Report.Deleted(obj)
		case apierrors.IsNotFound(err):
			return false, nil
		case !apierrors.IsConflict(err):
			return false, kubeapi.Explain(err, "delete %s in namespace %s", kubeapi.ObjectName(obj), a.Namespace)
		}
		// The object has changed, because of a late heartbeat or a task that needs the object.
		now, err := c.Get(ctx, obj.GetName(), metav1.GetOptions{})
		switch {
		case apierrors.IsNotFound(err):
			return false, nil
		case err != nil:
			return false, kubeapi.Explain(err, "read %s in namespace %s", kubeapi.ObjectName(obj), a.Namespace)
		case now.GetUID() != uid:
			return false, nil // a new object, which may be needed
		}
		obj = now
	}
}
