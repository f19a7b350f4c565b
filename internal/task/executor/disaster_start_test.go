package executor

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/decide"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restart"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/statement"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// This file has the restore model's start scripts. They run when a task starts the members with their old data.

// startScript is what a script leaves of the data, and how many writes the clients make before the task looks.
type startScript struct {
	// revision is the last revision that is left. newLog is true if the script restores a snapshot, and false if it copies a data directory.
	revision int64
	newLog   bool
	writes   int64
}

func startScripts() (all []startScript) {
	for _, writes := range []int64{0, 2 * acknowledged} {
		all = append(all, startScript{acknowledged, false, writes}, startScript{snapshotAt, true, writes}, startScript{snapshotAt, false, writes}, startScript{1, true, writes})
	}
	return all
}

// hashAt is the hash of the keys at a revision. Later writes differ from the writes that the script has discarded.
func (s startScript) hashAt(revision int64) string { return fmt.Sprint(min(revision, s.revision)) }

// judgeStart continues a task that starts the members as they are, once for each script, and names what is wrong.
func (d *disaster) judgeStart(before restore.View) (faults []string) {
	fault := func(is bool, what string) {
		if is {
			faults = append(faults, what)
		}
	}
	recognized := before
	recognized.Script.InTemplate = true
	fault(decide.Next(&recognized).Reason != v1alpha1.TaskReasonStartErasesData, "it walks into a recognized script")
	for _, script := range startScripts() {
		end, s := d.startWith(before, script)
		lost := acknowledged - script.revision
		fault(lost == 0 && end.Kind != decision.KindDone, "it fails although the start has kept the data")
		fault(lost > 0 && end.Reason != v1alpha1.TaskReasonDataNotKept, "it does not notice that the start has discarded data")
		fault(lost > 0 && s.Loss == v1alpha1.LossNone, "it says that nothing is lost after the start has discarded data")
		fault(lost > 0 && script.writes == 0 && s.Loss != v1alpha1.LossAtLeast, "it does not state the loss of the start")
		fault(s.LostWrites > lost, "it states more than the start has lost")
	}
	return faults
}

// startWith returns the task's last decision and its statement.
func (d *disaster) startWith(v restore.View, script startScript) (decision.Decision, *v1alpha1.RestoreStatement) {
	v.Statement = statement.Build(&v)
	v.Started, v.Set.Replicas, v.Live, v.Data = true, len(v.Members), map[string]restore.Live{}, slices.Clone(v.Data)
	index := script.revision + notWrites + script.writes
	if script.newLog {
		index = notWrites + script.writes
	}
	for i := range v.Data {
		if data := &v.Data[i]; data.State == v1alpha1.RestoreDataSound {
			data.Hashes = []v1alpha1.RestoreHash{{Revision: data.Revision, Hash: fmt.Sprint(data.Revision - d.base())}}
			v.Live[data.Member] = restore.Live{
				Answers: true, Serves: true, Ready: true, ClusterID: "ca", Revision: d.base() + script.revision + script.writes, AppliedIndex: index,
			}
		}
	}
	next := decide.Next(&v)
	if next.Step.Name == restore.CompareWithSurvey {
		_, surveyed := restart.FindHash(&v)
		if v.Compared = true; script.hashAt(surveyed.Revision-d.base()) != surveyed.Hash {
			v.Unequal = "the keys differ"
		}
		next = decide.Next(&v)
	}
	if next.Step.Name == restore.CompareMembers {
		v.MutualCheck = &v1alpha1.TaskDataCheck{}
		next = decide.Next(&v)
	}
	return next, statement.Build(&v)
}
