package nextpod

import (
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	helpers "k8s.io/component-helpers/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
)

// During a dry run, a ResourceQuota still counts the object that will be replaced. Quota admission runs last, so a denial by a quota shows
// that all other admission plugins have accepted the object.

// quota has the exceeded resources of a ResourceQuota. The values are parsed from the denial, so no additional permission is needed.
type quota struct{ requested, used, limited corev1.ResourceList }

var quotaDenial = regexp.MustCompile(`exceeded quota: \S+, requested: (\S+), used: (\S+), limited: (\S+)$`)

func exceededQuota(err error) (quota, bool) {
	if !apierrors.IsForbidden(err) {
		return quota{}, false
	}
	parts := quotaDenial.FindStringSubmatch(err.Error())
	if parts == nil {
		return quota{}, false
	}
	return quota{amounts(parts[1]), amounts(parts[2]), amounts(parts[3])}, true
}

func amounts(text string) corev1.ResourceList {
	all := corev1.ResourceList{}
	for entry := range strings.SplitSeq(text, ",") {
		name, value, _ := strings.Cut(entry, "=")
		if amount, err := resource.ParseQuantity(value); err == nil {
			all[corev1.ResourceName(name)] = amount
		}
	}
	return all
}

// canFitWithout reports whether the request fits once objects with these usages are gone.
func (q quota) canFitWithout(freed []corev1.ResourceList) bool {
	for name, requested := range q.requested {
		total := q.used[name].DeepCopy()
		for _, usage := range freed {
			total.Sub(usage[name])
		}
		if total.Sign() < 0 { // The quota's scope does not cover all freed objects.
			total.Set(0)
		}
		total.Add(requested)
		if total.Cmp(q.limited[name]) > 0 {
			return false
		}
	}
	return true
}

var one = resource.MustParse("1")

// podUsage returns a pod's quota usage, under each resource name that a quota may use.
func podUsage(pod *corev1.Pod) corev1.ResourceList {
	usage := corev1.ResourceList{corev1.ResourcePods: one, "count/pods": one}
	for name, amount := range helpers.PodRequests(pod, helpers.PodResourcesOptions{}) {
		usage[name], usage["requests."+name] = amount, amount
	}
	for name, amount := range helpers.PodLimits(pod, helpers.PodResourcesOptions{}) {
		usage["limits."+name] = amount
	}
	return usage
}

// claimUsage returns a PVC's quota usage. It returns nil if claim is nil.
func claimUsage(claim *corev1.PersistentVolumeClaim) corev1.ResourceList {
	if claim == nil {
		return nil
	}
	usage := corev1.ResourceList{"count/persistentvolumeclaims": one}
	for _, prefix := range []corev1.ResourceName{"", corev1.ResourceName(safety.KindOf(claim).StorageClass + ".storageclass.storage.k8s.io/")} {
		usage[prefix+corev1.ResourcePersistentVolumeClaims], usage[prefix+corev1.ResourceRequestsStorage] = one, *claim.Spec.Resources.Requests.Storage()
	}
	return usage
}
