package memberhealth

import (
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// etcd-druid's backup sidecar renews a Lease for each member while etcd has a leader. A current Lease therefore shows that the member
// serves.

// evaluateLease evaluates a member of etcd-druid whose etcd container is ready, or that is externally managed.
func (ev *Evaluator) evaluateLease(m *tally.Member) tally.Vote {
	lease, known := m.Lease.Get()
	logs := ev.advisor.Druid.CheckSidecar(*m.Member).Then(remedy.AskLive("or query etcd with --live"))
	but := "etcd is ready, but "
	if m.Address != "" {
		but = "" // There is no pod that could be ready.
	}
	switch {
	case m.NoLease:
		return ev.reportUnrenewedLease(finding.LeaseMissing, m, string(finding.LeaseMissing), but+"there is no Lease "+m.Name, ev.adviseOnMissingLease())
	case !known && ev.Offline:
		return ev.reportUnrenewedLease(finding.LeaseMissing, m, "LeaseUnread", but+"the input files lack the member's Lease",
			advice.Do("the Lease shows whether the member serves, and may still exist in the cluster. "+
				"Save the output of this command, and add that file with -f", ev.advisor.Commands.Kubectl("get leases -o yaml")))
	case !known:
		return ev.reportUnrenewedLease(finding.LeaseMissing, m, "LeaseUnread", but+"the Lease was not read", advice.Do("the Lease may still exist. Grant permission to read Leases, and run this command again").Then(remedy.AskLive("You can also query etcd with --live")))
	case ev.IsAwaitingLease(*m.Member):
		// The readiness probe has just passed, which needs a quorum.
	case lease.IsZero():
		return ev.reportUnrenewedLease(finding.LeaseExpired, m, "LeaseUnheld", but+"the member's Lease has no holder", logs)
	case ev.FreshnessUnknown:
		return ev.reportUnknown(finding.LeaseExpired, m, "FreshnessUnknown", "the age of the member's Lease is unknown: the files have no other current "+
			"timestamp. Set the time with --now", nil)
	case lease.Sub(ev.Now) > facts.StaleAfter:
		// The true age is unknown. A member that has died must not look healthy until the time in its Lease is reached.
		ev.reportUnknown(finding.LeaseExpired, m, string(finding.LeaseExpired), fmt.Sprintf("the member's Lease is %s in the future, because clocks differ", phrase.Duration(lease.Sub(ev.Now)))+facts.DescribeClock(m.Node.Value), advice.Do(remedy.SetClock(m.Node.Value)))
		ev.found.Last().IsAboutClock = true
		return tally.VoteUnknown
	case ev.Now.Sub(lease) > facts.LeaseStaleAfter && ev.Now.Add(m.Node.Value.ClockAhead).Sub(lease) <= facts.LeaseStaleAfter:
		// The Lease is current by the node's own clock, which is slow. The member therefore counts as healthy.
		ev.found.Add(finding.LeaseExpired, finding.Warning, m.Name, "the member's Lease looks "+phrase.Age(ev.Now, lease)+" old, because "+facts.ClocksDiffer+facts.DescribeClock(m.Node.Value), advice.Do(remedy.SetClock(m.Node.Value)))
		ev.found.Last().IsAboutClock = true
	case ev.Now.Sub(lease) > facts.LeaseStaleAfter:
		return ev.reportUnrenewedLease(finding.LeaseExpired, m, string(finding.LeaseExpired), but+"the member's Lease was last renewed "+phrase.Age(ev.Now, lease)+" ago", logs)
	}
	if ahead := lease.Sub(ev.Now); ahead > facts.SkewTolerated {
		ev.found.Add(finding.HeartbeatInFuture, finding.Notice, m.Name, fmt.Sprintf("the member's Lease is %s in the future, because clocks differ", phrase.Duration(ahead)), advice.Do("compare the clock of the member's node with the "+
			"clocks of other nodes"))
	}
	m.SetHealth(tally.Healthy, "", "")
	return tally.VoteUp
}

// podCatchesUpWithin is how long after the last renewal of a Lease the pod shows whether etcd or the node has failed too. etcd-druid's
// probe fails within 35 s, and Kubernetes marks the pods of a node that is silent for 50 s.
const podCatchesUpWithin = 2 * time.Minute

// reportUnrenewedLease reports a Lease that is not renewed. If etcd's container stays ready, only the sidecar has failed, and the member
// serves.
func (ev *Evaluator) reportUnrenewedLease(code finding.Code, m *tally.Member, reason, message string, next advice.Steps) (v tally.Vote) {
	v = tally.VoteUnknown
	other, node := m.PodState.Value.Other, m.Node.Value.Ready
	sidecarRuns := other.Name == "" || other.State == "Running"
	recent := !m.Lease.Value.IsZero() && ev.Now.Sub(m.Lease.Value) <= podCatchesUpWithin
	podUnreliable := m.Address != "" || ev.FreshnessUnknown || node == "False" || node == "Unknown"
	// The ready pod is no proof if its status may be outdated, or if the probe has not yet had time to fail. A stopped sidecar explains the
	// Lease at once. An externally managed member, which has an Address, has no pod at all.
	if podUnreliable || (recent && sidecarRuns) {
		ev.reportUnknown(code, m, reason, message, next)
	} else {
		ev.found.Add(code, finding.Warning, m.Name, message, next)
		m.SetHealth(tally.Healthy, "", "")
		v = tally.VoteUp
	}
	if code == finding.LeaseExpired {
		ev.found.SetBrief("the Lease is not renewed")
	}
	return v
}

// readLeaseRole returns the role in a member's Lease. It returns an empty string unless the Lease was renewed recently, and since etcd last
// started.
func (ev *Evaluator) readLeaseRole(m model.Member) string {
	lease, known := m.Lease.Get()
	renewedLately := known && !ev.FreshnessUnknown && !lease.IsZero() && ev.Now.Sub(lease) <= facts.LeaseStaleAfter
	if !renewedLately || lease.Before(m.PodState.Value.Etcd.Since) {
		return ""
	}
	if m.LeaseRole.Value == tally.RoleLeader && m.Address == "" && !m.PodState.Value.Etcd.Ready {
		return "" // The member was the leader before it went down.
	}
	return m.LeaseRole.Value
}

// adviseOnMissingLease returns the advice for a missing Lease. If the StatefulSet is missing too, a reconciliation would recreate the
// StatefulSet with too few replicas.
func (ev *Evaluator) adviseOnMissingLease() advice.Steps {
	if ev.Cluster.NoSet {
		return remedy.AskLive("query etcd with --live").Do("do not reconcile while the StatefulSet is missing, because druid counts members by their Leases").
			That(advice.Prohibits)
	}
	return remedy.AskLive("query etcd with --live").Then(advice.Lead("druid recreates the Lease at the next reconciliation", ev.advisor.Druid.Reconcile()))
}
