package roll_test

import (
	"fmt"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll/internal/oracle"
)

// setWorld is a cluster of three healthy members of which a member may be in progress, and what runs its pods.
type setWorld struct {
	state                             roll.SetState
	newUID, recorded, kept            bool // whether set and record are of the set that was made anew, of its deletion, of its manifest
	right, held, rolling              bool // rolling: its update strategy is RollingUpdate
	owned, allPods, current           bool
	proved                            bool
	canary                            roll.Canary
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
	case w.state == roll.SetAbsent || w.state == roll.SetUnknown:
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
	return w.recorded || w.kept || w.proved || w.ours || w.canary != roll.CanaryNone || w.stage != untouched
}

func (w *setWorld) view() roll.View {
	v := roll.View{Now: now, Storage: roll.Storage{Renew: !w.expand, Expand: w.expand}}
	v.Task = roll.Task{Type: roll.RollVolumes, Desired: w.stop, Soak: soak, Begun: w.begun(), Proved: w.proved, Compared: true}
	addMembers(&v, 3)
	v.Workload = roll.Workload{
		Set: w.state, SetUID: w.uid(), OldSetUID: w.oldUID(), Orphaned: w.recorded, Kept: w.kept, Right: w.right || w.state != roll.SetPresent, Wrong: "x",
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
		v.Members[2].Pod = roll.Pod{}
	}
	m := &v.Members[1]
	if w.stage != untouched {
		m.Record = roll.Record{Phase: v1alpha1.TaskMemberInProgress, OldID: m.ID, OldPod: m.Pod.UID, OldClaims: map[string]string{m.Claims[0].Name: m.Claims[0].UID}}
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
		Exists: w.state == roll.SetPresent || w.state == roll.SetDeleting, Gone: w.state == roll.SetAbsent, Leaving: w.state == roll.SetDeleting,
		UID: w.uid(), OldUID: w.oldUID(), Recorded: w.recorded, Kept: w.kept, AsWanted: w.right, Held: w.held, Rolling: w.rolling,
		AllPods: w.allPods, Owned: w.owned || !w.allPods, Current: w.current || !w.allPods, Well: w.allPods && w.stage != begunDying && w.stage != begunStopping,
		Alone: !w.operation && !w.unread && (!w.druid || w.suspended || w.ours), Full: !w.druid || w.full, Proved: w.proved || w.expand,
		Leftovers: w.ours || w.canary != roll.CanaryNone && w.canary != roll.CanaryLeaving, Stop: w.stop != v1alpha1.DesiredRun, Begun: w.begun(), Past: w.past(), Replaces: !w.expand,
	}
}

// past says whether the member is past its point of no return. Growth in place has one only where a pod is stopped.
func (w *setWorld) past() bool {
	return w.stage == begunStopping || w.stage == begunDying && !w.expand
}

func (w *setWorld) judge(d roll.Decision) error {
	switch {
	case d.Kind == roll.Done || d.Kind == roll.Refuse:
		return oracle.JudgeSet(w.truth(), oracle.Finish, "")
	case d.Kind == roll.Wait && w.unread:
		return nil
	case d.Kind == roll.Wait:
		return oracle.JudgeSet(w.truth(), oracle.Idle, "")
	}
	verbs := map[roll.Name]oracle.SetVerb{roll.OrphanSet: oracle.Orphan, roll.CreateSet: oracle.Create, roll.RestoreStrategy: oracle.Restore,
		roll.DeleteClaim: oracle.Take, roll.EvictPod: oracle.Remove, roll.DeletePod: oracle.Remove, roll.BeginMember: oracle.Next}
	if v, ok := verbs[d.Step.Name]; ok {
		return oracle.JudgeSet(w.truth(), v, d.Step.UID)
	}
	return nil
}

// take does what a step does.
func (w *setWorld) take(s roll.Step) error {
	switch s.Name {
	case roll.SuspendDruid:
		w.ours = true
	case roll.ReleaseDruid:
		w.ours, w.suspended = false, false
	case roll.ProveStorage:
		w.canary = roll.CanaryWaiting
	case roll.RemoveProof:
		w.canary = roll.CanaryLeaving
	case roll.SetCapacity:
		w.cap = true
	case roll.KeepManifest:
		w.kept, w.newUID = true, false
	case roll.OrphanSet:
		w.recorded, w.state = true, roll.SetDeleting
	case roll.CreateSet:
		w.state, w.newUID, w.right, w.held, w.owned = roll.SetPresent, true, true, true, false
	case roll.HoldStrategy:
		w.held, w.rolling = true, false
	case roll.RestoreStrategy:
		w.held, w.rolling = false, true
	case roll.BeginMember:
		w.stage = begunIntact
	case roll.DeleteClaim:
		w.stage = begunDying
	case roll.EvictPod, roll.DeletePod:
		w.stage = begunStopping
	case roll.GrowClaim, roll.FinishMember, roll.SkipMember:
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
	case w.state == roll.SetDeleting:
		w.state = roll.SetAbsent
	case w.canary == roll.CanaryWaiting:
		w.canary = roll.CanaryMounted
	case w.canary == roll.CanaryLeaving:
		w.canary, w.proved = roll.CanaryNone, true
	case w.state == roll.SetPresent && !w.owned:
		w.owned = true
	case w.state == roll.SetPresent && !w.allPods:
		w.allPods, w.current = true, true
	case w.stage == begunStopping && w.state == roll.SetPresent:
		w.stage = finished // its pod comes back, its claim is made again, it votes: see TestExhaustive
	}
	return *w != before
}

// justified says whether nothing can be done but by a person.
func (w *setWorld) justified(d roll.Decision) bool {
	if w.state == roll.SetUnknown || w.state == roll.SetAbsent && !(w.recorded && w.kept) {
		return true // without a set no pod comes back
	}
	switch d.Reason {
	case "NoStatefulSet":
		return !w.recorded && w.state == roll.SetDeleting
	case "SetRecreated":
		return w.state == roll.SetPresent && (w.newUID || w.stage != untouched)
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
	fail := func(w setWorld, d roll.Decision, format string, args ...any) {
		if failed++; failed > 5 {
			t.FailNow()
		}
		t.Errorf("%s\n%+v\ndecided: %s %s: %s", fmt.Sprintf(format, args...), w, d.Kind, d.Reason, d.Message)
	}
	decide := func(w setWorld) roll.Decision {
		d := roll.Decide(w.view())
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
			case d.Kind == roll.Act:
				if err := w.take(d.Step); err != nil {
					fail(w, d, "%v", err)
					return
				}
				continue
			case d.Kind == roll.Done, d.Kind == roll.Refuse && w.justified(d):
			case d.Kind == roll.Wait && w.pass():
				continue
			case d.Kind == roll.Wait && (w.justified(d) || d.Reason == "Paused"):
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
	canaries := []setWorld{{proved: true}, {}, {canary: roll.CanaryWaiting}, {canary: roll.CanaryMounted}, {canary: roll.CanaryLeaving}}
	podses := []setWorld{{owned: true, allPods: true, current: true}, {allPods: true, current: true}, {owned: true, current: true}, {owned: true, allPods: true}}
	for _, state := range []roll.SetState{roll.SetPresent, roll.SetDeleting, roll.SetAbsent, roll.SetUnknown} {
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
	there := w.state == roll.SetPresent || w.state == roll.SetDeleting
	switch {
	case (w.held || w.rolling) && w.state != roll.SetPresent, w.held && (w.rolling || !w.recorded && w.expand):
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
