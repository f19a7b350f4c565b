package executor

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestNotAsked: a member that could not be asked may serve, unless its pod has not started.
func TestNotAsked(t *testing.T) {
	task := &v1alpha1.EtcdMemberTask{}
	task.Spec.Config.Restore = &v1alpha1.Restore{}
	cluster := &model.Cluster{Members: []model.Member{{Name: "main-0", Live: model.Known(model.Live{Err: "no such host", NotAsked: true}, model.SourceLive, time.Time{})}}}
	for pod, want := range map[restore.Pod]bool{
		{Exists: true, Node: "node1", Address: "192.0.2.7"}: true,
		{Exists: true, Node: "node1"}:                       false,
		{Exists: true}:                                      false,
	} {
		objects := &restore.Objects{Members: []restore.Member{{Name: "main-0", Pod: pod}}}
		if got := restoreView(task, cluster, objects, time.Time{}).Live["main-0"].NotAsked; got != want {
			t.Errorf("%+v: %t, want %t", pod, got, want)
		}
	}
}

// TestPublishedPeak: a member that has started empty publishes revision 1, which hides no loss.
func TestPublishedPeak(t *testing.T) {
	task := &v1alpha1.EtcdMemberTask{}
	task.Spec.Config.Restore = &v1alpha1.Restore{}
	cluster := &model.Cluster{Members: []model.Member{{Name: "main-0", Revision: known(int64(1)), HighestRevision: known(int64(300))}}}
	if got := restoreView(task, cluster, &restore.Objects{}, time.Time{}).Published; got != 300 {
		t.Errorf("got revision %d, want 300", got)
	}
}
