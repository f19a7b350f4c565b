package agent

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/etcd"
)

const readOnlyMessage = "the data volume's file system is read-only: etcd can't be started on it"

// withData decides for a member that has data.
func withData(s *startupState) step {
	full, why := s.full(), ""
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
		// A crash tears the end of a log, a clean exit does not. The member may have acknowledged the missing entries.
		if bad = "the WAL's end is missing: " + why; s.alone {
			// There are no others, and a person may have restored a snapshot of the volume, which looks like data after a crash.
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
	if why := cmp.Or(older, s.rolledBack()); why != "" {
		return withOldData(s, why)
	}
	todo := withSoundData(s)
	confirmed := s.cluster != nil && s.cluster.confirmed
	if starts := todo.do == doStart || todo.do == doUpdate; starts && full && s.compared == nil && confirmed {
		// Keys are compared last: the other members read their whole databases for it.
		return step{do: doCompare}
	}
	return todo
}

// panics says why this version of etcd would panic at each start with the data, or is empty.
func (s *startupState) panics() string {
	if s.version.Before(3, 7) || s.check.survey.V2Request == 0 {
		return ""
	}
	return fmt.Sprintf("etcd %s panics at log entry %d, which etcd 3.5 has written: run etcd 3.6 first, until it has saved a snapshot, see docs/change/upgrade.md", s.version, s.check.survey.V2Request)
}

// full says whether the data must be validated in full: etcd has not exited cleanly, or its files have changed since.
func (s *startupState) full() bool { return s.record.Clean == nil || s.changed != "" }

// rolledBack says why the volume is in an older state than the member's published status, or is empty. The member has acknowledged the
// missing entries. Only the log counts: entries that the database has applied are not enough, and what is published was in the log.
func (s *startupState) rolledBack() string {
	survey := s.check.survey
	if s.promisedBy != idOf(survey.MemberID) || survey.LastIndex >= s.promised {
		return ""
	}
	return fmt.Sprintf("the data ends at log entry %d, but this member has published entry %d: the volume was rolled back", survey.LastIndex, s.promised)
}

// withOldData decides for a member whose volume was rolled back.
func withOldData(s *startupState, why string) step {
	wait := step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch}
	switch {
	case s.alone && s.accepted:
		return withSoundData(s)
	case s.alone:
		wait.message = why + "; to accept that and lose the later writes: " + acceptCommand(s.namespace, s.name, s.volume)
		if s.record.Spent == s.volume {
			wait.message += usedBefore
		}
		return wait
	case !s.cluster.confirmed:
		wait.message = why + "; " + s.cluster.whyUnconfirmed + "; if all members were rolled back, and the later writes may be lost: delete their EtcdMembers, which own nothing, and create them again with: " +
			adoptCommand(s.namespace).String()
		return wait
	case s.check.survey.ClusterID != s.cluster.clusterID:
		return withSoundData(s)
	}
	return step{do: doSetAside, at: lifecycle.New, reason: v1alpha1.ReasonDBValidationFailed, message: why, kept: "RolledBack"}
}

// withSoundData decides for a member whose data is valid and complete.
func withSoundData(s *startupState) step {
	survey := s.check.survey
	if name := s.another(); name != "" && !s.accepted {
		wait := step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch,
			message: fmt.Sprintf("the data belongs to member %s (%s), and no quorum confirms that this member replaces it; to give the data to this member: %s", survey.MemberID, name, acceptCommand(s.namespace, s.name, s.volume))}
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
		// A removed ID never returns: etcd would exit at once. The data is kept aside, and the member joins with a new ID.
		return step{do: doSetAside, at: lifecycle.New, reason: v1alpha1.ReasonDBValidationFailed, kept: "Removed",
			message: fmt.Sprintf("member %s was removed from its cluster", survey.MemberID)}
	}
	m := s.cluster.members[i]
	if sameURLs(m.PeerURLs, s.peerURLs) {
		return step{do: doStart}
	}
	if m.Name != s.name && !unstarted(m) {
		// Two pods would be one member, even if a person has accepted the volume. The member list must have this member's URLs first.
		return step{do: doWait, at: lifecycle.New, reason: v1alpha1.ReasonVolumeMismatch,
			message: fmt.Sprintf("the data belongs to member %s (%s), whose peer URLs are %s", m.ID, m.Name, strings.Join(m.PeerURLs, " and "))}
	}
	// A learner's URLs stay: before 3.5.31 and 3.6.12 an update makes it look like a voter (etcd#21694).
	if !s.updated && !m.Learner {
		return step{do: doUpdate, id: m.ID}
	}
	return step{do: doStart}
}

// another is the name of the other member whose data this is by its own member list. It counts while no quorum confirms a membership:
// two pods would be one member, or, if a person has put one restored directory on several volumes, each would be a cluster of its own.
// Empty: the data is not another member's.
//
// Data may have neither this member's name nor its URL, as etcdutl restores it by default. The first member by name may then start with
// it, and the others see that it is taken.
func (s *startupState) another() string {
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
		wait.message = "the only member's data is corrupt, and no other member has a copy: etcd is not started and nothing is changed; " +
			"restore a backup as docs/look-up/member-start.md describes: " + bad
		return wait
	case !s.cluster.confirmed:
		wait.message = "the data is corrupt, and no quorum confirms that it has a copy: " + s.cluster.whyUnconfirmed + ": " + bad
		return wait
	case s.dataCluster() != "" && s.dataCluster() != idOf(s.cluster.clusterID):
		wait.reason = v1alpha1.ReasonVolumeMismatch
		wait.message = fmt.Sprintf("the data belongs to cluster %s, but the other members belong to cluster %s; it is also corrupt: %s", s.dataCluster(), s.cluster.clusterID, bad)
		return wait
	case s.readOnly:
		return step{do: doWait, message: readOnlyMessage, corrupt: bad}
	}
	return step{do: doSetAside, at: lifecycle.New, reason: v1alpha1.ReasonDBCorruptionDetected, message: bad, corrupt: bad, kept: "Corrupt"}
}

// dataCluster is the cluster that the data belongs to, by its log or else by the volume's marker. Empty: it is not known.
func (s *startupState) dataCluster() v1alpha1.EtcdID {
	switch {
	case s.check.survey != nil && s.check.survey.ClusterID != 0:
		return idOf(s.check.survey.ClusterID)
	case s.record.Marker != nil:
		return s.record.Marker.ClusterID
	default:
		return ""
	}
}
