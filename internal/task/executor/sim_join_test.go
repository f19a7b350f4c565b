package executor

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// simJoin is what the simulated cluster has if a task creates the claims of main-1. The pod that prepares them is simCopy's copier.
type simJoin struct {
	// alone: there is no keeper, and no readiness probe.
	alone bool
	// locators are their ages, and layouts what they find, by pod. job is that of the last pod that prepares.
	locators map[string]int
	layouts  map[string]model.DataLayout
	job      model.JoinJob
	// unstarted is the ID of a learner that has not started. added counts the learners.
	unstarted string
	added     int
	// exclusive: a second mount fails, which shows only when it is tried. declared: the settings name the directories. tested: a job has tried them.
	exclusive, declared, tested bool
	// needsLayout is true while the pod that prepares the volumes waits for its first job.
	needsLayout bool
	// noRoot: etcd denies changes of the member list. noPolicy: nothing denies evictions.
	noRoot, noPolicy bool
}

func simLayout(pod string) model.DataLayout {
	return model.DataLayout{Data: "data/" + pod + ".etcd", UID: 1000, GID: 1000}
}

// rightLayout reports whether the job names the member's directories. Settings do not show their owner.
func (j *simJoin) rightLayout(pod string) bool {
	return j.job.Layout == simLayout(pod) || (j.declared && j.job.Layout.Data == simLayout(pod).Data)
}

// tickJoin lets the task's pods work, and a member start that no keeper looks after.
func (s *sim) tickJoin() {
	j, c := s.join, &s.copy
	if j == nil {
		return
	}
	for pod := range j.locators {
		j.locators[pod]++
	}
	if c.age > 0 {
		c.age++
	}
	if c.age > 2 && c.completed == "" && !c.full && !j.needsLayout {
		j.tested = j.tested || j.rightLayout(c.pod)
		if c.completed = c.requested; j.job.MemberID != "" && j.rightLayout(c.pod) {
			s.data[cmp.Or(c.standIn, s.claims["data-"+c.pod]).volume] = &simData{id: j.job.MemberID, copying: 3}
		}
	}
	p, claim := s.pods["main-1"], s.claims["data-main-1"]
	if !j.alone || p == nil || !p.runs() || claim == nil {
		return
	}
	_, ours := c.volumes[claim.volume]
	switch d := s.data[claim.volume]; {
	case d == nil && ours:
		s.violate("main-1 starts on an empty volume")
	case d != nil && d.id == s.members["main-1"].id:
		j.unstarted, d.copying = "", max(d.copying-1, 0)
	}
}

func (s *sim) observeJoin(c *model.Cluster, w *model.Workload) {
	j := s.join
	if j == nil || !j.alone {
		return
	}
	w.Keeper, w.ReadinessProbe, w.Locators = "", false, map[string]model.Locator{}
	for pod, age := range j.locators {
		layout, found := j.layouts[pod]
		w.Locators[pod] = model.Locator{Exists: true, Ended: age > 1, Found: age > 1 && found, Layout: layout}
		if j.exclusive && !s.heldPod(pod).Ended {
			w.Locators[pod] = model.Locator{Exists: true, Exclusive: true}
		}
	}
	if j.declared {
		w.Locators["main-1"] = model.Locator{Exclusive: true, Declared: model.DeclaredLayout{DataLayout: simLayout("main-1"), Certain: true}}
	}
	for _, m := range c.Members {
		for i := range m.Live.Value.List {
			if e := &m.Live.Value.List[i]; e.ID == j.unstarted {
				e.Name, e.ClientURLs = "", nil
			}
		}
	}
}

func (s *sim) StartLocator(_ context.Context, _ *v1alpha1.EtcdMemberTask, pod, _ string) error {
	return s.call(func() error {
		if s.join.locators[pod] += 0; pod == s.copy.pod {
			s.copy.age, s.copy.requested, s.copy.completed = 0, "", ""
		}
		return nil
	})
}

func (s *sim) PrepareVolumes(_ context.Context, _ *v1alpha1.EtcdMemberTask, m mover.Move, job model.JoinJob) error {
	s.has(safety.MakesVolume)
	return s.call(func() error {
		clear(s.join.locators)
		s.startJoinPod(m, job, false)
		return nil
	})
}

func (s *sim) ProvisionVolumes(_ context.Context, _ *v1alpha1.EtcdMemberTask, m mover.Move) error {
	s.has(safety.MakesVolume)
	return s.call(func() error { s.startJoinPod(m, model.JoinJob{}, true); return nil })
}

func (s *sim) startJoinPod(m mover.Move, job model.JoinJob, needsLayout bool) {
	c := &s.copy
	s.join.needsLayout = needsLayout
	if own := s.claims[m.Claims[0].Name]; c.standIn == nil && (own == nil || own.volume != m.Claims[0].NewVolume) {
		size := cmp.Or(m.Join.Intent.Size, s.set.size)
		c.standIn = &simClaim{uid: s.uid("claim"), volume: s.uid("pv"), class: cmp.Or(m.Join.Intent.StorageClass, s.set.class), size: size, capacity: size}
		c.volumes[c.standIn.volume], s.retained[c.standIn.volume] = *c.standIn, false
	}
	c.pod, c.age, c.requested, c.completed, s.join.job = m.Pod, 1, job.Token(), "", job
}

func (s *sim) ConfirmEvictionsDenied(context.Context, string, string, string) error {
	return s.call(func() error {
		if s.join.noPolicy {
			return errors.New("the policy is not in force")
		}
		return nil
	})
}

// atLeader is a call that only the leader answers, and only to root.
func (s *sim) atLeader(leader string, effect func()) error {
	return s.call(func() error {
		switch {
		case s.join.noRoot:
			return errors.New("permission denied")
		case leader != s.leader || !s.quorum():
			return errors.New("it does not lead")
		}
		effect()
		return nil
	})
}

func (s *sim) checkRoot(_ context.Context, _ *model.Cluster, leader string) error {
	return s.atLeader(leader, func() {})
}

// mustBeStopped: a start script would erase the old volume, or add the member a second time.
func (s *sim) mustBeStopped(what string) {
	if pod := s.heldPod("main-1"); !pod.Held || !pod.Ended {
		s.violate("main-1 is %s, and is not held down", what)
	}
}

func (s *sim) removeMember(_ context.Context, _ *model.Cluster, leader, id string) error {
	s.has(safety.DiscardsData)
	return s.atLeader(leader, func() {
		if s.members["main-1"].id == id {
			s.mustBeStopped("removed")
			if !s.join.tested {
				s.violate("main-1 is removed before its directories were tried on the new volumes")
			}
			s.disrupts("main-1")
			delete(s.members, "main-1")
		}
	})
}

func (s *sim) addLearner(_ context.Context, _ *model.Cluster, leader, member string, peerURLs []string) error {
	return s.atLeader(leader, func() {
		if _, listed := s.members[member]; listed {
			return
		}
		s.mustBeStopped("added")
		if guarded := memberBeingMoved(s.task).Join.GuardedPods; !slices.Equal(guarded, []string{"main-0", "main-2"}) {
			s.violate("a learner is added while a drain can evict a voter: %q are guarded", guarded)
		}
		if !slices.Equal(peerURLs, []string{"https://main-1.main-peer:2380"}) {
			s.violate("main-1 is added at %q", peerURLs)
		}
		s.join.unstarted = s.newLearner()
		s.join.added++
		s.members[member] = simMember{id: s.join.unstarted, learner: true}
	})
}

func (s *sim) promote(_ context.Context, _ *model.Cluster, leader, learner, id string) error {
	return s.atLeader(leader, func() {
		if d := s.data[s.claims["data-"+learner].volume]; s.members[learner].id == id && d.id == id && d.copying == 0 {
			s.members[learner] = simMember{id: id}
		}
	})
}
