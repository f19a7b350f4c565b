package snapshotjob

import (
	"cmp"
	"context"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

var jobResource = batchv1.SchemeGroupVersion.WithResource("jobs")

// AwaitJob checks the Job of a single snapshot once, without blocking. While the Job is unfinished, Message says what the Job is waiting
// for, if anything. A Job whose pod does not start counts as failed. Such a Job is deleted, so that the snapshot is not taken at some later
// time.
func (c *Client) AwaitJob(ctx context.Context, namespace, name string, now time.Time) (worker.Outcome, error) {
	jobs, job := c.api.Dynamic.Resource(jobResource).Namespace(namespace), &batchv1.Job{}
	object, err := jobs.Get(ctx, name, metav1.GetOptions{})
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, job)
	}
	if err != nil {
		return worker.Outcome{}, fmt.Errorf("reading Job %s/%s: %w", namespace, name, err)
	}
	pods, err := c.api.Core.Pods(namespace).List(ctx, metav1.ListOptions{LabelSelector: batchv1.JobNameLabel + "=" + name})
	if err != nil {
		return worker.Outcome{}, fmt.Errorf("listing the pods of Job %s/%s: %w", namespace, name, err)
	}
	outcome, stuck, err := c.evaluateJob(ctx, job, pods.Items, now)
	if stuck {
		outcome.Ended = true
		if err := c.Delete(ctx, namespace, name); err != nil {
			outcome.Message += fmt.Sprintf("; the Job could not be deleted: %v", err)
		}
	}
	return outcome, err
}

// evaluateJob returns the outcome of a Job with at most one pod. stuck says that the pod will not start.
func (c *Client) evaluateJob(ctx context.Context, job *batchv1.Job, pods []corev1.Pod, now time.Time) (o worker.Outcome, stuck bool, err error) {
	if len(pods) > 0 {
		if why := worker.CannotStart(&pods[0], now); why != "" {
			return worker.Outcome{Message: why}, true, nil
		}
		if o = worker.OutcomeOf(&pods[0]); o.Ended || worker.Mounted(&pods[0]) {
			return o, false, nil
		}
	}
	for _, ended := range job.Status.Conditions {
		if ended.Status == corev1.ConditionTrue && (ended.Type == batchv1.JobFailed || ended.Type == batchv1.JobComplete) {
			message := fmt.Sprintf("Job %s has ended as %s, but no pod has reported a result: %s", job.Name, ended.Type, ended.Message)
			return worker.Outcome{Ended: true, Message: message}, false, nil
		}
	}
	age := now.Sub(job.CreationTimestamp.Time)
	if age < worker.StartRetriedFor {
		return o, false, nil
	}
	warnings, err := c.api.Warnings(ctx, job.Namespace)
	if len(pods) > 0 {
		pending := c.workers.ReadPending(ctx, &pods[0], warnings)
		return worker.Outcome{Message: pending.Message}, pending.IsOverdue(now), err
	}
	o.Message = fmt.Sprintf("Job %s has no pod: %s", job.Name, cmp.Or(warnings[job.UID], "the Job controller has not created one"))
	return o, warnings[job.UID] != "" || model.PodStart{Since: job.CreationTimestamp.Time}.IsOverdue(now), err
}
