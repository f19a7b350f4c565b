package snapshotjob

import (
	"context"
	"encoding/json"
	"fmt"
	"path"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A restore compares its source with the newest scheduled snapshot. Only the Job's pod describes that snapshot, and an autoscaler or the disaster
// itself can remove the pod. The controller therefore keeps the pod's report on the CronJob.

// Report describes a snapshot that a Job has saved. It is the value of v1alpha1.AnnotationNewestSnapshot.
type Report struct {
	// Cluster is the name of the cluster. Location is the directory of its snapshots, as a value of --from.
	Cluster  string `json:"cluster"`
	Location string `json:"location"`
	// File, Revision and Auth have the same names in the container's termination message. Auth is a checksum of the users and the roles.
	File     string `json:"file"`
	Revision int64  `json:"revision"`
	Auth     string `json:"auth,omitempty"`
	// Started and Finished are the times of the container.
	Started  time.Time `json:"started"`
	Finished time.Time `json:"finished"`
}

// ReportOf returns the report of a pod that has saved a snapshot. ok is false for any other pod.
func ReportOf(pod *corev1.Pod) (r Report, ok bool) {
	end := findSuccess(pod)
	if end == nil || json.NewDecoder(strings.NewReader(end.Message)).Decode(&r) != nil {
		return Report{}, false
	}
	r.Cluster, r.File = flagOf(&pod.Spec, "cluster"), path.Base(r.File)
	r.Location, r.Started, r.Finished = locationOf(&pod.Spec, r.Cluster), end.StartedAt.UTC(), end.FinishedAt.UTC()
	return r, r.Revision > 0 && r.Location != ""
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

// replaces reports whether a report describes a snapshot in the place of a cluster's CronJob, and is not older than another report.
func (r Report) replaces(other Report, job *batchv1.CronJob, cluster string) bool {
	isInPlace := r.Cluster == cluster && r.Location == locationOf(&job.Spec.JobTemplate.Spec.Template.Spec, cluster)
	return isInPlace && !r.Finished.Before(other.Finished)
}

// recordedReport returns the report on a CronJob. It returns the zero value if there is none, or if the CronJob now saves to another place.
func recordedReport(job *batchv1.CronJob, cluster string) (r Report) {
	if json.Unmarshal([]byte(job.Annotations[v1alpha1.AnnotationNewestSnapshot]), &r) != nil || !r.replaces(Report{}, job, cluster) {
		return Report{}
	}
	return r
}

// KeepReport records a report on the CronJob that saves to the same place, unless that CronJob has a later report. A pod does not show
// whether its cluster is an Etcd or a StatefulSet.
func (c *Client) KeepReport(ctx context.Context, namespace string, r Report) error {
	for _, kind := range []model.Kind{model.KindStatefulSet, model.KindEtcd} {
		job, err := c.findOwnCronJob(ctx, model.Key{Kind: kind, Namespace: namespace, Name: r.Cluster})
		if err != nil {
			return err
		}
		if job == nil {
			continue
		}
		if recorded := recordedReport(job, r.Cluster); recorded == r || !r.replaces(recorded, job, r.Cluster) {
			continue
		}
		text, _ := json.Marshal(r) // These types cannot fail.
		patch, _ := json.Marshal(map[string]any{"metadata": map[string]any{
			"resourceVersion": job.ResourceVersion, "annotations": map[string]string{v1alpha1.AnnotationNewestSnapshot: string(text)},
		}})
		cronJobs := c.api.Dynamic.Resource(cronJobResource).Namespace(namespace)
		if _, err := cronJobs.Patch(ctx, job.Name, types.MergePatchType, patch, kubeclient.PatchOptions()); err != nil {
			return fmt.Errorf("recording the newest snapshot on CronJob %s/%s: %w", namespace, job.Name, err)
		}
	}
	return nil
}
