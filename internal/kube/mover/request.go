package mover

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The helper pod of a copy or a join does its first part, becomes ready, and waits for a request to do the rest. A second pod would have to be
// scheduled and to attach the volumes while the member is down.

const (
	readyPort                 = 9981
	requestVolume, requestDir = "request", "/request"
)

// addReadinessProbe returns the address at which the pod must accept connections to become ready.
func addReadinessProbe(pod *corev1.Pod) (address string) {
	handler := corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(readyPort)}}
	pod.Spec.Containers[0].ReadinessProbe = &corev1.Probe{ProbeHandler: handler, PeriodSeconds: 1}
	return fmt.Sprintf(":%d", readyPort)
}

// addRequestVolume returns the file in which the pod finds the token of sendRequest.
func addRequestVolume(pod *corev1.Pod) (path string) {
	annotation := &corev1.ObjectFieldSelector{FieldPath: "metadata.annotations['" + v1alpha1.AnnotationLastPass + "']"}
	files := &corev1.DownwardAPIVolumeSource{Items: []corev1.DownwardAPIVolumeFile{{Path: "token", FieldRef: annotation}}}
	worker.AddVolume(pod, requestVolume, requestDir, true, corev1.VolumeSource{DownwardAPI: files})
	return requestDir + "/token"
}

// canReceiveRequest reports whether a copier mounts the volumes while the member is running, and waits for the request for the last pass.
func canReceiveRequest(copier *corev1.Pod) bool {
	return !isJoinPod(copier) && hasRequestVolume(copier)
}

// isAwaitingLearnerID reports whether the pod of a join has tested the volumes, and waits for the request with the learner's ID.
func isAwaitingLearnerID(pod *corev1.Pod) bool {
	isTest := isJoinPod(pod) && pod.Annotations[v1alpha1.AnnotationLastPass] == model.JoinTestToken
	return isTest && hasRequestVolume(pod) && worker.StateOf(pod).Ready && pod.DeletionTimestamp == nil
}

func isJoinPod(pod *corev1.Pod) bool {
	return pod.Annotations[worker.AnnotationOwnContainer] == joinContainer
}

func hasRequestVolume(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == requestVolume })
}

func (c *Client) sendRequest(ctx context.Context, pod *corev1.Pod, token string) error {
	path := "/metadata/annotations/" + kubeclient.EscapePointer(v1alpha1.AnnotationLastPass)
	patch := kubeclient.JSONPatch(kubeclient.SameUID(string(pod.UID)), kubeclient.Op("add", path, token))
	if _, err := c.api.Core.Pods(pod.Namespace).Patch(ctx, pod.Name, types.JSONPatchType, patch, kubeclient.PatchOptions()); err != nil {
		return fmt.Errorf("requesting that pod %s/%s completes the new volumes: %w", pod.Namespace, pod.Name, err)
	}
	return nil
}
