// Package adopt defines the EtcdMembers and heartbeat Leases that a cluster should have. The plugin and the controller share these
// definitions. An Adopter creates the objects in a single pass.
package adopt

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Adopter creates, corrects and deletes the EtcdMembers of clusters in one namespace.
type Adopter struct {
	Client       dynamic.Interface
	Namespace    string
	FieldManager string
	DryRun       kubeapi.DryRun
	Report       kubeapi.Reporter
	// ForceConflicts takes over fields of other managers. Force adopts a StatefulSet that does not look like etcd.
	ForceConflicts, Force bool
	// Bootstrap permits the members of a new StatefulSet to start a cluster. Prune deletes EtcdMembers that have no replica. Both need Now.
	Bootstrap, Prune bool
	Now              func() time.Time
	// ConfirmPruneAll is called for confirmation before Prune deletes all EtcdMembers of a cluster.
	ConfirmPruneAll func(ctx context.Context, cluster string) error
}

// Adopt makes the EtcdMembers of the named clusters match their replicas.
func (a *Adopter) Adopt(ctx context.Context, keys ...model.Key) error {
	plans, err := a.plan(ctx, keys)
	if err != nil {
		return err
	}
	for _, p := range plans {
		switch {
		case p.bootstrap != nil:
			a.reportBootstrap(p)
		case p.cluster.Replicas > 0:
		case a.Prune:
			if err := a.confirmPruneAll(ctx, p); err != nil {
				return err
			}
		default:
			a.Report.Printf("%s in namespace %s is hibernated (spec.replicas is 0): there is no member to adopt", p.cluster, a.Namespace)
		}
	}
	return a.execute(ctx, plans)
}

// execute makes the planned changes.
func (a *Adopter) execute(ctx context.Context, plans []*plan) error {
	for _, p := range plans {
		if err := a.apply(ctx, p); err != nil {
			return err
		}
	}
	var kept []string
	for _, p := range plans {
		k, err := a.pruneStale(ctx, p)
		if err != nil {
			return err
		}
		kept = append(kept, k...)
	}
	if len(kept) > 0 {
		return failure.Refusef("not pruned, because an unfinished task still needs %s. See '%s'",
			plural.Enumerate(kept), advice.Kubectl("get etcdmembertasks.druid.gardener.cloud").In(a.Namespace))
	}
	return nil
}

// plan checks all clusters before anything is written.
func (a *Adopter) plan(ctx context.Context, keys []model.Key) ([]*plan, error) {
	var clusters []*Cluster
	for _, key := range keys {
		c, viaSet, err := Resolve(ctx, a.Client, key)
		if err != nil {
			return nil, err
		}
		if c.Replicas < 0 || c.Replicas > model.MaxReplicas {
			return nil, fmt.Errorf("cannot adopt %s in namespace %s: the workload requests %d replicas, and an etcd cluster has %d at most. Correct spec.replicas first",
				c, a.Namespace, c.Replicas, model.MaxReplicas)
		}
		if viaSet {
			a.Report.Printf("%s belongs to %s, which is adopted", model.Key{Kind: model.KindStatefulSet, Name: key.Name}.Resource(), c)
		}
		if !slices.ContainsFunc(clusters, func(d *Cluster) bool { return d.Key == c.Key }) {
			clusters = append(clusters, c)
		}
	}
	inv, err := a.list(ctx)
	if err != nil {
		return nil, err
	}
	plans := make([]*plan, 0, len(clusters))
	for _, c := range clusters {
		if c.Set != nil && !LooksLikeEtcd(c.Set.Spec.Template.Spec) && !a.Force {
			return nil, failure.Refusef("%s in namespace %s does not look like etcd, because no container has etcd's image, command or ports. "+
				"If the StatefulSet does run etcd, repeat the command with --force", c, a.Namespace)
		}
		p, err := newPlan(c, inv, a.Prune)
		if err != nil {
			return nil, err
		}
		if a.Bootstrap {
			if p.bootstrap, err = a.planBootstrap(ctx, c); err != nil {
				return nil, err
			}
		}
		plans = append(plans, p)
	}
	return plans, nil
}

// confirmPruneAll asks before the last EtcdMember of a cluster is deleted.
func (a *Adopter) confirmPruneAll(ctx context.Context, p *plan) error {
	n := len(p.staleMembers)
	if n == 0 || a.DryRun != kubeapi.DryRunNone {
		return nil
	}
	a.Report.Printf("%s in namespace %s is hibernated (spec.replicas is 0): %s will be deleted", p.cluster, a.Namespace, plural.Of(n, "EtcdMember"))
	return a.ConfirmPruneAll(ctx, p.cluster.Key.Name)
}

// Existing returns the cluster's EtcdMembers in natural order.
func (a *Adopter) Existing(ctx context.Context, c *Cluster) ([]*unstructured.Unstructured, error) {
	inv, err := a.list(ctx)
	if err != nil {
		return nil, err
	}
	var members []*unstructured.Unstructured
	for _, name := range sortedNames(inv.members) {
		if m := inv.members[name]; refersTo(m, c) {
			members = append(members, m)
		}
	}
	return members, nil
}

// DeleteAll deletes the EtcdMembers and Leases of a cluster, unless a task needs them.
func (a *Adopter) DeleteAll(ctx context.Context, c *Cluster) error {
	inv, err := a.list(ctx)
	if err != nil {
		return err
	}
	p := &plan{cluster: c}
	p.findStale(inv, nil)
	return a.execute(ctx, []*plan{p})
}

// Apply creates or corrects the EtcdMembers of a cluster that the caller has read and checked.
func (a *Adopter) Apply(ctx context.Context, c *Cluster) error {
	inv, err := a.list(ctx)
	if err != nil {
		return err
	}
	p, err := newPlan(c, inv, false)
	if err != nil {
		return err
	}
	return a.apply(ctx, p)
}

// CreateMissing creates the EtcdMembers and Leases that a cluster lacks, and leaves the others as they are. It returns the UIDs of the EtcdMembers by name.
func (a *Adopter) CreateMissing(ctx context.Context, key model.Key) (map[string]string, error) {
	plans, err := a.plan(ctx, []model.Key{key})
	if err != nil {
		return nil, err
	}
	uids := map[string]string{}
	for _, item := range plans[0].apply {
		obj := item.before
		if obj == nil {
			if obj, err = a.applyOne(ctx, item); err != nil {
				return nil, err
			}
			if err := a.Report.Changed(obj, "created"); err != nil {
				return nil, err
			}
		}
		if item.resource == v1alpha1.EtcdMemberResource {
			uids[obj.GetName()] = string(obj.GetUID())
		}
	}
	return uids, nil
}
