package roll

import (
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Look returns the View of a task.
//
// Deprecated: use NewView.
func Look(c *model.Cluster, w *model.Workload, t *v1alpha1.EtcdMemberTask, now time.Time) View {
	return NewView(c, w, t, now)
}

// UnknownHook says why a member is not stopped whose pod has a hook with unknown effects.
//
// Deprecated: Decide returns this message.
func UnknownHook(member, hook, set string) string {
	return safety.UnknownHook(member, model.StopHooks{Unknown: hook, Set: set})
}
