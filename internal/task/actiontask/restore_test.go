package actiontask

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestOvertaken requests an Archive at different times of a restore, which starts the members after one minute.
func TestOvertaken(t *testing.T) {
	begin := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		requested           time.Duration
		hasNewVolumes, want bool
	}{
		"before the restore":                   {-time.Hour, true, true},
		"while the members are stopped":        {30 * time.Second, true, true},
		"after the start of the members":       {90 * time.Second, true, false},
		"before a restore that changes no PVC": {-time.Hour, false, false},
	} {
		m := &v1alpha1.EtcdMember{Name: "main-0"}
		m.Spec.Action = &v1alpha1.MemberAction{ID: "a", Type: v1alpha1.MemberActionArchive, Archive: &v1alpha1.MemberArchive{}}
		m.Status.Action = &v1alpha1.MemberActionStatus{ID: "a", StartedAt: &metav1.Time{Time: begin.Add(c.requested)}}
		var restore v1alpha1.EtcdMemberTask
		restore.Spec.Config.Restore = &v1alpha1.Restore{}
		restore.Status.Steps = []v1alpha1.TaskStep{{Name: "StartMembers", RecordedAt: v1alpha1.NewMicroTime(begin.Add(time.Minute))}}
		restore.Status.FinishedAt = &metav1.Time{Time: begin.Add(2 * time.Minute)}
		if c.hasNewVolumes {
			restore.Status.Members = []v1alpha1.TaskMemberStatus{{Name: m.Name, Claims: []v1alpha1.TaskClaim{{OldVolume: "old", NewVolume: "new"}}}}
		}
		if _, got := overtaken(m, []v1alpha1.EtcdMemberTask{restore}, begin.Add(time.Hour)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
