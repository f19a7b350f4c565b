package executor

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/member/compare"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// until makes passes until a condition holds, and returns when the pass after the last one is due.
func (s *sim) until(what string, so func() bool) time.Duration {
	s.t.Helper()
	e := s.executor()
	for range simLimit {
		again, err := e.Reconcile(s.t.Context(), "ns", s.task.Name)
		if so() {
			return again
		}
		if s.dead {
			e = s.executor()
		} else if err != nil {
			s.t.Fatal(err)
		}
		s.tick()
	}
	s.t.Fatalf("never %s: %s %s: %s", what, s.task.Status.Phase, s.task.Status.Reason, s.task.Status.Message)
	return 0
}

// TestExpiry: a finished task is looked at again when its time to live is over, since no event leads to it.
func TestExpiry(t *testing.T) {
	s := newSim(t, 3, simCases["move the leader"].config())
	again := s.until("finished", func() bool { return s.task.Status.Phase.Finished() })
	if s.wantPhase(); again != v1alpha1.DefaultTTLAfterFinished {
		t.Fatalf("it is looked at again after %s", again)
	}
	s.clock = s.clock.Add(again)
	if _, err := s.executor().Reconcile(t.Context(), "ns", s.task.Name); err != nil || s.task != nil {
		t.Errorf("it is still there (%v)", err)
	}
}

// TestFailedTask: a failed task leaves no manifest behind if the StatefulSet exists.
func TestFailedTask(t *testing.T) {
	s := newSim(t, 3, simCases["roll volumes"].config())
	old := *s.set
	s.onObserve = func(int) {
		if s.set != nil && s.set.uid != old.uid && s.set.class != old.class { // a GitOps tool
			s.set = &old
			s.set.uid = s.uid("set")
		}
	}
	s.until("finished", func() bool { return s.task.Status.Phase.Finished() })
	if s.task.Status.Phase != v1alpha1.TaskFailed || s.task.Status.Reason != v1alpha1.TaskReasonSetRecreated {
		t.Errorf("%s: %s: %s", s.task.Status.Phase, s.task.Status.Reason, s.task.Status.Message)
	}
	s.wantQuiet()
}

// TestAbortedCapacity aborts the roll of an Etcd whose size was set, and whose StatefulSet can't be deleted. The Etcd gets its
// former size back, since etcd-druid can't change claim templates either.
func TestAbortedCapacity(t *testing.T) {
	for _, foreign := range []bool{false, true} {
		c := simCases["roll volumes of druid's"]
		s := newSim(t, c.replicas, c.config())
		c.arrange(s)
		s.denyOrphan, s.etcd.suspended = true, foreign
		e := s.executor()
		for range simLimit {
			if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil {
				s.task.Spec.Desired = v1alpha1.DesiredAborted
			}
			s.tick()
		}
		if s.task.Status.Phase != v1alpha1.TaskAborted || !s.recorded(step.SetCapacity) || s.etcd.capacity != s.set.size || s.etcd.suspended != foreign {
			t.Errorf("%s: %s: the Etcd asks for %d, and its set for %d; suspended: %v", s.task.Status.Phase, s.task.Status.Message, s.etcd.capacity, s.set.size, s.etcd.suspended)
		}
		if len(s.violations) > 0 {
			t.Error(s.violations)
		}
	}
}

// TestNotAfterPasses: a task whose notAfter passes while it waits is looked at again.
func TestNotAfterPasses(t *testing.T) {
	s := newSim(t, 3, simCases["renew volumes"].config())
	s.task.Spec.NotAfter = &metav1.Time{Time: s.clock.Add(time.Second)}
	s.pods["main-1"], s.pods["main-2"] = nil, nil
	s.onObserve = func(int) { s.clock = s.clock.Add(4 * time.Second) }
	e := s.executor()
	again, err := e.Reconcile(t.Context(), "ns", s.task.Name)
	if err != nil || s.task.Status.Phase != v1alpha1.TaskPending || again <= 0 {
		t.Fatalf("%s: %s, and again after %s (%v)", s.task.Status.Phase, s.task.Status.Message, again, err)
	}
	if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil || s.task.Status.Reason != v1alpha1.TaskReasonExpired || s.locked != "" {
		t.Errorf("%s: %s (%v)", s.task.Status.Phase, s.task.Status.Message, err)
	}
}

func TestInvalidSizeIsRejected(t *testing.T) {
	for _, size := range []string{"-5Gi", "0", "100E"} {
		s := newSim(t, 3, v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse(size))}})
		_, err := s.executor().Reconcile(t.Context(), "ns", s.task.Name)
		if st := s.task.Status; err != nil || st.Phase != v1alpha1.TaskRejected || !strings.Contains(st.Message, "greater than 0") {
			t.Errorf("size %s: got %s: %s (%v)", size, st.Phase, st.Message, err)
		}
	}
}

// goneCluster is a cluster without workload and EtcdMembers.
type goneCluster struct{ *sim }

func (goneCluster) observe(context.Context, *v1alpha1.EtcdMemberTask) (*model.Cluster, *model.Workload, error) {
	return nil, nil, fmt.Errorf("reading it: %w", errNoCluster)
}

// TestClusterGone: a task whose cluster is gone waits, since that may be a mistake, and can be aborted.
func TestClusterGone(t *testing.T) {
	s := newSim(t, 3, simCases["renew volumes"].config())
	s.until("begun", func() bool { return s.task.Status.StartedAt != nil })
	e := s.executor()
	e.actuators = actuatorsOf(goneCluster{s})
	if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err == nil || s.task.Status.Reason != v1alpha1.TaskReasonNotObserved {
		t.Errorf("%s: %s: %v", s.task.Status.Phase, s.task.Status.Reason, err)
	}
	s.task.Spec.Desired = v1alpha1.DesiredAborted
	if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil || s.task.Status.Phase != v1alpha1.TaskAborted || len(s.task.Finalizers) > 0 {
		t.Errorf("%s: %s: %v", s.task.Status.Phase, s.task.Status.Reason, err)
	}
}

// deletedEtcd is a cluster whose Etcd was deleted with its StatefulSet and pods. The task holds the EtcdMembers.
type deletedEtcd struct{ *sim }

func (g deletedEtcd) observe(ctx context.Context, t *v1alpha1.EtcdMemberTask) (*model.Cluster, *model.Workload, error) {
	g.set, g.pods = nil, map[string]*simPod{}
	c, w, err := g.sim.observe(ctx, t)
	if c != nil {
		c.Etcd, c.NoEtcd, c.Wanted = model.Fact[model.Etcd]{}, true, model.Fact[int]{}
	}
	return c, w, err
}

// TestEtcdDeletedInARoll: at any step the task ends, holds nothing, and does not create the StatefulSet again.
func TestEtcdDeletedInARoll(t *testing.T) {
	for _, after := range []step.Name{step.SuspendDruid, step.ProveStorage, step.OrphanSet, step.CreateSet, step.DeleteClaim, step.EvictPod, step.CompareHashes} {
		t.Run(string(after), func(t *testing.T) {
			c := simCases["roll volumes of druid's"]
			s := newSim(t, c.replicas, c.config())
			c.arrange(s)
			s.until("recorded", func() bool { return s.recorded(after) })
			e := s.executor()
			e.actuators = actuatorsOf(deletedEtcd{s})
			for range 20 {
				if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil {
					t.Fatal(err)
				}
				if s.set != nil {
					t.Fatal("the StatefulSet of a deleted Etcd was made again")
				}
				s.clock = s.clock.Add(time.Second)
			}
			if s.task.Status.Phase != v1alpha1.TaskFailed || s.task.Status.Reason != v1alpha1.TaskReasonClusterGone || len(s.task.Finalizers) > 0 {
				t.Errorf("%s: %s: %s; held by %v", s.task.Status.Phase, s.task.Status.Reason, s.task.Status.Message, s.task.Finalizers)
			}
		})
	}
}

// TestCompareNot: no database is read while one member can't report its hash.
func TestCompareNot(t *testing.T) {
	c := &model.Cluster{Members: []model.Member{
		{Name: "main-0", Live: known(model.Live{Serves: true})},
		{Name: "main-1", NoPod: true},
		{Name: "main-2", Live: known(model.Live{Err: "connection refused"})},
	}}
	if _, err := (&clusterActuator{}).hash(t.Context(), c, compare.Options{}); err == nil || !strings.Contains(err.Error(), "main-2 does not serve: connection refused") {
		t.Errorf("%v", err)
	}
}

// TestObserverWaits: an executor that starts while there is no StatefulSet waits with its observer until it knows how to reach the
// members.
func TestObserverWaits(t *testing.T) {
	o := &observers{open: (&clusterActuator{}).sampler, now: time.Now}
	begun := metav1.Now()
	o.follow(&v1alpha1.EtcdMemberTask{Status: v1alpha1.EtcdMemberTaskStatus{StartedAt: &begun}}, &model.Cluster{NoSet: true})
	if len(o.running) != 0 {
		t.Error("it observes")
	}
}

// A restart of the controller in the middle of an outage must not hide the part of the outage before it.
func TestOutageAcrossRestart(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	ok, lost := sample{reads: 3, voters: 3, quorum: 2}, sample{quorum: 2}
	o := &observer{}
	o.add(at, at, ok)
	for i := 1; i <= 300; i++ { // five minutes without one answer
		o.add(at.Add(time.Duration(i)*time.Second), at.Add(time.Duration(i)*time.Second), lost)
	}
	task := &v1alpha1.EtcdMemberTask{}
	o.report(task)
	t.Logf("while it is out: %v", task.Status.Evidence.LongestGap)
	again := &observer{}
	again.resume(task.Status.Evidence)
	end := at.Add(302 * time.Second)
	again.add(end, end, ok)
	if got := again.seen.LongestGap; got == nil || got.Duration < 300*time.Second {
		t.Errorf("the longest gap is %v, and was 302s", got)
	}
}

// The task requests the present class and no size, and the volumes are smaller than the StatefulSet's template.
func TestGrowWithoutSize(t *testing.T) {
	s := newSim(t, 3, v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{StorageClassName: "slow", Soak: soak(1)}})
	s.expand = true
	for _, c := range s.claims {
		c.size, c.capacity = 256*mega, 256*mega
	}
	s.run(500)
	for name, c := range s.claims {
		if c.class != "slow" || c.capacity != 512*mega {
			t.Errorf("PVC %s is %+v, want its class and the size of the template", name, c)
		}
	}
}

// A roll must be able to replace two dead members of five. etcd 3.6.8 adds no member while a voter is down, so there the roll is refused.
func TestTwoDeadOfFive(t *testing.T) {
	for version, want := range map[string]struct {
		phase   v1alpha1.TaskPhase
		reason  string
		serving int
	}{
		"3.7.3": {v1alpha1.TaskSucceeded, v1alpha1.TaskReasonSucceeded, 5},
		"3.6.8": {v1alpha1.TaskRejected, v1alpha1.TaskReasonKnownBadVersion, 3},
	} {
		s := newSim(t, 5, v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true), Soak: soak(1)}})
		s.version = version
		s.ageClaims()
		for _, pod := range []string{"main-3", "main-4"} {
			s.pods[pod].unmounted, s.pods[pod].age = true, 3600
		}
		s.run(1500, want.phase)
		all, serving := s.voters()
		if st := s.task.Status; st.Phase != want.phase || st.Reason != want.reason || all != 5 || serving != want.serving {
			t.Errorf("etcd %s: the task is %s (%s: %s), and %d of %d voters serve; want %+v", version, st.Phase, st.Reason, st.Message, serving, all, want)
		}
		s.wantQuiet()
	}
}

// The first sample of a new observer has one answer in time. That this is linearizable proves the quorum.
func TestFirstLook(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	o := &observer{}
	o.add(at, at.Add(time.Second), sample{reads: 1, voters: 1, quorum: 2})
	if got := *o.seen.MinimumVoters; got < 2 {
		t.Errorf("the fewest healthy voters are %d of a quorum of 2, and a linearizable read was answered", got)
	}
}

// stubborn is a cluster whose databases don't shrink in the first tries.
type stubborn struct {
	*sim
	tries *int
}

func (s stubborn) defragment(ctx context.Context, c *model.Cluster, member, id string) error {
	if *s.tries--; *s.tries < 0 {
		return s.sim.defragment(ctx, c, member, id)
	}
	return s.call(func() error { return errors.New("the member has other things to do") })
}

// TestDefragmentedOnceMore: a defragmentation without effect is tried a second time, but no third time.
func TestDefragmentedOnceMore(t *testing.T) {
	for tries, want := range map[int]v1alpha1.TaskPhase{0: v1alpha1.TaskSucceeded, 1: v1alpha1.TaskSucceeded, 2: v1alpha1.TaskFailed} {
		s := newSim(t, 3, simCases["defragment"].config())
		e := s.executor()
		left := tries
		e.actuators = actuatorsOf(stubborn{s, &left})
		for range 100 {
			_, _ = e.Reconcile(t.Context(), "ns", s.task.Name)
			s.tick()
		}
		if s.task.Status.Phase != want {
			t.Errorf("after %d that came to nothing it is %s: %s: %s", tries, s.task.Status.Phase, s.task.Status.Reason, s.task.Status.Message)
		}
	}
}

// TestReleasedCapacity: if somebody else releases the Etcd meanwhile, it still gets back a size that etcd-druid can reconcile.
func TestReleasedCapacity(t *testing.T) {
	c := simCases["roll volumes of druid's"]
	s := newSim(t, c.replicas, c.config())
	c.arrange(s)
	s.until("set", func() bool { return s.etcd.capacity != s.set.size })
	s.etcd.suspended, s.etcd.by, s.task.Spec.Desired = false, "", v1alpha1.DesiredAborted
	s.run(simLimit, v1alpha1.TaskAborted)
	if s.etcd.capacity != s.set.size {
		t.Errorf("%s: the Etcd asks for %d, and its set for %d", s.task.Status.Phase, s.etcd.capacity, s.set.size)
	}
}

// TestEtcdDeletedInACopy checks that the task removes its copying pod and its temporary PVC, and keeps the member's data.
func TestEtcdDeletedInACopy(t *testing.T) {
	for _, after := range []step.Name{step.StartCopy, step.RetainCopy, step.EvictPod} {
		s := newDruidRoll(t, v1alpha1.RollByCopy)
		s.until("recorded", func() bool { return s.recorded(after) })
		old := memberBeingMoved(s.task).Claims[0].OldVolume
		e := s.executor()
		e.actuators = actuatorsOf(deletedEtcd{s})
		for range 20 {
			if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil {
				t.Fatal(err)
			}
		}
		if s.task.Status.Reason != v1alpha1.TaskReasonClusterGone || s.copy.age > 0 || s.copy.standIn != nil || len(s.copy.early) > 0 || s.data[old] == nil {
			t.Errorf("after %s: the task has ended with %s, and has left %+v", after, s.task.Status.Reason, s.copy)
		}
	}
}
