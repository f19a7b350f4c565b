package safety

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Limits are the objects that restrict the PVCs of a namespace. A dry run shows only that one PVC is denied, and not how much a whole task needs.
type Limits struct {
	Quotas []corev1.ResourceQuota
	Ranges []corev1.LimitRange
	// QuotasUnread is true if the ResourceQuotas could not be listed.
	QuotasUnread bool
}

// ClaimChange replaces or expands a PVC. Old is the zero value if there is no old PVC.
type ClaimChange struct{ Old, New model.ClaimIntent }

// ClaimUsage returns a PVC's quota usage, under each resource name that a quota may use. It returns nil for the zero value.
func ClaimUsage(kind model.ClaimIntent) corev1.ResourceList {
	if kind == (model.ClaimIntent{}) {
		return nil
	}
	one, size := resource.MustParse("1"), *resource.NewQuantity(kind.Size, resource.BinarySI)
	usage := corev1.ResourceList{"count/persistentvolumeclaims": one}
	for _, prefix := range []corev1.ResourceName{"", corev1.ResourceName(kind.StorageClass + ".storageclass.storage.k8s.io/")} {
		usage[prefix+corev1.ResourcePersistentVolumeClaims], usage[prefix+corev1.ResourceRequestsStorage] = one, size
	}
	return usage
}

// Explain says which limits deny the changes, and what to do. The rounds of changes happen in turn. If overlaps is true, the old and the new PVCs
// of a round exist at the same time. Explain returns an empty string if everything fits.
func (l Limits) Explain(rounds [][]ClaimChange, overlaps bool) string {
	var problems []string
	for _, change := range slices.Concat(rounds...) {
		if why := l.explainSize(change.New.Size); why != "" && (overlaps || change.New != change.Old) && !slices.Contains(problems, why) {
			problems = append(problems, why)
		}
	}
	for _, q := range l.Quotas {
		if isScoped(&q) {
			continue // The quota may not cover these PVCs.
		}
		for _, name := range slices.Sorted(maps.Keys(q.Spec.Hard)) {
			hard, used, need := q.Spec.Hard[name], q.Status.Used[name], peakUsage(rounds, overlaps, name)
			if total := used.Value() + need; need > 0 && total > hard.Value() {
				problems = append(problems, fmt.Sprintf("ResourceQuota %s limits %s to %s, of which %s is used, and the task needs %s more. Raise that limit to at least %s",
					q.Name, name, &hard, &used, Bytes(need), Bytes(total)))
			}
		}
	}
	return strings.Join(problems, ". ")
}

// ExplainTotal names every limit that is too low for an additional need, with the value that suffices. It returns an empty string if the need fits.
func (l Limits) ExplainTotal(need corev1.ResourceList) string {
	var problems []string
	for _, q := range l.Quotas {
		var raised []string
		for _, name := range slices.Sorted(maps.Keys(q.Spec.Hard)) {
			total := q.Status.Used[name].DeepCopy()
			if more := need[name]; more.Sign() > 0 && !isScoped(&q) {
				if total.Add(more); total.Cmp(q.Spec.Hard[name]) > 0 {
					raised = append(raised, fmt.Sprintf("%s=%s", name, &total))
				}
			}
		}
		if raised != nil {
			problems = append(problems, fmt.Sprintf("ResourceQuota %s is too small. For the whole task, raise its limits to %s", q.Name, strings.Join(raised, ",")))
		}
	}
	return strings.Join(problems, ". ")
}

func isScoped(q *corev1.ResourceQuota) bool {
	return len(q.Spec.Scopes) > 0 || q.Spec.ScopeSelector != nil
}

// WithDefaults returns the resources that a container has after admission.
func (l Limits) WithDefaults(given corev1.ResourceRequirements) corev1.ResourceRequirements {
	limits, requests := corev1.ResourceList{}, corev1.ResourceList{}
	for _, r := range l.Ranges {
		for _, item := range r.Spec.Limits {
			maps.Copy(limits, item.Default)
			maps.Copy(requests, item.DefaultRequest)
		}
	}
	maps.Copy(limits, given.Limits)
	maps.Copy(requests, given.Limits) // A missing request defaults to the container's own limit.
	maps.Copy(requests, given.Requests)
	return corev1.ResourceRequirements{Limits: limits, Requests: requests}
}

func (l Limits) explainSize(size int64) string {
	for _, r := range l.Ranges {
		for _, item := range r.Spec.Limits {
			const denied = "LimitRange %s allows PVCs of %s %s, and the task needs %s. Change the LimitRange or the size"
			switch least, most := item.Min.Storage(), item.Max.Storage(); {
			case item.Type != corev1.LimitTypePersistentVolumeClaim, size == 0:
			case size < least.Value():
				return fmt.Sprintf(denied, r.Name, "at least", least, Bytes(size))
			case !most.IsZero() && size > most.Value():
				return fmt.Sprintf(denied, r.Name, "at most", most, Bytes(size))
			}
		}
	}
	return ""
}

// peakUsage returns by how much the usage of a resource rises at most.
func peakUsage(rounds [][]ClaimChange, overlaps bool, name corev1.ResourceName) (peak int64) {
	var now int64
	for _, round := range rounds {
		withBoth := now
		for _, change := range round {
			added, freed := ClaimUsage(change.New)[name], ClaimUsage(change.Old)[name]
			withBoth += added.Value()
			now += added.Value() - freed.Value()
		}
		if peak = max(peak, now); overlaps {
			peak = max(peak, withBoth)
		}
	}
	return peak
}
