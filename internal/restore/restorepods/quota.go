package restorepods

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/nextpod"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// The API server denies one object at a time, and each refused restore prolongs the outage. A refusal for a quota therefore states the need of the
// whole restore. Only the PVCs are checked in advance, because workers may still fit with smaller limits.

// explainLimits checks the new volumes between the survey and the task's first PVC. Later, a quota counts the task's own PVCs.
func (c *Client) explainLimits(ctx context.Context, r *objects) string {
	hasReadArchive := slices.ContainsFunc(r.archives(), func(a v1alpha1.RestoreArchive) bool { return a.Data.Node != "" })
	isOwn := func(claim corev1.PersistentVolumeClaim) bool { return claim.Labels[v1alpha1.LabelRestoreOf] != "" }
	if r.t.Status.Restore == nil || r.set == nil || hasReadArchive || slices.ContainsFunc(r.claims, isOwn) {
		return ""
	}
	limits, claims := c.volumes.ReadLimits(ctx, r.t.Namespace), [][]safety.ClaimChange{r.newClaims(r.members)}
	if limits.Explain(claims, true) == "" {
		return ""
	}
	return joinSentences(safety.Limits{Ranges: limits.Ranges}.Explain(claims, true), limits.ExplainTotal(r.remainingNeed(limits)))
}

// withTotalNeed adds the need of the whole restore to a denial by a quota. Other errors, and nil, are returned unchanged.
func (c *Client) withTotalNeed(ctx context.Context, r *objects, err error) error {
	if _, isExceeded := kubeclient.ExceededQuota(err); !isExceeded {
		return err
	}
	limits := c.volumes.ReadLimits(ctx, r.t.Namespace)
	if total := limits.ExplainTotal(r.remainingNeed(limits)); total != "" {
		return fmt.Errorf("%s. The denied request was for %w", total, err)
	}
	return err
}

func joinSentences(first, second string) string {
	if first == "" || second == "" {
		return first + second
	}
	return first + ". " + second
}

// newClaims returns the PVCs that the members get beside their old PVCs.
func (r *objects) newClaims(members []string) (all []safety.ClaimChange) {
	for _, member := range members {
		for _, template := range r.templates() {
			all = append(all, safety.ClaimChange{New: safety.KindOf(r.origin(member, model.ClaimName(template.Name, r.podName(member))).Derive())})
		}
	}
	return all
}

// remainingNeed returns the most that the restore can add to the present usage. The task has one Maker for each member, and one more worker. A
// worker needs at most as much as a member. An archive is read through PVCs of its own.
func (r *objects) remainingNeed(limits safety.Limits) corev1.ResourceList {
	need, claims := corev1.ResourceList{}, r.newClaims(r.members)
	if len(r.archives()) > 0 {
		claims = append(claims, r.newClaims(r.members[:1])...)
	}
	for _, claim := range claims {
		addUsage(need, safety.ClaimUsage(claim.New), 1)
	}
	addUsage(need, nextpod.PodUsage(r.memberPod(limits)), int64(len(r.members)+1))
	for i := range r.claims {
		if claim := &r.claims[i]; claim.Labels[v1alpha1.LabelRestoreOf] == string(r.t.UID) {
			addUsage(need, safety.ClaimUsage(safety.KindOf(claim)), -1)
		}
	}
	for i := range r.workers {
		if pod := &r.workers[i]; pod.Status.Phase != corev1.PodSucceeded && pod.Status.Phase != corev1.PodFailed {
			addUsage(need, nextpod.PodUsage(pod), -1)
		}
	}
	return need
}

// memberPod returns a member's pod. If no member has a pod, it returns the template with the defaults of the LimitRanges.
func (r *objects) memberPod(limits safety.Limits) *corev1.Pod {
	for _, member := range r.members {
		if pod := r.pod(r.podName(member)); pod != nil {
			return pod
		}
	}
	pod := &corev1.Pod{Spec: *r.set.Set.Spec.Template.Spec.DeepCopy()}
	for i := range pod.Spec.Containers {
		pod.Spec.Containers[i].Resources = limits.WithDefaults(pod.Spec.Containers[i].Resources)
	}
	return pod
}

func addUsage(total, usage corev1.ResourceList, times int64) {
	for name, amount := range usage {
		amount = amount.DeepCopy()
		amount.Mul(times)
		amount.Add(total[name])
		total[name] = amount
	}
}
