package copying

import (
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/estimate"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/decision"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/state"
	"github.com/etcdmember/kubectl-etcdmember/internal/roll/view"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A copy can take many minutes. These messages show the user that the copy advances, and how much downtime to expect.

// awaitCopy waits for the copying pod, and reports the progress.
func awaitCopy(m *view.Member) *decision.Decision {
	c := &m.Copy.Copier
	p, known := c.Progress.Get()
	state := "the copying pod is starting"
	switch {
	case c.Pending != "":
		state = c.Pending
	case p.Refused != "":
		// The copying pod says why the requested last pass has not been made yet.
		state = p.Refused
	case c.Requested != "":
		state = "the member is stopped, and the last changes are being written"
	case known && p.Pass == 1:
		state = describePass(p)
	case known && p.Done < p.Total:
		state = fmt.Sprintf("catching up with new writes, pass %d: %s", p.Pass, describePass(p))
	case known:
		state = "catching up with new writes"
	case c.Failure != "":
		state = "the copying pod starts again after an error: " + c.Failure
	}
	return decision.Wait(safety.RuleNone, v1alpha1.TaskReasonCopying, "copying the volumes of %s: %s", m.Name, state)
}

// describePass says how far a pass is. It adds the remaining time once the rate of the pass is stable.
func describePass(p model.CopyProgress) string {
	text := fmt.Sprintf("%d of %d MiB", p.Done>>20, (p.Total+1<<20-1)>>20)
	if left, ok := estimate.PassLeft(p.Done, p.Total, time.Duration(p.ElapsedMilliseconds)*time.Millisecond); ok {
		text += ", about " + estimate.Format(left) + " left in this pass"
	}
	return text
}

func mentionRunning(s *state.State) string {
	if s.IsHibernatedCopy() {
		return ""
	}
	return " while the member runs"
}

func mentionDowntime(downtime time.Duration) string {
	if downtime == 0 {
		return ""
	}
	return ". The member will be down for about " + downtime.String()
}

// DescribeDowntime explains the downtime of a single member's copy. A plan can only give a range.
func DescribeDowntime(s *state.State, m *view.Member) string {
	member := s.EstimateFor(m)
	uncached, cached := estimate.Format(member.CopyDowntime()), estimate.Format(member.CachedCopyDowntime())
	note := "the cluster is down for one restart of its pod and the last pass of the copy, about " + uncached + " in all"
	if cached != uncached {
		note += ", or " + cached + " if the database is in the page cache"
	}
	note += ". The task estimates this again before it stops the member, and gives up if the estimate exceeds --max-downtime"
	if member.Attachable {
		return note + ". Kubernetes can detach and attach the new disk again, even on the same node. --max-downtime does not limit that time"
	}
	return note + ". If the volume must be attached to the node, that takes additional time"
}
