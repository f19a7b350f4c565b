package restore

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/roll"
)

// Rule 13: what a restore needs after the members are stopped is tried before.

const (
	// TryTransfer creates pods on the members' new volumes that connect to the one at the step's argument. Without an argument it creates that one, for the
	// step's member. EndTrial deletes them all.
	TryTransfer roll.Name = "TryTransfer"
	EndTrial    roll.Name = "EndTrial"
)

// passesWithin is how long an obstacle may last before the task is refused. Kubernetes notices a dead node a little earlier.
const passesWithin = 55 * time.Second

// access refuses if a member runs that the controller can't ask. It might serve, and could not be verified afterwards.
func (v *View) access() *roll.Decision {
	for _, m := range v.All() {
		l := v.Live[m.Name]
		shutOut := l.NotAsked || (l.Denied && !l.LoginNeedsQuorum)
		if !shutOut || !m.Pod.Exists || m.Pod.Lost {
			continue
		}
		if v.Now.Sub(v.LastProgress) < passesWithin {
			return wait(7, v1alpha1.TaskReasonNotObserved, "%s could not be asked whether it serves: %s", m.Name, l.Why)
		}
		return refuse(13, v1alpha1.TaskReasonNoAccess, "the controller can't ask %s: %s. Give it access, and check that no NetworkPolicy blocks it. If the cluster "+
			"has no quorum, there is a way that does not verify the result: %s, and restore then", m.Name, l.Why, v.stopByHand())
	}
	return nil
}

// untried says that the controller's access to the members is not proven, as the end of a sentence.
func (v *View) untried() string {
	if v.Hibernated {
		return "; the cluster stays hibernated, so no member is asked for the result"
	}
	if slices.ContainsFunc(v.Data, func(d v1alpha1.RestoreData) bool { return d.State == v1alpha1.RestoreDataInUse && d.Revision > 0 }) {
		return ""
	}
	return "; no member could be asked, so the task may end without verifying the result"
}

// podsStart refuses if one of the task's pods will never run. A reader only makes its member's data unknown, which a person may have accepted.
func (v *View) podsStart() *roll.Decision {
	for _, m := range v.All() {
		for _, w := range []Worker{m.Checker, m.Trial, m.Maker} {
			if w.CannotStart {
				return refuse(13, v1alpha1.TaskReasonDenied, "%s", w.Message)
			}
		}
		if m.Reader.CannotStart && !isTrue(v.Request.AllowDataLoss) {
			return refuse(13, v1alpha1.TaskReasonDenied, "the data of %s can't be read: %s", m.Name, m.Reader.Message)
		}
	}
	return nil
}

// holder says what keeps a claim of the member from being deleted. Empty: nothing does.
func (m *Member) holder() string {
	for _, c := range m.Claims {
		if c.Holder != "" && !c.Placed() {
			return c.Holder + " keeps claim " + c.Name + " from being replaced: remove it"
		}
	}
	return ""
}

// claimsFree refuses if a claim can't be replaced. A task that has stopped the members waits.
func (v *View) claimsFree() *roll.Decision {
	for _, m := range v.Members {
		if holder := m.holder(); holder != "" && v.Replicas > 0 {
			return wait(5, v1alpha1.TaskReasonClaimInUse, "%s", holder)
		} else if holder != "" {
			return refuse(13, v1alpha1.TaskReasonClaimInUse, "%s", holder)
		}
	}
	return nil
}

// trial decides the steps that try the transfer between pods. These pods also cause the new volumes to be provisioned, and all run at the same time,
// so that the scheduler keeps them as far apart as the members must be. Nil: that has worked.
func (v *View) trial() *roll.Decision {
	if v.Tried || len(v.Members) == 1 {
		if slices.ContainsFunc(v.Members, func(m Member) bool { return m.Trial.Exists }) {
			return endTrial()
		}
		return nil
	}
	source := v.sender()
	var missing, waiting []string
	for _, m := range v.Members {
		switch w := m.Trial; {
		case w.Failures > 1:
			return refuse(13, v1alpha1.TaskReasonNoTransfer, "the new data could not be sent to %s: %s", m.Name, w.Message)
		case w.Unschedulable && v.Now.Sub(w.Created) > passesWithin:
			return refuse(13, v1alpha1.TaskReasonUnschedulable, "%s could not run with a new volume: %s. Add a node, or relax the affinity and the spread constraints "+
				"of the pod template", m.Name, w.Message)
		case !w.Exists:
			missing = append(missing, m.Name)
		case !w.Ready:
			waiting = append(waiting, strings.TrimSuffix(m.Name+": "+w.Message, ": "))
		}
	}
	// The others try for a while. Once the checker has run on that node, no image is pulled any more.
	listensSoon := source.Trial.Ready || (source.Trial.Address != "" && source.Checker.Done)
	switch {
	case !source.Trial.Exists:
		return act(TryTransfer, source.Name, "", "create a pod that accepts connections in place of %s", source.Name)
	case len(missing) > 0 && listensSoon:
		return actWith(TryTransfer, source.Trial.Address, "try new volumes for %s, and the connection between their pods", strings.Join(missing, ", "))
	case len(waiting) > 0 || len(missing) > 0:
		return wait(0, v1alpha1.TaskReasonTryingTransfer, "trying the new volumes, and the connection between their pods: %s", strings.Join(waiting, "; "))
	}
	return endTrial()
}

// sender is the member whose pod makes the new data first. The first member stands in for a source that does not come back.
func (v *View) sender() Member {
	if v.Elsewhere() {
		return v.first()
	}
	return v.Members[max(0, slices.IndexFunc(v.Members, func(m Member) bool { return m.Name == v.Source().Member }))]
}

// tryMeanwhile takes the steps of the trial while the task waits for the sender's pod, which checks its volume or a snapshot. The trial needs only that
// pod's node. It refuses nothing yet: what that pod finds comes first.
func (v *View) tryMeanwhile(d *roll.Decision) *roll.Decision {
	waits := []string{v1alpha1.TaskReasonProvingStorage, v1alpha1.TaskReasonRebuilding, v1alpha1.TaskReasonAwaitingFile}
	if d.Kind != roll.Wait || !slices.Contains(waits, d.Reason) {
		return d
	}
	if m := v.sender(); m.Checker.Node == "" && m.Maker.Node == "" && !v.readOnOwnNode(m.Name) {
		return d
	}
	if next := cmp.Or(v.claimsFree(), v.trial()); next != nil && next.Kind == roll.Act {
		return next
	}
	return d
}

// readOnOwnNode says that a member is the source, and that the node is known on which its checker will run.
func (v *View) readOnOwnNode(member string) bool {
	return !v.Elsewhere() && v.Source().Member == member && v.Source().Node != ""
}

func endTrial() *roll.Decision {
	return act(EndTrial, "", "", "delete the pods that have tried the new volumes and their connection")
}
