package taskview_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

func TestGoodRollEndsInTenRows(t *testing.T) {
	ending, rows := lastFrame(t, "roll").result(80), 0
	for line := range strings.Lines(ending) {
		rows += 1 + (screen.Columns(strings.TrimSuffix(line, "\n"))-1)/80
	}
	if rows > 10 || !strings.HasSuffix(ending, " --older-than 0\n") {
		t.Errorf("the ending has %d rows, want at most 10 and the command that frees the old volumes:\n%s", rows, ending)
	}
}

func TestFailedRestoreListsItsChoices(t *testing.T) {
	const command = "kubectl etcdmember restore main --from member=main-0"
	task, rows := &v1alpha1.EtcdMemberTask{}, []v1alpha1.RestoreChoice{{Source: "the data of main-0", Revision: 7, Command: command}}
	task.Status.Phase, task.Status.Restore = v1alpha1.TaskFailed, &v1alpha1.TaskRestore{Choices: rows, Refusal: &v1alpha1.RestoreRefusal{}}
	task.Status.Message = "main-0 has later writes" + choice.Offer(rows) + "; do not scale the StatefulSet up"
	task.Status.Outline = &v1alpha1.TaskOutline{Summary: "main-0 has later writes; do not scale the StatefulSet up"}
	got := taskview.Result(task, advice.Command{}, taskview.Options{Width: 80})
	if !strings.HasSuffix(got, "  "+command+"\n") || strings.Count(got, command) != 1 || !strings.Contains(got, "do not scale") {
		t.Errorf("got this result, want the whole message, and the command once on the last line:\n%s", got)
	}
}

func TestRemarksOnSteps(t *testing.T) {
	roll := lastFrame(t, "roll").Task
	if got := taskview.Remarks(roll); got != nil {
		t.Errorf("got the remarks %q for a good roll, want none", got)
	}
	unchecked := safety.Unchecked(&model.NextPod{Unchecked: []string{"Secret extra"}})
	for i, remark := range []string{". The members rejoin, since a copy would be denied", unchecked, unchecked} {
		roll.Status.Steps[i].Remark = advice.Unjoined(remark)
	}
	want := []string{"The members rejoin, since a copy would be denied", "not checked for the replacement pod: Secret extra"}
	if got := taskview.Remarks(roll); !slices.Equal(got, want) {
		t.Errorf("got the remarks %q, want %q", got, want)
	}
}

func TestResultHidesNoLossAndNothingUnverified(t *testing.T) {
	type status = v1alpha1.EtcdMemberTaskStatus
	notCompared := func(st *status) { st.Evidence.Hash, st.Evidence.HashRevision, st.Evidence.ComparedAtEnd = "", 0, nil }
	for want, c := range map[string]struct {
		job       string
		change    func(*status)
		mayDelete bool
	}{
		"Data loss: at least 1 write":                                       {"restore-file", func(*status) {}, false},
		"Data loss: unknown (later writes may be lost)":                     {"restore-survivor", func(*status) {}, false},
		"Data loss: at least 7 writes":                                      {"restore-file", func(st *status) { st.Restore.Statement.LostWrites, st.Phase = 7, v1alpha1.TaskFailed }, false},
		"Not verified: the members' data was not compared after the change": {"roll", notCompared, false},
		"Not verified: the members' data was not compared, because the disk is full": {"replace", func(st *status) {
			notCompared(st)
			st.Evidence.ComparedAtEnd = &v1alpha1.TaskDataCheck{Skipped: "the disk is full"}
		}, false},
		"before the change, because the disk is full": {"roll", func(st *status) {
			st.Evidence.ComparedBefore = &v1alpha1.TaskDataCheck{Skipped: "the disk is full"}
		}, false},
		"Not verified: only the data of plain-0 and plain-1 was compared": {"roll", func(st *status) {
			st.Evidence.ComparedAtEnd.Members = []string{"plain-0", "plain-1"}
		}, false},
		"Not verified: no member responds": {"roll", func(st *status) {
			st.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionVerified, Status: metav1.ConditionFalse, Message: "no member responds"}}
		}, false},
		"The data differs: plain-1 has another hash": {"roll", func(st *status) {
			st.Phase, st.Evidence.Hash, st.Evidence.Difference = v1alpha1.TaskFailed, "", "plain-1 has another hash"
		}, false},
		"Not observed: the cluster's availability, for up to 12s": {"roll", func(st *status) {
			st.Evidence.LongestUnobserved = &metav1.Duration{Duration: 12 * time.Second}
		}, true},
		"4 of 600 test reads failed (longest gap 5.1s)": {"roll", func(st *status) {
			e := st.Evidence
			e.Failures, e.Samples, e.LongestGap = new(int64(4)), new(int64(600)), &metav1.Duration{Duration: 5123 * time.Millisecond}
		}, true},
		"1. plain-1 is a learner. The last attempt failed: no quorum": {"aborted-roll", func(st *status) {
			st.Left = []v1alpha1.TaskLeftover{{Message: "plain-1 is a learner", Error: "no quorum"}}
		}, false},
		"Something other than the task has restarted plain-2": {"roll", func(st *status) { st.RestartedMembers = []string{"plain-2"} }, true},
	} {
		f := lastFrame(t, c.job)
		c.change(&f.Task.Status)
		got := f.result(80)
		if !strings.Contains(unwrapped(got), want) || strings.Contains(got, "archive prune") != c.mayDelete {
			t.Errorf("want %q, and advice to delete the old volumes: %t. Got:\n%s", want, c.mayDelete, got)
		}
	}
}

// TestResultKeepsEachSentence appends warnings and instructions to a stored success that has no outline, in random order.
func TestResultKeepsEachSentence(t *testing.T) {
	r, all := seeds.Rand(t), []string{
		"The cluster is hibernated, so no member was queried",
		"The cluster was without a quorum during the task",
		"Set updateStrategy to OnDelete before you change the template again",
		"Otherwise, the StatefulSet's controller replaces pods without checking etcd",
		"The old data of plain-1 differed from the majority's data",
		"Upgrade to 3.5.26 or a newer patch release before you upgrade to 3.6",
		"A later release may add any sentence",
	}
	for range 100 {
		f := lastFrame(t, "replace")
		r.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		added := all[:1+r.IntN(len(all))]
		f.Task.Status.Message += ". " + strings.Join(added, ". ")
		f.Task.Status.Outline = nil
		for _, sentence := range added {
			if got := f.result(80); strings.Count(unwrapped(got), sentence) != 1 {
				t.Fatalf("want %q once in\n%s", sentence, got)
			}
		}
	}
}

func TestRefusalIsOnlyItsReason(t *testing.T) {
	f := lastFrame(t, "roll")
	f.Task.Status = v1alpha1.EtcdMemberTaskStatus{
		Phase: v1alpha1.TaskRejected, Reason: v1alpha1.TaskReasonOtherTask,
		Message: "task other is not finished. To follow that task, run 'kubectl etcdmember rollout status task/other -n etcd'",
	}
	f.Task.Annotations = nil
	const want = `Rejected (OtherTask): task other is not finished. To follow that task, run:
  kubectl etcdmember rollout status task/other -n etcd
`
	if got := f.result(80); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
