package roll_test

import (
	"fmt"
	"iter"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/internal/oracle"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// TestExhaustive looks at every state that clusters of 1, 3 and 5 members can be in during a task: every member of those that are
// not in progress is healthy, lagging, down, a learner, unstarted, about to lose its claim or unknown, and done or still to
// be done; none or one is in progress, at each stage; none or any member leads. In each
//
//   - an oracle that knows nothing of Decide judges what is decided: while the task is to run, is paused, and is aborted;
//   - the task is carried on to its end in a world where nothing goes wrong any more, and every step is judged again. It must
//     come to its end, and every member be as wanted.
//
// That is repeated after each fault: a member dies, lags, or can't be asked, a person deletes a claim or a pod, leadership moves or
// is lost, somebody makes the set again from the old template; and in each fog, which hides a part of the cluster.
//
// 'make test' leaves out the clusters of 5 members.
// What only the soak checks: with 5 members, the fog, carrying an aborted task on to its end, and faults or being stopped where more
// than two members other than the one in progress are in trouble already.
//
// Members that only differ by their ordinals are not told apart, so that each state is looked at in one order of the members.
// Left out are memberships without a voter, and leaders that are none, which etcd does not permit.
func TestExhaustive(t *testing.T) {
	var states, decisions atomic.Int64
	t.Run("all", func(t *testing.T) {
		for _, typ := range []view.Type{view.RollPods, view.RollVolumes, view.Defragment} {
			for _, n := range tier.Bound([]int{1, 3}, []int{1, 3, 5}) {
				t.Run(fmt.Sprintf("%s/%d", typ, n), func(t *testing.T) {
					t.Parallel()
					c := newChecker(typ, n)
					for w := range c.states() {
						c.all(t, w)
						if c.failed > 3 {
							t.Fatal("…")
						}
					}
					if c.seen < atLeast[n] {
						t.Errorf("only %d states were looked at: that proves nothing", c.seen)
					}
					states.Add(int64(c.seen))
					decisions.Add(int64(c.decisions))
					t.Logf("%d states, %d of them reached by steps, time and faults; %d decisions; %d times a person had to finish what it had begun, and %d times it took the quorum's data away", c.seen, len(c.good[0])+len(c.good[1]), c.decisions, c.helped, c.lost)
				})
			}
		}
	})
	t.Logf("%d states, %d decisions", states.Load(), decisions.Load())
}

// atLeast are how many states there must be at least of a size: fewer would prove nothing.
var atLeast = map[int]int{1: 60, 3: 10_000, 5: 300_000}

// checker checks the states of one type and size.
type checker struct {
	typ view.Type
	n   int
	// good are states from which the task comes to its end, by what is desired of it.
	good                                  [2]map[key]struct{}
	viewer                                viewer
	path                                  []key
	truth                                 [size]oracle.Member
	seen, decisions, helped, lost, failed int
}

func newChecker(typ view.Type, n int) *checker {
	return &checker{typ: typ, n: n, good: [2]map[key]struct{}{{}, {}}}
}

// fail reports a fault, and the state in which it is.
func (c *checker) fail(t *testing.T, w *world, d *decision.Decision, format string, args ...any) {
	t.Helper()
	c.failed++
	t.Errorf("%s\n%s\ndecided: %s %s rule %d: %s", fmt.Sprintf(format, args...), w, d.Kind, d.Reason, d.Rule, d.Message)
}

// decide decides, and has that judged.
func (c *checker) decide(t *testing.T, w *world) decision.Decision {
	c.decisions++
	d := engine.Decide(c.viewer.view(w))
	if err := w.judge(&d, c.truth[:]); err != nil {
		c.fail(t, w, &d, "%v", err)
	}
	return d
}

// all checks a state: as it is, stopped, in fog, and after each fault.
func (c *checker) all(t *testing.T, w world) {
	c.seen++
	c.progress(t, w)
	few := c.n < 5
	if !few && !soaking && c.troubles(&w) > 2 {
		return
	}
	for _, stop := range []v1alpha1.TaskDesired{v1alpha1.DesiredPaused, v1alpha1.DesiredAborted} {
		w := w
		w.stop = stop
		if d := c.decide(t, &w); stop == v1alpha1.DesiredPaused && d.Kind == decision.KindDone {
			c.fail(t, &w, &d, "a paused task ends")
		}
		if (few || soaking) && stop == v1alpha1.DesiredAborted {
			c.progress(t, w)
		}
	}
	for f := clear + 1; (few || soaking) && f < fogs; f++ {
		w := w
		w.fog = f
		c.decide(t, &w)
	}
	for after := range c.faults(w) {
		c.progress(t, after)
	}
}

// troubles is how many members are not healthy, apart from the one in progress.
func (c *checker) troubles(w *world) int {
	n := 0
	for i := range w.n {
		if m := &w.m[i]; m.record != inProgress && !m.healthy() {
			n++
		}
	}
	return n
}

// progress carries a task on to its end.
func (c *checker) progress(t *testing.T, w world) {
	good := c.good[0]
	if w.stop == v1alpha1.DesiredAborted {
		good = c.good[1]
	}
	path := c.path[:0]
	for step := 0; ; step++ {
		k := w.sorted()
		if _, ok := good[k]; ok {
			break
		}
		path = append(path, k)
		d := c.decide(t, &w)
		if step > 400 {
			c.fail(t, &w, &d, "the task goes round in circles")
			return
		}
		switch d.Kind {
		case decision.KindAct:
			if err := w.take(d.Step); err != nil {
				c.fail(t, &w, &d, "%v", err)
				return
			}
			continue
		case decision.KindWait:
			if w.pass() {
				continue
			}
			if w.help() {
				c.helped++
				continue
			}
			switch {
			case w.lost():
				c.lost++
			case w.n == 1 && w.typ == view.RollVolumes:
				// It is refused, so that no such task is ever begun.
			default:
				c.fail(t, &w, &d, "the task waits for ever")
				return
			}
		case decision.KindRefuse:
			if !c.justified(&w, &d) {
				c.fail(t, &w, &d, "the task fails without need")
				return
			}
		case decision.KindDone:
			if w.stop == v1alpha1.DesiredRun && !c.finished(&w) {
				c.fail(t, &w, &d, "the task ends, and members are not as wanted")
				return
			}
		}
		break
	}
	for _, k := range path {
		good[k] = struct{}{}
	}
	c.path = path
}

// justified says whether a task may fail.
func (c *checker) justified(w *world, d *decision.Decision) bool {
	if d.NeedsPerson { // In this world, only a PVC that somebody has deleted needs a person.
		return !w.begun() && slices.ContainsFunc(w.m[:w.n], mem.dying)
	}
	switch d.Reason {
	case "SingleMember":
		return w.n == 1
	case "SetRecreated":
		return w.recreated
	case "WrongVolume":
		return slices.ContainsFunc(w.m[:w.n], func(m mem) bool { return m.record == inProgress && m.claim == wrongClaim })
	case "NotDefragmented":
		return slices.ContainsFunc(w.m[:w.n], func(m mem) bool { return m.record == inProgress && m.fat && m.tries > 1 })
	default:
		return false
	}
}

// finished says whether all members are as wanted, and vote.
func (c *checker) finished(w *world) bool {
	return !slices.ContainsFunc(w.m[:w.n], func(m mem) bool {
		switch {
		case m.record != done:
			return true
		case c.typ == view.RollVolumes:
			return m.claim != newClaim || m.list != voter
		case c.typ == view.RollPods:
			return !m.newPod
		default:
			return m.fat
		}
	})
}

// states are all states of the type and size, each once.
func (c *checker) states() iter.Seq[world] {
	others, current := kinds(c.typ), stages(c.typ)
	return func(yield func(world) bool) {
		w := world{typ: c.typ, n: c.n, stop: v1alpha1.DesiredRun}
		ok := multisets(len(others), c.n, func(chosen []int) bool {
			for i, k := range chosen {
				w.m[i] = others[k]
			}
			return leaders(w, yield)
		})
		if !ok {
			return
		}
		multisets(len(others), c.n-1, func(chosen []int) bool {
			for i, k := range chosen {
				w.m[i+1] = others[k]
			}
			for _, m := range current {
				w.m[0] = m
				if !leaders(w, yield) {
					return false
				}
			}
			return true
		})
	}
}

// leaders are a state with each of its members as the leader, and with none.
func leaders(w world, yield func(world) bool) bool {
	if !slices.ContainsFunc(w.m[:w.n], func(m mem) bool { return m.list == voter || m.list == unstartedVoter }) {
		return true
	}
	if !yield(w) {
		return false
	}
	for i := range w.n {
		if i > 0 && w.m[i] == w.m[i-1] || w.m[i].list != voter {
			continue // the same by symmetry, or none that could lead
		}
		led := w
		led.m[i].leads = true
		if !yield(led) {
			return false
		}
	}
	return true
}

// multisets are all ways to choose k of n with repetition, each in ascending order.
func multisets(n, k int, yield func([]int) bool) bool {
	chosen := make([]int, k)
	var choose func(at, from int) bool
	choose = func(at, from int) bool {
		if at == k {
			return yield(chosen)
		}
		for i := from; i < n; i++ {
			chosen[at] = i
			if !choose(at+1, i) {
				return false
			}
		}
		return true
	}
	return choose(0, 0)
}

// kinds are the states of a member that is not in progress.
func kinds(typ view.Type) []mem {
	var ms []mem
	for _, record := range []uint8{pending, done} {
		ok := mem{record: record, list: voter, asked: serves, pod: running, fat: record == pending}
		dying := ok
		dying.claim = oldDying
		if record == done {
			ok.newPod, ok.newID = true, true
			dying = ok
			ok.claim, dying.claim = newClaim, newDying
		}
		with := func(list, asked uint8) mem { m := ok; m.list, m.asked = list, asked; return m }
		ms = append(ms, ok, with(voter, lagging), with(voter, down), with(voter, unknown),
			with(learner, lagging), with(unstartedVoter, down), with(unstartedLearner, down), dying)
	}
	if typ != view.RollVolumes {
		// The claims are nobody's business here: they are all old ones.
		for i := range ms {
			switch ms[i].claim {
			case newClaim:
				ms[i].claim, ms[i].newID = oldClaim, false
			case newDying:
				ms[i].claim, ms[i].newID = oldDying, false
			}
		}
	}
	return ms
}

// stages are the states of a member that is in progress.
func stages(typ view.Type) []mem {
	base := mem{record: inProgress, list: voter, asked: serves, pod: running, fat: true}
	var ms []mem
	add := func(change func(*mem)) {
		m := base
		change(&m)
		ms = append(ms, m)
	}
	for asked := range uint8(unknown + 1) {
		switch typ {
		case view.Defragment:
			for _, fat := range []bool{true, false} {
				for tries := range uint8(3) {
					add(func(m *mem) { m.asked, m.fat, m.tries = asked, fat, tries })
				}
			}
			continue
		case view.RollPods:
			add(func(m *mem) { m.asked = asked })
			for vote := range uint8(soaked + 1) {
				add(func(m *mem) { m.asked, m.newPod, m.vote = asked, true, vote })
			}
			continue
		}
		for _, claim := range []uint8{oldClaim, oldRetained, oldDying, oldDyingRetained} {
			add(func(m *mem) { m.asked, m.claim = asked, claim })
			if claim >= oldDying && asked != lagging {
				// The set's controller has bound the dying claim again.
				add(func(m *mem) { m.asked, m.claim, m.newPod = asked, claim, true })
			}
		}
		for vote := range uint8(soaked + 1) {
			if vote == soaked && asked != serves {
				continue // it makes no difference how long a member did that does not
			}
			add(func(m *mem) { m.asked, m.claim, m.newPod, m.newID, m.vote = asked, newClaim, true, true, vote })
		}
		for _, claim := range []uint8{newDying, wrongClaim} {
			add(func(m *mem) { m.asked, m.claim, m.newPod, m.newID, m.vote = asked, claim, true, true, voting })
		}
	}
	switch typ {
	case view.Defragment:
		add(func(m *mem) { m.claim = oldDying })
	case view.RollPods:
		add(func(m *mem) { m.claim = oldDying })
		add(func(m *mem) { m.pod, m.asked = terminating, down })
		add(func(m *mem) { m.pod, m.asked = noPod, down })
		add(func(m *mem) { m.pod, m.asked, m.newPod = starting, down, true })
	case view.RollVolumes:
		for _, claim := range []uint8{oldClaim, oldRetained, oldDying, oldDyingRetained} {
			add(func(m *mem) { m.claim, m.pod, m.asked = claim, terminating, down })
		}
		for _, claim := range []uint8{oldClaim, oldRetained, noClaim, unbound} {
			add(func(m *mem) { m.claim, m.pod, m.asked = claim, noPod, down })
		}
		for _, claim := range []uint8{oldClaim, oldRetained, oldDyingRetained, noClaim, unbound, newClaim} {
			add(func(m *mem) { m.claim, m.pod, m.asked, m.newPod = claim, starting, down, true })
		}
		for _, claim := range []uint8{newClaim, wrongClaim} {
			for _, lost := range []mem{{list: voter, asked: down}, {list: unlisted, asked: down}, {list: unstartedLearner, asked: down, newID: true}, {list: learner, asked: lagging, newID: true}, {list: unstartedVoter, asked: down, newID: true}} {
				add(func(m *mem) {
					m.claim, m.newPod = claim, true
					m.list, m.asked, m.newID = lost.list, lost.asked, lost.newID
				})
			}
		}
	}
	return ms
}

// faults are a state after each fault.
func (c *checker) faults(w world) iter.Seq[world] {
	return func(yield func(world) bool) {
		for i := range w.n {
			if i > 0 && w.m[i] == w.m[i-1] {
				continue
			}
			for f := range 6 {
				after := w
				m := &after.m[i]
				switch f {
				case 0, 1, 2:
					if m.asked = [...]uint8{down, lagging, unknown}[f]; m.pod != running {
						continue
					}
				case 3:
					m.deleteClaim()
				case 4:
					m.deletePod()
				case 5:
					for j := range after.n {
						after.m[j].leads = i == j
					}
				}
				if after.m != w.m && !yield(after) {
					return
				}
			}
		}
		after := w
		for j := range after.n {
			after.m[j].leads = false
		}
		if after.m != w.m && !yield(after) {
			return
		}
		if w.typ == view.RollVolumes {
			after := w
			after.recreated = true
			yield(after)
		}
	}
}

// soaking says that TestExhaustive leaves nothing out, which takes minutes.
var soaking = tier.Soaking()
