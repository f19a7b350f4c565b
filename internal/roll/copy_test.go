package roll_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/internal/oracle"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

type podState int8

const (
	podGone podState = iota
	podRuns
	podStops
	podEnded
	placeholder
)

type copierState int8

const (
	noCopier copierState = iota
	inSync
	requested
	completed
	copierFailed
)

// copyWorld is member main-1 of three while its two claims are copied. Its steps take effect in parts, and only some time after they were decided.
type copyWorld struct {
	oracle.Copy
	pod    podState
	copier copierState
	// standIns: the claims of the new volumes exist. token: the last pass was requested for the present pod. saved: its result outlives the copier.
	standIns, token, saved bool
	// restarted: the pod is not the one from before the task. recorded: the task has the new volumes' names.
	restarted, recorded, failure, discarded, soaking bool
	desired                                          v1alpha1.TaskDesired
	// step is recorded, and not executed yet. samePod: the pod that it names is the present one. noPodNamed: it names none.
	taken               step.Name
	samePod, noPodNamed bool
	over                bool
	// prepared is true once the step PrepareCopies is done.
	prepared bool
}

var copyClaims = [2]string{"data-main-1", "wal-main-1"}

func (w copyWorld) view() view.View {
	v, _ := shape("task rollVolumes copy begun\nset right\nmembers 3 wal\nmember main-1 begun")
	v.Task.Desired, v.Task.Soak = w.desired, new(time.Duration)
	if v.Task.CopiesPrepared = w.prepared; w.Early {
		v.Members[2].EarlyCopy = &model.Copier{UID: "early", Started: true}
	}
	m := &v.Members[1]
	m.Record.Released, m.Record.Discarded, m.Record.LastStepAt, m.Record.Volumes = w.Released, w.discarded, v.Now, map[string]view.Volumes{}
	if w.failure {
		m.Record.Failure = "it has failed"
	}
	if w.soaking {
		m.Record.VotingSince = v.Now.Add(-time.Second)
	}
	if w.restarted {
		m.Pod.UID = "later-pod"
	}
	m.Pod.Terminating = w.pod == podStops || w.pod == podEnded
	c := model.Copy{Guarded: w.Guarded, GuardConfirmed: w.Guarded}
	if w.pod != podGone {
		c.Pod = model.HeldPod{UID: m.Pod.UID, Held: w.Held, Placeholder: w.pod == placeholder, Deleting: m.Pod.Terminating, Ended: !w.Runs}
	}
	if w.pod == podGone || w.pod == placeholder {
		m.Pod = view.Pod{}
	}
	if w.pod != podRuns {
		m.Answers, m.Votes, m.Serves, m.Pod.Ready = false, false, false, false
	}
	token := map[bool]string{true: c.Pod.UID, false: "earlier-pod"}[w.token]
	if w.copier != noCopier {
		c.Copier = model.Copier{UID: "copier", InSync: w.copier == inSync, Final: w.copier == copierFailed, Failure: "no room"}
	}
	if w.copier == requested || w.copier == completed {
		c.Copier.Requested, c.Copier.Stale = token, !w.token
	}
	if w.copier == completed || w.copier == noCopier && w.saved {
		c.Copier.Completed = token
	}
	policy := map[bool]string{true: "Retain", false: "Delete"}[w.Retained]
	for i, name := range copyClaims {
		volumes := [3]string{oracle.Old: "old-" + name, oracle.New: "new-" + name}
		claim := model.CopiedClaim{Claim: model.BoundClaim{Name: name, Volume: volumes[w.Claims[i]], Bound: w.Claims[i] != oracle.None, ReclaimPolicy: policy}}
		if w.standIns {
			claim.StandIn = model.BoundClaim{UID: "stand-in", Volume: volumes[oracle.New], Bound: true, ReclaimPolicy: policy}
		}
		c.Claims, m.Claims[i].Right = append(c.Claims, claim), w.Claims[i] == oracle.New
		m.Record.Volumes[name] = view.Volumes{Old: volumes[oracle.Old], New: map[bool]string{true: volumes[oracle.New]}[w.recorded]}
	}
	m.Copy = c
	return v
}

// setPod gives the member another pod, or none.
func (w *copyWorld) setPod(to podState) {
	w.pod, w.Runs, w.Held, w.restarted, w.token, w.samePod = to, to == podRuns, to == placeholder, true, false, false
}

// kubernetes does what the kubelet, the StatefulSet's controller and the copier do by themselves.
func (w *copyWorld) kubernetes() error {
	switch {
	case w.pod == podStops:
		w.pod, w.Runs = podEnded, false
	case (w.pod == podEnded || w.pod == placeholder) && !w.Held:
		w.setPod(podGone)
	case w.pod == podGone && !(w.Guarded && slices.Contains(w.Claims[:], oracle.None)):
		if err := w.JudgeStart(); err != nil {
			return err
		}
		w.setPod(podRuns)
		for i, on := range w.Claims {
			w.Stale[i][1-on] = true
		}
	case w.copier == requested && !w.Runs:
		w.copier = completed
		for i := range w.Claims {
			w.Stale[i][oracle.New] = w.Stale[i][oracle.Old]
		}
	}
	return nil
}

// decide records the next step.
func (w *copyWorld) decide() error {
	d := engine.Decide(w.view())
	switch taken := d.Step.Name; {
	case d.Kind == decision.KindWait:
	case d.Kind != decision.KindAct, taken == step.FinishMember:
		w.over = true
		return w.JudgeEnd(taken == step.FinishMember)
	case taken == step.AbandonCopy:
		w.failure = true
	case taken.Records():
		w.soaking = taken == step.BeginSoak
	default:
		w.taken, w.samePod, w.noPodNamed = taken, d.Step.UID != "", d.Step.UID == ""
		w.recorded, w.Released = w.recorded || taken == step.RetainCopy, w.Released || taken == step.StartOnCopy
		if taken == step.EvictPod {
			return w.JudgeStop()
		}
	}
	return nil
}

// execute carries out one part of the recorded step. It checks only that the pod is the one that was meant, and still held.
func (w *copyWorld) execute() error {
	taken, stopped := w.taken, w.samePod && w.Held && !w.Runs
	switch w.taken = ""; taken {
	case step.StartCopy:
		w.copier, w.standIns = inSync, true
	case step.PrepareCopies:
		w.prepared, w.Early = true, true
	case step.DiscardEarlyCopies:
		w.Early = false
	case step.RetainCopy:
		w.Retained = true
	case step.HoldMember:
		if !w.Guarded {
			w.Guarded = true
		} else if w.samePod && w.pod == podRuns {
			w.Held = true
		} else if w.pod == podGone && w.noPodNamed {
			w.setPod(placeholder)
		}
	case step.EvictPod:
		if w.samePod && w.pod == podRuns {
			w.pod = podStops
		}
	case step.CompleteCopy:
		if stopped {
			w.copier, w.token = requested, true
		}
	case step.SwitchVolumes, step.RevertVolumes:
		return w.bind(map[bool]oracle.Volume{true: oracle.New}[taken == step.SwitchVolumes], stopped)
	case step.StartOnCopy, step.ReleaseMember:
		if w.Held {
			w.Held = false
		} else {
			w.Guarded, w.saved = false, false
		}
	case step.DiscardCopy:
		w.copier, w.standIns, w.discarded = noCopier, false, true
	default:
		return fmt.Errorf("step %s is not expected", taken)
	}
	return nil
}

func (w *copyWorld) bind(to oracle.Volume, stopped bool) error {
	if w.copier != noCopier {
		w.saved, w.copier = w.copier == completed, noCopier
		return nil
	}
	w.standIns = false
	for i, has := range w.Claims {
		switch {
		case has == oracle.None:
			w.Claims[i] = to
			return nil
		case has != to && stopped:
			err := w.JudgeUnbind(i, to)
			w.Claims[i] = oracle.None
			return err
		case has != to:
			return nil
		}
	}
	return nil
}

// task takes the task's next move.
func (w *copyWorld) task() error {
	if w.taken != "" {
		return w.execute()
	}
	return w.decide()
}

// copyMoves is all that can happen at any moment.
var copyMoves = []struct {
	name string
	do   func(w *copyWorld) error
}{
	{"task", (*copyWorld).task},
	{"Kubernetes", (*copyWorld).kubernetes},
	{"the controller crashes", func(w *copyWorld) error { w.taken = ""; return nil }},
	{"the finalizer is removed", func(w *copyWorld) error { w.Held = false; return nil }},
	{"abort", func(w *copyWorld) error { w.desired = v1alpha1.DesiredAborted; return nil }},
	{"pause or resume", func(w *copyWorld) error {
		if w.desired != v1alpha1.DesiredAborted {
			w.desired = map[bool]v1alpha1.TaskDesired{true: v1alpha1.DesiredPaused, false: v1alpha1.DesiredRun}[w.desired == v1alpha1.DesiredRun]
		}
		return nil
	}},
	{"the pod is deleted", func(w *copyWorld) error {
		if w.pod == podRuns {
			w.pod = podStops
		}
		return nil
	}},
	{"the copier is deleted", func(w *copyWorld) error { w.copier = noCopier; return nil }},
	{"the copier fails", func(w *copyWorld) error {
		if w.copier == inSync || w.copier == requested {
			w.copier = copierFailed
		}
		return nil
	}},
}

func (w *copyWorld) move(do func(*copyWorld) error) error {
	err := do(w)
	w.Copier = w.copier != noCopier || w.standIns
	return err
}

// TestCopyExhaustive visits every state that a member's copy can reach by any order of steps and faults. The oracle judges each move, and from
// each state the task must end once the faults stop.
func TestCopyExhaustive(t *testing.T) {
	start := copyWorld{pod: podRuns, desired: v1alpha1.DesiredRun}
	start.Runs, start.Stale = true, [2][2]bool{{oracle.New: true}, {oracle.New: true}}
	paths, ends := map[copyWorld]string{start: ""}, map[copyWorld]bool{}
	outcomes := map[[2]oracle.Volume]int{}
	for queue := []copyWorld{start}; len(queue) > 0; queue = queue[1:] {
		from := queue[0]
		if from.over {
			outcomes[from.Claims]++
			continue
		}
		if err := from.mustEnd(ends); err != nil {
			t.Fatalf("%v\nin %+v\nafter%s", err, from, paths[from])
		}
		for _, move := range copyMoves {
			to := from
			err := to.move(move.do)
			if _, seen := paths[to]; seen && err == nil {
				continue
			}
			paths[to], queue = fmt.Sprintf("%s\n  %s %s", paths[from], move.name, to.taken), append(queue, to)
			if err != nil {
				t.Fatalf("%v\nin %+v\nafter%s", err, from, paths[to])
			}
		}
	}
	if outcomes[[2]oracle.Volume{oracle.New, oracle.New}] == 0 || outcomes[[2]oracle.Volume{oracle.Old, oracle.Old}] == 0 {
		t.Errorf("the claims end as %v, and not both on the new and on the old volumes", outcomes)
	}
	t.Logf("%d states", len(paths))
}

// mustEnd runs the task without further faults. ends are states from which it is known to end.
func (w copyWorld) mustEnd(ends map[copyWorld]bool) error {
	if w.desired == v1alpha1.DesiredPaused {
		w.desired = v1alpha1.DesiredRun
	}
	var way []copyWorld
	for !w.over && !ends[w] {
		if way = append(way, w); len(way) > 100 {
			return fmt.Errorf("rule 14: the task does not end: %+v", engine.Decide(w.view()))
		}
		if err := errors.Join(w.move((*copyWorld).task), w.move((*copyWorld).kubernetes)); err != nil {
			return err
		}
	}
	for _, state := range way {
		ends[state] = true
	}
	return nil
}

// TestCopyOfEarlierPod: a last pass counts only for the pod after whose end it ran. The exhaustive test can't reach this state, which needs a
// controller that is away while somebody releases the member and another pod is held.
func TestCopyOfEarlierPod(t *testing.T) {
	for token, want := range map[bool]step.Name{true: step.SwitchVolumes, false: step.CompleteCopy} {
		w := copyWorld{pod: podEnded, copier: completed, standIns: true, recorded: true, token: token, desired: v1alpha1.DesiredRun}
		w.Held, w.Guarded, w.Retained, w.Claims = true, true, true, [2]oracle.Volume{oracle.Old, oracle.Old}
		if d := engine.Decide(w.view()); d.Step.Name != want {
			t.Errorf("the pass was for the present pod: %t; it is %s: %s; want %s", token, d.Reason, d.Message, want)
		}
	}
}
