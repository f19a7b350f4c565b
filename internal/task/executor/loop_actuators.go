package executor

import (
	"context"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/measure"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// actuators has the interfaces that observe and change a cluster, one for each subject. Every method is idempotent, and acts only on the
// intended object.
type actuators struct {
	reader     clusterReader
	pods       podChanger
	claims     claimChanger
	sets       setChanger
	budgets    budgetSupplier
	storage    storageTester
	measurer   volumeMeasurer
	druid      druidChanger
	databases  databaseKeeper
	membership membershipChanger
	comparer   dataComparer
	copier     copier
	joiner     joiner
	guard      rolloutGuard
	archivist  archivist
	images     imageTester
	copyTester copyTester
}

// clusterReader observes a cluster without changing anything.
type clusterReader interface {
	// observe reads the cluster's objects, bypassing the cache, and queries its members.
	observe(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*model.Cluster, *model.Workload, error)
	// try checks whether the steps would be refused, without changing anything.
	try(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, steps []step.Step, leader string) error
}

// podChanger stops and creates members' pods.
type podChanger interface {
	Evict(ctx context.Context, namespace, pod, uid string, dryRun bool) error
	DeletePod(ctx context.Context, namespace, pod, uid string) error
	DeleteReadyPod(ctx context.Context, namespace, pod, uid string) error
	ForceDeletePod(ctx context.Context, namespace, pod, uid string) error
	CreateMemberPod(ctx context.Context, namespace, set, setUID, pod string) error
	ConfirmEvictionsDenied(ctx context.Context, namespace, pod, uid string) error
}

// claimChanger changes the members' PVCs, and retains their data.
type claimChanger interface {
	Retain(ctx context.Context, namespace, claim, claimUID string) (volume string, size resource.Quantity, err error)
	DeleteClaim(ctx context.Context, namespace, name, uid string) error
	// SnapshotClaim creates a VolumeSnapshot of a PVC, and returns the snapshot's name.
	SnapshotClaim(ctx context.Context, t *v1alpha1.EtcdMemberTask, claim, uid string, r v1alpha1.ArchiveRecord) (string, error)
	GrowClaim(ctx context.Context, namespace, name, uid string, size *resource.Quantity, attributesClass string) error
	TryGrowClaim(ctx context.Context, namespace, name, uid string, size *resource.Quantity, attributesClass string) error
	RestoreReclaimPolicy(ctx context.Context, namespace, claim, volume, policy string) error
}

// setChanger changes the StatefulSet.
type setChanger interface {
	KeepManifest(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) (*v1alpha1.TaskWorkload, error)
	OrphanSet(ctx context.Context, name, uid string, t *v1alpha1.EtcdMemberTask) error
	CreateSet(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	HoldStrategy(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error
	RestoreStrategy(ctx context.Context, namespace, name, uid, strategy string, t *v1alpha1.EtcdMemberTask) error
	RestoreLeftStrategy(ctx context.Context, namespace, name, uid string) error
	ForgetManifest(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	// ChangeImage sets etcd's new image and flags in the pod template. RestoreImage reverts that change.
	ChangeImage(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error
	RestoreImage(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error
}

// budgetSupplier supplies a PodDisruptionBudget for a task's duration.
type budgetSupplier interface {
	CreateBudget(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	DeleteBudget(ctx context.Context, t *v1alpha1.EtcdMemberTask) error
}

// volumeMeasurer measures members' volumes with short-lived pods.
type volumeMeasurer interface {
	MeasureVolume(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error
	FreeSpace(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) (map[string]int64, error)
	PrepareHashers(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) error
	StartHashers(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) (*measure.Hashers, error)
	EndMeasurement(ctx context.Context, t *v1alpha1.EtcdMemberTask, memberPod string) error
}

// storageTester tests new storage with short-lived pods.
type storageTester interface {
	ProveStorage(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	RemoveProof(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
}

// druidChanger changes etcd-druid's Etcd.
type druidChanger interface {
	Suspend(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) ([]string, error)
	Unprotect(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) ([]string, error)
	Release(ctx context.Context, c *model.Cluster, annotations []string, t *v1alpha1.EtcdMemberTask) error
	SetCapacity(ctx context.Context, c *model.Cluster, size resource.Quantity) error
	TakeBackCapacity(ctx context.Context, c *model.Cluster, t *v1alpha1.EtcdMemberTask) error
	RecordIntent(ctx context.Context, c *model.Cluster, intent model.ClaimIntent) error
}

// databaseKeeper maintains the members' databases through etcd's API.
type databaseKeeper interface {
	defragment(ctx context.Context, c *model.Cluster, member, id string) error
	// compact compacts all members to a revision. disarm disarms the NOSPACE alarm. probeWrites writes and deletes a key through each
	// voter.
	compact(ctx context.Context, c *model.Cluster, revision int64) error
	disarm(ctx context.Context, c *model.Cluster) error
	// disarmCorrupt disarms the alarm CORRUPT of the member with that ID.
	disarmCorrupt(ctx context.Context, c *model.Cluster, id string) error
	probeWrites(ctx context.Context, c *model.Cluster, key string) error
	// growLog adds entries to the log, so that each member writes a snapshot. proveVersion fails unless all members agree on a version.
	growLog(ctx context.Context, c *model.Cluster, entries int) error
	proveVersion(ctx context.Context, c *model.Cluster, version string) error
}

// membershipChanger calls the leader, to change roles and the member list.
type membershipChanger interface {
	moveLeader(ctx context.Context, c *model.Cluster, from, to string) error
	// checkRoot fails without permission to change the member list. promote does nothing while the learner lags behind.
	checkRoot(ctx context.Context, c *model.Cluster, leader string) error
	removeMember(ctx context.Context, c *model.Cluster, leader, id string) error
	addLearner(ctx context.Context, c *model.Cluster, leader, member string, peerURLs []string) error
	promote(ctx context.Context, c *model.Cluster, leader, learner, id string) error
}

// dataComparer proves that the members have the same data.
type dataComparer interface {
	// hash hashes the data of all members at one revision. It returns an error if the members currently cannot be compared.
	hash(ctx context.Context, c *model.Cluster, o compare.Options) (dataHashes, error)
}
