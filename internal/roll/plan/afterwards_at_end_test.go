package plan

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

func TestAfterwardsAtEnd(t *testing.T) {
	const (
		planned   = "in the manifest, set storage: 2Gi"
		recreated = "the task has already recreated the StatefulSet, so " + planned
		unchanged = "this task requires no change to the manifest, because the task has not changed the volume claim templates"
	)
	for name, c := range map[string]struct {
		phase       v1alpha1.TaskPhase
		steps, want string
		change      func(*v1alpha1.EtcdMemberTask)
	}{
		"success":                      {phase: v1alpha1.TaskSucceeded, steps: "OrphanSet CreateSet", want: planned},
		"abort after the recreation":   {phase: v1alpha1.TaskAborted, steps: "OrphanSet CreateSet EvictPod", want: recreated},
		"failure after the recreation": {phase: v1alpha1.TaskFailed, steps: "OrphanSet CreateSet", want: recreated},
		"abort of a copy":              {phase: v1alpha1.TaskAborted, steps: "EvictPod SwitchVolumes", want: unchanged},
		"abort of a move": {phase: v1alpha1.TaskAborted, steps: "HoldStrategy EvictPod",
			want: "the StatefulSet's updateStrategy is OnDelete. If you apply your manifest or chart before all members are done, set OnDelete there first"},
		"abort that restores the strategy":   {phase: v1alpha1.TaskAborted, steps: "HoldStrategy EvictPod RestoreStrategy", want: unchanged},
		"deletion with an unknown effect":    {phase: v1alpha1.TaskAborted, steps: "OrphanSet"},
		"only the Etcd is changed":           {phase: v1alpha1.TaskAborted, steps: "SetCapacity"},
		"the template is left to etcd-druid": {phase: v1alpha1.TaskAborted, steps: "OrphanSet CreateSet YieldTemplate OrphanSet CreateSet"},
		"failed recreation": {phase: v1alpha1.TaskAborted, steps: "OrphanSet CreateSet", change: func(t *v1alpha1.EtcdMemberTask) {
			t.Status.Left = []v1alpha1.TaskLeftover{{Name: "CreateSet"}}
		}},
		"abort before the start": {phase: v1alpha1.TaskAborted, change: func(t *v1alpha1.EtcdMemberTask) { t.Status.StartedAt = nil }},
		"task without a plan":    {phase: v1alpha1.TaskAborted, steps: "OrphanSet CreateSet", change: func(t *v1alpha1.EtcdMemberTask) { t.Annotations = nil }},
		"aborted upgrade": {phase: v1alpha1.TaskAborted, steps: "ChangeImage RestoreImage", change: func(t *v1alpha1.EtcdMemberTask) {
			t.Spec.Config = v1alpha1.TaskConfig{Upgrade: &v1alpha1.Upgrade{}}
		}},
	} {
		roll := &v1alpha1.EtcdMemberTask{}
		roll.Annotations, roll.Spec.Config.RollVolumes = map[string]string{v1alpha1.AnnotationAfterwards: planned}, &v1alpha1.RollVolumes{}
		roll.Status.Phase, roll.Status.StartedAt = c.phase, &metav1.Time{}
		for name := range strings.FieldsSeq(c.steps) {
			roll.Status.Steps = append(roll.Status.Steps, v1alpha1.TaskStep{Name: name})
		}
		if c.change != nil {
			c.change(roll)
		}
		if got := AfterwardsAtEnd(roll, roll.Annotations[v1alpha1.AnnotationAfterwards]); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
