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

// A quota still counts what the new object replaces. It is the last to admit, so its denial shows that all others have agreed.

// quota has the exceeded resources of a ResourceQuota. They are taken from the denial, which needs no further right.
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

// fitsWithout reports whether the request fits once objects with these usages are gone.
func (q quota) fitsWithout(freed []corev1.ResourceList) bool {
	for name, requested := range q.requested {
		total := q.used[name].DeepCopy()
		for _, usage := range freed {
			total.Sub(usage[name])
		}
		if total.Sign() < 0 { // its scope does not cover them all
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

// podUsage is what a pod counts for, under each name that a quota may use.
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

// claimUsage is the same for a claim, which may be nil.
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
