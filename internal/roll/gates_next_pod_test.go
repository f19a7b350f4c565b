package roll_test

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestNextPod gives main-1 of a cluster of 3.6.16 a next pod. want is in the plan or its notes.
func TestNextPod(t *testing.T) {
	image := func(from, to string) model.NextPod { return model.NextPod{Image: model.Difference{From: from, To: to}} }
	const fails, differs, done = "Refuse, rule 23, NextPodFails", "Refuse, rule 23, NextPodDiffers", "=> Done"
	copying := rollVolumes("fast", "")
	copying.RollVolumes.Method = v1alpha1.RollByCopy
	pods := v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}
	for name, c := range map[string]struct {
		next   model.NextPod
		want   string
		change func(*view.Member)
	}{
		"denied":                      {next: model.NextPod{Denied: "violates PodSecurity"}, want: fails},
		"missing":                     {next: model.NextPod{Missing: []string{"Secret s"}}, want: fails},
		"unchecked":                   {next: model.NextPod{Unchecked: []string{"Secret s"}}, want: "unless the controller can run the check: Secret s"},
		"another setting":             {next: model.NextPod{Changes: []string{"--a 1 -> 2"}}, want: "gets these changes: --a 1 -> 2"},
		"etcd's check at its start":   {model.NextPod{ChecksHashes: true}, "makes the other members scan 2", func(m *view.Member) { m.DB = 2 << 30 }},
		"a new cluster":               {next: model.NextPod{ForcesNewCluster: true}, want: differs},
		"another name":                {next: model.NextPod{Name: model.Difference{From: "a", To: "b"}}, want: differs},
		"a size with a unit":          {next: model.NextPod{InvalidNumber: "--quota-backend-bytes=8Gi"}, want: differs},
		"a closed peer port":          {next: model.NextPod{ClosedPeerPort: "2390"}, want: differs},
		"a quota below the database":  {model.NextPod{LowerQuota: 100}, differs, func(m *view.Member) { m.DB = 101 }},
		"the quota that it fills":     {model.NextPod{LowerQuota: 100}, done, func(m *view.Member) { m.DB, m.Quota = 101, 100 }},
		"a quota above it":            {model.NextPod{LowerQuota: 100}, done, func(m *view.Member) { m.DB = 50 }},
		"newer":                       {next: image("etcd@sha256:1", "etcd:v3.7.3"), want: differs},
		"older":                       {next: image("etcd:3.6.16", "etcd:3.5.35"), want: differs},
		"a patch":                     {next: image("etcd:3.6.16", "etcd:3.6.17"), want: done},
		"a wrapper's tag":             {next: image("etcd-wrapper:v0.6.2", "etcd-wrapper:v0.7.0"), want: done},
		"a vendor's tag":              {next: image("store:3.1.0", "store:3.2.0"), want: done},
		"a downgrade":                 {image("etcd:3.6.16", "etcd:3.5.35"), done, func(m *view.Member) { m.Downgrade = "3.5.0" }},
		"back to the others' version": {image("etcd:3.7.3", "etcd:3.6.16"), done, func(m *view.Member) { m.Version = "3.7.3" }},
	} {
		configs := []v1alpha1.TaskConfig{pods, copying, byRejoin(rollVolumes("fast", "")), {Replace: &v1alpha1.Replace{}}}
		if c.change != nil {
			configs = configs[:1]
		}
		for _, config := range configs {
			o := observe(config)
			o.c.Set.Value.UpdateStrategy, o.c.Set.Value.UpdateRevision = "OnDelete", "newer"
			o.w.Restarts = map[string]model.Restart{"main-1": {Next: &c.next}}
			for i := range o.c.Members {
				o.c.Members[i].Version = live("3.6.16")
			}
			v := builder.NewView(o.c, o.w, o.t, now)
			if c.change != nil {
				c.change(&v.Members[1])
			}
			got, refused := printPlan(v)+strings.Join(plan.Notes(v), "\n"), c.want == fails || c.want == differs
			if !strings.Contains(got, c.want) || strings.Contains(got, " 1. ") == refused {
				t.Errorf("%s, %s: want %q, and steps only without a refusal; got\n%s", name, v.Task.Type, c.want, got)
			}
		}
	}
}

func TestSlowStartIsRefusedFirst(t *testing.T) {
	v, err := shape("task rollVolumes copy\n")
	if err != nil {
		t.Fatal(err)
	}
	v.Task.MaxDowntime, v.Members[1].Restart.ReadyTakes = 10*time.Second, 17*time.Second
	if d := engine.Decide(v); d.Reason != v1alpha1.TaskReasonDowntimeTooLong || !strings.Contains(d.Message, "at least 21s") {
		t.Errorf("got %s: %s; want a refusal that names 21s", d.Reason, d.Message)
	}
}

// TestNextPeerPort: a member that nobody can call still serves over its own connections, so the roll would go on until the leader restarts.
func TestNextPeerPort(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}})
	o.c.Set.Value.UpdateStrategy, o.c.Set.Value.UpdateRevision = "OnDelete", "newer"
	o.w.Restarts = map[string]model.Restart{"main-1": {Next: &model.NextPod{PeerPorts: model.Difference{From: "2380", To: "2390"}}}}
	for keeper, want := range map[string]string{"": "Refuse, rule 23, NextPodDiffers", "Agent": "=> Done"} {
		v := builder.NewView(o.c, o.w, o.t, now)
		v.Workload.Keeper = keeper
		if got := printPlan(v); !strings.Contains(got, want) {
			t.Errorf("keeper %q: want %q, got\n%s", keeper, want, got)
		}
	}
}

// TestPeersReachEachOther: a connection that one side has opened carries both directions, and unknown metrics stop nothing.
func TestPeersReachEachOther(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}})
	o.c.Set.Value.UpdateStrategy, o.c.Set.Value.UpdateRevision = "OnDelete", "newer"
	members := o.c.Members
	leader, first := members[0].ID.Value, members[1].ID.Value
	for peers, want := range map[string]string{leader: "cannot reach each other", leader + " " + first: "=> Done", "": "cannot reach each other"} {
		members[1].Live.Value.ActivePeers, members[2].Live.Value.ActivePeers = []string{}, strings.Fields(peers) // the leader's are unknown
		got := printPlan(builder.NewView(o.c, o.w, o.t, now))
		if !strings.Contains(got, want) {
			t.Errorf("peers %q: want %q, got\n%s", peers, want, got)
		}
		if want != "=> Done" && strings.Contains(got, "FinishMember") {
			t.Errorf("peers %q: a member is done before it reaches the others:\n%s", peers, got)
		}
	}
}

func TestLeaderOfUnlinkedPeersStays(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}})
	o.c.Set.Value.UpdateStrategy, o.c.Set.Value.UpdateRevision = "OnDelete", "newer"
	v := builder.NewView(o.c, o.w, o.t, now)
	for i := 1; i < 3; i++ {
		v.Members[i].Pod.Current, v.Members[i].ActivePeers = true, []string{v.Members[0].ID}
	}
	if got := printPlan(v); !strings.Contains(got, "cannot reach each other") || strings.Contains(got, "TransferLeader") {
		t.Errorf("want a wait before the transfer, got\n%s", got)
	}
}
