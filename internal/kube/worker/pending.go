package worker

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/volumes"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Pending is how far a worker's start has come, and what the worker waits for.
type Pending struct {
	model.PodStart
	Message string
	// IsMountRefused is the result of Client.IsMountRefused.
	IsMountRefused bool
}

// stillProvisioning matches the warning of a provisioner whose request has timed out. The provisioner asks again, and the disk is still created.
var stillProvisioning = regexp.MustCompile(`DeadlineExceeded|deadline exceeded|code = Aborted`)

// ReadPending finds the stage of a worker's start. warnings are the warning Events of the worker's namespace. An object that cannot be read
// is left out, because a missing permission must not end the wait.
func (c *Client) ReadPending(ctx context.Context, pod *corev1.Pod, warnings map[types.UID]string) Pending {
	if pod.Spec.NodeName != "" {
		p := pendingOnNode(pod, warnings[pod.UID])
		p.IsMountRefused = p.Stage == model.StartStageAttachment && c.IsMountRefused(ctx, pod, warnings[pod.UID])
		return p
	}
	since, scheduled := pod.CreationTimestamp.Time, conditionOf(pod, corev1.PodScheduled)
	// The scheduler also reports Unschedulable for a PVC with immediate binding that is not bound yet. Only the message shows the difference.
	fitsNoNode := scheduled.Reason == corev1.PodReasonUnschedulable && !strings.Contains(scheduled.Message, "unbound immediate")
	var bound []*corev1.PersistentVolume
	for _, v := range pod.Spec.Volumes {
		if v.PersistentVolumeClaim == nil {
			continue
		}
		claim, _ := c.api.FindClaim(ctx, pod.Namespace, v.PersistentVolumeClaim.ClaimName)
		if claim == nil {
			continue
		}
		if volume, _ := c.api.FindVolume(ctx, claim.Spec.VolumeName); volume != nil {
			bound, since = append(bound, volume), later(since, volume.CreationTimestamp.Time)
		}
		// The scheduler leaves the condition Unschedulable in place after it has selected a node for the volume.
		selected := claim.Annotations[volumes.AnnotationSelectedNode]
		if claim.Status.Phase == corev1.ClaimBound || (fitsNoNode && selected == "" && warnings[claim.UID] == "") {
			continue
		}
		if selected != "" {
			if node, err := c.api.Core.Nodes().Get(ctx, selected, metav1.GetOptions{}); err == nil {
				since = later(since, node.CreationTimestamp.Time)
			}
		}
		warning := warnings[claim.UID]
		return Pending{
			Stage: model.StartStageVolume, Since: since, Slow: warning == "" || stillProvisioning.MatchString(warning),
			Message: fmt.Sprintf("PVC %s has no volume yet%s", claim.Name, advice.Prefixed(": ", warning)),
		}
	}
	if !fitsNoNode {
		why := cmp.Or(scheduled.Message, warnings[pod.UID])
		return Pending{Since: since, Message: fmt.Sprintf("pod %s is not scheduled yet%s", pod.Name, advice.Prefixed(": ", why))}
	}
	p := Pending{Stage: model.StartStageNode, Since: since}
	var refusals string
	if !isPinned(pod, bound) {
		p.Slow, refusals = c.mayGetNode(ctx, pod)
	}
	if p.Slow {
		p.Message = fmt.Sprintf("pod %s waits for an autoscaler to add a node: %s", pod.Name, scheduled.Message)
	} else {
		p.Message = fmt.Sprintf("pod %s can't be scheduled: %s", pod.Name, scheduled.Message)
		if refusals != "" {
			p.Message = strings.TrimSuffix(p.Message, ".") + refusals
		}
	}
	return p
}

// pendingOnNode returns the stage of a pod that has a node. warning is the pod's last warning Event.
func pendingOnNode(pod *corev1.Pod, warning string) Pending {
	since := later(pod.CreationTimestamp.Time, conditionOf(pod, corev1.PodScheduled).LastTransitionTime.Time)
	sandbox, hasContainer := conditionOf(pod, corev1.PodReadyToStartContainers), false
	mounted := since
	if sandbox.Status == corev1.ConditionTrue {
		mounted = later(mounted, sandbox.LastTransitionTime.Time)
	}
	for _, s := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		hasContainer = hasContainer || isPastCreating(s.State)
		// An init container proves the mount where the kubelet does not report the sandbox. A restart must not extend the stage.
		if s.RestartCount == 0 && s.State.Running != nil {
			mounted = later(mounted, s.State.Running.StartedAt.Time)
		} else if s.RestartCount == 0 && s.State.Terminated != nil {
			mounted = later(mounted, s.State.Terminated.StartedAt.Time)
		}
	}
	if strings.Contains(warning, " nodes are available") || strings.HasPrefix(warning, karpenterRefuses) {
		warning = "" // The warning is from before the pod got its node.
	}
	p := Pending{Stage: model.StartStageAttachment, Since: since, Slow: true}
	if hasContainer || sandbox.Status == corev1.ConditionTrue {
		p.PodStart = model.PodStart{Stage: model.StartStageImage, Since: mounted}
	}
	switch {
	case strings.Contains(warning, IdleCommand), strings.HasPrefix(warning, "Readiness probe"), strings.HasPrefix(warning, "Startup probe"):
		// An idle pod is meant to fail, and a working pod to be unready. The Event can arrive before the pod's status shows that the pod has run.
		p.Message = fmt.Sprintf("pod %s is about to report that its volume is mounted", pod.Name)
	case p.Stage == model.StartStageImage:
		p.Message = fmt.Sprintf("pod %s has mounted its volume, and waits for its image", pod.Name)
	default:
		p.Message = fmt.Sprintf("pod %s has not mounted its volume yet%s", pod.Name, advice.Prefixed(": ", warning))
	}
	return p
}

// conditionOf returns a condition of a pod, or the zero value.
func conditionOf(pod *corev1.Pod, kind corev1.PodConditionType) corev1.PodCondition {
	for _, c := range pod.Status.Conditions {
		if c.Type == kind {
			return c
		}
	}
	return corev1.PodCondition{}
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
