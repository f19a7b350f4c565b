package checks

import (
	"fmt"
	"time"

	"github.com/etcdmember/kubectl-etcdmember/internal/advice"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/diagnosis"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/phrase"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/remedy"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety/backups"
	"github.com/etcdmember/kubectl-etcdmember/pkg/apis/druid/v1alpha1"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// These checks report missing and late snapshots, both of etcd-druid's backup sidecar and of a CronJob.

// backupStart is how long a new cluster may be without a full snapshot.
const backupStart = 10 * time.Minute

// checkBackups reports snapshots that are missing or late.
func (ck *Checker) checkBackups() {
	b, known := ck.Cluster.Backups.Get()
	if !known {
		return
	}
	unreadable := func(what string, s model.Snapshot) {
		if s.Unreadable != "" {
			ck.found.Add(finding.BackupUnknown, finding.Warning, "", fmt.Sprintf("the time of the last %s snapshot is unknown: %s", what, s.Unreadable),
				advice.Do("the backups may be intact. Check in the log of the leader's backup sidecar that snapshots are taken"))
		}
	}
	unreadable("full", b.Full)
	unreadable("delta", b.Delta)
	// The input files do not show when they were saved, so the age of a snapshot cannot be measured.
	if ck.FreshnessUnknown {
		return
	}
	logs := ck.advisor.Commands.ReadLogs(ck.findLeaderPod(), "backup-restore")
	see := advice.Do("read the log of the leader's backup sidecar", logs)
	switch {
	case len(ck.Cluster.External) > 0:
		see = advice.Do("read the log of the leader's backup sidecar, which is not in a pod of this cluster")
	case ck.State.Leader() == "":
		see = advice.Do("only the leader's backup sidecar takes snapshots, and no leader is known. Follow the findings about the members first").
			Do("Then read the sidecars' logs, starting with this one", logs).That(advice.Refers)
	}
	old := func(m tally.Member) bool { return !m.Created.IsZero() && ck.Now.Sub(m.Created) > backupStart }
	// If an Etcd resource was created again, the new Leases do not show the backups that are in the store.
	isRecreated := ck.HasMember(func(m model.Member) bool { return ck.diagnoser.Diagnose(m).Name == diagnosis.RecreatedEmpty })
	if b.Full.Time.IsZero() && b.Full.Unreadable == "" && !isRecreated && ck.State.HasMember(old) {
		ck.found.Add(finding.BackupMissing, finding.Warning, "", "there is no full snapshot", see)
	}
	for _, d := range backups.FindDelays(backups.OfStore(&ck.Cluster), ck.Now) {
		age, every := phrase.Age(ck.Now, d.Last), phrase.Duration(d.Interval)
		message := fmt.Sprintf("last delta snapshot check %s ago, expected every %s", age, every)
		if d.Kind == backups.Full {
			message = fmt.Sprintf("last full snapshot %s ago, expected every %s (%s)", age, every, b.FullSchedule)
		}
		ck.found.Add(finding.BackupStale, finding.Warning, "", message, see)
	}
}

// findLeaderPod returns the pod of the leader, whose sidecar takes the snapshots. If the leader is unknown, it returns the pod with ordinal
// 0.
func (ck *Checker) findLeaderPod() string {
	for _, m := range ck.State.Members() {
		if m.Name == ck.State.Leader() && m.Pod != "" {
			return m.Pod
		}
	}
	return model.PodName(ck.Cluster.Key.Name, 0)
}

// checkSnapshotSchedule reports scheduled snapshots that are not saved.
func (ck *Checker) checkSnapshotSchedule() {
	s, known := ck.Cluster.Schedule.Get()
	if !known || ck.FreshnessUnknown {
		return
	}
	delays := backups.FindDelays(backups.Timing{Schedule: &s, IsStopped: ck.Cluster.Wanted.Or(-1) == 0}, ck.Now)
	if len(delays) == 0 {
		return
	}
	last := "the CronJob has never saved a snapshot"
	if !s.Last.IsZero() {
		last = "the last snapshot was saved " + phrase.Age(ck.Now, s.Last) + " ago"
	}
	if delays[0].Kind == backups.Suspended {
		ck.found.Add(finding.BackupStale, finding.Warning, "", fmt.Sprintf("CronJob %s is suspended and saves no snapshots: %s", s.CronJob, last),
			advice.Do("unless the suspension is intended, resume the CronJob", ck.advisor.Commands.Kubectl("patch cronjob", s.CronJob, "-p", `{"spec":{"suspend":false}}`)))
		return
	}
	see := advice.Do("read the logs of the CronJob's pods", ck.advisor.Commands.Kubectl("logs -l", v1alpha1.LabelComponent+"="+v1alpha1.ComponentSnapshot, "--prefix"))
	// Without a known destination, the CronJob may be the user's own, and its pods may lack the plugin's label.
	if remedy.LocateSnapshots(s) == "" {
		see = advice.Do("find the CronJob's last pod, and read that pod's log", ck.advisor.Commands.Kubectl("get jobs,pods").Pipe(advice.Program("grep", s.CronJob)))
	}
	see = see.Then(advice.Do("if there is no recent pod, look for a quota or a policy in the Events",
		ck.advisor.Commands.Kubectl("get events --field-selector=reason=FailedCreate")))
	code := finding.BackupStale
	message := fmt.Sprintf("last snapshot %s ago, expected every %s (%s)", phrase.Age(ck.Now, s.Last), phrase.Duration(s.Interval), s.Cron)
	if s.Last.IsZero() {
		code = finding.BackupMissing
		message = fmt.Sprintf("there is no snapshot: CronJob %s has saved none in %s", s.CronJob, phrase.Age(ck.Now, s.Created))
	}
	evidence, fix := ck.explainFailedSnapshot()
	ck.found.Add(code, finding.Warning, "", message, fix.Or(see))
	ck.found.Last().Append(evidence)
	if evidence.Text != "" {
		ck.found.SetBrief(message)
	}
}

// explainFailedSnapshot returns what the log of the last failed Job shows, and the advice. Both are empty if no such log was read.
func (ck *Checker) explainFailedSnapshot() (evidence diagnosis.Description, fix advice.Steps) {
	job := ck.Cluster.FailedSnapshot
	if len(job.Logs) == 0 {
		return evidence, nil
	}
	log := "the log of the last failed Job" + phrase.InBrackets(advice.Prefixed("pod ", job.Pod), "")
	if cause := diagnosis.DiagnoseJob(job); cause.Name != "" {
		return evidence.Quote(diagnosis.Quotation{Lead: log + " says", Text: cause.Text}), ck.advisor.Fixes.FixSnapshotJob(cause)
	}
	evidence.Text = "; " + log + " shows no known cause, and is not quoted because a script can print passwords"
	return evidence, advice.Do("doctor does not recognize the cause. Correct the error with which that log ends")
}
