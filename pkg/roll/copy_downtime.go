package roll

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// Bytes a second: of reading the page cache, of reading or writing a cloud's disk, and of a disk that is taken to be broken.
	cacheRate, diskRate, slowestRate = 500 << 20, 100 << 20, 10 << 20
	// restartTakes is how long Kubernetes needs to stop a pod, bind its claims and start the next one. That is not ready yet then.
	restartTakes = 4 * time.Second
)

func timeFor(size, rate int64) time.Duration { return time.Duration(size*1000/rate) * time.Millisecond }

// downtime is how long the member will be down, by the passes that its copier has measured. 0: unknown.
func (m *Member) downtime() time.Duration {
	size := max(m.DB, 0)
	lastPass := time.Duration(m.Copy.Copier.Progress.Value.LastPassMilliseconds) * time.Millisecond
	// etcd reads its database when it starts, from the disk if the passes had to. A probe's delay passes meanwhile.
	start := max(lastPass, timeFor(size, cacheRate), m.Restart.ReadyTakes)
	switch {
	case m.Copy.Copier.UID == newUID:
		return 0 // a plan measures nothing
	case slices.ContainsFunc(m.Copy.Claims, func(c model.CopiedClaim) bool { return c.Claim.Exclusive }):
		lastPass = restartTakes + timeFor(model.CopyRoom(size), diskRate) // another pod copies everything
	case lastPass == 0:
		lastPass = timeFor(size, diskRate) // the copier's log could not be read
	}
	return (restartTakes + lastPass + start).Round(time.Second)
}

// Rule 13: a limit that the pod's start alone exceeds is refused before anything is copied.
func readyInTime(s *state, m *Member) *Decision {
	limit, limited := s.Task.MaxDowntime, !s.Task.Begun && m.healthy() && s.due(m)
	if !limited || limit == 0 || m.Restart.ReadyTakes <= limit {
		return nil
	}
	return refuse(13, v1alpha1.TaskReasonDowntimeTooLong, "the pod of %s needs about %s to become ready, so the member would be down for at least %s, "+
		"and --max-downtime is %s: allow more", m.Name, m.Restart.ReadyTakes, restartTakes+m.Restart.ReadyTakes, limit)
}

func announce(downtime time.Duration) string {
	if downtime == 0 {
		return ""
	}
	return "; it will be down for about " + downtime.String()
}

func downtimeNote(m *Member) string {
	size, restart := max(m.DB, 0), "one restart of its pod"
	if ready := m.Restart.ReadyTakes; ready > 0 {
		restart += ", which needs about " + ready.String() + " to become ready,"
	}
	return fmt.Sprintf("the cluster is down for %s and about %s more, or %s more if its database is not cached or its volume allows no second "+
		"mount; the task measures that first, and --max-downtime limits it. A cloud adds the time to attach a volume if the pod moves to another node",
		restart, (3*time.Second + timeFor(size, cacheRate)).Truncate(time.Second), (10*time.Second + timeFor(size, diskRate)).Truncate(time.Second))
}

func (m *Member) inLastPass() bool {
	c := &m.Copy.Copier
	return m.stopped() && c.Requested == m.Copy.Pod.UID && c.Completed == "" && c.Pending == ""
}

// lastPassLimit is how long a member stays down for a last pass that does not end.
func (s *state) lastPassLimit(m *Member) time.Duration {
	return (copierStartsWithin + timeFor(cmp.Or(m.Copy.Copier.Progress.Value.Total, s.Storage.Size), slowestRate)).Round(time.Second)
}
