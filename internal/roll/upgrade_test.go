package roll_test

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestOnlyMemberDoesNotStart: an abort would wait for ever, so the task names the way back.
func TestOnlyMemberDoesNotStart(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{Upgrade: &v1alpha1.Upgrade{Image: "etcd:3.6.61"}})
	o.w.Template = &model.Template{State: model.TemplateNew, Saved: true}
	v := builder.NewView(o.c, o.w, o.t, now)
	v.Wanted, v.Members, v.Task.Begun, v.Task.Image.Recorded = 1, v.Members[:1], true, true
	v.Workload.Seen, v.Workload.RollingUpdate = true, false
	m := &v.Members[0]
	m.Record.Phase, m.Answers, m.Serves = v1alpha1.TaskMemberInProgress, false, false
	m.Pod = view.Pod{Exists: true, UID: "new", Current: true, Class: view.PodDead, Message: "ErrImagePull"}
	if d := engine.Decide(v); d.Kind != decision.KindWait || !strings.Contains(d.Message, "ErrImagePull. To go back") {
		t.Errorf("got %s: %s, want a wait with the way back", d.Kind, d.Message)
	}
}
