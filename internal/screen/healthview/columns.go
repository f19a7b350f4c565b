// Package healthview selects what a terminal shows of a health report. The package does no I/O.
package healthview

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/health"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// memberColumns are the columns of the members that a narrow terminal omits, the least important first. A column stays if the report
// has a finding that the column explains.
var memberColumns = []struct {
	name     string
	explains []health.Code
}{
	{"IN-USE", []health.Code{health.DatabaseNearQuota, health.AlarmRaised}},
	{"AGE", nil},
	{"PEER-TLS", []health.Code{health.PeerTLSMixed, health.PeerTLSNotAsWanted, health.PeerTLSNotAsConfigured}},
	{"ID", []health.Code{health.DuplicateMemberID, health.NotInMembership, health.MembershipDiffers, health.MemberUnstarted}},
	{"STATE", []health.Code{health.MemberNotStarted, health.MemberNotVoting, health.MemberNotJoined}},
	{"SEEN", []health.Code{health.PublisherGone, health.LeaseExpired, health.HeartbeatInFuture, health.NodeLost}},
	{"LAG", []health.Code{health.MemberLagging}},
	{"QUOTA%", []health.Code{health.DatabaseNearQuota, health.AlarmRaised}},
	{"REVISION", []health.Code{health.RevisionsDiffer, health.QuorumLost, health.ClusterSplit}},
	{"BACKUP", []health.Code{health.BackupStale, health.BackupMissing}},
	{"DB", []health.Code{health.DatabaseNearQuota, health.AlarmRaised, health.DataVolumeFull}},
	{"VOLUME", []health.Code{health.DataVolumeFull, health.VolumeMismatch, health.VolumeNotAsWanted}},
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
	isOutvoted := hasOtherLeader || slices.ContainsFunc(r.Findings, func(f health.Finding) bool { return f.Code == health.QuorumLost })
	return m.Role == string(v1alpha1.SubStateLeader) && m.SubState.Source != model.SourceLive && isOutvoted
}

// IsLastKnown reports whether a fact about a member's process, such as its role, may date from before the member failed.
func IsLastKnown(m health.MemberReport, fact model.Fact[string]) bool {
	isWorking := m.Health == health.MemberHealthy || m.Health == health.MemberSyncing
	isRunning := m.Reason == v1alpha1.ReadyReasonAlarm || m.Reason == string(health.NotProven)
	return !isWorking && !isRunning && fact.Source != model.SourceLive
}
