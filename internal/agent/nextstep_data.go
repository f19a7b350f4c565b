package agent

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/agent/volumerecord"
	"github.com/etcdmember/kubectl-etcdmember/internal/etcd"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

const readOnlyMessage = "the data volume's file system is read-only, so etcd cannot be started"

// withData decides for a member that has data.
func withData(s *startupState) step {
	full, why := s.needsFullValidation(), ""
	at, reason := lifecycle.Sanity, v1alpha1.ReasonDetectedPreviousCleanExit
	if full {
		at, reason = lifecycle.Full, v1alpha1.ReasonDetectedPreviousUncleanExit
		if s.changed != "" {
			why = s.changed + " has changed since etcd exited cleanly"
		}
	}
	if s.check == nil {
		return step{do: doValidate, at: at, reason: reason, message: why, full: full}
	}
	if s.check.err != nil {
		return step{do: doWait, message: s.check.err.Error()}
	}
	bad, older := s.check.corrupt, ""
	if bad == "" && s.changed != "" && s.check.survey.TornTail {
		// Only a crash can tear the end of a log, and this exit was clean. The member may have acknowledged the missing entries.
		if bad = "the WAL's end is missing: " + why; s.alone {
			// This is the only member, and a user may have restored a volume snapshot, which looks like data after a crash.
			bad, older = "", bad
		}
	}
	if bad == "" && s.compared != nil {
		bad = s.compared.against
	}
	if bad == "" && s.readOnly {
		return step{do: doWait, message: readOnlyMessage}
	}
	if s.cluster == nil && !s.alone {
		return step{do: doFindCluster}
	}
	if bad != "" {
		return withBadData(s, bad)
	}
	if why := cmp.Or(older, s.whyRolledBack()); why != "" {
		return withOldData(s, why)
	}
	todo := withIntactData(s)
	// Streaming large databases would keep the member down for minutes, and load the members that have to keep the quorum.
	canCompare := s.cluster != nil && s.cluster.confirmed && s.cluster.dbSize <= safety.LargeDatabase
	if starts := todo.do == doStart || todo.do == doUpdate; starts && full && s.compared == nil && canCompare {
		// Keys are compared last, because the other members must read their whole databases.
		return step{do: doCompare}
	}
	return todo
}

// whyEtcdWouldPanic explains why this version of etcd would panic at every start with this data. It returns an empty string if etcd can start.
func (s *startupState) whyEtcdWouldPanic() string {
	if s.version.Before(3, 7) || s.check.survey.V2Request == 0 {
		return ""
	}
	return fmt.Sprintf("etcd %s panics at log entry %d, which etcd 3.5 has written. Run etcd 3.6 first, until that version has saved a snapshot. "+
		"See docs/reference/etcd-versions.md", s.version, s.check.survey.V2Request)
}

// needsFullValidation reports whether the data needs a full validation, because etcd did not exit cleanly or the files have changed since.
func (s *startupState) needsFullValidation() bool { return s.record.Clean == nil || s.changed != "" }

// whyRolledBack returns a message if the volume is older than the member's published status, and an empty string otherwise. In that case the
// member has acknowledged entries that are missing. Only the log is compared, because the published index was in the log. Entries that only
// the database has applied are not enough.
func (s *startupState) whyRolledBack() string {
	survey := s.check.survey
	if s.publishedID != volumerecord.IDOf(survey.MemberID) || survey.LastIndex >= s.publishedIndex {
		return ""
	}
	return fmt.Sprintf("the data ends at log entry %d, but this member has published entry %d: the volume was rolled back", survey.LastIndex, s.publishedIndex)
}

// withOldData decides for a member whose volume was rolled back.
func withOldData(s *startupState, why string) step {
	wait := step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch}
	switch {
	case s.alone && s.accepted:
		return withIntactData(s)
	case s.alone:
		wait.message = why + ". To accept this data and lose the later writes, run: " + acceptCommand(s.namespace, s.name, s.volume)
		if s.record.Spent == s.volume {
			wait.message += usedBefore
		}
		return wait
	case !s.cluster.confirmed:
		wait.message = why + "; " + s.cluster.whyUnconfirmed + ". Only if all members were rolled back and you accept losing the later writes, delete their " +
			"EtcdMembers, which deletes no data, and create them again with: " +
			adoptCommand(s.namespace).String()
		return wait
	case s.check.survey.ClusterID != s.cluster.clusterID:
		return withIntactData(s)
	}
	return step{do: doSetAside, at: lifecycle.New, reason: v1alpha1.ReasonDBValidationFailed, message: why, kept: "RolledBack"}
}

// withIntactData decides for a member whose data is valid and complete.
func withIntactData(s *startupState) step {
	survey := s.check.survey
	if name := s.otherDataOwner(); name != "" && !s.accepted {
		wait := step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch,
			message: fmt.Sprintf("the data belongs to member %s (%s), and no quorum confirms that this member replaces that one. To give the data to this member, run: %s", survey.MemberID, name, acceptCommand(s.namespace, s.name, s.volume))}
		if s.record.Spent != "" && s.record.Spent == s.volume {
			wait.message += usedBefore
		}
		return wait
	}
	if s.alone || !s.cluster.confirmed {
		// Nothing contradicts the data, and the cluster needs its members to regain a quorum.
		return step{do: doStart}
	}
	if survey.ClusterID != s.cluster.clusterID {
		return step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch,
			message: fmt.Sprintf("the data belongs to cluster %s, but the other members belong to cluster %s", survey.ClusterID, s.cluster.clusterID)}
	}
	i := slices.IndexFunc(s.cluster.members, func(m etcd.Member) bool { return m.ID == survey.MemberID })
	if i < 0 {
		// A removed ID cannot rejoin, so etcd would exit immediately. The data is moved aside, and the member joins with a new ID.
		return step{do: doSetAside, at: lifecycle.New, reason: v1alpha1.ReasonDBValidationFailed, kept: "Removed",
			message: fmt.Sprintf("member %s was removed from its cluster", survey.MemberID)}
	}
	m := s.cluster.members[i]
	if sameURLs(m.PeerURLs, s.peerURLs) {
		return step{do: doStart}
	}
	if m.Name != s.name && !isUnstarted(m) {
		// Two pods would be the same member, even if a user has accepted the volume. The member list must have this member's URLs first.
		return step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch,
			message: fmt.Sprintf("the data belongs to member %s (%s), whose peer URLs are %s", m.ID, m.Name, strings.Join(m.PeerURLs, " and "))}
	}
	// Do not update a learner's URLs. Before 3.5.31 and 3.6.12, an update makes a learner look like a voter (etcd#21694).
	if !s.updated && !m.Learner {
		return step{do: doUpdate, id: m.ID}
	}
	return step{do: doStart}
}

// otherDataOwner returns the name of the other member that owns this data, according to the member list stored in the data. It returns an empty
// string if no other member owns the data. The check applies only while no quorum confirms the membership. Without the check, two pods
// could be the same member, or a directory restored to several volumes could start several separate clusters.
//
// By default, etcdutl restores data with neither this member's name nor its URL. Only the first member by name may start with such data.
// The other members treat the data as taken.
func (s *startupState) otherDataOwner() string {
	if s.alone || s.cluster.confirmed {
		return ""
	}
	for _, m := range s.check.survey.Members {
		if m.ID != s.check.survey.MemberID || m.Name == "" || m.Name == s.name {
			continue
		}
		first := slices.Min(append([]string{s.name}, s.cluster.asked...)) == s.name
		if slices.Contains(s.cluster.asked, m.Name) || (!overlap(m.PeerURLs, s.peerURLs) && !first) {
			return m.Name
		}
	}
	return ""
}

// withBadData decides for a member whose data can't be used.
func withBadData(s *startupState, bad string) step {
	wait := step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonDBCorruptionDetected, corrupt: bad}
	switch {
	case s.alone:
		wait.message = "the only member's data is corrupt, and no other member has a copy. The agent does not start etcd or change the data. " +
			"Restore a backup as docs/reference/member-start.md describes. Validation found: " + bad
		return wait
	case !s.cluster.confirmed:
		wait.message = "the data is corrupt, and no quorum confirms that other members have a copy: " + s.cluster.whyUnconfirmed + ": " + bad
		return wait
	case s.dataCluster() != "" && s.dataCluster() != volumerecord.IDOf(s.cluster.clusterID):
		wait.reason = v1alpha1.ReasonVolumeMismatch
		wait.message = fmt.Sprintf("the data belongs to cluster %s, but the other members belong to cluster %s. The data is also corrupt: %s", s.dataCluster(), s.cluster.clusterID, bad)
		return wait
	case s.readOnly:
		return step{do: doWait, message: readOnlyMessage, corrupt: bad}
	}
	return step{do: doSetAside, at: lifecycle.New, reason: v1alpha1.ReasonDBCorruptionDetected, message: bad, corrupt: bad, kept: "Corrupt"}
}

// dataCluster returns the data's cluster ID from the log, or otherwise from the volume's marker. It returns an empty ID if neither has one.
func (s *startupState) dataCluster() v1alpha1.EtcdID {
	switch {
	case s.check.survey != nil && s.check.survey.ClusterID != 0:
		return volumerecord.IDOf(s.check.survey.ClusterID)
	case s.record.Marker != nil:
		return s.record.Marker.ClusterID
	default:
		return ""
	}
}
