package cluster

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/test/e2e"
	"github.com/etcdmember/kubectl-etcdmember/test/lab"
	"github.com/etcdmember/kubectl-etcdmember/test/seeds"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// killTargets are the stages in each of which something is killed.
var killTargets = []string{
	"New", "Initializing/DBValidationSanity", "Initializing/DBValidationFull",
	"Starting/PendingLearner", "Starting/Learner", "Started/Follower", "Started/Leader",
}

// killables are what is killed.
var killables = []string{"etcd", "agent", "both"}

// killing is a cluster in which things are killed at random moments.
type killing struct {
	*supervisedPods
	random *rand.Rand
	// hits counts what was killed, by the stage that its member was in.
	hits map[string]map[string]int
	n    int
}

// TestSupervisorKills kills etcd, its agent, or both, in every stage of a member's life, and wants the cluster back each time: one
// cluster, one leader, no write lost. KILLS says how often (by default once in each stage), and SEED repeats a run's choices.
func TestSupervisorKills(t *testing.T) {
	tier.In(t, tier.SoakKills)
	t.Parallel()
	kills, seed := int(e2e.EnvNumber(t, "KILLS", uint64(len(killTargets)))), seeds.One(t)
	t.Logf("KILLS=%d", kills)
	k := &killing{random: rand.New(rand.NewPCG(seed, 0)), hits: map[string]map[string]int{}}
	begun := time.Now()
	for i := range 1 + kills/20 {
		t.Run(fmt.Sprint("bootstrap ", i+1), k.bootstrap)
	}
	k.supervisedPods = startSupervisedPods(t, lab.EtcdOptions{Size: "2Gi", AgentArgs: []string{"--keep-aside=100"}})
	k.fill(t)
	w := k.write(t)
	var targets []string
	// A kill may come too late for its stage, so there may be more until each was hit.
	for k.n < kills || slices.ContainsFunc(killTargets, func(target string) bool { return k.hits[target] == nil }) {
		if t.Failed() || k.n >= kills+20 {
			break
		}
		if len(targets) == 0 {
			for _, target := range killTargets {
				if k.n < kills || k.hits[target] == nil {
					targets = append(targets, target)
				}
			}
			k.random.Shuffle(len(targets), func(i, j int) { targets[i], targets[j] = targets[j], targets[i] })
		}
		k.round(t, targets[0])
		targets = targets[1:]
	}
	k.finish(t, w)
	k.wantEqual(t)
	w.Mu.Lock()
	t.Logf("the longest time without a write was %s", w.Longest.Round(time.Millisecond))
	w.Mu.Unlock()
	t.Logf("%d kills in %s, SEED=%d, by the stage of the member:", k.n, time.Since(begun).Round(time.Second), seed)
	for _, stage := range slices.Sorted(maps.Keys(k.hits)) {
		t.Logf("  %-35s %v", stage, k.hits[stage])
	}
	for _, stage := range killTargets {
		if k.hits[stage] == nil {
			t.Errorf("nothing was killed in %s", stage)
		}
	}
}

// round brings a member to a stage, kills something then, and waits until all is well.
func (k *killing) round(t *testing.T, target string) {
	t.Helper()
	pods := k.etcd.Pods()
	victim := pods[k.random.IntN(len(pods))]
	leader := k.etcd.Leader(t)
	delay := time.Duration(k.random.Int64N(int64(1500 * time.Millisecond)))
	what := killables[k.random.IntN(len(killables))]
	// Sometimes it is another one than the one that is being brought up.
	bystander := k.random.IntN(5) == 0 && k.hits[target] != nil
	way := k.random.IntN(2)
	undo := func() {}
	switch target {
	case "Started/Leader":
		victim = leader
	case "Started/Follower":
		followers := slices.DeleteFunc(slices.Clone(pods), func(pod string) bool { return pod == leader })
		victim = followers[k.random.IntN(len(followers))]
	case "Initializing/DBValidationSanity":
		k.stopCleanly(t, victim)
	case "Initializing/DBValidationFull":
		k.kill(t, victim)
	case "New":
		brought := victim // which may not be what is killed
		if way == 0 {
			id := fmt.Sprint("kill-", k.n)
			k.Act(t, victim, `{"id":"`+id+`","type":"Hold"}`)
			undo = func() { k.Act(t, brought, "null") }
			break
		}
		k.running(t, victim)
		k.lab.CorruptAndKill(t, k.namespace(), victim, lab.Corruption{Kind: lab.CorruptFlip})
		undo = func() {
			// The kill may have come before anything was kept aside.
			k.lab.Exec(t, "sh", "-c", `rm -rf "$0"/*`, filepath.Join(k.dataDir(t, brought), ".etcdmember", "aside"))
		}
		delay /= 5
	default:
		if way == 0 {
			k.wipe(t, victim)
		} else {
			k.etcd.LoseClaim(t, k.ordinal(victim))
		}
	}
	if target == "Starting/Learner" {
		delay /= 5 // It is promoted within a second or two.
	}
	reached := k.reach(t, victim, target)
	time.Sleep(delay)
	if bystander && reached {
		for _, pod := range pods {
			if pod != victim {
				victim = pod
			}
		}
	}
	s, killed := k.strike(t, victim, what)
	undo()
	if killed {
		k.seen(t, s)
	}
	k.serving(t, "all members serve again")
	if killed {
		stage := k.count(s)
		t.Logf("kill %d: %s of %s in %s (on the way to %s, delay %s, bystander %t)", k.n, what, victim, stage, target, delay.Round(time.Millisecond), bystander)
	}
}

// bootstrap kills while a cluster is bootstrapped.
func (k *killing) bootstrap(t *testing.T) {
	k = &killing{supervisedPods: startSupervisedPods(t, lab.EtcdOptions{NoWait: true}), random: k.random, hits: k.hits}
	k.running(t, k.etcd.Pod(k.random.IntN(3)))
	var strikes []strike
	for range 3 {
		time.Sleep(time.Duration(k.random.Int64N(int64(1500 * time.Millisecond))))
		pod, what := k.etcd.Pod(k.random.IntN(3)), killables[k.random.IntN(len(killables))]
		if s, killed := k.strike(t, pod, what); killed {
			strikes = append(strikes, s)
		}
	}
	for _, s := range strikes {
		k.seen(t, s)
	}
	k.serving(t, "all initial members serve")
	for _, s := range strikes {
		t.Logf("during bootstrap: %s of %s in %s", s.what, s.pod, k.count(s))
	}
	k.wantEqual(t)
}

// strike is one kill. The signal arrived between from and until, and the member may have changed its stage in that time.
type strike struct {
	pod, what   string
	from, until time.Time
}

// count counts a kill, by the stage that the member was in.
func (k *killing) count(s strike) (stage string) {
	stage = "nothing published yet"
	for _, transition := range k.life.of(s.pod) {
		if !transition.TransitionTime.After(s.from) {
			stage, _, _ = strings.Cut(e2e.StageOf(transition), ":")
		}
	}
	if k.hits[stage] == nil {
		k.hits[stage] = map[string]int{}
	}
	k.hits[stage][s.what]++
	k.n++
	return stage
}

// seen waits until it is published that a member was killed.
func (k *killing) seen(t *testing.T, s strike) {
	t.Helper()
	e2e.WaitFor(t, e2e.Settled, "the kill is seen", func(ctx context.Context) error {
		m, err := k.get(ctx, s.pod)
		if err == nil && e2e.ReadyCondition(m) == "True/Serving" && !m.Status.Transitions[len(m.Status.Transitions)-1].TransitionTime.After(s.until) {
			err = e2e.ErrNotYet
		}
		return err
	})
}

// strike kills something of a pod. It is false if there was nothing: a container that is between two lives.
func (k *killing) strike(t *testing.T, pod, what string) (strike, bool) {
	t.Helper()
	programs := map[string][]string{"etcd": {lab.EtcdProgram}, "agent": {lab.AgentProgram}}[what]
	from := time.Now()
	err := k.lab.TryKill(t.Context(), k.namespace(), pod, lab.EtcdContainer, syscall.SIGKILL, programs...)
	if err != nil && what == "etcd" {
		// No etcd runs in this stage: its agent is what can be killed.
		from = time.Now()
		err = k.lab.TryKill(t.Context(), k.namespace(), pod, lab.EtcdContainer, syscall.SIGKILL, lab.AgentProgram)
	}
	if err != nil {
		t.Logf("nothing to kill: %v", err)
	}
	return strike{pod, what, from, time.Now()}, err == nil
}

var memberState = regexp.MustCompile(`(?m)^etcdmember_agent_member_state\{state="([^"]*)",substate="([^"]*)"\} 1$`)

// reach waits until the agent says that its member is in a stage. It is false if the member has passed it unseen.
func (k *killing) reach(t *testing.T, pod, target string) (reached bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for away := strings.HasPrefix(target, string(v1alpha1.StateStarted)); ctx.Err() == nil; {
		stage := ""
		if _, text, err := k.health(ctx, pod, "/metrics"); err == nil {
			if m := memberState.FindStringSubmatch(text); m != nil {
				stage = strings.TrimSuffix(m[1]+"/"+m[2], "/")
			}
		}
		switch {
		case stage == target:
			return true
		case !strings.HasPrefix(stage, string(v1alpha1.StateStarted)):
			away = true
		case away && !strings.HasPrefix(target, string(v1alpha1.StateStarted)):
			return false
		}
		time.Sleep(10 * time.Millisecond)
	}
	t.Fatalf("%s does not get to %s", pod, target)
	return false
}
