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

// crash makes a member's etcd crash since some time.
func (o *observed) crash(i int, since time.Duration) {
	o.silent(i, model.Live{Err: "connection refused", Reached: true})
	m := &o.c.Members[i]
	m.ID, m.ClusterID = model.Fact[string]{}, model.Fact[string]{}
	pod := &m.PodState.Value
	pod.Ready, pod.ReadySince, pod.Etcd = "False", now.Add(-since), model.Container{State: "Waiting", Reason: "CrashLoopBackOff", Restarts: 1}
}

// loseData gives members a new PVC and pod, on which etcd crashes. Nothing adds them to the cluster again.
func (o *observed) loseData(members ...int) {
	const ago = 15 * time.Second
	o.w.Keeper = ""
	for _, i := range members {
		o.crash(i, ago)
		o.c.Members[i].Claim.Value.Created, o.c.Members[i].PodState.Value.Created = now.Add(-ago), now.Add(-ago)
	}
	if len(members) > 1 {
		o.c.Members[0].Live.Value.Serves = false
	}
}

// startOwnCluster makes main-1 serve a cluster of one member.
func (o *observed) startOwnCluster(revision int64) {
	m := &o.c.Members[1]
	m.ID, m.ClusterID, m.Revision = live("ff"), live("c2"), live(revision)
	m.Live = live(model.Live{Serves: true, Leader: "ff", List: []model.Listed{{ID: "ff", Name: m.Name, PeerURLs: []string{"http://localhost:2380"}}}})
}

// startEmptyMajority makes main-1 and main-2 lose their volumes together, and start again.
func (o *observed) startEmptyMajority() {
	for _, i := range []int{1, 2} {
		m := &o.c.Members[i]
		m.Claim.Value.Created, m.Transitions = now.Add(-time.Minute), []model.Transition{{State: "Started", Time: now.Add(-time.Hour)}}
		m.Live.Value.List = nil
	}
}

// replaces limits the task to one member.
func (o *observed) replaces(i int) { o.t.Spec.Members = o.t.Spec.Members[i : i+1] }

// compared records a comparison for the task's member.
func (o *observed) compared(majority []string, differing ...string) {
	o.t.Status.StartedAt = &metav1.Time{Time: now}
	o.t.Status.Members = []v1alpha1.TaskMemberStatus{{Name: o.t.Spec.Members[0].Name, Phase: v1alpha1.TaskMemberPending,
		Comparison: &v1alpha1.TaskComparison{ComparedAt: metav1.NewTime(now), Revision: 9, Majority: majority, Differing: differing}}}
}

// TestRepairs plans tasks on clusters that need a repair, and the repairs themselves.
func TestRepairs(t *testing.T) {
	pods, defrag := v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}}, v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}}
	replace := v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{}}
	replaceWithLoss := v1alpha1.TaskConfig{Replace: &v1alpha1.Replace{AllowDataLoss: new(true)}}
	lost := func(members ...int) func(*observed) { return func(o *observed) { o.loseData(members...) } }
	alone := func(revision int64) func(*observed) {
		return func(o *observed) { o.replaces(1); o.startOwnCluster(revision) }
	}
	onOldPatch := func(majority []string, differing ...string) func(*observed) {
		return func(o *observed) {
			for i := range o.c.Members {
				o.c.Members[i].Version = live("3.5.21")
			}
			o.replaces(0)
			o.compared(majority, differing...)
		}
	}
	outvoted := func(member int) func(*observed) {
		return func(o *observed) {
			o.startEmptyMajority()
			o.replaces(member)
			o.compared([]string{"main-1", "main-2"}, "main-0")
		}
	}
	// main-0 has lost its volume, and serves together with main-2. main-1 has crashed before or after that loss.
	bypassed := func(downFor time.Duration) func(*observed) {
		return func(o *observed) {
			o.replaces(1)
			o.crash(1, downFor)
			o.c.Members[0].Claim.Value.Created, o.c.Members[0].PodState.Value.NoAgent = now.Add(-5*time.Minute), true
		}
	}
	const refused, done = "=> Refuse, rule 26", "=> Done"
	const replaceFirst = "main-1 has lost its data. Run 'kubectl etcdmember replace main-1 -n ns' first"
	for name, c := range map[string]struct {
		config v1alpha1.TaskConfig
		change func(*observed)
		want   []string
	}{
		"a lost volume, and a larger size": {rollVolumes("", "20Gi"), lost(1), []string{refused, replaceFirst}},
		"a lost volume, and another class": {rollVolumes("fast", ""), lost(1), []string{refused, replaceFirst}},
		"a lost volume, and new pods":      {pods, lost(1), []string{refused, replaceFirst}},
		"a lost volume, and a defrag":      {defrag, lost(1), []string{refused, replaceFirst}},
		"a lost volume is replaced":        {replace, func(o *observed) { o.replaces(1); o.loseData(1) }, []string{done}},
		"two lost volumes":                 {rollVolumes("fast", ""), lost(1, 2), []string{refused, "Run 'kubectl etcdmember restore"}},
		"two lost volumes, and a replace":  {replace, func(o *observed) { o.replaces(1); o.loseData(1, 2) }, []string{"=> Refuse, rule 1", "Run 'kubectl etcdmember restore"}},
		"a keeper adds the member again": {defrag, func(o *observed) { o.loseData(1); o.w.Keeper = model.KeeperAgent },
			[]string{"=> Wait"}},
		"a short crash": {defrag, func(o *observed) { o.crash(1, time.Minute) }, []string{"=> Wait"}},
		"a long crash":  {defrag, func(o *observed) { o.crash(1, time.Hour) }, []string{refused, "doctor", "replace main-1"}},
		"a long crash during the task": {defrag, func(o *observed) { o.crash(1, time.Hour); o.t.Status.StartedAt = &metav1.Time{Time: now} },
			[]string{"=> Wait", "replace main-1 -n ns', which ends this task"}},
		"all reasons together": {pods, func(o *observed) {
			o.loseData(1)
			o.c.Members[0].PodState.Value.Node = "a"
			o.w.Budgets.Value[0].Spare = 0
		},
			[]string{"never allows an eviction", replaceFirst}},

		"a roll beside a member in its own cluster":  {pods, func(o *observed) { o.startOwnCluster(1) }, []string{refused, "empty cluster of its own", "replace main-1"}},
		"a member in its own empty cluster":          {replace, alone(1), []string{done, "stays only on the old volume"}},
		"a member in its own cluster, with writes":   {replace, alone(5), []string{"=> Refuse, rule 21", "replace main-1 -n ns --allow-data-loss"}},
		"a member in its own cluster, loss accepted": {replaceWithLoss, alone(5), []string{done}},
		"another member is in its own cluster":       {replace, func(o *observed) { o.replaces(2); o.startOwnCluster(1) }, []string{"=> Refuse", "replace main-1"}},

		"other data on an old patch release": {replace, onOldPatch([]string{"main-1", "main-2"}, "main-0"), []string{done}},
		"a lost volume on etcd 3.5.0": {replace, func(o *observed) {
			o.replaces(1)
			o.loseData(1)
			o.c.Members[0].Version, o.c.Members[1].Version, o.c.Members[2].Version = live("3.5.0"), live("3.5.0"), live("3.5.0")
		}, []string{done, "Restart them only with the newest 3.5 release"}},
		"equal data on an old patch release": {replace, onOldPatch([]string{"main-0", "main-1", "main-2"}), []string{"=> Refuse, rule 10", "needs no repair"}},

		"down while another member started empty": {replace, bypassed(time.Hour),
			[]string{"=> Refuse, rule 21", "plan restore sts/main -n ns --from member=main-1", "replace main-1 -n ns --allow-data-loss"}},
		"down meanwhile, loss accepted":           {replaceWithLoss, bypassed(time.Hour), []string{done}},
		"down after another member started empty": {replace, bypassed(time.Minute), []string{done}},

		"the only original member":                {replace, outvoted(0), []string{"=> Refuse, rule 22", "main-0 may have the only copy", "--allow-data-loss", "is rejected unless"}},
		"the only original member, loss accepted": {replaceWithLoss, outvoted(0), []string{done}},
		"a member of the empty majority":          {replaceWithLoss, outvoted(1), []string{"=> Refuse, rule 22", "main-0 may have the only copy"}},
	} {
		t.Run(name, func(t *testing.T) {
			o := observe(c.config)
			if c.config.RollPods != nil {
				o.c.Set.Value.UpdateRevision = "newer"
			}
			for i := range o.c.Members {
				o.c.Members[i].Volume = live(model.Volume{Available: gi, AvailableKnown: true})
			}
			c.change(o)
			v := builder.NewView(o.c, o.w, o.t, now)
			got := printPlan(v) + strings.Join(plan.Notes(v), "\n")
			for _, want := range c.want {
				if !strings.Contains(got, want) {
					t.Errorf("want %q in\n%s", want, got)
				}
			}
			if strings.Contains(got, refused) && strings.Contains(got, " 1. ") {
				t.Errorf("a refused plan has steps:\n%s", got)
			}
		})
	}
}

// TestCorrectedTemplate checks that a task deletes the stuck pod of its own member once the pod template has changed again.
func TestCorrectedTemplate(t *testing.T) {
	const stuck = "member main-1 begun pod=wrong down"
	for name, c := range map[string]struct {
		shape  string
		change func(*view.View)
		want   string
	}{
		"a roll of pods":  {"task rollPods begun\n" + stuck, nil, "DeletePod"},
		"a copy":          {"task rollVolumes copy begun keep-template\nmember main-1 begun released=1m pod=wrong down", nil, "DeletePod"},
		"a rejoin":        {"task rollVolumes renew proved\n" + stuck + " claim=new", nil, "DeletePod"},
		"the only member": {"task rollPods begun allow-downtime\nmembers 1 unknown\nmember main-0 begun pod=wrong down", nil, "DeletePod"},
		"under a supervisor": {"task rollVolumes renew proved\n" + stuck + " claim=new",
			func(v *view.View) { v.Members[1].Pod.Class, v.Members[1].Pod.Age = view.PodAlive, time.Minute }, "DeletePod"},
		"a member that was done":    {"task rollPods begun\nmember main-1 done pod=wrong down", nil, "BeginMember"},
		"the template is unchanged": {"task rollPods begun\nmember main-1 begun pod=new down", nil, v1alpha1.TaskReasonRejoining},
		"the PVC is being deleted":  {"task rollPods begun\n" + stuck + " claim=dying", nil, v1alpha1.TaskReasonRejoining},
		"a partition": {"task rollVolumes copy begun keep-template\nmember main-1 begun released=1m pod=wrong down",
			func(v *view.View) { v.Workload.Partitioned = true }, v1alpha1.TaskReasonRejoining},
	} {
		t.Run(name, func(t *testing.T) {
			v, err := shape(c.shape)
			if err != nil {
				t.Fatal(err)
			}
			if c.change != nil {
				c.change(&v)
			}
			if d := engine.Decide(v); d.Reason != c.want {
				t.Errorf("got %s: %s; want %s", d.Reason, d.Message, c.want)
			}
		})
	}
}
