package volumes

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// LossOfCopier says why the pod that copies or prepares the member's volumes must be started again. It returns an empty string if no such pod was
// lost.
func LossOfCopier(m *view.Member) string {
	if c := &m.Copy.Copier; c.UID != "" || c.Attempts == 0 {
		return c.Lost
	}
	return step.Deleted
}

// StartHelper completes the decision to start a helper pod. lost is why the previous pod was lost, and is empty if no pod was lost. After too many
// losses, the result is the decision of abandon, unless the member is past its point of no return.
func StartHelper(m *view.Member, start *decision.Decision, lost string, abandon func(*view.Member, string) *decision.Decision) *decision.Decision {
	attempts := m.Copy.Copier.Attempts
	switch {
	case lost == "":
		return start
	case attempts >= step.MaxLosses && !m.Join.Committed:
		return abandon(m, fmt.Sprintf("the helper pod was lost %d times without progress (%s)", attempts, lost))
	}
	return decision.Act(start.Step, "%s. The previous helper pod was lost (%s)", start.Message, lost)
}
