package planner

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// adviseOnChangedConfiguration returns the steps that restart pods whose template is unchanged. It returns an empty string for tasks other than
// a roll of pods, and under etcd-druid, which replaces the pods itself.
func adviseOnChangedConfiguration(v *view.View) string {
	if v.Task.Type != view.RollPods || v.Workload.Druid {
		return ""
	}
	rollPods := advice.Plugin("roll-pods").For(v.Key)
	// An owner could restore the strategy RollingUpdate, under which a changed template restarts the pods unchecked.
	if owner := v.Workload.Owner.Name; owner != "" {
		return fmt.Sprintf("To apply a changed ConfigMap or Secret, let %s set updateStrategy to OnDelete, and then change an annotation of the pod template. "+
			"Afterwards, run:\n  %s", owner, rollPods)
	}
	return fmt.Sprintf("To apply a changed ConfigMap or Secret, run these commands in this order:\n  %s\n  %s\n  %s",
		advice.SetOnDelete(v.Key), advice.EditTemplate(v.Key, "rollout restart"), rollPods)
}
