package quorum

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/util/plural"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// A first installation that fails looks like a loss of quorum, but needs a corrected setup instead of a restore. The finding says that
// nothing is lost, so any sign of earlier data rules this explanation out.

// hasNeverFormed reports whether no member has been ready since the workload, the PVCs and the pods were created together. Such a cluster
// has lost nothing, and has nothing to restore.
func (qc *Count) hasNeverFormed() bool {
	began := qc.CreationTime()
	startKnown := !began.IsZero() && len(qc.state.Members) > 0 && qc.Cluster.Unmanaged == ""
	membersElsewhere := qc.CountSourceMembers() > 0 || len(qc.Cluster.External) > 0
	// Members elsewhere may have data that these pods do not show, and a task may have recreated the objects of an older cluster.
	if !startKnown || qc.IsAnyServing || membersElsewhere || len(qc.Cluster.MemberTasks) > 0 {
		return false
	}
	if b := qc.Cluster.Backups.Value; !b.Full.Time.IsZero() || b.Full.Revision > 0 || !qc.Cluster.Schedule.Value.Last.IsZero() {
		return false
	}
	return !slices.ContainsFunc(qc.state.Members, func(m tally.Member) bool {
		return m.IsReady() || !qc.hasNeverServed(*m.Member, began) || qc.diagnoser.Diagnose(*m.Member).Name == diagnosis.RecreatedEmpty
	})
}

// hasNeverServed reports whether a member has certainly not served since the cluster began.
func (qc *Count) hasNeverServed(m model.Member, began time.Time) bool {
	claim, claimed := m.Claim.Get()
	pod, hasPod := m.PodState.Get()
	first := func(t time.Time) bool {
		return !t.IsZero() && t.Sub(began) < facts.SettlingTime && qc.isFirstStart(m, t)
	}
	switch {
	case m.LeaseRole.Known(), m.Revision.Value > 1, m.LostRevision > 0, m.ID.Known() && m.ID.Source != model.SourceLive, claim.RestoredBy != "", claim.FilledBy != "":
		// Each of these is a trace of earlier service or of supplied data. An empty etcd is at revision 1.
		return false
	case facts.HasLoggedQuorum(m), qc.diagnoser.Diagnose(m).Name == diagnosis.ProbeFails:
		// The pod's readiness says nothing if the log shows a leader, or if the probe cannot reach etcd.
		return false
	case claim.Prefilled, facts.HasLogged(m, func(e model.LogEntry) bool { return e.CommitIndex > int64(qc.Size()) }):
		// New objects can have old data. Until a cluster has formed, its raft log has only one entry for each member.
		return false
	case claim.Phase == "Pending":
		// An original PVC that was never bound has never held data.
		return first(claim.Created)
	case !hasPod:
		// A PVC without a pod may hold data, unless the young StatefulSet has failed to create pods from the start.
		// The age limit is a precaution. The older the StatefulSet is, the less an early failure says about whether a pod ran later.
		// Events are merged and throttled, so the first event may be late. That is accepted only if the StatefulSet was never scaled.
		set := qc.Cluster.Set.Value
		isEarly := !set.Trouble.First.IsZero() && set.Trouble.First.Sub(began) < facts.SettlingTime
		neverCreated := isEarly && (set.Generation <= 1 || first(set.Trouble.First)) && qc.Now.Sub(began) < 24*time.Hour
		return qc.Cluster.PodsRead && (!claimed || neverCreated)
	case !first(pod.Created), claimed && !first(claim.Created), !claimed && !m.Unclaimed:
		return false // An earlier pod may have served, or the PVC may be older.
	case pod.Phase == "Pending":
		neverRan := pod.Etcd.Restarts == 0 && pod.Etcd.Last.Time.IsZero() && !facts.HasBeenReady(pod)
		return neverRan || pod.Node == ""
	case !pod.Etcd.Probed:
		// Without a probe, a running container is always ready. The kubelet restarts a crashing container every five minutes, after a few faster
		// tries. One restart for every 330 s of the pod's life therefore means that the container has crashed from the start.
		return pod.Etcd.State != "Running" && pod.Etcd.Restarts >= facts.ManyRestarts+int(qc.Now.Sub(pod.Created)/(330*time.Second))
	}
	// Condition Ready has not changed since the kubelet first reported it.
	// The kubelet normally does so within seconds. A slightly later report is accepted only after the time that a cluster needs to form.
	unready := pod.ReadySince.Sub(pod.Created)
	overdue := !facts.HasBeenReady(pod) && qc.Now.Sub(began) > facts.FormingTime
	return pod.Ready == "False" && !pod.ReadySince.IsZero() && (unready < 5*time.Second || overdue)
}

// createdAtOnce is how soon the StatefulSet controller creates an object that nothing blocks.
const createdAtOnce = 5 * time.Second

// isFirstStart reports whether no pod of the member can have run before the given time. A cluster forms within seconds, and Kubernetes
// keeps no record of a deleted pod. A pod is created together with its first PVC, so an older PVC may have served an earlier pod. If
// the StatefulSet was changed, a scale to zero and back may have replaced the PVC too.
func (qc *Count) isFirstStart(m model.Member, at time.Time) bool {
	isSoonAfter := func(created time.Time) bool { return created.IsZero() || at.Sub(created) <= createdAtOnce }
	set := qc.Cluster.Set.Value
	return isSoonAfter(m.Claim.Value.Created) && (set.Generation <= 1 || isSoonAfter(set.Created))
}

// detectNeverFormed sets IsNew for a cluster that has never formed. No alarm can explain the failing probes of such a cluster, so after
// FormingTime they prove that there is no quorum.
func (qc *Count) detectNeverFormed() {
	if qc.state.Quorum.State == tally.QuorumHeld || qc.state.IsSplit || qc.Electing > 0 || !qc.hasNeverFormed() {
		return
	}
	if qc.Now.Sub(qc.CreationTime()) > facts.FormingTime && !slices.ContainsFunc(qc.state.Members, func(m tally.Member) bool { return m.Vote == tally.VoteUnknown && !m.PodState.Value.ReadsWhenReady }) {
		qc.state.Quorum.State = tally.QuorumIsLost
	}
	qc.IsNew = true
}

// describeLoss continues the message for a cluster that has never formed. A new PVC alone does not prove that its volume was empty.
func (qc *Count) describeLoss() string {
	if n := len(qc.advisor.Restoration.ListArchives()); n > 0 {
		return ". Earlier data may be in " + plural.Of(n, "archive")
	}
	if qc.HasMember(func(m model.Member) bool {
		mayHaveData := (m.Claim.Value.Phase == "Bound" && !m.Claim.Value.ProvisionedEmpty) || (m.Unclaimed && !facts.IsEphemeral(m.PodState.Value))
		return mayHaveData && !facts.HasLogged(m, func(e model.LogEntry) bool { return e.NoData })
	}) {
		return ". Whether the volumes have earlier data is unknown"
	}
	return ", so nothing is lost"
}

// adviseNeverFormed returns the fix for a cluster that has never formed. Archives come first, because the fix starts the cluster empty.
func (qc *Count) adviseNeverFormed(fix string) advice.Steps {
	if len(qc.advisor.Restoration.ListArchives()) == 0 {
		return advice.Do(fix).That(advice.Refers)
	}
	return advice.Lead("to start an empty cluster, fix the members. If you need the earlier data, restore the cluster instead",
		qc.advisor.Restoration.Restore(""))
}

// describeNeverFormed returns the message for a cluster that has never formed.
func (qc *Count) describeNeverFormed() string {
	return "the cluster has never formed: no member has been ready since the cluster was created" + qc.DescribeAgo(qc.CreationTime())
}
