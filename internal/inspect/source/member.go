package source

import (
	"cmp"
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// member extracts the facts from an EtcdMember. A malformed field is reported as a problem, and the corresponding fact is unknown.
func member(o *memberObject) (model.Member, []model.Problem) {
	r := reader{subject: fmt.Sprintf("EtcdMember %s/%s", o.Metadata.Namespace.Value, o.Metadata.Name.Value)}
	m := model.Member{
		Name:    o.Metadata.Name.Value,
		Pod:     o.Spec.Value.PodName.Value,
		Labels:  o.Metadata.Labels.Value,
		Created: time.Time(o.Metadata.CreationTimestamp.Value),

		HasEtcdMember: true,
		UID:           o.Metadata.UID.Value,
	}
	m.Pod = cmp.Or(m.Pod, m.Name)
	reportMalformed(&r, "spec", o.Spec)
	reportMalformed(&r, "spec.clusterRef", o.Spec.Value.ClusterRef)
	reportMalformed(&r, "spec.podName", o.Spec.Value.PodName)
	reportMalformed(&r, "status", o.Status)

	st := o.Status.Value
	r.source, r.at = publisher(st), time.Time(st.PublishedAt.Value)
	reportMalformed(&r, "status.publishedAt", st.PublishedAt)
	if st.PublishedAt.OK {
		m.Published = model.Known(r.at, r.source, r.at)
	}
	reportMalformed(&r, "status.publishedBy.samplingInterval", st.PublishedBy.Value.SamplingInterval)
	m.SamplingInterval = time.Duration(st.PublishedBy.Value.SamplingInterval.Value)
	if by := st.PublishedBy.Value; by.Version.OK {
		m.PublisherSchema = max(1, int(by.SchemaVersion.Value))
	}
	m.ID = text(&r, "status.id", st.ID)
	m.ClusterID = text(&r, "status.clusterID", st.ClusterID)
	m.State = text(&r, "status.state", st.State)
	m.SubState = text(&r, "status.subState", st.SubState)
	if st.Observation.Value.StateUnconfirmed.Value { // The member may have left that state long ago.
		m.State, m.SubState = model.Fact[string]{}, model.Fact[string]{}
	}
	m.PeerTLS = fact(&r, "status.peerTLSEnabled", st.PeerTLSEnabled, func(v bool) bool { return v })
	reportMalformed(&r, "status.certificates", st.Certificates)
	m.PublishedCertificates = lifecycle.ReadCertificates(st.Certificates.Value)
	m.DBSize = intFact(&r, "status.dbSize", st.DBSize)
	m.DBSizeInUse = intFact(&r, "status.dbSizeInUse", st.DBSizeInUse)
	m.DBSizeQuota = intFact(&r, "status.dbSizeQuota", st.DBSizeQuota)
	m.Revision = intFact(&r, "status.revision", st.Revision)
	m.PublishedRevision = m.Revision
	reportMalformed(&r, "status.raft", st.Raft)
	m.RaftTerm = intFact(&r, "status.raft.term", st.Raft.Value.Term)
	m.RaftIndex = intFact(&r, "status.raft.index", st.Raft.Value.Index)
	m.RaftAppliedIndex = intFact(&r, "status.raft.appliedIndex", st.Raft.Value.AppliedIndex)
	m.Version = text(&r, "status.version", st.Version)
	m.Alarms = r.alarms(st)
	reportMalformed(&r, "status.otherAlarms", st.OtherAlarms)
	for _, a := range st.OtherAlarms.Value {
		m.OtherAlarms = append(m.OtherAlarms, model.Alarm{MemberID: string(a.MemberID), Type: a.Type})
	}
	m.Voters = fact(&r, "status.voters", st.Voters, listVoters)
	noData := !st.ID.OK && !st.Raft.OK && !st.DBSize.OK
	if r.source == model.SourceAgent && m.Revision.Known() && noData {
		m.LostRevision, m.Revision, m.Alarms = m.Revision.Value, model.Fact[int64]{}, model.Fact[[]string]{}
	}
	m.Volume = r.volume(st)
	r.conditions(&m, st)
	r.transitions(&m, st)
	// Most members have none of these, so they are pointers.
	m.Restoration = fact(&r, "status.lastRestoration", st.LastRestoration, (*progressObject).restoration).Value
	m.Defragmentation = fact(&r, "status.lastDefragmentation", st.LastDefragmentation, (*progressObject).defragmentation).Value
	m.Action = fact(&r, "status.action", st.Action, func(o *progressObject) *model.Progress { return new(o.progress()) }).Value
	m.Held = isHeld(&m, o.Spec.Value.Action.Value)
	m.PublishedComparison = fact(&r, "status.lastComparison", st.LastComparison, publishedComparison).Value
	reportMalformed(&r, "status.lastVerification", st.LastVerification)
	m.Verification = lastVerification(&m, st.LastVerification.Value)
	m.Unobserved = st.Observation.Value.Unread.Value
	if seen := st.Observation.Value; seen.HighestRevision.OK {
		m.HighestRevision = model.Known(seen.HighestRevision.Value, r.source, time.Time(seen.HighestRevisionAt.Value))
	}
	reportMalformed(&r, "status.snapshots", st.Snapshots)
	m.LastFull = r.snapshot("status.snapshots.lastFull", st.Snapshots.Value.LastFull)
	m.LastDelta = r.snapshot("status.snapshots.lastDelta", st.Snapshots.Value.LastDelta)
	reportMalformed(&r, "status.volumeMismatches", st.VolumeMismatches)
	for _, v := range st.VolumeMismatches.Value {
		if v.OK && v.Value.VolumeID.OK && !v.Value.FixedAt.OK {
			m.VolumeMismatch = model.Known(v.Value.VolumeID.Value, r.source, r.at)
		}
	}
	return m, r.problems
}

func listVoters(voters []v1alpha1.Voter) []model.Listed {
	list := make([]model.Listed, len(voters))
	for i, v := range voters {
		list[i] = model.Listed{ID: string(v.ID), Name: v.Name}
	}
	return list
}

// isHeld reports whether the action in a member's spec keeps the member stopped. asked is nil if there is no action.
func isHeld(m *model.Member, asked *actionObject) bool {
	const hold = string(v1alpha1.MemberActionHold)
	if asked == nil {
		return false
	}
	// A member stays stopped if another action replaces the Hold.
	if n := len(m.Transitions); n > 0 && m.Transitions[n-1].Reason == v1alpha1.ReasonHeld {
		return true
	}
	hasFailed := m.Action != nil && m.Action.Type == hold && m.Action.Status == string(v1alpha1.OutcomeFailed)
	return asked.Type.Value == hold && !hasFailed
}

// publisher returns the source of a status. A status that other software has written names no publisher.
func publisher(st memberStatus) model.Source {
	switch v1alpha1.PublisherType(st.PublishedBy.Value.Type.Value) {
	case v1alpha1.PublisherAgent:
		return model.SourceAgent
	case v1alpha1.PublisherObserver:
		return model.SourceObserver
	default:
		return model.SourceEtcdMember
	}
}

// reader holds the source and the time that all facts from one object share, and collects the problems.
type reader struct {
	subject  string
	source   model.Source
	at       time.Time
	problems []model.Problem
}

func reportMalformed[T any](r *reader, field string, l lax[T]) bool {
	if l.Bad == "" {
		return false
	}
	r.problems = append(r.problems, model.Problem{Subject: r.subject, Err: fmt.Errorf("%s is %.80s, which can't be understood", field, l.Bad)})
	return true
}

func fact[T, V any](r *reader, field string, l lax[T], convert func(T) V) model.Fact[V] {
	if reportMalformed(r, field, l) || !l.OK {
		return model.Fact[V]{}
	}
	return model.Known(convert(l.Value), r.source, r.at)
}

// text converts a string field to a fact. An empty string becomes an unknown fact.
func text[T ~string](r *reader, field string, l lax[T]) model.Fact[string] {
	f := fact(r, field, l, func(v T) string { return string(v) })
	if f.Value == "" {
		return model.Fact[string]{}
	}
	return f
}

func intFact[T ~int64](r *reader, field string, l lax[T]) model.Fact[int64] {
	return fact(r, field, l, func(v T) int64 { return int64(v) })
}

// alarms returns the member's alarms. If the publisher has queried etcd, a missing list means that there are no alarms. Otherwise the fact
// is unknown.
func (r *reader) alarms(st memberStatus) model.Fact[[]string] {
	if reportMalformed(r, "status.alarms", st.Alarms) || (!st.Alarms.OK && !st.Revision.OK) {
		return model.Fact[[]string]{}
	}
	return model.Known(st.Alarms.Value, r.source, r.at)
}

func (r *reader) volume(st memberStatus) model.Fact[model.Volume] {
	if reportMalformed(r, "status.volume", st.Volume) || !st.Volume.OK {
		return model.Fact[model.Volume]{}
	}
	v := st.Volume.Value
	reportMalformed(r, "status.volume.capacity", v.Capacity)
	reportMalformed(r, "status.volume.available", v.Available)
	return model.Known(model.Volume{
		Claim: v.Claim.Value, ClaimUID: v.ClaimUID.Value, Name: v.Volume.Value, Handle: v.VolumeHandle.Value,
		StorageClass: v.StorageClass.Value, Capacity: int64(v.Capacity.Value), Available: int64(v.Available.Value),
		AvailableKnown: v.Available.OK,
	}, r.source, r.at)
}

func (r *reader) conditions(m *model.Member, st memberStatus) {
	reportMalformed(r, "status.conditions", st.Conditions)
	for _, l := range st.Conditions.Value {
		if reportMalformed(r, "a condition", l) {
			continue
		}
		f := model.Known(l.Value.model(), r.source, r.at)
		switch l.Value.Type {
		case v1alpha1.ConditionReady:
			m.Ready = f
		case v1alpha1.ConditionDataVolumeReadOnly:
			m.VolumeReadOnly = f
		case v1alpha1.ConditionDataCorrupt:
			m.DataCorrupt = f
		case v1alpha1.ConditionStalled:
			m.Stalled = f
		case v1alpha1.ConditionEarlierWritesLost:
			m.EarlierLoss = earlierLoss(f.Value)
		}
	}
}

// earlierLoss returns the restoration that the condition EarlierWritesLost describes.
func earlierLoss(c model.Condition) *model.Restoration {
	p := model.Progress{Status: string(v1alpha1.OutcomeSucceeded), Reason: c.Reason, Message: c.Message, Start: c.Since}
	if c.Reason == string(v1alpha1.RestorationFromSnapshot) {
		p.Type = c.Reason
	}
	return &model.Restoration{Progress: p, WritesMayBeLost: c.Status != "False", WritesLost: new(c.Status == "True")}
}

func (r *reader) transitions(m *model.Member, st memberStatus) {
	reportMalformed(r, "status.transitions", st.Transitions)
	for _, l := range st.Transitions.Value {
		if reportMalformed(r, "a transition", l) {
			continue
		}
		t := l.Value
		m.Transitions = append(m.Transitions, model.Transition{
			State: t.State.Value, SubState: t.SubState.Value, Reason: t.Reason.Value, Message: t.Message.Value,
			Time: time.Time(t.TransitionTime.Value), Reconstructed: t.Reconstructed.Value,
		})
	}
}

func (r *reader) snapshot(field string, l lax[snapshotObject]) model.Fact[time.Time] {
	reportMalformed(r, field, l)
	return fact(r, field+".timestamp", l.Value.Timestamp, func(t instant) time.Time { return time.Time(t) })
}
