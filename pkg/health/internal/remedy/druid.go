package remedy

import (
	"fmt"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcd-druid reverts manual changes to the objects that it manages, and may restart members when it reconciles. Advice for its clusters
// therefore changes the Etcd resource, or suspends etcd-druid until a manual repair is complete.

// These annotations of the Etcd resource control etcd-druid.
const (
	ReconcileAnnotation = "druid.gardener.cloud/operation=reconcile"
	SuspendAnnotation   = v1alpha1.AnnotationDruidSuspend + "="
	unprotectAnnotation = v1alpha1.AnnotationDruidUnprotected + "="
)

// AlignSizes returns the advice that gives the Etcd resource and the StatefulSet the same volume size. It chooses the larger size, which
// the data certainly fits.
func (adv *Advisor) AlignSizes(e model.Etcd) advice.Steps {
	has := adv.Cluster.Set.Value.ClaimSize
	if e.StorageCapacity > has {
		return advice.Lead("give the volumes and the StatefulSet the new size", adv.Roll("roll-volumes", "--size "+phrase.Quantity(e.StorageCapacity)))
	}
	key, value, _ := strings.Cut(ReconcileAnnotation, "=")
	patch := fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}},"spec":{"storageCapacity":%q}}`, key, value, phrase.Quantity(has))
	return advice.Do("if you want the smaller size, run roll-volumes with that size. Otherwise set "+phrase.Quantity(has)+" in the tool that manages the Etcd resource (in "+
		"Gardener, the provider's settings), so that the tool does not revert the size. Then run",
		adv.Kubectl("patch etcd", adv.Cluster.Key.Name).With("--type=merge -p", patch))
}

// Reconcile continues a sentence with the command that makes etcd-druid reconcile, if that is safe. A reconciliation also applies pending
// changes, which can restart members.
func (adv *Advisor) Reconcile() advice.Steps {
	e, known := adv.Cluster.Etcd.Get()
	if !known || e.Generation != e.ObservedGeneration || adv.Cluster.NoSet || adv.IsAnyEtcdUnready() {
		return advice.Do(". Do not reconcile until all members are healthy and no change to the Etcd resource is pending")
	}
	return advice.Do("", adv.AnnotateEtcd(ReconcileAnnotation))
}

// AnnotateEtcd returns the command that sets annotations of the Etcd resource.
func (adv *Advisor) AnnotateEtcd(what string) advice.Command {
	return advice.Kubectl("annotate etcd", adv.Cluster.Key.Name).With(what).In(adv.Cluster.Key.Namespace)
}

// CheckSidecar returns the advice to check the sidecar that renews a member's Lease.
func (adv *Advisor) CheckSidecar(m model.Member) advice.Steps {
	if m.Address != "" {
		return advice.Do("check etcd and its backup sidecar at " + m.Address)
	}
	return advice.Do("check the member's backup sidecar", adv.ReadLogs(m.Pod, "backup-restore"))
}

// suspendDruid returns the command after which etcd-druid leaves the cluster's objects alone. It returns zero if no command is needed.
func (adv *Advisor) suspendDruid() advice.Command {
	if adv.Cluster.Key.Kind != model.KindEtcd || adv.Cluster.Etcd.Value.Suspended {
		return advice.Command{}
	}
	return adv.AnnotateEtcd(SuspendAnnotation + " " + unprotectAnnotation)
}

// resumeDruid returns the advice to repeat a manual change in the Etcd resource, and to resume etcd-druid. etcd-druid then restarts each
// member, so all members must be healthy.
func (adv *Advisor) resumeDruid(same string) advice.Steps {
	switch {
	case adv.Cluster.Key.Kind != model.KindEtcd:
		return nil
	case adv.Cluster.Etcd.Value.Suspended:
		return advice.Do("when all members are healthy, set " + same + " in the Etcd resource")
	}
	// 'kubectl annotate' removes an annotation that is given as KEY-.
	undo := strings.ReplaceAll(SuspendAnnotation+" "+unprotectAnnotation, "=", "-")
	return advice.Do("when all members are healthy, set "+same+" in the Etcd resource, and resume etcd-druid", adv.AnnotateEtcd(undo+" "+ReconcileAnnotation))
}

// ReadDruidErrors returns the command that prints etcd-druid's last errors.
func (adv *Advisor) ReadDruidErrors() advice.Command {
	return advice.Kubectl("get etcd", adv.Cluster.Key.Name).With("-o jsonpath='{.status.lastErrors}'").In(adv.Cluster.Key.Namespace)
}

// FixImmutableField returns the advice for a refused update of the StatefulSet, unless the sizes are known to differ. Before Kubernetes 1.37,
// the error does not name the field, so only the objects can show whether the volumes are concerned.
func (adv *Advisor) FixImmutableField(e model.Etcd) advice.Steps {
	const recreate = ". Keep the pods and the volumes, and follow 'explain ReconcileFailed'"
	switch set := adv.Cluster.Set.Value; {
	case adv.Cluster.NoSet:
		return advice.Do("the StatefulSet that could not be updated is gone. Follow finding StatefulSetMissing").That(advice.Refers)
	case e.StorageClass != "" && set.ClaimClass != "" && e.StorageClass != set.ClaimClass:
		return advice.Lead("give the volumes and the StatefulSet the StorageClass of the Etcd resource", adv.Roll("roll-volumes", "--storage-class "+advice.Quote(e.StorageClass)))
	case set.PodManagement == "OrderedReady":
		return advice.Do("the StatefulSet must be created again, because etcd-druid cannot change podManagementPolicy from OrderedReady to Parallel" + recreate)
	}
	return advice.Do("an immutable field of the StatefulSet differs, and the objects do not show which" + recreate)
}
