package actionresult

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestRollResults checks each member's result for the ways in which a shared task can end.
func TestRollResults(t *testing.T) {
	for _, c := range []struct {
		phase                       v1alpha1.TaskPhase
		members, difference, states string
	}{
		{v1alpha1.TaskRunning, "Done InProgress Pending", "", "InProgress/Begun InProgress/Begun InProgress/Begun"},
		{v1alpha1.TaskSucceeded, "Done Skipped Done", "", "Succeeded/Rolled Succeeded/Skipped Succeeded/Rolled"},
		{v1alpha1.TaskAborted, "Done InProgress Pending", "", "Succeeded/Rolled Failed/Cause Failed/Cause"},
		{v1alpha1.TaskFailed, "Done Pending Pending", "main-0 differs", "Failed/Cause Failed/Cause Failed/Cause"},
		{v1alpha1.TaskFailed, "Done Skipped Done", "", "Failed/Cause Failed/Cause Failed/Cause"},
	} {
		task := &v1alpha1.EtcdMemberTask{}
		task.Spec.Config.RollVolumes = &v1alpha1.RollVolumes{}
		task.Status = v1alpha1.EtcdMemberTaskStatus{Phase: c.phase, Reason: "Cause", Evidence: &v1alpha1.TaskEvidence{Difference: c.difference}}
		task.Status.Archives = []v1alpha1.TaskArchive{{Member: "main-0", Location: "old"}}
		for i, phase := range strings.Fields(c.members) {
			name := fmt.Sprint("main-", i)
			task.Spec.Members = append(task.Spec.Members, v1alpha1.TaskMember{Name: name})
			task.Status.Members = append(task.Status.Members, v1alpha1.TaskMemberStatus{Name: name, Phase: v1alpha1.TaskMemberPhase(phase)})
		}
		var states, locations []string
		for _, m := range task.Spec.Members {
			r := Of(task, m.Name)
			states, locations = append(states, string(r.State)+"/"+r.Reason), append(locations, r.Location)
		}
		if strings.Join(states, " ") != c.states || strings.Join(locations, ",") != "old,," {
			t.Errorf("%+v: got %v at %q", c, states, locations)
		}
	}
}
