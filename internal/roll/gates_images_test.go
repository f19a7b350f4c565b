package roll_test

import (
	"maps"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// outdatedPods is a roll of the pods of three healthy members, each on its own node.
func outdatedPods() *observed {
	o := observe(v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}})
	o.c.Set.Value.UpdateRevision = "newer"
	for i, node := range []string{"a", "b", "c"} {
		o.c.Members[i].PodState.Value.Node = node
	}
	return o
}

// beginWith records that the task is at a member.
func beginWith(o *observed, member string) {
	o.t.Status.StartedAt = new(metav1.NewTime(now))
	o.t.Status.Members = []v1alpha1.TaskMemberStatus{{Name: member, Phase: v1alpha1.TaskMemberInProgress, OldPodUID: v1alpha1.UID("pod-" + member)}}
}

func TestImageTrialNodes(t *testing.T) {
	crash := func(o *observed) {
		o.silent(1, model.Live{Err: "connection refused"})
		o.c.Members[1].PodState.Value.Ready = "False"
	}
	for name, c := range map[string]struct {
		change func(*observed)
		step   step.Name
		want   map[string]string
	}{
		"all members before the first step": {func(*observed) {}, step.CompareHashes, map[string]string{"main-0": "a", "main-1": "b", "main-2": "c"}},
		"none before a repair":              {crash, step.BeginMember, nil},
		"the member before its stop":        {func(o *observed) { beginWith(o, "main-1") }, step.EvictPod, map[string]string{"main-1": "b"}},
		"not a member that is down":         {func(o *observed) { beginWith(o, "main-1"); crash(o) }, step.DeletePod, nil},
		"the node that the member moves to": {func(o *observed) {
			beginWith(o, "main-1")
			o.w.Restarts = map[string]model.Restart{"main-1": {OtherNode: "d"}}
		}, step.EvictPod, map[string]string{"main-1": "d"}},
		"the next member during the soak": {func(o *observed) {
			beginWith(o, "main-1")
			o.c.Members[1].PodState.Value.UID, o.c.Members[1].PodState.Value.RevisionHash = "new", "newer"
		}, step.BeginSoak, map[string]string{"main-2": "c"}},
	} {
		o := outdatedPods()
		c.change(o)
		v := builder.NewView(o.c, o.w, o.t, now)
		d := engine.Decide(v)
		if got := precondition.ImageTrialNodes(procedure.NewState(&v), d.Step); d.Step.Name != c.step || !maps.Equal(got, c.want) {
			t.Errorf("%s: got %v before %s (%s), want %v before %s", name, got, d.Step.Name, d.Message, c.want, c.step)
		}
	}
}

// TestForcedAbortNamesTheRepair checks that replace is not advised for a member whose new pod would fail in the same way.
func TestForcedAbortNamesTheRepair(t *testing.T) {
	waits := func(reason string) model.Container {
		return model.Container{Name: "c", Image: "etcd:gone", State: "Waiting", Reason: reason}
	}
	for name, c := range map[string]struct {
		pod         model.Pod
		want, never string
	}{
		"etcd's image":     {model.Pod{Node: "b", Etcd: waits("ImagePullBackOff")}, "Correct the image or its pull secret", "etcdmember replace"},
		"an init image":    {model.Pod{Node: "b", Init: waits("ErrImagePull")}, "kubectl delete pod main-1 -n ns", "etcdmember replace"},
		"a missing Secret": {model.Pod{Node: "b", Etcd: waits("CreateContainerConfigError")}, "kubectl describe pod main-1 -n ns", "etcdmember replace"},
		"no node":          {model.Pod{Reason: "Unschedulable"}, "correct the requests", "If the member does not come back"},
		"etcd crashes":     {model.Pod{Node: "b", Etcd: waits("CrashLoopBackOff")}, "etcdmember replace", "Correct the image"},
	} {
		o := outdatedPods()
		beginWith(o, "main-1")
		o.silent(1, model.Live{Err: "no address"})
		c.pod.UID, c.pod.Phase, c.pod.Ready = "new", "Pending", "False"
		o.c.Members[1].PodState.Value = c.pod
		var left string
		for _, duty := range engine.ListDuties(builder.NewView(o.c, o.w, o.t, now), "main") {
			left += duty.Left
		}
		if !strings.Contains(left, c.want) || strings.Contains(left, c.never) {
			t.Errorf("%s: got %q, want %q and not %q", name, left, c.want, c.never)
		}
	}
}
