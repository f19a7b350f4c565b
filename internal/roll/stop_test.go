package roll_test

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestWhereItStops: a task that is to pause says where it stands, and one that must not stop yet says when it will (rule 6).
func TestWhereItStops(t *testing.T) {
	const resume = ". Resume or abort the task. To resume, run 'kubectl etcdmember rollout resume sts/main -n ns'"
	for _, c := range []struct{ name, shape, kind, reason, message string }{
		{"before anything", "task rollVolumes renew paused", "Wait", v1alpha1.TaskReasonPaused, "the task is paused before main-1" + resume},
		{"before the next member", "task rollVolumes renew paused proved\nmember main-1 done", "Wait", v1alpha1.TaskReasonPaused, "the task is paused before main-2" + resume},
		{"before a point of no return", "task rollVolumes renew paused proved\nmember main-1 begun", "Wait", v1alpha1.TaskReasonPaused, "the task is paused before the point of no return of main-1" + resume},
		{"past it", "task rollVolumes renew paused proved\nmember main-1 begun pod=none down claim=new", "Wait", v1alpha1.TaskReasonPodMissing,
			"the StatefulSet has not recreated the pod of main-1 yet. The task pauses after main-1 is a healthy voter again"},
		{"past it, to be aborted", "task rollVolumes renew aborted proved\nmember main-1 begun pod=none down claim=new", "Wait", v1alpha1.TaskReasonPodMissing,
			"the StatefulSet has not recreated the pod of main-1 yet. The task ends after main-1 is a healthy voter again"},
		{"past it, to be hibernated", "task rollVolumes renew proved\ndruid yes suspended-by-us hibernating\nmember main-1 begun pod=none down claim=new", "Wait", v1alpha1.TaskReasonPodMissing,
			"the StatefulSet has not recreated the pod of main-1 yet. The task ends after main-1 is a healthy voter again, because the cluster is being hibernated. " +
				"If the member cannot come back, run 'kubectl etcdmember rollout abort --force sts/main -n ns'"},
		{"not to stop", "task rollVolumes renew proved\nmember main-1 begun pod=none down claim=new", "Wait", v1alpha1.TaskReasonPodMissing,
			"the StatefulSet has not recreated the pod of main-1 yet"},
		{"without its set", "task rollVolumes renew paused proved\nset orphaned state=Deleting", "Wait", v1alpha1.TaskReasonSetDeleting,
			"the StatefulSet is being deleted. The task pauses after the StatefulSet is recreated"},
	} {
		t.Run(c.name, func(t *testing.T) {
			v, err := shape(c.shape)
			if err != nil {
				t.Fatal(err)
			}
			if d := engine.Decide(v); string(d.Kind) != c.kind || d.Reason != c.reason || d.Message != c.message {
				t.Errorf("it is %s, %s: %s", d.Kind, d.Reason, d.Message)
			}
		})
	}
}
