package taskview_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen"
	"github.com/etcdmember/kubectl-etcdmember/internal/screen/taskview"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

func TestMessageAppearsWhenAWaitIsUnusual(t *testing.T) {
	for _, c := range []struct {
		reason       string
		idle, worked time.Duration
		want         bool
	}{
		{v1alpha1.TaskReasonNotObserved, 9 * time.Second, time.Hour, false},
		{v1alpha1.TaskReasonNotObserved, 10 * time.Second, time.Hour, true},
		{v1alpha1.TaskReasonNotObserved, time.Minute, time.Second, false}, // after a long soak
		{v1alpha1.TaskReasonCopying, 29 * time.Second, 0, false},
		{v1alpha1.TaskReasonCopying, 30 * time.Second, 0, true},
		{v1alpha1.TaskReasonSoaking, time.Hour, 0, false},
		{v1alpha1.TaskReasonSplitCluster, 0, 0, true},
		{v1alpha1.TaskReasonFinishNotConfirmed, 0, 0, true},
		{"OfALaterRelease", 10 * time.Second, time.Hour, true},
	} {
		now, waiting := time.Now(), &v1alpha1.EtcdMemberTask{}
		waiting.CreationTimestamp = metav1.NewTime(now.Add(-c.idle))
		waiting.Status = v1alpha1.EtcdMemberTaskStatus{Phase: v1alpha1.TaskWaiting, Reason: c.reason, Message: "why"}
		if got := taskview.IsOverdue(waiting, now, now.Add(-c.worked)); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}

// TestActivitiesNameNoStep covers the steps of the recorded tasks. Any other step is described by its message.
func TestActivitiesNameNoStep(t *testing.T) {
	for _, job := range jobs {
		for _, a := range taskview.Activities(lastFrame(t, job).Task) {
			if strings.Contains(a.Text, a.Step.Name) || a.Text == a.Step.Message {
				t.Errorf("%s: step %s has no words of its own: %q", job, a.Step.Name, a.Text)
			}
		}
	}
}

// TestViewsFit gives the recorded tasks long names and wide characters. A line may be too wide only if it has a single name or command.
func TestViewsFit(t *testing.T) {
	r := seeds.Rand(t)
	word := func(letters string, longest int) string {
		all, b := []rune(letters), strings.Builder{}
		for range 1 + r.IntN(longest) {
			b.WriteRune(all[r.IntN(len(all))])
		}
		return b.String()
	}
	for range 40 {
		job := jobs[r.IntN(len(jobs))]
		text, err := os.ReadFile(filepath.Join("testdata", job+".jsonl"))
		if err != nil {
			t.Fatal(err)
		}
		name, prose := word("abc", 60), ""
		if r.IntN(3) == 0 {
			name = word("aä漢字", 30)
		}
		for range r.IntN(40) {
			prose += " " + word("aä漢字", 12)
		}
		renamed := strings.NewReplacer("plain", name, "lab-", word("xyz", 60)+"-", `"message":"`, `"message":"\u001b[2J`+prose+" ").Replace(string(text))
		for _, f := range parseFrames(t, renamed) {
			o := taskview.Options{Width: 80 + r.IntN(60), Now: f.Now, Color: r.IntN(2) == 0}
			if r.IntN(2) == 0 {
				o.Route.Kubectl = " --context " + word("abc", 50)
			}
			for _, view := range viewsOf(f, o) {
				wantFit(t, view, o.Width)
			}
			if f.Task.Status.Phase.Finished() && job == "roll" {
				command := advice.Plugin("archive prune").For(task.Key(f.Task)).With("--older-than 0").Via(o.Route).String()
				if got := taskview.Result(f.Task, advice.Command{}, o); !strings.Contains(got, command) {
					t.Fatalf("want the whole command %q in\n%s", command, got)
				}
			}
		}
	}
}

func viewsOf(f frame, o taskview.Options) []string {
	st := &f.Task.Status
	var actions []*taskview.Action
	for _, m := range f.Members {
		a := &taskview.Action{Member: m.Name}
		a.Update(m.Status.Action, f.Now)
		actions = append(actions, a)
	}
	plan := document.TaskPlan{Task: f.Task, Notes: []string{st.Message}, End: document.PlanEnd{Kind: "Wait", Message: st.Message}}
	plan.Summary = &document.Summary{Lines: []document.SummaryLine{{Label: "Change", Text: st.Message}}, Afterwards: st.Afterwards}
	return []string{
		taskview.Progress(f.Task, true, o), taskview.Footer(st.Message, "Ctrl-C only stops watching.", o), taskview.Plan(plan, o),
		taskview.Result(f.Task, advice.Plugin("rollout status").For(task.Key(f.Task)), o), taskview.RestoreSummary(f.Task, o),
		taskview.ActionProgress("roll-volume", actions, time.Minute, o), taskview.ActionResult(actions, o),
	}
}

// marker matches the mark of a member and the number of an item.
var marker = regexp.MustCompile(`^ +(ok|>|\|\||!|x|\d+\.) `)

func wantFit(t *testing.T, view string, width int) {
	t.Helper()
	for line := range strings.Lines(screen.Plain(view)) {
		line = strings.TrimSuffix(line, "\n")
		isSingle := len(screen.Words(marker.ReplaceAllString(line, ""))) == 1
		if (screen.Columns(line) > width && !isSingle) || strings.Contains(line, "\x1b") {
			t.Fatalf("%q is unsafe or wider than %d columns in\n%s", line, width, view)
		}
	}
}
