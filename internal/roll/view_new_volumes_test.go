package roll_test

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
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

// TestAttributesClassIsChecked compares the class with the driver of the volumes that members have after the task.
func TestAttributesClassIsChecked(t *testing.T) {
	gold := func(driver string) model.AttributesClass { return model.AttributesClass{Name: "gold", Driver: driver} }
	for name, c := range map[string]struct {
		found                           model.AttributesClass
		newClass, volumeDriver, refusal string
	}{
		"missing":                            {model.AttributesClass{Name: "gold", Missing: true}, "", "", "gold does not exist"},
		"of the class's driver":              {gold("disk"), "", "", ""},
		"of another driver":                  {gold("file"), "", "", "is for driver file, but the volume of main-0 needs a class for driver disk"},
		"of an older volume's driver":        {gold("old"), "", "old", ""},
		"not of an older volume's driver":    {gold("disk"), "", "old", ""},
		"of the new volume's driver":         {gold("file"), "fast", "disk", ""},
		"only of the old volume's driver":    {gold("disk"), "fast", "disk", "needs a class for driver file"},
		"a built-in provisioner is migrated": {gold("ebs.csi.aws.com"), "slow", "disk", "creates no CSI volumes"},
		"denied":                             {model.AttributesClass{Name: "gold", Denied: true}, "", "", ""},
	} {
		o := observe(attributes("gold"))
		o.t.Spec.Config.RollVolumes.StorageClassName, o.w.AttributesClass, o.w.ClaimTemplates[0].StorageClass = c.newClass, c.found, "elastic"
		o.w.Classes = told(map[string]model.StorageClass{
			"elastic": {Name: "elastic", Provisioner: "disk", Expandable: true}, "fast": {Name: "fast", Provisioner: "file"},
			"slow": {Name: "slow", Provisioner: "kubernetes.io/aws-ebs"},
		})
		for i := range o.c.Members {
			claim := &o.c.Members[i].Claim.Value
			claim.StorageClass, claim.Driver = "elastic", c.volumeDriver
		}
		v := builder.NewView(o.c, o.w, o.t, now)
		d := engine.Decide(v)
		isRefused := d.Kind == decision.KindRefuse && d.Reason == v1alpha1.TaskReasonWrongAttributesClass && strings.Contains(d.Message, c.refusal)
		if isRefused != (c.refusal != "") || (!isRefused && d.Kind != decision.KindAct) {
			t.Errorf("%s: got %+v, want the refusal %q", name, d, c.refusal)
		}
		// The class cannot be applied to a volume of another driver in place, but it can to a copy.
		if needsNewVolumes := c.volumeDriver == "old" && c.found.Driver != "old"; c.newClass == "" && !isRefused && v.Storage.Expand == needsNewVolumes {
			t.Errorf("%s: the method is %s", name, v.Storage.Method())
		}
		if warnings := strings.Join(plan.Warnings(v), "\n"); strings.Contains(warnings, "gold was not checked") != c.found.Denied {
			t.Errorf("%s: the warnings are %q", name, warnings)
		}
	}
}

// TestWrongAttributesClassCanBeCorrected begins with PVCs on which an earlier task has left a class that does not exist.
func TestWrongAttributesClassCanBeCorrected(t *testing.T) {
	o := observe(attributes("gold"))
	claim := &o.c.Members[1].Claim.Value
	claim.AttributesClass, claim.ResizeFailed = "glod", "the change is Pending"
	if got := builder.NewView(o.c, o.w, o.t, now).Members[1].Claims[0].Resize; got != view.ResizeNone {
		t.Errorf("the change of the PVC is %q, want it to be requested again", got)
	}
}

// TestAttributesClassNeedsCSI uses volumes like those of the StorageClass gp2 on EKS. No resizer ever applies a class to them.
func TestAttributesClassNeedsCSI(t *testing.T) {
	const builtIn, csi = "kubernetes.io/aws-ebs", "ebs.csi.aws.com"
	for name, c := range map[string]struct {
		provisioner, newClass string
		isRefused             bool
	}{
		"in place":                     {builtIn, "", true},
		"with a CSI class":             {builtIn, "gp3", false},
		"the class has become CSI":     {csi, "", false},
		"with the same built-in class": {builtIn, "gp2", true},
	} {
		o := observe(attributes("fast"))
		o.t.Spec.Config.RollVolumes.StorageClassName, o.w.ClaimTemplates[0].StorageClass = c.newClass, "gp2"
		o.w.AttributesClass = model.AttributesClass{Name: "fast", Driver: csi}
		o.w.Classes = told(map[string]model.StorageClass{
			"gp2": {Name: "gp2", Provisioner: c.provisioner}, "gp3": {Name: "gp3", Provisioner: csi},
		})
		for i := range o.c.Members {
			claim := &o.c.Members[i].Claim.Value
			claim.StorageClass, claim.Provisioner, claim.Driver = "gp2", builtIn, csi
		}
		v := builder.NewView(o.c, o.w, o.t, now)
		d := engine.Decide(v)
		isRefused := d.Kind == decision.KindRefuse && strings.Contains(d.Message, "--storage-class")
		if isRefused != c.isRefused || (!isRefused && (d.Kind != decision.KindAct || v.Storage.Expand)) {
			t.Errorf("%s: got the method %s and %+v", name, v.Storage.Method(), d)
		}
	}
}

func TestSilentResizerIsReported(t *testing.T) {
	for name, c := range map[string]struct {
		waited   time.Duration
		resizing bool
		want     string
	}{
		"just requested": {10 * time.Second, false, "is being expanded"},
		"at work":        {5 * time.Minute, true, "is being expanded"},
		"silent":         {5 * time.Minute, false, "no resizer has reacted"},
	} {
		o := observe(attributes("fast"))
		claim := &o.c.Members[1].Claim.Value
		claim.AttributesClass, claim.Resizing = "fast", c.resizing
		v := builder.NewView(o.c, o.w, o.t, now)
		v.Members[1].Record.LastStepAt = now.Add(-c.waited)
		if d := (procedure.Expansion{}).Advance(procedure.NewState(&v), &v.Members[1]); !strings.Contains(d.Message, c.want) {
			t.Errorf("%s: got %+v, want %q", name, d, c.want)
		}
	}
}
