package snapshotjob

import (
	"context"
	"path"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// jobCompletionDelay is how long after the end of its pod a Job may be recorded as complete.
const jobCompletionDelay = time.Minute

// ReadNewest describes the newest snapshot of a cluster's CronJob by the report of its Job, without opening the PVC or the bucket. pods lists
// the pods of the namespace. It returns nil if no such CronJob has saved a snapshot.
func (c *Client) ReadNewest(ctx context.Context, cluster model.Key, pods []corev1.Pod) (*model.ScheduledSnapshot, error) {
	newest := &model.ScheduledSnapshot{CronJob: CronJobName(cluster)}
	job, err := c.readCronJob(ctx, cluster)
	switch {
	case apierrors.IsForbidden(err):
		newest.Unknown = "the controller may not get the CronJob"
		return newest, nil
	case err != nil && !apierrors.IsNotFound(err):
		return nil, err
	case job == nil:
		return nil, nil
	}
	newest.Location = locationOf(&job.Spec.JobTemplate.Spec.Template.Spec, cluster.Name)
	last := recordedReport(job, cluster.Name)
	for i := range pods {
		if r, ok := ReportOf(&pods[i]); ok && r.replaces(last, job, cluster.Name) {
			last = r
		}
	}
	switch {
	case hasSucceededSince(job, last.Finished):
		newest.Unknown = "the pod of its last Job is gone"
	case last.File == "":
		return nil, nil
	default:
		newest.File, newest.Revision, newest.Auth, newest.Started = last.File, last.Revision, last.Auth, last.Started
	}
	return newest, nil
}

// hasSucceededSince reports whether a later Job has succeeded than the one whose pod ended at the given time.
func hasSucceededSince(job *batchv1.CronJob, finished time.Time) bool {
	succeeded, scheduled := job.Status.LastSuccessfulTime, job.Status.LastScheduleTime
	if succeeded == nil {
		return false
	}
	// A frequent schedule can start its next Job within jobCompletionDelay.
	isNextJob := scheduled != nil && scheduled.After(finished) && succeeded.After(scheduled.Time) && len(job.Status.Active) == 0
	return isNextJob || succeeded.After(finished.Add(jobCompletionDelay))
}

// ReadClaim returns the PVC to which a cluster's CronJob saves. It returns an empty string if no such PVC is known.
func (c *Client) ReadClaim(ctx context.Context, cluster model.Key) (string, error) {
	job, err := c.findOwnCronJob(ctx, cluster)
	if job == nil {
		return "", err
	}
	to, _ := location.Parse(locationOf(&job.Spec.JobTemplate.Spec.Template.Spec, cluster.Name), location.Claim) // A bucket gives the zero value.
	return to.Name, nil
}

// locationOf returns where a pod saves the snapshots of a cluster, as a value of --from. It returns an empty string for any other pod.
func locationOf(pod *corev1.PodSpec, cluster string) string {
	to := flagOf(pod, "to")
	if flagOf(pod, "cluster") != cluster || to == "" {
		return ""
	}
	for _, v := range pod.Volumes {
		if claim := v.PersistentVolumeClaim; claim != nil && v.Name == "snapshots" {
			return path.Join("pvc", claim.ClaimName, strings.TrimPrefix(to, snapshotDir))
		}
	}
	return flagOf(pod, "bucket")
}

// flagOf returns the value of a flag of the container that saves a snapshot. It returns an empty string if the flag is not set.
func flagOf(pod *corev1.PodSpec, name string) string {
	flags := newArgsParser()
	value := flags.String(name, "", "")
	if i := slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return c.Name == container }); i >= 0 {
		_ = flags.Parse(pod.Containers[i].Args) // An invalid flag leaves the value empty.
	}
	return *value
}
