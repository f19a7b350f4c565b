package workload

import (
	"context"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/archivepod"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/canary"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/measure"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/preflight"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/snapshotjob"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ReadArchive runs a pod that reads the data on an archived volume.
func (c *Clients) ReadArchive(ctx context.Context, a model.Archive, agent string, tell func(string)) (*model.ArchivedData, error) {
	return archivepod.New(c.api, c.AgentImage).ReadArchive(ctx, a, agent, tell)
}

// ProveStorage creates test PVCs with the requested settings, and pods that mount them. There is one pod for each zone of the members, or
// for each of their nodes if the zones are unknown.
func (c *Clients) ProveStorage(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return canary.New(c.api).ProveStorage(ctx, cluster, t)
}

// RemoveProof deletes the objects that ProveStorage has created, including the empty volumes.
func (c *Clients) RemoveProof(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return canary.New(c.api).RemoveProof(ctx, cluster, t)
}

// MeasureVolume creates a pod on a member's node. The pod reports the free space on the member's volume, and whether etcd uses a database
// on that volume.
func (c *Clients) MeasureVolume(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error {
	return measure.New(c.api, c.AgentImage).MeasureVolume(ctx, cluster, t, member)
}

// EndMeasurement deletes the pod that measures the volume of memberPod.
func (c *Clients) EndMeasurement(ctx context.Context, t *v1alpha1.EtcdMemberTask, memberPod string) error {
	return measure.New(c.api, c.AgentImage).EndMeasurement(ctx, t, memberPod)
}

// HoldMember ensures that a member stays down after the pod is evicted, even while the controller is not running.
func (c *Clients) HoldMember(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) (uid string, err error) {
	return mover.New(c.api, c.AgentImage).HoldMember(ctx, t, m)
}

// ReleaseMember undoes HoldMember, so that the member starts.
func (c *Clients) ReleaseMember(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, on Volumes) error {
	return mover.New(c.api, c.AgentImage).ReleaseMember(ctx, t, m, on)
}

// StartCopy creates the PVCs for the new volumes, and the copier pod on the member's node.
func (c *Clients) StartCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) error {
	return mover.New(c.api, c.AgentImage).StartCopy(ctx, t, m)
}

// FinishCopy requests the last pass, with the UID of the member's pod as its token.
func (c *Clients) FinishCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) error {
	return mover.New(c.api, c.AgentImage).FinishCopy(ctx, t, m)
}

// ReadCopy reads the state of a move.
func (c *Clients) ReadCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) (*model.Copy, error) {
	return mover.New(c.api, c.AgentImage).ReadCopy(ctx, t, m)
}

// RetainCopy sets the reclaim policy of each PVC's old and new volume to Retain (safety rule 4).
func (c *Clients) RetainCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) error {
	return mover.New(c.api, c.AgentImage).RetainCopy(ctx, t, m)
}

// BindVolumes binds the PVCs of a held and terminated member to the new volumes, or back to the old volumes. The result is true once all
// PVCs are bound.
func (c *Clients) BindVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, to Volumes) (bool, error) {
	return mover.New(c.api, c.AgentImage).BindVolumes(ctx, t, m, to)
}

// DiscardCopy deletes the copier and the PVCs of the new volumes, and reports whether the copier is gone.
func (c *Clients) DiscardCopy(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move) (bool, error) {
	return mover.New(c.api, c.AgentImage).DiscardCopy(ctx, t, m)
}

// StartLocator creates a pod on a member's node that locates etcd's directories on the member's PVCs.
func (c *Clients) StartLocator(ctx context.Context, t *v1alpha1.EtcdMemberTask, member, node string) error {
	return mover.New(c.api, c.AgentImage).StartLocator(ctx, t, member, node)
}

// ReadLocators returns the state of a task's locators, and the layout that each member's settings declare. The key is the name of the
// member's pod.
func (c *Clients) ReadLocators(ctx context.Context, t *v1alpha1.EtcdMemberTask) (map[string]model.Locator, error) {
	return mover.New(c.api, c.AgentImage).ReadLocators(ctx, t)
}

// PrepareVolumes creates the PVCs for the new volumes, and a pod that runs the job on these volumes. Any earlier such pod is replaced.
func (c *Clients) PrepareVolumes(ctx context.Context, t *v1alpha1.EtcdMemberTask, m Move, job model.JoinJob) error {
	return mover.New(c.api, c.AgentImage).PrepareVolumes(ctx, t, m, job)
}

// Try sends the changes that a task needs as dry runs, with the caller's permissions (safety rule 13).
func (c *Clients) Try(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, needs Needs) error {
	return preflight.New(c.api, c.AgentImage).Try(ctx, cluster, t, needs)
}

// FitSnapshots configures the pods of the snapshot Job and CronJob like the cluster's members, so that etcd's user owns the files.
func (c *Clients) FitSnapshots(ctx context.Context, s *Snapshots) error {
	return snapshotjob.New(c.api).FitSnapshots(ctx, s)
}

// AgentImageOf returns the agent image that the cluster's pods use.
func (c *Clients) AgentImageOf(ctx context.Context, cluster model.Key) (string, error) {
	return snapshotjob.New(c.api).AgentImageOf(ctx, cluster)
}

// AwaitJob checks the Job of a single snapshot once.
func (c *Clients) AwaitJob(ctx context.Context, namespace, name string, now time.Time) (Outcome, error) {
	return snapshotjob.New(c.api).AwaitJob(ctx, namespace, name, now)
}

// RenewSnapshotSecrets updates a cluster's snapshot CronJob to use the cluster's current Secrets.
func (c *Clients) RenewSnapshotSecrets(ctx context.Context, cluster model.Key, access func() (model.Access, error)) (changed bool, err error) {
	return snapshotjob.New(c.api).RenewSnapshotSecrets(ctx, cluster, access)
}
