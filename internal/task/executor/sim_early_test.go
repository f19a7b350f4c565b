package executor

import (
	"context"
	"errors"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/kubeclient"
	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// simEarly is the copy of a member whose turn has not come.
type simEarly struct {
	standIn *simClaim
	// age is the copier's age in ticks, or 0 if there is no copier.
	age  int
	turn model.ReadTurn
}

// earlyStart is how many ticks an early copier needs to mount its volumes. That is longer than the first copy takes.
const earlyStart = 8

var errNoQuota = kubeclient.Refuse(errors.New("exceeded quota"))

// hasQuota reports whether one more temporary PVC may be created.
func (c *simCopy) hasQuota() bool {
	used := len(c.early)
	if c.standIn != nil {
		used++
	}
	return c.quota == 0 || used < c.quota
}

func (s *sim) startEarlyCopy(m mover.Move) error {
	c := &s.copy
	if c.early[m.Pod] == nil {
		if !c.hasQuota() {
			return errNoQuota
		}
		if c.early == nil {
			c.early = map[string]*simEarly{}
		}
		c.early[m.Pod] = &simEarly{standIn: s.newStandIn(m), age: 1, turn: model.TurnCache}
		c.mostEarly = max(c.mostEarly, len(c.early))
	}
	return nil
}

// observeEarlyCopies also hands an early copy to its member, once the member is in progress.
func (s *sim) observeEarlyCopies(t *v1alpha1.EtcdMemberTask) map[string]model.Copier {
	c, pod := &s.copy, podBeingMoved(t)
	if e := c.early[pod]; e != nil {
		c.pod, c.standIn, c.age, c.turn, c.requested, c.completed = pod, e.standIn, min(e.age, 1), e.turn, "", ""
		delete(c.early, pod)
	}
	all := map[string]model.Copier{}
	for pod, e := range c.early {
		if all[pod] = (model.Copier{}); e.age > 0 {
			all[pod] = model.Copier{UID: "early", Node: "node-" + pod, Turn: e.turn, Started: e.age > earlyStart, Start: model.PodStart{Since: s.clock}}
		}
	}
	return all
}

// tickEarlyCopies checks that at most one copier may read from a disk.
func (s *sim) tickEarlyCopies() {
	c, onDisk := &s.copy, 0
	if c.age > 0 && c.turn == model.TurnDisk && s.serving(c.pod) {
		onDisk++
	}
	for _, e := range c.early {
		if e.age > 0 && e.turn == model.TurnDisk {
			onDisk++
		}
		if e.age > 0 {
			e.age++
		}
	}
	if onDisk > 1 && s.storm == nil {
		s.violate("%d copiers may read from the disks of serving members", onDisk)
	}
}

// checkEarlyCopiesBeforeHold requires that all new volumes are tried before the first member stops.
func (s *sim) checkEarlyCopiesBeforeHold() {
	for pod, e := range s.copy.early {
		if e.age > 0 && e.age <= earlyStart && !s.hibernated && s.storm == nil && s.serving(s.copy.pod) {
			s.violate("a member is held before the new volume of %s is tried", pod)
		}
	}
}

// checkEarlyCopiesWait requires that no early copier reads during the last pass of another member.
func (s *sim) checkEarlyCopiesWait() {
	for pod, e := range s.copy.early {
		if e.age > 0 && e.turn != model.TurnNone && s.storm == nil && s.change == nil {
			s.violate("the copier of %s has %s while another member is down", pod, e.turn)
		}
	}
}

func (s *sim) SteerCopier(_ context.Context, _ *v1alpha1.EtcdMemberTask, pod, _ string, turn model.ReadTurn) error {
	return s.call(func() error {
		age, have := &s.copy.age, &s.copy.turn
		if e := s.copy.early[pod]; e != nil {
			age, have = &e.age, &e.turn
		}
		if *have = turn; turn == "" {
			*age = 0
		}
		return nil
	})
}

func (s *sim) DiscardEarlyCopies(_ context.Context, _ *v1alpha1.EtcdMemberTask, except string) error {
	return s.call(func() error {
		for pod, e := range s.copy.early {
			if pod != except {
				delete(s.retained, e.standIn.volume)
				delete(s.copy.early, pod)
			}
		}
		return nil
	})
}
