package executor

import (
	"fmt"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// stillDown continues the last message of a task that leaves its current member down. c is the last observation, and may be nil.
func stillDown(t *v1alpha1.EtcdMemberTask, c *model.Cluster) string {
	current := beingCopied(t)
	if current == nil || c == nil || c.Wanted.Or(0) == 0 {
		return ""
	}
	if m := c.Member(current.Name); m != nil && mayServe(m) {
		return ""
	}
	return fmt.Sprintf("; %s does not serve yet: see '%s'", current.Name, advice.Plugin("doctor").For(c.Key).With("--live"))
}

// mayServe goes by the member's answer, or by its pod if it has given none.
func mayServe(m *model.Member) bool {
	if answer, asked := m.Live.Get(); asked && answer.Err == "" {
		return answer.Serves
	}
	return m.PodState.Value.Ready == "True" && m.PodState.Value.Deleting.IsZero()
}
