package executor

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These tests know no sentence of the executor, so they hold for any wording.

// reworded returns a task whose messages no pattern for older tasks can match.
func reworded(t *v1alpha1.EtcdMemberTask) *v1alpha1.EtcdMemberTask {
	t = t.DeepCopy()
	t.Status.Message = "reworded"
	for i := range t.Status.Steps {
		t.Status.Steps[i].Message = "reworded"
	}
	return t
}

// wordsOf returns a text without its punctuation and line breaks.
func wordsOf(text string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return strings.ContainsRune(" \n.:;'", r) }), " ")
}

// wantResultShown checks the result of a finished task on a terminal, from the task's fields alone.
func (s *sim) wantResultShown() {
	s.t.Helper()
	st := s.task.Status
	page := taskview.Result(reworded(s.task), advice.Command{}, taskview.Options{Width: 80, Now: s.clock})
	_, left, _ := strings.Cut(page, "Left for you:")
	if r := st.Restore; r != nil && r.Refusal != nil { // The choices are shown as a list.
		st.Message = strings.Replace(st.Message, choice.Offer(r.Choices), "", 1)
		for _, row := range r.Choices {
			if st.Phase == v1alpha1.TaskFailed && !strings.Contains(page, " "+row.Command+"\n") {
				s.t.Errorf("%q does not end a line:\n%s", row.Command, page)
			}
		}
	}
	// The first sentence is shortened, and the list of archives replaces the sentence about the old volumes.
	for _, sentence := range strings.Split(st.Message, ". ")[1:] {
		isAboutArchives := len(st.Archives) > 0 && strings.Contains(sentence, "old volumes") && strings.Contains(left, "old volume")
		isInstruction := st.Phase == v1alpha1.TaskSucceeded && strings.Contains(sentence, "kubectl ")
		sentence, _, _ = strings.Cut(sentence, "; ")
		switch {
		case isAboutArchives:
		case !strings.Contains(wordsOf(page), wordsOf(sentence)):
			s.t.Errorf("the result lacks %q:\n%s", sentence, page)
		case isInstruction && !strings.Contains(wordsOf(left), wordsOf(sentence)):
			s.t.Errorf("%q is not left for the user:\n%s", sentence, page)
		}
	}
	if strings.Contains(page, "reworded") {
		s.t.Errorf("the result comes from the message %q, and not from its outline:\n%s", st.Message, page)
	}
}

// TestResultOfEachTaskIsShown relies on finish, which checks the result of every simulated task.
func TestResultOfEachTaskIsShown(t *testing.T) {
	for name, build := range walkedTasks() {
		t.Run(name, func(t *testing.T) {
			s := build(t)
			s.finish(s.executor(), v1alpha1.TaskSucceeded, v1alpha1.TaskAborted)
		})
	}
}

func TestRestoreLeavesClientsToUser(t *testing.T) {
	s := newRestoreSim(t)
	s.finish(s.executor())
	page := taskview.Result(reworded(s.task), advice.Command{}, taskview.Options{Now: s.clock})
	if _, left, _ := strings.Cut(page, "Left for you:"); !strings.Contains(left, "Restart all clients") {
		t.Errorf("the restart of the clients is not left for the user:\n%s", page)
	}
}

// withUncheckedPods is a simulated cluster in which a reference of each replacement pod cannot be checked.
type withUncheckedPods struct{ *withRegistry }

func (u withUncheckedPods) observe(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*model.Cluster, *model.Workload, error) {
	c, w, err := u.withRegistry.observe(ctx, t)
	if err == nil {
		w.Restarts = map[string]model.Restart{}
		for _, m := range c.Members {
			w.Restarts[m.Pod] = model.Restart{Next: &model.NextPod{Unchecked: []string{"Secret extra"}}}
		}
	}
	return c, w, err
}

func TestSkippedChecksAreShown(t *testing.T) {
	r := &withRegistry{sim: newSim(t, 3, rollsPods()), result: model.ImageTrial{Skipped: "exceeded quota"}}
	withoutBudget(r.sim)
	e := r.executor()
	e.actuators = actuatorsOf(withUncheckedPods{r})
	for end := r.clock.Add(10 * time.Minute); r.clock.Before(end) && !r.task.Status.Phase.Finished(); r.tick() {
		_, _ = e.Reconcile(t.Context(), "ns", r.task.Name) // The task's status has the error.
	}
	r.wantPhase()
	remarks := taskview.Remarks(reworded(r.task))
	for _, cause := range []string{"exceeded quota", "Secret extra"} {
		if !slices.ContainsFunc(remarks, func(remark string) bool { return strings.Contains(remark, cause) }) {
			t.Errorf("no remark names %q: %q", cause, remarks)
		}
	}
}
