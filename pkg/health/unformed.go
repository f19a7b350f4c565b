package health

import (
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// forming is how long a new cluster may take until its members are ready.
const forming = 3 * time.Minute

// neverFormed reports whether no member has been ready since the workload, its claims and its pods were created together. Such a cluster has lost
// nothing, and has nothing to restore.
func (j *quorumJudge) neverFormed() bool {
	r, began := &j.report, j.began()
	startKnown := !began.IsZero() && len(r.Members) > 0 && r.Unmanaged == ""
	membersElsewhere := j.sources() > 0 || len(r.External) > 0
	if !startKnown || j.someServe || membersElsewhere || len(r.MemberTasks) > 0 {
		return false
	}
	if b := r.Backups.Value; !b.Full.Time.IsZero() || b.Full.Revision > 0 || !r.Schedule.Value.Last.IsZero() {
		return false
	}
	return !slices.ContainsFunc(r.Members, func(m MemberReport) bool {
		return m.ready() || !j.neverServed(m.Member, began) || j.diagnoser.diagnose(m.Member).name == causeRecreated
	})
}

// neverServed reports whether a member has certainly not served since the cluster began.
func (j *quorumJudge) neverServed(m model.Member, began time.Time) bool {
	claim, claimed := m.Claim.Get()
	pod, hasPod := m.PodState.Get()
	first := func(t time.Time) bool { return !t.IsZero() && t.Sub(began) < settling }
	switch {
	case m.LeaseRole.Known(), m.Revision.Value > 1, m.LostRevision > 0, m.ID.Known() && m.ID.Source != model.SourceLive, claim.RestoredBy != "", claim.FilledBy != "":
		return false
	case claim.Phase == "Pending":
		return first(claim.Created)
	case !hasPod:
		neverCreated := first(j.report.Set.Value.Trouble.First) && j.Now.Sub(began) < 24*time.Hour
		return j.report.PodsRead && (!claimed || neverCreated)
	case !first(pod.Created), claimed && !first(claim.Created), !claimed && !m.Unclaimed:
		return false // an earlier pod may have served, or its claim may be older
	case pod.Phase == "Pending":
		neverRan := pod.Etcd.Restarts == 0 && pod.Etcd.Last.Time.IsZero() && !beenReady(pod)
		return neverRan || pod.Node == ""
	case !pod.Etcd.Probed:
		// It is ready whenever it runs. The kubelet restarts it every five minutes, after a few faster tries.
		return pod.Etcd.State != "Running" && pod.Etcd.Restarts >= manyRestarts+int(j.Now.Sub(pod.Created)/(330*time.Second))
	}
	// Condition Ready has not changed since the kubelet first reported it.
	unready := pod.ReadySince.Sub(pod.Created)
	overdue := !beenReady(pod) && j.Now.Sub(began) > forming
	return pod.Ready == "False" && !pod.ReadySince.IsZero() && (unready < 5*time.Second || overdue)
}

// unformed draws what follows for a cluster that has never formed: no alarm can explain its probes, and what it lacks is no finding.
func (j *quorumJudge) unformed() {
	r := &j.report
	if r.Quorum.State == QuorumHeld || j.splitFound || j.electing > 0 || !j.neverFormed() {
		return
	}
	if j.Now.Sub(j.began()) > forming && !slices.ContainsFunc(r.Members, func(m MemberReport) bool { return m.vote == voteUnknown && !m.PodState.Value.ReadsWhenReady }) {
		r.Quorum.State = QuorumIsLost
	}
	j.isNew = true
	r.Findings = slices.DeleteFunc(r.Findings, func(f Finding) bool {
		probeNotice := f.Code == ProbeFailsOnAlarm && f.Severity == Notice
		return probeNotice || slices.Contains([]Code{NoLeaderKnown, BackupMissing, BackupStale, BackupUnknown, StatusMembersShort, DataWithoutClaim, ClaimYoung}, f.Code)
	})
}

// neverFormedText says that in words.
func (j *quorumJudge) neverFormedText() string {
	return "the cluster has never formed: no member has been ready since it was created" + j.ago(j.began())
}
