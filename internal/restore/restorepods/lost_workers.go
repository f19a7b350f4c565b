package restorepods

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A worker that is stopped from outside can exit with a partial result or with a misleading error. This file keeps both out of the decisions.

// isEnding reports whether a worker is being deleted or was lost.
func isEnding(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil || worker.LossOf(pod) != "" }

// endingWorker returns the state of such a worker. The pod has no result, but still occupies its name and its volumes.
func endingWorker(pod *corev1.Pod) restore.Worker {
	since := time.Now()
	if pod.DeletionTimestamp != nil {
		since = pod.DeletionTimestamp.Time
	}
	return restore.Worker{Exists: true, Ending: true, Created: since, Start: model.PodStart{Since: since}, Message: "pod " + pod.Name + " is terminating"}
}

// addLosses adds the lost workers, and the attempts that the task has made.
func (r *objects) addLosses(o *restore.Objects) {
	o.Attempts = step.CountAttempts(r.t.Status.Steps, time.Time{})
	for i := range r.workers {
		pod := &r.workers[i]
		isRecorded := slices.ContainsFunc(r.t.Status.Steps, func(s v1alpha1.TaskStep) bool { return s.Object == string(pod.UID) })
		isHandled := isRecorded && pod.DeletionTimestamp != nil
		// The backup's reader cannot start again on the data that it has written, so its loss is its result.
		if cause := worker.LossOf(pod); cause != "" && !isHandled && !hasRole(pod, roleBackup) {
			o.Lost = append(o.Lost, restore.LostWorker{Pod: pod.Name, UID: string(pod.UID), Cause: cause})
		}
	}
}
