// Package healthview selects what a terminal shows of a health report. The package does no I/O.
package healthview

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// memberColumns are the columns of the members that a narrow terminal omits, the least important first. A column stays if the report
// has a finding that the column explains.
var memberColumns = []struct {
	name     string
	explains []finding.Code
}{
	{"IN-USE", []finding.Code{finding.DatabaseNearQuota, finding.AlarmRaised}},
	{"AGE", nil},
	{"PEER-TLS", []finding.Code{finding.PeerTLSMixed, finding.PeerTLSNotAsWanted, finding.PeerTLSNotAsConfigured}},
	{"ID", []finding.Code{finding.DuplicateMemberID, finding.NotInMembership, finding.MembershipDiffers, finding.MemberUnstarted}},
	{"STATE", []finding.Code{finding.MemberNotStarted, finding.MemberNotVoting, finding.MemberNotJoined}},
	{"SEEN", []finding.Code{finding.PublisherGone, finding.LeaseExpired, finding.HeartbeatInFuture, finding.NodeLost}},
	{"LAG", []finding.Code{finding.MemberLagging}},
	{"QUOTA%", []finding.Code{finding.DatabaseNearQuota, finding.AlarmRaised}},
	{"REVISION", []finding.Code{finding.RevisionsDiffer, finding.QuorumLost, finding.ClusterSplit}},
	{"BACKUP", []finding.Code{finding.BackupStale, finding.BackupMissing}},
	{"DB", []finding.Code{finding.DatabaseNearQuota, finding.AlarmRaised, finding.DataVolumeFull}},
	{"VOLUME", []finding.Code{finding.DataVolumeFull, finding.VolumeMismatch, finding.VolumeNotAsWanted}},
}

// OptionalColumns returns the columns of a cluster's members that a narrow terminal may omit, the least important first.
func OptionalColumns(r health.Report) (names []string) {
	// Without a response from the members, only SEEN shows how old the health is.
	isPublished := slices.ContainsFunc(r.Members, func(m health.MemberReport) bool { return m.Basis != model.SourceLive })
	for _, c := range memberColumns {
		isExplaining := slices.ContainsFunc(r.Findings, func(f health.Finding) bool { return slices.Contains(c.explains, f.Code) })
		if !isExplaining && (c.name != "SEEN" || !isPublished) {
			names = append(names, c.name)
		}
	}
	return names
}

// IsFormerLeader reports whether a member's last published role is leader, although the cluster has another leader or no quorum.
func IsFormerLeader(r health.Report, m health.MemberReport) bool {
	hasOtherLeader := r.Leader != "" && r.Leader != m.Name
	isOutvoted := hasOtherLeader || slices.ContainsFunc(r.Findings, func(f health.Finding) bool { return f.Code == finding.QuorumLost })
	return m.Role == string(v1alpha1.SubStateLeader) && m.SubState.Source != model.SourceLive && isOutvoted
}

// IsLastKnown reports whether a fact about a member's process, such as its role, may date from before the member failed.
func IsLastKnown(m health.MemberReport, fact model.Fact[string]) bool {
	isWorking := m.Health == tally.Healthy || m.Health == tally.Syncing
	isRunning := m.Reason == v1alpha1.ReadyReasonAlarm || m.Reason == string(finding.NotProven)
	return !isWorking && !isRunning && fact.Source != model.SourceLive
}
