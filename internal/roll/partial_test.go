package roll_test

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestPartialRoll gives main-1 a volume of 5Gi instead of 10Gi, and checks what else the task changes.
func TestPartialRoll(t *testing.T) {
	const trial = "leave the manifest as it is until you have also rolled main-0 and main-2. Meanwhile, 'replace' would give a rolled member a volume of "
	request := func(o *observed) *v1alpha1.RollVolumes { return o.t.Spec.Config.RollVolumes }
	druid := func(o *observed) { o.druid(model.Etcd{StorageCapacity: 10 * gi, StatusMembers: 3}) }
	othersDone := func(o *observed) {
		for _, i := range []int{0, 2} {
			o.c.Members[i].Claim.Value.Requested, o.c.Members[i].Claim.Value.Capacity = 5*gi, 5*gi
		}
	}
	for name, c := range map[string]struct {
		change func(*observed)
		// steps are the steps that change the workload's settings. text is a part of the warnings or of the advice.
		steps, text string
	}{
		"a StatefulSet":                {func(*observed) {}, "", trial + "10Gi in class slow"},
		"an Etcd":                      {druid, "", trial + "10Gi"},
		"a kept template":              {func(o *observed) { request(o).KeepTemplate = new(true) }, "", trial + "10Gi"},
		"an earlier note":              {func(o *observed) { o.c.ClaimIntent.Size = 8 * gi }, "", trial + "8Gi"},
		"another class":                {func(o *observed) { druid(o); request(o).StorageClassName = "fast" }, "", trial + "10Gi in class fast"},
		"a size that the WAL may fill": {func(o *observed) { druid(o); request(o).Size = new(resource.MustParse("384Mi")) }, "", trial + "10Gi"},
		"a rejoin":                     {func(o *observed) { request(o).Method = v1alpha1.RollByRejoin }, "", trial},

		"the last member":                 {othersDone, "CreateSet", "set storage: 5Gi"},
		"the last member of an Etcd":      {func(o *observed) { druid(o); othersDone(o) }, "SetCapacity CreateSet", "set storageCapacity: 5Gi"},
		"the last member with a template": {func(o *observed) { othersDone(o); request(o).KeepTemplate = new(true) }, "RecordIntent", "only the PVCs change"},

		"on request": {func(o *observed) { request(o).KeepTemplate = new(false) }, "CreateSet", "change for all members, because keepTemplate is false"},
		"an Etcd with the new size": {func(o *observed) { o.druid(model.Etcd{StorageCapacity: 5 * gi, StatusMembers: 3}) },
			"CreateSet", "because the Etcd already has the new size"},
		"a rejoin under etcd-druid": {func(o *observed) { druid(o); request(o).Method = v1alpha1.RollByRejoin },
			"SetCapacity CreateSet", "because a member that rejoins gets its PVCs from the templates"},

		"begun by an earlier release": {func(o *observed) {
			o.t.Status.Workload = &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesCopied}
		}, "CreateSet", "set storage: 5Gi"},
		"begun as a partial roll": {func(o *observed) {
			othersDone(o)
			o.t.Status.Workload = &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesCopied, KeepTemplate: new(true), Partial: new(true)}
		}, "", "leave the manifest as it is"},
	} {
		o := observe(rollVolumes("", "5Gi"))
		o.t.Spec.Members = o.t.Spec.Members[1:2]
		c.change(o)
		v := builder.NewView(o.c, o.w, o.t, now)
		steps, end := plan.Simulate(v)
		var changes []string
		for _, s := range steps {
			if slices.Contains([]step.Name{step.SetCapacity, step.CreateSet, step.RecordIntent}, s.Name) {
				changes = append(changes, string(s.Name))
			}
		}
		afterwards, _ := plan.Afterwards(v, o.t.Spec.Config, o.w)
		text := strings.Join(append(plan.Warnings(v), afterwards), "\n")
		if end.Kind != decision.KindDone || strings.Join(changes, " ") != c.steps || !strings.Contains(text, c.text) || !strings.Contains(text, "PVC data-main-1 requests 10Gi") {
			t.Errorf("%s: the plan has %v, ends with %+v, and says:\n%s", name, changes, end, text)
		}
	}
}
