package decide

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// Members that are down cannot report their data, so workers read their volumes. The survey before the stop lets the user confirm a source. A
// second survey follows the stop, because running members may have changed their data.

// readTimeout is how long a worker may take to read a member's data from a mounted volume. After that time, the data counts as unknown.
const readTimeout = 30 * time.Minute

// These values tell surveyData which survey to take.
const (
	beforeStop = false
	afterStop  = true
)

// surveyData reads and records the data of every member, including surplus members. The survey after the stop ignores the results of the survey
// before the stop, unless the data cannot have changed.
func surveyData(v *restore.View, stopped bool) *decision.Decision {
	var missing, done []string
	complete := true
	for _, m := range v.All() {
		d := restore.DataOf(v.Data, m.Name)
		if !restore.NeedsRead(d) && (!stopped || restore.IsTrue(d.Stopped)) {
			continue
		}
		complete = false
		nothingToRead := !m.HasVolume() || m.Unreadable != ""
		switch {
		case nothingToRead, d == nil && !stopped && v.Live[m.Name].Answers && !mustReadVolumes(v, &m):
			done = append(done, m.Name) // There is nothing to read, or the member reports the state of its data.
		case stopped && v.CanReuseSurvey(m.Name):
			done = append(done, m.Name)
		case !m.Reader.Exists:
			missing = append(missing, m.Name)
		default:
			done = append(done, m.Name)
		}
	}
	switch {
	case complete:
		// Delete the workers, so that the second survey does not take their results for its own.
		if hasReaders(v) {
			return restore.ActWithArgument(restore.RemoveWorkers, restore.OnlyReaders, "delete the pods that have read the data")
		}
		return nil
	case len(missing) > 0:
		return restore.ActWithArgument(restore.SurveyData, strings.Join(missing, ","), "read the data of %s", strings.Join(missing, ", "))
	}
	record := restore.ActWithArgument(restore.RecordSurvey, fmt.Sprintf("stopped=%t", stopped), "record the state of the data of %s", strings.Join(done, ", "))
	return cmp.Or(awaitReaders(v), record)
}

// askAboutEnds returns the step that lets the next survey compare the source at the exact ends of other copies. It returns nil if the first
// survey has settled every comparison that can be settled.
func askAboutEnds(v *restore.View) *decision.Decision {
	if c := choice.Choose(v); c.Question() != nil {
		return restore.Act(restore.AskAboutEnds, "", "", "compare %s with the other copies at their exact ends", c.Source.Name)
	}
	return nil
}

// mustReadVolumes reports whether a running member's response is not enough. Only the volumes show where the data is, which members were removed, and
// whether the WAL contains writes that were published or that damaged data has, but that are not applied yet. If the user has chosen a side of a split,
// the WAL of a serving member also shows whether that member has started empty. The WAL also shows which archives and backups have the
// member's history, and whether the members that a start would bring together have forked.
func mustReadVolumes(v *restore.View, m *restore.Member) bool {
	l := v.Live[m.Name]
	mayBeLeftOut := l.Serves && v.Request.Member != "" && !v.Live[v.Request.Member].Serves
	mayHaveUnapplied := v.Published > l.Revision || hasLaterDamagedData(v, l)
	mayHaveOwnWrites := !l.Serves && (mayHaveUnapplied || hasOtherSurvivor(v, m))
	hasOtherCopies := len(v.Archives) > 0 || v.HasArchives || v.Store || v.Scheduled != nil
	hasRivals := v.Request.Source != v1alpha1.RestoreFromSurvivor || hasOtherCopies
	return !m.Declared.Certain || mayHaveOwnWrites || mayBeLeftOut || hasRivals
}

// hasOtherSurvivor reports whether another member has writes, according to its response or its worker.
func hasOtherSurvivor(v *restore.View, m *restore.Member) bool {
	return slices.ContainsFunc(v.All(), func(o restore.Member) bool {
		found, _ := o.Reader.Found() // Without a report, only the response counts.
		isIntact := (found.Sound || found.InUse) && found.Term > 1 && found.Revision+found.Unapplied > 1
		live := v.Live[o.Name]
		return o.Name != m.Name && (isIntact || (live.Answers && live.Revision > 1))
	})
}

// hasLaterDamagedData reports whether a worker has found damaged data with writes that a running member has not applied.
func hasLaterDamagedData(v *restore.View, running restore.Live) bool {
	return slices.ContainsFunc(v.All(), func(m restore.Member) bool {
		found, err := m.Reader.Found()
		if err != nil || found.Recovery == "" {
			return false
		}
		mayHaveLaterWrites := found.Recovery == v1alpha1.RecoveryWithSnapshot || found.Revision+found.Unapplied > running.Revision
		return mayHaveLaterWrites && int64(found.Index) > running.AppliedIndex
	})
}

// awaitReaders waits for the workers that read the members' data. It does not depend on the members' responses.
func awaitReaders(v *restore.View) *decision.Decision {
	var waiting []string
	for _, m := range v.All() {
		works := m.Reader.Exists && !m.Reader.Done && !isReaderOverdue(v, m.Reader, m.Pod)
		if works && m.HasVolume() && m.Unreadable == "" {
			waiting = append(waiting, strings.TrimSuffix(m.Name+": "+m.Reader.Message, ": "))
		}
	}
	if len(waiting) == 0 {
		return nil
	}
	return restore.Wait(safety.RuleNone, v1alpha1.TaskReasonSurveying, "reading the members' data: %s", strings.Join(waiting, "; "))
}

// isReaderOverdue reports whether the task stops waiting for a worker that reads data. A running worker gets more time, because reading a large
// database from a slow volume takes minutes.
func isReaderOverdue(v *restore.View, reader restore.Worker, pod restore.Pod) bool {
	start := reader.Start
	start.Since = cmp.Or(start.Since, reader.Created)
	if reader.Ready {
		return v.Now.Sub(start.Since) > readTimeout
	}
	if pod.Lost { // A pod on a lost node keeps its volume until the pod is deleted.
		start.Slow = false
	}
	return start.IsOverdue(v.Now)
}

// hasReaders reports whether any worker of the survey exists.
func hasReaders(v *restore.View) bool {
	return slices.ContainsFunc(v.All(), func(m restore.Member) bool { return m.Reader.Exists })
}
