package snapshotjob

import (
	"context"
	"fmt"
	"path"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/worker"
)

// Reading is a subcommand of the agent's "backup" command that reads the snapshots on a PVC.
type Reading string

// List prints the snapshots, and Verify checks the newest.
const List, Verify Reading = "list", "verify"

// readingPod builds a pod that mounts the PVC read-only, and does not get the members' credentials.
func (s *Snapshots) readingPod(w worker.Builder) *corev1.Pod {
	pod := s.podOnAnyNode(w, "backup", string(s.Reading), "--cluster="+s.Cluster.Name, "--from="+path.Join(snapshotDir, s.Dir))
	if !s.Before.IsZero() {
		pod.Spec.Containers[0].Args = append(pod.Spec.Containers[0].Args, "--before="+s.Before.UTC().Format(time.RFC3339))
	}
	worker.AddVolume(pod, "snapshots", snapshotDir, true, worker.ClaimSource(s.Claim))
	if s.Reading == Verify && s.Dir != "" { // An explicitly named file may be compressed.
		worker.AddVolume(pod, "unzipped", "/tmp", false, corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}})
	}
	return pod
}

// LastLine returns the last line in the log of a successful Job's pod. The log is used because a termination message could list only a few
// snapshots.
func (c *Client) LastLine(ctx context.Context, namespace, job string) (string, error) {
	pods, err := c.api.Core.Pods(namespace).List(ctx, metav1.ListOptions{LabelSelector: batchv1.JobNameLabel + "=" + job})
	if err != nil {
		return "", err
	}
	if len(pods.Items) == 0 {
		return "", fmt.Errorf("the pod of Job %s was deleted", job)
	}
	log, err := c.api.Core.Pods(namespace).GetLogs(pods.Items[0].Name, &corev1.PodLogOptions{Container: container}).DoRaw(ctx)
	text := strings.TrimSpace(string(log))
	return text[strings.LastIndexByte(text, '\n')+1:], err
}

// Keep prevents Kubernetes from deleting a finished Job and its pod.
func (c *Client) Keep(ctx context.Context, namespace, job string) error {
	patch := []byte(`{"spec":{"ttlSecondsAfterFinished":null}}`)
	_, err := c.api.Dynamic.Resource(jobResource).Namespace(namespace).Patch(ctx, job, types.MergePatchType, patch, metav1.PatchOptions{})
	return err
}

// Delete deletes a Job and its pod. The pod would otherwise block the deletion of the PVC.
func (c *Client) Delete(ctx context.Context, namespace, job string) error {
	return c.api.Dynamic.Resource(jobResource).Namespace(namespace).Delete(ctx, job, metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)})
}
