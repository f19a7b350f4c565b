package executor

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/etcdmember/kubectl-etcdmember/internal/kube/mover"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// simCopy is what a copy adds to the simulated cluster. Only one member is in progress.
type simCopy struct {
	// pod is the member's pod, and standIn the claim of its new volume.
	pod     string
	standIn *simClaim
	// age is that of the copier in ticks; 0: there is none. requested and completed are the UID of the pod whose last pass that is.
	age                  int
	requested, completed string
	// held is the UID of the held pod, or of its placeholder.
	held                 string
	placeholder, guarded bool
	// full: the new volume is too small. denied: no claim can be created for a new volume.
	full, denied bool
	// volumes are the claims that each volume was created for, and written how many writes each member has acknowledged.
	volumes map[string]simClaim
	written map[string]int
	// turn is what the copier may read. early has the copies of the other members, and mostEarly is how many existed at once.
	turn      model.ReadTurn
	early     map[string]*simEarly
	mostEarly int
	// quota is how many temporary PVCs may exist, or 0 if there is no limit.
	quota int
}

// holds reports whether a pod keeps its name after it has ended.
func (s *sim) holds(p *simPod) bool { return p != nil && p.uid == s.copy.held }

// heldPod is the pod with the member's name.
func (s *sim) heldPod(pod string) model.HeldPod {
	if p := s.pods[pod]; p != nil {
		return model.HeldPod{UID: p.uid, Held: s.holds(p), Deleting: p.stopping > 0, Ended: p.ended}
	}
	if c := &s.copy; c.placeholder && c.pod == pod {
		return model.HeldPod{UID: c.held, Held: true, Placeholder: true, Ended: true}
	}
	return model.HeldPod{}
}

// tickCopy lets the members write, and the copier work. No member may run on a volume that lacks one of its writes.
func (s *sim) tickCopy() {
	c := &s.copy
	if c.volumes == nil || s.join != nil {
		return
	}
	for pod, p := range s.pods {
		if claim := s.claims["data-"+pod]; p.runs() && (claim == nil || s.data[claim.volume] == nil || s.data[claim.volume].writes != c.written[pod]) {
			s.violate("%s runs on an empty or stale volume", pod)
		} else if p.runs() {
			c.written[pod]++
			s.data[claim.volume].writes++
		}
	}
	s.tickEarlyCopies()
	if c.age > 0 && (c.turn == model.TurnDisk || c.requested != "") {
		c.age++
	}
	if c.age > 0 && c.requested != "" && c.completed == "" && !c.full && s.heldPod(c.pod).Ended {
		s.data[c.standIn.volume], c.completed = new(*s.data[s.claims["data-"+c.pod].volume]), c.requested
	}
}

func (s *sim) boundClaim(name string, c *simClaim) model.BoundClaim {
	if c == nil {
		return model.BoundClaim{Name: name}
	}
	policy := map[bool]string{true: "Retain", false: "Delete"}[s.retained[c.volume]]
	return model.BoundClaim{Name: name, UID: c.uid, Volume: c.volume, Bound: true, Deleting: c.deleting, ReclaimPolicy: policy}
}

func (s *sim) copyState(m mover.Move) *model.Copy {
	c, name := &s.copy, m.Claims[0].Name
	state := &model.Copy{
		Pod: s.heldPod(m.Pod), Guarded: c.guarded, GuardConfirmed: c.guarded,
		Claims: []model.CopiedClaim{{Claim: s.boundClaim(name, s.claims[name]), StandIn: s.boundClaim("stand-in", c.standIn)}},
	}
	state.Copier.Completed = c.completed
	if c.age > 0 {
		stale := m.Join == nil && c.requested != "" && c.requested != state.Pod.UID
		state.Copier = model.Copier{UID: "copier", Turn: c.turn, Stale: stale, InSync: c.age > 2 && !stale, Requested: c.requested, Completed: c.completed}
		state.Copier.NeedsLayout = s.join != nil && s.join.needsLayout
		state.Copier.Progress = known(model.CopyProgress{Pass: 1, Done: int64(min(c.age, 3)) * mega, Total: 3 * mega})
		if c.full && c.requested != "" {
			state.Copier.Final, state.Copier.Failure = true, "the new volume is full"
		}
	}
	return state
}

func (s *sim) ReadCopy(_ context.Context, _ *v1alpha1.EtcdMemberTask, m mover.Move) (state *model.Copy, err error) {
	err = s.count(func() error { state = s.copyState(m); return nil })
	return state, err
}

func (s *sim) StartCopy(_ context.Context, _ *v1alpha1.EtcdMemberTask, m mover.Move) error {
	s.has(safety.MakesVolume)
	return s.call(func() error {
		c := &s.copy
		if c.volumes == nil {
			c.volumes, c.written = map[string]simClaim{}, map[string]int{}
		}
		if s.druid && s.etcd.by == "" && !s.etcd.suspended {
			s.violate("a copy begins while etcd-druid protects the claims")
		}
		if m.IsEarly {
			return s.startEarlyCopy(m)
		}
		if c.standIn == nil {
			if !c.hasQuota() {
				return errNoQuota
			}
			c.standIn = s.newStandIn(m)
		}
		if c.age == 0 || s.copyState(m).Copier.Stale {
			c.pod, c.age, c.requested, c.completed, c.turn = m.Pod, 1, "", "", model.TurnDisk
		}
		return nil
	})
}

func (s *sim) newStandIn(m mover.Move) *simClaim {
	c, old, size := &s.copy, s.claims[m.Claims[0].Name], m.Claims[0].Size.Value()
	claim := &simClaim{uid: s.uid("claim"), volume: s.uid("pv"), class: cmp.Or(m.Claims[0].StorageClass, old.class), size: size, capacity: size}
	c.volumes[old.volume], c.volumes[claim.volume], s.retained[claim.volume] = *old, *claim, false
	return claim
}

func (s *sim) RetainCopy(_ context.Context, _ *v1alpha1.EtcdMemberTask, m mover.Move) error {
	return s.call(func() error {
		if s.retained[m.Claims[0].NewVolume] = true; m.Join == nil {
			s.retained[m.Claims[0].OldVolume] = true
		}
		return nil
	})
}

func (s *sim) HoldMember(_ context.Context, _ *v1alpha1.EtcdMemberTask, m mover.Move) (string, error) {
	s.has(safety.StopsMember)
	return "", s.call(func() error {
		c := &s.copy
		c.guarded = true
		s.checkEarlyCopiesBeforeHold()
		if pod := s.heldPod(m.Pod); pod.UID != m.PodUID && !pod.Placeholder {
			return errors.New("it has another pod")
		}
		if c.held = m.PodUID; m.PodUID == "" {
			c.held, c.placeholder = s.uid("placeholder"), true
		}
		return nil
	})
}

func (s *sim) FinishCopy(_ context.Context, _ *v1alpha1.EtcdMemberTask, m mover.Move) error {
	return s.call(func() error {
		s.checkEarlyCopiesWait()
		if c := &s.copy; c.requested != m.PodUID {
			c.age, c.requested, c.completed = max(c.age, 1), m.PodUID, ""
		}
		return nil
	})
}

// BindVolumes takes one part of its work in each call, so that crashes fall between them.
func (s *sim) BindVolumes(_ context.Context, _ *v1alpha1.EtcdMemberTask, m mover.Move, to mover.Volumes) (bool, error) {
	return false, s.call(func() error {
		c, move := &s.copy, m.Claims[0]
		wanted := map[bool]string{true: move.NewVolume, false: move.OldVolume}[to == mover.NewVolumes]
		switch has, pod := s.claims[move.Name], s.heldPod(m.Pod); {
		case to == mover.NewVolumes && c.completed == "":
			return errors.New("no last pass was completed")
		case c.age > 0:
			c.age, c.standIn = 0, nil
		case has == nil && c.denied && to == mover.NewVolumes:
			return errors.New("exceeded quota")
		case has == nil:
			made := c.volumes[wanted]
			made.uid, c.standIn = s.uid("claim"), nil
			s.claims[move.Name] = &made
		case has.volume == wanted:
		case !pod.Held || !pod.Ended:
			return errors.New("the pod is not held")
		case !s.retained[has.volume] && s.storm.lasts("reclaims "+has.volume): // the mover's own last check
			return errors.New("the volume is not retained")
		case !s.retained[has.volume] || !s.retained[wanted]:
			s.violate("claim %s is deleted, and its volumes are not retained", move.Name)
		default:
			delete(s.claims, move.Name)
		}
		return nil
	})
}

func (s *sim) ReleaseMember(_ context.Context, _ *v1alpha1.EtcdMemberTask, m mover.Move, on mover.Volumes) error {
	return s.call(func() error {
		if record := memberBeingMoved(s.task); on == mover.NewVolumes && (record.Copy == nil || record.Copy.ReleasedAt == nil) {
			s.violate("%s is released onto the copy, and that is not recorded", m.Pod)
		}
		c := &s.copy
		c.held, c.placeholder, c.guarded = "", false, false
		if c.age == 0 {
			c.requested, c.completed = "", ""
		}
		return nil
	})
}

func (s *sim) DiscardCopy(_ context.Context, _ *v1alpha1.EtcdMemberTask, m mover.Move) (bool, error) {
	return true, s.call(func() error {
		s.copy.age, s.copy.standIn, s.copy.requested, s.copy.completed = 0, nil, "", ""
		delete(s.copy.early, m.Pod)
		if move := m.Claims[0]; m.Join != nil {
			clear(s.join.locators)
		} else if s.claims[move.Name].volume == move.OldVolume {
			delete(s.data, move.NewVolume)
			delete(s.retained, move.NewVolume)
		}
		return nil
	})
}

func (s *sim) RestoreReclaimPolicy(_ context.Context, _, claim, volume, policy string) error {
	return s.call(func() error {
		if s.claims[claim].volume != volume {
			s.violate("volume %s is no longer retained, and %s does not use it", volume, strings.TrimPrefix(claim, "data-"))
		}
		s.retained[volume] = policy == "Retain"
		return nil
	})
}

func (s *sim) RecordIntent(_ context.Context, _ *model.Cluster, intent model.ClaimIntent) error {
	return s.call(func() error { s.intent = intent; return nil })
}
