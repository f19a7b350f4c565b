package worker

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A worker can do its first part, become ready, and wait for a request to do the rest. A second pod would have to be scheduled and to attach the
// volumes while a member is down. The request is the only annotation that the policy etcdmember-holds lets the controller change.

const requestVolume, requestDir = "request", "/request"

// AddRequestVolume returns the file in which the pod finds the text of SendRequest.
func AddRequestVolume(pod *corev1.Pod) (path string) {
	annotation := &corev1.ObjectFieldSelector{FieldPath: "metadata.annotations['" + v1alpha1.AnnotationLastPass + "']"}
	files := &corev1.DownwardAPIVolumeSource{Items: []corev1.DownwardAPIVolumeFile{{Path: "token", FieldRef: annotation}}}
	AddVolume(pod, requestVolume, requestDir, true, corev1.VolumeSource{DownwardAPI: files})
	return requestDir + "/token"
}

// HasRequestVolume reports whether a pod can receive a request.
func HasRequestVolume(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == requestVolume })
}

// SendRequest tells a waiting worker to do the rest of its work. isSent is false without an error if the request is refused, for example because a
// webhook changes the pod in the same request. The caller must then replace the worker.
func (c *Client) SendRequest(ctx context.Context, pod *corev1.Pod, text string) (isSent bool, err error) {
	path := "/metadata/annotations/" + kubeclient.EscapePointer(v1alpha1.AnnotationLastPass)
	patch := kubeclient.JSONPatch(kubeclient.SameUID(string(pod.UID)), kubeclient.Op("add", path, text))
	_, err = c.api.Core.Pods(pod.Namespace).Patch(ctx, pod.Name, types.JSONPatchType, patch, kubeclient.PatchOptions())
	if err != nil && !kubeclient.IsRefusal(err) {
		return false, fmt.Errorf("sending a request to pod %s/%s: %w", pod.Namespace, pod.Name, err)
	}
	return err == nil, nil
}
