package restorepods

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// After a disaster, the StatefulSet's replicas do not show which members have data, because users often scale a broken cluster in. This file
// therefore finds pods and PVCs by their names. An ordinal that is not part of the restored cluster is a surplus member, which is surveyed and
// stopped, but gets no new data.

// selectOwnObjects selects the pods and PVCs of the task and of the StatefulSet from those of the namespace. Ordinals above the replicas are
// included, because their PVCs may have newer data (safety.RuleStateLoss).
func (r *objects) selectOwnObjects(pods []corev1.Pod, claims []corev1.PersistentVolumeClaim) {
	r.members, r.neighbours = r.t.MemberNames(), pods
	ordinals, templates := map[int]bool{}, r.templates()
	ofSet := func(prefix, name string) bool {
		ordinal, ok := model.Ordinal(prefix, name)
		if ok {
			ordinals[ordinal] = true
		}
		return ok
	}
	for _, pod := range pods {
		if pod.Labels[v1alpha1.LabelRestoreOf] == string(r.t.UID) {
			r.workers = append(r.workers, pod)
		} else if ofSet(r.cluster.Key.Name, pod.Name) {
			r.pods = append(r.pods, pod)
		}
	}
	for _, claim := range claims {
		made := func(t corev1.PersistentVolumeClaim) bool {
			return ofSet(model.ClaimName(t.Name, r.cluster.Key.Name), claim.Name)
		}
		if claim.Labels[v1alpha1.LabelRestoreOf] == string(r.t.UID) || slices.ContainsFunc(templates, made) {
			r.claims = append(r.claims, claim)
		}
	}
	if len(r.members) == 0 { // The task is not planned yet.
		return
	}
	st := r.t.Status.Restore
	for _, ordinal := range slices.Sorted(maps.Keys(ordinals)) {
		name := newcluster.NamePrefix(r.members[0]) + strconv.Itoa(ordinal)
		// An ordinal that appears after the stop has no data, because the gate keeps its pod from starting.
		late := st != nil && st.Replicas != nil && restore.DataOf(st.Data, name) == nil
		if !late && !slices.Contains(r.members, name) {
			r.surplus = append(r.surplus, name)
		}
	}
}

func (r *objects) all() []string { return slices.Concat(r.members, r.surplus) }

// podName returns the name of a member's pod. The member's own name may have a prefix.
func (r *objects) podName(member string) string {
	if m := r.cluster.Member(member); m != nil && m.Pod != "" {
		return m.Pod
	}
	// A surplus member may be missing from the observed cluster, so derive the pod's name from the ordinal.
	return r.cluster.Key.Name + "-" + strings.TrimPrefix(member, newcluster.NamePrefix(member))
}
