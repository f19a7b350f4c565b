package statement

import (
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// DescribeRestore returns everything that the user must know before confirming a restore. The most important facts come first, because a long message
// is truncated.
func DescribeRestore(v *restore.View) string {
	return describeWithEvidence(v) + warnOfUnverifiedResult(v) + warnOfBlockedOwner(v)
}

// describeWithEvidence returns the statement, followed by the omissions and the unusable data.
func describeWithEvidence(v *restore.View) string {
	s := Build(v)
	parts := []string{describeSource(v)}
	if _, why := datasource.Identify(v); why != "" {
		parts = append(parts, why)
	}
	parts = append(parts, DescribeSize(v, s), DescribeLoss(s))
	namesNewer := false
	for _, o := range loss.Find(v) {
		if !o.IsNewerMember || !namesNewer {
			parts, namesNewer = append(parts, o.What), namesNewer || o.IsNewerMember
		}
	}
	return strings.Join(parts, "; ") + ListUnusableData(v)
}

// warnOfUnverifiedResult warns if no member could be queried, so that the controller's access to the members is not proven.
func warnOfUnverifiedResult(v *restore.View) string {
	if v.Hibernated {
		return "; the cluster stays hibernated, so no member is asked for the result"
	}
	if slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return d.State == v1alpha1.RestoreDataInUse && d.Revision > 0 }) {
		return ""
	}
	return "; no member could be asked, so the task may end without verifying the result"
}

// warnOfBlockedOwner says how the restore affects the operator or GitOps tool that owns the StatefulSet.
func warnOfBlockedOwner(v *restore.View) string {
	if o := v.Set.Owner; o.Name != "" && !o.Paused {
		return "; " + o.Name + " is denied starting the members meanwhile, and may report errors: to avoid them, " + o.Pause
	}
	if !v.Druid {
		return ""
	}
	return "; etcd-druid will be suspended, and its protection of the cluster's objects off, for about 3 minutes with little data. " + roll.ShootWaits
}
