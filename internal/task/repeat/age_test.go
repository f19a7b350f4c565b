package repeat

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestRepeatedAge(t *testing.T) {
	restore := func(typed string, before int64) *v1alpha1.EtcdMemberTask {
		task := &v1alpha1.EtcdMemberTask{Annotations: map[string]string{v1alpha1.AnnotationSnapshotBefore: typed}}
		task.Spec.Config.Restore = &v1alpha1.Restore{Source: v1alpha1.RestoreFromClaim, Before: &metav1.Time{Time: time.Unix(before, 0)}}
		return task
	}
	stored := restore("pvc/backups 2h", 100)
	if !IsSameTask(restore("pvc/backups 2h", 160), stored) || IsSameTask(restore("pvc/backups 1h", 3760), stored) {
		t.Error("a command must follow only the task with its own age")
	}
}
