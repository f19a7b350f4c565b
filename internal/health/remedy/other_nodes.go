package remedy

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A new pod template may exclude the place of a member's volume. The rolling update then stops at that member's Pending pod. An Etcd resource cannot
// request OnDelete, so under etcd-druid each move to other nodes begins in this state.

// Placement advises on members whose pod no longer fits the place of its volume.
type Placement struct {
	*facts.Facts
	taskChecker  *taskChecker
	replacement  *Replacement
	originalData *OriginalData
}

// MoveToOtherNodes returns the task that moves a Pending member, and the members that the rolling update has not reached. It returns nil if the pod
// template has not changed, or if no task can move the member.
func (pl *Placement) MoveToOtherNodes(m model.Member) advice.Steps {
	set := pl.Cluster.Set.Value
	hasNewTemplate := set.UpdateRevision != set.CurrentRevision && m.PodState.Value.RevisionHash == set.UpdateRevision
	othersHaveData := len(pl.SelectOthers(m, isPodReady)) >= model.Quorum(pl.Size()) && pl.CanServeWithout(m) && pl.originalData.KeepOnlyCopy(m) == nil
	if !hasNewTemplate || !othersHaveData || pl.replacement.explainReplaceRefusal(m) != "" {
		return nil
	}
	const introduction = "if the pod template excludes the volume's place on purpose, "
	failed := checkTask(pl.taskChecker.buildTaskView(view.RollVolumes))
	switch {
	case failed.has(v1alpha1.TaskReasonPreStopHook):
		return nil
	// A task that waits for this pod would keep a second roll from starting, but makes way for a replacement.
	case failed.has(v1alpha1.TaskReasonKnownBadVersion), pl.HasMember(pl.differsFromClaimTemplate), len(pl.Cluster.MemberTasks) > 0:
		return advice.Lead(introduction+"give the member a new volume instead. Repeat that for each pod that stays Pending", pl.replacement.Replace(m))
	}
	outdated, _ := pl.ListOutdatedPods()
	command := advice.Plugin("roll-volumes", pl.Cluster.Key.Argument(), m.Name).With("", outdated...).With("--method rejoin --renew").In(pl.Cluster.Key.Namespace)
	return advice.Lead(introduction+"move the members to new volumes instead",
		pl.replacement.tasks.after(listEvictionPrerequisites(failed), advice.Do("", command.That(advice.DiscardsData))))
}

func isPodReady(m model.Member) bool { return m.PodState.Value.Etcd.Ready }

// differsFromClaimTemplate reports whether a PVC from the StatefulSet would lose a setting of the member's PVC. A roll then refuses to rejoin.
func (pl *Placement) differsFromClaimTemplate(m model.Member) bool {
	set, claim := pl.Cluster.Set.Value, m.Claim.Value
	hasOtherClass := set.ClaimClass != "" && claim.StorageClass != set.ClaimClass
	return pl.Cluster.ClaimIntent != model.ClaimIntent{} || hasOtherClass || (set.ClaimSize > 0 && claim.Requested > set.ClaimSize)
}
