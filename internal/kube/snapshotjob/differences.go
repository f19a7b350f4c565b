package snapshotjob

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/snapshotreport"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func differencesEnv(d snapshotreport.Differences) corev1.EnvVar {
	return corev1.EnvVar{Name: snapshotreport.EnvDifferences, Value: d.String()}
}

// PassDifferences tells a cluster's snapshot CronJob which members may have wrong data. It does nothing if there is no such CronJob.
func (c *Client) PassDifferences(ctx context.Context, cluster model.Key, d snapshotreport.Differences) error {
	job, err := c.findOwnCronJob(ctx, cluster)
	if job == nil {
		return err
	}
	has, want := job.Spec.JobTemplate.Spec.Template.Spec.Containers[0].Env, differencesEnv(d)
	env := slices.DeleteFunc(append([]corev1.EnvVar{}, has...), func(v corev1.EnvVar) bool { return v.Name == want.Name })
	if slices.Contains(has, want) || (len(d) == 0 && len(env) == len(has)) {
		return nil
	}
	if len(d) > 0 {
		env = append(env, want)
	}
	if err := c.setInPod(ctx, job, "containers/0/env", env); err != nil {
		return fmt.Errorf("telling CronJob %s/%s whose data differs: %w", job.Namespace, job.Name, err)
	}
	return nil
}
