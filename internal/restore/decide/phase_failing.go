package decide

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/choice"
	"github.com/etcdmember/kubectl-etcdmember/internal/restore/restorecheck"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// A failing restore needs several steps to clean up, and those steps can remove the evidence of the failure. The task therefore records the
// refusal first. Otherwise, the task would forget the failure and begin again.

// decideFailing repeats the recorded refusal. The function Next takes the steps of decideAborting before it reports any refusal.
func decideFailing(v *restore.View) *decision.Decision {
	return restore.Refuse(int(v.Refused.Rule), v.Refused.Reason, "%s", v.Refused.Message)
}

// ChoicesToRecord returns the choices that the caller must record together with the result of RefusalToRecord.
func ChoicesToRecord(v *restore.View) []v1alpha1.RestoreChoice { return listChoices(v, decidePhase(v)) }

// listChoices returns the choices that a refusal offers. It returns nil unless the refusal is about the source.
func listChoices(v *restore.View, refusal *decision.Decision) []v1alpha1.RestoreChoice {
	switch {
	case v.Refused != nil:
		return v.Choices
	case restorecheck.IsAboutSource(v, refusal):
		return choice.Choose(v).List()
	}
	return nil
}

// RefusalToRecord returns the reason why the task fails, or nil. The caller must record the refusal together with the next step, because that step
// may delete the workers that show the cause. The record moves the task to phase Failing.
func RefusalToRecord(v *restore.View) *v1alpha1.RestoreRefusal {
	d := decidePhase(v)
	// A task that has not taken a step has nothing to clean up, and reports its refusal immediately.
	if d.Kind != decision.KindRefuse || !v.Begun {
		return v.Refused
	}
	return &v1alpha1.RestoreRefusal{Reason: d.Reason, Message: d.Message, Rule: int32(d.Rule)}
}
