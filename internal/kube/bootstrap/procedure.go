package bootstrap

import (
	"context"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Procedure is the bootstrap of one cluster. The steps are ReadRecord, Check, CreateRecord and GivePermits. Each step may be repeated after
// a crash. If Check or GivePermits refuses, call RecordExisting last.
type Procedure struct {
	Cluster
	Writer Writer
	// Unattended is true if a permanent annotation requests the bootstrap, and no user confirms. The checks are then stricter, and a record
	// is created for an existing cluster that is found.
	Unattended bool
	// Simulate sends no writes at all. In contrast, Writer.DryRun sends writes that the API server discards.
	Simulate bool

	// Record is the bootstrap record, or nil if there is none yet.
	Record *unstructured.Unstructured
	// Warnings describe the checks that could not be made.
	Warnings []string
}

// ReadRecord reads the record, if there is one.
func (p *Procedure) ReadRecord(ctx context.Context) (err error) {
	p.Record, err = p.Writer.Get(ctx, p.Cluster)
	return err
}

// Check refuses the bootstrap if there is any sign that the cluster exists or existed. It changes nothing.
func (p *Procedure) Check(ctx context.Context, set *appsv1.StatefulSet) error {
	if p.Record != nil {
		if err := p.CheckRecord(p.Record); err != nil {
			return err
		}
	}
	if _, err := p.checkMembers(ctx); err != nil || p.Record != nil {
		return err // With a record, running pods may belong to this bootstrap, which was interrupted.
	}
	return p.checkUnused(ctx, set)
}

// checkMembers checks all EtcdMembers of the cluster, including any without a replica, and returns them by name.
func (p *Procedure) checkMembers(ctx context.Context) (map[string]*unstructured.Unstructured, error) {
	all, err := kubeapi.ListAll(ctx, p.Writer.Client.Resource(v1alpha1.EtcdMemberResource).Namespace(p.Key.Namespace), "")
	if err != nil {
		return nil, fmt.Errorf("can't list EtcdMembers in namespace %s: %w", p.Key.Namespace, err)
	}
	var members []*unstructured.Unstructured
	for i := range all {
		m := &all[i]
		kind, _, _ := unstructured.NestedString(m.Object, "spec", "clusterRef", "kind")
		name, _, _ := unstructured.NestedString(m.Object, "spec", "clusterRef", "name")
		if kind == string(p.Key.Kind) && name == p.Key.Name {
			members = append(members, m)
		}
	}
	slices.SortFunc(members, func(a, b *unstructured.Unstructured) int { return model.CompareNatural(a.GetName(), b.GetName()) })
	byName := map[string]*unstructured.Unstructured{}
	for _, m := range members {
		if err := p.CheckMember(m, p.Record); err != nil {
			return nil, err
		}
		byName[m.GetName()] = m
	}
	return byName, nil
}

// CreateRecord creates the record unless there is one, and reports whether it did. If two clients try, the API server accepts one.
func (p *Procedure) CreateRecord(ctx context.Context, now time.Time) (created bool, err error) {
	if p.Record != nil {
		return false, nil
	}
	record := p.NewRecord(p.Writer.WhoAmI(ctx), now)
	if !p.Simulate {
		if record, err = p.Writer.Create(ctx, p.Cluster, record); err != nil {
			return false, err
		}
	}
	p.Record = record
	return true, nil
}

// GivePermits gives every initial member a permit, and marks the record as complete. members are the EtcdMembers that the caller has just
// written. If members is nil, they are read from the API server. The result lists the members that got a permit in this call, even if there
// is an error.
func (p *Procedure) GivePermits(ctx context.Context, members map[string]*unstructured.Unstructured) (permitted []*unstructured.Unstructured, err error) {
	// Since the first check, agents that waited for their EtcdMember may have published a cluster.
	there, err := p.checkMembers(ctx)
	if err != nil {
		return nil, err
	}
	if members == nil {
		members = there
	}
	uids := map[string]types.UID{}
	for _, name := range p.Members {
		if members[name] == nil {
			return nil, fmt.Errorf("can't bootstrap %s in namespace %s: EtcdMember %s is gone", p.Key.Resource(), p.Key.Namespace, name)
		}
		uids[name] = members[name].GetUID()
	}
	if !p.isDryRun() { // a dry run creates no EtcdMembers, so there are no UIDs
		if p.Record, err = p.Writer.RecordUIDs(ctx, p.Cluster, p.Record, uids); err != nil {
			return nil, err
		}
	}
	for _, name := range p.Members {
		permit := p.Writer.Permit
		if p.Simulate || (p.isDryRun() && there[name] == nil) {
			permit = p.previewPermit
		}
		after, given, err := permit(ctx, p.Cluster, p.Record, members[name])
		if err != nil {
			return permitted, err
		}
		if given {
			permitted = append(permitted, after)
		}
	}
	return permitted, p.complete(ctx)
}

// complete records that every initial member has its permit.
func (p *Procedure) complete(ctx context.Context) error {
	if p.isDryRun() {
		p.Record = p.Record.DeepCopy()
		markComplete(p.Record)
		return nil
	}
	record, err := p.Writer.Complete(ctx, p.Record)
	if err != nil {
		return fmt.Errorf("all bootstrap permits were given, but %w", err)
	}
	p.Record = record
	return nil
}

// RecordExisting records that a cluster exists, if the bootstrap was refused because a member reported one. Otherwise the bootstrap would
// continue once the EtcdMembers are deleted, and would start a second cluster. The result is true if the record was changed.
func (p *Procedure) RecordExisting(ctx context.Context, refusal error, now time.Time) (recorded bool, err error) {
	switch {
	case !IsExisting(refusal) || p.isDryRun():
		return false, nil
	case p.Record != nil:
		err = p.Writer.Settle(ctx, p.Record, "")
	case p.Unattended:
		// The cluster's ID is added when a majority publishes it.
		_, err = p.Writer.Create(ctx, p.Cluster, RecordOfExisting(p.Key, "", p.Writer.WhoAmI(ctx), now))
		if IsRefused(err) {
			return false, nil // another client has just created one
		}
	default:
		return false, nil // Nothing was begun, and only the user who was refused would try again.
	}
	return err == nil, err
}

func (p *Procedure) isDryRun() bool { return p.Simulate || len(p.Writer.DryRun) > 0 }

// previewPermit is Writer.Permit for a dry run in which the EtcdMember does not exist, or that sends nothing.
func (p *Procedure) previewPermit(ctx context.Context, c Cluster, record, member *unstructured.Unstructured) (after *unstructured.Unstructured, given bool, err error) {
	if err := c.CheckMember(member, record); err != nil {
		return nil, false, err
	}
	if _, has, _ := unstructured.NestedMap(member.Object, "spec", "bootstrap"); has {
		return member, false, nil
	}
	with := member.DeepCopy()
	if err := unstructured.SetNestedMap(with.Object, c.Bootstrap(record), "spec", "bootstrap"); err != nil {
		return nil, false, fmt.Errorf("writing spec.bootstrap of %s: %w", kubeapi.ObjectName(member), err)
	}
	if p.Simulate {
		return with, true, nil
	}
	// The API server cannot update an EtcdMember that was only created in a dry run. Instead, test the creation of an EtcdMember with a
	// permit.
	with.SetManagedFields(nil)
	with.SetResourceVersion("")
	with.SetUID("")
	after, err = p.Writer.Client.Resource(v1alpha1.EtcdMemberResource).Namespace(c.Key.Namespace).
		Create(ctx, with, metav1.CreateOptions{FieldManager: p.Writer.PermitManager(), DryRun: p.Writer.DryRun})
	if err != nil {
		return nil, false, fmt.Errorf("can't give %s in namespace %s a bootstrap permit: %w", kubeapi.ObjectName(member), c.Key.Namespace, err)
	}
	return after, true, nil
}
