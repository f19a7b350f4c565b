package planner

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/task/document"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestSummaryOfDowntime: a summary never hides that the cluster will be down. The server's tests have the other lines.
func TestSummaryOfDowntime(t *testing.T) {
	for name, c := range map[string]struct {
		voters int
		step   step.Name
		want   string
	}{
		"three members":     {3, step.EvictPod, "none: one member is out at a time, and 2 of 3 keep the quorum"},
		"five members":      {5, step.EvictPod, "none: one member is out at a time, and 4 of 5 keep the quorum"},
		"a single member":   {1, step.DeleteOnlyPod, "the cluster is down while a pod restarts, for about 12s"},
		"a single database": {1, step.DefragmentMember, "the cluster does not respond while a database is rewritten, for about 12s"},
		"one of three databases": {
			3, step.DefragmentMember,
			"none: one member is out at a time, and 2 of 3 keep the quorum. The clients of that member wait for about 12s, and leases that they renew can expire",
		},
		"nothing stops": {1, step.GrowClaim, "none"},
	} {
		v := &view.View{Membership: view.Membership{Voters: c.voters}, Members: healthyVoters(c.voters)}
		steps := []step.Step{{Name: c.step, Member: "main-0"}, {Name: step.BeginSoak, Member: "main-0", Takes: 12 * time.Second}}
		if c.step == step.DefragmentMember {
			steps = []step.Step{{Name: c.step, Member: "main-0", Takes: 12 * time.Second}}
		}
		steps = append(steps, step.Step{Name: step.FinishMember, Member: "main-0", Takes: 30 * time.Second})
		p := document.NewTaskPlan(&v1alpha1.EtcdMemberTask{}, steps, decision.Decision{Kind: decision.KindDone}, time.Time{})
		var lines []string
		for _, l := range summarize(&p, v, &model.Cluster{}, &model.Workload{}, "").Lines {
			lines = append(lines, l.Label+": "+l.Text+"\n")
		}
		if text := strings.Join(lines, ""); !strings.Contains(text, "Downtime: "+c.want+"\n") || !strings.Contains(text, "Duration: about 40s") {
			t.Errorf("%s:\n%s", name, text)
		}
	}
}

func TestOnlyVotersCauseDowntime(t *testing.T) {
	for listed, want := range map[view.Listing]bool{view.Voter: true, view.Learner: false, view.NotListed: false} {
		v := &view.View{
			Membership: view.Membership{Known: true, Voters: 2},
			Members:    []view.Member{{Name: "main-0", Listed: listed}, {Name: "main-1", Listed: view.Voter}},
		}
		steps := []step.Step{{Name: step.EvictPod, Member: "main-0"}, {Name: step.BeginSoak, Member: "main-0", Takes: time.Second}}
		p := document.NewTaskPlan(&v1alpha1.EtcdMemberTask{}, steps, decision.Decision{Kind: decision.KindDone}, time.Time{})
		s := &summary{plan: &p, view: v}
		if strings.Contains(s.downtime(), "is down") != want || (s.outage() > 0) != want {
			t.Errorf("listed as %q: got %q and an outage of %s, want downtime: %t", listed, s.downtime(), s.outage(), want)
		}
	}
}

func TestSummaryWithoutChangedVolumes(t *testing.T) {
	request := &v1alpha1.EtcdMemberTask{}
	request.Spec.Config.RollVolumes = &v1alpha1.RollVolumes{}
	steps := []step.Step{{Name: step.SkipMember, Member: "main-0"}, {Name: step.RecordIntent}}
	p := document.NewTaskPlan(request, steps, decision.Decision{Kind: decision.KindDone}, time.Time{})
	s := summary{plan: &p, view: &view.View{Storage: view.Storage{Size: 2 << 30}}, cluster: &model.Cluster{}}
	if got, want := s.change(), "the volumes are already as requested, so only the workload's settings are updated"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSummaryNamesSkippedMembers(t *testing.T) {
	steps := []step.Step{{Name: step.SkipMember, Member: "main-1"}, {Name: step.SkipMember, Member: "main-2"}, {Name: step.GrowClaim, Member: "main-0"}}
	p := document.NewTaskPlan(&v1alpha1.EtcdMemberTask{}, steps, decision.Decision{Kind: decision.KindDone}, time.Time{})
	texts := map[string]string{}
	for _, l := range summarize(&p, &view.View{}, &model.Cluster{}, &model.Workload{}, "").Lines {
		texts[l.Label] = l.Text
	}
	if got, want := texts["Skipped"], "main-1, main-2"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestExplainCopy(t *testing.T) {
	for want, change := range map[string]func(*view.View, *v1alpha1.RollVolumes){
		"that method was requested":     func(_ *view.View, r *v1alpha1.RollVolumes) { r.Method = v1alpha1.RollByCopy },
		"cannot enforce --max-downtime": func(v *view.View, _ *v1alpha1.RollVolumes) { v.Task.MaxDowntime = time.Minute },
		"has no PodDisruptionBudget":    func(*view.View, *v1alpha1.RollVolumes) {},
		"too few members to rejoin":     func(v *view.View, _ *v1alpha1.RollVolumes) { v.Wanted = 1 },
	} {
		v, request := &view.View{}, &v1alpha1.EtcdMemberTask{}
		v.Wanted, v.Storage.Copy, v.Workload.Keeper = 3, true, "Agent"
		request.Spec.Config.RollVolumes = &v1alpha1.RollVolumes{}
		change(v, request.Spec.Config.RollVolumes)
		if got := explainCopy(v, &model.Cluster{}, &model.Workload{}, request, time.Time{}); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSummaryCountsServingMembers(t *testing.T) {
	const noMargin = ". Other members are down already, so one more failure stops the cluster"
	for name, c := range map[string]struct {
		voters, down  int
		stopped, want string
	}{
		"two of five are down":       {5, 2, "0", "none: one member is out at a time, and 3 of 5 keep the quorum" + noMargin},
		"two of seven are down":      {7, 2, "0", "none: one member is out at a time, and 5 of 7 keep the quorum"},
		"a healthy member stops":     {5, 1, "4", "none: one member is out at a time, and 3 of 5 keep the quorum" + noMargin},
		"the broken member is first": {3, 1, "0 1 2", "none: one member is out at a time, and 2 of 3 keep the quorum"},
		"there is no quorum":         {3, 2, "0 1", "only 1 of 3 members serve while one member is out, and quorum is 2"},
	} {
		v := &view.View{Membership: view.Membership{Known: true, Voters: c.voters}, Members: healthyVoters(c.voters)}
		for i := range c.down {
			v.Members[i].Serves = false
		}
		var steps []step.Step
		for ordinal := range strings.FieldsSeq(c.stopped) {
			steps = append(steps, step.Step{Name: step.EvictPod, Member: "main-" + ordinal})
		}
		p := document.NewTaskPlan(&v1alpha1.EtcdMemberTask{}, steps, decision.Decision{Kind: decision.KindDone}, time.Time{})
		if got := (&summary{plan: &p, view: v}).downtime(); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func healthyVoters(n int) (members []view.Member) {
	for i := range n {
		members = append(members, view.Member{Name: fmt.Sprint("main-", i), Listed: view.Voter, Answers: true, Votes: true, Serves: true, Pod: view.Pod{Exists: true}})
	}
	return members
}

func TestSummaryOfNewSize(t *testing.T) {
	request := &v1alpha1.EtcdMemberTask{}
	request.Spec.Config.RollVolumes = &v1alpha1.RollVolumes{Size: new(resource.MustParse("10G"))}
	steps := []step.Step{{Name: step.StartCopy, Member: "main-0"}, {Name: step.OrphanSet}, {Name: step.CreateSet}}
	p := document.NewTaskPlan(request, steps, decision.Decision{Kind: decision.KindDone}, time.Time{})
	s := summary{plan: &p, view: &view.View{}, cluster: &model.Cluster{Members: []model.Member{{Name: "main-0"}}}}
	s.cluster.Members[0].Claim.Value = model.Claim{StorageClass: "fast", Requested: 512 << 20}
	if got, want := s.change(), "class stays fast, size 512Mi -> 10G"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got, want := s.workload(), "the StatefulSet is deleted and recreated, which restarts no pod"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if p.Steps = p.Steps[:1]; s.workload() != "" {
		t.Errorf("a plan that keeps the StatefulSet says %q", s.workload())
	}
}
