package remedy

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcd-druid reverts manual changes to the objects that it manages, and may restart members when it reconciles. Advice for its clusters
// therefore changes the Etcd resource, or suspends etcd-druid until a manual repair is complete.

// Druid advises on clusters that etcd-druid manages.
type Druid struct {
	*facts.Facts
	commands *Commands
	tasks    *Tasks
}

// These annotations of the Etcd resource control etcd-druid.
const (
	ReconcileAnnotation = "druid.gardener.cloud/operation=reconcile"
	SuspendAnnotation   = v1alpha1.AnnotationDruidSuspend + "="
	unprotectAnnotation = v1alpha1.AnnotationDruidUnprotected + "="
)

// AlignSizes returns the advice that gives the Etcd resource and the StatefulSet the same volume size. It chooses the larger size, which
// the data certainly fits.
func (dr *Druid) AlignSizes(e model.Etcd) advice.Steps {
	has := dr.Cluster.Set.Value.ClaimSize
	if e.StorageCapacity > has {
		return advice.Lead("give the volumes and the StatefulSet the new size", dr.tasks.Roll("roll-volumes", "--size "+phrase.Quantity(e.StorageCapacity)))
	}
	key, value, _ := strings.Cut(ReconcileAnnotation, "=")
	patch := fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}},"spec":{"storageCapacity":%q}}`, key, value, phrase.Quantity(has))
	return advice.Do("if you want the smaller size, run roll-volumes with that size. Otherwise set " + phrase.Quantity(has) + " in the tool that manages the Etcd resource (in " +
		"Gardener, the provider's settings), so that the tool does not revert the size").
		Then(advice.Do("Then run", dr.commands.Kubectl("patch etcd", dr.Cluster.Key.Name).With("--type=merge -p", patch)).Later())
}

// Reconcile continues a sentence with the command that makes etcd-druid reconcile, if that is safe. A reconciliation also applies pending
// changes, which can restart members.
func (dr *Druid) Reconcile() advice.Steps {
	e, known := dr.Cluster.Etcd.Get()
	if !known || e.Generation != e.ObservedGeneration || dr.Cluster.NoSet || dr.IsAnyEtcdUnready() {
		return advice.Do(". Do not reconcile until all members are healthy and no change to the Etcd resource is pending")
	}
	return advice.Do("", dr.AnnotateEtcd(ReconcileAnnotation))
}

// changeEtcd returns the advice to make a change in the Etcd resource, and to have that change applied.
func (dr *Druid) changeEtcd(change string) advice.Steps {
	return advice.Lead(change, advice.Do(", and have etcd-druid apply the change", dr.AnnotateEtcd(ReconcileAnnotation)).Later()).
		That(advice.ChangesTemplate)
}

// AnnotateEtcd returns the command that sets annotations of the Etcd resource.
func (dr *Druid) AnnotateEtcd(what string) advice.Command {
	return advice.Kubectl("annotate etcd", dr.Cluster.Key.Name).With(what).In(dr.Cluster.Key.Namespace)
}

// CheckSidecar returns the advice to check the sidecar that renews a member's Lease.
func (dr *Druid) CheckSidecar(m model.Member) advice.Steps {
	if m.Address != "" {
		return advice.Do("check etcd and its backup sidecar at " + m.Address)
	}
	return advice.Do("check the member's backup sidecar", dr.commands.ReadLogs(m.Pod, "backup-restore"))
}

// suspendDruid returns the command after which etcd-druid leaves the cluster's objects alone. It returns zero if no command is needed.
func (dr *Druid) suspendDruid() advice.Command {
	if dr.Cluster.Key.Kind != model.KindEtcd || dr.Cluster.Etcd.Value.Suspended {
		return advice.Command{}
	}
	return dr.AnnotateEtcd(SuspendAnnotation + " " + unprotectAnnotation)
}

// resumeDruid returns the advice to repeat a manual change in the Etcd resource, and to resume etcd-druid. etcd-druid then restarts each
// member, so all members must be healthy.
func (dr *Druid) resumeDruid(same string) advice.Steps {
	switch {
	case dr.Cluster.Key.Kind != model.KindEtcd:
		return nil
	case dr.Cluster.Etcd.Value.Suspended:
		return advice.Do("when all members are healthy, set " + same + " in the Etcd resource")
	}
	// 'kubectl annotate' removes an annotation that is given as KEY-.
	undo := strings.ReplaceAll(SuspendAnnotation+" "+unprotectAnnotation, "=", "-")
	return advice.Do("when all members are healthy, set "+same+" in the Etcd resource, and resume etcd-druid", dr.AnnotateEtcd(undo+" "+ReconcileAnnotation))
}

// ReadDruidErrors returns the command that prints etcd-druid's last errors.
func (dr *Druid) ReadDruidErrors() advice.Command {
	return advice.Kubectl("get etcd", dr.Cluster.Key.Name).With("-o jsonpath='{.status.lastErrors}'").In(dr.Cluster.Key.Namespace)
}

// FixImmutableField returns the advice for a refused update of the StatefulSet, unless the sizes are known to differ. Before Kubernetes 1.37,
// the error does not name the field, so only the objects can show whether the volumes are concerned.
func (dr *Druid) FixImmutableField(e model.Etcd) advice.Steps {
	const recreate = ". Keep the pods and the volumes, and follow 'explain ReconcileFailed'"
	switch set := dr.Cluster.Set.Value; {
	case dr.Cluster.NoSet:
		return advice.Do("the StatefulSet that could not be updated is gone. Follow finding StatefulSetMissing").That(advice.Refers)
	case e.StorageClass != "" && set.ClaimClass != "" && e.StorageClass != set.ClaimClass:
		return advice.Lead("give the volumes and the StatefulSet the StorageClass of the Etcd resource", dr.tasks.Roll("roll-volumes", "--storage-class "+advice.Quote(e.StorageClass)))
	case set.PodManagement == "OrderedReady":
		return advice.Do("the StatefulSet must be created again, because etcd-druid cannot change podManagementPolicy from OrderedReady to Parallel" + recreate)
	}
	return advice.Do("an immutable field of the StatefulSet differs, and the objects do not show which" + recreate)
}
