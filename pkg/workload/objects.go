package workload

import (
	"context"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/budgets"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/druid"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/memberpods"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/statefulset"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// CreateBudget creates a PodDisruptionBudget for the cluster's pods that allows one eviction at a time.
func (c *Clients) CreateBudget(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return budgets.New(c.api).CreateBudget(ctx, cluster, t)
}

// DeleteBudget deletes the task's PodDisruptionBudget, if there is one.
func (c *Clients) DeleteBudget(ctx context.Context, t *v1alpha1.EtcdMemberTask) error {
	return budgets.New(c.api).DeleteBudget(ctx, t)
}

// Suspend stops etcd-druid's reconciliation and protection of the cluster's objects.
func (c *Clients) Suspend(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (annotations []string, err error) {
	return druid.New(c.api).Suspend(ctx, cluster, t)
}

// Unprotect is like Suspend, but etcd-druid continues to reconcile.
func (c *Clients) Unprotect(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (annotations []string, err error) {
	return druid.New(c.api).Unprotect(ctx, cluster, t)
}

// Release undoes Suspend by removing the annotations that the task has set, as recorded in the task and on the Etcd.
func (c *Clients) Release(ctx context.Context, cluster *model.Cluster, annotations []string, t *v1alpha1.EtcdMemberTask) error {
	return druid.New(c.api).Release(ctx, cluster, annotations, t)
}

// TakeBackCapacity resets the Etcd's storage capacity to the size in the StatefulSet's volume claim templates. The reset applies only if
// the task has changed the capacity and has not recreated the StatefulSet.
func (c *Clients) TakeBackCapacity(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return druid.New(c.api).TakeBackCapacity(ctx, cluster, t)
}

// SetCapacity sets the size that an Etcd requests for its volumes.
func (c *Clients) SetCapacity(ctx context.Context, cluster *model.Cluster, size resource.Quantity) error {
	return druid.New(c.api).SetCapacity(ctx, cluster, size)
}

// RecordIntent records on the Etcd or StatefulSet how the PVCs differ from the templates.
func (c *Clients) RecordIntent(ctx context.Context, cluster *model.Cluster, intent model.ClaimIntent) error {
	return druid.New(c.api).RecordIntent(ctx, cluster, intent)
}

// Read reads the facts about the workload that a task needs in addition to model.Cluster.
func (c *Clients) Read(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (*model.Workload, error) {
	return facts.New(c.api).Read(ctx, cluster, t)
}

// CreateMemberPod creates a missing pod of a StatefulSet as its controller would.
func (c *Clients) CreateMemberPod(ctx context.Context, namespace, set, setUID, name string) error {
	return memberpods.New(c.api).CreateMemberPod(ctx, namespace, set, setUID, name)
}

// ConfirmEvictionsDenied fails unless a dry run shows that the admission policy denies the eviction of a pod. The task's status must list
// the pod as guarded.
func (c *Clients) ConfirmEvictionsDenied(ctx context.Context, namespace, pod, uid string) error {
	return memberpods.New(c.api).ConfirmEvictionsDenied(ctx, namespace, pod, uid)
}

// Evict evicts a pod through the Eviction API, so that the PodDisruptionBudget prevents a concurrent drain from stopping a second member
// (safety rule 5).
func (c *Clients) Evict(ctx context.Context, namespace, name, uid string, dryRun bool) error {
	return memberpods.New(c.api).Evict(ctx, namespace, name, uid, dryRun)
}

// DeletePod deletes a pod that is not ready, with its normal grace period.
func (c *Clients) DeletePod(ctx context.Context, namespace, name, uid string) error {
	return memberpods.New(c.api).DeletePod(ctx, namespace, name, uid)
}

// DeleteReadyPod is DeletePod for a pod that may be ready.
func (c *Clients) DeleteReadyPod(ctx context.Context, namespace, name, uid string) error {
	return memberpods.New(c.api).DeleteReadyPod(ctx, namespace, name, uid)
}

// ForceDeletePod deletes a pod whose node is out of service.
func (c *Clients) ForceDeletePod(ctx context.Context, namespace, name, uid string) error {
	return memberpods.New(c.api).ForceDeletePod(ctx, namespace, name, uid)
}

// KeepManifest stores the StatefulSet's manifest in the cluster's bootstrap record, so that the manifest survives a crash. The record is
// created if necessary.
func (c *Clients) KeepManifest(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) (*v1alpha1.TaskWorkload, error) {
	return statefulset.New(c.api).KeepManifest(ctx, cluster, t, setUID)
}

// ForgetManifest deletes the manifest that is stored for a finished task.
func (c *Clients) ForgetManifest(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return statefulset.New(c.api).ForgetManifest(ctx, cluster, t)
}

// DryRunSet uses a dry run to check whether the StatefulSet and the PVCs can be created as the task requests.
//
// Deprecated: a task makes this check itself before changing the StatefulSet.
func (c *Clients) DryRunSet(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return statefulset.New(c.api).DryRunSet(ctx, cluster, t)
}

// OrphanSet deletes a StatefulSet but not its pods.
func (c *Clients) OrphanSet(ctx context.Context, name, uid string, t *v1alpha1.EtcdMemberTask) error {
	return statefulset.New(c.api).OrphanSet(ctx, name, uid, t)
}

// CreateSet creates the StatefulSet again from its manifest, as the task requests.
func (c *Clients) CreateSet(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return statefulset.New(c.api).CreateSet(ctx, cluster, t)
}

// RestoreStrategy restores a StatefulSet's update strategy from its manifest.
func (c *Clients) RestoreStrategy(ctx context.Context, namespace, name, uid, strategy string, t *v1alpha1.EtcdMemberTask) error {
	return statefulset.New(c.api).RestoreStrategy(ctx, namespace, name, uid, strategy, t)
}

// HoldStrategy sets a StatefulSet's update strategy to OnDelete, so that its controller replaces no pods.
func (c *Clients) HoldStrategy(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error {
	return statefulset.New(c.api).HoldStrategy(ctx, cluster, t, setUID)
}

// ChangeImage sets image and flags of etcd in a StatefulSet's pod template, as an upgrade requests.
func (c *Clients) ChangeImage(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error {
	return statefulset.New(c.api).ChangeImage(ctx, cluster, t, setUID)
}

// RestoreImage undoes ChangeImage, using the manifest that the task has stored.
func (c *Clients) RestoreImage(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error {
	return statefulset.New(c.api).RestoreImage(ctx, cluster, t, setUID)
}

// LabelArchive labels a retained volume with the cluster and member that its data belongs to.
func (c *Clients) LabelArchive(ctx context.Context, namespace, name string, r v1alpha1.ArchiveRecord) error {
	return volumes.New(c.api).LabelArchive(ctx, namespace, name, r)
}

// SnapshotClaim takes a VolumeSnapshot of a PVC, and returns the snapshot's name.
func (c *Clients) SnapshotClaim(ctx context.Context, t *v1alpha1.EtcdMemberTask, name, uid string, r v1alpha1.ArchiveRecord) (string, error) {
	return volumes.New(c.api).SnapshotClaim(ctx, t, name, uid, r)
}

// Retain ensures that a volume outlives its PVC (safety rule 4). On success, the API server has confirmed that the volume is bound to the
// PVC and has the reclaim policy Retain.
func (c *Clients) Retain(ctx context.Context, namespace, name, uid string) (volume string, size resource.Quantity, err error) {
	return volumes.New(c.api).Retain(ctx, namespace, name, uid)
}

// DeleteClaim deletes a PVC, provided that the volume is retained.
func (c *Clients) DeleteClaim(ctx context.Context, namespace, name, uid string) error {
	return volumes.New(c.api).DeleteClaim(ctx, namespace, name, uid)
}

// GrowClaim requests a larger size, another VolumeAttributesClass, or both. A nil size or an empty class leaves that setting unchanged.
func (c *Clients) GrowClaim(ctx context.Context, namespace, name, uid string, size *resource.Quantity, attributesClass string) error {
	return volumes.New(c.api).GrowClaim(ctx, namespace, name, uid, size, attributesClass)
}

// RestoreReclaimPolicy resets the reclaim policy of a PVC's volume to the value that ReadCopy reported before RetainCopy.
func (c *Clients) RestoreReclaimPolicy(ctx context.Context, namespace, name, volume, policy string) error {
	return volumes.New(c.api).RestoreReclaimPolicy(ctx, namespace, name, volume, policy)
}
