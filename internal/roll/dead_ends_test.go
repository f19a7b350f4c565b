package roll_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestStrandedMember begins with a Pending pod that fits only nodes without its volume.
func TestStrandedMember(t *testing.T) {
	rollingUpdate := func(o *observed) {
		o.c.Set.Value.UpdateStrategy, o.c.Members[0].PodState.Value.RevisionHash = "RollingUpdate", "r0"
	}
	for name, c := range map[string]struct {
		change func(*observed)
		want   decision.Kind
	}{
		"only a copy is possible":        {func(o *observed) { o.w.Keeper = "" }, decision.KindRefuse},
		"a rolling update is stuck":      {rollingUpdate, decision.KindRefuse},
		"the member rejoins":             {func(*observed) {}, decision.KindDone},
		"a requested rejoin":             {func(o *observed) { rollingUpdate(o); o.t.Spec.Config.RollVolumes.Method = v1alpha1.RollByRejoin }, decision.KindDone},
		"the pod is about to get a node": {func(o *observed) { o.w.Keeper, o.w.Restarts = "", nil }, decision.KindWait},
	} {
		o := observe(v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true)}})
		o.t.Spec.Members = o.t.Spec.Members[2:]
		o.silent(2, model.Live{Err: "the pod has no address"})
		pod := &o.c.Members[2].PodState.Value
		pod.Phase, pod.Ready, pod.Etcd = "Pending", "False", model.Container{}
		o.w.Restarts = map[string]model.Restart{"main-2": {NoNodeForOld: "node c is excluded"}}
		c.change(o)
		steps, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now))
		namesReplace := len(steps) == 0 && strings.Contains(end.Message, "'kubectl etcdmember replace main-2 -n ns'")
		if end.Kind != c.want || namesReplace != (c.want == decision.KindRefuse) {
			t.Errorf("%s: %d steps, and then %+v", name, len(steps), end)
		}
	}
}

// TestLastMemberBeforeRollingUpdate has a last member that has soaked, but whose pod is not ready yet.
func TestLastMemberBeforeRollingUpdate(t *testing.T) {
	for otherRevision, want := range map[string]decision.Kind{"r1": decision.KindAct, "r0": decision.KindWait} {
		o := observe(v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true)}})
		o.t.Spec.Members = o.t.Spec.Members[2:]
		o.c.Set.Value.UpdateStrategy, o.c.Members[1].PodState.Value.RevisionHash = "RollingUpdate", otherRevision
		o.c.Members[2].PodState.Value.Ready = "False"
		begun := metav1.NewTime(now.Add(-time.Hour))
		o.t.Status = v1alpha1.EtcdMemberTaskStatus{
			StartedAt: &begun, Workload: &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesCopied},
			Members: []v1alpha1.TaskMemberStatus{{
				Name: "main-2", Phase: v1alpha1.TaskMemberInProgress, OldPodUID: "old", VotingSince: &begun,
				Copy: &v1alpha1.TaskCopy{ReleasedAt: new(v1alpha1.NewMicroTime(begun.Time))},
			}},
		}
		o.w.Copy = &model.Copy{Claims: []model.CopiedClaim{{}}}
		d := engine.Decide(builder.NewView(o.c, o.w, o.t, now))
		if d.Kind != want || (d.Step.Name == step.FinishMember) != (want == decision.KindAct) {
			t.Errorf("with another pod of revision %s: %+v", otherRevision, d)
		}
	}
}

// TestReplaceBesideOnlyVoter replaces a member of a cluster whose start script has removed two of three members.
func TestReplaceBesideOnlyVoter(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}})
	o.w.Keeper, o.t.Spec.Members = "", o.t.Spec.Members[1:2]
	entries := list(0)
	entries[0].PeerURLs = []string{"https://main-0.main:2380"}
	o.lists(entries)
	for _, i := range []int{1, 2} {
		o.silent(i, model.Live{Err: "the pod has no address"})
		o.c.Members[i].PodState.Value.Phase, o.c.Members[i].PodState.Value.Ready = "Pending", "False"
	}
	if steps, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now)); end.Kind != decision.KindDone {
		t.Errorf("%d steps, and then %+v", len(steps), end)
	}

	// One voter does not show whether the number in its directory is an ordinal.
	o.w.Locators = map[string]model.Locator{"main-0": {Exists: true, Ended: true, Found: true, Layout: model.DataLayout{Data: "data/etcd0"}}}
	steps, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now))
	isRecorded := slices.ContainsFunc(steps, func(s step.Step) bool { return s.Name == step.RecordLayout })
	if isRecorded || end.Kind == decision.KindDone || !strings.Contains(fmt.Sprint(steps, end), "declare etcd's directories") {
		t.Errorf("with uncertain directories: %v, and then %+v", steps, end)
	}
}

// TestRepeatedRollWithDifferentData repeats a roll whose final comparison has failed, so that no member is left to change.
func TestRepeatedRollWithDifferentData(t *testing.T) {
	for _, hasDiffered := range []bool{false, true} {
		o := observe(v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{}})
		if m := &o.c.Members[2]; hasDiffered {
			m.TaskComparison = &model.Comparison{Result: model.ComparisonDiffers, At: now, MemberID: m.ID.Value}
		}
		steps, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now))
		compares := slices.ContainsFunc(steps, func(s step.Step) bool { return s.Name == step.CompareHashes })
		if end.Kind != decision.KindDone || compares != hasDiffered {
			t.Errorf("after a difference (%t), the plan has the steps %v, and then %+v", hasDiffered, steps, end)
		}
	}
}
