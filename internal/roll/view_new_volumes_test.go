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

// TestTemplateUndoesNothing: where the StatefulSet would create another claim than the old one, the task creates it (rule 16).
func TestTemplateUndoesNothing(t *testing.T) {
	for words, change := range map[string]func(*observed, *model.Claim){
		"": func(o *observed, _ *model.Claim) {
			o.w.ClaimTemplates[0].StorageClass, o.w.Classes.Value["slow"] = "", model.StorageClass{Default: true}
		},
		"would request 10Gi, not 15Gi":    func(_ *observed, c *model.Claim) { c.Requested, c.Capacity = 15*gi, 15*gi },
		"would lose its class fast":       func(_ *observed, c *model.Claim) { c.StorageClass = "fast" },
		"would lose its attributes class": func(_ *observed, c *model.Claim) { c.AttributesClass = "gold" },
		"would lose label team":           func(o *observed, c *model.Claim) { o.w.Undone = map[string]string{c.Name: "would lose label team"} },
	} {
		viewOf := func(config v1alpha1.TaskConfig) view.View {
			o := observe(config)
			o.t.Spec.Members = o.t.Spec.Members[2:]
			change(o, &o.c.Members[2].Claim.Value)
			return builder.NewView(o.c, o.w, o.t, now)
		}
		differs, config := words != "", renew(rollVolumes("", ""))
		if s := viewOf(v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}).Storage; (s.Join == view.JoinByKeeper) != differs {
			t.Errorf("%q: replace has %+v", words, s)
		}
		if v := viewOf(config); !v.Storage.Copy || v.Storage.MayRejoin == differs || !v.Members[2].Claims[0].Right || engine.Decide(v).Kind != decision.KindAct {
			t.Errorf("%q: a roll has %+v: %+v", words, v.Storage, engine.Decide(v))
		}
		config.RollVolumes.Method = v1alpha1.RollByRejoin
		if d := engine.Decide(viewOf(config)); (d.Kind == decision.KindRefuse) != differs || !strings.Contains(d.Message, words) {
			t.Errorf("%q: rejoining: %+v", words, d)
		}
	}
}

func TestNewVolumesRefused(t *testing.T) {
	for reason, c := range map[string]struct {
		config v1alpha1.TaskConfig
		change func(*observed)
	}{
		v1alpha1.TaskReasonNotSupported: {attributes("gold"), func(o *observed) { o.w.NoAttributesClasses = true }},
		v1alpha1.TaskReasonTooSmall: {v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}, func(o *observed) {
			o.c.ClaimIntent.Size, o.c.Members[0].DBSize = 200<<20, live(int64(171e6))
		}},
		v1alpha1.TaskReasonSharedStorage: {renew(rollVolumes("", "")), func(o *observed) {
			o.w.SharedStorage, o.t.Status.Workload = "pv-1 and pv-2", &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesReplaced}
			o.t.Status.Members = []v1alpha1.TaskMemberStatus{{
				Name: "main-2", Phase: v1alpha1.TaskMemberInProgress, Claims: []v1alpha1.TaskClaim{{Name: "data-main-2", OldUID: "former"}},
			}}
		}},
	} {
		o := observe(c.config)
		o.t.Spec.Members = o.t.Spec.Members[2:]
		c.change(o)
		if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); d.Kind != decision.KindRefuse || d.Rule != 16 || d.Reason != reason {
			t.Errorf("%s: %+v", reason, d)
		}
	}
}
