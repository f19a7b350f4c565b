package executor

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
	"github.com/etcdmember/kubectl-etcdmember/test/tier"
)

// stepsSince returns the names of the recorded steps after the first n.
func (s *sim) stepsSince(n int) (names []step.Name) {
	for _, recorded := range s.task.Status.Steps[n:] {
		names = append(names, step.Name(recorded.Name))
	}
	return names
}

// TestRefusalEndsTheTask refuses a task of each procedure after each of its steps. The cause lasts for only one pass, and the executor restarts
// after each pass. The task must still fail with that cause, and must not take up its work again.
func TestRefusalEndsTheTask(t *testing.T) {
	t.Parallel()
	isOneOf := func(names ...step.Name) func(step.Name) bool {
		return func(n step.Name) bool { return slices.Contains(names, n) }
	}
	isWork := isOneOf(step.BeginMember, step.CreateBudget, step.ProveStorage, step.StartCopy, step.EvictPod, step.ChangeImage)
	tasks, cleanedUp := walkedTasks(), 0
	tasks["copy of druid's"] = func(t testing.TB) *sim { s := copySims["three members"](t); asDruid(s); return s }
	for name, build := range tasks {
		whole := build(t)
		if whole.restore != nil || strings.HasSuffix(name, ", aborted") {
			continue
		}
		whole.finish(whole.executor())
		for taken := 1; taken < len(whole.task.Status.Steps); taken += tier.Bound(3, 1) {
			if whole.stepsSince(0)[taken-1] == step.OrphanSet {
				continue // CreateSet comes before every refusal, except for the one that this test uses.
			}
			t.Run(fmt.Sprintf("%s/after step %d", name, taken), func(t *testing.T) {
				h := hindered{sim: build(t)}
				h.passUntil(func() bool { return len(h.task.Status.Steps) >= taken })
				before := len(h.task.Status.Steps)
				h.sees = func(c *model.Cluster, _ *model.Workload) { c.External = []string{"10.0.0.1"} }
				e := h.executor()
				e.actuators = actuatorsOf(h)
				isEnded := h.passes(e, 1)
				if !isEnded {
					cleanedUp++
				}
				for i := 0; i < simLimit && !isEnded; i++ {
					isEnded = h.passes(h.executor(), 1)
				}
				st, later := h.task.Status, h.stepsSince(before)
				if !isEnded || st.Phase != v1alpha1.TaskFailed || st.Reason != v1alpha1.TaskReasonExternallyManaged {
					t.Fatalf("the task is %s with reason %s after the steps %v: %s", st.Phase, st.Reason, later, st.Message)
				}
				released := slices.Index(later, step.ReleaseDruid)
				takesDruidAgain := released >= 0 && slices.ContainsFunc(later[released:], isOneOf(step.SuspendDruid, step.UnprotectDruid))
				if slices.ContainsFunc(later, isWork) || takesDruidAgain || h.etcd.by != "" || h.ownBudget {
					t.Errorf("the refusal was followed by %v. etcd-druid is held by %q, and the PDB is left: %t", later, h.etcd.by, h.ownBudget)
				}
			})
		}
	}
	if cleanedUp < 20 {
		t.Errorf("only %d tasks had anything to clean up, which proves too little", cleanedUp)
	}
}

// TestDifferenceEndsRollOfDruid covers a task whose cleanup turns etcd-druid's protection on again, which its preparation had turned off.
func TestDifferenceEndsRollOfDruid(t *testing.T) {
	for name, c := range map[string]struct {
		hashes  map[string]string
		replace string
	}{
		"one member is outvoted": {map[string]string{"main-1": "bad"}, "replace main-1 "},
		"no majority":            {map[string]string{"main-1": "bad", "main-2": "worse"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := copySims["three members"](t)
			asDruid(s)
			s.differ("")
			for pod, hash := range c.hashes {
				s.hashes[s.members[pod].id] = hash
			}
			s.finish(s.executor(), v1alpha1.TaskFailed)
			st, steps := s.task.Status, s.stepsSince(0)
			if released := slices.Index(steps, step.ReleaseDruid); st.Reason != v1alpha1.TaskReasonDataDiffers || released != len(steps)-1 {
				t.Errorf("the task ends with reason %s after %v, want DataDiffers after one ReleaseDruid", st.Reason, steps)
			}
			_, command, _ := strings.Cut(st.Message, "kubectl etcdmember ")
			if strings.HasPrefix(command, "replace") != (c.replace != "") || !strings.HasPrefix(command, c.replace) || !strings.Contains(st.Message, "rule 22") {
				t.Errorf("got %q, want rule 22 and the command %q", st.Message, c.replace)
			}
			s.wantQuiet()
		})
	}
}
