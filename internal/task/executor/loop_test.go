package executor

import (
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func soak(seconds int) *metav1.Duration {
	return &metav1.Duration{Duration: time.Duration(seconds) * time.Second}
}

// simCases are tasks, and what must be true at their end.
var simCases = map[string]struct {
	replicas int
	config   func() v1alpha1.TaskConfig
	arrange  func(s *sim)
	end      func(s *sim, before map[string]*simClaim)
}{
	"roll volumes": {
		replicas: 3,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{StorageClassName: "fast", Size: new(resource.MustParse("1Gi")), Soak: soak(3)}}
		},
		end: func(s *sim, before map[string]*simClaim) {
			s.wantEnd(before, "fast", 1024*mega)
			if s.orphaned != 1 || s.leaderChanges != 1 {
				s.t.Errorf("the set was orphaned %d times, leadership changed %d times", s.orphaned, s.leaderChanges)
			}
		},
	},
	"renew volumes": {
		replicas: 3,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true), Soak: soak(2)}}
		},
		end: func(s *sim, before map[string]*simClaim) {
			s.wantEnd(before, "slow", 512*mega)
			if s.orphaned != 0 {
				s.t.Errorf("the set was orphaned %d times", s.orphaned)
			}
		},
	},
	"roll volumes of druid's": {
		replicas: 3,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse("256Mi")), Soak: soak(0)}}
		},
		arrange: func(s *sim) {
			s.druid = true
			s.task.Spec.ClusterRef.Kind = "Etcd"
			for _, m := range s.objects {
				m.Spec.ClusterRef.Kind = "Etcd"
			}
		},
		end: func(s *sim, before map[string]*simClaim) {
			s.wantEnd(before, "slow", 256*mega)
			if s.etcd.capacity != 256*mega {
				s.t.Errorf("the Etcd asks for %d", s.etcd.capacity)
			}
		},
	},
	"grow volumes in place": {
		replicas: 3,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse("1Gi")), Soak: soak(1)}}
		},
		arrange: func(s *sim) { s.expand = true },
		end: func(s *sim, before map[string]*simClaim) {
			for name, old := range before {
				if c := s.claims[name]; c.uid != old.uid || c.capacity != 1024*mega {
					s.t.Errorf("claim %s is %+v, and was %+v", name, c, old)
				}
			}
			for pod, p := range s.pods {
				if p.age < 100 {
					s.t.Errorf("%s was restarted", pod)
				}
			}
			if s.leaderChanges != 0 || s.set.size != 1024*mega {
				s.t.Errorf("leadership changed %d times, the set asks for %d", s.leaderChanges, s.set.size)
			}
			s.wantQuiet()
		},
	},
	"grow volumes whose file systems ask for a restart": {
		replicas: 3,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse("1Gi")), Soak: soak(1)}}
		},
		arrange: func(s *sim) { s.expand, s.fsResize = true, true },
		end: func(s *sim, before map[string]*simClaim) {
			for name, old := range before {
				if c := s.claims[name]; c.uid != old.uid || c.capacity != 1024*mega {
					s.t.Errorf("claim %s is %+v, and was %+v", name, c, old)
				}
			}
			s.wantQuiet()
		},
	},
	"roll pods": {
		replicas: 5,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{Soak: soak(2)}}
		},
		arrange: func(s *sim) {
			s.set.strategy = "OnDelete"
			s.revision = "r2"
			s.pods["main-3"].revision = "r2"
		},
		end: func(s *sim, before map[string]*simClaim) {
			for pod, p := range s.pods {
				if p.revision != "r2" || (pod == "main-3") != (p.age > 100) {
					s.t.Errorf("%s is %+v", pod, p)
				}
			}
			for name, old := range before {
				if s.claims[name].uid != old.uid {
					s.t.Errorf("claim %s was replaced", name)
				}
			}
			if s.leaderChanges != 1 {
				s.t.Errorf("leadership changed %d times", s.leaderChanges)
			}
			s.wantQuiet()
		},
	},
	"roll the pod of a single member": {
		replicas: 1,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{Soak: soak(1)}}
		},
		arrange: func(s *sim) {
			s.set.strategy, s.revision = "OnDelete", "r2"
			s.task.Spec.AllowDowntime = new(true)
			withoutAgents(s) // so that a pod looks for its files
		},
		end: func(s *sim, _ map[string]*simClaim) { s.wantQuiet() },
	},
	"defragment": {
		replicas: 3,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}}
		},
		end: func(s *sim, _ map[string]*simClaim) {
			for pod := range s.db {
				if s.db[pod] != s.used[pod] {
					s.t.Errorf("%s has %d bytes", pod, s.db[pod])
				}
			}
			s.wantQuiet()
		},
	},
	"free a full cluster": {
		replicas: 3,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{CompactAfter: soak(5), Disarm: new(true)}}
		},
		arrange: func(s *sim) {
			s.full = true
			for pod := range s.db {
				s.db[pod], s.used[pod] = simQuota, simQuota-mega
			}
		},
		end: func(s *sim, _ map[string]*simClaim) {
			if s.full || !s.probed {
				s.t.Errorf("full %t, probed %t", s.full, s.probed)
			}
			s.wantQuiet()
		},
	},
	"upgrade":                          {replicas: 3, config: upgradeTo37, arrange: func(s *sim) { startsUpgrade(s, true) }, end: upgradedTo37},
	"upgrade, confirmed in between":    {replicas: 5, config: upgradeTo37, arrange: agreesLater, end: upgradedTo37},
	"roll pods without a budget":       {replicas: 3, config: rollsPods, arrange: withoutBudget, end: podsRolled},
	"roll pods while a budget appears": {replicas: 3, config: rollsPods, arrange: budgetAppears, end: podsRolled},
	"roll a pod that is never evicted": {replicas: 1, config: rollsPods, arrange: withTightBudget, end: podsRolled},
	"roll pods in order, and lose one": {replicas: 5, config: rollsPods, arrange: losesHigherPod, end: podsRolled},
	"disarm without a request": {replicas: 3, arrange: fullWithoutAgents, end: freed, config: func() v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{CompactAfter: soak(5)}}
	}},
	"free a cluster without agents":    {replicas: 3, config: compactsAndDisarms, arrange: fullWithoutAgents, end: freed},
	"take snapshots of volumes":        {replicas: 3, config: archives, end: archived},
	"replace a corrupt member":         {replicas: 3, config: replaces, arrange: breaks(corrupt), end: replaced},
	"replace a member on a dead node":  {replicas: 3, config: replaces, arrange: breaks(onDeadNode), end: replaced},
	"replace a member without a claim": {replicas: 5, config: replaces, arrange: breaks(withoutClaim), end: func(s *sim, _ map[string]*simClaim) { s.wantQuiet() }},
	"move the leader": {
		replicas: 3,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{MoveLeader: &v1alpha1.MoveLeader{To: "main-2"}}
		},
		end: func(s *sim, _ map[string]*simClaim) {
			if s.leader != "main-2" {
				s.t.Errorf("%s leads", s.leader)
			}
			s.wantQuiet()
		},
	},
	"move the leader to anybody": {
		replicas: 3,
		config: func() v1alpha1.TaskConfig {
			return v1alpha1.TaskConfig{MoveLeader: &v1alpha1.MoveLeader{}}
		},
		end: func(s *sim, _ map[string]*simClaim) {
			if s.leader == "main-0" || s.leaderChanges != 1 {
				s.t.Errorf("%s leads after %d changes", s.leader, s.leaderChanges)
			}
			s.wantQuiet()
		},
	},
}

const simLimit = 600

// TestTasks carries out each kind of task on the simulator.
func TestTasks(t *testing.T) {
	for name, c := range simCases {
		t.Run(name, func(t *testing.T) {
			s := newSim(t, c.replicas, c.config())
			if c.arrange != nil {
				c.arrange(s)
			}
			before := copyClaims(s.claims)
			s.run(simLimit)
			c.end(s, before)
			for _, step := range s.task.Status.Steps {
				t.Logf("%d %s %s: %s", step.Number, step.Name, step.Member, step.Message)
			}
			t.Logf("%d calls", s.calls)
		})
	}
}

// TestCrashes fails each call, once before and once after it takes effect, as if the executor was killed there, and starts
// it again. The result must be the same, and no safety rule may be broken on the way.
func TestCrashes(t *testing.T) {
	for name, c := range simCases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			make := func(t *testing.T) *sim {
				s := newSim(t, c.replicas, c.config())
				if c.arrange != nil {
					c.arrange(s)
				}
				return s
			}
			whole := make(t)
			whole.run(simLimit)
			for k := 1; k <= whole.calls; k += sampled(1) {
				for _, after := range []bool{false, true} {
					s := make(t)
					s.failAt, s.after = k, after
					before := copyClaims(s.claims)
					s.run(simLimit)
					c.end(s, before)
					if t.Failed() {
						t.Fatalf("the crash was at call %d, after its effect: %v", k, after)
					}
				}
			}
			t.Logf("%d calls, each failed twice", whole.calls)
		})
	}
}

// TestCrashPairs fails two calls, so that the work after a restart is interrupted too.
func TestCrashPairs(t *testing.T) {
	c := simCases["roll volumes"]
	whole := newSim(t, c.replicas, c.config())
	whole.run(simLimit)
	for k := 1; k <= whole.calls; k += sampled(3) {
		for _, distance := range []int{1, 2, 3, 5, 8, 13} {
			s := newSim(t, c.replicas, c.config())
			s.failAt, s.after = k, true
			first := true
			s.onCall = func(n int) {
				if first && n == k+distance {
					s.failAt, s.after, first = n, n%2 == 0, false
				}
			}
			before := copyClaims(s.claims)
			s.run(simLimit)
			c.end(s, before)
			if t.Failed() {
				t.Fatalf("the crashes were at calls %d and %d", k, k+distance)
			}
		}
	}
}

// TestDeniedDeletion aborts a task after a webhook has denied the StatefulSet's deletion. The task ends and keeps the manifest,
// since a deletion that was sent may still take effect.
func TestDeniedDeletion(t *testing.T) {
	c := simCases["roll volumes"]
	s := newSim(t, c.replicas, c.config())
	s.denyOrphan = true
	e := s.executor()
	for range simLimit {
		if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil {
			s.task.Spec.Desired = v1alpha1.DesiredAborted // as a person would who reads that it was denied
		}
		s.tick()
	}
	if s.task.Status.Phase != v1alpha1.TaskAborted || s.manifest == nil {
		t.Errorf("it is %s: %s: %s; the manifest is kept: %t", s.task.Status.Phase, s.task.Status.Reason, s.task.Status.Message, s.manifest != nil)
	}
}

// TestSentDeletion sends a StatefulSet's deletion, and changes the cluster before the second try. The record of the first try stays,
// since it may take effect later.
func TestSentDeletion(t *testing.T) {
	c := simCases["roll volumes"]
	s := newSim(t, c.replicas, c.config())
	s.denyOrphan = true
	e := s.executor()
	for range simLimit {
		if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil {
			break
		}
		s.tick()
	}
	looks := 0
	s.onObserve = func(int) {
		if looks++; looks == 2 {
			s.pods["main-2"].stopping = 2
		}
	}
	if _, err := e.Reconcile(t.Context(), "ns", s.task.Name); err != nil || s.task.Status.Reason != v1alpha1.TaskReasonLookedAgain {
		t.Fatalf("it is %s: %s: %s (%v)", s.task.Status.Phase, s.task.Status.Reason, s.task.Status.Message, err)
	}
	if steps := s.task.Status.Steps; steps[len(steps)-1].Name != "OrphanSet" {
		t.Errorf("the record of the deletion is gone: %+v", steps)
	}
}

// TestTasksBesideFaults causes a fault before each look of a roll: it must reach its end, and never make things worse.
func TestTasksBesideFaults(t *testing.T) {
	c := simCases["roll volumes"]
	whole := newSim(t, c.replicas, c.config())
	whole.run(simLimit)
	faults := map[string]func(s *sim){
		"a pod is deleted by a human": func(s *sim) {
			for i := range s.replicas {
				// As a drain does by the budget, check that the others serve.
				if pod := fmt.Sprintf("main-%d", i); s.pods[pod] != nil && s.pods[pod].stopping == 0 && s.othersServe(pod) {
					s.pods[pod].stopping = 2
					return
				}
			}
		},
		"the set is given its strategy back": func(s *sim) {
			if s.set != nil {
				s.set.strategy = "RollingUpdate"
			}
		},
		"evictions are refused for a while": func(s *sim) { s.refuseEvictions = 7 },
		"another leads": func(s *sim) {
			for pod := range s.members {
				if pod != s.leader && s.serving(pod) {
					s.leader = pod
					return
				}
			}
		},
	}
	for name, fault := range faults {
		t.Run(name, func(t *testing.T) {
			for k := 1; k <= whole.calls; k += sampled(1) {
				s := newSim(t, c.replicas, c.config())
				done := false
				// Between the last look and the step only the budget can prevent harm.
				s.onObserve = func(n int) {
					if n >= k && !done {
						done = true
						fault(s)
					}
				}
				before := copyClaims(s.claims)
				s.run(simLimit)
				s.wantEnd(before, "fast", 1024*mega)
				if t.Failed() {
					t.Fatalf("the fault was at call %d", k)
				}
			}
		})
	}
}

// TestTemplateChanged changes the template before each look of a roll. While a member has no data, the StatefulSet's controller must
// replace no pod; at the end its strategy is restored, so that it does.
func TestTemplateChanged(t *testing.T) {
	for _, name := range []string{"roll volumes", "renew volumes", "roll volumes of druid's"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := simCases[name]
			make := func() *sim {
				s := newSim(t, c.replicas, c.config())
				if c.arrange != nil {
					c.arrange(s)
				}
				return s
			}
			whole := make()
			whole.run(simLimit)
			for k := 1; k <= whole.calls; k += sampled(1) {
				s := make()
				s.onObserve = func(n int) {
					if n >= k && s.revision != "r2" {
						s.revision = "r2"
						s.rollingUpdate() // its controller sees the change first
					}
				}
				before := copyClaims(s.claims)
				s.run(simLimit)
				s.wantEnd(before, s.set.class, s.set.size)
				if t.Failed() {
					t.Fatalf("the template was changed at call %d", k)
				}
			}
		})
	}
}

// othersServe reports whether the quorum survives the loss of a pod.
func (s *sim) othersServe(pod string) bool {
	all, others := 0, 0
	for other, m := range s.members {
		if !m.learner {
			all++
		}
		c := s.claims["data-"+other]
		if other != pod && s.serving(other) && s.pods[other].stopping == 0 && c != nil && !c.deleting {
			others++
		}
	}
	return others >= all/2+1
}
