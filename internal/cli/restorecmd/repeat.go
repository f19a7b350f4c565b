package restorecmd

import (
	"context"
	"sync"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/taskcmd"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshots"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/repeat"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// findSameRestore returns the confirmed task of an earlier run of this command, or nil. The cluster is not read, because the task may have
// stopped the members, or may have filled the cluster that --into requires to be empty.
func (o *restoreOptions) findSameRestore(ctx context.Context) *v1alpha1.EtcdMemberTask {
	if o.planOnly {
		return nil
	}
	requested := task.New(model.Key{}, nil, o.TaskConfig, o.taskOptions())
	_ = o.restore.annotate(requested) // Only --before counts here.
	o.Same = &taskcmd.SameTaskFinder{
		Tasks: o.Tasks(), Namespace: o.InNamespace, Cluster: o.Clusters[0],
		IsSame: func(ctx context.Context, t *v1alpha1.EtcdMemberTask) bool {
			return repeat.IsSameTask(requested, t) && o.hasSameFile(ctx, requested, t)
		},
	}
	return o.Same.Find(ctx)
}

// hasSameFile reports whether a task with the same settings also restores the same snapshot file. It returns true if no file is uploaded.
func (o *restoreOptions) hasSameFile(ctx context.Context, requested, t *v1alpha1.EtcdMemberTask) bool {
	r, recorded := o.restore, t.Annotations[v1alpha1.AnnotationSnapshotDigest]
	switch {
	case t.Spec.Config.Restore.Source != v1alpha1.RestoreFromFile:
		return true
	case r.target.snapshot: // The request is for a new snapshot of the old cluster, whose digest differs in each run.
		return t.Annotations[v1alpha1.AnnotationSnapshotLocation] == r.from
	case recorded == "":
		return false
	case repeat.HasSameAge(requested, t): // The age may select a later snapshot by now.
		return true
	case r.at.Kind == location.Bucket && o.download(ctx, task.Key(t)) != nil:
		return false
	}
	digest, err := snapshots.Digest(r.file)
	return err == nil && digest == recorded
}

// beginDigest reads the snapshot file while the task reads the members' data. The returned function records the digest in the task.
func (o *restoreOptions) beginDigest() (record func(context.Context, *v1alpha1.EtcdMemberTask)) {
	var reading sync.WaitGroup
	var digest string
	var err error
	if o.restore.file != "" && !o.restore.target.snapshot && !o.planOnly {
		reading.Go(func() { digest, err = snapshots.Digest(o.restore.file) })
	}
	return func(ctx context.Context, t *v1alpha1.EtcdMemberTask) {
		if reading.Wait(); digest != "" {
			err = o.Tasks().Annotate(ctx, t, v1alpha1.AnnotationSnapshotDigest, nil, digest)
		}
		if err != nil {
			o.Warn("if you repeat this command, it cannot follow task/%s: %v", t.Name, err)
		}
	}
}
