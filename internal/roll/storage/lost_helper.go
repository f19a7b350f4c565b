package storage

import (
	"cmp"
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// Loss describes the previous helper pods of a step.
type Loss struct {
	// Cause says why the last pod was lost. It is empty if no pod was lost.
	Cause string
	// Attempts is how many pods the task has started without progress.
	Attempts int
}

// LossOfCopier returns the loss of the pod that copies or prepares the member's volumes.
func LossOfCopier(m *view.Member) Loss {
	c := &m.Copy.Copier
	if c.UID == "" && c.Attempts > 0 {
		return Loss{step.Deleted, c.Attempts}
	}
	return Loss{c.Lost, c.Attempts}
}

// LossOfLocator returns the loss of the pod that reads the directories on a member's volumes. Call it only if no such pod exists.
func LossOfLocator(on *view.Member) Loss {
	if on.Locator.Attempts == 0 {
		return Loss{}
	}
	return Loss{cmp.Or(on.Locator.Lost, step.Deleted), on.Locator.Attempts}
}

// StartHelper completes the decision to start a helper pod. After too many losses, the result is the decision of abandon, unless the member is past
// its point of no return.
func StartHelper(m *view.Member, start *decision.Decision, lost Loss, abandon func(*view.Member, string) *decision.Decision) *decision.Decision {
	switch {
	case lost.Cause == "":
		return start
	case lost.Attempts >= step.MaxLosses && !m.Join.Committed:
		return abandon(m, fmt.Sprintf("the helper pod was lost %d times without progress (%s)", lost.Attempts, lost.Cause))
	}
	return decision.WithRemark(start, ". The previous helper pod was lost ("+lost.Cause+")")
}
