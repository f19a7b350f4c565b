package roll_test

import (
	"testing"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/engine"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// shapeStopped gives a member that has begun its tested and retained new volumes, and holds it down. committed: its removal is recorded.
func shapeStopped(m *view.Member, committed bool) {
	c := &m.Claims[0]
	c.Retained, m.Pod.Terminating, m.Pod.Ready, m.Join.Located, m.Join.Committed = true, true, false, true, committed
	m.Record.LastStepAt, m.Record.Volumes = now.Add(-time.Minute), map[string]view.Volumes{c.Name: {Old: c.Volume, New: "new-volume"}}
	m.Copy = model.Copy{
		Pod: model.HeldPod{UID: m.Pod.UID, Held: true, Deleting: true, Ended: true}, Guarded: true, GuardConfirmed: true,
		Copier: model.Copier{UID: "preparer", Completed: model.JoinTestToken},
		Claims: []model.CopiedClaim{{
			Claim:   model.BoundClaim{Name: c.Name, Volume: c.Volume, Bound: true, ReclaimPolicy: "Retain"},
			StandIn: model.BoundClaim{UID: "stand-in", Volume: "new-volume", Bound: true, ReclaimPolicy: "Retain"},
		}},
	}
}

// TestJoinWaitsForTest: new volumes that are bound may still be unwritable, so the member runs until a pod has written to them.
func TestJoinWaitsForTest(t *testing.T) {
	v, err := shape("task replace begun join=Task\nmember main-1 begun stopped")
	if err != nil {
		t.Fatal(err)
	}
	m := &v.Members[1]
	m.Pod.Terminating, m.Join.Committed = false, false
	m.Copy.Pod, m.Copy.Guarded, m.Copy.GuardConfirmed, m.Copy.Copier.Completed = model.HeldPod{UID: m.Pod.UID}, false, false, ""
	if d := engine.Decide(v); d.Kind != decision.KindWait || d.Reason != v1alpha1.TaskReasonPreparingJoin {
		t.Errorf("it is %s, %s: %s", d.Kind, d.Reason, d.Message)
	}
}
