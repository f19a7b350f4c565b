package executor

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// storm is a series of random faults while a task works on a cluster, caused by people, GitOps tools, kubelets, nodes,
// etcd-druid, the storage, the network and a second controller. It checks what the task itself does, and its result.
type storm struct {
	*sim
	weather []gust
	// looked is how often the present pass has observed the cluster, and nested says that another executor runs within it.
	looked int
	nested bool
	// until is when a fault that lasts is over, by its name and the pod's.
	until map[string]int
	// served is when a member was last seen to vote.
	served map[string]int
	// lost are the volumes that no pod can mount any more.
	lost map[string]bool
	// original is the set in its owner's manifest, and strategy the last update strategy that did not come from the task.
	original simSet
	strategy string
	// loosened is when somebody else last made the set's controller replace pods, counted in observations.
	loosened, looks int
	// gone says that the Etcd was deleted.
	gone bool
	// forgotten says that somebody has deleted the stored manifest.
	forgotten bool
	// kind and downtime are those of the task, for the one in afterwards.
	kind     v1alpha1.ClusterReference
	downtime *bool
	// seen is the template's revision that the set's controller has published.
	seen string
	// faulty is how many calls fail, after how many successful ones, and lose whether they take effect all the same.
	faulty, spared int
	lose           bool
	trace          func(format string, args ...any)
}

func (x *storm) lasts(what string) bool     { return x != nil && x.until[what] > x.ticks }
func (x *storm) last(what string, long int) { x.until[what] = x.ticks + long }

// ails says whether a member lags behind.
func (x *storm) ails(pod string) bool { return x.lasts("lags " + pod) }

// unmountable reports whether the pod can't start because of its volume.
func (x *storm) unmountable(pod string) bool {
	if x == nil {
		return false
	}
	c := x.claims["data-"+pod]
	return c != nil && x.lost[c.volume]
}

// fails returns an error if a call fails now, before or after it takes effect.
func (x *storm) fails(after bool) error {
	if x == nil || x.faulty == 0 || x.lose != after {
		return nil
	}
	if x.spared > 0 {
		x.spared--
		return nil
	}
	x.faulty--
	return errors.New("the API server does not answer")
}

// replaces reports whether the task replaces members' volumes.
func (x *storm) replaces() bool {
	w := x.task.Status.Workload
	return x.task.Spec.Config.RollVolumes != nil && w != nil && w.Method == v1alpha1.VolumesReplaced
}

// empty reports whether a member lacks the data to be a voter.
func (x *storm) empty(pod string) bool {
	c, m := x.claims["data-"+pod], x.members[pod]
	return c == nil || c.deleting || !x.lost[c.volume] && (x.data[c.volume] == nil || m.learner || x.data[c.volume].id != m.id)
}

// empties is called before the task deletes a claim.
func (x *storm) empties(pod string) {
	if x == nil {
		return
	}
	for i := range x.replicas {
		if other := fmt.Sprintf("main-%d", i); other != pod && x.empty(other) {
			x.violate("%s loses its data while %s has none", pod, other)
		}
	}
}

// removes is called before the task removes a pod.
func (x *storm) removes(pod string) {
	if x == nil {
		return
	}
	if c := x.claims["data-"+pod]; c != nil && c.deleting && !x.retained[c.volume] {
		x.violate("the pod of %s is removed, and its volume goes with it", pod)
	}
	if x.set == nil {
		x.violate("the pod of %s is removed, and there is no set that would make it again", pod)
	}
}

// replaced is called when the set's own controller replaces a pod.
func (x *storm) replaced(pod string) {
	if x == nil || x.task == nil || x.forgotten || !x.replaces() || x.looks-x.loosened < 5 {
		return
	}
	for _, m := range x.task.Status.Members {
		if m.Phase == v1alpha1.TaskMemberInProgress && m.Name != pod && x.empty(m.Name) {
			x.violate("the set's controller replaces %s while %s has no data", pod, m.Name)
		}
	}
}

// hide removes facts that can't be read now.
func (x *storm) hide(c *model.Cluster, w *model.Workload) error {
	if x == nil {
		return nil
	}
	if x.gone {
		c.Etcd, c.NoEtcd, c.Wanted = model.Fact[model.Etcd]{}, true, model.Fact[int]{}
	}
	for i := range c.Members {
		m := &c.Members[i]
		if x.lasts("alarm " + m.Pod) {
			m.Alarms = known([]string{"NOSPACE"})
		}
		if x.lasts("out of reach " + m.Pod) {
			m.Live = known(model.Live{Err: "no route to host", NotAsked: true})
			m.ID, m.ClusterID, m.Version, m.DBSize, m.DBSizeInUse = model.Fact[string]{}, model.Fact[string]{}, model.Fact[string]{}, model.Fact[int64]{}, model.Fact[int64]{}
		}
		if p := x.pods[m.Pod]; p != nil && p.unmounted {
			m.PodState.Value.Message = "its volume is on a node that is gone"
		}
	}
	if x.lasts("set not seen") && c.Set.Known() {
		c.Set.Value.Generation++
		c.Set.Value.UpdateRevision = x.seen
	} else {
		x.seen = x.revision
	}
	x.noBudget = x.lasts("budget 0")
	w.Budgets = known(x.budgets())
	switch b := w.Budgets.Value; {
	case x.replicas == 1 || x.noBudget:
	case x.lasts("budget 1"):
		w.Budgets = known(append(b, model.Budget{Name: "other", Spare: 1}))
	case x.lasts("budget 2"):
		w.Budgets = known([]model.Budget{{Name: "main", Spare: 0}})
	}
	if x.lasts("not read 0") {
		return errors.New("the API server does not answer")
	}
	if x.lasts("not read 1") {
		w.Budgets = model.Fact[[]model.Budget]{}
	}
	if x.lasts("not read 2") {
		w.Classes = model.Fact[map[string]model.StorageClass]{}
	}
	return nil
}

// harmless reports whether the quorum survives the loss of a pod's member, and no other member is without data.
func (x *storm) harmless(pod string) bool {
	for i := range x.replicas {
		if other := fmt.Sprintf("main-%d", i); other != pod && (x.empty(other) || x.unmountable(other)) {
			return false
		}
	}
	return x.othersServe(pod)
}

func (x *storm) changed() { x.task.ResourceVersion = x.uid("rv") }

// stormy are tasks that are carried out in storms.
type stormy struct {
	name    string
	config  func() v1alpha1.TaskConfig
	arrange func(x *storm)
}

var stormyTasks = []stormy{
	{"roll volumes", func() v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{StorageClassName: "fast", Size: new(resource.MustParse("1Gi")), Soak: soak(3)}}
	}, nil},
	{"renew", func() v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true), Soak: soak(2)}}
	}, nil},
	{"druid's volumes", func() v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse("256Mi")), Soak: soak(1)}}
	}, func(x *storm) { x.ofDruid() }},
	{"renew druid's", func() v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Renew: new(true), Soak: soak(2)}}
	}, func(x *storm) { x.ofDruid() }},
	{"grow", func() v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse("1Gi")), Soak: soak(1)}}
	}, func(x *storm) { x.expand = true }},
	{"grow with restarts", func() v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse("1Gi")), Soak: soak(1)}}
	}, func(x *storm) { x.expand, x.fsResize = true, true }},
	{"grow druid's", func() v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{RollVolumes: &v1alpha1.RollVolumes{Size: new(resource.MustParse("1Gi")), Soak: soak(1)}}
	}, func(x *storm) { x.expand = true; x.ofDruid() }},
	{"roll pods", func() v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{Soak: soak(2)}}
	}, func(x *storm) { x.set.strategy, x.revision = "OnDelete", "new-setting" }}, // not newImage, which has another version
	{"defragment", func() v1alpha1.TaskConfig { return v1alpha1.TaskConfig{Defragment: &v1alpha1.Defragment{}} }, nil},
	{"move the leader", func() v1alpha1.TaskConfig {
		return v1alpha1.TaskConfig{MoveLeader: &v1alpha1.MoveLeader{To: "main-2"}}
	}, nil},
	{"move the leader to anybody", func() v1alpha1.TaskConfig { return v1alpha1.TaskConfig{MoveLeader: &v1alpha1.MoveLeader{}} }, nil},
}

func (x *storm) ofDruid() {
	x.druid = true
	x.task.Spec.ClusterRef.Kind = "Etcd"
	for _, m := range x.objects {
		m.Spec.ClusterRef.Kind = "Etcd"
	}
}

const (
	stormPasses = 90  // with faults
	stormLimit  = 900 // by then the task must have finished
)

// forecast derives a storm from a seed.
func forecast(seed uint64) (task stormy, replicas int, weather []gust) {
	r := rand.New(rand.NewPCG(seed, 1))
	task = stormyTasks[r.IntN(len(stormyTasks))]
	replicas = []int{1, 3, 3, 3, 5, 5}[r.IntN(6)]
	var names []string
	for name := range gusts {
		names = append(names, name)
	}
	slices.Sort(names)
	// A few kinds at a time, so that they combine.
	r.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	names = names[:2+r.IntN(8)]
	for range 1 + r.IntN(1+r.IntN(30)) {
		weather = append(weather, gust{pass: r.IntN(stormPasses), late: r.IntN(3) == 0, what: names[r.IntN(len(names))], which: r.IntN(60), long: 1 + r.IntN(40)})
	}
	slices.SortStableFunc(weather, func(a, b gust) int { return a.pass - b.pass })
	return task, replicas, weather
}

// blow carries out a task in a storm, and returns what went wrong.
func blow(t testing.TB, c stormy, replicas int, weather []gust, trace func(format string, args ...any)) (wrong []string) {
	x := &storm{sim: newSim(t, replicas, c.config()), weather: weather, until: map[string]int{}, served: map[string]int{}, lost: map[string]bool{}, trace: trace}
	x.sim.storm = x
	if c.arrange != nil {
		c.arrange(x)
	}
	x.task.Spec.AllowDowntime = new(replicas == 1)
	x.original, x.strategy, x.kind = *x.set, x.set.strategy, x.task.Spec.ClusterRef
	x.downtime = x.task.Spec.AllowDowntime
	before := copyClaims(x.claims)
	pass := 0
	x.onObserve = func(int) {
		x.looks++
		if !x.nested {
			if x.looked++; x.looked == 2 {
				x.happen(pass, true)
			}
		}
	}
	e := x.executor()
	told := ""
	var stuck []string
	var last *v1alpha1.EtcdMemberTask
	for ; pass < stormLimit; pass++ {
		x.looked = 0
		x.happen(pass, false)
		if x.task == nil {
			break
		}
		_, err := e.Reconcile(t.Context(), "ns", "main-task")
		if x.dead {
			e = x.executor()
		}
		if x.task == nil {
			break
		}
		last = x.task
		st := x.task.Status
		if now := fmt.Sprintf("%s %s %s: %s %v", st.Phase, st.Step, st.Reason, st.Message, err); trace != nil && now != told {
			told = now
			trace("%d %s", pass, now)
		}
		if st.Phase.Finished() && x.locked == "" && len(x.task.Finalizers) == 0 {
			break
		}
		x.tick()
		x.others()
		if pass == stormPasses+60 {
			x.until = map[string]int{}
			x.others()
			x.refuseEvictions = 0
		}
		if pass >= stormPasses+300 && pass%20 == 0 {
			x.cure()
		}
		if pass == stormLimit-200 {
			stuck = append(stuck, fmt.Sprintf("it does not end by itself: %s %s: %s", st.Phase, st.Reason, st.Message))
			x.task.Spec.Desired = v1alpha1.DesiredAborted
			x.changed()
		}
	}
	if last == nil {
		return []string{"the task was gone before its first pass"}
	}
	for _, v := range x.violations {
		_, v, _ = strings.Cut(v, ": ")
		wrong = append(wrong, v)
	}
	if wrong = append(append(wrong, stuck...), x.judge(last, before)...); len(wrong) > 0 || x.gone || replicas == 1 { // a single member has many refusals
		return wrong
	}
	return x.afterwards(c.config())
}

// TestStormyTasksSucceed checks the fixtures of TestStorm, whose judge accepts a task that a fault has ended early.
func TestStormyTasksSucceed(t *testing.T) {
	for _, task := range stormyTasks {
		for _, replicas := range []int{3, 5} {
			if wrong := blow(t, task, replicas, nil, nil); len(wrong) > 0 {
				t.Errorf("%s, %d members: %s", task.name, replicas, strings.Join(wrong, "; "))
			}
		}
	}
}

// TestStorm carries out tasks in storms, each with its own seed. To try more of them, from a certain seed on: STORMS=100000
// SEED=7 go test -run TestStorm -timeout 0 ./internal/task/executor. A storm that causes a failure is reduced to what is necessary for
// it.
func TestStorm(t *testing.T) {
	number := func(name string, otherwise uint64) uint64 {
		if n, err := strconv.ParseUint(os.Getenv(name), 10, 64); err == nil {
			return n
		}
		return otherwise
	}
	found := map[string]int{}
	for seed := range seeds.Range(t, number("STORMS", tier.Bound[uint64](10, 100))) {
		task, replicas, weather := forecast(seed)
		wrong := blow(t, task, replicas, weather, nil)
		if len(wrong) == 0 {
			continue
		}
		what := task.name + ": " + kindOf(wrong)
		if found[what]++; found[what] > 1 {
			continue
		}
		for i := 0; i < len(weather); {
			calmer := slices.Delete(slices.Clone(weather), i, i+1)
			if kindOf(blow(t, task, replicas, calmer, nil)) == kindOf(wrong) {
				weather = calmer
			} else {
				i++
			}
		}
		var log strings.Builder
		wrong = blow(t, task, replicas, weather, func(format string, args ...any) { fmt.Fprintf(&log, format+"\n", args...) })
		t.Errorf("seed %d: %s, %d members, %v: %s\n%s", seed, task.name, replicas, weather, strings.Join(wrong, "; "), &log)
	}
	for what, n := range found {
		t.Logf("%d times %s", n, what)
	}
}
