package roll_test

import (
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestErasingScript checks that only a start without a healthy majority is refused, and that the replacement pod decides.
func TestErasingScript(t *testing.T) {
	copying := rollVolumes("", "2Gi")
	copying.RollVolumes.Method = v1alpha1.RollByCopy
	pods, replace := v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}, v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}
	for name, c := range map[string]struct {
		config           v1alpha1.TaskConfig
		alarm            string
		full             int
		isOff, isRefused bool
	}{
		"a healthy roll":        {config: pods},
		"a healthy copy":        {config: copying},
		"a healthy replacement": {config: replace},
		"a full database":       {config: pods, alarm: "NOSPACE", isRefused: true},
		"a corrupt member":      {config: replace, alarm: "CORRUPT", isRefused: true},
		"only in the old pods":  {config: pods, alarm: "NOSPACE", isOff: true},
		"one full volume":       {config: copying, full: 1},
		"two full volumes":      {config: copying, full: 2, isRefused: true},
	} {
		o := observe(c.config)
		o.c.Set.Value.UpdateStrategy, o.c.Set.Value.UpdateRevision, o.c.Set.Value.Template.Name = "OnDelete", "newer", "etcd"
		o.w.Restarts = map[string]model.Restart{}
		for i := range o.c.Members {
			m := &o.c.Members[i]
			m.PodState.Value.Etcd.ErasesData, o.w.Restarts[m.Name] = true, model.Restart{Next: &model.NextPod{ErasesData: !c.isOff}}
			if c.alarm != "" {
				m.Live.Value.Alarms = []model.Alarm{{Type: c.alarm}}
			}
		}
		v := builder.NewView(o.c, o.w, o.t, now)
		for i := range c.full {
			m := &v.Members[2-i]
			m.OutOfRoom, m.Answers, m.Serves = true, false, false
		}
		got := printPlan(v)
		isRefused := strings.Contains(got, "Refuse, rule 15, StartErasesData") && !strings.Contains(got, " 1. ")
		if isRefused != c.isRefused || (!c.isRefused && !strings.Contains(got, " 1. ")) {
			t.Errorf("%s: want refused=%t, got\n%s", name, c.isRefused, got)
		}
	}
}
