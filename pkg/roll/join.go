package roll

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// replaceAndJoin replaces a member that nothing else adds to the cluster again. The task tests new volumes (join_prepare.go), and holds the
// member down. It removes the member, adds it as a learner, writes the learner's ID to the new volumes, releases it, and promotes it. The
// steps that hold, switch and release are those of a copy, with the pod that prepares the volumes in the place of the one that copies.
var replaceAndJoin = procedure{
	evicts:              true,
	replacesData:        true,
	holds:               true,
	joins:               true,
	compares:            true,
	before:              beforeJoin,
	due:                 replaceMember.due,
	pastPointOfNoReturn: joinCommitted,
	settle:              settleJoin,
	advance:             advanceJoin,
	conclude:            replaceMember.conclude,
}

// replaceAsIntended replaces a member whose claims are to differ from their templates. The StatefulSet would create them from these,
// so the task does while it holds the member. Its keeper adds it again.
var replaceAsIntended = procedure{
	evicts:              true,
	replacesData:        true,
	holds:               true,
	compares:            true,
	remakesSet:          true,
	before:              beforeReplace,
	due:                 replaceMember.due,
	pastPointOfNoReturn: joinCommitted,
	settle:              settleJoin,
	advance:             advanceJoin,
	conclude:            replaceMember.conclude,
}

// othersReturnWithin is how long a member that is not removed yet stays down while the others are no quorum. An election takes less.
const othersReturnWithin = 20 * time.Second

func chooseReplacement(v *View) *procedure {
	switch v.Storage.Join {
	case JoinByTask:
		return &replaceAndJoin
	case JoinByKeeper:
		return &replaceAsIntended
	default:
		return &replaceMember
	}
}

// joinCommitted is the point of no return: the member list or the claims may have changed. An aborted task gives up on a member that
// does not come back (rule 14).
func joinCommitted(s *state, m *Member) bool { return m.Join.Committed && !s.givesUp(m) }

func (s *state) givesUp(m *Member) bool {
	awaitsPromotion := m.Listed == Learner && m.Answers && m.Join.LastStep != PromoteLearner
	promotable := awaitsPromotion && s.proc.joins && s.evaluate(beforeHarmless, m) == nil
	abortedUnhealthy := s.Task.Desired == v1alpha1.DesiredAborted && !m.healthy()
	return m.Join.LeftHeld || (abortedUnhealthy && !promotable && !s.awaitsReturn(m))
}

// settleJoin is the next step that gives back what the task holds of a member. Nil: it holds nothing, or still needs it.
func settleJoin(s *state, m *Member) *Decision {
	c, r := &m.Copy, &m.Record
	aborted := s.Task.Desired == v1alpha1.DesiredAborted
	switch {
	case len(c.Claims) == 0:
		return wait(7, v1alpha1.TaskReasonClaimsNotRead, "the state of the new volumes of %s could not be read", m.Name)
	case r.Released, m.Join.Committed && !c.Pod.Held && m.onNewVolumes(): // without the hold it may have started already
		return cmp.Or(startOnNewVolumes(m), resetReclaimPolicy(m), discardWorkers(m, c.Copier.UID != ""))
	case m.Join.Committed && s.givesUp(m):
		return s.leaveHeld(m)
	case m.Join.Committed:
		return nil
	case m.stopped() && s.neededForQuorum(m) && s.Now.Sub(r.LastStepAt) > othersReturnWithin:
		return release(m) // it is still a member, and may be the one that restores the quorum
	case s.Task.Desired != v1alpha1.DesiredRun || r.Failure != "":
		if c.Pod.Held || c.Guarded {
			return release(m)
		}
	default:
		if why := s.joinFailure(m); why != "" {
			return abandonJoin(m, why)
		}
	}
	if !aborted && r.Failure == "" {
		return nil
	}
	if d := cmp.Or(discardWorkers(m, true), resetReclaimPolicy(m)); d != nil || r.Failure == "" {
		return d
	}
	return refuse(13, v1alpha1.TaskReasonJoinNotPrepared, "%s was not replaced, and keeps its volumes and its entry in the member list: %s", m.Name, r.Failure)
}

// leaveHeld ends a task whose member has no volume that it may start on: the old one is that of a removed member, and the new one is not
// ready (rule 14). Nil: that is recorded.
func (s *state) leaveHeld(m *Member) *Decision {
	if m.Join.LeftHeld {
		return discardWorkers(m, true)
	}
	if d := s.advance(m); d.Kind == Act && d.Step.Name != m.Join.LastStep {
		return d // the controller was down for a while, and the member is not stuck
	}
	return act(Step{Name: LeaveHeld, Member: m.Name}, "give up on %s, and leave it stopped", m.Name)
}

func discardWorkers(m *Member, exist bool) *Decision {
	if !exist || m.Record.Discarded {
		return nil
	}
	return act(Step{Name: DiscardCopy, Member: m.Name}, "delete the task's pods, and the new volumes that %s does not use", m.Name)
}

// startOnNewVolumes releases the member. Nil: it is released.
func startOnNewVolumes(m *Member) *Decision {
	if c := &m.Copy; !m.Record.Released || c.Pod.Held || c.Guarded {
		return act(Step{Name: StartOnCopy, Member: m.Name, UID: c.Pod.UID}, "let %s start on its new volumes, and get its data from the leader", m.Name)
	}
	return nil
}

// advanceJoin is the next step of a member. Each phase of beforeJoinRelease is checked again in every pass, because others may undo it.
func advanceJoin(s *state, m *Member) *Decision {
	if m.Record.Released {
		return s.awaitVoter(m)
	}
	if d := s.evaluate(beforeJoinRelease, m); d != nil {
		return d
	}
	if !m.onNewVolumes() {
		return act(Step{Name: SwitchVolumes, Member: m.Name, UID: m.Copy.Pod.UID},
			"bind the claims of %s to the new volumes; the old ones are retained", m.Name)
	}
	return startOnNewVolumes(m)
}

// switchUnderway reports whether a prepared volume has left its stand-in claim for the member's own.
func (m *Member) switchUnderway() bool {
	return m.Join.Switching && m.lacksStandIn() && (m.Copy.Copier.Completed != "" || m.onNewVolumes())
}

func (m *Member) lacksStandIn() bool {
	return slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool { return !c.StandIn.Bound || c.StandIn.Deleting })
}

// retainForJoin makes old and new volumes outlive their claims (rule 4), and records the new ones. Nil: that is done.
func retainForJoin(_ *state, m *Member) *Decision {
	if slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool {
		stand := c.StandIn
		return !m.switchUnderway() && (stand.ReclaimPolicy != retain || stand.Volume != m.Record.Volumes[c.Claim.Name].New)
	}) {
		return act(Step{Name: RetainCopy, Member: m.Name}, "set the new volumes of %s to Retain until it has them", m.Name)
	}
	if c := firstOf(m.Claims, func(c *Claim) bool { return c.Volume != "" && !c.Retained }); c != nil {
		return retainVolume(m, *c)
	}
	return nil
}

// stopAndHold is the next step until the member is down and stays down (rule 11). While it ran, its start script could erase the old
// volume once its entry is gone, and add a second entry. Nil: it is stopped.
func stopAndHold(s *state, m *Member) *Decision {
	c := &m.Copy
	switch {
	case s.rollingUpdateActive():
		return s.setOnDelete()
	case s.needsEvictionGuard() && !m.Join.EvictionsDenied:
		return act(Step{Name: DenyEvictions, Member: m.Name},
			"deny evictions of the other members until %s votes, because a learner would count as ready", m.Name)
	case m.stopped() && c.GuardConfirmed:
		return nil
	case m.Pod.Lost && !c.Pod.Held:
		return s.forgetPod(m)
	case m.Pod.Lost && c.Pod.Deleting && !c.Pod.Ended:
		return wait(5, v1alpha1.TaskReasonPodTerminating, "node %s was lost while the pod of %s stopped: switch it off, and give it the taint "+
			"node.kubernetes.io/out-of-service", m.Pod.Node, m.Name)
	case c.Pod.Deleting && !m.stopped():
		return s.podTerminating(m)
	case !c.Pod.Held || !c.GuardConfirmed:
		return cmp.Or(s.evaluate(beforeEviction, m), act(Step{Name: HoldMember, Member: m.Name, UID: c.Pod.UID},
			"make sure that %s stays down after its pod has stopped", m.Name))
	}
	return s.removePod(m)
}

// needsEvictionGuard reports whether a PodDisruptionBudget would count a learner, and so let a drain evict one of the voters (rule 5).
func (s *state) needsEvictionGuard() bool {
	return s.proc.joins && (!s.Workload.ReadinessProbe || s.Workload.LearnersReady)
}

// becomeLearner is the next step until the stopped member's entry is a learner that has never run. An earlier learner does not count,
// even without a name: the leader may remember entries that it has acknowledged. Nil: it is, or a keeper sees to that.
func becomeLearner(s *state, m *Member) *Decision {
	switch {
	case !s.proc.joins && m.Join.Committed:
		return nil
	case !s.proc.joins:
		return s.evaluate(beforeDisruption, m)
	case m.Listed == UnstartedLearner && m.Join.Added:
		return nil
	}
	if d := s.evaluate(beforeListChange, m); d != nil {
		return d
	}
	if m.Listed != NotListed {
		return act(Step{Name: RemoveMember, Member: m.Name, UID: m.ID}, "remove %s from the member list; it can't return to its old volumes afterwards", m.Name)
	}
	return act(Step{Name: AddLearner, Member: m.Name}, "add %s again as a learner, at %s", m.Name, m.Join.PeerURLs)
}

// writeLearnerID is the next step until the new volumes have a log with the learner's ID (rule 11). A switch that has begun is completed
// first, because a pod can only mount volumes that have a claim. Nil: they have it, or the keeper needs none.
func writeLearnerID(s *state, m *Member) *Decision {
	switch c := &m.Copy.Copier; {
	case !s.proc.joins, c.Completed == m.ID, m.switchUnderway() && !m.onNewVolumes():
		return nil
	case c.UID == "" || c.Stale || c.Requested != m.ID:
		return act(Step{Name: PrepareVolumes, Member: m.Name, UID: m.ID},
			"write the learner's ID to the new volumes of %s, so that it joins with its own flags", m.Name)
	}
	return waitForPreparer(m)
}

// awaitVoter is the next step of a member that was released onto its new volumes.
func (s *state) awaitVoter(m *Member) *Decision {
	switch awaitsLearner := m.Join.Learner != "" && s.Membership.Known && !m.healthy(); {
	case awaitsLearner && (m.Listed == NotListed || m.ID != m.Join.Learner):
		return refuseLearnerRemoved(s, m)
	case !m.Pod.Exists:
		return s.podMissing(m)
	case m.Pod.Terminating:
		return s.podTerminating(m)
	case s.proc.joins && m.Listed == Learner && m.Answers:
		return cmp.Or(s.evaluate(beforeHarmless, m), act(Step{Name: PromoteLearner, Member: m.Name, UID: m.ID},
			"promote %s when it has caught up with the leader", m.Name))
	}
	return s.finishMember(m)
}

// refuseLearnerRemoved ends a task whose member can never join: etcd does not accept a removed ID again.
func refuseLearnerRemoved(s *state, m *Member) *Decision {
	next := "run " + s.replaceCommand(m).Quoted() + " again"
	if m.Listed != NotListed {
		next = "if its pod adds the member by itself, as with an init container, delete its new claims and then its pod; otherwise " + next
	}
	return refuse(11, v1alpha1.TaskReasonLearnerRemoved, "something has removed learner %s, whose ID is on the new volumes of %s: %s", m.Join.Learner, m.Name, next)
}

// leftOfJoin says what an aborted task leaves of a member that does not vote yet, as the end of a sentence.
func (s *state) leftOfJoin(m *Member) string {
	switch {
	case m == nil || !m.Join.Committed || m.healthy():
		return ""
	case m.Record.Released && s.podRepair(m) != "":
		return "; " + m.Name + " has its new volumes, and " + s.unhealthyReason(m) + ". " + s.podRepair(m) +
			". If the member does not vote once its pod runs, run " + s.replaceCommand(m).Quoted()
	case m.Record.Released:
		return "; " + m.Name + " has its new volumes, and " + s.unhealthyReason(m) + ": to begin again, run " + s.replaceCommand(m).Quoted()
	}
	return "; " + m.Name + " has no volume that it can start on, so the finalizer " + v1alpha1.FinalizerHold + " keeps its pod stopped: run " +
		s.replaceCommand(m).Quoted() + " again, or release the pod with " + advice.RemoveFinalizer(s.Key.Namespace, m.Name, v1alpha1.FinalizerHold).Quoted()
}
