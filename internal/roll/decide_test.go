package roll_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestSoak: a member is watched for as long as was asked for, and anew when it did not serve meanwhile.
func TestSoak(t *testing.T) {
	for name, c := range map[string]struct {
		shape string
		votes time.Duration
		kind  decision.Kind
		want  string
	}{
		"just begun":     {"", 0, decision.KindWait, v1alpha1.TaskReasonSoaking},
		"not quite":      {"", soak - time.Millisecond, decision.KindWait, v1alpha1.TaskReasonSoaking},
		"long enough":    {"", soak, decision.KindAct, "FinishMember"},
		"it was away":    {" lagging", soak, decision.KindAct, "RestartSoak"},
		"it is a voter?": {" learner", soak, decision.KindAct, "RestartSoak"},
		"its pod went":   {" pod=none", soak, decision.KindAct, "RestartSoak"},
	} {
		t.Run(name, func(t *testing.T) {
			v, err := shape("task rollPods begun\nmember main-1 begun pod=new voting" + c.shape)
			if err != nil {
				t.Fatal(err)
			}
			v.Members[1].Record.VotingSince = now.Add(-c.votes)
			if d := engine.Decide(v); d.Kind != c.kind || d.Reason != c.want {
				t.Errorf("it is %s, %s: %s; want %s, %s", d.Kind, d.Reason, d.Message, c.kind, c.want)
			}
		})
	}
}

// TestSoakNeedsReadyPod checks when the pod must be ready. Bitnami's start script runs a temporary etcd that votes, and stops it about when the
// pod becomes ready.
func TestSoakNeedsReadyPod(t *testing.T) {
	const awaitsPod = v1alpha1.TaskReasonRejoining
	for name, c := range map[string]struct {
		change func(v *view.View, m *view.Member)
		want   string
	}{
		"at the start":          {func(_ *view.View, m *view.Member) { m.Record.VotingSince = time.Time{} }, "BeginSoak"},
		"with a start script":   {func(_ *view.View, m *view.Member) { m.Record.VotingSince, m.ProvisionalFor = time.Time{}, time.Minute }, awaitsPod},
		"at the end":            {func(*view.View, *view.Member) {}, awaitsPod},
		"at the end of a pause": {func(v *view.View, _ *view.Member) { v.Task.Desired = v1alpha1.DesiredPaused }, "FinishMember"},
		"after a quick restart": {func(_ *view.View, m *view.Member) { m.Pod.StartedAgainAt = now.Add(-time.Second) }, "RestartSoak"},
		"with a wrong clock":    {func(_ *view.View, m *view.Member) { m.Pod.StartedAgainAt = now.Add(time.Hour) }, awaitsPod},
	} {
		v, err := shape("task rollPods begun\nmember main-1 begun pod=new")
		if err != nil {
			t.Fatal(err)
		}
		m := &v.Members[1]
		m.Pod.Ready, m.Record.VotingSince = false, now.Add(-soak)
		c.change(&v, m)
		if d := engine.Decide(v); d.Reason != c.want {
			t.Errorf("%s: the decision is %s: %s; want %s", name, d.Reason, d.Message, c.want)
		}
	}
}

func TestDefaultSoakOfLastMember(t *testing.T) {
	for want, change := range map[time.Duration]func(v *view.View){
		0:                func(*view.View) {},
		5 * time.Second:  func(v *view.View) { v.Workload.RollingUpdate, v.Members[0].Pod.Current = true, false },
		30 * time.Second: func(v *view.View) { v.Members[1].ProvisionalFor = time.Minute },
	} {
		v, err := shape("task rollPods begun\nmember main-1 begun pod=new")
		if err != nil {
			t.Fatal(err)
		}
		v.Task.Soak, v.Workload.RollingUpdate, v.Members[0].Task, v.Members[2].Task = nil, false, false, false
		change(&v)
		if got := procedure.NewState(&v).SoakOf(&v.Members[1]); got != want {
			t.Errorf("the soak is %s, want %s", got, want)
		}
	}
}

// TestStuckPod: a pod that waits for a claim that nobody makes is deleted, but not before its set had time to make the claim.
func TestStuckPod(t *testing.T) {
	for age, want := range map[time.Duration]string{30 * time.Second: v1alpha1.TaskReasonClaimMissing, 30*time.Second + 1: "DeletePod"} {
		v, err := shape("task rollVolumes renew proved\nmember main-1 begun claim=none pod=pending down")
		if err != nil {
			t.Fatal(err)
		}
		v.Members[1].Pod.Age = age
		if d := engine.Decide(v); d.Reason != want {
			t.Errorf("after %s it is %s: %s; want %s", age, d.Reason, d.Message, want)
		}
	}
}

// TestPlanChangesNothing: the caller of Plan still has the View that it was made of.
func TestPlanChangesNothing(t *testing.T) {
	read := func() view.View {
		v, err := shape("task rollVolumes renew proved\nmembers 3 wal\nmember main-1 begun claim=dying")
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	v := read()
	if steps, end := plan.Simulate(v); len(steps) == 0 || end.Kind != decision.KindDone {
		t.Fatalf("the plan has %d steps and ends with %s, %s: %s", len(steps), end.Kind, end.Reason, end.Message)
	}
	if d := cmp.Diff(read(), v); d != "" {
		t.Errorf("the View is another one (-before +after):\n%s", d)
	}
}

// TestDefragmenting: a member that is being defragmented does not answer, and so tells no size either.
func TestDefragmenting(t *testing.T) {
	v, err := shape("task defragment begun\nmember main-1 begun defragmented=1 down=timeout db=-1 inuse=-1")
	if err != nil {
		t.Fatal(err)
	}
	if d := engine.Decide(v); d.Reason != v1alpha1.TaskReasonDefragmenting {
		t.Errorf("it is %s, %s: %s", d.Kind, d.Reason, d.Message)
	}
}

// TestOlderTemplate: a template that was changed after some pods were replaced is not that of all.
func TestOlderTemplate(t *testing.T) {
	v, err := shape("task rollPods begun\nmembership current\nmember main-0 done\nmember main-1 done\nmember main-2 done")
	if err != nil {
		t.Fatal(err)
	}
	v.Members[1].Pod.Current = false
	if d := engine.Decide(v); d.Kind != decision.KindRefuse || d.Reason != v1alpha1.TaskReasonWrongRevision {
		t.Errorf("it is %s, %s: %s", d.Kind, d.Reason, d.Message)
	}
}

// TestLeaderLosesItsClaim: a roll of volumes cures a leader whose claim somebody deletes. It would wait for ever if it left that for last.
func TestLeaderLosesItsClaim(t *testing.T) {
	v, err := shape("task rollVolumes renew proved\nmember main-0 claim=dying")
	if err != nil {
		t.Fatal(err)
	}
	v.Membership.Leader = "main-0"
	steps, end := plan.Simulate(v)
	if end.Kind != decision.KindDone || steps[1].String() != "BeginMember main-0" {
		t.Errorf("%v, and then %s, %s: %s", steps, end.Kind, end.Reason, end.Message)
	}
	if i := slices.IndexFunc(steps, func(s step.Step) bool { return s.Name.Disrupts() }); i < 1 || steps[i-1].Name != step.TransferLeader {
		t.Errorf("it does not hand leadership over: %v", steps)
	}
}

// TestHeldUnseen: what can't be read does not keep a task from holding the set's own controller back while a member has no data.
func TestHeldUnseen(t *testing.T) {
	v, err := shape("task rollVolumes renew proved\nset RollingUpdate\nmember main-1 begun pod=none down claim=new\nunread the budgets could not be read")
	if err != nil {
		t.Fatal(err)
	}
	if d := engine.Decide(v); d.Step.Name != step.HoldStrategy {
		t.Errorf("it is %s, %s: %s", d.Kind, d.Reason, d.Message)
	}
}

// TestEndsWell: a task does not say that all is as wanted while a member that it has rolled is down.
func TestEndsWell(t *testing.T) {
	for _, task := range []string{"rollPods begun", "rollVolumes renew proved compared"} {
		v, err := shape("task " + task + "\nmembership current\nmember main-0 done\nmember main-1 done down pod=none\nmember main-2 done")
		if err != nil {
			t.Fatal(err)
		}
		if d := engine.Decide(v); d.Kind != decision.KindWait || !strings.Contains(d.Message, "main-1 has no pod") {
			t.Errorf("%s: it is %s, %s: %s", task, d.Kind, d.Reason, d.Message)
		}
	}
}

// TestFailsAndTells: a task that fails says what it could not give back, as one that succeeds does.
func TestFailsAndTells(t *testing.T) {
	v, err := shape("task rollVolumes begun renew proved\nset uid=another\nmember main-1 begun claim=new-wrong pod=new id=new")
	if err != nil {
		t.Fatal(err)
	}
	v.Workload.StrategyLost = true
	if d := engine.Decide(v); d.Kind != decision.KindRefuse || !strings.Contains(d.Message, "The StatefulSet's updateStrategy stays OnDelete") {
		t.Errorf("it is %s, %s: %s", d.Kind, d.Reason, d.Message)
	}
}

// TestNoHeir: the leader keeps its pod if only members that the workload no longer requests could take over.
func TestNoHeir(t *testing.T) {
	v, err := shape("task rollPods begun\nmember main-0 begun")
	if err != nil {
		t.Fatal(err)
	}
	for i := 1; i < len(v.Members); i++ {
		v.Members[i].Wanted, v.Members[i].Task = false, false
	}
	if d := engine.Decide(v); d.Kind != decision.KindWait || d.Reason != v1alpha1.TaskReasonNoHeir {
		t.Errorf("it is %s, %s: %s; want a wait for another leader", d.Kind, d.Reason, d.Message)
	}
}

// TestRefusalsAreSeparateSentences checks that a second refusal does not read as part of the advice for the first.
func TestRefusalsAreSeparateSentences(t *testing.T) {
	v, err := shape("task rollVolumes\nset no-probe\nbudgets none\nset keeper=")
	if err != nil {
		t.Fatal(err)
	}
	const want = "GET /readyz. In addition, not every member is known"
	if d := engine.Decide(v); d.Kind != decision.KindRefuse || !strings.Contains(d.Message, want) {
		t.Errorf("got %+v, want a refusal with %q", d, want)
	}
}

// TestPlanKeepsNoSpace checks that a plan does not promise that a restart clears the alarm.
func TestPlanKeepsNoSpace(t *testing.T) {
	v, err := shape("task rollPods\nmember main-1 alarm=NOSPACE")
	if err != nil {
		t.Fatal(err)
	}
	if _, end := plan.Simulate(v); end.Kind != decision.KindDone || !strings.Contains(end.Message, "still refuses writes") {
		t.Errorf("got %s (%s), want a result that mentions the alarm", end.Kind, end.Message)
	}
}
