package executor

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/api/task"
	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/step"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// shortGap is the longest gap that a single slow read explains. A busy node causes such a read as well as an election does.
const shortGap = 3 * sampleTimeout

// describeLostQuorum returns a suffix for the final message of a task during which the cluster had no quorum, and otherwise an empty string. The
// downtime of a single member is announced, and is no loss of quorum.
func describeLostQuorum(t *v1alpha1.EtcdMemberTask, end v1alpha1.TaskPhase, marks *advice.Marks) string {
	e := t.Status.Evidence
	if e == nil || e.MinimumVoters == nil || e.LongestGap == nil || ptr.Deref(e.Failures, 0) == 0 {
		return ""
	}
	// A transfer of leadership can fail one sample within a fraction of this time.
	quorum := ptr.Deref(e.Quorum, 0)
	if quorum < 2 || e.LongestGap.Duration < sampleTimeout {
		return ""
	}
	gap := e.LongestGap.Round(100 * time.Millisecond)
	wasOnlySlow := gap < shortGap && (*e.Failures == 1 || *e.MinimumVoters >= quorum)
	switch {
	case wasOnlySlow && end == v1alpha1.TaskSucceeded && *e.Failures == 1:
		return fmt.Sprintf(". Clients may have waited once for up to %s, which needs no action", gap)
	case wasOnlySlow && *e.MinimumVoters >= quorum:
		return fmt.Sprintf(". Clients may have waited for up to %s", gap)
	}
	return marks.Instruction(fmt.Sprintf(". The cluster was without a quorum during the task. No member served clients for up to %s. To look for the cause, run %s",
		gap, advice.Plugin("timeline").For(task.Key(t)).Quoted()))
}

// describeServiceOutage returns a suffix for the final message of a task that has restarted a single member, and otherwise an empty string. The
// observer connects to the member directly, but a Service sends clients only to a ready pod. c may be nil.
func describeServiceOutage(t *v1alpha1.EtcdMemberTask, c *model.Cluster, now time.Time) string {
	if c == nil || c.Wanted.Or(0) != 1 {
		return ""
	}
	for _, s := range slices.Backward(t.Status.Steps) {
		if !step.Name(s.Name).Disrupts() {
			continue
		}
		switch pod, stopped := podState(c, s.Member), s.RecordedAt.Time; {
		case pod == nil || pod.UID == string(t.Status.RecordOf(s.Member).OldPodUID):
		case pod.Ready != "True":
			return fmt.Sprintf(". The pod of %s is not ready yet, so the Service has been down for %s so far", s.Member, estimate.Format(now.Sub(stopped)))
		default:
			return fmt.Sprintf(". The Service was down for about %s, until the pod of %s was ready", estimate.Format(pod.ReadySince.Sub(stopped)), s.Member)
		}
		break
	}
	return ""
}

// stillDownMessage returns a suffix for the final message of a task that leaves the current member down, and otherwise an empty string. c is the
// last observation, and may be nil.
func stillDownMessage(t *v1alpha1.EtcdMemberTask, c *model.Cluster) string {
	current := memberBeingMoved(t)
	if current == nil || c == nil || c.Wanted.Or(0) == 0 {
		return ""
	}
	if m := c.Member(current.Name); m != nil && isLikelyServing(m) {
		return ""
	}
	return fmt.Sprintf(". %s does not serve yet. See '%s'", current.Name, advice.Plugin("doctor").For(c.Key).With("--live"))
}

// isLikelyServing reports whether a member serves. If the member has not responded, the pod's readiness decides.
func isLikelyServing(m *model.Member) bool {
	if answer, asked := m.Live.Get(); asked && answer.Err == "" {
		return answer.Serves
	}
	return m.PodState.Value.Ready == "True" && m.PodState.Value.Deleting.IsZero()
}
