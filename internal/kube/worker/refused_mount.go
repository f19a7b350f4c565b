package worker

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Some storage drivers do not mount a volume for a second pod. Kubernetes has no status for that refusal, and each driver has its own words.

var (
	// knownRefusal matches the kubelet's warnings that need no waiting.
	knownRefusal = regexp.MustCompile(`(?is)MountVolume\..*(already (mounted|published|in use)|resource busy)`)
	// failedSetUp matches the start of any warning about mounting an attached volume for a pod. The group is the PersistentVolume's name.
	failedSetUp = regexp.MustCompile(`MountVolume\.SetUp failed for volume "([^"]+)"`)
)

// refusedAfter is how long a second mount must keep failing to count as refused.
const refusedAfter = 30 * time.Second

// IsMountRefused reports whether a worker cannot mount a volume because another pod has mounted that volume. warning is the worker's last
// warning Event. An object that cannot be read is no evidence of a refusal.
func (c *Client) IsMountRefused(ctx context.Context, pod *corev1.Pod, warning string) bool {
	switch failure := failedSetUp.FindStringSubmatch(warning); {
	case Mounted(pod):
		return false
	case knownRefusal.MatchString(warning):
		return true
	case failure == nil:
		return false
	default:
		return c.hasKeptFailing(ctx, pod, failure[0]) && c.isMountedByOther(ctx, pod, failure[1])
	}
}

// hasKeptFailing reports whether a pod's warnings that contain the text span refusedAfter. The pod's age is not enough, because the pod may be
// waiting for another volume after a single failure.
func (c *Client) hasKeptFailing(ctx context.Context, pod *corev1.Pod, text string) bool {
	events, err := c.api.Core.Events(pod.Namespace).List(ctx, metav1.ListOptions{FieldSelector: "involvedObject.uid=" + string(pod.UID)})
	if err != nil {
		return false
	}
	var times []time.Time
	for _, e := range events.Items {
		if e.InvolvedObject.UID == pod.UID && strings.Contains(e.Message, text) && !e.FirstTimestamp.IsZero() {
			times = append(times, e.FirstTimestamp.Time, e.LastTimestamp.Time)
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	return len(times) > 0 && times[len(times)-1].Sub(times[0]) >= refusedAfter
}

// isMountedByOther reports whether another pod runs with the PVC that is bound to a volume.
func (c *Client) isMountedByOther(ctx context.Context, pod *corev1.Pod, volume string) bool {
	for _, v := range pod.Spec.Volumes {
		if v.PersistentVolumeClaim == nil {
			continue
		}
		claim, _ := c.api.FindClaim(ctx, pod.Namespace, v.PersistentVolumeClaim.ClaimName)
		if claim == nil || claim.Spec.VolumeName != volume {
			continue
		}
		pods, err := c.api.Core.Pods(pod.Namespace).List(ctx, metav1.ListOptions{FieldSelector: "spec.nodeName=" + pod.Spec.NodeName})
		return err == nil && slices.ContainsFunc(pods.Items, func(other corev1.Pod) bool {
			return other.Status.Phase == corev1.PodRunning && usesClaim(&other, claim.Name)
		})
	}
	return false
}

func usesClaim(pod *corev1.Pod, claim string) bool {
	return slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim
	})
}
