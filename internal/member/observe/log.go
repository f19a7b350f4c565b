package observe

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/logs"
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// lookBack is how far the log is read back from the start of etcd's process, or from now if that is unknown. Earlier start attempts belong
// in the history.
const lookBack = 10 * time.Minute

// LogSince reports whether a sample needs the sidecar's log, and from which time. The log is needed if the member does not respond, or has
// started or been promoted since the last response.
func LogSince(before *v1alpha1.EtcdMemberStatus, s *Sample) (since time.Time, needed bool) {
	seen := cmp.Or(before.Observation, &v1alpha1.Observation{})
	since = s.At.Add(-lookBack)
	if s.Etcd != nil {
		since = s.Etcd.Started.Add(-lookBack)
	}
	if seen.LogReadUntil != nil && seen.LogReadUntil.After(since) {
		since = seen.LogReadUntil.Time
	}
	last := lifecycle.History(before.Transitions).Last()
	promoted := last == lifecycle.Learner && isVotingStage(s.Stage)
	if !s.Answers() {
		return since, true
	}
	restarted := s.Etcd != nil && !isSameStart(seen.EtcdStartedAt, s.Etcd.Started)
	return since, s.ID != seen.ID || !isRunningStage(last) || promoted || restarted
}

var promotion = regexp.MustCompile(`^Member .* has been promoted`)

// logLines are the lines that the sidecar logs while preparing a member's data. They are not a stable interface. Versions 0.41 to 0.44 log
// these lines.
var logLines = []struct {
	text *regexp.Regexp
	take func(u *update, at time.Time, match []string)
}{
	{regexp.MustCompile(`^Validation mode: (\w+)`), (*update).validating},
	{regexp.MustCompile(`^Data directory valid`), (*update).valid},
	{regexp.MustCompile(`^(?:Data directory corrupt|Bolt database panic|unable to get current etcd revision|unable to start embedded etcd).*`), (*update).corrupt},
	{regexp.MustCompile(`^\[signal SIGBUS`), (*update).crashed},
	{regexp.MustCompile(`^Etcd cluster scale-up is detected`), (*update).scaledUp},
	{regexp.MustCompile(`^Removing the \S+ member from cluster`), (*update).removed},
	{regexp.MustCompile(`^Added member (\w+) to cluster as a learner`), (*update).added},
	{promotion, (*update).promoted},
	{regexp.MustCompile(`^Restoring from base snapshot: \S*Full-\d+-(\d+)-`), (*update).restoring},
	{regexp.MustCompile(`^Applying (?:first )?delta snapshot \S*Incr-\d+-(\d+)-`), (*update).applying},
	{regexp.MustCompile(`^Successfully restored the etcd data directory`), (*update).restored},
	{regexp.MustCompile(`^Removing directory.* since snapstore is empty`), (*update).emptied},
	{regexp.MustCompile(`^Failed initialization: (.*)`), (*update).failed},
	{regexp.MustCompile(`^Successfully initialized data directory`), (*update).initialized},
}

// readLog processes the new lines. Each line begins with the kubelet's timestamp.
func (u *update) readLog(log string) {
	var until time.Time
	if u.seen.LogReadUntil != nil {
		until = u.seen.LogReadUntil.Time
	}
	for line := range strings.Lines(log) {
		timestamp, rest, _ := strings.Cut(line, " ")
		at, err := time.Parse(time.RFC3339Nano, timestamp)
		if at = at.Truncate(time.Microsecond); err != nil || !at.After(until) || !strings.HasSuffix(line, "\n") {
			continue // A line that was truncated by the size limit is read again.
		}
		message := messageOf(rest)
		if u.Stage == lifecycle.Learner && promotion.MatchString(message) && u.history.Last() == lifecycle.Learner {
			return // The log was read after the member's response, and is ahead. The next sample continues here.
		}
		u.seen.LogReadUntil = new(v1alpha1.NewMicroTime(at))
		for i, l := range logLines {
			// A history begins with a validation, not in the middle of one.
			if match := l.text.FindStringSubmatch(message); match != nil && (i == 0 || len(u.history) > 0) {
				l.take(u, at, match)
			}
		}
	}
}

// messageOf returns the message of a log line of the sidecar. A line from the Go runtime is returned whole.
func messageOf(line string) string {
	if message, found := logs.LogrusFields(line)["msg"]; found {
		return message
	}
	return strings.TrimSpace(line)
}

// enter records a transition from the log. The new stage is also published as the state if the member does not respond.
func (u *update) enter(to lifecycle.Stage, reason, message string, at time.Time) {
	u.dropRetry(to)
	u.reconstruct(u.history.Enter(to, reason, message, at))
	u.logged = to
}

// dropRetry keeps only the first and the last of many start attempts. The sidecar retries every few seconds, which would displace the whole
// history.
func (u *update) dropRetry(next lifecycle.Stage) {
	n := len(u.history)
	if n < 4 || (next != lifecycle.Full && next != lifecycle.Sanity) {
		return
	}
	back := func(i int) lifecycle.Stage { return lifecycle.StageOf(u.history[n-i]) }
	failed := back(1) == lifecycle.Restoration || back(1) == lifecycle.New
	if failed && back(2) == next && back(3) == back(1) && back(4) == next {
		u.history = u.history[:n-2]
	}
}

func (u *update) validating(at time.Time, match []string) {
	if u.isRestoring() && u.isStartedByRestore(at) {
		u.restoration = nil // The task's restoration takes the place of the sidecar's attempt.
	}
	// A learner continues copying after a restart. Any earlier stage starts over, and may have a different result.
	if last := u.history.Last(); last == lifecycle.New || last == lifecycle.Restoration {
		u.fail("the restoration was interrupted, for example by a restart of the backup sidecar", at)
	}
	if !u.isCorrupt() {
		u.setDataCondition(metav1.ConditionUnknown, reasonNotObserved, "the log of the backup sidecar has no result of its last validation", at)
	}
	switch {
	case u.isStartedByRestore(at):
		// The sidecar finds no record of a clean exit on a restored volume.
		u.enter(lifecycle.Restoration, v1alpha1.ReasonRestoredByTask, "", at)
	case match[1] == "sanity":
		u.enter(lifecycle.Sanity, v1alpha1.ReasonDetectedPreviousCleanExit, "", at)
	default:
		u.enter(lifecycle.Full, v1alpha1.ReasonDetectedPreviousUncleanExit, "", at)
	}
}

func (u *update) valid(at time.Time, _ []string) {
	u.setDataCondition(metav1.ConditionFalse, v1alpha1.ReasonDBValidationSucceeded, "the backup sidecar found the data valid at "+clock(at), at)
}

func (u *update) corrupt(at time.Time, match []string) {
	u.foundCorrupt("the backup sidecar logs: "+match[0], at)
}

// crashed handles a SIGBUS. The database is mapped into memory, so a page that is missing from the file crashes the sidecar. The sidecar
// then restarts without repairing anything.
func (u *update) crashed(at time.Time, _ []string) {
	if u.logged == lifecycle.Sanity || u.logged == lifecycle.Full {
		u.foundCorrupt("the backup sidecar crashes with SIGBUS while validating the database, and will not replace the data. The database file is truncated or unreadable", at)
	}
}

func (u *update) foundCorrupt(how string, at time.Time) {
	if !u.isCorrupt() {
		u.event(true, v1alpha1.ConditionDataCorrupt, "The data was found corrupt at "+clock(at)+": "+how)
	}
	u.setDataCondition(metav1.ConditionTrue, v1alpha1.ReasonDBCorruptionDetected, how, at)
}

// cause returns the reason and the message that explain why the data is replaced.
func (u *update) cause(at time.Time) (reason, message string) {
	if u.isCorrupt() {
		return v1alpha1.RestorationReasonDataCorrupt, "the data is corrupt: " + u.data.Message
	}
	if task, _ := u.replacementAt(at); task != nil {
		return v1alpha1.ReasonReplacedByTask, "EtcdMemberTask " + task.Name + " has given the member an empty volume"
	}
	return v1alpha1.RestorationReasonDataUnusable, "the data is missing or unusable"
}

// discard records that the member gives up its data.
func (u *update) discard(at time.Time) {
	reason := v1alpha1.ReasonDBValidationFailed
	_, why := u.cause(at)
	if task, record := u.replacementAt(at); u.isCorrupt() {
		reason = v1alpha1.ReasonDBCorruptionDetected
	} else if task != nil {
		reason = v1alpha1.ReasonReplacedByTask
		// The sidecar finds no record of a clean exit on an empty volume, so its validation says nothing about the last exit.
		if n := len(u.history); n > 1 && u.history.Last() == lifecycle.Full && !u.lastTime().Before(record.StartedAt.Time) {
			u.history = u.history[:n-1]
		}
	}
	u.enter(lifecycle.New, reason, why, at)
}

// replaced records that the data that was validated is gone.
func (u *update) replaced(at time.Time) {
	u.setDataCondition(metav1.ConditionFalse, reasonDataReplaced, "the backup sidecar replaced the data at "+clock(at), at)
}

// hadData reports whether the member is known to have had data before this start.
func (u *update) hadData() bool { return u.seen.ID != "" || u.isCorrupt() }

// begin restarts the history of a new member. The sidecar's first start looks like a start after a crash, until the sidecar finds that
// there is no data.
func (u *update) begin(reason, message string, at time.Time) {
	if len(u.history) == 1 && u.history.Last().State == v1alpha1.StateInitializing {
		at, u.history = u.history[0].TransitionTime.Time, nil
	}
	if len(u.history) == 0 {
		u.enter(lifecycle.New, reason, message, at)
	}
}

func (u *update) scaledUp(at time.Time, _ []string) {
	u.begin(v1alpha1.ReasonClusterScaledUp, "", at)
	u.enter(lifecycle.Pending, v1alpha1.ReasonWaitingToJoinAsLearner, "", at)
}

func (u *update) removed(at time.Time, _ []string) {
	u.discard(at)
	if !u.isRestoring() {
		reason, _ := u.cause(at)
		u.restore(v1alpha1.RestorationFromLeader, reason, "the backup sidecar removes the member and adds the member again as a learner", at)
	}
}

func (u *update) added(at time.Time, match []string) {
	u.enter(lifecycle.Pending, v1alpha1.ReasonWaitingToJoinAsLearner, "", at)
	u.enter(lifecycle.Learner, v1alpha1.ReasonJoinedAsLearner, "the member's new ID is "+match[1], at)
	u.replaced(at)
}

func (u *update) promoted(at time.Time, _ []string) {
	if u.history.Last() == lifecycle.Learner {
		u.reconstruct(u.history.Advance(lifecycle.Follower, at))
		u.rejoined(at)
	}
}

func (u *update) restoring(at time.Time, match []string) {
	reason, why := u.cause(at)
	if !u.hadData() && at.Sub(u.ClusterCreated) < lookBack {
		reason, why = v1alpha1.RestorationReasonNewCluster, "the cluster is new, and there is a backup"
	}
	u.enter(lifecycle.Restoration, v1alpha1.ReasonDBValidationFailed, why, at)
	u.restore(v1alpha1.RestorationFromSnapshot, reason, "the backup sidecar restores the latest backup", at)
	u.applying(at, match)
}

func (u *update) applying(_ time.Time, match []string) {
	if revision, err := strconv.ParseInt(match[1], 10, 64); err == nil && u.isRestoring() {
		u.restoration.Revision = revision
	}
}

func (u *update) restored(at time.Time, _ []string) {
	if !u.isRestoring() || u.restoration.Type != v1alpha1.RestorationFromSnapshot {
		u.restoring(at, []string{"", ""})
	}
	u.replaced(at)
	message := "the backup sidecar restored the latest backup"
	if revision := u.restoration.Revision; revision > 0 {
		message += ", which ends at revision " + strconv.FormatInt(revision, 10)
	}
	if u.restoration.Reason == v1alpha1.RestorationReasonNewCluster {
		u.succeed(message, lossNone, at)
		return
	}
	u.succeedUpTo(message, u.restoration.Revision, at)
}

func (u *update) emptied(at time.Time, _ []string) {
	if !u.hadData() {
		reason := v1alpha1.ReasonClusterScaledUp
		if u.Replicas == 1 {
			reason = v1alpha1.ReasonNewSingleNodeClusterCreated
		}
		if u.begin(reason, "initial member of a new cluster", at); u.history.Last() != lifecycle.New {
			u.discard(at) // Earlier attempts to start have failed.
		}
		return
	}
	u.discard(at)
	u.replaced(at)
	u.restore("", v1alpha1.RestorationReasonNoBackup, "", at)
	u.succeed("the backup sidecar found neither usable data nor a backup, and started the member empty: all earlier writes are lost", lossProven, at)
}

const wrongVolume = "wrong ETCD volume"

// HasWrongVolume reports whether the sidecar's log says that another cluster's volume is mounted.
func (s *Sample) HasWrongVolume() bool { return s.Log != nil && strings.Contains(*s.Log, wrongVolume) }

func (u *update) failed(at time.Time, match []string) {
	if strings.Contains(match[1], wrongVolume) {
		id := cmp.Or(u.volume.VolumeHandle, u.volume.Volume, lifecycle.UnnamedVolume)
		u.mismatches = lifecycle.CountMismatch(u.mismatches, id, *stamp(at))
		u.enter(lifecycle.New, v1alpha1.ReasonVolumeMismatch, match[1], at)
		return
	}
	// A restoration can fail before it logs its start, for example if the store can't be listed.
	if !u.isRestoring() && strings.Contains(match[1], "error while restoring") {
		u.restoring(at, []string{"", ""})
	}
	u.fail("the backup sidecar logs: "+advice.Foreign(match[1]), at)
}

// fail ends a restoration that is in progress. The attempts in one sample get one Event.
func (u *update) fail(message string, at time.Time) {
	if !u.isRestoring() {
		return
	}
	r := u.restoration
	r.Status, r.Message, r.EndTime = v1alpha1.OutcomeFailed, lifecycle.Clip(message), stamp(at)
	isAnnounced := slices.ContainsFunc(u.events, func(e Event) bool { return e.Reason == EventRestorationFailed })
	// The sidecar cannot succeed without a quorum, and a task that restores the quorum ends its attempt.
	if !isAnnounced && !u.isBeingRestored(at) {
		u.event(true, EventRestorationFailed, "The restoration failed at "+clock(at)+": "+message)
	}
}

// initialized handles the line after which etcd starts. This log does not show whether etcd then serves.
func (u *update) initialized(at time.Time, _ []string) {
	u.logged = lifecycle.Unknown
	lifecycle.FixMismatches(u.mismatches, *stamp(at))
}
