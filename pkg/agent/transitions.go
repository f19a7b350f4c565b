package agent

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
)

type (
	stage   = lifecycle.Stage
	history = lifecycle.History
)

// CheckTransitions returns an error for the first transition that is not in the state graph or is older than the previous transition. It is
// meant for tests and for readers of a history. The agent does not run this check before publishing.
func CheckTransitions(transitions []v1alpha1.Transition) error { return lifecycle.Check(transitions) }
