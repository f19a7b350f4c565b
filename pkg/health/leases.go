package health

import (
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// leaseMember judges by its Lease a member of druid whose etcd is ready, or that is externally managed.
func (j *podJudge) leaseMember(m *MemberReport) vote {
	lease, known := m.Lease.Get()
	logs := j.advisor.sidecar(m.Member).Then(askLive("or ask etcd with --live"))
	but := "etcd is ready, but "
	if m.Address != "" {
		but = "" // there is no pod to tell
	}
	switch {
	case m.NoLease:
		return j.unrenewed(LeaseMissing, m, string(LeaseMissing), but+"there is no Lease "+m.Name, j.leaseAdvice())
	case !known:
		return j.unrenewed(LeaseMissing, m, "LeaseUnread", but+"its Lease was not read", advice.Do("allow reading Leases, or add them to the files").Then(askLive("or ask etcd with --live")))
	case lease.IsZero():
		return j.unrenewed(LeaseExpired, m, "LeaseUnheld", but+"its Lease has no holder", logs)
	case j.FreshnessUnknown:
		return j.unsure(LeaseExpired, m, "FreshnessUnknown", "the age of its Lease is unknown: the files have no other current timestamp; give --now", nil)
	case lease.Sub(j.Now) > StaleAfter:
		j.unsure(LeaseExpired, m, string(LeaseExpired), fmt.Sprintf("its Lease is %s in the future: clocks differ", duration(lease.Sub(j.Now)))+clockOf(m.Node.Value), advice.Do(setClock(m.Node.Value)))
		j.last().aboutClock = true
		return voteUnknown
	case j.Now.Sub(lease) > LeaseStaleAfter && j.Now.Add(m.Node.Value.ClockAhead).Sub(lease) <= LeaseStaleAfter:
		j.find(LeaseExpired, Warning, m.Name, "its Lease looks "+age(j.Now, lease)+" old, because "+clocksDiffer+clockOf(m.Node.Value), advice.Do(setClock(m.Node.Value)))
		j.last().aboutClock = true
	case j.Now.Sub(lease) > LeaseStaleAfter:
		return j.unrenewed(LeaseExpired, m, string(LeaseExpired), but+"its Lease was last renewed "+age(j.Now, lease)+" ago", logs)
	}
	if ahead := lease.Sub(j.Now); ahead > SkewTolerated {
		j.find(HeartbeatInFuture, Notice, m.Name, fmt.Sprintf("its Lease is %s in the future: clocks differ", duration(ahead)), advice.Do("compare its node's clock with those of other nodes"))
	}
	m.set(MemberHealthy, "", "")
	return voteUp
}

// podTells is how long after the last sign of a member's sidecar its pod shows whether etcd or the node went with it: druid's probe fails within 35 s, and
// Kubernetes marks the pods of a node that is silent for 50 s.
const podTells = 2 * time.Minute

// unrenewed reports a member whose Lease is not renewed. That is the work of the backup sidecar: if etcd's own container is still ready, etcd serves.
func (j *podJudge) unrenewed(code Code, m *MemberReport, reason, message string, next advice.Steps) (v vote) {
	v = voteUnknown
	other, node := m.PodState.Value.Other, m.Node.Value.Ready
	sidecarRuns := other.Name == "" || other.State == "Running"
	recent := !m.Lease.Value.IsZero() && j.Now.Sub(m.Lease.Value) <= podTells
	podUnreliable := m.Address != "" || j.FreshnessUnknown || node == "False" || node == "Unknown"
	if podUnreliable || (recent && sidecarRuns) {
		j.unsure(code, m, reason, message, next)
	} else {
		j.find(code, Warning, m.Name, message, next)
		m.set(MemberHealthy, "", "")
		v = voteUp
	}
	if code == LeaseExpired {
		j.brief("its Lease is not renewed")
	}
	return v
}

// leaseRole is the role in a member's Lease, if it is current: renewed lately, and since etcd last started.
func (j *podJudge) leaseRole(m model.Member) string {
	lease, known := m.Lease.Get()
	renewedLately := known && !j.FreshnessUnknown && !lease.IsZero() && j.Now.Sub(lease) <= LeaseStaleAfter
	if !renewedLately || lease.Before(m.PodState.Value.Etcd.Since) {
		return ""
	}
	if m.LeaseRole.Value == roleLeader && m.Address == "" && !m.PodState.Value.Etcd.Ready {
		return "" // it was the leader before it went down
	}
	return m.LeaseRole.Value
}

// leases reports members that answer, but that druid counts as lost because of their Leases.
func (j *podJudge) leases() {
	for _, m := range j.report.Members {
		lease, known := m.Lease.Get()
		if j.report.Key.Kind != model.KindEtcd || m.Basis != model.SourceLive || m.vote != voteUp {
			continue
		}
		logs := j.advisor.sidecar(m.Member)
		switch {
		case m.NoLease:
			next := advice.Do("druid recreates it when it reconciles")
			if j.report.NoSet {
				next = advice.Lead("it must exist before druid recreates the StatefulSet: ", logs)
			}
			j.find(LeaseMissing, Notice, m.Name, "there is no Lease "+m.Name+", so druid does not count this member", next)
		case known && (lease.IsZero() || j.Now.Sub(lease) > LeaseStaleAfter):
			j.find(LeaseExpired, Notice, m.Name, "its Lease is not renewed: druid counts the member as lost, and backups may have stopped", logs)
		}
	}
}

// leaseAdvice says what to do about a missing Lease. If the StatefulSet is missing too, a reconciliation would
// recreate it with too few replicas.
func (j *podJudge) leaseAdvice() advice.Steps {
	if j.report.NoSet {
		return askLive("ask etcd with --live").Do("do not reconcile while the StatefulSet is missing: druid counts members by their Leases")
	}
	return askLive("ask etcd with --live").Then(advice.Lead("druid recreates the Lease when it reconciles", j.advisor.reconcile()))
}

// roleLeader and roleMember are the roles in druid's Leases.
const (
	roleLeader = string(v1alpha1.SubStateLeader)
	roleMember = "Member"
)
