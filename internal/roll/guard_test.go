package roll_test

import (
	"testing"

	"github.com/etcdmember/kubectl-etcdmember/internal/roll/builder"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/precondition"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/procedure"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// TestGuardKeepsQuorum plays a procedure that evicts a pod without any check.
func TestGuardKeepsQuorum(t *testing.T) {
	o := observe(v1alpha1.TaskConfig{RollPods: &v1alpha1.RollPods{}})
	o.silent(2, model.Live{Err: "connection refused"})
	v := builder.NewView(o.c, o.w, o.t, now)
	d := precondition.Guard(procedure.NewState(&v), decision.Act(step.Step{Name: step.EvictPod, Member: "main-1"}, "evict"))
	if d.Kind != decision.KindWait || d.Rule != safety.RuleKeepQuorum {
		t.Errorf("got %+v, want a wait for the quorum", d)
	}
}
