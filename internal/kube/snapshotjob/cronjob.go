package snapshotjob

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var cronJobResource = batchv1.SchemeGroupVersion.WithResource("cronjobs")

// readCronJob reads the CronJob that has the name for a cluster's snapshots. It returns nil if that CronJob does something else.
func (c *Client) readCronJob(ctx context.Context, cluster model.Key) (*batchv1.CronJob, error) {
	job, name := &batchv1.CronJob{}, CronJobName(cluster)
	object, err := c.api.Dynamic.Resource(cronJobResource).Namespace(cluster.Namespace).Get(ctx, name, metav1.GetOptions{})
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, job)
	}
	if err != nil {
		return nil, fmt.Errorf("reading CronJob %s/%s: %w", cluster.Namespace, name, err)
	}
	if job.Annotations[v1alpha1.AnnotationSnapshotOf] != cluster.Argument() || len(job.Spec.JobTemplate.Spec.Template.Spec.Containers) == 0 {
		return nil, nil
	}
	return job, nil
}

// findOwnCronJob is like readCronJob, but also returns nil if the CronJob does not exist or may not be read.
func (c *Client) findOwnCronJob(ctx context.Context, cluster model.Key) (*batchv1.CronJob, error) {
	job, err := c.readCronJob(ctx, cluster)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil, nil
	}
	return job, err
}

// setInPod sets a field in the spec of a CronJob's pods, unless the CronJob has changed since it was read.
func (c *Client) setInPod(ctx context.Context, job *batchv1.CronJob, path string, value any) error {
	patch := kubeclient.JSONPatch(kubeclient.Op("test", "/metadata/resourceVersion", job.ResourceVersion),
		kubeclient.Op("add", "/spec/jobTemplate/spec/template/spec/"+path, value))
	_, err := c.api.Dynamic.Resource(cronJobResource).Namespace(job.Namespace).Patch(ctx, job.Name, types.JSONPatchType, patch, kubeclient.PatchOptions())
	return err
}
