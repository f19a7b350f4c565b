package verdict

import (
	"fmt"
	"slices"

	"github.com/etcdmember/kubectl-etcdmember/internal/health/facts"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/finding"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/quorum"
	"github.com/etcdmember/kubectl-etcdmember/internal/health/tally"
	"github.com/etcdmember/kubectl-etcdmember/internal/safety"
	"github.com/etcdmember/kubectl-etcdmember/pkg/model"
)

// Users and scripts need one word for the state of a cluster. Only a lost quorum, a split, or corrupt or missing data make a cluster
// Unhealthy. While quorum holds, any other problem makes the cluster Degraded, even if the finding is critical.

// Verdict summarises the health of a cluster.
type Verdict string

const (
	// Healthy means that all desired members are healthy voters, and that no finding is worse than a notice.
	Healthy Verdict = "Healthy"
	// Degraded means that quorum holds, but something is wrong or a member is unknown.
	Degraded Verdict = "Degraded"
	// Unhealthy means that quorum is lost, the cluster is split, data is corrupt, or a stopped cluster has lost PVCs.
	Unhealthy Verdict = "Unhealthy"
	// Unknown means that the quorum depends on members that could not be observed, or that etcd could not be queried.
	Unknown Verdict = "Unknown"
	// Hibernated means that the desired number of members is 0.
	Hibernated Verdict = "Hibernated"
)

// selectCauses returns the findings that explain the verdict, worst first, without the findings that only count voters.
func (sm *summarizer) selectCauses() []finding.Finding {
	_, unproven := sm.count.IsOnlyUnproven()
	var causes []finding.Finding
	for _, f := range sm.findings {
		countsVoters := f.Code == finding.QuorumLost || f.Code == finding.QuorumUnknown || f.Code == finding.NoLeaderKnown
		// If the quorum is merely unproven, the count of voters already says so, and NotProven would repeat that for each member.
		if isOnlyUnanswered(sm.Facts, f) {
			continue // describeMissingAccess says so.
		}
		if f.Severity != finding.Notice && (!unproven || f.Code != finding.NotProven) && !countsVoters {
			causes = append(causes, f)
		}
	}
	return causes
}

// Summary is the verdict with its explanation. health.Report documents the fields.
type Summary struct {
	Verdict  Verdict
	Reason   finding.Code
	Message  string
	Headline Headline
	// Fault is empty if it equals Reason.
	Fault finding.Code
}

// summarizer holds what the summary of one cluster is derived from.
type summarizer struct {
	*facts.Facts
	count    *quorum.Count
	findings []finding.Finding
	verdict  Verdict
}

// Summarize returns the verdict and its explanation. The findings must be sorted, worst first.
func Summarize(fs *facts.Facts, count *quorum.Count, findings []finding.Finding) Summary {
	if fs.IsScaledToZero() {
		// Nobody has chosen the zero replicas that a restore leaves behind.
		if i := slices.IndexFunc(findings, func(f finding.Finding) bool { return f.Code == finding.RestoreUnfinished }); i >= 0 {
			return Summary{Verdict: Unhealthy, Reason: finding.RestoreUnfinished, Message: findings[i].Message}
		}
		// A restore scales a StatefulSet to zero, and starts the members again. A hibernated Etcd stays hibernated.
		if t, _ := fs.FindActiveTask(); t.Type == safety.RepairByRestore && t.Confirmed && fs.Cluster.Key.Kind != model.KindEtcd {
			reason := finding.TaskInProgress
			if i := slices.IndexFunc(findings, func(f finding.Finding) bool { return f.Task == t.Name }); i >= 0 {
				reason = findings[i].Code
			}
			return Summary{Verdict: Unhealthy, Reason: reason, Message: "task/" + t.Name + " is restoring the cluster, and the members are stopped"}
		}
		message := "the desired number of members is 0"
		if !fs.IsFullyHibernated() {
			message += fmt.Sprintf("; still running: %d", fs.CountRunning())
		}
		if i := slices.IndexFunc(findings, func(f finding.Finding) bool { return f.Code == finding.ClaimMissing && f.Subject == "" }); i >= 0 {
			message += "; " + findings[i].Message
			// Under whenScaled: Delete, the user has chosen to give up the data.
			if h := fs.Cluster.Hibernation; h != nil && !h.DeletesClaims {
				return Summary{Verdict: Unhealthy, Reason: finding.ClaimMissing, Message: message}
			}
		}
		return Summary{Verdict: Hibernated, Message: message}
	}
	verdict, reason := decideVerdict(fs, findings)
	sm := summarizer{Facts: fs, count: count, findings: findings, verdict: verdict}
	causes := sm.selectCauses()
	return Summary{Verdict: verdict, Reason: reason, Message: sm.writeMessage(causes), Headline: sm.buildHeadline(causes), Fault: sm.findFault()}
}

// findFault returns the worst finding of a Degraded cluster that no task causes on purpose, or TaskInProgress if a task causes them all.
// It returns an empty code for any other verdict, because a task does not excuse an outage.
func (sm *summarizer) findFault() finding.Code {
	if sm.verdict != Degraded {
		return ""
	}
	for _, f := range sm.findings {
		if f.Severity == finding.Critical || (f.Severity == finding.Warning && !f.IsLeftToTask) {
			return f.Code
		}
	}
	return finding.TaskInProgress
}

// decideVerdict returns the verdict, and the code of the finding on which the verdict rests.
func decideVerdict(fs *facts.Facts, findings []finding.Finding) (Verdict, finding.Code) {
	worst := finding.Finding{Severity: finding.Notice}
	if len(findings) > 0 {
		worst = findings[0]
	}
	switch q := fs.State.Quorum(); {
	case fs.State.IsSplit() || fs.State.IsCorrupt() || q.State == tally.QuorumIsLost:
		return Unhealthy, worst.Code
	case q.State == tally.QuorumIsUnknown, isOnlyUnanswered(fs, worst):
		return Unknown, worst.Code
	case worst.Severity != finding.Notice:
		return Degraded, worst.Code
	case fs.HasOnlyStatus():
		// The output of 'etcdctl endpoint status' omits members that are down, so it cannot prove that all members are healthy.
		return Unknown, finding.NotProven
	default:
		return Healthy, ""
	}
}
