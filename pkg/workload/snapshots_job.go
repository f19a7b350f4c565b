package workload

import (
	"cmp"
	"context"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

var jobResource = batchv1.SchemeGroupVersion.WithResource("jobs")

// AwaitJob looks once at the Job of a single snapshot. While that has not ended, Message is what it has been waiting for, if anything. A Job whose pod
// does not start has failed, and is deleted: it must not take its snapshot at some later time.
func (c *Clients) AwaitJob(ctx context.Context, namespace, name string, now time.Time) (Outcome, error) {
	jobs, job := c.dynamic.Resource(jobResource).Namespace(namespace), &batchv1.Job{}
	object, err := jobs.Get(ctx, name, metav1.GetOptions{})
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, job)
	}
	if err != nil {
		return Outcome{}, fmt.Errorf("reading Job %s/%s: %w", namespace, name, err)
	}
	pods, err := c.core.Pods(namespace).List(ctx, metav1.ListOptions{LabelSelector: batchv1.JobNameLabel + "=" + name})
	if err != nil {
		return Outcome{}, fmt.Errorf("listing the pods of Job %s/%s: %w", namespace, name, err)
	}
	outcome, stuck, err := c.judgeJob(ctx, job, pods.Items, now)
	if stuck {
		outcome.Ended = true
		if err := jobs.Delete(ctx, name, metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)}); err != nil {
			outcome.Message += fmt.Sprintf("; the Job could not be deleted: %v", err)
		}
	}
	return outcome, err
}

// judgeJob returns the outcome of a Job with at most one pod. stuck says that the pod will not start.
func (c *Clients) judgeJob(ctx context.Context, job *batchv1.Job, pods []corev1.Pod, now time.Time) (o Outcome, stuck bool, err error) {
	if len(pods) > 0 {
		if why := CannotStart(&pods[0], now); why != "" {
			return Outcome{Message: why}, true, nil
		}
		if o = OutcomeOf(&pods[0]); o.Ended || mounted(&pods[0]) {
			return o, false, nil
		}
	}
	for _, ended := range job.Status.Conditions {
		if ended.Status == corev1.ConditionTrue && (ended.Type == batchv1.JobFailed || ended.Type == batchv1.JobComplete) {
			message := fmt.Sprintf("Job %s has ended as %s, and no pod has its result: %s", job.Name, ended.Type, ended.Message)
			return Outcome{Ended: true, Message: message}, false, nil
		}
	}
	age := now.Sub(job.CreationTimestamp.Time)
	if age < startRetriedFor {
		return o, false, nil
	}
	warnings, err := c.warnings(ctx, job.Namespace)
	if len(pods) > 0 {
		return Outcome{Message: pending(&pods[0], nil, warnings)}, age > mountWithin, err
	}
	o.Message = fmt.Sprintf("Job %s has no pod: %s", job.Name, cmp.Or(warnings[job.UID], "its controller has not created one"))
	return o, warnings[job.UID] != "" || age > mountWithin, err
}
