package health

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Other controllers and 'kubectl wait' read conditions, and not reports. This file reduces an evaluation to two conditions.

// ClusterConditions returns the conditions ClusterReady and ClusterAllMembersReady. They say whether a quorum of the desired members, and
// whether all desired members, are healthy voters. A condition that depends on unknown members is Unknown. A missing desired member is
// unknown unless the pods were read. Members that are not desired do not count.
//
// The messages contain nothing that changes with time alone. LastTransitionTime is now, so the caller must keep the old time if the status
// is the same, as meta.SetStatusCondition does.
func ClusterConditions(c model.Cluster, now time.Time) []metav1.Condition {
	ready := metav1.Condition{Type: v1alpha1.ConditionClusterReady, LastTransitionTime: metav1.NewTime(now)}
	all := metav1.Condition{Type: v1alpha1.ConditionClusterAllMembersReady, LastTransitionTime: metav1.NewTime(now)}
	both := func(status metav1.ConditionStatus, reason, message string) []metav1.Condition {
		ready.Status, ready.Reason, ready.Message = status, reason, message
		all.Status, all.Reason, all.Message = status, reason, message
		return []metav1.Condition{ready, all}
	}
	wanted, known := c.Wanted.Get()
	switch {
	case !known:
		return both(metav1.ConditionUnknown, v1alpha1.ClusterReasonMembersUnknown, "the desired number of members is unknown")
	case wanted == 0:
		return both(metav1.ConditionFalse, v1alpha1.ClusterReasonHibernated, "the desired number of members is 0")
	}
	p := newPipeline(c, Options{Now: now})
	p.run()
	for _, f := range p.findings {
		// Each side of a split can look healthy, so counting votes would wrongly report a ready cluster.
		if f.Code == finding.ClusterSplit || f.Code == finding.DuplicateMemberID {
			return both(metav1.ConditionFalse, v1alpha1.ClusterReasonSplit, f.Message)
		}
	}

	up, down := 0, 0
	var not []string
	for _, m := range p.state.Members {
		if m.IsSurplus {
			continue
		}
		if m.Vote == tally.VoteUp {
			up++
			continue
		}
		if m.Vote != tally.VoteUnknown {
			down++
		}
		not = append(not, fmt.Sprintf("%s (%s)", m.Name, cmp.Or(m.Reason, string(m.Health))))
	}
	// The number of rows for missing members is limited, so count from the desired number.
	unknown := max(wanted-up-down, 0)
	quorum := model.Quorum(wanted)
	message := fmt.Sprintf("%d of %d desired members are healthy voters, quorum is %d", up, wanted, quorum)
	if len(not) > 0 {
		message += "; the others: " + strings.Join(not, ", ")
	}
	ready.Message, all.Message = message, message
	switch {
	case up >= quorum:
		ready.Status, ready.Reason = metav1.ConditionTrue, v1alpha1.ClusterReasonQuorate
	case up+unknown+p.state.CountLeaderless(now) >= quorum:
		// Members that are electing a leader may serve again in seconds, so an election is not reported as a lost quorum.
		ready.Status, ready.Reason = metav1.ConditionUnknown, v1alpha1.ClusterReasonMembersUnknown
	default:
		ready.Status, ready.Reason = metav1.ConditionFalse, v1alpha1.ClusterReasonQuorumLost
	}
	switch {
	case up >= wanted:
		all.Status, all.Reason = metav1.ConditionTrue, v1alpha1.ClusterReasonAllMembersReady
	case down > 0:
		all.Status, all.Reason = metav1.ConditionFalse, v1alpha1.ClusterReasonNotAllMembersReady
	default:
		all.Status, all.Reason = metav1.ConditionUnknown, v1alpha1.ClusterReasonMembersUnknown
	}
	return []metav1.Condition{ready, all}
}
