package decide

import (
	"cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
)

// A user may have scaled a cluster to zero although a quorum still has intact data. Starting those members is better than a restore, because
// the cluster keeps its IDs and its revisions.

// decideRestarting decides after the task has recorded the step that starts the members with their old data. Nothing is restored.
func decideRestarting(v *restore.View) *decision.Decision {
	next := awaitRestart(v)
	return cmp.Or(restorecheck.CheckEffects(v, next.Step), next)
}

// awaitRestart waits until the started members serve, checks their data, and then ends the task.
func awaitRestart(v *restore.View) *decision.Decision {
	if v.Set.Replicas == 0 { // Step StartMembers is recorded, but has not taken effect.
		return cmp.Or(restorecheck.BeforeStarting.Check(v), restore.Act(restore.StartMembers, "", v.Set.UID, "start the members with the data that they have"))
	}
	// Check each member as soon as the member serves, because the clients' writes hide a lower revision.
	if d := cmp.Or(refuseIfDataLost(v), awaitMembers(v), compareWithSurvey(v), compareMembers(v)); d != nil {
		return d
	}
	done := decision.Succeed("the members serve again with their existing data, so nothing was restored, and " + statement.DescribeLoss(statement.Build(v)))
	// The task has waited only for the members that can serve. A member with unusable data still needs a repair.
	for _, m := range v.Members {
		if !v.Live[m.Name].Serves {
			done.Message += done.Marks.Instruction(". " + m.Name + " does not serve: see " + advice.Plugin("doctor").For(v.Cluster).With("--live").Quoted())
		}
	}
	return cmp.Or(releaseCluster(v), requireReadyPod(v, done))
}
