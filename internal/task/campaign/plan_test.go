package campaign

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/yaml"

	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/health"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/verdict"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/failure"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
)

func TestParse(t *testing.T) {
	plan := newWorld(1, 1, twoAtOnce).plan
	text, err := yaml.Marshal(plan)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := Parse(text, "f"); err != nil || !cmp.Equal(got, plan) {
		t.Errorf("%v: %s", err, cmp.Diff(plan, got))
	}
	for _, c := range [][3]string{
		{"kind: CampaignPlan", "kind: TaskPlan", "f is not a CampaignPlan"},
		{"concurrency: 2", "concurency: 2", `unknown field "concurency"`},
		{"concurrency: 2", "concurrency: 0", "must both be at least 1"},
		{"concurrency: 2", "concurrency: 2\n  window: night", `invalid window "night"`},
		{"name: main", "name: events", "is listed twice"},
		{"action: Change", "action: Skip", `has action "Skip"`},
		{"name: test", "name: a b", `invalid name "a b"`},
		{"rollPods: {}", "moveLeader: {}", "exactly one of"},
		{"rollPods: {}", "rollVolumes: {renew: true}", "each run would replace all volumes again"},
	} {
		if _, err := Parse([]byte(strings.Replace(string(text), c[0], c[1], 1)), "f"); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s: %v", c[1], err)
		}
	}
}

// TestWindowLength checks random windows against the number of minutes of a day at which they are open.
func TestWindowLength(t *testing.T) {
	const day = 24 * 60
	random, midnight := seeds.Rand(t), time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	for range 100 {
		from, length := random.IntN(day), 1+random.IntN(day-1)
		text := fmt.Sprintf("%d:%02d-%02d:%02d", from/60, from%60, (from+length)%day/60, (from+length)%60)
		w, err := ParseWindow(text)
		for minute := range day {
			if open := w.Open(midnight.Add(time.Duration(from+minute) * time.Minute)); err != nil || open != (minute < length) {
				t.Fatalf("%s is open %d minutes after its start: %t, %v", text, minute, open, err)
			}
		}
	}
	if w, err := ParseWindow("23:00-24:00 Etc/GMT-1"); err != nil || !w.Open(midnight.Add(-90*time.Minute)) || w.Open(midnight.Add(-time.Hour)) {
		t.Errorf("in a time zone: %v", err)
	}
	for _, text := range []string{"22:00", "22-04", "01:00-01:00", "22:00-25:00", "22:00-04:00 Moon/Base"} {
		if _, err := ParseWindow(text); err == nil {
			t.Errorf("%q is accepted", text)
		}
	}
}

func TestAssess(t *testing.T) {
	now := time.Date(2026, 12, 1, 3, 10, 0, 0, time.UTC)
	cluster := document.FleetCluster{Namespace: "ns", Kind: model.KindEtcd, Name: "main"}
	single := func() Observation {
		m := model.Member{
			Name: "main-0", Pod: "main-0", ClusterID: model.Known("a", model.SourceLive, now), Claim: model.Known(model.Claim{Capacity: 80 << 30}, model.SourceClaim, now),
			PodState: model.Known(model.Pod{Created: now.Add(-time.Hour), ReadySince: now.Add(17*time.Second - time.Hour)}, model.SourcePod, now),
		}
		config := v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse("25Gi")), Method: v1alpha1.RollByCopy}}
		o := Observation{
			Report: &health.Report{
				Key: cluster.Key(), Wanted: model.Known(1, model.SourceWorkload, now),
				Verdict: verdict.Degraded, Members: []health.MemberReport{{Member: m, Health: tally.Healthy}},
			},
			Plan: document.NewTaskPlan(task.New(cluster.Key(), nil, config, task.Options{}),
				[]step.Step{{Name: step.RetainCopy, Member: "main-0"}, {Name: step.EvictPod, Member: "main-0"}}, decision.Decision{Kind: decision.KindDone}, now),
		}
		o.Plan.Summary = &document.Summary{Downtime: 17 * time.Second}
		return o
	}
	want := document.PlannedCluster{
		FleetCluster: cluster, ClusterID: "a", Action: document.ActionChange, Members: []string{"main-0"}, Method: v1alpha1.RollByCopy, DowntimeSeconds: 17,
		Storage: document.Storage{Before: 80 << 30, After: 25 << 30, Kept: 80 << 30},
	}
	if d := cmp.Diff(want, assessAtTurn(want, task.RollVolumes, single(), nil, now)); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	for result, change := range map[string]func(*Observation){
		"None/Gone":                   func(o *Observation) { o.Report = nil },
		"None/":                       func(o *Observation) { o.Plan.Steps = nil },
		"Postpone/NotObserved":        func(o *Observation) { o.Report, o.Err = nil, errors.New("no answer") },
		"Postpone/Unhealthy":          func(o *Observation) { o.Report.Members[0].Health = tally.Unknown },
		"Postpone/OtherTask":          func(o *Observation) { o.Plan.End = document.PlanEnd{Kind: "Refuse", Reason: "OtherTask"} },
		"Postpone/DruidBusy":          func(o *Observation) { o.Plan.End = document.PlanEnd{Kind: "Wait", Reason: "DruidBusy"} },
		"Postpone/Replaced":           func(o *Observation) { o.Report.Members[0].ClusterID.Value = "b" },
		"Postpone/Enlarged":           func(o *Observation) { o.Report.Members[0].Claim.Value.Capacity *= 2 },
		"Postpone/SidecarDefragments": func(o *Observation) { o.Report.Etcd.Value.DefragSchedule = "0 3 * * *" },
		"Change/":                     func(o *Observation) { o.Report.Etcd.Value.DefragSchedule = "0 4 * * *" },
		"Refuse/SingleMember":         func(o *Observation) { o.Plan.End = document.PlanEnd{Kind: "Refuse", Reason: "SingleMember"} },
		"Refuse/NotSupported":         func(o *Observation) { o.Err = failure.Refusef("static pods") },
		"Refuse/FinishNotConfirmed":   func(o *Observation) { o.Plan.Steps[0].Name = string(step.AwaitFinish) },
	} {
		o := single()
		change(&o)
		if got := assessAtTurn(want, task.RollVolumes, o, nil, now); string(got.Action)+"/"+got.Reason != result {
			t.Errorf("%s/%s, want %s", got.Action, got.Reason, result)
		}
	}
	postponed := single()
	postponed.Plan.Steps, postponed.Plan.End.Kind, postponed.Plan.Task.Spec.AllowDowntime = nil, string(decision.KindWait), new(true)
	if got := Assess(cluster, task.RollVolumes, postponed); got.Action != document.ActionPostpone || got.DowntimeSeconds != 21 {
		t.Errorf("a single member that is postponed is stopped later: %+v", got)
	}
	if got := assessAtTurn(want, task.RollVolumes, single(), make([]v1alpha1.EtcdMemberTask, 1), now); got.Reason != v1alpha1.TaskReasonOtherTask {
		t.Errorf("beside somebody else's task in the namespace: %+v", got)
	}
}
