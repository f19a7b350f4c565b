package snapshotjob

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// RenewSnapshotSecrets updates a cluster's snapshot CronJob to use the cluster's current Secrets. access is called only if such a CronJob
// exists. RenewSnapshotSecrets does nothing without permission to read CronJobs, which the roles of earlier releases lack.
func (c *Client) RenewSnapshotSecrets(ctx context.Context, cluster model.Key, access func() (model.Access, error)) (changed bool, err error) {
	job, err := c.findOwnCronJob(ctx, cluster)
	if job == nil {
		return false, err
	}
	volumes := job.Spec.JobTemplate.Spec.Template.Spec.Volumes
	i := slices.IndexFunc(volumes, func(v corev1.Volume) bool { return v.Name == credentialVolume && v.Projected != nil })
	if i < 0 {
		return false, nil
	}
	s := &Snapshots{}
	if s.Access, err = access(); err != nil {
		return false, err
	}
	want, _ := s.credentials()
	if want == nil || equality.Semantic.DeepEqual(want.Projected.Sources, volumes[i].Projected.Sources) {
		return false, nil
	}
	if err := c.setInPod(ctx, job, fmt.Sprintf("volumes/%d/projected/sources", i), want.Projected.Sources); err != nil {
		return false, fmt.Errorf("updating CronJob %s/%s to use the Secrets of %s: %w", job.Namespace, job.Name, cluster.Resource(), err)
	}
	return true, nil
}
