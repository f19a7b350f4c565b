package restorecheck

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/history"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A split cluster has two or more histories, for example because members lost their volumes and bootstrapped again. A restore keeps only one
// history, and only the user can know which history has the data that matters.

// checkSideNamed requires the user to choose a side of a split. The number of members is no evidence, because the members that started empty are
// often the majority.
func checkSideNamed(v *restore.View) *decision.Decision {
	if !datasource.NeedsSide(v) {
		return nil
	}
	var sides []string
	for _, h := range history.Group(v.Data) {
		sides = append(sides, datasource.DescribeHistory(v, h))
	}
	return restore.Refuse(safety.RuleNoAutomaticRepair, v1alpha1.TaskReasonSplitCluster,
		"the cluster is split, and the members have different histories: %s. Do not replace any member until you know which history has your data%s",
		strings.Join(sides, "; "), statement.WarnOfUnlistedArchives(v))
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
			// A member that was started with --force-new-cluster keeps the cluster ID, but has another member list.
			return history.AreDifferent(l.ClusterID, serving.ClusterID) || !slices.Equal(l.Listed, serving.Listed)
		}
		// A member that is down should not be ahead of the serving members. If the user names such a member or an archive, the data is surveyed
		// too, because members that started empty may have overtaken its revision.
		isNamed := m.Name == v.Request.Member || v.Request.Source == v1alpha1.RestoreFromArchive
		return history.AreDifferent(l.ClusterID, serving.ClusterID) || l.Revision > serving.Revision || isNamed
	})
}

// checkNoRemovingHook refuses to stop the kept side of a split if that side has a quorum, and a preStop hook would use the quorum to remove a member.
func checkNoRemovingHook(v *restore.View) *decision.Decision {
	source := datasource.MemberData(v)
	if source == nil || datasource.IsExternal(v) {
		return nil
	}
	for _, m := range v.All() {
		// Members that served together during the survey have a quorum.
		if d := restore.DataOf(v.Data, m.Name); d != nil && m.Pod.Hooks.Removing != "" && history.HaveServedTogether(d, source) {
			return restore.Refuse(safety.RuleRetainData, v1alpha1.TaskReasonPreStopHook,
				"stopping the pod of %s would run %s, which removes the member from its cluster. That cluster has a quorum. "+
					"Keep that cluster, and replace the data of the other members (see finding ClusterSplit)", m.Name, m.Pod.Hooks.Removing)
		}
	}
	return nil
}
