package builder

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// IsSubjectToLimits reports whether the limits of the namespace can deny the task, because the task creates or expands PVCs.
func IsSubjectToLimits(v *view.View) bool {
	return v.Task.Type == view.RollVolumes || v.Task.Type == view.Replace
}

// ExplainLimits says which limits of the namespace deny the task's PVCs. It returns an empty string if no such limit is known.
func ExplainLimits(limits safety.Limits, v *view.View, c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask) string {
	s := procedure.NewState(v)
	changes := map[string][]safety.ClaimChange{}
	for _, claim := range (&viewBuilder{cluster: c, objects: w, task: t}).listNewClaims() {
		changes[claim.member.Name] = append(changes[claim.member.Name], safety.ClaimChange{Old: claim.Old, New: claim.Derive()})
	}
	var rounds [][]safety.ClaimChange
	for _, m := range s.Queue() {
		rounds = append(rounds, changes[m.Name])
	}
	overlaps := s.HasEffect(state.CopiesVolumes | state.CreatesEmptyClaims)
	if v.Task.Type == view.Replace && !overlaps && v.Task.Proved {
		return "" // The StatefulSet recreates the PVCs of a broken member, which needs no additional quota.
	}
	if s.HasEffect(state.ReplacesData) && !v.Task.Proved && len(rounds) > 0 {
		rounds = append(testVolumeRounds(rounds[0]), rounds...)
	}
	return limits.Explain(rounds, overlaps)
}

// testVolumeRounds creates and deletes one set of test volumes.
func testVolumeRounds(like []safety.ClaimChange) [][]safety.ClaimChange {
	created, deleted := slices.Clone(like), slices.Clone(like)
	for i, change := range like {
		created[i], deleted[i] = safety.ClaimChange{New: change.New}, safety.ClaimChange{Old: change.New}
	}
	return [][]safety.ClaimChange{created, deleted}
}

// NoQuotaForCopy is the reason to rejoin if the limits deny a copy, which needs a member's old and new PVCs at the same time.
const NoQuotaForCopy = "the limits of the namespace do not allow the temporary PVCs of a copy"
