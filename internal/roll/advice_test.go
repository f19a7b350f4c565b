package roll_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestAdviceEndsTheTask checks rule 26 on the states of TestExhaustive. In each state, each member in turn breaks permanently. The task must then
// end, or name a repair. Following that advice must end the task.
func TestAdviceEndsTheTask(t *testing.T) {
	for _, typ := range []view.Type{view.RollPods, view.RollVolumes, view.Defragment} {
		t.Run(string(typ), func(t *testing.T) {
			t.Parallel()
			c, followed := newChecker(typ, 3), map[string]int{}
			for w := range c.states() {
				for i := range w.n {
					b := brokenWorld{checker: c, world: w, broken: i}
					followed[b.run(t)]++
					if c.failed > 3 {
						t.FailNow()
					}
				}
			}
			outcomes := []string{"refused", "replaced", "brought back"}
			if typ == view.RollVolumes { // Only in the states of this task can a majority have lost its data.
				outcomes = append(outcomes, "restored")
			}
			for _, outcome := range outcomes {
				if followed[outcome] == 0 {
					t.Errorf("no state has the outcome %q: %v", outcome, followed)
				}
			}
			t.Log(followed)
		})
	}
}

// brokenWorld is a world in which the etcd of one member crashes until a person repairs it.
type brokenWorld struct {
	*checker
	world  world
	broken int
}

// run carries the task on, follows its advice, and returns the outcome.
func (b *brokenWorld) run(t *testing.T) string {
	w := &b.world
	w.m[b.broken].asked, w.m[b.broken].leads = down, false
	for range 400 {
		d := engine.Decide(b.view())
		switch {
		case d.Kind == decision.KindAct:
			if err := w.take(d.Step); err != nil {
				b.fail(t, w, &d, "%v", err)
				return "failed"
			}
		case d.Kind == decision.KindWait && b.pass():
		case d.Kind == decision.KindWait && d.NeedsPerson:
			return b.follow(t, &d)
		case d.Kind == decision.KindWait && w.help():
		case d.Kind == decision.KindWait:
			b.fail(t, w, &d, "%s is broken, and the task waits without naming a repair", names[b.broken])
			return "failed"
		case d.Kind == decision.KindRefuse && d.NeedsPerson:
			if w.begun() {
				b.fail(t, w, &d, "a task that has begun fails instead of waiting for the repair")
			}
			return "refused"
		default:
			return "ended"
		}
	}
	b.fail(t, w, &decision.Decision{}, "%s is broken, and the task goes round in circles", names[b.broken])
	return "failed"
}

func (b *brokenWorld) view() view.View {
	v := b.viewer.view(&b.world)
	if p := &v.Members[b.broken].Pod; p.Exists {
		p.UnreadyFor = time.Hour
	}
	return v
}

// pass lets time pass for all that is not broken. It reports whether anything has changed.
func (b *brokenWorld) pass() bool {
	w := &b.world
	before := w.m
	w.pass()
	if m := &w.m[b.broken]; before[b.broken].pod == running {
		*m = before[b.broken]
	}
	if leads := func(m mem) bool { return m.leads }; w.quorum() && !slices.ContainsFunc(w.m[:w.n], leads) {
		w.m[slices.IndexFunc(w.m[:w.n], func(m mem) bool { return m.list == voter && m.asked == serves && m.pod == running })].leads = true
	}
	return w.m != before
}

// follow does what a waiting task advises.
func (b *brokenWorld) follow(t *testing.T, d *decision.Decision) string {
	w := &b.world
	if d.Repair.Type == "" || (d.Repair.Type == safety.RepairByRestore && !w.lost()) {
		// The message first advises the fix that doctor prints, which brings the member back. The task must then continue automatically.
		if unhealthy := slices.DeleteFunc(slices.Clone(w.m[:w.n]), mem.healthy); len(unhealthy) < 2 {
			b.fail(t, w, d, "the other members are a quorum, and the task does not advise replace")
		}
		b.progress(t, *w)
		return "brought back"
	}
	cluster := &model.Cluster{}
	for i, m := range w.m[:w.n] {
		member := model.Member{Name: names[i], Live: live(model.Live{Serves: m.healthy() && w.quorum()})}
		cluster.Members = append(cluster.Members, member)
	}
	if waiting := (model.MemberTask{Type: string(w.typ), Phase: string(v1alpha1.TaskWaiting), Reason: d.Reason}); !d.Repair.Ends(waiting, cluster) {
		b.fail(t, w, d, "the task does not give way to its own advice %+v", d.Repair)
	}
	if d.Repair.Type == safety.RepairByRestore {
		return "restored"
	}
	if _, end := plan.Simulate(b.replacement(d.Repair.Member)); end.Kind != decision.KindDone {
		b.fail(t, w, d, "the advised replacement does not work: %s", fmt.Sprint(end))
	}
	return "replaced"
}

// replacement is the view of a new task that replaces a member, after the waiting task has ended.
func (b *brokenWorld) replacement(member string) view.View {
	v := b.view()
	v.Task = view.Task{Type: view.Replace, Desired: v1alpha1.DesiredRun, Soak: &explicitSoak, Proved: true}
	v.Workload.Orphaned = false
	for i := range v.Members {
		m := &v.Members[i]
		m.Task, m.Record = m.Name == member, view.Record{Phase: v1alpha1.TaskMemberPending}
		m.ID, m.Pod.UID = oldUID, oldUID // A plan gives the UID "new" to what it creates.
		for j := range m.Claims {
			m.Claims[j].UID = oldUID
		}
	}
	return v
}
