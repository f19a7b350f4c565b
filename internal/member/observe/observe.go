package observe

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Sample has everything that was read about a member at one time. A nil source was not read.
type Sample struct {
	Answer
	// Last is the previous response. If it is zero, the values are taken from the status, which can be minutes older.
	Last Answer

	Etcd      *Etcd
	Sidecar   *Sidecar
	Snapshots *v1alpha1.Snapshots
	Volume    *v1alpha1.Volume
	// Log is the sidecar's log since LogSince. LogErr says why it could not be read.
	Log    *string
	LogErr string
	// Unread says which other sources could not be read.
	Unread []string
	// Crash has the ends of the logs of the member's containers, if the member does not respond.
	Crash *Crash
	// DefragmentationFailed is true if the leader's sidecar has counted a new failure for this member.
	DefragmentationFailed bool

	// Name and Created are the name and the creation time of the EtcdMember.
	Name    string
	Created time.Time

	// The remaining fields describe the member's cluster.
	Replicas       int
	ClusterCreated time.Time
	// HasSidecar is true if etcd-druid runs the member.
	HasSidecar bool
	// Tasks are the EtcdMemberTasks of the cluster.
	Tasks []v1alpha1.EtcdMemberTask
	// Others are the other members, with the cluster IDs that they returned in this sample.
	Others []Other
}

// Answer is the status that a member has returned.
type Answer struct {
	At time.Time
	// Stage is Unknown if the member did not respond. Only At is set in that case.
	Stage            lifecycle.Stage
	ID, ClusterID    v1alpha1.EtcdID
	Revision, DBSize int64
	// Current is true if the member is a serving leader that has applied its log. No member then has a later revision.
	Current bool
	// Alarmed is true if the member raises the CORRUPT alarm.
	Alarmed bool
}

// Answers reports whether the member has responded.
func (a Answer) Answers() bool { return a.Stage != lifecycle.Unknown }

// Other is another member of the same workload.
type Other struct {
	Name string
	// ClusterID and Revision are zero if the member does not respond.
	ClusterID v1alpha1.EtcdID
	Revision  int64
	Status    *v1alpha1.EtcdMemberStatus
}

// Etcd is what etcd's metrics say about its process.
type Etcd struct {
	Started             time.Time
	Defragmentations    int64
	DefragmentationTime time.Duration
	Defragmenting       bool
}

// Event describes a Kubernetes Event to record on the EtcdMember after the status is written.
type Event struct {
	Warning         bool
	Reason, Message string
}

// These are the reasons of Events, in addition to DataCorrupt.
const (
	EventWritesMayBeLost       = "WritesMayBeLost"
	EventDataRestored          = "DataRestored"
	EventRestorationFailed     = "RestorationFailed"
	EventDefragmentationFailed = "DefragmentationFailed"
)

// These are the reasons of the DataCorrupt condition, in addition to the reasons of transitions.
const (
	reasonDataReplaced = "DataReplaced"
	reasonNotObserved  = "NotObserved"
)

// update is the state of one call of Update.
type update struct {
	*Sample
	seen            *v1alpha1.Observation
	history         lifecycle.History
	restoration     *v1alpha1.Restoration
	defragmentation *v1alpha1.Defragmentation
	data            metav1.Condition
	// earlierLoss is the condition EarlierWritesLost, or nil if no such loss is known.
	earlierLoss *metav1.Condition
	mismatches  []v1alpha1.VolumeMismatch
	volume      *v1alpha1.Volume
	// logged is the member's stage according to the sidecar's log.
	logged lifecycle.Stage
	// transitionMessage is the message for the transition to the stage in the member's response.
	transitionMessage string
	events            []Event
}

// Update adds to next what can be inferred from the published status and a sample. next already has the values from the member's response.
func Update(next, before *v1alpha1.EtcdMemberStatus, s Sample) []Event {
	before = before.DeepCopy()
	u := &update{
		Sample: &s, seen: cmp.Or(before.Observation, &v1alpha1.Observation{}), history: before.Transitions,
		restoration: before.LastRestoration, defragmentation: before.LastDefragmentation,
		earlierLoss: meta.FindStatusCondition(before.Conditions, v1alpha1.ConditionEarlierWritesLost),
		mismatches:  before.VolumeMismatches, volume: cmp.Or(s.Volume, before.Volume, &v1alpha1.Volume{}),
	}
	if !s.Last.Answers() && u.seen.AnsweredAt != nil {
		s.Last = Answer{At: u.seen.AnsweredAt.Time, Revision: before.Revision}
		if before.DBSize != nil {
			s.Last.DBSize = before.DBSize.Value()
		}
	}
	if c := meta.FindStatusCondition(before.Conditions, v1alpha1.ConditionDataCorrupt); c != nil && before.Observation != nil {
		if !lifecycle.IsRecordedReason(c.Reason) { // Such a condition is derived from its record each time.
			u.data = *c
		}
	}
	isConfirmed := before.Observation != nil && u.seen.StateUnconfirmed == nil
	if stage := (lifecycle.Stage{State: before.State, SubState: before.SubState}); isConfirmed && !isRunningStage(stage) {
		u.logged = stage
	}
	wasLogged := u.logged != lifecycle.Unknown
	length, end := len(u.history), u.lastTime()

	if s.Log != nil {
		u.readLog(*s.Log)
	} else if s.LogErr != "" {
		u.logged = lifecycle.Unknown
	}
	u.resetUnverifiedData()
	if s.Answers() {
		lifecycle.FixMismatches(u.mismatches, *stamp(u.At))
		u.findRestoration()
		u.recordResponse()
		u.seen.StateUnconfirmed = nil
	} else if wasLogged || len(u.history) != length || !u.lastTime().Equal(end) {
		u.publishLoggedStage(next)
	}
	u.findDefragmentation()
	if d := u.defragmentation; d != nil && d.Reason == "" {
		d.Reason = DefragmentationReason(s.Tasks, s.Name, d)
	}
	isOtherCluster := s.Answers() && s.ClusterID != u.seen.ClusterID
	u.remember()
	before.LastRestoration = u.restoration // A restoration in this sample already supersedes a verification.
	if found := lifecycle.RecordedCondition(before, u.seen.ID); found != nil && !u.isCorrupt() {
		u.data = *found
	}

	next.Transitions, next.LastRestoration, next.LastDefragmentation, next.Observation = u.history, u.restoration, u.defragmentation, u.seen
	next.Conditions = append(next.Conditions, u.data)
	u.publishEarlierLoss(next)
	next.VolumeMismatches = u.mismatches
	if before.Observation != nil {
		next.Volume, next.Snapshots = before.Volume, before.Snapshots
	}
	if isOtherCluster {
		next.Snapshots = nil // These are the snapshots of the cluster before a restore.
	}
	next.Volume, next.Snapshots = cmp.Or(s.Volume, next.Volume), cmp.Or(s.Snapshots, next.Snapshots)
	u.publishReadOnly(next, before)
	follows := s.Answers() && s.Stage != lifecycle.Leader
	if follows || (next.Snapshots != nil && *next.Snapshots == (v1alpha1.Snapshots{})) {
		next.Snapshots = nil // Snapshots belong to the cluster, and only the leader has the current list.
	}
	return u.events
}

// publishLoggedStage sets the state of a member that does not respond. If the log no longer shows what the member is
// doing, the state keeps its last value, and is marked as unconfirmed.
func (u *update) publishLoggedStage(next *v1alpha1.EtcdMemberStatus) {
	stage := u.logged
	if u.seen.StateUnconfirmed = nil; stage == lifecycle.Unknown {
		stage, u.seen.StateUnconfirmed = u.history.Last(), new(true)
	}
	next.State, next.SubState = stage.State, stage.SubState
}

// resetUnverifiedData sets DataCorrupt to Unknown if there is no validation result or the result is outdated.
func (u *update) resetUnverifiedData() {
	unknown := func(message string) { u.setDataCondition(metav1.ConditionUnknown, reasonNotObserved, message, u.At) }
	switch {
	case !u.HasSidecar:
		unknown("only an agent or etcd-druid's backup sidecar validates a member's data")
	case u.LogErr != "" && (u.Answers() || !u.isCorrupt()):
		unknown("the log of the backup sidecar can't be read: " + u.LogErr)
	case u.Alarmed:
		unknown("the member raises alarm CORRUPT, which may name the wrong member")
	case u.data.Type == "", u.Answers() && u.isCorrupt():
		unknown("the log of the backup sidecar does not have the result of a validation since the member started")
	}
}

// recordResponse records the stage in the member's response.
func (u *update) recordResponse() {
	last, since := u.history.Last(), u.lastTime()
	// Nothing in the history explains the start of this process.
	restarted := u.Etcd != nil && u.seen.EtcdStartedAt != nil && !isSameStart(u.seen.EtcdStartedAt, u.Etcd.Started) && since.Before(u.Etcd.Started)
	switch {
	case u.Stage == lifecycle.Learner || last == lifecycle.Unknown:
		u.advance()
	case u.seen.AnsweredAt == nil && last != u.Stage && u.At.Sub(since) > unwatched:
		// The log describes a start that happened long before the role was first observed.
		u.history = u.history.Append(u.Stage, v1alpha1.ReasonMemberObserved, "", u.At)
	case isVotingStage(last) && (restarted || u.transitionMessage != ""):
		at := u.At
		if restarted {
			at = u.Etcd.Started
		}
		u.reconstruct(u.history.Append(u.Stage, v1alpha1.ReasonMemberRestarted, u.transitionMessage, at))
	default:
		u.advance()
	}
	if u.Stage != lifecycle.Learner {
		u.rejoined(u.At)
	}
}

// unwatched is the time after a start beyond which the first observed role says nothing about that start.
const unwatched = 3 * time.Minute

// advance records the transitions that lead to the stage in the response. The intermediate stages were not observed.
func (u *update) advance() {
	from, end := u.history.Last(), u.lastTime()
	u.reconstruct(u.history.Advance(u.Stage, u.At))
	if u.lastTime().Equal(end) {
		return
	}
	last := &u.history[len(u.history)-1]
	last.Reconstructed, last.Message = nil, lifecycle.Clip(u.transitionMessage)
	r := u.restoration
	startedEmpty := r != nil && from == lifecycle.New && r.Reason == v1alpha1.RestorationReasonNoBackup
	if startedEmpty || (r != nil && from == lifecycle.Restoration) {
		last.Message = r.Message
	}
}

// reconstruct adopts a longer history, and marks the new transitions as reconstructed.
func (u *update) reconstruct(longer lifecycle.History) {
	end := u.lastTime()
	u.history = longer
	for i := range longer {
		if longer[i].TransitionTime.After(end) {
			longer[i].Reconstructed = new(true)
		}
	}
}

func (u *update) lastTime() time.Time {
	if len(u.history) == 0 {
		return time.Time{}
	}
	return u.history[len(u.history)-1].TransitionTime.Time
}

// remember records what this sample has accounted for.
func (u *update) remember() {
	u.rememberPeak()
	if u.Answers() {
		u.seen.ID, u.seen.ClusterID, u.seen.AnsweredAt = u.ID, u.ClusterID, stamp(u.At)
		if u.LogErr != "" {
			// The history has advanced without the log, so earlier log lines would be out of order.
			u.seen.LogReadUntil = new(v1alpha1.NewMicroTime(u.At))
		}
	}
	if e := u.Etcd; e != nil && u.Answers() {
		if !isSameStart(u.seen.EtcdStartedAt, e.Started) {
			u.seen.EtcdStartedAt = stamp(e.Started)
		}
		u.seen.Defragmentations, u.seen.DefragmentationMilliseconds = e.Defragmentations, e.DefragmentationTime.Milliseconds()
	}
	if s := u.Sidecar; s != nil && u.Answers() {
		u.seen.SidecarStartedAt, u.seen.SidecarReadAt, u.seen.Restorations = stamp(s.Started), stamp(u.At), s.FromBackup+s.FromLeader
	}
	u.seen.Unread = lifecycle.Clip(strings.Join(u.Unread, "; "))
}

// setDataCondition sets condition DataCorrupt.
func (u *update) setDataCondition(status metav1.ConditionStatus, reason, message string, at time.Time) {
	if u.data.Status != status {
		u.data.LastTransitionTime = *stamp(at)
	}
	u.data.Type, u.data.Status, u.data.Reason, u.data.Message = v1alpha1.ConditionDataCorrupt, status, reason, lifecycle.Clip(message)
}

func (u *update) isCorrupt() bool { return u.data.Status == metav1.ConditionTrue }

func (u *update) event(warning bool, reason, message string) {
	u.events = append(u.events, Event{Warning: warning, Reason: reason, Message: lifecycle.Clip(message)})
}

func isVotingStage(s lifecycle.Stage) bool {
	return slices.Contains([]lifecycle.Stage{lifecycle.Follower, lifecycle.Leader}, s)
}

// isRunningStage reports whether etcd runs in a stage.
func isRunningStage(s lifecycle.Stage) bool { return isVotingStage(s) || s == lifecycle.Learner }

// isSameStart reports whether two start times belong to the same process. A tolerance is needed, because start times are computed from the
// node's boot time, which shifts with the clock.
func isSameStart(seen *metav1.Time, started time.Time) bool {
	return seen != nil && started.Sub(seen.Time).Abs() <= 2*time.Second
}

// stamp converts a time to the precision of the API server. It returns nil for the zero time.
func stamp(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return new(metav1.NewTime(t.UTC().Truncate(time.Second)))
}

func clock(t time.Time) string { return t.UTC().Format(time.RFC3339) }
