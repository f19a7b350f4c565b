package roll_test

import (
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// moveConfigs returns the tasks that move a member to node n4.
func moveConfigs() map[string]v1alpha1.TaskConfig {
	return map[string]v1alpha1.TaskConfig{
		"roll-volumes": {RollVolumes: &v1alpha1.RollVolumes{ToNode: "n4"}}, "replace": {Replace: &v1alpha1.Replace{ToNode: "n4"}},
	}
}

// observeMove returns a cluster in which main-2 can move.
func observeMove(config v1alpha1.TaskConfig) *observed {
	o := observe(config)
	o.t.Spec.Members, o.w.Move = o.t.Spec.Members[2:], model.Move{Node: "n4", OnNode: 1, MostOnNode: 1}
	return o
}

func namesOfSteps(steps []step.Step) (names []step.Name) {
	for _, s := range steps {
		names = append(names, s.Name)
	}
	return names
}

// TestMoveCreatesClaims checks that the StatefulSet never creates the PVCs of a member that moves, and is not recreated.
func TestMoveCreatesClaims(t *testing.T) {
	for name, change := range map[string]func(*observed){
		"an agent":   func(*observed) {},
		"no keeper":  func(o *observed) { o.w.Keeper = "" },
		"etcd-druid": func(o *observed) { o.druid(model.Etcd{StorageCapacity: 10 * gi, StatusMembers: 3}) },
		"a larger PVC": func(o *observed) {
			o.c.Members[2].Claim.Value.Requested, o.c.Members[2].Claim.Value.Capacity = 20*gi, 20*gi
		},
		"the last member of a class": func(o *observed) {
			o.c.Members[0].Claim.Value.StorageClass, o.c.Members[1].Claim.Value.StorageClass = "fast", "fast"
			if r := o.t.Spec.Config.RollVolumes; r != nil {
				r.StorageClassName = "fast"
			}
		},
	} {
		for command, config := range moveConfigs() {
			o := observeMove(config)
			change(o)
			steps, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now))
			names := namesOfSteps(steps)
			createsClaims := slices.Contains(names, step.PrepareVolumes) && !slices.Contains(names, step.DeleteClaim)
			if end.Message != "main-2 runs on node n4" || !createsClaims || slices.Contains(names, step.OrphanSet) {
				t.Errorf("%s with %s: the plan has %v, and ends with %+v", command, name, names, end)
			}
		}
	}
}

func TestRepeatedMoveHasNothingToDo(t *testing.T) {
	o := observeMove(moveConfigs()["roll-volumes"])
	o.w.Move = model.Move{Arrived: true, Unfit: "node n4 is cordoned"}
	steps, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now))
	if names := namesOfSteps(steps); end.Kind != decision.KindDone || !slices.Equal(names, []step.Name{step.SkipMember}) {
		t.Errorf("the plan has %v, and ends with %+v", names, end)
	}
}

func TestMoveIsChecked(t *testing.T) {
	for name, c := range map[string]struct {
		move             model.Move
		isCreated        bool
		refusal, warning string
	}{
		"a free node":                 {move: model.Move{Node: "n4", OnNode: 1, MostOnNode: 1, Zone: "d", InZone: 1}},
		"a node that does not fit":    {move: model.Move{Unfit: "node n4 is cordoned"}, refusal: "main-2 cannot move to node n4: node n4 is cordoned"},
		"a new quorum on one node":    {move: model.Move{Node: "n4", OnNode: 2, MostOnNode: 1}, refusal: "2 of 3 members would run on node n4"},
		"an old quorum on one node":   {move: model.Move{Node: "n4", OnNode: 2, MostOnNode: 2}, warning: "2 of 3 members will run on node n4"},
		"a quorum in one zone":        {move: model.Move{Node: "n4", OnNode: 1, MostOnNode: 1, Zone: "b", InZone: 2}, warning: "2 of 3 members will run in zone b"},
		"the user may not read":       {move: model.Move{Unread: true}, warning: "only the controller checks node n4"},
		"the controller may not read": {move: model.Move{Unread: true}, isCreated: true, refusal: "the controller lacks permission"},
	} {
		for command, config := range moveConfigs() {
			o := observeMove(config)
			if o.w.Move = c.move; c.isCreated {
				o.t.CreationTimestamp = metav1.NewTime(now)
			}
			v := builder.NewView(o.c, o.w, o.t, now)
			d, warnings := engine.Decide(v), strings.Join(plan.Warnings(v), "\n")
			isRefused := d.Kind == decision.KindRefuse && d.Reason == v1alpha1.TaskReasonWrongDestination && strings.Contains(d.Message, c.refusal)
			isWarned := strings.Contains(warnings, c.warning) && (c.warning == "") == (warnings == "")
			if isRefused != (c.refusal != "") || (!isRefused && (d.Kind != decision.KindAct || !isWarned)) {
				t.Errorf("%s to %s: got %+v, and the warnings %q", command, name, d, warnings)
			}
		}
	}
}

func TestMoveTakesOneMember(t *testing.T) {
	o := observe(moveConfigs()["roll-volumes"])
	if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); d.Kind != decision.KindRefuse || !strings.Contains(d.Message, "only one member") {
		t.Errorf("got %+v", d)
	}
}

// observeBegunMove returns a move whose new volume is ready. main-2 still runs on its old volume.
func observeBegunMove(config v1alpha1.TaskConfig) *observed {
	o, began := observeMove(config), new(metav1.NewTime(now))
	o.t.CreationTimestamp, o.t.Status.StartedAt = *began, began
	o.t.Status.Workload = &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesReplaced, KeepTemplate: new(true)}
	o.t.Status.Members = []v1alpha1.TaskMemberStatus{{
		Name: "main-2", Phase: v1alpha1.TaskMemberInProgress, StartedAt: began, Join: &v1alpha1.TaskJoin{}, OldID: "old",
		Claims: []v1alpha1.TaskClaim{{Name: "data-main-2", OldUID: "claim-main-2", OldVolume: "pv-main-2", NewVolume: "new"}},
	}}
	o.c.Members[2].Claim.Value.ReclaimPolicy = "Retain"
	o.w.Copy = &model.Copy{
		Pod: model.HeldPod{UID: "pod-main-2"}, Copier: model.Copier{UID: "helper", Completed: model.JoinTestToken},
		Claims: []model.CopiedClaim{{
			Claim:   model.BoundClaim{Name: "data-main-2", UID: "claim-main-2", Volume: "pv-main-2", Bound: true, ReclaimPolicy: "Retain"},
			StandIn: model.BoundClaim{UID: "stand-in", Volume: "new", Bound: true, ReclaimPolicy: "Retain"},
		}},
	}
	return o
}

func TestMoveChecksNewVolumeBeforeStop(t *testing.T) {
	for name, c := range map[string]struct {
		move model.Move
		want step.Name
	}{
		"the volume keeps the pod":      {model.Move{Node: "n4", OnNode: 1, MostOnNode: 1}, step.HoldMember},
		"the volume is zonal":           {model.Move{Unfit: "Use --to-zone d instead"}, step.AbandonCopy},
		"the volume is beside a member": {model.Move{Node: "n1", OnNode: 2, MostOnNode: 1}, step.AbandonCopy},
		"the volume cannot be read":     {model.Move{Unread: true}, step.AbandonCopy},
	} {
		for command, config := range moveConfigs() {
			o := observeBegunMove(config)
			o.w.Move = c.move
			steps, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now))
			names := slices.DeleteFunc(namesOfSteps(steps), func(n step.Name) bool { return n == step.CompareHashes })
			if len(names) == 0 || names[0] != c.want {
				t.Errorf("%s, if %s: the steps are %v, and end with %+v", command, name, names, end)
			}
		}
	}
}

func TestMoveIsVerified(t *testing.T) {
	for _, hasArrived := range []bool{true, false} {
		o := observeBegunMove(moveConfigs()["roll-volumes"])
		o.t.Status.Members[0].Copy = &v1alpha1.TaskCopy{ReleasedAt: new(v1alpha1.NewMicroTime(now))}
		o.w.Copy.Pod, o.w.Copy.Copier, o.w.Move = model.HeldPod{}, model.Copier{}, model.Move{Arrived: hasArrived}
		d := engine.Decide(builder.NewView(o.c, o.w, o.t, now))
		if hasFailed := d.Reason == v1alpha1.TaskReasonWrongDestination; hasFailed == hasArrived || (hasArrived && d.Step.Name != step.BeginSoak) {
			t.Errorf("the member has arrived: %t. Got %+v", hasArrived, d)
		}
	}
}
