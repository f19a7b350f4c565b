package mover

import (
	"encoding/json"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The helper pod of a copy or a join does its first part, becomes ready, and waits for a request to do the rest. See worker.SendRequest.

// canReceiveRequest reports whether a copier mounts the volumes while the member is running, and waits for the request for the last pass.
func canReceiveRequest(copier *corev1.Pod) bool {
	return !isJoinPod(copier) && worker.HasRequestVolume(copier)
}

// isAwaitingLearnerID reports whether the pod of a join has tested the volumes, and waits for the request with the learner's ID.
func isAwaitingLearnerID(pod *corev1.Pod) bool {
	isTest := isJoinPod(pod) && requestedToken(pod) == model.JoinTestToken
	return isTest && worker.HasRequestVolume(pod) && worker.StateOf(pod).Ready && pod.DeletionTimestamp == nil
}

func isJoinPod(pod *corev1.Pod) bool {
	return pod.Annotations[worker.AnnotationOwnContainer] == joinContainer
}

// requestedToken returns the token with which a pod will report its result. It returns an empty string if the last pass has not been requested.
func requestedToken(pod *corev1.Pod) string {
	request := pod.Annotations[v1alpha1.AnnotationLastPass]
	if job := (model.JoinJob{}); hasFlag(pod, flagAwaitJobs) && json.Unmarshal([]byte(request), &job) == nil {
		return job.Token()
	}
	if model.ReadTurn(request).IsValid() {
		return ""
	}
	return request
}

// turnOf returns the turn of a copier, or an empty string if the pod takes no turns.
func turnOf(pod *corev1.Pod) model.ReadTurn {
	switch turn := model.ReadTurn(pod.Annotations[v1alpha1.AnnotationLastPass]); {
	case turn.IsValid():
		return turn
	case hasFlag(pod, flagEarly):
		return model.TurnCache
	case canReceiveRequest(pod):
		return model.TurnDisk
	}
	return ""
}

// needsLayout reports whether the pod of a join still waits for its first job.
func needsLayout(pod *corev1.Pod) bool {
	return hasFlag(pod, flagAwaitJobs) && pod.Annotations[v1alpha1.AnnotationLastPass] == model.JoinTestToken
}
