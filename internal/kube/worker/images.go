package worker

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// ImagePod returns an idle pod on a node, with a container for each image and pull policy of the members. The images of init containers get
// ordinary containers, because an idle init container would fail the pod.
func ImagePod(w Builder, meta metav1.ObjectMeta, node string) *corev1.Pod {
	pod := IdlePod(w, nil, meta, model.Place{})
	// The pod bypasses the scheduler, so a full node rejects the pod at once, and no autoscaler adds a node.
	pod.Spec.NodeName, pod.Spec.Affinity, pod.Spec.NodeSelector = node, nil, nil
	// Under the least CPU limit, the container runtime needs seconds to find out that the command does not exist.
	pod.Spec.Containers[0].Resources.Limits = kubeclient.AtMost(w.Etcd.Resources.Limits, modestLimits)
	for _, c := range slices.Concat(w.Members.Spec.InitContainers, w.Members.Spec.Containers) {
		isSame := func(other corev1.Container) bool {
			return other.Image == c.Image && other.ImagePullPolicy == c.ImagePullPolicy
		}
		// Admission fills in an empty image, and replaces Istio's "auto".
		if c.Image == "" || c.Image == "auto" || slices.ContainsFunc(pod.Spec.Containers, isSame) {
			continue
		}
		idle := pod.Spec.Containers[0].DeepCopy()
		idle.Name, idle.Image, idle.ImagePullPolicy = c.Name, c.Image, c.ImagePullPolicy
		pod.Spec.Containers = append(pod.Spec.Containers, *idle)
	}
	return pod
}

// AgentImagePod is like ImagePod, for the agent's image. The pod has the requests of a helper pod, so a node without the capacity for a helper pod
// rejects this pod too.
func AgentImagePod(w Builder, meta metav1.ObjectMeta, node, agent string) *corev1.Pod {
	pod := ImagePod(w, meta, node)
	pod.Spec.Containers = pod.Spec.Containers[:1]
	own := &pod.Spec.Containers[0]
	own.Image, own.ImagePullPolicy, own.Resources = agent, "", agentResources(w.Etcd.Resources)
	return pod
}

// Pull says how far the kubelet is with the images of an idle pod.
type Pull struct {
	// Done is true if the node has all images. DoneAt is when the last container ended, and is zero if the kubelet does not report that.
	Done   bool
	DoneAt time.Time
	// Failure names an image that the kubelet could not pull, and the cause. Permanent is true if a retry cannot succeed.
	Failure   string
	Permanent bool
}

// PullOf reads the status of a pod that ImagePod has built. It ignores injected containers.
func PullOf(pod *corev1.Pod) Pull {
	pull := Pull{Done: true}
	for _, c := range pod.Spec.Containers {
		if !isIdle(&c) {
			continue
		}
		var state corev1.ContainerState
		if i := slices.IndexFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.Name == c.Name }); i >= 0 {
			state = pod.Status.ContainerStatuses[i].State
		}
		if waits := state.Waiting; waits != nil && model.IsPullFailure(waits.Reason) {
			failure := fmt.Sprintf("node %s cannot pull image %s (%s)", pod.Spec.NodeName, c.Image, advice.Foreign(cmp.Or(waits.Message, waits.Reason)))
			return Pull{Failure: failure, Permanent: isPermanentPullFailure(waits.Reason)}
		}
		pull.Done = pull.Done && isPastCreating(state)
		if ended := state.Terminated; ended != nil && ended.FinishedAt.After(pull.DoneAt) {
			pull.DoneAt = ended.FinishedAt.Time
		}
	}
	return pull
}

func isPermanentPullFailure(reason string) bool {
	return reason == "InvalidImageName" || reason == "ErrImageNeverPull"
}

func isIdle(c *corev1.Container) bool { return slices.Contains(c.Command, IdleCommand) }
