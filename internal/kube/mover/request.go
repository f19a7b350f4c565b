package mover

import (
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
	isTest := isJoinPod(pod) && pod.Annotations[v1alpha1.AnnotationLastPass] == model.JoinTestToken
	return isTest && worker.HasRequestVolume(pod) && worker.StateOf(pod).Ready && pod.DeletionTimestamp == nil
}

func isJoinPod(pod *corev1.Pod) bool {
	return pod.Annotations[worker.AnnotationOwnContainer] == joinContainer
}
