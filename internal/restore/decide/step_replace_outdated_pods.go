package decide

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
)

// If a started member does not serve, the user may correct the pod template. A rolling update would then begin with the
// highest ordinal, even if the quorum needs that member. So while one member is behind the others, the StatefulSet
// controller may delete no pod, and the task replaces the pod of the member that is behind.

// stage says how far a started member has come.
type stage int

const (
	stageDown stage = iota
	stageRunning
	stageServing
)

func stageOf(live restore.Live) stage {
	switch {
	case live.Serves:
		return stageServing
	case live.Answers, live.Ready: // A ready pod counts, so that a failed query does not end the guard.
		return stageRunning
	}
	return stageDown
}

// PodsToGuardAfterStart returns the pods that the StatefulSet controller must not delete after step StartMembers. It
// returns nil if all members are at the same stage, because a rolling update then stops no member that is ahead.
func PodsToGuardAfterStart(v *restore.View) (pods []string) {
	isUneven := false
	// The user must be able to scale the StatefulSet in.
	for _, m := range v.Members[:min(len(v.Members), v.Set.Replicas)] {
		isUneven = isUneven || stageOf(v.Live[m.Name]) != stageOf(v.Live[v.Members[0].Name])
		pods = append(pods, m.NameOfPod())
	}
	if !isUneven {
		return nil
	}
	return pods
}

// isLeftBehind reports whether the guard waits for a member that should have started by now. No other member for which
// the task waits is further behind.
func isLeftBehind(v *restore.View, m restore.Member) bool {
	own := stageOf(v.Live[m.Name])
	isFurtherBehind := func(other restore.Member) bool { return mustServe(v, other.Name) && stageOf(v.Live[other.Name]) < own }
	isLast := mustServe(v, m.Name) && own != stageServing && !slices.ContainsFunc(v.Members, isFurtherBehind)
	isLate := v.Now.Sub(v.LastProgress) > estimate.UsualStart(v.LargestDB)
	return isLast && isLate && PodsToGuardAfterStart(v) != nil
}

// needsCurrentTemplate reports whether a member does not come up, and its pod has an outdated template.
func needsCurrentTemplate(v *restore.View, m restore.Member) bool {
	return v.Live[m.Name].Outdated && (isStuck(v, m) || isLeftBehind(v, m))
}

// deleteOutdatedPod returns the step that gives such a member the corrected template, or nil. The StatefulSet controller
// does not replace the pod under OnDelete, while another pod is not ready, or while the pods are guarded.
func deleteOutdatedPod(v *restore.View) *decision.Decision {
	for _, m := range slices.Backward(v.Members) {
		// A pod on an unreachable node would only stay Terminating, so no replacement pod would be created.
		canBeDeleted := m.Pod.Exists && !m.Pod.Deleting && !m.Pod.Lost
		if needsCurrentTemplate(v, m) && !v.Live[m.Name].Ready && canBeDeleted {
			return restore.Act(step.DeletePod, m.Name, m.Pod.UID,
				"delete the pod of %s, which does not serve and has an outdated template", m.Name)
		}
	}
	return nil
}

// adviseOnOutdatedPod returns the end of a message about a pod that the task does not delete, because the pod is ready.
// A pod without a readiness probe is ready even if etcd does not serve.
func adviseOnOutdatedPod(v *restore.View) string {
	for _, m := range v.Members {
		if needsCurrentTemplate(v, m) && v.Live[m.Name].Ready {
			return ". Pod " + m.NameOfPod() + " has an outdated template. If the current template fixes the cause, delete that pod"
		}
	}
	return ""
}
