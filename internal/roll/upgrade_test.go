package roll_test

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/etcdversion"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func TestVersionOfImage(t *testing.T) {
	for image, want := range map[string]string{
		"registry.k8s.io/etcd:3.6.12-0":             "3.6.12",
		"gcr.io/etcd-development/etcd:v3.5.32":      "3.5.32",
		"localhost:5000/etcd:v3.7.3-arm64":          "3.7.3",
		"bitnami/etcd:3.6.4-debian-12-r1@sha256:0a": "3.6.4",
		"etcd:3.7":              "",
		"etcd:3.7.3.1":          "",
		"etcd:latest":           "",
		"etcd@sha256:0a":        "",
		"host:3.7.3/etcd":       "",
		"host:3.7.3/etcd:other": "",
		"":                      "",
	} {
		if got := etcdversion.OfImage(image); got != want {
			t.Errorf("%q: %q, want %q", image, got, want)
		}
	}
}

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
