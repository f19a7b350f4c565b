// Package storage has the steps and limits that are shared by the procedures which give a member new volumes.
package storage

import (
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// HelperTimeout is how long a helper pod may take for short work on volumes that are already attached to its node.
	HelperTimeout = 3 * time.Minute
	// HelperAttempts is how often a helper pod may fail for a temporary reason.
	HelperAttempts = 5
)

// Retain returns the step that makes a volume outlive its PVC (safety.RuleRetainData).
func Retain(m *view.Member, c view.Claim) *decision.Decision {
	return decision.Act(step.Step{Name: step.RetainVolume, Member: m.Name, Claim: c.Name, UID: c.UID},
		"set volume %s of %s to Retain, so that the volume outlives its PVC", c.Volume, m.Name)
}

// ResetReclaimPolicy returns the next step that restores the original reclaim policy of a volume that the member keeps. It returns nil if no such
// volume is left.
func ResetReclaimPolicy(m *view.Member) *decision.Decision {
	for _, c := range m.Copy.Claims {
		own := originalPolicy(m.Record.Volumes[c.Claim.Name], c.Claim.Volume)
		if c.Claim.Bound && !c.Claim.Deleting && own != "" && own != c.Claim.ReclaimPolicy {
			st := step.Step{Name: step.ResetReclaimPolicy, Member: m.Name, Claim: c.Claim.Name, Argument: own}
			return decision.Act(st, "restore the reclaim policy of the volume of PVC %s", c.Claim.Name)
		}
	}
	return nil
}

// originalPolicy returns the reclaim policy that one of the two volumes had before the task. It returns an empty string if no policy was recorded.
func originalPolicy(v view.Volumes, volume string) string {
	return map[string]string{v.Old: v.OldPolicy, v.New: v.NewPolicy}[volume]
}

// ReleaseOntoOld returns the step that ends the hold, so that the member runs on its old volumes.
func ReleaseOntoOld(m *view.Member) *decision.Decision {
	return decision.Act(step.Step{Name: step.ReleaseMember, Member: m.Name, UID: m.Copy.Pod.UID}, "let %s run on its old volumes", m.Name)
}

// ExplainLateHelper says how long the member's helper pod has been pending, and why. It returns an empty string while the task still waits.
// A member that the task has stopped does not wait for a cloud provider.
func ExplainLateHelper(now time.Time, m *view.Member) string {
	c := &m.Copy.Copier
	start := c.Start
	if m.Copy.Pod.Held {
		start = model.PodStart{}
	}
	if start.Since.Before(m.Record.LastStepAt) {
		start.Since = m.Record.LastStepAt
	}
	if c.Pending == "" || !start.IsOverdue(now) {
		return ""
	}
	return fmt.Sprintf("has not started within %s: %s", start.Timeout(), c.Pending)
}

// DiscardEarlyCopies returns the step that deletes the copies of the members that are not in progress (rules 14 and 17). It returns nil if there is
// no such copy. forMember names the member that needs their quota or capacity, and may be empty.
func DiscardEarlyCopies(s *state.State, forMember string) *decision.Decision {
	if s.Find(func(m *view.Member) bool { return m.EarlyCopy != nil }) == nil {
		return nil
	}
	return decision.Act(step.Step{Name: step.DiscardEarlyCopies, Member: forMember},
		"delete the copying pods and the new volumes of the members whose turn has not come")
}
