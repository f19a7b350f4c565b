package roll_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestGates plans from observed facts. want is in the plan or its notes, and never is not.
func TestGates(t *testing.T) {
	copying := func(size string) v1alpha1.TaskConfig {
		c := rollVolumes("fast", size)
		c.RollVolumes.Method = v1alpha1.RollByCopy
		return c
	}
	pods, replace := v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}, v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}
	restart := func(r model.Restart) func(*observed) {
		return func(o *observed) { o.w.Restarts = map[string]model.Restart{"main-1": r} }
	}
	unknownData := func(m model.Measurement) func(*observed) {
		return func(o *observed) {
			restart(model.Restart{Data: model.DataPlace{Unknown: "annotate it"}})(o)
			m.Created = now
			o.w.Measurements = map[string]model.Measurement{"main-1": m}
		}
	}
	byAddress := func(ofPod string) func(*observed) {
		return func(o *observed) {
			l := list(0, 1, 2)
			l[1].PeerURLs = []string{"http://192.0.2.1:2380"}
			o.lists(l)
			restart(model.Restart{AddressKnown: true, Addresses: ofPod})(o)
		}
	}
	owned := func(keep *bool, paused bool) func(*observed) {
		return func(o *observed) {
			o.w.Owner, o.t.Spec.Config.RollVolumes.KeepTemplate = model.Owner{Name: "Flux", Paused: paused}, keep
		}
	}
	crashed := func(members ...int) func(*observed) {
		return func(o *observed) {
			for _, i := range members {
				o.silent(i, model.Live{Err: "connection refused"})
				pod := &o.c.Members[i].PodState.Value
				pod.Ready, pod.Etcd = "False", model.Container{State: "Waiting", Reason: "CrashLoopBackOff"}
			}
		}
	}
	all := func(change func(*model.Member)) func(*observed) {
		return func(o *observed) {
			for i := range o.c.Members {
				change(&o.c.Members[i])
			}
		}
	}
	oldEtcd := func(down ...int) func(*observed) {
		return func(o *observed) {
			o.t.Spec.Members = o.t.Spec.Members[1:2]
			all(func(m *model.Member) { m.Version = live("3.5.25") })(o)
			crashed(down...)(o)
		}
	}
	full := all(func(m *model.Member) { m.Alarms = live([]string{"NOSPACE"}) })
	cordoned, offVolume := restart(model.Restart{NoNodeForOld: "cordoned"}), restart(model.Restart{Data: model.DataPlace{Ephemeral: "/var/lib/etcd"}})
	const anyStep, done = " 1. ", "=> Done"
	for name, c := range map[string]struct {
		config      v1alpha1.TaskConfig
		change      func(*observed)
		want, never string
	}{
		"cordoned, copy":          {copying(""), cordoned, "Refuse, rule 15, Unschedulable", anyStep},
		"cordoned, pods":          {pods, cordoned, "Refuse, rule 15, Unschedulable", anyStep},
		"cordoned, rejoin":        {rollVolumes("fast", ""), cordoned, done, "StartCopy"},
		"no node at all":          {rollVolumes("fast", ""), restart(model.Restart{NoNodeForNew: "spread"}), "Unschedulable", anyStep},
		"off the volume, copy":    {copying(""), offVolume, "Refuse, rule 15, NoClaims", anyStep},
		"off the volume, pods":    {pods, offVolume, "Refuse, rule 15, NoClaims", anyStep},
		"unknown data is found":   {pods, unknownData(model.Measurement{}), "found the database of main-1", "=> Wait"},
		"unknown data, not found": {pods, unknownData(model.Measurement{State: model.MeasurementDone}), "no database in use", "EvictPod"},
		"unknown data, no mount":  {copying(""), unknownData(model.Measurement{Impossible: "exclusive"}), "annotate it", anyStep},
		"the address of a pod":    {copying(""), byAddress("192.0.2.1"), "Refuse, rule 15, PeerURLsUnknown", anyStep},
		"that of a Service":       {copying(""), byAddress("192.0.2.9"), done, "Refuse"},
		"owned":                   {rollVolumes("fast", ""), owned(nil, false), "Flux reconciles the StatefulSet, so the task does not delete the StatefulSet", "OrphanSet"},
		"owned, new template":     {rollVolumes("fast", ""), owned(new(false), false), "Refuse, rule 18, OwnerNotPaused", anyStep},
		"owned, paused":           {rollVolumes("fast", ""), owned(new(false), true), "OrphanSet", "Refuse"},
		"one volume is full":      {copying("20Gi"), crashed(2), done, "evict the pod of main-2"},
		"all volumes are full":    {copying("20Gi"), crashed(0, 1, 2), done, "EvictPod"},
		"no larger volume":        {copying(""), crashed(0, 1, 2), "MembershipNotKnown", anyStep},
		"NOSPACE, pods":           {pods, full, done, "Alarm"},
		"NOSPACE, rejoin":         {byRejoin(rollVolumes("fast", "")), full, "Refuse, rule 26, Alarm", "DeleteClaim"},
		"NOSPACE, default":        {rollVolumes("fast", ""), full, done, "DeleteClaim"},
		"NOSPACE, begun":          {rollVolumes("fast", ""), func(o *observed) { full(o); o.t.Status.StartedAt = &metav1.Time{Time: now} }, "Abort the task, run", "DeleteClaim"},
		"old etcd, member down":   {replace, oldEtcd(1), "has rejoined the cluster on new volumes, with a copy of the leader's data. etcd 3.5.25", "Refuse"},
		"old etcd, member sound":  {replace, oldEtcd(), "replaced only if its data differs", "Refuse"},
		"a quorum on one node":    {copying(""), all(func(m *model.Member) { m.PodState.Value.Node = "a" }), "main-0 and main-1 run on node a", "Refuse"},
	} {
		o := observe(c.config)
		if c.config.RollPods != nil {
			o.c.Set.Value.UpdateStrategy, o.c.Set.Value.UpdateRevision = "OnDelete", "newer"
		}
		c.change(o)
		v := builder.NewView(o.c, o.w, o.t, now)
		if got := printPlan(v) + strings.Join(plan.Notes(v), "\n"); !strings.Contains(got, c.want) || strings.Contains(got, c.never) {
			t.Errorf("%s: want %q and not %q in\n%s", name, c.want, c.never, got)
		}
	}
}

// TestGatesDuringTask: what changes after the plan is seen right before the step.
func TestGatesDuringTask(t *testing.T) {
	const copying = "task rollVolumes copy begun keep-template\nmember main-1 begun copying=1000\n"
	inSync := func(m *view.Member) {
		c := &m.Copy.Claims[0]
		c.Claim.ReclaimPolicy, c.StandIn = "Retain", model.BoundClaim{Volume: "new", Bound: true, ReclaimPolicy: "Retain"}
		m.Record.Volumes[c.Claim.Name] = view.Volumes{Old: c.Claim.Volume, New: "new"}
		m.Copy.Copier.InSync, m.Copy.Copier.Progress.Value.LastPassMilliseconds = true, 8000
	}
	lastPass := func(m *view.Member) {
		m.Copy.Pod, m.Copy.Copier.Requested = model.HeldPod{UID: "pod", Held: true, Deleting: true, Ended: true}, "pod"
		m.Copy.Guarded, m.Copy.GuardConfirmed, m.Answers, m.Pod.Terminating, m.Pod.Node = true, true, false, true, "a"
	}
	attaching := func(v *view.View, m *view.Member) {
		c := &m.Copy.Copier
		c.Pending, c.Start, c.InSync = "not mounted", model.PodStart{Stage: model.StartStageAttachment, Since: now, Slow: true}, false
		v.Now = now.Add(7 * time.Minute)
	}
	for name, c := range map[string]struct {
		shape       string
		change      func(*view.View, *view.Member)
		want, never string
	}{
		"downtime is announced": {copying, func(v *view.View, _ *view.Member) { v.Task.MaxDowntime = time.Minute }, "The member will be down for about 20s", "AbandonCopy"},
		"downtime is too long":  {copying, func(v *view.View, _ *view.Member) { v.Task.MaxDowntime = 10 * time.Second }, "--max-downtime is 10s", "HoldMember"},
		"a slow probe":          {copying, func(_ *view.View, m *view.Member) { m.Restart.ReadyTakes = 17 * time.Second }, "The member will be down for about 29s", "AbandonCopy"},
		"denied meanwhile":      {copying, func(_ *view.View, m *view.Member) { m.Restart.Next = &model.NextPod{Denied: "quota"} }, "Wait, rule 23, NextPodFails", "HoldMember"},
		"a right is missing": {copying, func(v *view.View, m *view.Member) {
			v.Task.Created, m.Restart.Next = now, &model.NextPod{Unchecked: []string{"Secret s"}}
		}, "evict the pod of main-1; not checked for the replacement pod: Secret s", "=> Wait"},
		"cordoned meanwhile": {copying, func(_ *view.View, m *view.Member) { m.Restart.NoNodeForNew = "cordoned" }, "Wait, rule 15, Unschedulable", "HoldMember"},
		"the node dies": {copying, func(_ *view.View, m *view.Member) { lastPass(m); m.Restart.NodeLost = true },
			"keeps its current volumes: node a of main-1 is unreachable", "SwitchVolumes"},
		"the last pass hangs": {copying, func(v *view.View, m *view.Member) { lastPass(m); v.Now = now.Add(time.Hour) }, "ReleaseMember", "SwitchVolumes"},
		"the node has no room": {copying, func(v *view.View, m *view.Member) {
			m.Copy.Copier.Pending, v.Now = "1 Too many pods", now.Add(time.Hour)
		},
			"Free up capacity on that node", "StorageClass"},
		"a slow attachment": {copying, attaching, "=> Wait", "AbandonCopy"},
		"a slow attachment while the member is down": {copying, func(v *view.View, m *view.Member) { lastPass(m); attaching(v, m) },
			"has not started within 3m0s", "SwitchVolumes"},
		"no VolumeSnapshotClass": {"task archive=VolumeSnapshot begun\nmember main-1 snapshot=Pending\n", func(_ *view.View, m *view.Member) {
			m.Claims[0].SnapshotMessage = "Failed to set default snapshot class with error cannot find default snapshot class"
		}, "NoVolumeSnapshots", "is being taken"},
		"a restart for the file system": {"task rollVolumes expand begun keep-template\nmember main-1 begun resize=NeedsPod\n",
			func(_ *view.View, m *view.Member) { m.Restart.NoNodeForOld = "cordoned" }, "Wait, rule 15, Unschedulable", "EvictPod"},
		"aborted before a rolling update": {
			"task rollVolumes copy begun keep-template aborted\nset RollingUpdate\nmember main-1 begun released=1h pod=new down\n",
			func(v *view.View, _ *view.Member) { v.Members[2].Pod.Current = false }, "Wait, rule 2, OtherRevision", "Aborted",
		},
		"the claim was deleted": {"task rollVolumes copy\nmembers 3 hibernated\n", func(_ *view.View, m *view.Member) { m.Claims = nil }, "main-1 has no PVC", "SkipMember"},
	} {
		v, err := shape(c.shape)
		if err != nil {
			t.Fatal(err)
		}
		if c.shape == copying {
			inSync(&v.Members[1])
		}
		c.change(&v, &v.Members[1])
		if got := printPlan(v); !strings.Contains(got, c.want) || strings.Contains(got, c.never) {
			t.Errorf("%s: want %q and not %q in\n%s", name, c.want, c.never, got)
		}
	}
}

// A pod on a dead node stays until a person acts.
func TestWaitNamesLostNode(t *testing.T) {
	v, err := shape("task rollPods begun\nmember main-1 begun down\n")
	if err != nil {
		t.Fatal(err)
	}
	m := &v.Members[1]
	m.Pod.Terminating, m.Pod.Node = true, "a"
	for _, lost := range []bool{false, true} {
		m.Restart.NodeLost = lost
		if d := engine.Decide(v); d.Reason != v1alpha1.TaskReasonPodTerminating || strings.Contains(d.Message, "node a of main-1 is unreachable") != lost {
			t.Errorf("node lost: %v: got %s (%s)", lost, d.Reason, d.Message)
		}
	}
}
