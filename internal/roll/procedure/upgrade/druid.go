package upgrade

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

// managedByDruid refuses the upgrade, because etcd-druid chooses the version of etcd.
type managedByDruid struct{ state.Defaults }

// Effects declares no effect, so that the engine skips the shared sequence and calls Advance directly (see engine.chooseStep).
func (managedByDruid) Effects() state.Effects {
	return state.None
}

func (managedByDruid) NeedsChange(*state.State, *view.Member) bool { return false }

// Advance refuses the task. Advance is reached although no member needs a change, because the engine does not select members for a procedure without
// effects.
func (managedByDruid) Advance(s *state.State, _ *view.Member) *decision.Decision {
	return decision.Refuse(safety.RuleStopIfUnknown, v1alpha1.TaskReasonNotSupported,
		"etcd-druid chooses the image of etcd and upgrades its own clusters. Upgrade etcd-druid, and follow the members' versions with '%s'",
		advice.Plugin("status").For(s.Key).With("--live -o wide"))
}

func (managedByDruid) IsPastPointOfNoReturn(*state.State, *view.Member) bool { return false }
