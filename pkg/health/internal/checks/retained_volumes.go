package checks

import (
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/facts"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/finding"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health/internal/phrase"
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
				return o.Member == m.Name && o.Time.Sub(a.Time).Abs() <= facts.CreatedTogether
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

// reportEarlierInstallation reports a cluster that has started empty beside the retained volumes of an earlier cluster of the same name.
// Only the user knows whether that was intended, so the finding is a notice.
func (ck *Checker) reportEarlierInstallation() {
	var since time.Time
	for _, m := range ck.State.Members() {
		if m.Claim.Value.Created.IsZero() {
			return
		}
		if t := ck.DataSince(m.Claim.Value); since.IsZero() || t.Before(since) {
			since = t
		}
	}
	// If the PVCs were replaced one after the other, only the first volume is earlier.
	earlier := slices.DeleteFunc(ck.listRetained(), func(a model.Archive) bool { return a.Time.Sub(since) > facts.CreatedTogether })
	if len(earlier) < model.Quorum(ck.Size()) || ck.Now.Sub(since) >= facts.NewClaimReportedFor {
		return
	}
	message := fmt.Sprintf("the cluster started on new PVCs %s ago, without the data of %s", phrase.Age(ck.Now, since),
		plural.Of(len(earlier), "retained volume"))
	ck.found.Add(finding.ClaimYoung, finding.Notice, "", message, advice.Lead("if you need that data, stop the clients, and restore the data",
		ck.advisor.Restoration.Restore("--from "+ck.advisor.Restoration.SomeSnapshot())))
}
