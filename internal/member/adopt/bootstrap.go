package adopt

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/bootstrap"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeapi"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func (a *Adopter) bootstrapWriter() bootstrap.Writer {
	return bootstrap.Writer{Client: a.Client, FieldManager: a.FieldManager, DryRun: a.DryRun.Options()}
}

// bootstrapError converts a refused bootstrap to a refusal of package failure, and adds a hint to any other error.
func bootstrapError(err error) error {
	if bootstrap.IsRefused(err) {
		return failure.Refusef("%w", err)
	}
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w%s", err, kubeapi.Hint(err))
}

// planBootstrap checks whether a cluster may be bootstrapped. Any sign that the cluster exists or existed causes a refusal.
func (a *Adopter) planBootstrap(ctx context.Context, c *Cluster) (*bootstrap.Procedure, error) {
	switch {
	case c.Key.Kind != model.KindStatefulSet:
		return nil, failure.Refusef("%s in namespace %s is bootstrapped by etcd-druid, and --bootstrap is for StatefulSets that no Etcd owns. "+
			"Repeat the command without --bootstrap",
			c, a.Namespace)
	case c.Replicas == 0:
		return nil, failure.Refusef("%s in namespace %s is hibernated (spec.replicas is 0) and has no member to bootstrap. Scale out the StatefulSet first", c, a.Namespace)
	case c.Replicas > v1alpha1.MaxInitialMembers:
		return nil, fmt.Errorf("cannot bootstrap %s in namespace %s with %d members: a cluster starts with %d at most. Start with fewer replicas, and scale out afterwards",
			c, a.Namespace, c.Replicas, v1alpha1.MaxInitialMembers)
	}
	p := &bootstrap.Procedure{
		Key:      c.Key,
		Writer:   a.bootstrapWriter(),
		Simulate: a.DryRun == kubeapi.DryRunClient,
	}
	for _, m := range c.Members() {
		p.Members = append(p.Members, m.Name)
	}
	if err := p.ReadRecord(ctx); err != nil {
		return nil, bootstrapError(err)
	}
	if err := p.Check(ctx, c.Set); err != nil {
		return nil, a.refuseBootstrap(ctx, p, err)
	}
	for _, w := range p.Warnings {
		a.Report.Printf("warning: %s", w)
	}
	return p, nil
}

// refuseBootstrap returns the refusal. If an unfinished bootstrap was refused because a cluster exists, that fact is first written to the
// bootstrap record.
func (a *Adopter) refuseBootstrap(ctx context.Context, p *bootstrap.Procedure, refusal error) error {
	recorded, err := p.RecordExisting(ctx, refusal, a.Now())
	switch {
	case err != nil:
		a.Report.Printf("warning: this bootstrap may continue when the EtcdMembers are deleted: %v%s", err, kubeapi.Hint(err))
	case recorded:
		a.Report.Printf("%s in namespace %s now records that this bootstrap is over", kubeapi.ObjectName(p.Record), a.Namespace)
	}
	return bootstrapError(refusal)
}

// reportBootstrap says what is about to be done, and what can't be checked.
func (a *Adopter) reportBootstrap(p *plan) {
	if b := p.bootstrap; b.Record != nil {
		a.Report.Printf("%s in namespace %s: continuing its bootstrap with %s, begun by %s",
			p.cluster, a.Namespace, plural.Enumerate(b.Members), bootstrap.MadeBy(b.Record))
	} else {
		a.Report.Printf("%s in namespace %s is bootstrapped, once, with %s", p.cluster, a.Namespace, plural.Enumerate(b.Members))
	}
	a.Report.Printf("This command cannot check whether the volumes are empty. If a member has data, the member starts with that data, and no new cluster is created")
}

// createRecord creates the bootstrap record.
func (a *Adopter) createRecord(ctx context.Context, p *bootstrap.Procedure) error {
	created, err := p.CreateRecord(ctx, a.Now())
	if err != nil || !created {
		return bootstrapError(err)
	}
	return a.Report.Changed(p.Record, "created")
}

// givePermits gives every initial member its permit, after their EtcdMembers were applied.
func (a *Adopter) givePermits(ctx context.Context, p *bootstrap.Procedure, applied map[string]*unstructured.Unstructured) error {
	permitted, err := p.GivePermits(ctx, applied)
	for _, m := range permitted {
		if err := a.Report.Changed(m, "permitted"); err != nil {
			return err
		}
	}
	if err != nil {
		return a.refuseBootstrap(ctx, p, err)
	}
	return a.Report.Changed(p.Record, "completed")
}
