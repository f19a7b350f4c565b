package precondition

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A split cluster has two or more histories, for example because members lost their volumes and bootstrapped again. A restore keeps only one
// history, and only the user can know which history has the data that matters.

// checkSideNamed requires the user to name a member if a split cluster is restored from a member's data.
func checkSideNamed(v *restore.View) *decision.Decision {
	if history.IsSplit(v.Data) && v.Request.Source == v1alpha1.RestoreFromSurvivor && v.Request.Member == "" {
		return refuseToChooseSide(v)
	}
	return nil
}

// refuseToChooseSide describes the histories, and asks the user to choose one. The number of members is no evidence, because the members that started
// empty are often the majority.
func refuseToChooseSide(v *restore.View) *decision.Decision {
	histories := history.Group(v.Data)
	var sides []string
	for _, h := range histories {
		sides = append(sides, datasource.DescribeHistory(v, h))
	}
	command := advice.Plugin("restore").For(v.Cluster).With("--from", "member="+histories[0][0].Member)
	if slices.ContainsFunc(histories[1:], datasource.MayHaveWrites) {
		command = command.With("--allow-data-loss")
	}
	return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonSplitCluster,
		"the cluster is split, and the members have different histories: %s. Do not replace any member until you know which history has your data. "+
			"To keep the history with the highest revision, and leave out the writes of all other histories, run: %s", strings.Join(sides, "; "), command)
}

// mayBeSplit reports whether the serving members may be only one side of a split. It uses only what the members report or have published, so it works
// before the survey.
func mayBeSplit(v *restore.View) bool {
	var serving restore.Live
	for _, m := range v.All() {
		if l := v.Live[m.Name]; l.Serves && l.Revision >= serving.Revision {
			serving = l
		}
	}
	return slices.ContainsFunc(v.All(), func(m restore.Member) bool {
		l := v.Live[m.Name]
		if l.Serves {
			// A member that was started with --force-new-cluster keeps the cluster ID, but has a shorter member list.
			return history.AreDifferent(l.ClusterID, serving.ClusterID) || l.Listed != serving.Listed
		}
		// A member that is down should not be ahead of the serving members. If the user names such a member, its data is surveyed too, because
		// members that started empty may have overtaken its revision.
		return history.AreDifferent(l.ClusterID, serving.ClusterID) || l.Revision > serving.Revision || m.Name == v.Request.Member
	})
}

// checkNoRemovingHook refuses to stop the kept side of a split if that side has a quorum, and a preStop hook would use the quorum to remove a member.
func checkNoRemovingHook(v *restore.View) *decision.Decision {
	source := datasource.MemberData(v)
	for _, m := range v.All() {
		// Members that served together during the survey have a quorum.
		if d := restore.DataOf(v.Data, m.Name); source != nil && d != nil && m.Pod.Hooks.Removing != "" && history.HaveServedTogether(d, source) {
			return restore.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonPreStopHook,
				"stopping the pod of %s would run %s, which removes the member from its cluster. That cluster has a quorum. "+
					"Keep that cluster, and replace the data of the other members (see finding ClusterSplit)", m.Name, m.Pod.Hooks.Removing)
		}
	}
	return nil
}
