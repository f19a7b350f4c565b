package observe

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// findRestoration checks a responding member for a restoration that the log has not shown.
func (u *update) findRestoration() {
	began := u.At
	if u.Etcd != nil && u.Etcd.Started.After(u.Last.At) {
		began = u.Etcd.Started
	}
	counted := u.counted()
	changed := u.seen.ID != "" && (u.ID != u.seen.ID || u.ClusterID != u.seen.ClusterID)
	switch {
	case u.recordRestoreTask():
	case u.recordEarlierReplacement():
	case counted != "" && u.seen.SidecarReadAt == nil && !changed && !u.hasRevisionDecreased():
		u.countedEarlier(counted)
	case counted == v1alpha1.RestorationFromSnapshot:
		if isVotingStage(u.history.Last()) || u.history.Last().State == v1alpha1.StateInitializing {
			u.enter(lifecycle.Restoration, v1alpha1.ReasonDBValidationFailed, "the backup sidecar has counted a restoration", began)
		}
		u.restore(counted, v1alpha1.RestorationReasonCauseUnknown, "", began)
		u.succeedUpTo(countedFromBackup, u.Revision, u.At)
	case counted == "" && u.hasRestorationSince(u.seen.AnsweredAt):
	case counted != "", changed && u.hasJoinedRunningCluster(), u.isFirstSeenAfterReplacement():
		reason := v1alpha1.RestorationReasonCauseUnknown
		if task, _ := u.replacementWithID(); task != nil {
			reason = v1alpha1.ReasonReplacedByTask
		}
		u.restore(v1alpha1.RestorationFromLeader, reason, "the member has joined again as a learner", began)
		if isVotingStage(u.history.Last()) && u.Stage != lifecycle.Learner {
			u.reconstruct(u.history.Advance(lifecycle.Learner, began))
		}
		u.transitionMessage = "the member's new ID is " + string(u.ID)
	case changed && !u.isSplitOff(), !changed && u.hasRevisionDecreased():
		u.transitionMessage = "the member serves other data than before"
		if changed {
			u.transitionMessage += fmt.Sprintf(", in cluster %s instead of %s", u.ClusterID, u.seen.ClusterID)
		} else if u.Revision >= u.Last.Revision {
			u.transitionMessage = fmt.Sprintf("the cluster has gone back to this member's older data, at revision %d", u.Revision)
		}
		what, lost := u.loss(u.Revision)
		u.transitionMessage += what
		u.restore("", v1alpha1.RestorationReasonCauseUnknown, "", began)
		u.succeed(u.transitionMessage, lost, u.At)
	}
}

const (
	countedFromBackup = "the backup sidecar restored the latest backup, or started the member empty if there was none"
	copiedFromLeader  = "the member has copied the leader's data as a learner, and votes again"
)

// counted returns the type of a restoration that only the sidecar's counters show, or an empty type if there is none.
func (u *update) counted() v1alpha1.RestorationType {
	s := u.Sidecar
	if s == nil {
		return ""
	}
	before, since := int64(0), stamp(s.Started.Add(-2*time.Second))
	if isSameStart(u.seen.SidecarStartedAt, s.Started) {
		before, since = u.seen.Restorations, u.seen.SidecarReadAt
	}
	switch {
	case s.FromBackup+s.FromLeader <= before, u.hasRestorationSince(since):
		return ""
	case s.FromLeader > 0 && (s.FromBackup == 0 || u.Replicas > 1):
		return v1alpha1.RestorationFromLeader
	default:
		return v1alpha1.RestorationFromSnapshot
	}
}

// countedEarlier records a restoration that happened before the sidecar was first read. The restoration can be months old, so the sidecar's
// start is used as the start time.
func (u *update) countedEarlier(kind v1alpha1.RestorationType) {
	started, latest := u.Sidecar.Started, u.At
	if u.Etcd != nil {
		latest = u.Etcd.Started // The sidecar restores only when etcd's container starts.
	}
	reason, message, lost := v1alpha1.RestorationReasonCauseUnknown, "the member has joined again as a learner", lossNone
	switch {
	case kind == v1alpha1.RestorationFromLeader:
	case latest.Sub(u.ClusterCreated) < lookBack:
		reason, message = v1alpha1.RestorationReasonNewCluster, countedFromBackup
	default:
		message, lost = countedFromBackup+": later writes may be lost", lossPossible
	}
	u.restore(kind, reason, message, started)
	if u.Stage != lifecycle.Learner {
		u.succeed(message+". This happened at some time after the sidecar's start at "+clock(started), lost, u.At)
	}
}

// hasRestorationSince reports whether the last restoration is still copying from the leader, or succeeded after t.
func (u *update) hasRestorationSince(t *metav1.Time) bool {
	r := u.restoration
	goesOn := u.isRestoring() && r.Type == v1alpha1.RestorationFromLeader
	succeededSince := r != nil && r.Status == v1alpha1.OutcomeSucceeded && t != nil && t.Before(r.EndTime)
	return goesOn || succeededSince
}

// hasJoinedRunningCluster reports whether a member with new IDs got the data from a cluster that kept running in the meantime.
func (u *update) hasJoinedRunningCluster() bool {
	if u.Stage == lifecycle.Learner || u.ClusterID == u.seen.ClusterID {
		return true
	}
	return slices.ContainsFunc(u.Others, func(o Other) bool {
		r, seen := o.Status.LastRestoration, o.Status.Observation
		restoredToo := r != nil && r.WritesMayBeLost != nil && u.seen.AnsweredAt.Before(r.EndTime)
		sameCluster := (seen != nil && seen.ClusterID == u.ClusterID) || (seen == nil && o.Status.ClusterID == u.ClusterID)
		return !restoredToo && sameCluster
	})
}

// isSplitOff reports whether the member's former cluster is still running without the member. That is a split cluster and not a restoration.
func (u *update) isSplitOff() bool {
	return slices.ContainsFunc(u.Others, func(o Other) bool { return o.ClusterID == u.seen.ClusterID })
}

func (u *update) isRestoring() bool {
	return u.restoration != nil && u.restoration.Status == v1alpha1.OutcomeInProgress
}

// restore begins a restoration.
func (u *update) restore(kind v1alpha1.RestorationType, reason, message string, at time.Time) {
	u.keepLoss()
	u.restoration = &v1alpha1.Restoration{
		Type: kind, Status: v1alpha1.OutcomeInProgress, Reason: reason, Message: message, StartTime: stamp(at), Reconstructed: new(true),
	}
}

// succeedUpTo ends a restoration whose data ends at or before the given revision.
func (u *update) succeedUpTo(message string, revision int64, at time.Time) {
	what, lost := u.loss(revision)
	u.succeed(message+what, lost, at)
}

// succeed ends the restoration.
func (u *update) succeed(message string, lost loss, at time.Time) {
	r := u.restoration
	r.Status, r.Message, r.EndTime = v1alpha1.OutcomeSucceeded, lifecycle.Clip(message), stamp(at)
	if r.EndTime.Before(r.StartTime) {
		r.EndTime = r.StartTime // The clocks of node and controller differ.
	}
	if lost != lossNone {
		r.WritesMayBeLost, r.WritesLost = new(true), new(lost == lossProven)
	}
	u.announceRestoration(lost != lossNone)
}

// announceRestoration adds the Event for a restoration that has succeeded.
func (u *update) announceRestoration(mayHaveLostWrites bool) {
	reason := EventDataRestored
	if mayHaveLostWrites {
		reason = EventWritesMayBeLost
	}
	u.event(mayHaveLostWrites, reason, "The data was replaced at about "+clock(u.restoration.StartTime.Time)+": "+u.restoration.Message)
}

// rejoined ends a restoration that is in progress, because the member votes.
func (u *update) rejoined(at time.Time) {
	switch {
	case !u.isRestoring():
	case u.restoration.Type == v1alpha1.RestorationFromLeader:
		u.succeed(copiedFromLeader, lossNone, at)
	default:
		u.succeedUpTo(countedFromBackup, u.Revision, at)
	}
}
