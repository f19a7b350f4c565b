package snapshotjob

import (
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/etcdmember/kubectl-etcdmember/internal/data/location"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// jobCompletionDelay is how long after the end of its pod a Job may be recorded as complete.
const jobCompletionDelay = time.Minute

// ReadNewest describes the newest snapshot of a cluster's CronJob by the pod that has saved it, without opening the PVC or the bucket. pods lists
// the pods of the namespace. It returns nil if no such CronJob has saved a snapshot.
func (c *Client) ReadNewest(ctx context.Context, cluster model.Key, pods []corev1.Pod) (*model.ScheduledSnapshot, error) {
	newest, job := &model.ScheduledSnapshot{CronJob: CronJobName(cluster)}, batchv1.CronJob{}
	jobs := c.api.Dynamic.Resource(batchv1.SchemeGroupVersion.WithResource("cronjobs")).Namespace(cluster.Namespace)
	object, err := jobs.Get(ctx, newest.CronJob, metav1.GetOptions{})
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &job)
	}
	switch {
	case apierrors.IsForbidden(err):
		newest.Unknown = "the controller may not get the CronJob"
		return newest, nil
	case err != nil && !apierrors.IsNotFound(err):
		return nil, fmt.Errorf("reading CronJob %s/%s: %w", cluster.Namespace, newest.CronJob, err)
	case job.Annotations[v1alpha1.AnnotationSnapshotOf] == "":
		return nil, nil
	}
	newest.Location = locationOf(&job.Spec.JobTemplate.Spec.Template.Spec, cluster.Name)
	var finished time.Time
	for i := range pods {
		var saved struct {
			File     string `json:"file"`
			Revision int64  `json:"revision"`
		}
		end := findSuccess(&pods[i])
		if end == nil || end.FinishedAt.Time.Before(finished) || locationOf(&pods[i].Spec, cluster.Name) != newest.Location {
			continue
		}
		if json.NewDecoder(strings.NewReader(end.Message)).Decode(&saved) == nil && saved.Revision > 0 {
			newest.File, newest.Revision, newest.Started, finished = path.Base(saved.File), saved.Revision, end.StartedAt.Time, end.FinishedAt.Time
		}
	}
	switch last := job.Status.LastSuccessfulTime; {
	case last != nil && last.After(finished.Add(jobCompletionDelay)):
		return &model.ScheduledSnapshot{CronJob: newest.CronJob, Location: newest.Location, Unknown: "the pod of its last Job is gone"}, nil
	case newest.File == "":
		return nil, nil
	}
	return newest, nil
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

// findSuccess returns how the container that saves a snapshot has ended. It returns nil for other pods, and unless the container has succeeded.
func findSuccess(pod *corev1.Pod) *corev1.ContainerStateTerminated {
	for _, status := range pod.Status.ContainerStatuses {
		isSaver := status.Name == container && pod.Labels[v1alpha1.LabelComponent] == v1alpha1.ComponentSnapshot
		if end := status.State.Terminated; isSaver && end != nil && end.ExitCode == 0 {
			return end
		}
	}
	return nil
}

// locationOf returns where a pod saves the snapshots of a cluster, as a value of --from. It returns an empty string for any other pod.
func locationOf(pod *corev1.PodSpec, cluster string) string {
	flags := map[string]string{}
	if i := slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return c.Name == container }); i >= 0 {
		for _, arg := range pod.Containers[i].Args {
			name, value, _ := strings.Cut(arg, "=")
			flags[name] = value
		}
	}
	if flags["--cluster"] != cluster || flags["--to"] == "" {
		return ""
	}
	for _, v := range pod.Volumes {
		if claim := v.PersistentVolumeClaim; claim != nil && v.Name == "snapshots" {
			return path.Join("pvc", claim.ClaimName, strings.TrimPrefix(flags["--to"], snapshotDir))
		}
	}
	return flags["--bucket"]
}
