package worker

import (
	"context"
	"maps"
	"math"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
)

var (
	// LeastResources has a worker's requests. They are small, so that the worker fits on a node that the member's pod almost fills.
	LeastResources = corev1.ResourceList{
		corev1.ResourceCPU: resource.MustParse("10m"), corev1.ResourceMemory: resource.MustParse("16Mi"), corev1.ResourceEphemeralStorage: resource.MustParse("1Mi"),
	}
	// agentStorage is the ephemeral storage for the installed agent, which has about 30 MiB, and for the logs.
	agentStorage = resource.MustParse("128Mi")
	// modestLimits has a worker's limits for the case that a ResourceQuota does not allow another pod with the members' limits.
	modestLimits = corev1.ResourceList{
		corev1.ResourceCPU: resource.MustParse("250m"), corev1.ResourceMemory: resource.MustParse("256Mi"), corev1.ResourceEphemeralStorage: resource.MustParse("256Mi"),
	}
)

// workerResources returns minimal requests together with the member's limits.
func workerResources(of corev1.ResourceRequirements) corev1.ResourceRequirements {
	asked := corev1.ResourceList{}
	maps.Copy(asked, of.Limits) // A missing request defaults to the limit.
	maps.Copy(asked, of.Requests)
	return corev1.ResourceRequirements{Requests: kubeclient.AtMost(asked, LeastResources), Limits: of.Limits.DeepCopy()}
}

// agentResources is like workerResources, for a worker that installs the agent. The request must cover the storage that the pod uses, because
// GKE Autopilot lowers the limit to the request.
func agentResources(of corev1.ResourceRequirements) corev1.ResourceRequirements {
	r := workerResources(of)
	raiseStorage(r, agentStorage)
	return r
}

// KeepStorageRequest gives a worker that stores a database in an emptyDir as much ephemeral storage as etcd requests.
func (w Builder) KeepStorageRequest(pod *corev1.Pod) {
	raiseStorage(pod.Spec.Containers[0].Resources, *w.Etcd.Resources.Requests.StorageEphemeral())
}

// raiseStorage raises the request and the limit for ephemeral storage. It adds neither, so that the namespace's defaults still apply.
func raiseStorage(r corev1.ResourceRequirements, to resource.Quantity) {
	raise(r.Requests, corev1.ResourceEphemeralStorage, to)
	raise(r.Limits, corev1.ResourceEphemeralStorage, to)
}

func raise(list corev1.ResourceList, name corev1.ResourceName, to resource.Quantity) {
	if has, ok := list[name]; ok && has.Cmp(to) < 0 {
		list[name] = to
	}
}

// RaiseTo gives workers the resources of a member's pod, if that pod has a higher memory limit than the template.
func (w *Builder) RaiseTo(actual *corev1.ResourceRequirements) {
	if limit := w.Etcd.Resources.Limits.Memory(); actual != nil && !limit.IsZero() && actual.Limits.Memory().Cmp(*limit) > 0 {
		w.Etcd = w.Etcd.DeepCopy()
		w.Etcd.Resources = *actual
	}
}

// PreemptNone removes the PriorityClass, so that a worker does not preempt other pods. Use PreemptNone unless a stopped member is waiting
// for the worker. Setting preemptionPolicy would not work, because admission refuses a value that differs from the PriorityClass.
func PreemptNone(pod *corev1.Pod) { pod.Spec.PriorityClassName = "" }

// raiseToLimitRanges raises requests, and limits if necessary, to the minimums and ratios of the namespace's LimitRanges.
func raiseToLimitRanges(r corev1.ResourceRequirements, ranges []corev1.LimitRange) corev1.ResourceRequirements {
	r = *r.DeepCopy()
	var items []corev1.LimitRangeItem
	limits := corev1.ResourceList{}
	for i := range ranges {
		for _, item := range ranges[i].Spec.Limits {
			if item.Type == corev1.LimitTypeContainer || item.Type == corev1.LimitTypePod {
				items = append(items, item)
				maps.Copy(limits, item.Default)
			}
		}
	}
	for _, item := range items {
		for name, least := range item.Min {
			raise(r.Requests, name, least)
			raise(r.Limits, name, least)
		}
	}
	maps.Copy(limits, r.Limits)
	for _, item := range items {
		for name, ratio := range item.MaxLimitRequestRatio {
			limit, ok := limits[name]
			if !ok || ratio.IsZero() {
				continue
			}
			least := limit.AsApproximateFloat64() / ratio.AsApproximateFloat64()
			if name == corev1.ResourceCPU {
				raise(r.Requests, name, *resource.NewMilliQuantity(int64(math.Ceil(least*1000)), resource.DecimalSI))
			} else {
				raise(r.Requests, name, *resource.NewQuantity(int64(math.Ceil(least)), resource.BinarySI))
			}
		}
	}
	return r
}

// resourceChoices returns the resources to try for a worker, in order: as it was built, raised to the LimitRanges, with modest limits, and
// etcd's own. The last choice is within every LimitRange, but may not be free while all members run.
func (c *Client) resourceChoices(ctx context.Context, w Builder, pod *corev1.Pod) []corev1.ResourceRequirements {
	var ranges []corev1.LimitRange
	if list, err := c.api.Core.LimitRanges(pod.Namespace).List(ctx, metav1.ListOptions{}); err == nil {
		ranges = list.Items // If the list fails, etcd's own resources are the fallback.
	}
	built := pod.Spec.Containers[0].Resources
	modest := corev1.ResourceRequirements{Requests: built.Requests, Limits: kubeclient.AtMost(built.Limits, modestLimits)}
	if equality.Semantic.DeepEqual(built, w.Etcd.Resources) {
		modest = built // This worker runs etcd, and needs etcd's resources.
	}
	return []corev1.ResourceRequirements{built, raiseToLimitRanges(built, ranges), raiseToLimitRanges(modest, ranges), w.Etcd.Resources}
}

// withResources returns a copy of a worker with other resources for its own container, for idle containers, and for the container that installs the agent.
func withResources(pod *corev1.Pod, resources corev1.ResourceRequirements) *corev1.Pod {
	pod = pod.DeepCopy()
	for i := range pod.Spec.Containers {
		if c := &pod.Spec.Containers[i]; i == 0 || isIdle(c) {
			c.Resources = resources
		}
	}
	if installer := installerOf(pod); installer != nil {
		installer.Resources = resources
	}
	return pod
}
