package roll

import (
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Rule 11: a member never starts on an empty or incomplete volume, and never on its old one after it may have run on the copy. A copy is
// valid only while the pod is held after whose end the last pass ran.

// settleCopy is the next step of a member that is down because of the task, or whose copy is given up. It comes before pauses and all other
// rules, because waiting only keeps the member down. Nil: the member is free to run.
func settleCopy(s *state, m *Member) *Decision {
	c, r := &m.Copy, &m.Record
	switch {
	case len(c.Claims) == 0:
		return wait(7, v1alpha1.TaskReasonClaimsNotRead, "the state of the copy of %s could not be read", m.Name)
	case r.Released, !c.Pod.Held && m.onNewVolumes(): // without the hold it may have started already
		return startOnCopy(m)
	case r.Failure != "", s.Task.Desired == v1alpha1.DesiredAborted:
		return s.returnToOld(m)
	case !m.onOldVolumes() && !m.copyIsCurrent():
		return abandon(m, "its claims were changed by somebody else, or its pod was released before they were bound")
	case c.Copier.UID == "" && c.Copier.Completed != "" && !m.copyIsCurrent():
		return abandon(m, "somebody has released its pod, so it may have written to its old volumes after the last pass")
	}
	if why := s.copyFailure(m); why != "" {
		return abandon(m, why)
	}
	switch {
	case m.stopped():
		return s.switchVolumes(m)
	case c.Pod.Held && c.Pod.Deleting:
		return s.podTerminating(m)
	case (c.Pod.Held || c.Guarded) && s.Task.Desired == v1alpha1.DesiredPaused:
		return release(m)
	}
	return nil
}

// stopped reports whether no container of the member runs, and none can start.
func (m *Member) stopped() bool { return m.Copy.Pod.Held && m.Copy.Pod.Ended }

// copyIsCurrent reports whether the last pass was completed after the member had stopped, and it has not run since.
func (m *Member) copyIsCurrent() bool {
	return m.stopped() && m.Copy.Copier.Completed == m.Copy.Pod.UID
}

func (m *Member) onOldVolumes() bool { return m.boundTo(func(v Volumes) string { return v.Old }) }
func (m *Member) onNewVolumes() bool { return m.boundTo(func(v Volumes) string { return v.New }) }

// boundTo reports whether each claim of the member is bound to one of its two volumes, and stays so.
func (m *Member) boundTo(volume func(Volumes) string) bool {
	return !slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool {
		return !c.Claim.Bound || c.Claim.Deleting || c.Claim.Volume != volume(m.Record.Volumes[c.Claim.Name])
	})
}

// switchVolumes completes the copy of a stopped member, and gives its claims the new volumes.
func (s *state) switchVolumes(m *Member) *Decision {
	c := &m.Copy
	step := Step{Member: m.Name, UID: c.Pod.UID}
	switch {
	case m.copyIsCurrent() && m.onNewVolumes():
		return startOnCopy(m)
	case !c.GuardConfirmed:
		return abandon(m, "the admission policy that denies an empty claim is no longer in force: "+
			"if the API server has just started, try again in 30 seconds; otherwise run "+advice.Plugin("install").Quoted())
	case m.copyIsCurrent():
		step.Name = SwitchVolumes
		return act(step, "bind the claims of %s to the new volumes; the old ones are retained", m.Name)
	case slices.ContainsFunc(c.Claims, func(c model.CopiedClaim) bool { return !c.StandIn.Bound || c.StandIn.Deleting }):
		return abandon(m, "somebody has deleted the claim of a new volume")
	}
	if d := retainCopy(m); d != nil {
		return d
	}
	if c.Copier.Stale || c.Copier.Requested != c.Pod.UID {
		step.Name = CompleteCopy
		return act(step, "copy what %s has written since, and check the copy", m.Name)
	}
	return s.copying(m)
}

// startOnCopy releases a member onto its new volumes. The step's record is the point of no return. Nil: it is released.
func startOnCopy(m *Member) *Decision {
	if c := &m.Copy; !m.Record.Released || c.Pod.Held || c.Guarded {
		return act(Step{Name: StartOnCopy, Member: m.Name, UID: c.Pod.UID}, "let %s start on its new volumes; from now on the old ones are only archives", m.Name)
	}
	return resetReclaimPolicy(m)
}

// resetReclaimPolicy undoes RetainCopy for the volumes that the member keeps. Nil: nothing to do.
func resetReclaimPolicy(m *Member) *Decision {
	for _, c := range m.Copy.Claims {
		own := m.Record.Volumes[c.Claim.Name].policyOf(c.Claim.Volume)
		if c.Claim.Bound && !c.Claim.Deleting && own != "" && own != c.Claim.ReclaimPolicy {
			step := Step{Name: ResetReclaimPolicy, Member: m.Name, Claim: c.Claim.Name, Argument: own}
			return act(step, "give the volume of claim %s its own reclaim policy again", c.Claim.Name)
		}
	}
	return nil
}

func abandon(m *Member, why string) *Decision {
	return act(Step{Name: AbandonCopy, Member: m.Name, Argument: why}, "give up the copy of %s: %s", m.Name, why)
}

func release(m *Member) *Decision {
	return act(Step{Name: ReleaseMember, Member: m.Name, UID: m.Copy.Pod.UID}, "let %s run on its old volumes", m.Name)
}

// returnToOld starts a member on its old volumes, and discards the copy (rule 14). Nil: the task was aborted, and that is done.
func (s *state) returnToOld(m *Member) *Decision {
	c, r := &m.Copy, &m.Record
	unbound := slices.ContainsFunc(c.Claims, func(c model.CopiedClaim) bool { return !c.Claim.Bound })
	revertible := m.copyIsCurrent() || unbound || !m.anyOnNewVolume()
	switch old := m.onOldVolumes(); {
	case !old && m.stopped() && revertible:
		return act(Step{Name: RevertVolumes, Member: m.Name, UID: c.Pod.UID}, "bind the claims of %s to its old volumes again", m.Name)
	case unbound && c.Pod.UID == "" && c.Guarded:
		return act(Step{Name: HoldMember, Member: m.Name}, "create a placeholder for the pod of %s, so that it stays down until it has its volumes", m.Name)
	case unbound && c.Guarded:
		return wait(11, v1alpha1.TaskReasonClaimMissing, "%s has a pod but not all of its volumes: delete that pod, so that its old volumes can be bound", m.Name)
	case c.Pod.Held || c.Guarded:
		return release(m)
	case !r.Discarded:
		return act(Step{Name: DiscardCopy, Member: m.Name}, "delete the copying pod, and the new volumes that %s does not use", m.Name)
	}
	if d := resetReclaimPolicy(m); d != nil {
		return d
	}
	restarted := m.Pod.UID != r.OldPod || m.Pod.Terminating
	canReturn := m.Wanted && !m.Restart.NodeLost && !m.OutOfRoom
	switch {
	case restarted && canReturn && !m.healthy() && s.awaitsReturn(m):
		return wait(6, v1alpha1.TaskReasonRejoining, "the task ends when %s is back: it %s", m.Name, s.unhealthyReason(m))
	case r.Failure != "":
		return refuse(11, v1alpha1.TaskReasonCopyFailed, "the volumes of %s could not be copied, so it keeps those that it has: %s", m.Name, r.Failure)
	}
	return nil
}

// anyOnNewVolume reports whether a claim is bound to its new volume. Unless the member was held all the time, it may have written there.
func (m *Member) anyOnNewVolume() bool {
	return slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool {
		return c.Claim.Bound && c.Claim.Volume == m.Record.Volumes[c.Claim.Name].New
	})
}
