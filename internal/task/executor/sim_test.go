package executor

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A simulated cluster: a StatefulSet with its controller, pods, claims and volumes, and etcd in the pods. Time passes by tick. It
// does not know how tasks are carried out, and checks after each change that no safety rule is broken.

const mega = 1 << 20

// simRevision is the store's revision, and simQuota the size at which members raise NOSPACE.
const (
	simRevision = 1000
	simQuota    = 100 * mega
)

type simPod struct {
	uid, owner, revision string
	stopping             int // ticks until it is gone; 0: it is not being deleted
	age                  int // ticks since etcd was last started in it
	restarts             bool
	unmounted            bool // its volume can't be mounted
	lost                 bool // its node is dead, and only a forced deletion ends it
	ended                bool // it was deleted, and only the task's finalizer keeps it
	unclaimed            bool // its claim is gone, and no other is created while the pod exists (kubernetes#89910)
}

// runs reports whether etcd runs in the pod.
func (p *simPod) runs() bool {
	return p.age >= 2 && !p.unclaimed && !p.unmounted && !p.lost && !p.ended
}

type simClaim struct {
	uid, class, volume string
	size, capacity     int64
	created            time.Time
	deleting           bool
	needsPod           bool
}

type simMember struct {
	id      string
	learner bool
}

// simData is what is on a volume: the ID of the member whose data it is, and how many ticks it takes until it has all of it.
type simData struct {
	id      string
	copying int
	writes  int
}

type simSet struct {
	uid, class, strategy, management string
	size                             int64
	// template is sim.revision at the time when the manifest was stored.
	template string
}

type sim struct {
	t        testing.TB
	druid    bool
	expand   bool // the class can grow
	fsResize bool // growing takes a restart of the pod
	replicas int
	clock    time.Time
	serial   int

	set      *simSet
	revision string
	pods     map[string]*simPod
	claims   map[string]*simClaim
	retained map[string]bool // volumes; false: they are deleted with their claim
	data     map[string]*simData
	members  map[string]simMember // by pod name
	leader   string
	db, used map[string]int64
	// full: NOSPACE is raised. probed: a write has succeeded since.
	full, probed bool
	// snapshots are the ticks at which snapshots of claims were requested.
	snapshots map[string]int
	// corrupt is the ID of the member that alarm CORRUPT names.
	corrupt string
	// hashes are those of members whose data differs without an alarm, by ID.
	hashes map[string]string
	// entriesPerTick is how fast clients make the log grow. applied is the position of each member in the log.
	entriesPerTick int64
	applied        map[string]int64
	// rose: the cluster version is the new one. logged: each member has written a snapshot. lostPod: a pod was lost during an upgrade.
	// panics: the new image does not start.
	rose, logged, lostPod, panics bool
	// movesData: the new template has another data directory.
	movesData bool
	proof     int // ticks since the proof was created; 0: there is none
	manifest  *simSet
	etcd      struct {
		suspended, foreign bool
		by                 string
		capacity           int64
		// pinned: a webhook keeps its capacity. putBack: another writer has changed it. sleeps: it requests no members.
		pinned, putBack, sleeps bool
	}

	// hibernated: the workload has no replicas. waking: it had none, and has had no quorum since.
	hibernated, waking bool
	copy               simCopy
	join               *simJoin
	restore            *simRestore
	intent             model.ClaimIntent

	task    *v1alpha1.EtcdMemberTask
	objects map[string]*v1alpha1.EtcdMember
	locked  string
	// lockBusy: another executor has it.
	lockBusy bool
	// me is the executor that works now, holder the one that has last renewed the lock, and renewed when, in ticks.
	me, holder     string
	renewed, ticks int

	// calls are counted. The call with number failAt fails, before or after it takes effect, and so do all later ones until the
	// executor is restarted.
	calls, failAt int
	after         bool
	dead          bool
	// storm says that others cause faults too: only the task's own changes are checked, not the state of the cluster.
	storm *storm
	// noBudget: the user has no PodDisruptionBudget. ownBudget: the task's exists. tightBudget: the user's never allows an eviction.
	noBudget, ownBudget, tightBudget bool
	// hashed lists the members that have a prepared hasher.
	hashed             []string
	hasPreparedHashers bool
	// measuring has the pods that measure volumes, by member. Nil: agents report the free space. free and filesDeleted are what those pods find.
	measuring    map[string]time.Time
	filesDeleted bool
	free         int64
	// budget is how many pods may be evicted now.
	refuseEvictions int
	denyOrphan      bool // a webhook denies the deletion of the set
	// version is that of etcd. Before 3.6.11 it adds no member while any voter is down (etcd#21641).
	version string
	// copying is how many ticks a learner takes to copy the data.
	copying       int
	orphaned      int
	leaderChanges int
	violations    []string
	deletedUIDs   map[string]bool
	// onCall is called before each call, and onObserve before each observation, to cause faults.
	onCall, onObserve func(n int)
	// step is the one that is being executed.
	step *step.Step
	// change makes the calls of an actuator that change something, if it is not nil.
	change func(method string, effect func() error) error
}

var errCrash = errors.New("planted crash")

func newSim(t testing.TB, replicas int, config v1alpha1.TaskConfig) *sim {
	s := &sim{
		t: t, replicas: replicas, clock: time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC),
		pods: map[string]*simPod{}, claims: map[string]*simClaim{}, retained: map[string]bool{}, data: map[string]*simData{},
		members: map[string]simMember{}, db: map[string]int64{}, used: map[string]int64{}, objects: map[string]*v1alpha1.EtcdMember{},
		deletedUIDs: map[string]bool{}, applied: map[string]int64{}, version: "3.7.3",
	}
	s.set = &simSet{uid: s.uid("set"), class: "slow", strategy: "RollingUpdate", management: "Parallel", size: 512 * mega}
	s.revision = "r1"
	s.etcd.capacity = 512 * mega
	task := &v1alpha1.EtcdMemberTask{
		Namespace: "ns", Name: "main-task", UID: "task-uid", Generation: 1, CreationTimestamp: metav1.NewTime(s.clock),
		Spec: v1alpha1.EtcdMemberTaskSpec{
			ClusterRef: v1alpha1.ClusterReference{Kind: "StatefulSet", Name: "main"}, Config: config, Desired: v1alpha1.DesiredRun,
		},
	}
	for i := range replicas {
		pod := fmt.Sprintf("main-%d", i)
		s.bind(pod)
		s.pods[pod] = &simPod{uid: s.uid("pod"), owner: s.set.uid, revision: s.revision, age: 100}
		id := s.id()
		s.members[pod], s.data[s.claims["data-"+pod].volume] = simMember{id: id}, &simData{id: id}
		s.db[pod], s.used[pod] = 10*mega, 5*mega
		uid := s.uid("member")
		s.objects[pod] = &v1alpha1.EtcdMember{Namespace: "ns", Name: pod, UID: types.UID(uid),
			Spec: v1alpha1.EtcdMemberSpec{ClusterRef: task.Spec.ClusterRef, PodName: pod}}
		task.Spec.Members = append(task.Spec.Members, v1alpha1.TaskMember{Name: pod, UID: v1alpha1.UID(uid)})
	}
	s.leader = "main-0"
	s.task = task
	return s
}

func (s *sim) uid(kind string) string { s.serial++; return fmt.Sprintf("%s-%d", kind, s.serial) }
func (s *sim) id() string             { s.serial++; return fmt.Sprintf("%x", 0xabc000+s.serial) }

func (s *sim) bind(pod string) {
	volume := s.uid("pv")
	s.claims["data-"+pod] = &simClaim{uid: s.uid("claim"), class: s.set.class, size: s.set.size, capacity: s.set.size, volume: volume, created: s.clock}
	s.retained[volume] = false
}

// ageClaims makes all PVCs a day old. A task takes a member that is down on a new PVC for one that is still copying its data.
func (s *sim) ageClaims() {
	for _, claim := range s.claims {
		claim.created = s.clock.Add(-24 * time.Hour)
	}
}

func (s *sim) violate(format string, args ...any) {
	s.violations = append(s.violations, fmt.Sprintf("call %d: ", s.calls)+fmt.Sprintf(format, args...))
}

// serving reports whether the member in a pod is a voter that serves.
func (s *sim) serving(pod string) bool {
	m, listed := s.members[pod]
	p := s.pods[pod]
	if !listed || m.learner || p == nil || !p.runs() || s.storm.ails(pod) {
		return false
	}
	c := s.claims["data-"+pod]
	return c != nil && s.data[c.volume] != nil && s.data[c.volume].id == m.id
}

func (s *sim) voters() (all, serving int) {
	for pod, m := range s.members {
		if m.learner {
			continue
		}
		all++
		if s.serving(pod) {
			serving++
		}
	}
	return all, serving
}

func (s *sim) quorum() bool {
	all, serving := s.voters()
	return serving >= all/2+1
}

// watch checks the safety rules.
func (s *sim) watch() {
	if s.storm != nil || s.restore != nil {
		return
	}
	s.waking = s.waking && !s.quorum()
	if s.replicas > 1 && !s.quorum() && !s.hibernated && !s.waking {
		all, serving := s.voters()
		s.violate("quorum lost: %d of %d voters serve", serving, all)
	}
	without := 0
	for i := range s.replicas {
		pod := fmt.Sprintf("main-%d", i)
		c := s.claims["data-"+pod]
		if c == nil || c.deleting || s.data[c.volume] == nil || s.members[pod].learner || s.data[c.volume].id != s.members[pod].id {
			without++
		}
	}
	if without > 1 {
		s.violate("%d members without data", without)
	}
	if s.orphaned > 1 && !s.etcd.putBack {
		s.violate("the set was orphan-deleted %d times", s.orphaned)
	}
}

// tick lets time pass for everything but the executor.
func (s *sim) tick() {
	s.clock = s.clock.Add(time.Second)
	s.ticks++
	if s.restore != nil {
		s.restore.tick()
		return
	}
	s.tickDruid()
	if s.proof > 0 {
		s.proof++
	}
	for i := range s.replicas {
		pod, claim := fmt.Sprintf("main-%d", i), fmt.Sprintf("data-main-%d", i)
		if p := s.pods[pod]; p != nil {
			p.age++
			if s.set != nil && p.owner != s.set.uid {
				p.owner = s.set.uid // adoption
			}
			if p.stopping > 0 && !p.lost {
				if p.stopping--; p.stopping == 0 && s.holds(p) {
					p.stopping, p.ended = 1, true
				} else if p.stopping == 0 {
					delete(s.pods, pod)
				}
			}
		}
		p, c := s.pods[pod], s.claims[claim]
		if c != nil && c.deleting && p == nil {
			if !s.retained[c.volume] {
				delete(s.data, c.volume)
				if s.storm == nil {
					s.violate("the volume of %s was destroyed", pod)
				}
			}
			delete(s.claims, claim)
			c = nil
		}
		if c != nil && c.capacity < c.size && !c.needsPod && !s.storm.lasts("growth fails") {
			if s.fsResize {
				c.needsPod = true
			} else {
				c.capacity = c.size
			}
		}
		if p == nil && s.set != nil && c != nil && c.deleting && s.storm.lasts("the dying claim is bound") {
			s.pods[pod] = &simPod{uid: s.uid("pod"), owner: s.set.uid, revision: s.revision, unclaimed: true}
			delete(s.claims, claim)
		}
		if s.hibernated || pod == s.copy.pod && (s.copy.placeholder || c == nil && s.copy.guarded) {
			continue
		}
		if p == nil && s.set != nil && (c == nil || !c.deleting) && !s.waitsForLower(i) {
			if c == nil {
				s.bind(pod)
			} else if c.needsPod {
				c.needsPod, c.capacity = false, c.size
			}
			s.pods[pod] = &simPod{uid: s.uid("pod"), owner: s.set.uid, revision: s.revision, unmounted: s.panics && s.revision == newImage}
		}
	}
	s.tickCopy()
	s.tickJoin()
	s.rollingUpdate()
	s.keepers()
	if !s.serving(s.leader) {
		old := s.leader
		s.leader = ""
		if s.quorum() {
			for i := range s.replicas {
				if pod := fmt.Sprintf("main-%d", i); s.serving(pod) {
					s.leader = pod
					break
				}
			}
			if s.leader != old {
				s.leaderChanges++
			}
		}
	}
	s.replicate()
	s.risen()
	s.watch()
}

// replicate lets the serving members catch up. A member that lacks more than 5,000 entries receives the leader's database.
func (s *sim) replicate() {
	if s.entriesPerTick == 0 {
		return
	}
	index := int64(s.ticks) * s.entriesPerTick
	for pod, m := range s.members {
		if !s.serving(pod) {
			continue
		}
		if index-s.applied[pod] > 5000 && s.hashes != nil {
			s.hashes[m.id] = s.hashes[s.members[s.leader].id]
		}
		s.applied[pod] = index
	}
}

// rollingUpdate is what the StatefulSet's controller does after a change of the template: starting with the last pod, it deletes
// one with the old template, and waits only for pods with the new one.
func (s *sim) rollingUpdate() {
	if s.set == nil || s.set.strategy != "RollingUpdate" {
		return
	}
	for i := s.replicas - 1; i >= 0; i-- {
		pod := fmt.Sprintf("main-%d", i)
		switch p := s.pods[pod]; {
		case p != nil && p.stopping == 0 && p.revision != s.revision:
			p.stopping = 2
			s.storm.replaced(pod)
			return
		case !s.serving(pod) || p.stopping > 0:
			return
		}
	}
}

// keepers add members again that have lost their data: one change of the membership per tick.
func (s *sim) keepers() {
	if s.join != nil && s.join.alone {
		return
	}
	learner := ""
	for pod, m := range s.members {
		if m.learner {
			learner = pod
		}
	}
	for i := range s.replicas {
		pod := fmt.Sprintf("main-%d", i)
		p, c := s.pods[pod], s.claims["data-"+pod]
		if p == nil || c == nil || !p.runs() || p.stopping > 0 {
			continue
		}
		m, listed := s.members[pod]
		d := s.data[c.volume]
		if d != nil && d.copying > 0 {
			d.copying--
			continue
		}
		switch {
		case d != nil && listed && d.id == m.id && m.learner && s.quorum():
			s.members[pod] = simMember{id: m.id}
			return
		case d != nil && listed && d.id == m.id:
		case !s.quorum():
		case listed:
			delete(s.members, pod)
			return
		case !listed && s.version == "3.6.8" && !s.allServe():
		case !listed && learner == "":
			id := s.newLearner()
			s.members[pod], s.data[c.volume] = simMember{id: id, learner: true}, &simData{id: id, copying: s.copying}
			return
		}
	}
}

func (s *sim) allServe() bool {
	all, serving := s.voters()
	return all == serving
}

// call is a call of the actuator.
func (s *sim) call(effect func() error) error {
	if s.change == nil {
		return s.count(effect)
	}
	caller, _, _, _ := runtime.Caller(1)
	name := runtime.FuncForPC(caller).Name()
	return s.count(func() error { return s.change(name[strings.LastIndexByte(name, '.')+1:], effect) })
}

// count counts a call, and fails it if planned.
func (s *sim) count(effect func() error) error {
	if s.dead {
		return errCrash
	}
	s.calls++
	if s.onCall != nil {
		s.onCall(s.calls)
	}
	if s.calls == s.failAt && !s.after {
		s.dead = true
		return errCrash
	}
	if err := s.storm.fails(false); err != nil {
		return err
	}
	err := effect()
	s.watch()
	if err := s.storm.fails(true); err != nil {
		return err
	}
	if s.calls == s.failAt {
		s.dead = true
		return errCrash
	}
	return err
}
