package roll_test

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/internal/oracle"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// The world in which Decide is tried: a cluster of which every member is a few small numbers, so that millions of them can be
// looked at. What a step does in it and what time does is written here from what Kubernetes and etcd do, and not from Plan.

// What the task has recorded of a member.
const (
	pending = iota
	inProgress
	done
)

// What the membership has of a member.
const (
	unlisted = iota
	voter
	learner
	unstartedLearner
	unstartedVoter
)

// What comes of asking a member.
const (
	serves = iota
	lagging
	down
	unknown
)

// A member's claim: the one from before the task, or another one. Only the old one can be unretained: what is new is made
// retained where it was, and the new class of this world retains.
const (
	oldClaim = iota
	oldRetained
	oldDying
	oldDyingRetained
	noClaim
	unbound
	newClaim
	newDying
	wrongClaim // made by a set with the old template
	wrongDying
)

// A member's pod.
const (
	noPod = iota
	terminating
	starting
	running
)

// Since when a member is seen to vote.
const (
	notVoting = iota
	voting
	soaked
)

// mem is a member.
type mem struct {
	record, list, asked, claim, pod uint8
	// newPod says that the pod is another one than before the task, newID that the membership has it under another ID.
	newPod, newID bool
	vote          uint8
	// fat says that its database is worth defragmenting, tries how often that was begun.
	fat   bool
	tries uint8
	leads bool
}

// code orders members, and is equal for equal ones only.
func (m *mem) code() uint64 {
	c := uint64(m.record)<<19 | uint64(m.list)<<16 | uint64(m.claim)<<12 | uint64(m.asked)<<10 | uint64(m.pod)<<8 | uint64(m.vote)<<6 | uint64(m.tries)<<4
	if m.newPod {
		c |= 8
	}
	if m.newID {
		c |= 4
	}
	if m.fat {
		c |= 2
	}
	if m.leads {
		c |= 1
	}
	return c
}

func (m mem) dying() bool {
	return m.claim == oldDying || m.claim == oldDyingRetained || m.claim == newDying || m.claim == wrongDying
}
func (m mem) fresh() bool { return m.claim >= newClaim }
func (m mem) bound() bool { return m.claim != noClaim && m.claim != unbound }

// data says that all its data is there: a new claim has it when its member votes under a new ID.
func (m mem) data() bool { return m.bound() && (!m.fresh() || m.list == voter && m.newID) }

// healthy says that it counts for the quorum, in truth.
func (m mem) healthy() bool {
	return m.list == voter && m.asked == serves && m.pod == running && !m.dying()
}

// size is how many members a world can have.
const size = 5

// world is a cluster and a task.
type world struct {
	typ  view.Type
	n    int
	m    [size]mem
	fog  fog
	stop v1alpha1.TaskDesired
	// recreated says that somebody has made the set again from the old template.
	recreated, compared bool
}

// fog is what hides or disturbs the cluster.
type fog uint8

const (
	clear fog = iota
	noMembership
	split
	operation
	strangers
	unread
	podsHidden   // of the member that is in progress, or the first
	claimsHidden // likewise
	fogs
)

// key is what tells worlds of a type and size apart in which different things can happen: 21 bits of each member, and two.
type key [2]uint64

// sorted puts the members in order: which is which makes no difference.
func (w *world) sorted() (k key) {
	var codes [size]uint64
	for i := range w.n {
		codes[i] = w.m[i].code()
	}
	for i := 1; i < w.n; i++ {
		for j := i; j > 0 && codes[j] < codes[j-1]; j-- {
			codes[j], codes[j-1] = codes[j-1], codes[j]
			w.m[j], w.m[j-1] = w.m[j-1], w.m[j]
		}
	}
	k[0] = codes[0]<<42 | codes[1]<<21 | codes[2]
	k[1] = codes[3]<<21 | codes[4]
	if w.recreated {
		k[1] |= 1 << 62
	}
	if w.compared {
		k[1] |= 1 << 63
	}
	return k
}

func (w *world) String() string {
	s := fmt.Sprintf("%s n=%d stop=%s fog=%d recreated=%t compared=%t", w.typ, w.n, w.stop, w.fog, w.recreated, w.compared)
	for i, m := range w.m[:w.n] {
		s += fmt.Sprintf("\n  %s: %s %s asked=%s claim=%s pod=%s newPod=%t newID=%t vote=%d fat=%t tries=%d leads=%t", names[i],
			[...]string{"pending", "inProgress", "done"}[m.record],
			[...]string{"unlisted", "voter", "learner", "unstartedLearner", "unstartedVoter"}[m.list],
			[...]string{"serves", "lagging", "down", "unknown"}[m.asked],
			[...]string{"old", "oldRetained", "oldDying", "oldDyingRetained", "none", "unbound", "new", "newDying", "wrong", "wrongDying"}[m.claim],
			[...]string{"none", "terminating", "starting", "running"}[m.pod], m.newPod, m.newID, m.vote, m.fat, m.tries, m.leads)
	}
	return s
}

var (
	names     = [size]string{"m-0", "m-1", "m-2", "m-3", "m-4"}
	claimName = [size]string{"data-m-0", "data-m-1", "data-m-2", "data-m-3", "data-m-4"}
	oldClaims [size]map[string]string
	now       = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	phases    = [...]v1alpha1.TaskMemberPhase{v1alpha1.TaskMemberPending, v1alpha1.TaskMemberInProgress, v1alpha1.TaskMemberDone}
	listings  = [...]view.Listing{view.NotListed, view.Voter, view.Learner, view.UnstartedLearner, view.Unstarted}
)

const (
	oldUID, newUID = "old", "new"
	soak           = 30 * time.Second
)

func init() {
	for i := range oldClaims {
		oldClaims[i] = map[string]string{claimName[i]: oldUID}
	}
}

func uid(isNew bool) string {
	if isNew {
		return newUID
	}
	return oldUID
}

// viewer makes Views, and uses the same memory each time.
type viewer struct {
	members [size]view.Member
	claims  [size][1]view.Claim
}

func (r *viewer) view(w *world) view.View {
	v := view.View{
		Now: now, Wanted: w.n, Members: r.members[:w.n],
		Task: view.Task{Type: w.typ, Desired: w.stop, Begun: w.begun(), Soak: &explicitSoak, MinimumFree: 0.1, Proved: true, Compared: w.compared, AllowDowntime: true},
		Workload: view.Workload{
			Set: view.SetPresent, SetUID: newUID, OldSetUID: oldUID, Orphaned: w.typ == view.RollVolumes, Kept: true, Right: !w.recreated, Seen: true,
			Parallel: true, Keeper: "Agent", ReadinessProbe: true, Budgets: budgets, Spare: 1,
		},
	}
	v.Task.Image.Compared = true // as equalHashes
	v.Task.FileCheckBegun = true // this world has no files
	hidden := w.hidden()
	for i := range w.n {
		m, o := &w.m[i], &r.members[i]
		*o = view.Member{
			Name: names[i], Wanted: true, Task: true, Listed: listings[m.list], ID: uid(m.newID), Version: "3.6.12",
			Answers: m.pod == running && m.asked <= lagging, Serves: m.pod == running && m.asked == serves && m.list != learner && m.list != unstartedLearner,
			Unknown: m.asked == unknown, DB: 100 << 20, DBInUse: 99 << 20, Free: 1 << 30,
			Pod: view.Pod{
				Exists: m.pod != noPod, UID: uid(m.newPod), Terminating: m.pod == terminating, Pending: m.pod == starting, Age: time.Minute,
				Ready: m.ready(), Class: class(m), Current: m.newPod, Owned: true,
			},
			Record: view.Record{Phase: phases[m.record], Defragmented: int(m.tries), Comparison: equalHashes},
		}
		o.Votes = o.Answers && (m.list == voter || m.list == unstartedVoter)
		if m.pod == noPod {
			o.Pod = view.Pod{}
		}
		if m.fat {
			o.DBInUse = 10 << 20
		}
		if m.record != pending {
			o.Record.OldID, o.Record.OldPod, o.Record.OldClaims = oldUID, oldUID, oldClaims[i]
		}
		switch m.vote {
		case voting:
			o.Record.VotingSince = now
		case soaked:
			o.Record.VotingSince = now.Add(-soak)
		}
		if m.claim != noClaim {
			c := &r.claims[i][0]
			*c = view.Claim{Name: claimName[i], UID: uid(m.claim >= unbound), Terminating: m.dying(), Right: m.claim == newClaim || m.claim == newDying || m.claim == unbound,
				Fresh: m.claim >= unbound, Retained: m.claim != oldClaim && m.claim != oldDying}
			if c.Bound = m.bound(); c.Bound {
				c.Volume = "pv"
			}
			o.Claims = r.claims[i][:]
		}
		v.Membership.Known = v.Membership.Known || o.Serves && m.list == voter
		switch m.list {
		case voter, unstartedVoter:
			v.Membership.Voters++
		case learner, unstartedLearner:
			v.Membership.Learners++
		}
		if m.leads {
			v.Membership.Leader = names[i]
		}
		if i == hidden {
			o.Pod.Unknown, o.ClaimsUnknown = w.fog == podsHidden, w.fog == claimsHidden
		}
	}
	switch w.fog {
	case noMembership:
		v.Membership.Known = false
	case split:
		v.Membership.Split = "x"
	case operation:
		v.Operation = "x"
	case strangers:
		v.Membership.Strangers = []string{"x"}
	case unread:
		v.Unread = "x"
	}
	return v
}

// equalHashes: no data differs in this world. The executor's simulation has data that does.
var equalHashes = &v1alpha1.TaskComparison{ComparedAt: metav1.NewTime(now)}

var explicitSoak = soak

var budgets = []string{"pdb"}

// hidden is whose pod or claims are hidden. -1: nobody's.
func (w *world) hidden() int {
	if w.fog != podsHidden && w.fog != claimsHidden {
		return -1
	}
	return max(0, w.current())
}

func (w *world) current() int {
	return slices.IndexFunc(w.m[:w.n], func(m mem) bool { return m.record == inProgress })
}

func (m *mem) ready() bool {
	return m.pod == running && (m.asked == serves || m.asked == unknown) && m.list == voter
}

func class(m *mem) view.PodClass {
	switch {
	case m.pod == starting:
		return view.PodStarting
	case m.asked == down:
		return view.PodDead
	default:
		return view.PodAlive
	}
}

// truth is the world for the oracle.
func (w *world) truth(members []oracle.Member) oracle.Cluster {
	c := oracle.Cluster{Clear: w.fog == clear || w.fog == podsHidden || w.fog == claimsHidden, Set: true, Stop: w.stop != v1alpha1.DesiredRun,
		Replaces: w.typ == view.RollVolumes, Downtime: true, Members: members[:w.n]}
	known := false
	hidden := w.hidden()
	for i := range w.n {
		m := &w.m[i]
		known = known || m.list == voter && m.asked == serves && m.pod == running
		if m.leads {
			c.Leader = names[i]
		}
		members[i] = oracle.Member{
			Name: names[i], Votes: m.list == voter || m.list == unstartedVoter, Learner: m.list == learner || m.list == unstartedLearner,
			Unstarted: m.list == unstartedLearner || m.list == unstartedVoter, CaughtUp: m.asked == serves, Data: m.data(), Hidden: i == hidden,
			Runs: m.pod == running || m.pod == terminating, Ready: m.ready(), Leaving: m.pod == terminating, PodUID: uid(m.newPod),
			ClaimUID: uid(m.claim >= unbound), OldClaimUID: oldUID, Deleting: m.dying(), Safe: m.claim != oldClaim && m.claim != oldDying,
			InTask: true, Begun: m.record == inProgress, Past: w.past(m), Done: m.record == done, Due: w.due(m),
		}
	}
	c.Clear = c.Clear && known
	return c
}

// past says whether something irrevocable has happened to a member.
func (w *world) past(m *mem) bool {
	switch w.typ {
	case view.RollVolumes:
		return m.claim != oldClaim && m.claim != oldRetained
	case view.RollPods:
		return m.newPod || m.pod == noPod || m.pod == terminating
	default:
		return m.tries > 0 && m.asked != serves
	}
}

// due says whether a member is not as the task wants it.
func (w *world) due(m *mem) bool {
	switch w.typ {
	case view.RollVolumes:
		return m.claim != newClaim
	case view.RollPods:
		return !m.newPod
	default:
		return m.fat
	}
}

var verbs = map[step.Name]oracle.Verb{
	step.DeleteClaim: oracle.DeleteClaim, step.EvictPod: oracle.Evict, step.DeletePod: oracle.DeletePod,
	step.DefragmentMember: oracle.Defragment, step.TransferLeader: oracle.Transfer, step.BeginMember: oracle.Begin,
}

// judge has the oracle judge what was decided.
func (w *world) judge(d *decision.Decision, members []oracle.Member) error {
	s := oracle.Step{Member: d.Step.Member, To: d.Step.To, UID: d.Step.UID}
	switch d.Kind {
	case decision.KindAct:
		if s.Verb = verbs[d.Step.Name]; s.Verb == oracle.Nothing {
			return nil
		}
	case decision.KindDone, decision.KindRefuse:
		s.Verb = oracle.End
	default:
		return nil
	}
	return oracle.Judge(w.truth(members), s)
}

func (w *world) find(name string) *mem { return &w.m[slices.Index(names[:], name)] }

// take does what a step does, if what it is about is there.
func (w *world) take(s step.Step) error {
	if s.Member == "" {
		switch s.Name {
		case step.CompareHashes:
			w.compared = true
		case step.ReleaseDruid, step.RemoveProof:
		default:
			return fmt.Errorf("step %s has no place here", s.Name)
		}
		return nil
	}
	m := w.find(s.Member)
	switch s.Name {
	case step.BeginMember:
		// What is there now is what was there before the task touched it.
		*m = mem{record: inProgress, list: m.list, asked: m.asked, claim: m.claim, pod: m.pod, fat: m.fat, leads: m.leads}
		switch m.claim {
		case newClaim, wrongClaim:
			m.claim = oldRetained
		case newDying, wrongDying:
			m.claim = oldDyingRetained
		}
	case step.SkipMember, step.FinishMember:
		m.record, m.vote = done, notVoting
	case step.PostponeMember:
		m.record, m.vote = pending, notVoting
	case step.BeginSoak:
		m.vote = voting
	case step.RestartSoak:
		m.vote = notVoting
	case step.RetainVolume:
		switch m.claim {
		case oldClaim:
			m.claim = oldRetained
		case oldDying:
			m.claim = oldDyingRetained
		}
	case step.TransferLeader:
		m.leads = false
		w.find(s.To).leads = true
	case step.DeleteClaim:
		m.deleteClaim()
	case step.EvictPod, step.DeletePod:
		m.deletePod()
	case step.DefragmentMember:
		m.tries++
		m.fat = false
	default:
		return fmt.Errorf("step %s has no place here", s.Name)
	}
	return nil
}

func (m *mem) deleteClaim() {
	switch m.claim {
	case oldClaim:
		m.claim = oldDying
	case oldRetained:
		m.claim = oldDyingRetained
	case newClaim:
		m.claim = newDying
	case wrongClaim:
		m.claim = wrongDying
	case unbound:
		m.claim = noClaim
	}
	if m.dying() && m.pod == noPod {
		m.claim = noClaim
	}
}

func (m *mem) deletePod() {
	switch m.pod {
	case running:
		m.pod = terminating
	case starting:
		m.pod, m.asked = noPod, down
		if m.dying() {
			m.claim = noClaim
		}
	}
}

// quorum says whether the cluster can decide anything.
func (w *world) quorum() bool {
	voters, up := 0, 0
	for i := range w.n {
		m := &w.m[i]
		if m.list == voter || m.list == unstartedVoter {
			voters++
		}
		if m.list == voter && m.pod == running && m.asked == serves {
			up++
		}
	}
	return up > voters/2
}

// lost says that a majority of the voters has no data left, of which nothing brings the cluster back. Only people get there: whatever
// a task does is judged.
func (w *world) lost() bool {
	voters, data := 0, 0
	for i := range w.n {
		switch m := &w.m[i]; {
		case m.list == unstartedVoter, m.list == voter && m.data() && (m.pod == running || !m.dying()):
			voters, data = voters+1, data+1
		case m.list == voter:
			voters++
		}
	}
	return data <= voters/2
}

// begun says whether the task has recorded a step.
func (w *world) begun() bool {
	return slices.ContainsFunc(w.m[:w.n], func(m mem) bool { return m.record != pending })
}

// pass lets a while pass in which nothing goes wrong. It says whether anything has changed.
func (w *world) pass() bool {
	before := w.m
	quorum := w.quorum()
	for i := range w.n {
		w.m[i].live(quorum, w.recreated)
	}
	leads := slices.IndexFunc(w.m[:w.n], func(m mem) bool { return m.leads })
	if leads >= 0 && (w.m[leads].pod != running || w.m[leads].asked != serves || w.m[leads].list != voter) {
		w.m[leads].leads, leads = false, -1
	}
	if quorum && leads < 0 {
		w.m[slices.IndexFunc(w.m[:w.n], func(m mem) bool { return m.list == voter && m.asked == serves && m.pod == running })].leads = true
	}
	return w.m != before
}

// live is what becomes of a member by itself.
func (m *mem) live(quorum, recreated bool) {
	if m.vote == voting {
		m.vote = soaked
	}
	switch {
	case m.pod == terminating:
		m.pod, m.asked = noPod, down
		if m.dying() {
			m.claim = noClaim
		}
	case m.pod == noPod:
		m.pod, m.asked, m.newPod = starting, down, true
		if m.claim == noClaim {
			m.claim = unbound
		}
	case m.pod == starting:
		switch m.claim {
		case noClaim, oldDying, oldDyingRetained, newDying, wrongDying:
			// It waits until somebody deletes it.
		case unbound:
			m.claim, m.newID = newClaim, false
			if recreated {
				m.claim = wrongClaim
			}
		default:
			m.pod, m.asked = running, down
		}
	case m.asked == unknown:
		m.asked = down
	case m.list == unlisted, m.fresh() && !m.newID:
		// It lost its data: its keeper removes it and adds it again.
		if quorum {
			m.list, m.newID, m.asked = unstartedLearner, true, down
		}
	case m.list == unstartedLearner:
		m.list, m.asked = learner, lagging
	case m.list == learner:
		if quorum {
			m.list, m.asked = voter, serves
		}
	case m.list == unstartedVoter:
		m.list, m.asked = voter, serves
	case m.asked != serves:
		m.asked = serves
	}
}

// help is what a person does who has deleted a claim, and is told that the task waits for that: its pod goes, too.
func (w *world) help() bool {
	for i := range w.n {
		if m := &w.m[i]; m.dying() && m.pod >= starting {
			m.deletePod()
			return true
		}
	}
	return false
}
