package taskview

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestTableAfterUnfinishedCopy(t *testing.T) {
	begun := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	for _, c := range []struct {
		phase                v1alpha1.TaskPhase
		archives             []v1alpha1.TaskArchive
		shown, took, volumes string
	}{
		{v1alpha1.TaskRunning, nil, "InProgress", "60m", "old -> new"},
		{v1alpha1.TaskAborted, nil, "Aborted", "60s", "old"},
		{v1alpha1.TaskFailed, nil, "Failed", "60s", "old"},
		{v1alpha1.TaskAborted, []v1alpha1.TaskArchive{{Location: "old"}}, "Aborted", "60s", "old -> new"},
	} {
		roll := &v1alpha1.EtcdMemberTask{}
		roll.Spec.Members, roll.Spec.Config.RollVolumes = []v1alpha1.TaskMember{{Name: "main-0"}}, &v1alpha1.RollVolumes{}
		roll.Status.Phase, roll.Status.Archives, roll.Status.FinishedAt = c.phase, c.archives, &metav1.Time{Time: begun.Add(time.Minute)}
		roll.Status.Members = []v1alpha1.TaskMemberStatus{{
			Name: "main-0", Phase: v1alpha1.TaskMemberInProgress, StartedAt: &metav1.Time{Time: begun}, OldID: "a",
			Claims: []v1alpha1.TaskClaim{{Name: "data", OldVolume: "old", NewVolume: "new"}},
		}}
		typ, _ := task.TypeOf(roll.Spec.Config)
		if got, want := memberTable(roll, typ, begun.Add(time.Hour)).Rows[0], []string{"main-0", c.shown, c.took, "a", "data", c.volumes}; !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
