package roll_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/plan"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
)

// TestAdviceEndsTheTask breaks one member of three, where a second broken member ends the quorum. It also assumes a keeper, and follows no refusal.
// This file covers what that test cannot reach: two broken members of five, whose repairs could refuse each other.

// breakages are the ways in which a member stays down until it is replaced.
var breakages = map[string]func(*view.Member){
	"lost volume":        func(m *view.Member) { m.LostData, m.Claims[0].Fresh = true, true },
	"lost long ago":      func(m *view.Member) { m.LostData = true },
	"damaged":            func(*view.Member) {},
	"damaged on new PVC": func(m *view.Member) { m.Claims[0].Fresh = true },
	"unbound PVC":        func(m *view.Member) { m.Claims[0].Bound, m.Claims[0].Volume, m.Pod.Pending = false, "", true },
	"no PVC":             func(m *view.Member) { m.Missing, m.Claims, m.Pod.Pending = []string{m.Claims[0].Name}, nil, true },
	"terminating PVC":    func(m *view.Member) { m.Claims[0].Terminating = true },
	"removed":            func(m *view.Member) { m.Listed = view.NotListed },
	"unstarted":          func(m *view.Member) { m.Listed = view.Unstarted },
	"learner":            func(m *view.Member) { m.Listed = view.UnstartedLearner },
}

// replacementAmong returns the view of a task that replaces one of five members. broken has the breakages of each member.
func replacementAmong(t *testing.T, version, name string, broken map[string][]string) view.View {
	v, err := shape("task replace join=Task\nmembers 5 version=" + version)
	if err != nil {
		t.Fatal(err)
	}
	v.Workload.Keeper = ""
	for i := range v.Members {
		m := &v.Members[i]
		m.Task = m.Name == name
		for _, kind := range broken[m.Name] {
			m.Answers, m.Votes, m.Serves, m.Pod.Ready = false, false, false, false
			m.Pod.Class, m.Pod.CrashLoops, m.Pod.UnreadyFor = view.PodDead, !strings.HasPrefix(kind, "lost"), time.Hour
			breakages[kind](m)
		}
		if m.Listed == view.NotListed || m.Listed == view.UnstartedLearner {
			v.Membership.Voters--
		}
		if m.Listed == view.UnstartedLearner {
			v.Membership.Learners++
		}
	}
	return v
}

var advisedRepair = regexp.MustCompile(`'kubectl etcdmember (replace|remove-member) [^']*(main-\d)`)

func TestAdviceRepairsTwoMembers(t *testing.T) {
	for _, version := range []string{"3.5.27", "3.6.16"} {
		for first := range breakages {
			for second := range breakages {
				if first != "learner" || second != "learner" {
					followRepairs(t, version, map[string][]string{"main-1": {first}, "main-3": {second}})
				}
			}
		}
	}
}

// followRepairs replaces the broken members, and runs the command that each refusal prints.
func followRepairs(t *testing.T, version string, broken map[string][]string) {
	story, next := []string{fmt.Sprint(version, broken)}, "main-1"
	for range 6 {
		_, end := plan.Simulate(replacementAmong(t, version, next, broken))
		story = append(story, "replace "+next+": "+end.Message)
		switch command := advisedRepair.FindStringSubmatch(end.Message); {
		case end.Kind == decision.KindDone && len(broken) == 1:
			return
		case end.Kind == decision.KindDone:
			delete(broken, next)
			next = slices.Collect(maps.Keys(broken))[0]
		case command == nil:
		case command[1] == "replace":
			next = command[2]
		default:
			broken[command[2]] = append(broken[command[2]], "removed")
		}
	}
	t.Errorf("the advice does not lead to a healthy cluster:\n%s", strings.Join(slices.Compact(story), "\n"))
}

// TestMemberWithoutDataBlocksOtherChanges checks the limits of the exception for repairs.
func TestMemberWithoutDataBlocksOtherChanges(t *testing.T) {
	ofServing := replacementAmong(t, "3.6.16", "main-1", map[string][]string{"main-3": {"lost volume"}})
	besideUnproven := replacementAmong(t, "3.6.16", "main-1", map[string][]string{"main-1": {"damaged"}, "main-3": {"lost volume"}})
	besideUnproven.Members[3].LostData = false
	for name, v := range map[string]view.View{"a serving member": ofServing, "a member beside an unproven loss": besideUnproven} {
		if steps, end := plan.Simulate(v); len(steps) > 0 || end.Kind == decision.KindDone {
			t.Errorf("%s is replaced: %v", name, steps)
		}
	}
}

// TestRepairsDoNotPointToEachOther also covers members that have crashed only a few times, so that their loss of data is not proven yet.
func TestRepairsDoNotPointToEachOther(t *testing.T) {
	advised := func(name, keeper string, crashLoops bool, broken map[string][]string) string {
		v := replacementAmong(t, "3.6.16", name, broken)
		v.Workload.Keeper = keeper
		for i := range v.Members {
			v.Members[i].Pod.CrashLoops = v.Members[i].Pod.CrashLoops && crashLoops
		}
		_, end := plan.Simulate(v)
		if command := advisedRepair.FindStringSubmatch(end.Message); command != nil && command[1] == "replace" {
			return command[2]
		}
		return ""
	}
	for first := range breakages {
		for second := range breakages {
			for _, keeper := range []string{"", "Agent"} {
				for _, crashLoops := range []bool{false, true} {
					broken := map[string][]string{"main-1": {first}, "main-3": {second}}
					if advised("main-1", keeper, crashLoops, broken) == "main-3" && advised("main-3", keeper, crashLoops, broken) == "main-1" {
						t.Errorf("%v, keeper %q, crash loops %t: each replacement advises the other", broken, keeper, crashLoops)
					}
				}
			}
		}
	}
}

// etcd adds a member beside a voter that is down only if the other voters are a quorum of the larger cluster.
func TestNewMemberWaitsForQuorumOfLargerCluster(t *testing.T) {
	v := replacementAmong(t, "3.7.3", "main-3", map[string][]string{"main-1": {"lost volume"}, "main-3": {"removed"}, "main-4": {"removed"}})
	if _, end := plan.Simulate(v); end.Kind == decision.KindDone || !strings.Contains(end.Message, "Bring main-1 back first") {
		t.Errorf("with two of three voters, got %s: %s", end.Kind, end.Message)
	}
	v = replacementAmong(t, "3.7.3", "main-3", map[string][]string{"main-1": {"lost volume"}, "main-3": {"removed"}})
	if _, end := plan.Simulate(v); end.Kind != decision.KindDone {
		t.Errorf("with three of four voters, got %s: %s", end.Kind, end.Message)
	}
}
