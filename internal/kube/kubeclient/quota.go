package kubeclient

import (
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
)

// During a dry run, a ResourceQuota still counts the object that will be replaced. Quota admission runs last, so a denial by a quota shows
// that all other admission plugins have accepted the object.

// Quota has the exceeded resources of a ResourceQuota. The values are parsed from the denial, so no additional permission is needed.
type Quota struct {
	// Name is the name of the ResourceQuota.
	Name string

	requested, used, limited corev1.ResourceList
}

var quotaDenial = regexp.MustCompile(`exceeded quota: (\S+), requested: (\S+), used: (\S+), limited: (\S+)$`)

// ExceededQuota parses a denial by a ResourceQuota. It returns false for any other error, and for nil.
func ExceededQuota(err error) (Quota, bool) {
	if !apierrors.IsForbidden(err) {
		return Quota{}, false
	}
	parts := quotaDenial.FindStringSubmatch(err.Error())
	if parts == nil {
		return Quota{}, false
	}
	return Quota{parts[1], amounts(parts[2]), amounts(parts[3]), amounts(parts[4])}, true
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

// CanFitWithout reports whether the request fits once objects with these usages are gone.
func (q Quota) CanFitWithout(freed []corev1.ResourceList) bool {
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

// StorageShortfall returns how many bytes the quota lacks if existing PVCs grow by the given number of bytes. It returns 0 if the growth fits.
func (q Quota) StorageShortfall(growth int64) (shortfall int64) {
	for name, limit := range q.limited {
		// The limit for one StorageClass has the name of the class as a prefix.
		if used := q.used[name]; growth > 0 && strings.HasSuffix(string(name), string(corev1.ResourceRequestsStorage)) {
			shortfall = max(shortfall, used.Value()+growth-limit.Value())
		}
	}
	return shortfall
}
