package actioncmd

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/following"
	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// TestActLogWithoutTheTask follows a roll for a user who may not read tasks.
func TestActLogWithoutTheTask(t *testing.T) {
	var out strings.Builder
	now := time.Now()
	f := &invocation.Factory{Now: func() time.Time { return now }}
	f.ErrOut = &out
	w := &actionFollower{actOptions: &actOptions{Factory: f}, Loop: following.NewLoop(f), started: now, lastPrinted: now}
	m := &v1alpha1.EtcdMember{Spec: v1alpha1.EtcdMemberSpec{Action: &v1alpha1.MemberAction{ID: "a", Type: v1alpha1.MemberActionRollVolume}}}
	m.Name = "main-0"
	w.add(m)
	type progress = v1alpha1.MemberActionProgress
	show := func(seconds int, at progress) {
		w.actions[0].status = &v1alpha1.MemberActionStatus{ID: "a", State: v1alpha1.OutcomeInProgress, Reason: "Begun", Progress: &at}
		for range seconds {
			w.noteChanges()
			w.printProgress()
			now = now.Add(time.Second)
		}
	}
	show(1, progress{Turn: v1alpha1.TaskMemberPending})
	show(1, progress{Phase: v1alpha1.TaskRunning, Reason: "StartCopy", Message: "create new volumes for main-0"})
	show(5, progress{Phase: v1alpha1.TaskWaiting, Reason: "Copying", Message: "pod copy has not mounted its volume yet"})
	show(1, progress{Phase: v1alpha1.TaskRunning, Reason: "RetainCopy", Message: "set the old and the new volumes of main-0 to Retain"})
	show(1, progress{Phase: v1alpha1.TaskRunning, Reason: "HoldMember", Message: "make sure that main-0 stays down"})
	show(26, progress{Phase: v1alpha1.TaskWaiting, Reason: "EvictionRefused", Message: "the PDB forbids the eviction"})
	const want = `[0s] main-0: waits for its turn
[1s] main-0: copying the data
[8s] main-0: stopping
[18s] main-0: stopping; waiting: the PDB forbids the eviction
[33s] main-0: stopping; waiting: the PDB forbids the eviction
`
	if out.String() != want {
		t.Errorf("got\n%swant\n%s", &out, want)
	}
}
