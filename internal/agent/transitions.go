package agent

import (
	"github.com/etcdmember/kubectl-etcdmember/internal/member/lifecycle"
)

type (
	stage   = lifecycle.Stage
	history = lifecycle.History
)
