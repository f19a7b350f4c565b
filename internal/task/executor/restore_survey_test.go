package executor

import (
	"testing"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/restore"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestRecordSurvey: alarms count whether a pod has read them or a member has answered them, and who has served is not forgotten when all are stopped.
func TestRecordSurvey(t *testing.T) {
	read := func(name, result string) restore.Member {
		return restore.Member{Name: name, Reader: restore.Worker{Done: true, Result: result}}
	}
	answer := model.Live{Serves: true, Alarms: []model.Alarm{{MemberID: "a0", Type: "CORRUPT"}}}
	e := &restoreEngine{pass: &pass{t: &v1alpha1.EtcdMemberTask{}, c: &model.Cluster{Members: []model.Member{
		{Name: "main-0", ID: model.Known("a0", model.SourceLive, time.Time{}), Live: model.Known(answer, model.SourceLive, time.Time{})},
	}}}}
	e.view.Live = map[string]restore.Live{"main-0": {Answers: true, Serves: true}}
	e.view.Members = []restore.Member{
		read("main-0", `{"sound":true,"memberID":"a0"}`),
		read("main-1", `{"sound":true,"memberID":"a1","alarms":[{"MemberID":"a1","Type":"CORRUPT"}]}`),
		read("main-2", `{"sound":true,"memberID":"a2","learner":true,"v2Keys":true,"origin":"00000000000000ab"}`),
	}
	e.recordSurvey(false)
	data := e.t.Status.Restore.Data
	for _, d := range data[:2] {
		if d.State != v1alpha1.RestoreDataCorrupt || !ptr.Deref(d.Alarmed, false) {
			t.Errorf("%+v", d)
		}
	}
	if d := data[2]; d.State != v1alpha1.RestoreDataSound || d.Learner == nil || d.V2Keys == nil || d.Origin != "00000000000000ab" || d.Served != nil {
		t.Errorf("%+v", d)
	}
	e.view.StoppedReplicas, e.view.Live = 3, nil
	e.recordSurvey(true)
	if d := data[0]; d.State != v1alpha1.RestoreDataSound || !ptr.Deref(d.Served, false) || !ptr.Deref(d.Stopped, false) {
		t.Errorf("%+v", d)
	}
}
