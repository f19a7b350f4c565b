package checks

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A volume that has outlived its PVC without a task is evidence of a loss. That evidence lasts when the PVCs no longer show the loss, as
// after a reinstallation or a replacement.

// listRetained returns the volumes that no task has archived, and that no restore has considered.
func (ck *Checker) listRetained() []model.Archive {
	return slices.DeleteFunc(ck.advisor.Restoration.ListArchives(), func(a model.Archive) bool {
		return a.Task != "" || a.Snapshot || safety.PredatesRestore(&ck.Cluster, ck.Cluster.Archives, a)
	})
}

// reportRetainedMajority reports a serving cluster in which a quorum has lost its PVCs together, and returns whether that has happened.
func (ck *Checker) reportRetainedMajority() bool {
	retained := ck.listRetained()
	for _, a := range retained {
		var lost, kept []string
		hasOlderData := false
		for _, m := range ck.State.Members() {
			if slices.ContainsFunc(retained, func(o model.Archive) bool {
				return o.Member == m.Name && o.Time.Sub(a.Time).Abs() <= safety.CreatedTogether
			}) {
				lost = append(lost, m.Name)
			} else {
				kept, hasOlderData = append(kept, m.Name), hasOlderData || (m.IsReady() && ck.DataSince(m.Claim.Value).Before(a.Time))
			}
		}
		isRecent := ck.Now.Sub(a.Time) < facts.NewClaimReportedFor
		if isRecent && hasOlderData && len(lost) >= model.Quorum(ck.Size()) && ck.CanServe() {
			ck.reportLostMajority(describeClaims(lost, "was", "were")+" deleted"+ck.DescribeAgo(a.Time), lost, kept, a.Time)
			return true
		}
	}
	return false
}
