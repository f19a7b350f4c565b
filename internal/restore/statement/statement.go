package statement

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/loss"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The statement is stored as fields, so that scripts can check the source, the size and the loss before they confirm.

// Build returns the statement according to the current facts. It returns the recorded statement, which may be nil, if there is no source or if the
// outcome can no longer change.
func Build(v *restore.View) *v1alpha1.RestoreStatement {
	// Cleanup deletes the workers' reports, and restored members publish new revisions. A statement that was computed from those facts would be
	// wrong.
	decided := v.VolumesRecorded || v.Started || v.Refused != nil || v.Desired == v1alpha1.DesiredAborted
	if decided || len(v.Data) == 0 || !datasource.Exists(v) {
		return withObservedLoss(v)
	}
	s := &v1alpha1.RestoreStatement{Source: datasource.Name(v), Voters: int32(len(v.Members)), FormerVoters: int32(newcluster.CountFormerVoters(v)), Loss: v1alpha1.LossUnknown}
	s.Revision = datasource.Source(v).Revision
	s.Identity, _ = datasource.Identify(v)
	c := choice.Compare(v)
	all, isComplete := c.LeftOut, len(c.Open) == 0 && loss.IsProvenComplete(v)
	if restart.IsLossless(v) { // Members that start with their own data elect the newest log, even if the user has named another member.
		all = slices.DeleteFunc(all, loss.Omission.IsOfMembers)
		isComplete = loss.ListUncompared(v.Data, datasource.MemberData(v)) == nil
	}
	switch missing := loss.CountLostWrites(all); {
	// The loss stays unknown without a proof, because a lost volume may have had writes of which no trace is left.
	case isComplete && len(all) == 0:
		s.Loss = v1alpha1.LossNone
	case missing > 0:
		s.Loss, s.LostWrites = v1alpha1.LossAtLeast, missing
	}
	return s
}

// DescribeLoss states the loss as none, as a lower bound, or as unknown.
func DescribeLoss(s *v1alpha1.RestoreStatement) string {
	switch {
	case s != nil && s.Loss == v1alpha1.LossNone:
		return "nothing is lost"
	case s != nil && s.Loss == v1alpha1.LossAtLeast:
		return "the loss is at least " + plural.Of(s.LostWrites, "write")
	}
	return "whether later writes are lost is unknown (writes made after the restored data was saved)"
}

// DescribeSize says how many voters come back, and warns of what a manifest with the former number would do.
func DescribeSize(v *restore.View, s *v1alpha1.RestoreStatement) string {
	text := describeVoters(s)
	switch {
	case s.FormerVoters == 0 && v.DesiredReplicas() == 0:
		return text + ". That number is based on the PVCs and EtcdMembers, because no data lists the voters"
	case newcluster.IsSmaller(v, s):
		// The advice is to scale to zero, because scaling up to the former size would start members without data, which could form their own cluster. At
		// zero replicas, newcluster.Size takes the size from the member list in the data, so the next restore brings all voters back.
		return fmt.Sprintf("%s, but had %d. Scaling up afterwards can start a second cluster behind the same Service. "+
			"If the cluster should have %[2]d voters, do not confirm. Instead, %[3]s, and then restore again",
			text, s.FormerVoters, AdviseManualStop(v))
	case s.FormerVoters > 0 && s.FormerVoters < s.Voters:
		return fmt.Sprintf("%s, but had %d. Scaling back down afterwards can cause a loss of quorum", text, s.FormerVoters)
	}
	return text
}

func describeVoters(s *v1alpha1.RestoreStatement) string {
	return "the cluster comes back with " + plural.Of(int(s.Voters), "voter")
}
