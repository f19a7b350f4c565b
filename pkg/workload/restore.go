package workload

import (
	"context"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorepods"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ReadBackup creates a pod in which the cluster's own backup sidecar restores the latest backup to a new volume, and the agent then checks the data.
func (c *Clients) ReadBackup(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, announced model.Snapshot) error {
	return restorepods.New(c.api, c.AgentImage).ReadBackup(ctx, cluster, t, announced)
}

// RetainRestored retains the volumes with the new data.
func (c *Clients) RetainRestored(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return restorepods.New(c.api, c.AgentImage).RetainRestored(ctx, cluster, t)
}

// PlaceVolumes binds the PVCs of a stopped member to the volumes with the restored data.
func (c *Clients) PlaceVolumes(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error {
	return restorepods.New(c.api, c.AgentImage).PlaceVolumes(ctx, cluster, t, member)
}

// RemoveWorkers deletes the pods of a restore.
func (c *Clients) RemoveWorkers(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, all bool) error {
	return restorepods.New(c.api, c.AgentImage).RemoveWorkers(ctx, cluster, t, all)
}

// ReleaseVolumes resets the volumes that the task has created to the reclaim policy of their StorageClass.
func (c *Clients) ReleaseVolumes(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return restorepods.New(c.api, c.AgentImage).ReleaseVolumes(ctx, cluster, t)
}

// HoldUnplaced keeps a member stopped while the other members start. A finalizer keeps the member's pod in the terminating state.
func (c *Clients) HoldUnplaced(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error {
	return restorepods.New(c.api, c.AgentImage).HoldUnplaced(ctx, cluster, t, member)
}

// ReleasePlaced undoes HoldUnplaced.
func (c *Clients) ReleasePlaced(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, member string) error {
	return restorepods.New(c.api, c.AgentImage).ReleasePlaced(ctx, cluster, t, member)
}

// SurveyData creates one pod per member to read the member's data.
func (c *Clients) SurveyData(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, members []string) error {
	return restorepods.New(c.api, c.AgentImage).SurveyData(ctx, cluster, t, members)
}

// CheckRebuild creates the objects that are needed to build the new data, and a pod that tests the source's new volume and the etcd
// binaries.
func (c *Clients) CheckRebuild(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, job restore.Job) error {
	return restorepods.New(c.api, c.AgentImage).CheckRebuild(ctx, cluster, t, job)
}

// RebuildSource creates the pod that builds the new data of the first member.
func (c *Clients) RebuildSource(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, job restore.Job) error {
	return restorepods.New(c.api, c.AgentImage).RebuildSource(ctx, cluster, t, job)
}

// RebuildTargets creates the pods that build the new data of the other members, from the database that is served at address.
func (c *Clients) RebuildTargets(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, address string, jobs []restore.Job) error {
	return restorepods.New(c.api, c.AgentImage).RebuildTargets(ctx, cluster, t, address, jobs)
}

// ReadRestore reads the existing objects of a cluster and of the restore.
func (c *Clients) ReadRestore(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) (*restore.Objects, error) {
	return restorepods.New(c.api, c.AgentImage).ReadRestore(ctx, cluster, t)
}

// StopMembers scales a StatefulSet to zero.
func (c *Clients) StopMembers(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, setUID string) error {
	return restorepods.New(c.api, c.AgentImage).StopMembers(ctx, cluster, t, setUID)
}

// StartMembers undoes StopMembers.
func (c *Clients) StartMembers(ctx context.Context, cluster *model.Cluster, setUID string, replicas int) error {
	return restorepods.New(c.api, c.AgentImage).StartMembers(ctx, cluster, setUID, replicas)
}

// TryTransfer creates pods that test the volumes and connections that are needed to distribute the new data.
func (c *Clients) TryTransfer(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask, source, address string) error {
	return restorepods.New(c.api, c.AgentImage).TryTransfer(ctx, cluster, t, source, address)
}

// EndTrial deletes the pods of TryTransfer.
func (c *Clients) EndTrial(ctx context.Context, cluster *model.Cluster, t *v1alpha1.EtcdMemberTask) error {
	return restorepods.New(c.api, c.AgentImage).EndTrial(ctx, cluster, t)
}
