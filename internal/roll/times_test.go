package roll_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

func mustShape(t *testing.T, text string) view.View {
	t.Helper()
	v, err := shape(text)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// TestLongStartIsRefusedFirst checks that nothing is copied if the restart alone exceeds --max-downtime.
func TestLongStartIsRefusedFirst(t *testing.T) {
	for name, change := range map[string]func(*view.Member){
		"a large database":   func(m *view.Member) { m.DB = 8 * gi },
		"an attachable disk": func(m *view.Member) { m.Attachable = true },
	} {
		v := mustShape(t, "task rollVolumes copy\n")
		v.Task.MaxDowntime = 10 * time.Second
		if d := engine.Decide(v); d.Kind != decision.KindAct {
			t.Fatalf("a small member on a local disk is refused: %s", d.Message)
		}
		change(&v.Members[1])
		if d := engine.Decide(v); d.Reason != v1alpha1.TaskReasonDowntimeTooLong {
			t.Errorf("%s: got %s: %s; want the reason DowntimeTooLong", name, d.Reason, d.Message)
		}
	}
}

// TestCopyDuration compares plans with the times that were measured for three members with 2 GiB.
func TestCopyDuration(t *testing.T) {
	for name, c := range map[string]struct {
		memoryLimit int64
		isCold      bool
		measured    time.Duration
		factor      float64
	}{
		"a warm cache":       {0, false, 117 * time.Second, 2},
		"a low memory limit": {gi, false, 557 * time.Second, 1.25},
		"a cold cache":       {0, true, 557 * time.Second, 1.25},
	} {
		v := mustShape(t, "task rollVolumes copy\n")
		v.Task.Soak, v.LargestDB = nil, 2*gi
		for i := range v.Members {
			v.Members[i].DB, v.Members[i].MemoryLimit = 2*gi, c.memoryLimit
		}
		var total time.Duration
		steps, _ := plan.Simulate(v)
		for _, s := range steps {
			if c.isCold {
				total += s.TakesCold
			} else {
				total += s.Takes
			}
		}
		if ratio := float64(total) / float64(c.measured); ratio > c.factor || ratio < 1/c.factor {
			t.Errorf("%s: the plan takes %s, and the copy took %s", name, total, c.measured)
		}
	}
}

func TestAttachableClass(t *testing.T) {
	for provisioner, want := range map[string]bool{"ebs.csi.aws.com": true, "rancher.io/local-path": false} {
		o := observe(rollVolumes("fast", ""))
		o.w.Classes.Value["fast"] = model.StorageClass{Name: "fast", Provisioner: provisioner}
		if got := builder.NewView(o.c, o.w, o.t, now).Members[0].Attachable; got != want {
			t.Errorf("%s: attachable is %t, want %t", provisioner, got, want)
		}
	}
}

func TestCopyIsMeasuredFromSteps(t *testing.T) {
	o := observe(rollVolumes("fast", ""))
	record := func(name step.Name, member string, second time.Duration) {
		at := v1alpha1.NewMicroTime(now.Add(second*time.Second - time.Hour))
		o.t.Status.Steps = append(o.t.Status.Steps, v1alpha1.TaskStep{Name: string(name), Member: member, RecordedAt: at})
	}
	record(step.StartCopy, "main-1", 0)
	record(step.EvictPod, "main-1", 60)
	record(step.CompleteCopy, "main-1", 62)
	record(step.SwitchVolumes, "main-1", 66)
	back := metav1.NewTime(now.Add(99*time.Second - time.Hour))
	o.t.Status.Members = []v1alpha1.TaskMemberStatus{{Name: "main-1", Phase: v1alpha1.TaskMemberDone, VotingSince: &back}}
	record(step.EvictPod, "main-2", 300)
	record(step.CompleteCopy, "main-2", 302)
	v := builder.NewView(o.c, o.w, o.t, now)
	if r := v.Members[1].Record; r.Down != 39*time.Second || r.LastPass != 4*time.Second {
		t.Errorf("main-1 was down for %s with a last pass of %s, want 39s and 4s", r.Down, r.LastPass)
	}
	if r := v.Members[2].Record; r.Down != 0 {
		t.Errorf("main-2 is not back, but has a downtime of %s", r.Down)
	}
}

func TestDefragmentationIsMeasuredFromSteps(t *testing.T) {
	o := observe(rollVolumes("fast", ""))
	record := func(name step.Name, member string, second time.Duration) {
		at := v1alpha1.NewMicroTime(now.Add(second*time.Second - time.Hour))
		o.t.Status.Steps = append(o.t.Status.Steps, v1alpha1.TaskStep{Name: string(name), Member: member, RecordedAt: at})
	}
	record(step.FinishMember, "main-0", 0)
	record(step.DefragmentMember, "main-1", 10)
	record(step.FinishMember, "main-1", 131)
	record(step.DefragmentMember, "main-2", 140)
	for i, want := range []time.Duration{0, 121 * time.Second, 0} {
		if m := builder.NewView(o.c, o.w, o.t, now).Members[i]; m.Record.Blocked != want {
			t.Errorf("%s was blocked for %s, want %s", m.Name, m.Record.Blocked, want)
		}
	}
}

// TestSlowDefragmentationEndsTask uses the times of a cluster with a cold cache, whose second member was killed by its probe.
func TestSlowDefragmentationEndsTask(t *testing.T) {
	for name, c := range map[string]struct {
		inUse             string
		patience, blocked time.Duration
		isRefused         bool
	}{
		"slower than the probe":   {"2064", 95 * time.Second, 121 * time.Second, true},
		"faster than the probe":   {"2064", 95 * time.Second, 40 * time.Second, false},
		"no probe":                {"2064", 0, 121 * time.Second, false},
		"the controller was down": {"50", 95 * time.Second, time.Hour, false},
	} {
		v := mustShape(t, "task defragment\nmember main-2 db=4000 free=9000 inuse="+c.inUse+"\n")
		v.Workload.LivenessPatience = c.patience
		v.Members[1].Record.Phase, v.Members[1].Record.Blocked = v1alpha1.TaskMemberDone, c.blocked
		got := printPlan(v)
		if strings.Contains(got, "LivenessProbe: main-2 was not defragmented") != c.isRefused || strings.Contains(got, "DefragmentMember") == c.isRefused {
			t.Errorf("%s: want a refusal to be %t, got\n%s", name, c.isRefused, got)
		}
	}
}

func TestAnnouncedDowntime(t *testing.T) {
	measured := func(v *view.View) {
		r := &v.Members[2].Record
		r.Down, r.LastPass, r.VotingSince = 39*time.Second, 4*time.Second, now
	}
	for name, c := range map[string]struct {
		change func(*view.View)
		want   string
	}{
		"the first member":   {func(*view.View) {}, "The member will be down for about 8s"},
		"an attached volume": {func(v *view.View) { v.Members[1].Copy.Claims[0].StandIn.Attached = true }, "The member will be down for about 18s"},
		"a later member":     {measured, "The member will be down for about 37s"},
		"the previous member exceeded the limit": {
			func(v *view.View) { measured(v); v.Task.MaxDowntime = 20 * time.Second }, "the member would be down for about 37s (main-2 was down for 39s)",
		},
	} {
		v := mustShape(t, "task rollVolumes copy begun keep-template\nmember main-1 begun copying=1000\n")
		m := &v.Members[1]
		claim := &m.Copy.Claims[0]
		claim.Claim.ReclaimPolicy, claim.StandIn = "Retain", model.BoundClaim{Volume: "new", Bound: true, ReclaimPolicy: "Retain"}
		m.Record.Volumes[claim.Claim.Name] = view.Volumes{Old: claim.Claim.Volume, New: "new"}
		m.Copy.Copier.InSync, m.Copy.Copier.Progress.Value.LastPassMilliseconds = true, 2000
		c.change(&v)
		if got := printPlan(v); !strings.Contains(got, c.want) {
			t.Errorf("%s: want %q in\n%s", name, c.want, got)
		}
	}
}

// TestSuspensionIsPartOfDuration checks that the note on etcd-druid's suspension has the time of the plan's own steps.
func TestSuspensionIsPartOfDuration(t *testing.T) {
	soak := &metav1.Duration{Duration: 30 * time.Second}
	o := observe(v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Method: v1alpha1.RollByRejoin, Size: new(resource.MustParse("20Gi")), Soak: soak}})
	o.druid(model.Etcd{StatusMembers: 3})
	v := builder.NewView(o.c, o.w, o.t, now)
	v.Workload.Keeper = string(model.KeeperBackupSidecar)
	steps, end := plan.Simulate(v)
	if end.Kind != decision.KindDone {
		t.Fatalf("the plan ends with %s, want Done: %s", end.Kind, end.Message)
	}
	var total time.Duration
	for _, s := range steps {
		total += s.Takes
	}
	// Three members under the real etcd-druid took 75 seconds each.
	if total < 200*time.Second || total > 270*time.Second {
		t.Errorf("the plan takes %s, want about 4 minutes", total)
	}
	if notes, want := strings.Join(plan.Notes(v), "\n"), "suspended for about "+estimate.Format(total)+"."; !strings.Contains(notes, want) {
		t.Errorf("want %q in\n%s", want, notes)
	}
}

// TestAbortWaitsForLargeMember checks that an aborted task waits as long as a member of 8 GiB needs to start.
func TestAbortWaitsForLargeMember(t *testing.T) {
	v := mustShape(t, "task rollVolumes copy begun keep-template aborted\nmember main-1 begun released=5m pod=new down\n")
	if d := engine.Decide(v); d.Kind == decision.KindWait {
		t.Errorf("the task still waits for a small member: %s", d.Message)
	}
	v.LargestDB = 8 * gi
	if d := engine.Decide(v); d.Kind != decision.KindWait {
		t.Errorf("the task does not wait for a large member: %s", d.Message)
	}
}
