package roll_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestMethod checks the method, and what happens to the claim templates.
func TestMethod(t *testing.T) {
	const rejoin, grow, copied = v1alpha1.VolumesReplaced, v1alpha1.VolumesExpanded, v1alpha1.VolumesCopied
	fast := model.ClaimIntent{StorageClass: "fast"}
	request := func(o *observed) *v1alpha1.RollVolumes { return o.t.Spec.Config.RollVolumes }
	expandable := func(o *observed) { o.w.Classes.Value["slow"] = model.StorageClass{Name: "slow", Expandable: true} }
	druid := func(o *observed) { o.druid(model.Etcd{StorageCapacity: 10 * gi, StatusMembers: 3}) }
	for name, c := range map[string]struct {
		class, size string
		change      func(o *observed)
		method      v1alpha1.VolumeMethod
		intent      model.ClaimIntent
		// templates says that the StatefulSet is recreated, and refusal why rejoining is refused.
		templates bool
		refusal   string
	}{
		"all that rejoining needs": {class: "fast", change: func(*observed) {}, method: copied, templates: true},
		"only larger":              {size: "20Gi", change: expandable, method: grow, templates: true},
		"larger, by copy":          {size: "20Gi", change: func(o *observed) { request(o).Method = v1alpha1.RollByCopy }, method: copied, templates: true},
		"larger, by rejoin":        {size: "20Gi", change: func(o *observed) { request(o).Method = v1alpha1.RollByRejoin }, method: rejoin, templates: true},
		"no keeper":                {class: "fast", change: func(o *observed) { o.w.Keeper = "" }, method: copied, templates: true},
		"limited downtime":         {class: "fast", change: func(o *observed) { request(o).MaxDowntime = &metav1.Duration{Duration: time.Minute} }, method: copied, templates: true},
		"no budget":                {class: "fast", change: func(o *observed) { o.w.Budgets.Value = nil }, method: copied, templates: true},
		"hibernated":               {size: "20Gi", change: func(o *observed) { o.c.Wanted = told(0) }, method: copied, templates: true},
		"begun by rejoin": {class: "fast", change: func(o *observed) {
			o.w.Keeper, o.t.Status.Workload = "", &v1alpha1.TaskWorkload{Method: rejoin}
		}, method: rejoin, templates: true},
		"a copy leaves OrderedReady": {class: "slow", change: func(o *observed) {
			request(o).Method, o.c.Set.Value.PodManagement = v1alpha1.RollByCopy, "OrderedReady"
		}, method: copied},

		"templates are kept":          {class: "fast", change: func(o *observed) { request(o).KeepTemplate = new(true) }, method: copied, intent: fast},
		"templates are kept, larger":  {size: "20Gi", change: func(o *observed) { expandable(o); request(o).KeepTemplate = new(true) }, method: grow, intent: model.ClaimIntent{Size: 20 * gi}},
		"an earlier roll kept them":   {size: "5Gi", change: func(o *observed) { o.c.ClaimIntent = fast }, method: copied, intent: model.ClaimIntent{StorageClass: "fast", Size: 5 * gi}},
		"back to the template":        {class: "slow", size: "10Gi", change: func(o *observed) { o.c.ClaimIntent, request(o).Renew = fast, new(true) }, method: copied},
		"they are no longer kept":     {size: "5Gi", change: func(o *observed) { o.c.ClaimIntent, request(o).KeepTemplate = fast, new(false) }, method: copied, templates: true},
		"druid, smaller":              {size: "5Gi", change: druid, method: copied, templates: true},
		"druid, another class":        {class: "fast", change: druid, method: copied, intent: fast},
		"druid, a pinned size":        {size: "5Gi", change: func(o *observed) { druid(o); o.w.SizePinned = true }, method: copied, intent: model.ClaimIntent{Size: 5 * gi}},
		"druid, an attributes class":  {change: func(o *observed) { druid(o); request(o).VolumeAttributesClassName = "x" }, method: grow, intent: model.ClaimIntent{AttributesClass: "x"}},
		"druid, a class by rejoining": {class: "fast", change: func(o *observed) { druid(o); request(o).Method = v1alpha1.RollByRejoin }, method: rejoin, intent: fast, refusal: "spec.storageClass of an Etcd is immutable (the class is slow)"},
	} {
		t.Run(name, func(t *testing.T) {
			o := observe(rollVolumes(c.class, c.size))
			c.change(o)
			v := builder.NewView(o.c, o.w, o.t, now)
			if s := v.Storage; s.Method() != c.method || s.Intent != c.intent || v.Workload.Right == c.templates || !strings.HasPrefix(s.Immutable, c.refusal) || (s.Immutable == "") != (c.refusal == "") {
				t.Errorf("method %s, intent %+v, templates %q, refusal %q; the decision is %+v", s.Method(), s.Intent, v.Workload.Wrong, s.Immutable, engine.Decide(v))
			}
		})
	}
}

// TestDefaultMethod checks that each kind of roll that needs a rejoin gets one without --method, and that its plan finishes.
func TestDefaultMethod(t *testing.T) {
	restart := func(r model.Restart) func(*observed) {
		return func(o *observed) { o.w.Restarts = map[string]model.Restart{"main-1": r} }
	}
	class := func(c model.StorageClass) func(*observed) {
		return func(o *observed) { o.w.Classes.Value["fast"] = c }
	}
	down := func(o *observed, i int) {
		o.silent(i, model.Live{Err: "connection refused", Reached: true})
		o.c.Members[i].PodState.Value.Ready = "False"
	}
	shrink := func(to string) func(*observed) {
		return func(o *observed) { o.t.Spec.Config.RollVolumes.Size = new(resource.MustParse(to)) }
	}
	for name, c := range map[string]struct {
		change func(*observed)
		// why is a part of the reason to rejoin. It is empty if the volumes are copied.
		why string
	}{
		"an ordinary roll":              {func(*observed) {}, ""},
		"a smaller volume":              {shrink("1Gi"), ""},
		"too small for a full WAL":      {shrink("300Mi"), "may not fit on the new volume"},
		"a local volume must move":      {restart(model.Restart{NoNodeForOld: "node a is cordoned"}), "main-1 has to leave its node"},
		"a zonal volume must move":      {restart(model.Restart{OtherNode: "b"}), "main-1 has to leave its node"},
		"a class for other zones":       {func(o *observed) { o.w.Unmountable = map[string]string{"main-1": "a"} }, "main-1 has to leave its node"},
		"a class without a provisioner": {class(model.StorageClass{Static: true, Available: told(20 * gi)}), "may not be available on the node"},
		"an unknown driver":             {class(model.StorageClass{Provisioner: "local.example.com"}), "may not be available on the node"},
		"a cloud's driver":              {class(model.StorageClass{Provisioner: "ebs.csi.aws.com"}), ""},
		"no second mount":               {func(o *observed) { o.c.Members[2].Claim.Value.SingleMount = true }, "no second pod can mount the volume of main-2"},
		"an unknown data directory":     {restart(model.Restart{Data: model.DataPlace{Unknown: "a script sets it"}}), "the data directory of main-1 is unknown"},
		"a member is down":              {func(o *observed) { down(o, 2) }, "main-2 is not a healthy voter"},
		"a PVC is being deleted":        {func(o *observed) { o.c.Members[2].Claim.Value.Deleting = now }, "main-2 is not a healthy voter"},
		"a peer URL has a pod's address": {func(o *observed) {
			l := list(0, 1, 2)
			l[1].PeerURLs = []string{"https://10.0.0.1:2380"}
			o.lists(l)
			o.c.Members[1].URLs = l[1].PeerURLs
		}, "a copy would not finish (the peer URL of main-1"},
		"the user cannot read nodes": {restart(model.Restart{NodesUnread: true}), ""},
		"the controller cannot read nodes": {func(o *observed) {
			restart(model.Restart{NodesUnread: true})(o)
			o.t.CreationTimestamp = metav1.NewTime(now)
		}, "lacks permission to read the node"},
	} {
		t.Run(name, func(t *testing.T) {
			o := observe(rollVolumes("fast", ""))
			c.change(o)
			v := builder.NewView(o.c, o.w, o.t, now)
			_, end := plan.Simulate(v)
			if s := v.Storage; s.Copy != (c.why == "") || s.MayRejoin != s.Copy || !strings.Contains(s.WhyNotCopy, c.why) || end.Kind != decision.KindDone {
				t.Errorf("the method is %s, because %q. The plan ends with %s: %s", s.Method(), s.WhyNotCopy, end.Kind, end.Message)
			}
		})
	}
}

// TestDefaultMethodAfterWait checks that a member which a rolling update restarts does not make the plan show a rejoin.
func TestDefaultMethodAfterWait(t *testing.T) {
	o := observe(rollVolumes("fast", ""))
	o.c.Set.Value.UpdateStrategy, o.c.Members[0].PodState.Value.RevisionHash = "RollingUpdate", "r0"
	o.silent(2, model.Live{Err: "connection refused", Reached: true})
	v := builder.NewView(o.c, o.w, o.t, now)
	if d := engine.Decide(v); !v.Storage.MayRejoin || d.Reason != v1alpha1.TaskReasonOtherOperation {
		t.Errorf("the method is %s, because %q. The decision is %+v", v.Storage.Method(), v.Storage.WhyNotCopy, d)
	}
}

// TestMoveUnderDruid begins with a rolling update that has left a pod without a node.
func TestMoveUnderDruid(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Method: v1alpha1.RollByRejoin, Renew: new(true)}})
	o.druid(model.Etcd{StatusMembers: 3, LastOperation: model.Operation{State: "Succeeded"}})
	o.c.Set.Value.UpdateStrategy, o.c.Members[0].PodState.Value.RevisionHash = "RollingUpdate", "r0"
	o.silent(2, model.Live{Err: "the pod has no address"})
	if d := engine.Decide(builder.NewView(o.c, o.w, o.t, now)); d.Reason != v1alpha1.TaskReasonOtherOperation {
		t.Errorf("the task does not wait for a rolling update that makes progress: %+v", d)
	}
	pod := &o.c.Members[2].PodState.Value
	pod.Phase, pod.Ready, pod.Etcd = "Pending", "False", model.Container{}
	o.c.Etcd.Value.LastOperation.State = "Requeue" // etcd-druid may be waiting for that pod.
	steps, end := plan.Simulate(builder.NewView(o.c, o.w, o.t, now))
	var order []string
	for _, s := range steps {
		if s.Name == step.HoldStrategy || s.Name == step.DeleteClaim || s.Name == step.ReleaseDruid {
			order = append(order, strings.TrimSpace(string(s.Name)+" "+s.Member))
		}
	}
	const want = "HoldStrategy, DeleteClaim main-2, DeleteClaim main-1, DeleteClaim main-0, ReleaseDruid"
	if got := strings.Join(order, ", "); got != want || end.Kind != decision.KindDone {
		t.Errorf("got %s, and then %+v. Want %s", got, end, want)
	}
}

// TestFailingStep: a copy is given up for a step that keeps failing, and not for a short outage.
func TestFailingStep(t *testing.T) {
	for since, want := range map[time.Duration]string{10 * time.Second: "", time.Minute: "denied"} {
		o := observe(rollVolumes("fast", ""))
		o.t.Status = v1alpha1.EtcdMemberTaskStatus{
			Reason: v1alpha1.TaskReasonStepFailed, StepError: "denied", Message: "denied. Fix that", Workload: &v1alpha1.TaskWorkload{Method: v1alpha1.VolumesCopied},
			Members: []v1alpha1.TaskMemberStatus{{Name: "main-1", Phase: v1alpha1.TaskMemberInProgress}},
			Steps:   []v1alpha1.TaskStep{{Name: string(step.StartCopy), Member: "main-1", RecordedAt: v1alpha1.NewMicroTime(now.Add(-since))}},
		}
		if got := builder.NewView(o.c, o.w, o.t, now).Members[1].Record.Failing; got != want {
			t.Errorf("after %s: %q, want %q", since, got, want)
		}
	}
}

// TestDruidNotes: a plan says what the task takes from etcd-druid, and for how long.
func TestDruidNotes(t *testing.T) {
	for method, want := range map[v1alpha1.RollMethod]string{
		v1alpha1.RollByRejoin: "etcd-druid is suspended for about 2m20s. A shoot's reconciliation waits",
		v1alpha1.RollByCopy:   "etcd-druid is suspended for about 4s.",
	} {
		soak := &metav1.Duration{Duration: 30 * time.Second}
		o := observe(v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Method: method, Size: new(resource.MustParse("20Gi")), Soak: soak}})
		o.druid(model.Etcd{StatusMembers: 3})
		notes := strings.Join(plan.Notes(builder.NewView(o.c, o.w, o.t, now)), "\n")
		if !strings.Contains(notes, want) || !strings.Contains(notes, "protection of the cluster's objects is off") {
			t.Errorf("%s: %s", method, notes)
		}
	}
}

// TestLaggingEtcdStatus checks that a task waits for etcd-druid to list the members only if a member has just started.
func TestLaggingEtcdStatus(t *testing.T) {
	for readyFor, want := range map[time.Duration]struct{ decision, plan decision.Kind }{time.Second: {decision.KindWait, decision.KindDone}, time.Hour: {decision.KindRefuse, decision.KindRefuse}} {
		o := observe(rollVolumes("", "20Gi"))
		o.druid(model.Etcd{StorageCapacity: 10 * gi, StatusMembers: 2})
		o.c.Members[2].PodState.Value.ReadySince = now.Add(-readyFor)
		v := builder.NewView(o.c, o.w, o.t, now)
		d := engine.Decide(v)
		if _, end := plan.Simulate(v); d.Kind != want.decision || d.Reason != v1alpha1.TaskReasonStatusMembersShort || end.Kind != want.plan {
			t.Errorf("ready for %s: the decision is %+v, and the plan ends with %+v", readyFor, d, end)
		}
	}
}
