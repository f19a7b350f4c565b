package restorecheck

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/datasource"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/newcluster"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The member list and the directories are fixed when the new data is built. A mistake would show only when the members start, which is after the
// point of no return. These checks therefore refuse the restore instead of guessing.

// checkSize requires a size that the task's status can list. The size must not change after the user was asked to confirm.
func checkSize(v *restore.View) *decision.Decision {
	size := newcluster.Size(v)
	if size > restore.MaxMembers {
		return restore.Refuse(safety.RuleSameCluster, v1alpha1.TaskReasonNotSupported,
			"the cluster would have %d members, but a restore supports at most %d. Scale the cluster to its intended size", size, restore.MaxMembers)
	}
	if v.Asked && newcluster.NeedsOtherMembers(v) {
		return restore.Refuse(safety.RuleSameCluster, v1alpha1.TaskReasonWrongRevision,
			"the cluster was scaled after the task asked you to confirm %s, and would come back with %d. Run the command again", plural.Of(len(v.Members), "voter"), size)
	}
	return nil
}

// checkDirectoriesKnown requires that the data directories of all members are known. A member that does not find its data would bootstrap an empty
// cluster.
func checkDirectoriesKnown(v *restore.View) *decision.Decision {
	for _, m := range v.Members {
		if _, err := newcluster.LayoutOf(v, m.Name); err != nil {
			return restore.Refuse(safety.RuleOneHistory, v1alpha1.TaskReasonDataDirNotKnown, "the directories of %s are unknown (%v). To continue, %s", m.Name, err, safety.DeclareLayout)
		}
	}
	return nil
}

// checkPeerURLs requires that the peer URLs of all members are known. The source must be a member's data.
func checkPeerURLs(v *restore.View) *decision.Decision {
	source := datasource.MemberData(v)
	if _, ok := newcluster.Peers(v, source); !ok {
		return restore.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotSupported,
			"the peer URLs of the members cannot be derived from the member list in the data of %s. "+
				"Set etcd's --initial-advertise-peer-urls in the pod template, and run the command again", source.Member)
	}
	return nil
}

// checkPeerURLsIfListed skips checkPeerURLs while the source has no member list. The list of a running etcd is read after that etcd has stopped.
func checkPeerURLsIfListed(v *restore.View) *decision.Decision {
	if len(datasource.MemberData(v).Voters) == 0 {
		return nil
	}
	return checkPeerURLs(v)
}

// checkNewDataAgrees requires that all workers have built data of the same cluster and revision. The data can differ if, for example, the peer URLs
// were changed while the workers ran.
func checkNewDataAgrees(v *restore.View) *decision.Decision {
	source := v.ReportedData()
	for _, m := range v.Members {
		if made := m.Maker.Made; source != nil && made.ClusterID != "" && (made.ClusterID != string(source.ClusterID) || made.Revision != source.Revision) {
			return restore.Refuse(safety.RuleOneHistory, v1alpha1.TaskReasonDataDiffers,
				"the new data of %s belongs to cluster %s at revision %d, but the data built from the source belongs to cluster %s at revision %d. Run the command again",
				m.Name, made.ClusterID, made.Revision, source.ClusterID, source.Revision)
		}
	}
	return nil
}

// checkDigestsAgree requires that every finished Maker has the same database as the sender.
func checkDigestsAgree(v *restore.View) *decision.Decision {
	sender := datasource.Sender(v)
	for _, m := range v.Members {
		if want := sender.Maker.Made; want.Source && m.Maker.Done && m.Maker.Made.Digest != want.Digest {
			return restore.Refuse(safety.RuleOneHistory, v1alpha1.TaskReasonDataDiffers,
				"the new database of %s differs from the new database of %s. The members keep their old data. Run the command again", m.Name, sender.Name)
		}
	}
	return nil
}
