package adopt

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilvalidation "k8s.io/apimachinery/pkg/util/validation"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var leaseResource = coordinationv1.SchemeGroupVersion.WithResource("leases")

// inventory has the EtcdMembers and Leases of a namespace, by name.
type inventory struct {
	members, leases map[string]*unstructured.Unstructured
}

// plan is what to change for one cluster.
type plan struct {
	cluster *Cluster
	// apply are the objects to apply.
	apply []change
	// bootstrap is nil without --bootstrap.
	bootstrap *bootstrap.Procedure
	// staleMembers and staleLeases are the objects to delete.
	staleMembers, staleLeases []*unstructured.Unstructured
}

// change is one object to apply. before is the existing object, or nil if there is none.
type change struct {
	resource     schema.GroupVersionResource
	want, before *unstructured.Unstructured
}

// list reads the inventory of the namespace.
func (a *Adopter) list(ctx context.Context) (*inventory, error) {
	inv := &inventory{members: map[string]*unstructured.Unstructured{}, leases: map[string]*unstructured.Unstructured{}}
	for _, kind := range []struct {
		resource schema.GroupVersionResource
		into     map[string]*unstructured.Unstructured
	}{{v1alpha1.EtcdMemberResource, inv.members}, {leaseResource, inv.leases}} {
		objects, err := kubeapi.ListAll(ctx, a.Client.Resource(kind.resource).Namespace(a.Namespace), "")
		if apierrors.IsNotFound(err) && kind.resource == v1alpha1.EtcdMemberResource {
			return nil, fmt.Errorf("EtcdMembers are not installed in this Kubernetes cluster, so an administrator must run '%s': %w", advice.Plugin("install"), err)
		}
		if err != nil {
			return nil, kubeapi.Explain(err, "list %s in namespace %s", kind.resource.GroupResource(), a.Namespace)
		}
		for i := range objects {
			kind.into[objects[i].GetName()] = &objects[i]
		}
	}
	return inv, nil
}

// newPlan plans the changes for a cluster. It returns an error if the cluster cannot be adopted.
func newPlan(c *Cluster, inv *inventory, prune bool) (*plan, error) {
	p := &plan{cluster: c}
	if problems := utilvalidation.IsDNS1123Label(c.Key.Name); len(problems) > 0 {
		return nil, fmt.Errorf("cannot adopt %s in namespace %s: the name must be usable as a label value and as part of pod names: %s",
			c, c.Key.Namespace, strings.Join(problems, ", "))
	}
	desired := map[string]bool{}
	for _, m := range c.Members() {
		desired[m.Name] = true
		if err := validateMember(c, m); err != nil {
			return nil, err
		}
		before := inv.members[m.Name]
		if err := checkMember(c, m, before); err != nil {
			return nil, err
		}
		lease := inv.leases[v1alpha1.HeartbeatLeaseName(m.Name)]
		if err := checkLease(c, lease); err != nil {
			return nil, err
		}
		p.apply = append(p.apply,
			change{v1alpha1.EtcdMemberResource, c.NewMember(m, labelsOf(before)), before},
			change{leaseResource, c.NewHeartbeatLease(m, labelsOf(lease)), lease})
	}
	if prune {
		p.findStale(inv, desired)
	}
	return p, nil
}

// findStale finds the EtcdMembers of the cluster that have no replica, their Leases, and Leases that have lost their EtcdMember.
func (p *plan) findStale(inv *inventory, desired map[string]bool) {
	for _, name := range sortedNames(inv.members) {
		if m := inv.members[name]; !desired[name] && refersTo(m, p.cluster) {
			p.staleMembers = append(p.staleMembers, m)
		}
	}
	for _, leaseName := range sortedNames(inv.leases) {
		name, ok := strings.CutPrefix(leaseName, v1alpha1.HeartbeatLeasePrefix)
		lease := inv.leases[leaseName]
		if !ok || desired[name] || !p.cluster.HasHeartbeat(lease) {
			continue
		}
		if m := inv.members[name]; m == nil || refersTo(m, p.cluster) {
			p.staleLeases = append(p.staleLeases, lease)
		}
	}
}

// sortedNames are the names of objects in natural order.
func sortedNames(objects map[string]*unstructured.Unstructured) []string {
	return slices.SortedFunc(maps.Keys(objects), model.CompareNatural)
}

// refersTo reports whether an EtcdMember belongs to the cluster.
func refersTo(m *unstructured.Unstructured, c *Cluster) bool {
	kind, _, _ := unstructured.NestedString(m.Object, "spec", "clusterRef", "kind")
	name, _, _ := unstructured.NestedString(m.Object, "spec", "clusterRef", "name")
	return kind == string(c.Key.Kind) && name == c.Key.Name
}

// validateMember checks names early, before the API server would reject one of several members.
func validateMember(c *Cluster, m Member) error {
	problems := utilvalidation.IsDNS1123Label(m.Name)
	if len(problems) == 0 {
		problems = utilvalidation.IsDNS1123Label(m.Pod)
	}
	if len(problems) > 0 {
		return fmt.Errorf("can't adopt %s in namespace %s: %q can't be the name of an EtcdMember: %s", c, c.Key.Namespace, m.Name, strings.Join(problems, ", "))
	}
	return nil
}

// checkMember refuses an EtcdMember of that name that belongs to another cluster or pod.
func checkMember(c *Cluster, m Member, before *unstructured.Unstructured) error {
	if before == nil {
		return nil
	}
	name := kubeapi.ObjectName(before)
	if _, isOurs, _ := unstructured.NestedFieldNoCopy(before.Object, "spec", "clusterRef"); !isOurs {
		return RefuseForeign("use " + name + " in namespace " + c.Key.Namespace)
	}
	if !refersTo(before, c) {
		kind, _, _ := unstructured.NestedString(before.Object, "spec", "clusterRef", "kind")
		of, _, _ := unstructured.NestedString(before.Object, "spec", "clusterRef", "name")
		return failure.Refusef("%s in namespace %s belongs to %s %s and not to %s, so nothing was changed. "+
			"If the EtcdMember is stale, delete the EtcdMember first. An EtcdMember owns nothing, so no data is lost", name, c.Key.Namespace, kind, of, c)
	}
	if pod, _, _ := unstructured.NestedString(before.Object, "spec", "podName"); pod != m.Pod {
		return failure.Refusef("%s in namespace %s belongs to pod %s and not to pod %s, so nothing was changed. "+
			"If the EtcdMember is stale, delete the EtcdMember first. An EtcdMember owns nothing, so no data is lost", name, c.Key.Namespace, pod, m.Pod)
	}
	if before.GetDeletionTimestamp() != nil {
		return fmt.Errorf("cannot adopt %s: %s in namespace %s is being deleted. Wait until the EtcdMember is gone, and adopt again", c, name, c.Key.Namespace)
	}
	return nil
}

// checkLease refuses a Lease that has the name of a heartbeat but is something else, such as etcd-druid's Lease of a member whose
// name begins with etcdmember-.
func checkLease(c *Cluster, lease *unstructured.Unstructured) error {
	if lease == nil || c.HasHeartbeat(lease) {
		return nil
	}
	return failure.Refusef("%s in namespace %s is not a heartbeat of %s, so nothing was changed. The Lease has labels %s=%q and %s=%q. "+
		"If nothing uses the Lease, delete the Lease and try again", kubeapi.ObjectName(lease), c.Key.Namespace, c,
		v1alpha1.LabelComponent, lease.GetLabels()[v1alpha1.LabelComponent], v1alpha1.LabelPartOf, lease.GetLabels()[v1alpha1.LabelPartOf])
}

// labelsOf returns the labels of an object that may be nil.
func labelsOf(obj *unstructured.Unstructured) map[string]string {
	if obj == nil {
		return nil
	}
	return obj.GetLabels()
}
