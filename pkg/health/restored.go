package health

import (
	"cmp"
	"slices"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/inspect/logs"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

const (
	// A restoration that may have lost writes is a warning for lossWarned, and any is a notice for restorationNoticed.
	lossWarned         = 24 * time.Hour
	restorationNoticed = 7 * 24 * time.Hour

	// etcd-druid's backup sidecar restores with etcd's default name and peer URL, from which etcd derives these IDs.
	restoredID        = "8e9e05c52164694d"
	restoredClusterID = "cdf818194e3a8c32"
)

// restorations reports data that was replaced without a person's request. ClaimYoung reports what a task has restored.
func (j *backupJudge) restorations() {
	for _, m := range j.report.Members {
		r := m.Restoration
		if r == nil {
			j.restoredBySidecar(m.Member)
			continue
		}
		if r.Status != string(v1alpha1.OutcomeSucceeded) || r.Start.IsZero() || j.Now.Sub(r.Start) > restorationNoticed {
			continue
		}
		switch when := age(j.Now, r.Start) + " ago"; {
		case m.Claim.Value.RestoredBy != "" && m.Claim.Value.Created.After(r.Start): // a task has replaced that data since
		case r.WritesMayBeLost && r.Reason != v1alpha1.ReasonRestoredByTask:
			j.writesLost(m.Member, j.Now.Sub(r.Start) < lossWarned, "its data was replaced "+when+": "+cmp.Or(r.Message, "writes may be lost"), when)
			if f := j.last(); f.Severity == Warning && r.Type == "" && advice.WritesLost(r) {
				f.Severity, f.brief = Critical, "has lost data: it was replaced "+when
			}
		case r.Reason == v1alpha1.RestorationReasonDataCorrupt:
			j.find(DataRestored, Notice, m.Name, "its data was corrupt "+when+", and it has copied the leader's since: no write is lost",
				advice.Do("check its volume and its node, if that happens again; what was found", j.plugin("timeline", m.Name)))
		}
	}
}

func restorationFailed(m model.Member) bool {
	return m.Restoration != nil && m.Restoration.Status == string(v1alpha1.OutcomeFailed)
}

// failedRestoration adds to the first finding about a member that does not serve why its data was not restored.
func (j *backupJudge) failedRestoration(m *MemberReport) {
	i := slices.IndexFunc(j.report.Findings, func(f Finding) bool { return f.Subject == m.Name && f.Severity != Notice })
	if i >= 0 && !m.ready() && restorationFailed(m.Member) {
		j.report.Findings[i].Message += "; its last restoration failed" + j.ago(m.Restoration.End) + advice.Prefixed(": ", logs.Quote(m.Restoration.Message))
	}
}

// restoredBySidecar reports a member with the IDs that the backup sidecar gives restored data. They stay for ever, so they do not say when.
func (j *backupJudge) restoredBySidecar(m model.Member) {
	if j.report.Key.Kind != model.KindEtcd || m.ID.Value != restoredID || m.ClusterID.Value != restoredClusterID {
		return
	}
	if slices.ContainsFunc(j.report.Findings, func(f Finding) bool { return f.Code == ClaimYoung && f.Severity != Notice }) {
		return // That says more about the same loss.
	}
	pod, began := m.PodState.Value, j.began()
	// It was restored onto its claim, and when its etcd last started at the latest.
	earliest, started := later(began, j.ages.dataSince(m.Claim.Value)), cmp.Or(pod.Etcd.Since, pod.Created)
	if began.IsZero() || started.IsZero() || j.Now.Sub(started) > restorationNoticed {
		return
	}
	const restored, lost = "was restored from its backup by the sidecar, as its ID shows, ", ": writes after the last snapshot may be lost"
	when := "between " + age(j.Now, earliest) + " ago and etcd's last start " + age(j.Now, started) + " ago"
	if started.Sub(earliest) < time.Minute {
		when = age(j.Now, started) + " ago"
	}
	// A cluster that is new starts from a backup on purpose, as after a migration.
	anew := pod.Etcd.Restarts == 0 && pod.Created.Sub(began) < time.Minute
	j.writesLost(m, !anew && j.Now.Sub(earliest) < lossWarned, restored+when+lost, when)
}

func (j *backupJudge) writesLost(m model.Member, recent bool, message, when string) {
	next := advice.Do("restart its clients, which may cache what is lost and miss changes, and compare the data with what they expect")
	if j.report.Key.Kind == model.KindEtcd {
		next = next.Do("why it happened", j.logs(m.Pod, "backup-restore"))
	} else {
		next = next.Then(advice.Lead("if a snapshot has more, restore that", j.restore("plan restore", "--from "+cmp.Or(savedAt(j.report.Schedule.Value), "file="+j.report.Key.Name+".db"))))
	}
	if !recent {
		j.find(DataRestored, Notice, m.Name, message, advice.Do("compare the data with what clients expect, unless that was done"))
		return
	}
	for _, other := range j.report.Members {
		if keep := j.recovery.keepOnlyCopy(other.Member); keep != nil && !other.ready() {
			next = keep
		}
	}
	j.find(DataRestored, Warning, m.Name, message, next)
	j.brief("may have lost writes: its data was replaced " + when)
}
