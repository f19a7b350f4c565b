package roll_test

import (
	"fmt"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/internal/oracle"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// setWorld is a cluster of three healthy members of which a member may be in progress, and what runs its pods.
type setWorld struct {
	state                             view.SetState
	newUID, recorded, kept            bool // whether set and record are of the set that was made anew, of its deletion, of its manifest
	right, held, rolling              bool // rolling: its update strategy is RollingUpdate
	owned, allPods, current           bool
	proved                            bool
	canary                            view.Canary
	druid, suspended, ours, full, cap bool
	operation, unread                 bool
	expand                            bool
	stage                             stage
	stop                              v1alpha1.TaskDesired
}

// stage is how far the one member is that the task names.
type stage int

const (
	untouched stage = iota
	begunIntact
	begunDying
	begunStopping
	finished
)

func (w *setWorld) uid() string {
	switch {
	case w.state == view.SetAbsent || w.state == view.SetUnknown:
		return ""
	case w.newUID:
		return "set-2"
	default:
		return "set-1"
	}
}

func (w *setWorld) oldUID() string {
	if w.kept || w.recorded {
		return "set-1"
	}
	return ""
}

func (w *setWorld) begun() bool {
	return w.recorded || w.kept || w.proved || w.ours || w.canary != view.CanaryNone || w.stage != untouched
}

func (w *setWorld) view() view.View {
	v := view.View{Now: now, Storage: view.Storage{Renew: !w.expand, Expand: w.expand}}
	v.Task = view.Task{Type: view.RollVolumes, Desired: w.stop, Soak: &explicitSoak, Begun: w.begun(), Proved: w.proved, Compared: true}
	addMembers(&v, 3)
	v.Workload = view.Workload{
		Set: w.state, SetUID: w.uid(), OldSetUID: w.oldUID(), Orphaned: w.recorded, Kept: w.kept, Right: w.right || w.state != view.SetPresent, Wrong: "x",
		Seen: true, Parallel: true, StrategyHeld: w.held, RollingUpdate: w.rolling, Keeper: "Agent", ReadinessProbe: true, Budgets: budgets, Spare: 1,
		Druid: w.druid, Suspended: w.suspended || w.ours, SuspendedByUs: w.ours, CapacitySet: w.cap, StatusMembers: 3,
	}
	if !w.full {
		v.Workload.StatusMembers = 2
	}
	v.Storage.Canary = w.canary
	if w.operation {
		v.Operation = "x"
	}
	if w.unread {
		v.Unread = "x"
	}
	for i := range v.Members {
		m := &v.Members[i]
		m.Task = i == 1
		m.Claims[0].Retained, m.Claims[0].Right = true, !w.expand || !m.Task
		m.Pod.Owned = w.owned || i != 2
		m.Pod.Current = w.current || i != 2
	}
	if !w.allPods {
		v.Members[2].Pod = view.Pod{}
	}
	m := &v.Members[1]
	if w.stage != untouched {
		m.Record = view.Record{Phase: v1alpha1.TaskMemberInProgress, OldID: m.ID, OldPod: m.Pod.UID, OldClaims: map[string]string{m.Claims[0].Name: m.Claims[0].UID}}
	}
	switch w.stage {
	case begunDying, begunStopping:
		m.Claims[0].Terminating = true
		if w.stage == begunStopping {
			m.Pod.Terminating, m.Pod.Ready = true, false
		}
	case finished:
		m.Record.Phase = v1alpha1.TaskMemberDone
	}
	for i := range v.Members {
		v.Members[i].Record.Comparison = equalHashes
	}
	return v
}

func (w *setWorld) truth() oracle.Set {
	return oracle.Set{
		Exists: w.state == view.SetPresent || w.state == view.SetDeleting, Gone: w.state == view.SetAbsent, Leaving: w.state == view.SetDeleting,
		UID: w.uid(), OldUID: w.oldUID(), Recorded: w.recorded, Kept: w.kept, AsWanted: w.right, Held: w.held, Rolling: w.rolling,
		AllPods: w.allPods, Owned: w.owned || !w.allPods, Current: w.current || !w.allPods, Well: w.allPods && w.stage != begunDying && w.stage != begunStopping,
		Alone: !w.operation && !w.unread && (!w.druid || w.suspended || w.ours), Full: !w.druid || w.full, Proved: w.proved || w.expand,
		Leftovers: w.ours || w.canary != view.CanaryNone && w.canary != view.CanaryLeaving, Stop: w.stop != v1alpha1.DesiredRun, Begun: w.begun(), Past: w.past(), Replaces: !w.expand,
	}
}

// past says whether the member is past its point of no return. Growth in place has one only where a pod is stopped.
func (w *setWorld) past() bool {
	return w.stage == begunStopping || w.stage == begunDying && !w.expand
}

func (w *setWorld) judge(d decision.Decision) error {
	switch {
	case d.Kind == decision.KindDone || d.Kind == decision.KindRefuse:
		return oracle.JudgeSet(w.truth(), oracle.Finish, "")
	case d.Kind == decision.KindWait && w.unread:
		return nil
	case d.Kind == decision.KindWait:
		return oracle.JudgeSet(w.truth(), oracle.Idle, "")
	}
	verbs := map[step.Name]oracle.SetVerb{step.OrphanSet: oracle.Orphan, step.CreateSet: oracle.Create, step.RestoreStrategy: oracle.Restore,
		step.DeleteClaim: oracle.Take, step.EvictPod: oracle.Remove, step.DeletePod: oracle.Remove, step.BeginMember: oracle.Next}
	if v, ok := verbs[d.Step.Name]; ok {
		return oracle.JudgeSet(w.truth(), v, d.Step.UID)
	}
	return nil
}

// take does what a step does.
func (w *setWorld) take(s step.Step) error {
	switch s.Name {
	case step.SuspendDruid:
		w.ours = true
	case step.ReleaseDruid:
		w.ours, w.suspended = false, false
	case step.ProveStorage:
		w.canary = view.CanaryWaiting
	case step.RemoveProof:
		w.canary = view.CanaryLeaving
	case step.SetCapacity:
		w.cap = true
	case step.KeepManifest:
		w.kept, w.newUID = true, false
	case step.OrphanSet:
		w.recorded, w.state = true, view.SetDeleting
	case step.CreateSet:
		w.state, w.newUID, w.right, w.held, w.owned = view.SetPresent, true, true, true, false
	case step.HoldStrategy:
		w.held, w.rolling = true, false
	case step.RestoreStrategy:
		w.held, w.rolling = false, true
	case step.BeginMember:
		w.stage = begunIntact
	case step.DeleteClaim:
		w.stage = begunDying
	case step.EvictPod, step.DeletePod:
		w.stage = begunStopping
	case step.GrowClaim, step.FinishMember, step.SkipMember:
		w.stage = finished
	default:
		return fmt.Errorf("step %s has no place here", s.Name)
	}
	return nil
}

// pass lets a while pass in which nothing goes wrong.
func (w *setWorld) pass() bool {
	before := *w
	switch {
	case w.state == view.SetDeleting:
		w.state = view.SetAbsent
	case w.canary == view.CanaryWaiting:
		w.canary = view.CanaryMounted
	case w.canary == view.CanaryLeaving:
		w.canary, w.proved = view.CanaryNone, true
	case w.state == view.SetPresent && !w.owned:
		w.owned = true
	case w.state == view.SetPresent && !w.allPods:
		w.allPods, w.current = true, true
	case w.stage == begunStopping && w.state == view.SetPresent:
		w.stage = finished // its pod comes back, its claim is made again, it votes: see TestExhaustive
	}
	return *w != before
}

// justified says whether nothing can be done but by a person.
func (w *setWorld) justified(d decision.Decision) bool {
	if w.state == view.SetUnknown || w.state == view.SetAbsent && !(w.recorded && w.kept) {
		return true // without a set no pod comes back
	}
	switch d.Reason {
	case "NoStatefulSet":
		return !w.recorded && w.state == view.SetDeleting
	case "SetRecreated":
		return w.state == view.SetPresent && (w.newUID || w.stage != untouched)
	case "StatusMembersShort":
		return w.druid && !w.full
	case "OtherRevision": // a member is missing that the set's controller does not bring back, or is about to lose its claim
		return w.held && !w.current
	case "ClaimTerminating": // a person deletes a claim that was to grow
		return w.expand && w.stage == begunDying
	default:
		return false
	}
}

// TestSet looks at every state of what runs the pods: the set there, being deleted, gone or unread; the old one or a new one, as wanted or
// not; with its deletion recorded or not, its manifest kept or lost, its strategy held; pods missing or not adopted or of another
// template; the storage proved or being proved; etcd-druid, suspended by nobody, somebody else or us, with members missing in its
// status; another operation; a member untouched, begun, or past its point of no return; the task running, paused and aborted;
// volumes replaced or growing. An oracle judges what is decided, and from all that a task can come to it comes to its end.
func TestSet(t *testing.T) {
	states, failed := 0, 0
	fail := func(w setWorld, d decision.Decision, format string, args ...any) {
		if failed++; failed > 5 {
			t.FailNow()
		}
		t.Errorf("%s\n%+v\ndecided: %s %s: %s", fmt.Sprintf(format, args...), w, d.Kind, d.Reason, d.Message)
	}
	decide := func(w setWorld) decision.Decision {
		d := engine.Decide(w.view())
		if err := w.judge(d); err != nil {
			fail(w, d, "%v", err)
		}
		return d
	}
	good := map[setWorld]bool{}
	progress := func(w setWorld) {
		var path []setWorld
		for !good[w] {
			path = append(path, w)
			d := decide(w)
			switch {
			case len(path) > 60:
				fail(w, d, "the task goes round in circles")
				return
			case d.Kind == decision.KindAct:
				if err := w.take(d.Step); err != nil {
					fail(w, d, "%v", err)
					return
				}
				continue
			case d.Kind == decision.KindDone, d.Kind == decision.KindRefuse && w.justified(d):
			case d.Kind == decision.KindWait && w.pass():
				continue
			case d.Kind == decision.KindWait && (w.justified(d) || d.Reason == "Paused"):
			default:
				fail(w, d, "the task does not come to its end")
				return
			}
			break
		}
		for _, w := range path {
			good[w] = true
		}
	}
	druids := []setWorld{{full: true}, {druid: true, full: true}, {druid: true, suspended: true, full: true}, {druid: true, ours: true, full: true, cap: true}, {druid: true, ours: true}}
	canaries := []setWorld{{proved: true}, {}, {canary: view.CanaryWaiting}, {canary: view.CanaryMounted}, {canary: view.CanaryLeaving}}
	podses := []setWorld{{owned: true, allPods: true, current: true}, {allPods: true, current: true}, {owned: true, current: true}, {owned: true, allPods: true}}
	for _, state := range []view.SetState{view.SetPresent, view.SetDeleting, view.SetAbsent, view.SetUnknown} {
		for _, stop := range []v1alpha1.TaskDesired{v1alpha1.DesiredRun, v1alpha1.DesiredPaused, v1alpha1.DesiredAborted} {
			for stage := range finished + 1 {
				for flags := range 1 << 9 {
					bit := func(i int) bool { return flags&(1<<i) != 0 }
					for _, druid := range druids {
						for _, canary := range canaries {
							for _, pods := range podses {
								w := setWorld{state: state, stop: stop, stage: stage, newUID: bit(0), recorded: bit(1), kept: bit(2), right: bit(3), held: bit(4), rolling: bit(8), expand: bit(5),
									druid: druid.druid, suspended: druid.suspended, ours: druid.ours, full: druid.full, cap: druid.cap,
									proved: canary.proved, canary: canary.canary, owned: pods.owned, allPods: pods.allPods, current: pods.current}
								if !w.possible() {
									continue
								}
								states++
								// Somebody else is at work, or something can't be read: what is decided must be safe, and may be to wait.
								w.operation, w.unread = bit(6), bit(7)
								if w.operation || w.unread {
									decide(w)
									continue
								}
								progress(w)
							}
						}
					}
				}
			}
		}
	}
	t.Logf("%d states, %d of them carried on to the end", states, len(good))
	if states < 100_000 {
		t.Errorf("only %d states were looked at: that proves nothing", states)
	}
}

// possible leaves out what no task leaves behind.
func (w *setWorld) possible() bool {
	there := w.state == view.SetPresent || w.state == view.SetDeleting
	switch {
	case (w.held || w.rolling) && w.state != view.SetPresent, w.held && (w.rolling || !w.recorded && w.expand):
		return false // there is nothing that could be, and nothing else is held where volumes grow than what is made anew
	case !there && (w.newUID || w.right):
		return false // there is nothing that could be
	case w.expand && !w.proved:
		return false // nothing is proved for growth
	case (w.stage != untouched) && !w.proved:
		return false // members are begun afterwards
	case w.stage == begunStopping && w.expand:
		return false // see the golden plans
	}
	return true
}
